//! KL222: advertised listeners on a node that is only a controller.

use super::node_settings::is_blank;
use crate::base::advice::new_lines;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let is_only_controller = node.roles().is_some_and(|r| r.controller && !r.broker);
    if !is_only_controller {
        return;
    }

    let Some(setting) = node.settings.get("advertised.listeners") else { return };
    // A value that is empty only because a variable is unknown is not a finding.
    if setting.value.slice().is_all_hole() && !setting.value.as_str().is_empty() {
        return;
    }

    let by_image = if is_blank(&setting.value) { None } else { by_image(node, setting) };
    let Some(finding) = by_image.or_else(|| by_kafka(node, setting)) else { return };
    let fix = if is_demanded(node) { None } else { new_lines::removal(cx, node, setting) };
    out.push(finding.fix_if(fix));
}

fn by_image(node: &Node, setting: &Setting) -> Option<Finding> {
    let pristine = node.entrypoint.as_ref().is_some_and(|e| e.is_unmodified);
    // The script compares the value literally.
    let exact = node.settings.get("process.roles").is_some_and(|s| s.value.known_str() == Some("controller"));
    let refusing = (node.image.facts.refuses_advertised_on_controller)();
    if !pristine || !exact || setting.name.as_str() != "KAFKA_ADVERTISED_LISTENERS" {
        return None;
    }
    let image = node.image.facts.title;
    let finding = finding(
        node,
        setting,
        format!("{image} does not start a controller-only node that sets KAFKA_ADVERTISED_LISTENERS"),
    )
    .label("rejected by the image's start script")
    .help(
        "In every release, the start script exits with \"KAFKA_ADVERTISED_LISTENERS is not supported \
             on a KRaft controller.\" Remove the variable: brokers find the controllers through \
             controller.quorum.voters.",
    );
    refusal(node, refusing, RefusedBy::Image, finding)
}

fn by_kafka(node: &Node, setting: &Setting) -> Option<Finding> {
    // Up to 3.3.1 an empty value counts as not set.
    let none = list::non_empty_elements(setting.value.slice()).next().is_none();
    let since = if none { (3, 3, 2) } else { (3, 1, 0) };
    let refusing = VersionSet::between(since, (3, 9, 0));
    let stops = match node.versions.is_subset_of(VersionSet::before((3, 3, 2))) {
        true => "This release rejects any value, even one for the controller listener.",
        false => {
            "Kafka up to 3.8 exits with \"The advertised.listeners config must be empty when \
             process.roles=controller\"."
        }
    };
    let advice = match is_demanded(node) {
        true => "Remove it and upgrade the image to 7.4 or later, because older ones require the variable.",
        false => "Remove it: brokers find the controllers through controller.quorum.voters.",
    };
    let finding =
        finding(node, setting, format!("{node} is only a controller, but sets advertised.listeners"))
            .label("not allowed on a controller")
            .help(format!("{stops} {advice}"));
    let mut finding = refusal(node, refusing, RefusedBy::Config, finding)?;
    // Kafka 3.9 and later allow it, so do not warn while the release is unknown.
    finding.assessment.quiet = !node.versions.is_subset_of(refusing);
    Some(finding)
}

/// Confluent's images before 7.4 do not start without the variable either.
fn is_demanded(node: &Node) -> bool {
    matches!(node.image.family(), Family::Confluent | Family::ConfluentServer)
        && node.versions.is_subset_of(VersionSet::before((3, 4, 0)))
}

fn finding(node: &Node, setting: &Setting, message: String) -> Finding {
    Finding::at(Code::KL222, setting.place(), message)
        .keys(["advertised.listeners", "process.roles"])
        .related_if(node.settings.get("process.roles").map(|roles| &roles.value), "not a broker")
}
