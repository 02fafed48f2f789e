apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: logs.example.com}
spec:
  versions:
    - name: v1
      schema:
        openAPIV3Schema:
          description: Kafka gets process.roles and controller.quorum.voters from the operator.
