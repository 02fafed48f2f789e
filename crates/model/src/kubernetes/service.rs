//! Services, and what they do to pods.

use kraftlint_knowledge::kubernetes::POD_LABELS;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A Service.
#[derive(Debug)]
pub struct KubernetesService {
    /// Its name.
    pub name: Text,
    /// It has no address of its own, so its name leads straight to the pods and its ports do not count.
    pub is_headless: bool,
    /// It has the type `LoadBalancer` or `NodePort`.
    pub is_public: bool,
    /// It has the type `ExternalName`, so it may lead anywhere.
    pub is_external: bool,
    /// It only leads to pods that are ready.
    pub is_ready_only: bool,
    /// No template, patch or command changes it.
    pub is_final: bool,
    /// Its ports, as far as their numbers are known.
    pub ports: Vec<ServicePort>,
    /// There are no others.
    pub has_all_ports: bool,
    /// The labels of the pods that it leads to.
    pub selector: Vec<(String, String)>,
    /// The place of its selector.
    pub selector_place: Span,
    /// Those of these labels that no pod in any manifest has, or gets from an overlay.
    pub stray_labels: Vec<(String, String)>,
}

impl KubernetesService {
    /// Does it select one pod of a StatefulSet, by its name or number?
    pub fn is_for_one_pod(&self) -> bool {
        self.selector.iter().any(|(key, _)| POD_LABELS.contains(&key.as_str()))
    }
}

/// A port of a Service.
#[derive(Debug)]
pub struct ServicePort {
    /// The one that others ask.
    pub port: u16,
    /// The number or name of the container's port.
    pub target: Text,
    /// Its port on the machines of Kubernetes, for programs outside.
    pub node_port: Option<Text>,
}

impl ServicePort {
    /// The container's port, unless it has a name.
    pub fn number(&self) -> Option<u16> {
        self.target.as_str().parse().ok()
    }
}

/// A container that does not start because of the name of a Service.
#[derive(Debug)]
pub struct ServiceLink {
    /// The variable that its image refuses.
    pub variable: String,
    /// The name of the Service.
    pub service: Text,
    /// The container's image.
    pub image: Text,
    /// The program takes it for its own port, rather than refusing it.
    pub is_port: bool,
}
