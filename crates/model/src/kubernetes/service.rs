//! Kubernetes Services, their ports, and the variables that they inject into pods.

use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A Kubernetes Service.
#[derive(Debug)]
pub struct KubernetesService {
    pub name: Text,
    /// Whether the Service has no cluster IP. If so, its name resolves straight to the pods, and its ports have no effect.
    pub is_headless: bool,
    /// Whether the type is `LoadBalancer` or `NodePort`.
    pub is_public: bool,
    /// Whether the type is `ExternalName`, so that the Service may lead anywhere.
    pub is_external: bool,
    /// Whether the Service only leads to pods that are ready.
    pub is_ready_only: bool,
    /// Whether no template, patch or command changes the Service.
    pub is_unpatched: bool,
    /// The ports whose numbers are known.
    pub ports: Vec<ServicePort>,
    /// Whether `ports` is complete.
    pub has_all_ports: bool,
    /// The labels that select the pods.
    pub selector: Vec<(String, String)>,
    pub selector_place: Span,
    /// The labels in `selector` that no pod in any manifest has, or gets from an overlay.
    pub unmatched_labels: Vec<(String, String)>,
}

impl KubernetesService {
    /// Returns `true` if the Service selects one pod of a StatefulSet, by its name or ordinal.
    pub fn is_for_one_pod(&self) -> bool {
        self.selector.iter().any(|(key, _)| POD_LABELS.contains(&key.as_str()))
    }
}

/// A port of a Service.
#[derive(Debug)]
pub struct ServicePort {
    /// The port that clients of the Service connect to.
    pub port: u16,
    /// The number or name of the container's port.
    pub target: Text,
    /// The port on the machines of the Kubernetes cluster, for clients outside it.
    pub node_port: Option<Text>,
}

impl ServicePort {
    /// The number of the container's port; `None` if `target` is a name.
    pub fn target_number(&self) -> Option<u16> {
        self.target.as_str().parse().ok()
    }
}

/// A container that does not start because Kubernetes injects a variable that is named after a Service.
#[derive(Debug)]
pub struct ServiceLink {
    /// The injected variable.
    pub variable: String,
    /// The name of the Service.
    pub service: Text,
    /// The container's image.
    pub image: Text,
    /// Whether the program reads the variable as its own port, rather than refusing it.
    pub is_read_as_port: bool,
}
