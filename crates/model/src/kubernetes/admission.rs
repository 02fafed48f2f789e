//! What decides whether Kubernetes accepts the objects of the nodes, and which pods get an update.

use super::immutable_fields::{ObjectField, ObjectName};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The facts that decide whether Kubernetes accepts the objects of one deployment.
#[derive(Debug, Default)]
pub struct AdmissionFacts {
    /// The update limits of each workload, by its name.
    pub workloads: HashMap<String, UpdateLimits>,
    /// The values that Kubernetes refuses in any object, new or not.
    pub bad_values: Vec<BadValue>,
}

/// What limits the updates of one workload.
#[derive(Debug, Default)]
pub struct UpdateLimits {
    /// The workload, and the objects that its pods depend on.
    pub objects: Vec<RestrictedObject>,
    /// Pods with a lower ordinal keep their old template, because of `rollingUpdate.partition`.
    pub first_updated_ordinal: u32,
}

/// An object with fields that cannot change freely.
#[derive(Debug)]
pub struct RestrictedObject {
    pub kind: String,
    pub object: ObjectName,
    /// The restricted fields. Each kind always has the same keys, and a field that is not set has an empty value.
    pub fields: Vec<ObjectField>,
}

impl RestrictedObject {
    /// The value of the field `key`.
    pub fn field(&self, key: &str) -> Option<&Text> {
        self.fields.iter().find(|(name, _)| *name == key).map(|(_, value)| value)
    }
}

/// A value of the right type that Kubernetes refuses.
#[derive(Debug)]
pub struct BadValue {
    /// The kind and name of the object that has the value.
    pub title: String,
    /// The span of the whole object.
    pub object: Span,
    pub value: Text,
    pub reason: BadValueReason,
}

/// Why a value is refused.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BadValueReason {
    /// The name of a port has more characters than this.
    LongPortName(usize),
    /// The name of a port has a character that is not allowed.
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
    /// A variable refers to a field of its pod that the downward API does not offer.
    UnknownFieldPath,
}
