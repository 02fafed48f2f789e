//! Finds nodes that are defined once, but run on each of several machines.

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::node_at_path;

/// Text with which Terraform, Vagrant or Packer creates several machines from one definition.
const MULTI_MACHINE_SIGNS: [&str; 6] =
    ["count ", "count=", "for_each", ".each", "autoscaling", "provisioner \"file\""];

pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    find_per_machine_workloads(collector);
    find_distributed_files(collector);
}

/// Finds the nodes in a DaemonSet or in a global Swarm service.
fn find_per_machine_workloads(collector: &mut DoubtCollector<'_>) {
    let (reader, model) = (collector.reader, collector.model);
    let mut mentions_global: HashMap<FileId, bool> = HashMap::default();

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
                .filter(|file| {
                    *mentions_global.entry(*file).or_insert_with(|| reader.mentions(*file, &["global"]))
                })
                .find_map(|file| unpinned_global_mode(&reader.yaml(file), process.name.as_str()))
        };
        if let Some(place) = place {
            collector.add_to_node(node, DoubtCause::EachMachine.may_change(DoubtAspect::Count, place));
        }
    }
}

/// Returns the place of the service's `mode: global`, unless a constraint such as `node.hostname == a` pins it to one machine.
fn unpinned_global_mode(tree: &YamlTree, service: &str) -> Option<Span> {
    let deploy = node_at_path(tree, *tree.documents().first()?, &["services", service, "deploy"])?;
    let mode = node_at_path(tree, deploy, &["mode"]).filter(|mode| tree.str(*mode) == Some("global"))?;

    let constraints =
        node_at_path(tree, deploy, &["placement", "constraints"]).map_or(&[][..], |list| tree.items(list));
    let names_machine = |constraint: &str| {
        constraint.split_once("==").is_some_and(|(key, _)| matches!(key.trim(), "node.hostname" | "node.id"))
    };
    let is_pinned = constraints.iter().filter_map(|item| tree.str(*item)).any(names_machine);
    (!is_pinned).then(|| tree.span(mode))
}

/// Finds the property files that a script or a provisioning tool copies to several machines.
fn find_distributed_files(collector: &mut DoubtCollector<'_>) {
    let reader = collector.reader;
    let mut files = Vec::from_iter(
        collector.model.all_scripts().flat_map(|(_, script)| files_sent_to_several_hosts(script)).cloned(),
    );
    for file in reader.sources.ids().filter(|file| collector.is_for_other_tool(*file)) {
        if reader.code_contains(file, &MULTI_MACHINE_SIGNS) {
            files.extend(quoted_property_files(&reader.code(file)));
        }
    }

    for file in files {
        let doubt = DoubtCause::EachMachine.may_change(DoubtAspect::Count, file.span());
        collector.add(DoubtReach::PlainHosts, doubt.with_workload(Some(path::file_name(file.as_str()))));
    }
}

/// Returns the property files that the script copies with `scp` or `rsync` in a loop, or to a second host.
fn files_sent_to_several_hosts(script: &Script) -> Vec<&Text> {
    let mut first_host_by_file: HashMap<&str, &str> = HashMap::default();
    let mut files = Vec::new();
    for command in script.commands.iter().filter(|command| matches!(command.program(), "scp" | "rsync")) {
        let [.., source, target] = command.words.as_slice() else { continue };
        let Some(file) = source.text.known_str().filter(|file| file.ends_with(".properties")) else {
            continue;
        };
        let Some((host, _)) = target.text.as_str().split_once(':') else { continue };
        let is_second_host = *first_host_by_file.entry(file).or_insert(host) != host;
        if is_second_host || command.is_repeated {
            files.push(&source.text);
        }
    }
    files
}

/// Returns the quoted relative paths of property files, such as `"${path.module}/server.properties"`. Paths with any other variable
/// are skipped.
fn quoted_property_files(code: &Text) -> Vec<Text> {
    let is_relative_path = |string: &Slice<'_>| {
        let file = string.as_str().trim_start_matches("${path.module}/");
        file.ends_with(".properties") && !file.starts_with('/') && !file.contains(['{', ' '])
    };
    code.slice().split(b'"').filter(is_relative_path).map(Slice::to_text).collect()
}
