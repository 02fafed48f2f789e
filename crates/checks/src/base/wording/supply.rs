//! How the owner can supply a value that kraftlint does not know, and when that is not up to the owner.
//!
//! Advice is only given where it leads to an answer. `testcases/harness/supply/` follows each kind.

use super::form::Form;
use crate::base::prelude::*;
use model::{Lack, is_finished};
use reading::compose::Problem;
use reading::container::UNFILLED_TEMPLATE;
use reading::jinja;

/// The way that always works, between two texts.
macro_rules! finished_files {
    ($before:literal, $after:literal) => {
        concat!(
            $before,
            " server.properties (with passwords masked) and meta.properties of each running node to \
             kraftlint-nodes/NODE/ in the checked folder",
            $after
        )
    };
}

/// Why a setting is not known.
pub(crate) const HAS_HOLE: &str = "because the value has a placeholder that kraftlint cannot fill in";

pub(crate) const FINISHED_FILE: &str = finished_files!("Copy", ".");
/// After advice that does not always work.
pub(crate) const OR_FINISHED_FILE: &str = finished_files!("Otherwise, copy", ".");
pub(crate) const ALL_NODES: &str =
    finished_files!("Give kraftlint the files of all nodes in one run. Otherwise, copy", ".");
pub(crate) const META_FILE: &str =
    "Copy meta.properties of each running node to kraftlint-nodes/NODE/ in the checked folder.";
pub(crate) const FORMAT_SCRIPT: &str = "If the script with that command is elsewhere, put it next to the node's settings. \
    Otherwise, copy meta.properties of each running node to kraftlint-nodes/NODE/ in the checked folder.";
/// For a gap whose place is a variable of Compose.
pub const VARIABLES: &str = "Set the variables with --env or --env-file.";
/// For Bitnami's chart, and for each value that depends on its version.
pub const CHART_VERSION: &str = finished_files!(
    "Add --version to the `helm install` command for these values, and keep that command in a script in the checked folder. Otherwise, copy",
    "."
);
pub(crate) const UNUSED_FILE: &str =
    finished_files!("If no node uses the file, leave it out with --exclude. Otherwise, copy", ".");
pub(crate) const TEMPLATE: &str = finished_files!(
    "Fill in a copy of the template for each node, and run kraftlint on a folder with those copies. Otherwise, copy",
    "."
);

const IMAGE: &str = finished_files!(
    "Name its Dockerfile under [images] in kraftlint.toml, as in `\"my/kafka\" = \"image/Dockerfile\"`. If it only adds files to a known image, you can write `\"apache\"`, `\"confluent\"` or `\"bitnami\"` there. Otherwise, copy",
    "."
);
pub(crate) const DOCKERFILE: &str = finished_files!(
    "If you have the image's Dockerfile, name it under [images] in kraftlint.toml, as in `\"my/kafka\" = \"image/Dockerfile\"`. Otherwise, copy",
    "."
);
const WITH_OVERRIDES: &str =
    finished_files!("Copy", ". Add each node's --override settings to the end of its copy.");
const WITHOUT_CONTAINERS: &str = finished_files!("Copy", ", and check kraftlint-nodes by itself.");
const SAVED_VALUE: &str = "Write the value into the node's file in kraftlint-nodes.";

/// The files of running nodes that would close a gap. To copy them is the last resort.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum NodeFiles {
    /// Only `meta.properties`.
    Meta,
    /// `server.properties`, too.
    All,
}

/// What `advice` says to try first, which may be nothing, and its last resort.
pub fn first_and_last_resort(advice: &str) -> (&str, Option<NodeFiles>) {
    for (sentence, files) in [(FINISHED_FILE, NodeFiles::All), (META_FILE, NodeFiles::Meta)] {
        let Some(start) = advice.strip_suffix(sentence.trim_start_matches("Copy")) else { continue };
        let first = ["Copy", "Otherwise, copy"].iter().find_map(|lead| start.strip_suffix(lead));
        return (first.unwrap_or(advice).trim_end(), first.and(Some(files)));
    }
    (advice, None)
}

/// What to do in place of `advice` for a gap at this place, where there may be no folder to copy files to.
pub(crate) fn at(cx: &Context<'_>, place: Span, advice: &'static str) -> &'static str {
    match advice {
        _ if !cx.is_picked(place.file) => advice,
        META_FILE | FORMAT_SCRIPT => "Add the meta.properties of each node to the text.",
        FINISHED_FILE | ALL_NODES | WITH_OVERRIDES | TEMPLATE | UNUSED_FILE => {
            "Add the whole server.properties of each node to the text."
        }
        _ => advice,
    }
}

/// For a setting with a hole.
pub(crate) fn value(cx: &Context<'_>, node: &Node, setting: &Setting) -> &'static str {
    if is_finished(cx.model, node) {
        return SAVED_VALUE;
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
pub(crate) fn settings(cx: &Context<'_>, node: &Node) -> &'static str {
    match only_unknown_image(cx, node).and_then(Text::known) {
        None if lacks_only_image_variables(cx, node) => VARIABLES,
        Some(_) if node.settings.get("process.roles").is_some() => IMAGE,
        _ if lacks_dockerfile(cx, node) => DOCKERFILE,
        _ => at(cx, node.anchor, finished_file(cx, node)),
    }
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
pub(crate) fn ports(cx: &Context<'_>, node: &Node) -> &'static str {
    let has_variables = Form::of(cx, node) == Form::Compose && unset_variables(cx, node).next().is_some();
    if has_variables { VARIABLES } else { WITHOUT_CONTAINERS }
}

fn finished_file(cx: &Context<'_>, node: &Node) -> &'static str {
    if is_template(cx, node) {
        return TEMPLATE;
    }
    let is_open = |own: &Setting| own.origin == Origin::Override && own.value.known().is_none();
    if node.settings.iter().any(is_open) { WITH_OVERRIDES } else { FINISHED_FILE }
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
        Form::Strimzi | Form::ConfluentOperator => Some("the operator gives all nodes one id"),
        Form::BitnamiValues => Some("the chart gives all nodes one id"),
        Form::CpAnsible => Some("cp-ansible gives all nodes one id"),
        _ => None,
    }
}

/// Where a node names a Secret among the files, and the cluster id in it. That must not be printed.
pub(crate) fn secret_cluster_id<'m>(cx: &Context<'m>, node: &'m Node) -> Option<(Span, &'m str)> {
    let (place, id) = cx.model.pod(node)?.secret_cluster_id.as_ref()?;
    Some((*place, id.as_str()))
}
