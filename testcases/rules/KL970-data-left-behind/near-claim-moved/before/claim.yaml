apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: ledger-data}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 50Gi}
