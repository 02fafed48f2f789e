//! Recognises the settings of init containers that format a node's disk.
//!
//! `kafka-storage format` needs roles and voters, but these settings do not define another node.

use super::written::{IdentityEntry, WrittenIdentity};
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::IdentityKey;

/// All init containers that format the disk of a node.
pub(super) struct FormattingContainers<'c> {
    formatters: Vec<Formatter<'c>>,
}

impl<'c> FormattingContainers<'c> {
    /// `formatted` lists the nodes whose disk an init container formats, each with the spans in which that container may have settings.
    pub(super) fn new(model: &Model, formatted: &'c [(NodeRef, Vec<Span>)]) -> FormattingContainers<'c> {
        let mut formatters = Vec::new();
        for (node_ref, spans) in formatted {
            let Some(node) = model.node(*node_ref) else { continue };
            let node_ids = model.siblings(node).into_iter().filter_map(Node::id).collect();
            formatters.push(Formatter { spans, node_ids });
        }
        FormattingContainers { formatters }
    }

    /// Removes the settings of the formatting containers from `identity`.
    ///
    /// A container that formats with a different id than its node's keeps its settings, because Kafka refuses such a disk.
    pub(super) fn remove_format_settings(&self, identity: &mut WrittenIdentity) {
        for formatter in &self.formatters {
            let has_wrong_id = identity
                .entries
                .iter()
                .any(|entry| formatter.contains(entry) && formatter.is_wrong_id(entry));
            if !has_wrong_id {
                identity.entries.retain(|entry| !formatter.contains(entry));
            }
        }
    }
}

/// The init containers that format the disks of one workload.
struct Formatter<'c> {
    /// The spans in which the containers may have settings.
    spans: &'c [Span],
    /// The known ids of the workload's nodes.
    node_ids: Vec<i32>,
}

impl Formatter<'_> {
    fn contains(&self, entry: &IdentityEntry) -> bool {
        self.spans.iter().any(|span| span.contains(entry.place))
    }

    /// Returns `true` if `entry` sets a literal id that differs from the id of any of the workload's nodes.
    fn is_wrong_id(&self, entry: &IdentityEntry) -> bool {
        if entry.key != IdentityKey::Id {
            return false;
        }
        let digits = entry.value.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default();
        digits.parse().is_ok_and(|id: i32| self.node_ids.iter().any(|node_id| *node_id != id))
    }
}
