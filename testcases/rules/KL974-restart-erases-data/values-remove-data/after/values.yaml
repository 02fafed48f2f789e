controller:
  replicaCount: 3
  initContainers:
    - name: tidy
      image: busybox:1.37
      command: [rm, -rf, /disk/data]
      volumeMounts:
        - {name: data, mountPath: /disk}
