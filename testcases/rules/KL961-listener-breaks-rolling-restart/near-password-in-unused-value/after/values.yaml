sasl:
  controller:
    password: hush-second
  existingSecret: logins
