- hosts: apps
  tasks:
    - template: {src: producer.properties.j2, dest: /etc/shop/producer.properties}
    - lineinfile: {path: /etc/shop/producer.properties, regexp: '^max.request', line: max.request.size=1000000}
