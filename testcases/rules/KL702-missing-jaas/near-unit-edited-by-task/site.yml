- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - template: {src: kafka.service.j2, dest: /etc/systemd/system/kafka.service}
    - lineinfile:
        path: /etc/systemd/system/kafka.service
        insertafter: '^\[Service\]'
        line: Environment=KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/jaas.conf
