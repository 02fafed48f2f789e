- hosts: kafka
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
    - docker_container:
        name: kafka
        image: apache/kafka:4.1.0
        network_mode: host
        env: {CLUSTER_ID: 4bWc0pXnQ2eLr7Jd1sYfTg}
        volumes: [/etc/kafka:/mnt/shared/config, /srv/kafka:/srv/kafka]
