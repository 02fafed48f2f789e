//! How the owner can supply a value that kraftlint does not know, and when that is not up to the owner.
//!
//! Advice is only given where it leads to an answer. `testcases/harness/scenarios/supply/` follows each kind.

use super::form::Form;
use crate::base::diagnostic::supply::{NodeFiles, Step};
use crate::base::platform::operators::operator_chooses_image;
use crate::base::prelude::*;
use model::Lack;
use reading::compose::Problem;
use reading::container::{DOES_NOT_EXIST, UNFILLED_TEMPLATE};
use reading::jinja;

/// Why a setting is not known.
pub(crate) const HAS_HOLE: &str = "due to a placeholder that kraftlint cannot resolve";

/// The way that always works.
pub(crate) const FINISHED_FILE: Supply = Supply { first: None, last_resort: Some(NodeFiles::All) };
pub(crate) const META_FILE: Supply = Supply { first: None, last_resort: Some(NodeFiles::Meta) };
pub(crate) const ALL_NODES: Supply = Step::AddNodes.or_copy(NodeFiles::All);
pub(crate) const FORMAT_SCRIPT: Supply = Step::AddFormatScript.or_copy(NodeFiles::Meta);
pub(crate) const FORMAT_SCRIPT_FOR_ID: Supply = Step::AddFormatScriptForId.or_copy(NodeFiles::Meta);
pub(crate) const MISSING_FILE: Supply = Step::AddMissingFile.or_copy(NodeFiles::All);
const MISSING_IMAGE: Supply =
    or_finished_file("Add `image`. If another compose file has it, name both files with -f.");
pub(crate) const VARIABLES: Supply = Step::SetVariables.alone();
pub(crate) const CHART_VERSION: Supply = Step::PinChartVersion.or_copy(NodeFiles::All);
pub(crate) const UNUSED_FILE: Supply = Step::ExcludeFile.or_copy(NodeFiles::All);
pub(crate) const TEMPLATE: Supply = Step::FillTemplate.or_copy(NodeFiles::All);
pub(crate) const DOCKERFILE: Supply = Step::NameDockerfile.or_copy(NodeFiles::All);

/// For advice that does not always work.
pub(crate) const fn or_finished_file(advice: &'static str) -> Supply {
    Step::Other(advice).or_copy(NodeFiles::All)
}

/// What to do in place of `supply` for a gap at this place, where there may be no folder to copy files to.
pub(crate) fn at(cx: &Context<'_>, place: Span, supply: Supply) -> Supply {
    match (supply.first, supply.last_resort) {
        _ if !cx.is_picked(place.file) => supply,
        (_, Some(NodeFiles::Meta)) => Step::FormatAlike.alone(),
        (Some(Step::FillTemplate), _) => Step::FillText.alone(),
        (None | Some(Step::AddNodes | Step::CopyWithOverrides | Step::ExcludeFile), _) => {
            "Add the whole server.properties of each node to the text.".into()
        }
        _ => supply,
    }
}

/// For a setting with a hole.
pub(crate) fn value(cx: &Context<'_>, node: &Node, setting: &Setting) -> Supply {
    if node.is_finished {
        return "Write the value into the node's file in kraftlint-nodes.".into();
    }
    if lacks_only_variables(cx, node, &setting.value) {
        return VARIABLES;
    }
    if lacks_chart_version(cx, node) {
        return CHART_VERSION;
    }
    at(cx, node.anchor, finished_file(cx, node))
}

fn lacks_chart_version(cx: &Context<'_>, node: &Node) -> bool {
    let file = cx.sources.origin(node.anchor).file;
    let mut releases = cx.model.bitnami_releases.iter();
    Form::of(cx, node) == Form::BitnamiValues
        && releases.any(|release| release.lack == Some(Lack::Version) && release.files.contains(&file))
}

/// For a node that may have more settings than the files show.
pub(crate) fn settings(cx: &Context<'_>, node: &Node) -> Supply {
    match only_unknown_image(cx, node).and_then(Text::known) {
        None if lacks_only_image_variables(cx, node) => VARIABLES,
        Some(_) if node.settings.get("process.roles").is_some() => {
            Step::DescribeImage.or_copy(NodeFiles::All)
        }
        _ if lacks_image(cx, node) && Form::of(cx, node) == Form::Compose => MISSING_IMAGE,
        _ if lacks_dockerfile(cx, node) => DOCKERFILE,
        _ if missing_mount(cx, node).is_some() => MISSING_FILE,
        _ => at(cx, node.anchor, finished_file(cx, node)),
    }
}

/// The reason and the place, if a node starts with a mounted script or property file that does not exist.
pub(crate) fn missing_mount(cx: &Context<'_>, node: &Node) -> Option<(String, Span)> {
    let process = cx.process_of(node).filter(|_| !cx.is_picked(node.anchor.file))?;
    let of_settings = node.incomplete.as_ref().filter(|gap| gap.why.ends_with(DOES_NOT_EXIST));
    for mount in &process.mounts {
        let Some(source) = mount.beside() else { continue };
        let absent = cx.model.paths.absent.get(source);
        // Such a file is only missing here, so a copy from the running node is the way to see it.
        if absent.is_some_and(|absent| absent.written || absent.is_outside) {
            continue;
        }

        let place = mount.target.span();
        if let Some(gap) = of_settings.filter(|gap| gap.span == place) {
            return Some((gap.why.clone(), place));
        }
        if absent.is_some() && is_start_script(process, mount.target.as_str()) {
            return Some((format!("the container mounts {source}{DOES_NOT_EXIST}"), place));
        }
    }
    None
}

/// The entrypoints of images run what is in `/docker-entrypoint-initdb.d`.
fn is_start_script(process: &Process, path: &str) -> bool {
    by_name::is_sh(path) && (path.starts_with("/docker-entrypoint") || process.actions().mentions(path))
}

/// Has a container neither `image` nor `build`? A pasted text may just not show it.
pub(crate) fn lacks_image(cx: &Context<'_>, node: &Node) -> bool {
    !operator_chooses_image(node)
        && !cx.is_picked(node.anchor.file)
        && cx.process_of(node).is_some_and(|process| process.image.is_none() && process.build.is_none())
}

/// Whether a container gets its roles, its id and its listeners from a mounted property file.
pub(crate) fn has_mounted_settings(node: &Node) -> bool {
    let is_from_file =
        |key: &&str| node.settings.get(key).is_some_and(|setting| setting.origin == Origin::File);
    let needed = ["process.roles", "node.id", "listeners", "controller.listener.names"];
    node.process.is_some() && !node.mounted_files.is_empty() && needed.iter().all(is_from_file)
}

fn lacks_dockerfile(cx: &Context<'_>, node: &Node) -> bool {
    let Some(process) = cx.process_of(node) else { return false };
    let is_only_named = process.build.is_none() && process.image.as_ref().and_then(Text::known).is_some();
    is_only_named && node.unknown_image.is_some() && !cx.is_picked(node.anchor.file)
}

pub(crate) fn lacks_only_image_variables(cx: &Context<'_>, node: &Node) -> bool {
    only_unknown_image(cx, node)
        .is_some_and(|image| image.known().is_none() && lacks_only_variables(cx, node, image))
}

/// With another gap, or without the variables of a known image, a name for the image is not enough.
fn only_unknown_image<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m Text> {
    let is_only_gap = node.unknown_image.is_some() && node.incomplete.is_none() && node.built.is_none();
    if is_only_gap { cx.process_of(node)?.image.as_ref() } else { None }
}

/// For the ports that a container publishes, which are in no property file.
pub(crate) fn ports(cx: &Context<'_>, node: &Node) -> Supply {
    let has_variables = Form::of(cx, node) == Form::Compose && unset_variables(cx, node).next().is_some();
    if has_variables { VARIABLES } else { Step::CheckOnlyCopies.alone() }
}

fn finished_file(cx: &Context<'_>, node: &Node) -> Supply {
    if is_template(cx, node) {
        return TEMPLATE;
    }
    let is_open = |own: &Setting| own.origin == Origin::Override && own.value.known().is_none();
    if node.settings.iter().any(is_open) { Step::CopyWithOverrides.alone() } else { FINISHED_FILE }
}

/// Is the node only a file that nothing here is known to fill in?
fn is_template(cx: &Context<'_>, node: &Node) -> bool {
    let name = cx.sources.name(node.anchor.file);
    let has_placeholders = || node.incomplete.as_ref().is_some_and(|gap| gap.why == UNFILLED_TEMPLATE);
    node.process.is_none()
        && node.host.is_none()
        && (jinja::is_template(name) || name.ends_with(".properties") && has_placeholders())
}

/// Is each hole a variable of Compose that has no value?
fn lacks_only_variables(cx: &Context<'_>, node: &Node, value: &Text) -> bool {
    holes(value).all(|hole| has_unset_variable(cx, node, hole))
}

pub(crate) fn has_unset_variable(cx: &Context<'_>, node: &Node, place: Span) -> bool {
    unset_variable_at(cx, node, place).is_some()
}

/// Whether Compose fills in nothing there. With `${NAME:?}`, it would refuse to start instead.
pub(crate) fn becomes_empty(cx: &Context<'_>, node: &Node, place: Span) -> bool {
    let is_there = |problem: &Problem| matches!(problem, Problem::Unset { span, .. } if place.contains(*span) || span.contains(place));
    cx.model.deployment_of(node.process).is_some_and(|project| project.problems.iter().any(is_there))
}

/// The name of the variable of Compose that lacks a value there.
pub(crate) fn unset_variable_at<'m>(cx: &Context<'m>, node: &Node, place: Span) -> Option<&'m str> {
    let overlaps = |own: Span| own.file == place.file && own.start < place.end && place.start < own.end;
    unset_variables(cx, node).find_map(|(own, name)| overlaps(own).then_some(name))
}

fn unset_variables<'m>(cx: &Context<'m>, node: &Node) -> impl Iterator<Item = (Span, &'m str)> + use<'m> {
    let problems = cx.model.deployment_of(node.process).map_or(&[][..], |deployment| &deployment.problems);
    problems.iter().filter_map(|problem| match problem {
        Problem::Unset { span, name, .. } | Problem::Required { span, name, .. } => {
            Some((*span, name.as_str()))
        }
        _ => None,
    })
}

/// The places of the unknown parts of a value.
pub(crate) fn holes(value: &Text) -> impl Iterator<Item = Span> {
    value.as_str().match_indices(HOLE).map(|(at, hole)| value.slice().range(at..at + hole.len()).span())
}

pub(crate) fn is_left_to_operator(node: &Node, key: &str) -> bool {
    node.member.is_some() && node.settings.get(key).is_none_or(|setting| setting.origin == Origin::Image)
}

/// Are the settings that the files do not show those that its operator adds?
pub(crate) fn has_operator_defaults(cx: &Context<'_>, node: &Node) -> bool {
    Form::of(cx, node) == Form::ConfluentOperator
}

/// Is this a voter list with all ids and ports, whose addresses only the hosts themselves know?
pub(crate) fn lacks_only_facts(node: &Node, setting: &Setting) -> bool {
    let Some((own, voters)) = node.voters() else { return false };
    let is_filled_in = node.host.as_ref().is_some_and(|host| host.place.is_some());
    is_filled_in
        && own.key() == setting.key()
        && !voters.incomplete
        && voters.iter().all(|voter| voter.id.is_some() && voter.port().is_some())
}

/// Says so if something else than the user gives all nodes one cluster id.
pub(crate) fn cluster_id(cx: &Context<'_>, node: &Node) -> Option<&'static str> {
    match Form::of(cx, node) {
        Form::Strimzi | Form::ConfluentOperator => Some("the operator gives all nodes the same id"),
        Form::BitnamiValues => Some("the chart gives all nodes the same id"),
        Form::CpAnsible => Some("cp-ansible gives all nodes the same id"),
        _ => None,
    }
}

/// Where a node names a Secret among the files, and the cluster id in it. That must not be printed.
pub(crate) fn secret_cluster_id<'m>(cx: &Context<'m>, node: &'m Node) -> Option<(Span, &'m str)> {
    let (place, id) = cx.model.pod(node)?.secret_cluster_id.as_ref()?;
    Some((*place, id.as_str()))
}
