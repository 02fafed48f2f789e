//! Turns the model and the verdicts into the plain data of the report.
//!
//! Verdicts use all findings, even those that are hidden or ignored later: ignoring a finding does not make a node start.

use std::collections::BTreeMap;

use crate::base::diagnostic::{Secrets, mask};
use crate::base::prelude::*;
use crate::base::report::{self, Config, Verdict};
use crate::base::settings::Detail;
use crate::rules::clients::constructor;
use crate::rules::identity::cluster_ids;
use crate::rules::startup::values::undecided;
use crate::run::report::reported_connections::ReportedConnections;
use crate::run::report::{missing_voters, outside_requirements};
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_knowledge::kafka::version::KafkaRelease;
use kraftlint_model::network::node_links::ClusterLinks;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget};
use kraftlint_model::{InDeployment as _, LoadedModel, ReleaseEvidence, Table};
use kraftlint_reading::source::Sources;

const VOTERS: &str = "controller.quorum.voters";

/// What keeps a node from starting.
#[derive(Default, Clone, Copy)]
struct Refused {
    /// Releases on which it certainly does not start.
    starts: Option<VersionSet>,
    /// Releases whose configuration class rejects its settings.
    config: Option<VersionSet>,
    /// True if an uncertain finding may keep it from starting.
    doubt: bool,
}

pub(crate) fn clusters(
    loaded: &LoadedModel,
    found: &[Finding],
    wanted: Detail,
) -> Table<ClusterRef, report::Cluster> {
    let mut refused: HashMap<NodeRef, Refused> = HashMap::default();
    for d in found.iter().filter(|d| d.impact.effect == Effect::RefusesStart) {
        for node in &d.nodes {
            let entry = refused.entry(*node).or_default();
            // Only one of the nodes fails to start, and which one is unknown.
            if d.code == Code::KL242 {
                entry.doubt = true;
                continue;
            }
            let all = if d.impact.refused_in.is_empty() { VersionSet::all() } else { d.impact.refused_in };
            if d.is_error() || !d.impact.refused_in.is_empty() {
                entry.starts = Some(entry.starts.map_or(all, |s| s.or(all)));
                if d.impact.refused_by == Some(RefusedBy::Config) {
                    entry.config = Some(entry.config.map_or(all, |s| s.or(all)));
                }
            } else {
                entry.doubt = true;
            }
        }
    }
    let mut stopped: HashMap<usize, VersionSet> = HashMap::default();
    for d in found.iter().filter(|d| d.impact.effect == Effect::RefusesStart) {
        if let Some(client) = d.client {
            let releases =
                if d.impact.refused_in.is_empty() { VersionSet::all() } else { d.impact.refused_in };
            let entry = stopped.entry(client).or_insert(VersionSet::NONE);
            *entry = entry.or(releases);
        }
    }
    let LoadedModel { sources, model, clusters, .. } = loaded;
    let secrets = Secrets::new(sources);
    // Only `show` prints them.
    let routes = (wanted >= Detail::Settings).then(|| ReportedConnections::new(model, clusters, &secrets));
    let clients = |cluster: &Cluster| {
        let mut connections = routes.as_ref().map(|routes| routes.of_clients(cluster)).unwrap_or_default();
        let clients = cluster.clients.iter().filter_map(|i| Some((*i, model.clients.get(*i)?)));
        clients
            .map(|(i, c)| report::Client {
                connections: connections.remove(&i).unwrap_or_default(),
                ..client(sources, c, stopped.get(&i).copied().unwrap_or(VersionSet::NONE), wanted)
            })
            .collect()
    };
    clusters
        .iter()
        .map(|cluster| {
            (
                cluster,
                if routes.is_some() { ClusterLinks::new(model, cluster) } else { ClusterLinks::default() },
            )
        })
        .map(|(cluster, links)| report::Cluster {
            name: cluster.name.clone(),
            complete: missing_voters::has_every_voter(model, cluster),
            evidence: cluster.evidence.clone(),
            nodes: cluster
                .nodes
                .iter()
                .filter_map(|n| model.nodes.get(*n))
                .map(|n| report::Node {
                    connections: routes
                        .as_ref()
                        .map(|routes| routes.of_node(cluster, &links, n))
                        .unwrap_or_default(),
                    host: (wanted > Detail::Names).then(|| model.host_label(n)).flatten(),
                    // `Cluster::lacks_nodes` asks for them.
                    voters: (wanted > Detail::Names || !cluster.is_complete).then(|| voters(n)).flatten(),
                    settings: settings(n, &secrets, wanted),
                    ..node(sources, n, refused.get(&n.node_ref).copied().unwrap_or_default(), wanted)
                })
                .collect(),
            clients: clients(cluster),
            tools: routes.as_ref().map(|routes| routes.of_tools(cluster)).unwrap_or_default(),
            doubts: if wanted >= Detail::Settings { doubts(model, sources, cluster) } else { Vec::new() },
            ..report::Cluster::default()
        })
        .collect()
}

/// The doubts about the deployments of a cluster for which the files have evidence, in the order of their places.
fn doubts(model: &Model, sources: &Sources, cluster: &Cluster) -> Vec<Doubt> {
    let nodes = cluster.nodes.iter().filter_map(|at| model.node(*at)?.place(model));
    let clients = cluster.clients.iter().filter_map(|at| model.clients.get(*at)?.place(model));
    let deployments = distinct(nodes.chain(clients).map(|(deployment, _)| deployment));

    // A search for a key also finds the line of a template from which the nodes have it.
    let line = |span| sources.line(sources.origin(span));
    let was_read = |key: &str, place: Span| {
        let mut settings = cluster.nodes.iter().filter_map(|at| model.node(*at)?.settings.get(key));
        settings.any(|one| one.value.known_str().is_some() && line(one.name.span()) == line(place))
    };

    // Doubts that only differ in their causes are listed once.
    let mut listed = BTreeMap::new();
    for doubt in deployments.into_iter().flat_map(|at| model.doubts.about(DoubtTarget::Deployment(at))) {
        let Some((aspect, place)) = doubt.evidence() else { continue };
        listed.entry((place, aspect, doubt.subject.as_deref(), doubt.workload.as_deref())).or_insert(doubt);
    }
    listed.retain(|&(place, aspect, key, _), _| {
        aspect != DoubtAspect::Settings || !key.is_some_and(|key| was_read(key, place))
    });
    listed.into_values().cloned().collect()
}

/// `stopped`: the releases whose constructor rejects the client's settings.
fn client(sources: &Sources, client: &Client, stopped: VersionSet, wanted: Detail) -> report::Client {
    let named = report::Client {
        name: client.name.clone(),
        kind: client.kind.name(),
        files: files(sources, &client.files),
        versions: client.versions,
        starts: None,
        verdicts: Vec::new(),
        connections: Vec::new(),
    };
    if wanted == Detail::Names {
        return named;
    }

    let unknown = constructor::judge(client).unknown;
    let starts = |releases: VersionSet| {
        if releases.is_subset_of(stopped) {
            Some(false)
        } else {
            (!releases.intersects(stopped.or(unknown))).then_some(true)
        }
    };
    let one = |release: KafkaRelease| starts(VersionSet::from(release));
    report::Client {
        starts: if client.versions.is_empty() { None } else { starts(client.versions) },
        verdicts: client.versions.iter().map(|release| (release.name(), one(release))).collect(),
        ..named
    }
}

fn files(sources: &Sources, files: &[FileId]) -> Vec<String> {
    files.iter().map(|f| sources.name(*f).to_owned()).collect()
}

fn node(sources: &Sources, node: &Node, refused: Refused, wanted: Detail) -> report::Node {
    // A release older than the catalog is checked as the catalog's first one, which is not reliable enough for a verdict.
    let early = node.is_before_3_0();
    let known = |versions: VersionSet, early: bool| if early { VersionSet::NONE } else { versions };
    let named = report::Node {
        name: node.name.clone(),
        id: node.id().map(i64::from),
        files: files(sources, &node.files),
        versions: known(node.versions, early),
        roles: node.roles().map(kraftlint_knowledge::kafka::role::Roles::names),
        unknown_image: node.unknown_image_span,
        ..report::Node::default()
    };
    if wanted == Detail::Names {
        return named;
    }
    let (undecided, outside) = (undecided(node), !outside_requirements::needs(node).is_empty());
    let verdict = |release: VersionSet| {
        let stops = refused.starts.is_some_and(|r| release.is_subset_of(r));
        let config = match refused.config {
            Some(refusing) if release.is_subset_of(refusing) => Config::Refused,
            Some(refusing) if release.intersects(refusing) => Config::Unknown,
            _ if release.intersects(undecided) => Config::Unknown,
            _ => Config::Accepted,
        };
        let starts = if stops {
            Some(false)
        } else {
            (config == Config::Accepted
                && !refused.doubt
                && !outside
                && !refused.starts.is_some_and(|r| release.intersects(r)))
            .then_some(true)
        };
        (starts, config)
    };
    let verdicts = known(node.versions, early)
        .iter()
        .map(|release| {
            let (starts, config) = verdict(VersionSet::from(release));
            Verdict { version: release.name(), starts, config }
        })
        .collect();
    let (starts, config) = match verdict(node.versions) {
        (starts, _) if early => (starts.filter(|starts| !starts), Config::Unknown),
        all => all,
    };
    let evidence = |e: &ReleaseEvidence| report::Evidence {
        kind: e.kind.name(),
        text: e.text.replace(HOLE, "${…}"),
        span: e.span,
        versions: known(e.named.versions, e.named.is_before_catalog),
    };
    report::Node {
        releases_from: node.release_evidence.iter().map(evidence).collect(),
        image: node.image.facts.name().map(str::to_owned),
        cluster_id: node.cluster_ids.iter().find_map(|id| match &id.value {
            IdValue::Known(text) => {
                text.known_str().map(|id| mask::only_harmless("cluster.id", id).into_owned())
            }
            _ => None,
        }),
        cluster_id_origin: if wanted >= Detail::Settings { cluster_id_origin(node) } else { None },
        listeners: entries(node, "listeners").or_else(|| match node.lookup("listeners") {
            SettingLookup::Default(value) => Some(vec![value.to_owned()]),
            _ => None,
        }),
        starts,
        config,
        verdicts,
        ..named
    }
}

fn cluster_id_origin(node: &Node) -> Option<(&'static str, Span)> {
    let mut ids = node.cluster_ids.iter();
    let id = ids.find(|id| matches!(&id.value, IdValue::Known(text) if text.known_str().is_some()))?;
    Some((cluster_ids::source(id).trim_start_matches("the "), id.span))
}

fn voters(node: &Node) -> Option<Vec<String>> {
    entries(node, VOTERS).or_else(|| node.lookup(VOTERS).is_unset().then(Vec::new))
}

/// The entries of a list; `None` if it is not set, or a part is unknown.
fn entries(node: &Node, key: &str) -> Option<Vec<String>> {
    let value = node.settings.get(key)?.value.slice();
    let shown = Text::decoded(mask::only_harmless(key, value.known_str()?), value.span());
    Some(list::non_empty_elements(shown.slice()).map(|entry| entry.as_str().to_owned()).collect())
}

fn settings(node: &Node, secrets: &Secrets<'_>, wanted: Detail) -> Vec<report::Setting> {
    if wanted < Detail::Settings {
        return Vec::new();
    }
    let mut out: Vec<report::Setting> = node
        .settings
        .iter()
        // A line without a separator is not a setting and may be anything, even a password that lost its key.
        .filter(|s| !s.value.as_str().is_empty() || s.key().contains('.'))
        .map(|s| node.provider_settings.iter().find(|written| written.key() == s.key()).unwrap_or(s))
        .map(|s| report::Setting {
            key: if secrets.is_part_of_secret(s.key(), &s.name) {
                mask::HIDDEN.to_owned()
            } else {
                s.key().replace(HOLE, "${…}")
            },
            value: s.value.as_str().replace(HOLE, "${…}"),
            origin: if s.origin == SettingOrigin::Image && node.operator_member.is_some() {
                "operator"
            } else {
                s.origin.name()
            },
            span: (s.origin != SettingOrigin::Image).then(|| s.value.span()),
            overrides: s.overridden.iter().rev().copied().collect(),
        })
        .collect();
    if wanted == Detail::Defaults {
        for key in catalog::keys(ConfigScope::Server) {
            if let SettingLookup::Default(value) = node.lookup(key) {
                // Kafka copies each of these keys to the other.
                let value = match (key, node.id_setting()) {
                    ("broker.id" | "node.id", Some(id)) => id.value.as_str().replace(HOLE, "${…}"),
                    _ => value.to_owned(),
                };
                let key = key.to_owned();
                out.push(report::Setting {
                    key,
                    value,
                    origin: "default",
                    span: None,
                    overrides: Vec::new(),
                });
            }
        }
    }
    out.order_by(|a, b| a.key.cmp(&b.key));
    out
}
