//! What decides whether Kubernetes accepts the objects of the nodes, and which pods get an update.

use super::immutable_fields::{ObjectField, ObjectName};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// That of one deployment.
#[derive(Debug, Default)]
pub struct AdmissionFacts {
    /// By the name of the workload.
    pub workloads: HashMap<String, UpdateLimits>,
    /// The values that Kubernetes refuses in any object, new or not.
    pub bad_values: Vec<BadValue>,
}

/// What limits the updates of one workload.
#[derive(Debug, Default)]
pub struct UpdateLimits {
    /// The workload, and the objects that its pods depend on.
    pub objects: Vec<FixedObject>,
    /// Pods with a lower ordinal keep their old template, because of `rollingUpdate.partition`.
    pub first_updated: u32,
}

/// An object with fields that cannot change freely.
#[derive(Debug)]
pub struct FixedObject {
    /// Its kind.
    pub kind: String,
    /// Its name.
    pub object: ObjectName,
    /// Always the same ones for a kind. One that is not set is empty.
    pub fields: Vec<ObjectField>,
}

/// A value of the right type that Kubernetes refuses.
#[derive(Debug)]
pub struct BadValue {
    /// The kind and name of its object.
    pub title: String,
    /// All of that object.
    pub object: Span,
    /// The value.
    pub value: Text,
    /// What is wrong with it.
    pub fault: BadValueReason,
}

/// Why a value is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BadValueReason {
    /// The name of a port has more characters than this.
    LongPortName(usize),
    /// It has a character that is not allowed there.
    InvalidPortName,
    /// Another port has the same name.
    RepeatedPortName,
    /// A Service has several ports, and this one has no name.
    UnnamedPort,
    /// A Service of this type cannot be headless.
    Headless,
    /// A mount names no volume of its pod.
    MissingVolume,
    /// The size of a claim has an unknown unit.
    InvalidSize,
    /// A variable cannot have this field of its pod.
    UnknownFieldPath,
}

impl FixedObject {
    /// The value of one of its fields.
    pub fn field(&self, key: &str) -> Option<&Text> {
        self.fields.iter().find(|(own, _)| *own == key).map(|(_, value)| value)
    }
}
