- hosts: kafka
  tasks:
    - name: Read the identity of the host
      ansible.builtin.slurp:
        src: /etc/kafka/identity.json
      register: identity
    - name: Use it
      ansible.builtin.set_fact: "{{ identity.content | b64decode | from_json }}"
    - name: Configure Kafka
      ansible.builtin.template:
        src: server.properties.j2
        dest: /etc/kafka/server.properties
