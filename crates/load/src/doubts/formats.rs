//! Calls of the tool that formats storage, in places where they were not understood: a task of Ansible, a unit that a script writes.

use super::{Found, Search, Whom};
use crate::shared::prelude::*;
use model::{Aspect, Doubt};

/// A volume may be called `kafka-storage` too.
const CALLS: [&str; 3] = ["kafka-storage.", "kafka-storage format", "StorageTool"];

pub(super) fn find(search: &Search<'_>, found: &mut Found) {
    let nodes = &search.model.nodes;
    // The scripts of known images format the storage themselves.
    if nodes.iter().any(|node| node.formats.is_empty() && (node.process.is_none() || node.built.is_some())) {
        let known: HashSet<FileId> =
            nodes.iter().flat_map(|node| &node.formats).map(|format| format.tool.file).collect();
        let others =
            CALLS.iter().flat_map(|call| search.places(call)).filter(|place| !known.contains(&place.file));
        found.extend(
            others.map(|place| {
                (Whom::Setup, Doubt::new(Aspect::Files, place).subject(Some("meta.properties")))
            }),
        );
    }
}
