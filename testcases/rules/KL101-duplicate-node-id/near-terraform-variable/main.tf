resource "helm_release" "events" {
  name       = "events" # not "kafka"
  namespace  = kubernetes_namespace.streams.metadata[0].name
  repository = "oci://registry.example.org/bitnamicharts"
  chart      = "kafka"
  version    = "32.4.0"

  values = [file("events.yaml")]
  set    = [{ name = "broker.minId", value = var.first_id }]
}
