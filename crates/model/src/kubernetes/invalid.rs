//! Objects that Kubernetes refuses.

use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// An object with fields that do not fit its kind.
#[derive(Debug)]
pub struct InvalidObject {
    pub kind: Text,
    pub name: Text,
    /// The span of the whole object.
    pub span: Span,
    /// Whether Kustomize reads the object, and not only kubectl.
    pub is_kustomized: bool,
    pub fields: Vec<InvalidField>,
    /// The unknown keys, each with the name of a very similar field.
    pub misspelt: Vec<(Text, &'static str)>,
    /// The location of an earlier object with the same kind and name.
    pub duplicate_of: Option<Span>,
    /// Whether the object defines nodes, is used by a node, or is meant for the operator of the nodes.
    pub is_for_nodes: bool,
}

/// A field that Kubernetes refuses.
#[derive(Debug)]
pub struct InvalidField {
    /// The path of the field, with list items by name: `env[KAFKA_NODE_ID].value`.
    pub path: String,
    /// Where to correct the field.
    pub place: Span,
    pub flaw: FieldFlaw,
}

/// What is wrong with a field.
#[derive(Debug, PartialEq, Eq)]
pub enum FieldFlaw {
    /// The value has the wrong type.
    Type { found: KubernetesType, wanted: KubernetesType },
    /// These required fields are missing.
    MissingFields(Vec<&'static str>),
    /// The value is not one of the allowed words.
    NotOneOf(String, &'static [&'static str]),
    /// This API version no longer has the field. The text says what to do instead.
    Removed(&'static str),
    /// The selector of a workload requires this label, which the workload's own pods do not have.
    SelectorMismatch(String),
    /// The key already occurs in the same mapping, at this location.
    Repeated(Span),
}
