image:
  repository: bitnamilegacy/kafka
heapOpts: -Xmx2g
