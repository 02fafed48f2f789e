//! The init containers that format the disk of a node. The tool needs roles and voters, but these make no further node.

use super::written::{IdentityEntry, WrittenIdentity};
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::IdentityKey;

pub(super) struct FormattingContainers<'c>(Vec<Formatter<'c>>);

/// The init containers that format the disks of one workload.
struct Formatter<'c> {
    places: &'c [Span],
    /// The known ids of the nodes that start after them.
    node_ids: Vec<i32>,
}

impl<'c> FormattingContainers<'c> {
    pub(super) fn new(model: &Model, formatted: &'c [(NodeRef, Vec<Span>)]) -> FormattingContainers<'c> {
        let mut all = Vec::new();
        for (at, places) in formatted {
            let Some(node) = model.node(*at) else { continue };
            let node_ids = model.siblings(node).into_iter().filter_map(Node::id).collect();
            all.push(Formatter { places, node_ids });
        }
        FormattingContainers(all)
    }

    /// Removes the settings that they only have for the tool. Those with the id of another node stay, because Kafka refuses such a disk.
    pub(super) fn take_own(&self, written: &mut WrittenIdentity) {
        for formatter in &self.0 {
            if !written.0.iter().any(|entry| formatter.has(entry) && formatter.is_other_id(entry)) {
                written.0.retain(|entry| !formatter.has(entry));
            }
        }
    }
}

impl Formatter<'_> {
    fn has(&self, entry: &IdentityEntry) -> bool {
        self.places.iter().any(|place| place.contains(entry.place))
    }

    fn is_other_id(&self, entry: &IdentityEntry) -> bool {
        let digits = entry.value.split(|sign: char| !sign.is_ascii_digit()).next().unwrap_or_default();
        entry.key == IdentityKey::Id
            && digits.parse().is_ok_and(|id: i32| self.node_ids.iter().any(|own| *own != id))
    }
}
