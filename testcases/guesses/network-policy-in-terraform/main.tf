resource "kubernetes_network_policy" "kafka" {
  metadata {
    name      = "kafka"
    namespace = "obs"
  }
  spec {
    pod_selector {}
    policy_types = ["Ingress"]
    ingress {
      from {
        pod_selector {}
      }
    }
  }
}
