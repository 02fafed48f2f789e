//! Builds the report's entry for a node, including on which Kafka releases it starts.

use super::refusals::NodeRefusal;
use crate::base::diagnostic::mask;
use crate::base::prelude::*;
use crate::base::report::{self, Config, Verdict};
use crate::base::settings::Detail;
use crate::rules::identity::cluster_ids;
use crate::rules::startup::values::undecided_releases;
use crate::run::report::outside_requirements;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::kafka::role::Roles;
use kraftlint_model::ReleaseEvidence;
use kraftlint_reading::source::Sources;

const VOTERS: &str = "controller.quorum.voters";

/// Returns the entry for `node`, without its connections, host, voters and settings.
pub(super) fn report_node(
    sources: &Sources,
    node: &Node,
    refusal: NodeRefusal,
    detail: Detail,
) -> report::Node {
    // A release before 3.0 is checked as the oldest one in the catalog. That is not reliable enough to list releases,
    // or to say that the node starts.
    let is_before_catalog = node.is_before_3_0();
    let versions = if is_before_catalog { VersionSet::NONE } else { node.versions };
    let basic = report::Node {
        name: node.name.clone(),
        id: node.id().map(i64::from),
        files: node.files.iter().map(|file| sources.name(*file).to_owned()).collect(),
        versions,
        roles: node.roles().map(Roles::names),
        unknown_image: node.unknown_image_span,
        ..report::Node::default()
    };
    if detail == Detail::Names {
        return basic;
    }

    let startup = Startup::new(node, refusal);
    let verdicts = versions.iter().map(|release| {
        let releases = VersionSet::from(release);
        Verdict {
            version: release.name(),
            starts: startup.starts_on(releases),
            config: startup.config_on(releases),
        }
    });
    let cluster_id = known_cluster_id(node);
    report::Node {
        releases_from: node.release_evidence.iter().map(report_evidence).collect(),
        image: node.image.facts.name().map(str::to_owned),
        cluster_id: cluster_id.map(|id| mask::mask_value("cluster.id", id).into_owned()),
        cluster_id_origin: if detail >= Detail::Settings { cluster_id_origin(node) } else { None },
        listeners: listeners(node),
        starts: startup.starts_on(node.versions).filter(|starts| !(is_before_catalog && *starts)),
        config: if is_before_catalog { Config::Unknown } else { startup.config_on(node.versions) },
        verdicts: verdicts.collect(),
        ..basic
    }
}

/// What is known about the start of a node.
struct Startup {
    refusal: NodeRefusal,
    /// The releases for which it is unknown whether `KafkaConfig` accepts the settings.
    undecided: VersionSet,
    /// Whether the node needs certificates, credentials or plugins that cannot be verified.
    has_outside_requirements: bool,
}

impl Startup {
    fn new(node: &Node, refusal: NodeRefusal) -> Startup {
        Startup {
            refusal,
            undecided: undecided_releases(node),
            has_outside_requirements: !outside_requirements::requirements_to_start(node).is_empty(),
        }
    }

    /// Returns what `KafkaConfig` does with the settings. The result is unknown if it differs between the `releases`.
    fn config_on(&self, releases: VersionSet) -> Config {
        match self.refusal.config_rejected_on {
            Some(rejecting) if releases.is_subset_of(rejecting) => Config::Refused,
            Some(rejecting) if releases.intersects(rejecting) => Config::Unknown,
            _ if releases.intersects(self.undecided) => Config::Unknown,
            _ => Config::Accepted,
        }
    }

    /// Returns whether the node starts, or `None` if that is unknown or differs between the `releases`.
    fn starts_on(&self, releases: VersionSet) -> Option<bool> {
        if self.refusal.fails_on.is_some_and(|failing| releases.is_subset_of(failing)) {
            return Some(false);
        }
        let is_uncertain = self.config_on(releases) != Config::Accepted
            || self.refusal.may_fail
            || self.has_outside_requirements
            || self.refusal.fails_on.is_some_and(|failing| releases.intersects(failing));
        if is_uncertain { None } else { Some(true) }
    }
}

fn report_evidence(evidence: &ReleaseEvidence) -> report::Evidence {
    report::Evidence {
        kind: evidence.kind.name(),
        text: evidence.text.replace(HOLE, "${…}"),
        span: evidence.span,
        versions: if evidence.named.is_before_catalog { VersionSet::NONE } else { evidence.named.versions },
    }
}

/// Returns the first of the node's cluster ids whose whole text is known.
fn known_cluster_id(node: &Node) -> Option<&str> {
    node.cluster_ids.iter().find_map(|id| known_text(&id.value))
}

/// Returns the kind of source and the place of the id from [`known_cluster_id`].
fn cluster_id_origin(node: &Node) -> Option<(&'static str, Span)> {
    let id = node.cluster_ids.iter().find(|id| known_text(&id.value).is_some())?;
    Some((cluster_ids::describe_id_source(id).trim_start_matches("the "), id.span))
}

fn known_text(id: &IdValue) -> Option<&str> {
    match id {
        IdValue::Known(text) => text.known_str(),
        _ => None,
    }
}

/// Returns the node's listeners, set or by default, or `None` if they are unknown.
fn listeners(node: &Node) -> Option<Vec<String>> {
    list_entries(node, "listeners").or_else(|| match node.lookup("listeners") {
        SettingLookup::Default(value) => Some(vec![value.to_owned()]),
        _ => None,
    })
}

/// Returns the node's static voters. The list is empty if the key is not set, and `None` if the voters are unknown.
pub(super) fn voters(node: &Node) -> Option<Vec<String>> {
    list_entries(node, VOTERS).or_else(|| node.lookup(VOTERS).is_unset().then(Vec::new))
}

/// Returns the entries of a list setting, with secrets masked. Returns `None` if it is not set, or partly unknown.
fn list_entries(node: &Node, key: &str) -> Option<Vec<String>> {
    let value = node.settings.get(key)?.value.slice();
    let masked = Text::decoded(mask::mask_value(key, value.known_str()?), value.span());
    Some(list::non_empty_elements(masked.slice()).map(|entry| entry.as_str().to_owned()).collect())
}
