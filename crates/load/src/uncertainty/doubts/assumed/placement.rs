//! Records the assumption that a running node gets the files and values that kraftlint checked it with.

use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtCause, DoubtTarget, DoubtedClaim, Doubts};
use kraftlint_model::{BuildSource, DoubtAspect, Model, Node};
use kraftlint_reading::source::Span;

/// Turns the guesses that earlier phases have noted about start scripts, inventories, Dockerfiles and mounts into doubts.
pub(super) fn find(search: &NameSearch<'_>, doubts: &mut Doubts) {
    let assumed = &search.reader.assumed;
    if !assumed.keys_left_empty.is_empty() {
        let text = "If the start script takes this value from a variable, set that variable on the container instead; it is not set in these files.";
        doubts.add(
            Doubt::assumed(DoubtedClaim::NodeGetsFiles, text),
            assumed.keys_left_empty.iter().copied().map(DoubtTarget::Text),
        );
    }
    for node in &search.model.nodes {
        if let Some(text) = node.host.as_ref().and_then(|host| assumed.inventories.get(&host.inventory)) {
            doubts
                .add(Doubt::assumed(DoubtedClaim::NodeGetsFiles, *text), [DoubtTarget::Node(node.node_ref)]);
        }
        if let Some(gap) = &node.settings_gap
            && assumed.rewritten_nodes.contains(&(node.process, node.anchor))
        {
            add_start_command_doubts(node, gap.span, doubts);
        }
        if let Some(text) = dockerfile_assumption(search.model, node) {
            doubts.add(Doubt::assumed(DoubtedClaim::BuiltByHand, text), [DoubtTarget::Node(node.node_ref)]);
        }
        if let Some(file) = node.process.and_then(|process| assumed.mounted_files.get(&process)) {
            let text = format!("kraftlint assumes that the mounted host path refers to {file}.");
            doubts.add(Doubt::assumed(DoubtedClaim::NodeGetsFiles, text), [DoubtTarget::Node(node.node_ref)]);
        }
    }
}

/// Records that the start command at `place`, which kraftlint cannot analyse, may change the node's settings.
fn add_start_command_doubts(node: &Node, place: Span, doubts: &mut Doubts) {
    doubts.add(
        DoubtCause::OtherTool.may_change(DoubtAspect::Settings, place),
        [DoubtTarget::Node(node.node_ref)],
    );
    let text = "kraftlint assumes that the container's start command, which kraftlint cannot analyse, does not change this setting.";
    // The settings from `--override` and from the image are not in doubt.
    let rewritable_settings = node
        .settings
        .iter()
        .filter(|setting| !matches!(setting.origin, SettingOrigin::Override | SettingOrigin::Image));
    let places = rewritable_settings.flat_map(|setting| {
        setting.value.slice().spans().into_iter().chain([setting.name.span(), setting.value.span()])
    });
    doubts.add(Doubt::assumed(DoubtedClaim::NodeGetsFiles, text), places.map(DoubtTarget::Text));
}

/// Returns the text of the assumption, if kraftlint guessed which Dockerfile builds the node's image.
fn dockerfile_assumption(model: &Model, node: &Node) -> Option<String> {
    let process = model.process_of(node).filter(|process| process.build_source == BuildSource::Guessed)?;
    let dockerfile = process.build.as_ref()?.dockerfile_path()?;
    Some(format!(
        "kraftlint assumes that the image is built from {dockerfile}. To confirm that, map the image to it under [images] in \
         kraftlint.toml."
    ))
}
