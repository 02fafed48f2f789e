- hosts: kafka
  tasks:
    # This replaces the earlier lineinfile tasks.
    - name: Write the settings
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
