//! KL605: an image without KRaft mode, or with KRaft mode switched off.

use super::node_settings::has;
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    let Some(entry) = node.entrypoint.as_deref() else { return };
    let Some(roles) = node.settings.get("process.roles") else { return };
    if !has(node, "process.roles")
        || !entry.is_unmodified
        || !entry.has_all_variables
        || has(node, "zookeeper.connect")
    {
        return;
    }

    let Some(image) = cx.image_of(node) else { return };
    let reference = ImageReference::parse(image.as_str());
    let Some((what, help, severity)) = judge(node, &reference) else { return };
    out.push(finding(node, roles, what, help, severity, image));
}

type Judgement = (&'static str, &'static str, Severity);

fn judge(node: &Node, reference: &ImageReference<'_>) -> Option<Judgement> {
    let numbers = reference.version_numbers();
    match node.image.family() {
        Family::Wurstmeister => Some((
            "wurstmeister/kafka does not support KRaft mode",
            "Its start script exits with \"missing mandatory config: KAFKA_ZOOKEEPER_CONNECT\". Use \
             apache/kafka.",
            Severity::Error,
        )),
        Family::Confluent | Family::ConfluentServer => {
            let old = node.is_before_3_0() || node.versions.is_subset_of(VersionSet::before((3, 4, 0)));
            old.then_some((
                "Confluent images before 7.4 only start in ZooKeeper mode",
                "The image's start script exits with \"KAFKA_ZOOKEEPER_CONNECT is required.\" Use 7.4 or \
                 later, and set CLUSTER_ID: these images require it in KRaft mode.",
                Severity::Error,
            ))
        }
        Family::Bitnami => {
            let switched = node.variable("KAFKA_ENABLE_KRAFT");
            let opt_in =
                matches!(numbers.as_slice(), [2, ..] | [3, 0 | 1, ..] | [3, 2, 0..=2] | [3, 3, 0 | 1]);
            let revision = matches!(numbers.as_slice(), [_, _, _]);
            (opt_in && revision && switched.is_none()).then_some((
                "this Bitnami image starts in ZooKeeper mode because KAFKA_ENABLE_KRAFT is not set",
                "The image sets zookeeper.connect itself and does not format the storage. Use a newer one, \
                 such as bitnamilegacy/kafka:3.9.0.",
                Severity::Warning,
            ))
        }
        _ => None,
    }
}

fn finding(
    node: &Node,
    roles: &Setting,
    what: &str,
    help: &'static str,
    severity: Severity,
    image: &kraftlint_reading::text::Text,
) -> Finding {
    Finding::at(Code::KL605, image.slice(), format!("{what}, so {node} does not start"))
        .label("no KRaft mode in this image")
        .related_text(&roles.value, "KRaft mode is requested here")
        .help(help)
        .severity(severity)
        .key("process.roles")
}
