//! Notices what may change the answer of a founding check, but was not used. Nothing here is read for its meaning.

mod commands;
mod computed_ids;
mod copies;
mod deliveries;
mod deployments;
mod edits;
mod firewalls;
mod keys;
mod other_tools;
mod policies;
mod reach;
mod renames;
mod sites;
mod variables;

use super::open_where;
use super::other_tools::{is_data, open_code};
use crate::platform::kubernetes::objects::Objects;
use crate::shared::prelude::*;
use model::loose_end::LooseEnd;
use reach::Notes;

/// Each adds the loose ends of its kind. A node keeps the first one for each thing that is touched.
const NOTICERS: &[fn(&mut Notes<'_>)] = &[
    deployments::notice,
    commands::notice,
    other_tools::notice,
    variables::notice,
    copies::notice,
    deliveries::notice,
    renames::notice,
    computed_ids::notice,
    sites::notice,
    firewalls::notice,
    policies::notice,
];

/// The loose ends of each node.
pub(crate) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    objects: &Objects,
) -> HashMap<NodeRef, Vec<LooseEnd>> {
    if model.nodes.is_empty() {
        return HashMap::default();
    }
    let is_wanted = |name: &str| {
        by_name::is_for_other_tool(name) || firewalls::may_have_rules(name) || variables::is_for_direnv(name)
    };
    let mut of_other_tools = open_where(reader, is_wanted, |name, text| {
        variables::is_for_direnv(name) || (!is_data(name, text) && has_sign(text))
    });
    of_other_tools.extend(open_code(reader, has_sign));

    let mut notes = Notes::new(reader, model, objects, of_other_tools.into_iter().collect());
    for notice in NOTICERS {
        notice(&mut notes);
    }
    notes.finish()
}

fn has_sign(text: &[u8]) -> bool {
    firewalls::has_sign(text) || policies::has_sign(text) || keys::has_sign(text)
}
