sasl:
  controller:
    password: hush-first
