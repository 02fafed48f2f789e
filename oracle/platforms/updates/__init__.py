"""Random changes, and what Kubernetes and Compose do with them."""
