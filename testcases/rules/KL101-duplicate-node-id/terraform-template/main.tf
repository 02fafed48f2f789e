resource "helm_release" "events" {
  name       = "events" # not "kafka"
  namespace  = kubernetes_namespace.streams.metadata[0].name
  repository = "oci://registry.example.org/bitnamicharts"
  chart      = "kafka"
  version    = "32.4.0"

  values = [templatefile("${path.module}/events.tftpl", { class = var.class })]
}
