spring:
  application:
    name: billing
  cloud:
    nacos:
      config:
        server-addr: nacos.example.net:8848
        file-extension: yaml
