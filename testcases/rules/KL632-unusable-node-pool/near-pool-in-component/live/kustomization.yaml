resources:
  - ../kafka
components:
  - ../kafka/pools
