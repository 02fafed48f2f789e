- import_playbook: confluent.platform.all
  vars:
    enable_node_id: false
