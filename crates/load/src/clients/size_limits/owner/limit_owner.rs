//! The kinds of thing that a size limit can apply to.

/// What a size limit applies to.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LimitOwner {
    Producer,
    /// A topic or a broker.
    Cluster,
    /// Nothing shows whose limit it is.
    Unclear,
    /// A consumer, something other than Kafka, or nothing at all.
    Unrelated,
}
