include:
  - oci://example.com/bus:1
