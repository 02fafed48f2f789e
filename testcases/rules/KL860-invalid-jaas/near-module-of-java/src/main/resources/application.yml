spring:
  cloud:
    stream:
      kafka:
        binder:
          brokers: one.example.net:9092
          jaas:
            login-module: com.sun.security.auth.module.Krb5LoginModule
