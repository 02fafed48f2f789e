collections:
  - name: https://github.com/confluentinc/cp-ansible.git
    type: git
    version: v7.9.0
