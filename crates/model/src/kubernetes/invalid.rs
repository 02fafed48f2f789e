//! Objects that Kubernetes refuses.

use kraftlint_knowledge::schema::KubernetesType;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// An object with fields that do not fit its kind.
#[derive(Debug)]
pub struct InvalidObject {
    /// Its kind.
    pub kind: Text,
    /// Its name.
    pub name: Text,
    /// All of its manifest.
    pub span: Span,
    /// Kustomize reads it, and not only kubectl.
    pub is_kustomized: bool,
    /// These fields.
    pub fields: Vec<InvalidField>,
    /// The keys that are no fields, each with the field that it is very like.
    pub misspelt: Vec<(Text, &'static str)>,
    /// Where another object of its kind has the same name.
    pub namesake: Option<Span>,
    /// It makes nodes, one of them uses it, or it is for their operator.
    pub is_for_nodes: bool,
}

/// A field of such an object.
#[derive(Debug)]
pub struct InvalidField {
    /// The way to it, with the names of items: `env[KAFKA_NODE_ID].value`.
    pub path: String,
    /// Where to correct it.
    pub place: Span,
    /// What is wrong.
    pub flaw: FieldFlaw,
}

/// What is wrong with a field.
#[derive(Debug, PartialEq, Eq)]
pub enum FieldFlaw {
    /// It has another type.
    Type {
        /// The one that it has.
        found: KubernetesType,
        /// The one that it needs.
        wanted: KubernetesType,
    },
    /// It lacks these fields.
    Lacks(Vec<&'static str>),
    /// Its value is not one of these words.
    NotOneOf(String, &'static [&'static str]),
    /// This version of the API no longer has it. With what to do instead.
    Removed(&'static str),
    /// It is a selector, and the pods of its own workload do not have this label.
    SelectsOthers(String),
    /// The same mapping has this key before, at this place.
    Repeated(Span),
}
