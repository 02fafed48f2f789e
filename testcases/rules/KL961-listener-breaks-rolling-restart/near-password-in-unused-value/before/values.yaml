sasl:
  controller:
    password: hush-first
  existingSecret: logins
