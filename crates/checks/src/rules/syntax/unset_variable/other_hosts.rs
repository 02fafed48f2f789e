//! KL008 for a variable that one host lacks, although the env files of the cluster's other hosts set it.

use super::with_other_uses;
use crate::base::prelude::*;
use kraftlint_model::uncertainty::doubts::Doubt;
use kraftlint_reading::compose::ComposeProblem;

/// Returns the finding for the variable `name`, which `project` requires at `uses` with `${NAME:?}`, if other hosts set it.
///
/// Without them, the variable is assumed to come from the shell, as `:?` suggests.
pub(in crate::rules::syntax) fn check_required(
    cx: &WholeRun<'_>,
    project: DeploymentRef,
    name: &str,
    uses: &[Span],
) -> Option<Finding> {
    let (first, others) = uses.split_first()?;
    // The command that starts the project may set the variable.
    if cx.model.doubts.at(*first).any(Doubt::may_replace_text) {
        return None;
    }
    let deployment = cx.model.deployments.get(project)?;
    let own_entry =
        deployment.env_entries.iter().map(|entry| &entry.name).find(|entry| entry.as_str() == name);
    // A name without `=` in `.env` says that the value comes from the shell.
    if own_entry.is_some_and(|entry| !is_followed_by_equals_sign(cx, entry.span())) {
        return None;
    }

    let env_file = deployment.env_files.last().copied();
    let node = cx.model.nodes_of(project).next()?;
    let definition = find_definition(cx, env_file, &peers_of(cx, node), name)?;
    let own_file = match own_entry.map(Text::file).or(env_file) {
        Some(file) => cx.sources.name(file).to_owned(),
        None => path::child(&deployment.folder, ".env"),
    };

    let message = format!("{name} is required but has no value, so Compose does not start {node}");
    let mut finding = Finding::new(Code::KL008, *first, message)
        .label("fails, unless the shell that starts Compose sets it")
        .related(definition.span(), "another host sets it")
        .effect(Effect::RefusesStart, Some(RefusedBy::Compose))
        .key(name);
    let other_file = cx.sources.name(definition.file());
    if node.cluster_ids.iter().any(|id| uses.contains(&id.span)) {
        finding = finding.breaks(&[FoundingCheck::ClusterId]).summary(format!("{node} gets no cluster id"));
        finding = finding.help(format!(
            "All nodes need the same cluster id, so copy that line from {other_file} into {own_file}."
        ));
    } else {
        finding = finding.help(format!(
            "Set {name} in {own_file} to the value for this host, as {other_file} does for its own."
        ));
    }
    Some(with_other_uses(finding, first.file, others))
}

fn is_followed_by_equals_sign(cx: &Context<'_>, name: Span) -> bool {
    let rest = cx.sources.file(name.file).bytes().get(name.range().end..).unwrap_or_default();
    rest.trim_ascii_start().starts_with(b"=")
}

/// Returns the nodes in the cluster of `node` that run in the containers of other deployments.
pub(super) fn peers_of<'m>(cx: &WholeRun<'m>, node: &'m Node) -> Vec<&'m Node> {
    let project = node.process.map(|process| process.deployment);
    let mut peers = cx.nodes_in_cluster_of(node);
    peers.retain(|peer| peer.process.is_some_and(|process| Some(process.deployment) != project));
    peers
}

/// Returns the name in the line with which one of the `peers` sets the variable `name`, if `env_file` should have such a line, too.
pub(super) fn find_definition<'m>(
    cx: &Context<'m>,
    env_file: Option<FileId>,
    peers: &[&Node],
    name: &str,
) -> Option<&'m Text> {
    let is_example = |file| cx.model.compose.env_examples.contains_key(&file);
    let has_example = env_file.is_some_and(is_example);
    // A real env file is only compared with real ones, and an example with examples.
    let mut definitions = Vec::from_iter(peers.iter().filter_map(|peer| definition_for(cx, peer, name)));
    definitions.retain(|definition| is_example(definition.file()) == has_example);

    // Often only one host's example has a value, for the others to copy, and a checkout only has the `.env` of its own host.
    let is_set_on_all_other_hosts = definitions.len() == peers.len() && definitions.len() > 1;
    if (has_example || env_file.is_none()) && !is_set_on_all_other_hosts {
        return None;
    }
    definitions.first().copied()
}

/// Returns the name of the entry that gives the variable `name` a value in the env files of the project of `node`.
fn definition_for<'m>(cx: &Context<'m>, node: &Node, name: &str) -> Option<&'m Text> {
    let deployment = cx.model.deployment_of(node.process)?;
    let lacks_value = |problem: &ComposeProblem| matches!(problem, ComposeProblem::Required { name: required, .. } if required == name);
    if deployment.problems.iter().any(lacks_value) {
        return None;
    }
    deployment.env_entries.iter().map(|entry| &entry.name).find(|entry_name| entry_name.as_str() == name)
}
