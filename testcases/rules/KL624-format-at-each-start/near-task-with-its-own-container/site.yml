- hosts: brokers
  tasks:
    - template: {src: compose.yml.j2, dest: /opt/bus/compose.yml}
    - name: Format the disk
      command:
        cmd: >
          docker run --rm -v /opt/bus/data:/data --entrypoint sh apache/kafka:4.1.0
          -ec "/opt/kafka/bin/kafka-storage.sh format -t 4hJ3Vt0wQKOa5pZ1yq9rGg -c /etc/kafka/server.properties"
        creates: /opt/bus/data/meta.properties
    - command: docker compose -f /opt/bus/compose.yml up -d
