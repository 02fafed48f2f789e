//! Finds *doubts*: reasons why the running cluster may differ from its files, such as a `kubectl scale` command. `platform`, `select`,
//! `clusters`, `size_limits` and `partial_input` add the doubts that only they can see.
//!
//! Text without an effect raises no doubt: comments, descriptions, labels, annotations, schemas, and output to the terminal or a log.
//! Output to another file, a pipe or a variable does. In YAML for unknown tools, only commands, variables and sections for Kafka are
//! considered.

mod assignments;
mod assumed;
mod code;
mod collector;
mod computed_ids;
mod copies;
mod firewalls;
mod keys;
mod other_tools;
mod policies;
mod programs;
mod reach;
mod settings;
mod sites;
mod unread;
mod variables;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use collector::DoubtCollector;
use kraftlint_model::uncertainty::doubts::{DoubtCause, DoubtTarget};
use kraftlint_model::{Clusters, DoubtAspect};
use kraftlint_reading::budget::{Budget, over_limit_gap};

/// The functions that find doubts.
///
/// The summary only shows the first doubt that affects a check, so the doubts that are easiest to understand come first.
const FINDERS: &[fn(&mut DoubtCollector<'_>)] = &[
    unread::find,
    programs::find,
    code::find,
    settings::find,
    other_tools::find,
    variables::find,
    copies::find,
    computed_ids::find,
    sites::find,
    firewalls::find,
    policies::find,
    assumed::find,
];

/// Opens the files of other tools and the guides that add ACLs, runs all finders, and adds their doubts to the model.
///
/// If the finders exceed their budget, that is also recorded in [`Model::skipped_input`].
pub(crate) fn add(
    reader: &mut Reader<'_>,
    model: &mut Model,
    clusters: &Clusters,
    objects: &KubernetesObjects,
) {
    let other_tool_files =
        if model.nodes.is_empty() { HashSet::default() } else { other_tools::open(reader) };
    code::open_acl_guides(reader, model);
    let doubts = std::mem::take(&mut model.doubts);
    let search = NameSearch::new(reader, model);
    let budget = &Budget::default();

    let mut collector = DoubtCollector {
        reader,
        model,
        search: &search,
        clusters,
        objects,
        budget,
        other_tool_files,
        doubts,
        likely: Vec::new(),
        recorded: Default::default(),
        followed_keys: Default::default(),
    };

    let outcome = budget.run_part(|| FINDERS.iter().for_each(|find| find(&mut collector)));
    let DoubtCollector { mut doubts, likely, .. } = collector;
    // If the budget ran out, doubts may be missing, so the settings of every node are in doubt.
    if let (Err(limit), Some(first_node)) = (outcome, model.nodes.iter().next()) {
        let nodes = model.nodes.iter().map(|node| DoubtTarget::Node(node.node_ref));
        doubts.add(DoubtCause::Unread.may_change(DoubtAspect::Settings, first_node.anchor), nodes);
        model.skipped_input.push(over_limit_gap(
            limit,
            first_node.anchor,
            "some files that may change the nodes were not read",
        ));
    }

    model.doubts = doubts;
    reach::add_to_deployments(likely, model, &reader.sources, objects);
}
