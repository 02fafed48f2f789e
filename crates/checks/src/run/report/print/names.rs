//! Whom a message names: one node, several, or their workload.

use crate::base::prelude::*;
use crate::run::report::merge::{Fault, numbered_node};

/// The message for the finding's own node.
pub(super) fn message(finding: &Finding) -> String {
    let message = finding.message.print();
    let Some(releases) = finding.only_in else { return message.to_owned() };
    format!(
        "{message} (rejected by Kafka {}; if you run another release, set it with --kafka-version)",
        releases.describe()
    )
}

/// The message for `node` and its copies. If each pod has it in the same words, it speaks of the workload, and so
/// do the labels.
pub(super) fn for_all_copies(model: &Model, fault: &mut Fault, node: &Node) -> String {
    let own = message(&fault.first);
    let copies = fault.copies.iter().filter_map(|copy| Some((numbered_node(model, copy)?, message(copy))));
    let copies = Vec::from_iter(copies);

    // The only pod keeps its id.
    let general = |text: &str| match copies.is_empty() {
        true => renamed(text, &node.name, model.workload_name(node)),
        false => for_workload(model, text, node),
    };
    let for_all = general(&own);
    let reads_the_same = copies.iter().all(|(copy, message)| for_workload(model, message, copy) == for_all);
    if reads_the_same && is_whole_workload(model, node, copies.len() + 1) {
        let finding = &mut fault.first;
        for label in [&mut finding.primary].into_iter().chain(&mut finding.related) {
            label.message = general(&label.message).into();
        }
        for fix in &mut finding.fixes {
            fix.message = general(&fix.message);
        }
        return for_all;
    }

    let words: HashSet<&str> = own.split([' ', ',', ';', ':']).collect();
    let names = copies.iter().map(|(copy, _)| copy.name.as_str());
    let unnamed = Vec::from_iter(names.filter(|name| !words.contains(name)));
    if unnamed.is_empty() || copies.iter().all(|(_, message)| *message == own) {
        return own;
    }
    format!("{own}; the same goes for {}", join_names(&unnamed))
}

fn is_whole_workload(model: &Model, node: &Node, pods: usize) -> bool {
    if node.member.is_some() {
        return pods > 1;
    }
    // The name of a host says more than that of its template.
    node.host.is_none() && model.replicas(node) == u32::try_from(pods).ok()
}

/// `text` with the workload of `node` in place of its name and id.
pub(super) fn for_workload(model: &Model, text: &str, node: &Node) -> String {
    let workload = model.workload_name(node);
    match node.id() {
        Some(_) => renamed(&text.replace(&node.title(), workload), &node.name, workload),
        None => renamed(text, &node.name, workload),
    }
}

/// `text` with `new` for the first word that is `name`. A later one may be a host name.
fn renamed(text: &str, name: &str, new: &str) -> String {
    let mut words: Vec<String> = text.split(' ').map(str::to_owned).collect();
    if let Some(word) = words.iter_mut().find(|word| word.trim_end_matches([',', ':', ';']) == name) {
        *word = word.replacen(name, new, 1);
    }
    words.join(" ")
}
