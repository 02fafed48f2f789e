//! The files and values that Ansible delivers to a host, in the form in which a plan compares them between revisions.

use std::hash::{DefaultHasher, Hash, Hasher as _};

use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// What one iteration of a task delivers to a host, or all cp-ansible variables of one node.
pub(crate) struct AnsibleDelivery {
    /// The name of the role that contains the task. Empty for a task that is directly in a play.
    pub(crate) role: String,
    /// The task's template, or else the file that contains the task.
    pub(crate) source: FileId,
    /// The delivery affects Kafka even if its role does not set up the node.
    pub(crate) is_for_kafka: bool,
    /// When a change to the delivery takes effect.
    pub(crate) takes_effect: TakesEffect,
    pub(crate) items: Vec<DeliveredItem>,
}

/// A single file, value or action in a delivery.
pub(crate) enum DeliveredItem {
    /// A rendered template, and its path on the host.
    Rendered { path: String, text: Text },
    /// A file that is copied from `source` to `path` on the host. `variable` is the cp-ansible variable that names the file.
    Copied { path: String, source: String, variable: Option<String> },
    /// A value that is safe to print.
    Value { name: String, value: Text },
    /// A folder that each run deletes. The location of the text is that of the task.
    Removal(Text),
    /// cp-ansible is configured not to restart any service.
    SkipsRestarts,
    /// Any other input. Its values may be secrets, so only their digests are kept.
    Digests { subject: InputSubject, marks: Vec<SecretDigest> },
}

impl DeliveredItem {
    /// Returns roughly how many bytes of memory the item takes, for charging a budget.
    pub(crate) fn estimated_bytes(&self) -> usize {
        let heap_bytes = match self {
            DeliveredItem::Rendered { text, .. }
            | DeliveredItem::Value { value: text, .. }
            | DeliveredItem::Removal(text) => 2 * text.as_str().len(),
            DeliveredItem::SkipsRestarts => 0,
            DeliveredItem::Copied { path, source, .. } => path.len() + source.len(),
            DeliveredItem::Digests { subject, marks } => {
                subject.to_string().len() + size_of_val(marks.as_slice())
            }
        };
        size_of::<DeliveredItem>() + heap_bytes
    }
}

/// The hash and location of a value that may be a secret. This is enough to tell whether the value has changed.
#[derive(Clone, Copy)]
pub(crate) struct SecretDigest {
    pub(crate) digest: u64,
    pub(crate) place: Span,
}

impl SecretDigest {
    pub(crate) fn new(value: impl Hash, place: Span) -> SecretDigest {
        SecretDigest { digest: digest(value), place }
    }
}

/// Hashes `value` with fixed keys, so that equal values in two revisions have equal digests.
pub(crate) fn digest(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
