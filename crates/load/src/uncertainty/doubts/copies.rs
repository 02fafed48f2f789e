//! Nodes that run once on each machine.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::at;

/// With these, Terraform, Vagrant or Packer makes several machines of one text.
const REPEATING: [&str; 6] = ["count ", "count=", "for_each", ".each", "autoscaling", "provisioner \"file\""];

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    workloads(notes);
    delivered_files(notes);
}

/// A DaemonSet, or a global service of Swarm.
fn workloads(notes: &mut DoubtCollector<'_>) {
    let (reader, model) = (notes.reader, notes.model);
    let mut is_global: HashMap<FileId, bool> = HashMap::default();

    for node in &model.nodes {
        let (Some(process), Some(deployment)) = (model.process_of(node), model.deployment_of(node.process))
        else {
            continue;
        };
        let place = if deployment.is_kubernetes() {
            model.pod(node).filter(|pod| pod.kind == "DaemonSet").map(|_| node.anchor)
        } else {
            let files = deployment.files.iter().copied();
            files
                .filter(|file| *is_global.entry(*file).or_insert_with(|| reader.mentions(*file, &["global"])))
                .find_map(|file| global_mode(&reader.yaml(file), process.name.as_str()))
        };
        if let Some(place) = place {
            notes.give(node, DoubtCause::EachMachine.may_change(DoubtAspect::Count, place));
        }
    }
}

/// The place of `mode: global`, unless a constraint names one machine.
fn global_mode(tree: &YamlTree, service: &str) -> Option<Span> {
    let deploy = at(tree, *tree.documents().first()?, &["services", service, "deploy"])?;
    let mode = at(tree, deploy, &["mode"]).filter(|mode| tree.str(*mode) == Some("global"))?;

    let constraints =
        at(tree, deploy, &["placement", "constraints"]).map_or(&[][..], |list| tree.items(list));
    let names_machine = |constraint: &str| {
        constraint.split_once("==").is_some_and(|(key, _)| matches!(key.trim(), "node.hostname" | "node.id"))
    };
    let is_pinned = constraints.iter().filter_map(|item| tree.str(*item)).any(names_machine);
    (!is_pinned).then(|| tree.span(mode))
}

/// The file of one node, which a command or another tool gives to several machines.
fn delivered_files(notes: &mut DoubtCollector<'_>) {
    let reader = notes.reader;
    let mut files =
        Vec::from_iter(notes.model.all_scripts().flat_map(|(_, script)| sent_again(script)).cloned());
    for file in reader.sources.ids().filter(|file| notes.is_for_other_tool(*file)) {
        if reader.says(file, &REPEATING) {
            files.extend(own_files(&reader.code(file)));
        }
    }

    for file in files {
        let doubt = DoubtCause::EachMachine.may_change(DoubtAspect::Count, file.span());
        notes.add(DoubtReach::PlainHosts, doubt.workload(Some(path::file_name(file.as_str()))));
    }
}

/// The property files that it copies in a loop, or to a second machine.
fn sent_again(script: &Script) -> impl Iterator<Item = &Text> {
    let mut targets: HashMap<&str, &str> = HashMap::default();
    let copies = script.commands.iter().filter(|command| matches!(command.program(), "scp" | "rsync"));
    copies.filter_map(move |command| {
        let [.., source, target] = command.words.as_slice() else { return None };
        let file = source.text.known().filter(|file| file.ends_with(".properties"))?;
        let (host, _) = target.text.as_str().split_once(':')?;
        let is_again = *targets.entry(file).or_insert(host) != host;
        (is_again || command.is_repeated).then_some(&source.text)
    })
}

/// The strings that name a property file of the repository, without a variable.
fn own_files(code: &Text) -> Vec<Text> {
    let is_own = |string: &Slice<'_>| {
        let file = string.as_str().trim_start_matches("${path.module}/");
        file.ends_with(".properties") && !file.starts_with('/') && !file.contains(['{', ' '])
    };
    code.slice().split(b'"').filter(is_own).map(Slice::to_text).collect()
}
