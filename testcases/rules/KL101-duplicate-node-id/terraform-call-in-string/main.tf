resource "helm_release" "events" {
  name       = "events"
  repository = "oci://registry-1.docker.io/bitnamicharts"
  chart      = "kafka"
  version    = "32.4.0"

  values = ["${file("events.yaml")}"]
}
