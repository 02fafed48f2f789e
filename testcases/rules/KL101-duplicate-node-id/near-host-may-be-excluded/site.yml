- hosts: kafka
  tasks:
    - stat: {path: /etc/kafka/retired}
      register: marker
    - group_by: {key: retired}
      when: marker.stat.exists

- hosts: kafka:!retired
  tasks:
    - template: {src: server.properties.j2, dest: /etc/kafka/server.properties}
