//! What Ansible gives a host, as a plan compares it.

use std::hash::{DefaultHasher, Hash, Hasher as _};

use kraftlint_model::diff::node_inputs::TakesEffect;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// One round of a task, or all variables of cp-ansible for one node.
pub(crate) struct AnsibleDelivery {
    /// The role that it belongs to; empty for a task of a play.
    pub(crate) role: String,
    /// Its template, or else the file with its task.
    pub(crate) source: FileId,
    /// It concerns Kafka even if its role does not set up the node.
    pub(crate) is_for_kafka: bool,
    pub(crate) takes: TakesEffect,
    pub(crate) items: Vec<DeliveredItem>,
}

pub(crate) enum DeliveredItem {
    /// A filled-in template, and its path on the host.
    Rendered { path: String, text: Text },
    /// The same for a file that is copied from `source`, with the `variable` of cp-ansible that names it.
    Copied { path: String, source: String, variable: Option<String> },
    /// Something that may be shown.
    Value { name: String, value: Text },
    /// A folder that is deleted in each run, at the place of its task.
    Removal(Text),
    /// cp-ansible is told to restart nothing.
    SkipsRestarts,
    /// Anything else.
    Marks { subject: InputSubject, marks: Vec<SecretDigest> },
}

impl DeliveredItem {
    /// About the memory that it takes.
    pub(crate) fn bytes(&self) -> usize {
        let own = match self {
            DeliveredItem::Rendered { text, .. }
            | DeliveredItem::Value { value: text, .. }
            | DeliveredItem::Removal(text) => 2 * text.as_str().len(),
            DeliveredItem::SkipsRestarts => 0,
            DeliveredItem::Copied { path, source, .. } => path.len() + source.len(),
            DeliveredItem::Marks { subject, marks } => {
                subject.to_string().len() + size_of_val(marks.as_slice())
            }
        };
        size_of::<DeliveredItem>() + own
    }
}

/// Stands for a value that may be a secret. It only tells whether that has changed, and where it is.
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

pub(crate) fn digest(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
