- hosts: kafka
  serial: "{{ batch_size }}"
  tasks:
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
    - name: Draw an id
      ansible.builtin.set_fact:
        cluster_id: "{{ lookup('pipe', 'kafka-storage.sh random-uuid') }}"
      run_once: true
    - name: Format the disk
      ansible.builtin.command: /opt/kafka/bin/kafka-storage.sh format -t {{ cluster_id }} -c /etc/kafka/server.properties
