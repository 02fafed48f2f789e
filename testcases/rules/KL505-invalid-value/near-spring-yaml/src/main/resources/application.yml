spring.kafka:
  bootstrap-servers: bus:6092
  properties:
    request.timeout.ms: 45_000
    send.buffer.bytes: 0x20000
    enable.idempotence: yes
