resource "helm_release" "events" {
  name       = "events" # not "kafka"
  namespace  = kubernetes_namespace.streams.metadata[0].name
  repository = "oci://registry.example.org/bitnamicharts"
  chart      = "kafka"
  version    = "32.4.0"

  values = [
    <<-YAML
      image:
        repository: bitnamilegacy/kafka
    YAML
    , yamlencode({ broker = { replicaCount = 1, podLabels = { stage = var.large ? "prod" : "dev" } } }),
  ]

  set {
    name  = "broker.minId"
    value = 2
  }
}
