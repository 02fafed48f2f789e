all:
  vars: {hostname_aliasing_enabled: true}
kafka_controller:
  hosts:
    ash1: {hostname: ash1.example.net}
    ash2: {hostname: ash2.example.net}
    ash3: {hostname: ash3.example.net}
kafka_broker:
  hosts:
    elm1: {hostname: elm1.example.net}
    elm2: {hostname: elm2.example.net}
    elm3: {hostname: elm3.example.net}
