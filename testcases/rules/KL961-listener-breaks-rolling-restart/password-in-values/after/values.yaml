sasl:
  controller:
    password: hush-second
