kubectl apply -f k.yaml
kubectl annotate kafka c strimzi.io/kraft=enabled strimzi.io/node-pools=enabled
