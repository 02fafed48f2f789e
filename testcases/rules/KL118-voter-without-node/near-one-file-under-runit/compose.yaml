services:
  oak:
    image: acme/java-runit:21
    command: [runsvdir, /etc/service]
    volumes: ["./node:/etc/node"]
  elm:
    image: acme/java-runit:21
    command: [runsvdir, /etc/service]
    volumes: ["./node:/etc/node"]
  ash:
    image: acme/java-runit:21
    command: [runsvdir, /etc/service]
    volumes: ["./node:/etc/node"]
