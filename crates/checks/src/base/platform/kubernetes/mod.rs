//! What several themes ask about Kubernetes.

pub(crate) mod service_names;
