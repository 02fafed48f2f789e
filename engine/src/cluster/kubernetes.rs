//! What only pods have, and no service of Compose: probes, claims, several copies. `manifests` reads the rest of them.

use super::config_maps::MissingKey;
use super::pod_commands::{self, PodCommand};
use super::pod_volumes::{self, PodVolume};
use super::probes::{self, Action, Probe};
use super::reader::{Notes, Reader};
use super::table::ServiceRef;
use super::yaml_fields::{at, items, texts};
use super::{Model, Node, NodeRef};
use crate::spelling;
use reading::hash::{HashMap, HashSet};
use reading::source::{Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};
use std::sync::Arc;

/// By these labels, each pod can have a Service of its own.
pub const POD_LABELS: [&str; 2] = ["statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"];

/// An undefined name is compared with this many variables, to see whether it is misspelt.
const COMPARED: usize = 256;

/// A pod, seen from its main container.
#[derive(Debug)]
pub struct Pod {
    /// Its node, if it has one.
    pub node: NodeRef,
    /// Its host name, unless Kubernetes makes one up.
    pub hostname: Option<Text>,
    /// Its readiness probe.
    pub readiness: Option<Span>,
    /// The port that its readiness probe asks, if each pod waits until the one before is ready.
    pub awaited_port: Option<Text>,
    /// The Services beside it that only lead to pods that are ready.
    pub hiding: Arc<[Hiding]>,
    /// How many pods there are.
    pub count: Option<Text>,
    /// Its `command` and `args`, if it has any.
    pub script: Option<String>,
    /// Its probes.
    pub probes: Vec<Probe>,
    /// The commands of its init containers, and that of the container itself.
    pub commands: Vec<PodCommand>,
    /// The set that numbers it, if its names are known.
    pub set: Option<StatefulSet>,
    /// The references to variables that Kubernetes does not replace, with their places.
    pub shell_variables: Vec<(Span, String)>,
    /// The variables that hold its name.
    pub name_variables: Vec<String>,
    /// The pod may change who owns its disks: with `fsGroup`, as root, or in an init container.
    pub is_prepared: bool,
    /// The file that its container starts, if it comes from a ConfigMap and so is not executable.
    pub plain_file: Option<Text>,
    /// By which Services select it; empty if another container in it may answer.
    pub labels: Vec<(String, String)>,
    /// The Services beside it that select no pod.
    pub empty_services: Vec<EmptyService>,
    /// The Services beside it that select it, if it runs a known program beside the brokers.
    pub services: Vec<PodService>,
    /// The keys that its variables take from a ConfigMap or Secret which does not have them.
    pub missing_keys: Vec<MissingKey>,
    /// What is mounted in the node's container.
    pub volumes: Vec<PodVolume>,
}

impl Pod {
    /// Is this its host name, which it finds without a Service?
    #[must_use]
    pub fn is_called(&self, host: &str) -> bool {
        self.hostname.as_ref().is_some_and(|name| name.as_str() == host)
    }

    /// May its command change the settings of `node`, which it runs, in ways that are unknown?
    #[must_use]
    pub fn may_change(&self, node: &Node) -> bool {
        self.script.is_some() && !node.is_complete()
    }

    /// Does nothing in its command change the settings of `node` in unknown ways? A patch may still add some.
    #[must_use]
    pub fn starts_as_usual(&self, node: &Node) -> bool {
        node.entry.is_some() || !self.may_change(node)
    }

    /// Can a Service select it by this label? Each pod of a StatefulSet also has one with its name.
    pub(super) fn has_label(&self, label: &(String, String)) -> bool {
        let (key, value) = label;
        let is_own =
            |set: &StatefulSet| value.rsplit_once('-').is_some_and(|(name, _)| name == set.name.as_str());
        self.labels.contains(label)
            || key == "statefulset.kubernetes.io/pod-name"
                && !self.labels.is_empty()
                && self.set.as_ref().is_some_and(is_own)
    }

    /// The ports to which its probes only connect.
    pub fn knocks(&self) -> impl Iterator<Item = &Text> {
        self.probes
            .iter()
            .filter_map(|probe| if let Action::Connect(port) = &probe.action { Some(port) } else { None })
    }

    /// Its claims that are mounted as a whole.
    pub fn disks(&self) -> impl Iterator<Item = &PodVolume> {
        self.volumes.iter().filter(|volume| volume.claim.is_some() && !volume.is_part)
    }
}

/// A Service that leads to a pod.
#[derive(Debug)]
pub struct PodService {
    /// Its name.
    pub name: Text,
    /// It has no address of its own, so its ports do not count.
    pub is_headless: bool,
    /// Its ports.
    pub ports: Vec<PodPort>,
}

/// A port of such a Service.
#[derive(Debug)]
pub struct PodPort {
    /// The one that others ask.
    pub own: u16,
    /// The one of the pod, as it is written.
    pub target: Text,
    /// Its number, unless it has a name.
    pub number: Option<u16>,
}

impl PodService {
    /// `None` if a port is unknown.
    pub(super) fn read(tree: &Tree, root: NodeId) -> Option<PodService> {
        let port = |port: NodeId| {
            let text = |key: &str| tree.text(at(tree, port, &[key])?);
            let target = text("targetPort").or_else(|| text("port"))?;
            Some(PodPort {
                own: text("port")?.as_str().parse().ok()?,
                number: target.as_str().parse().ok(),
                target,
            })
        };
        Some(PodService {
            name: tree.text(at(tree, root, &["metadata", "name"])?)?,
            is_headless: at(tree, root, &["spec", "clusterIP"]).and_then(|ip| tree.str(ip)) == Some("None"),
            ports: items(tree, at(tree, root, &["spec", "ports"]))
                .into_iter()
                .map(port)
                .collect::<Option<_>>()?,
        })
    }
}

/// A Service whose selector fits no pod beside it.
#[derive(Debug, Clone)]
pub struct EmptyService {
    /// Its name.
    pub name: Text,
    /// The place of its selector.
    pub place: Span,
    /// The labels in its selector.
    pub selector: Vec<(String, String)>,
    /// Its ports.
    pub ports: Vec<u16>,
}

impl EmptyService {
    pub(super) fn read(tree: &Tree, root: NodeId) -> Option<EmptyService> {
        let selector = at(tree, root, &["spec", "selector"]).filter(|_| !tree.has_braces())?;
        let ports = items(tree, at(tree, root, &["spec", "ports"])).into_iter();
        Some(EmptyService {
            name: tree.text(at(tree, root, &["metadata", "name"])?)?,
            place: tree.span(selector),
            selector: texts(tree, Some(selector)),
            ports: ports.filter_map(|port| tree.str(at(tree, port, &["port"])?)?.parse().ok()).collect(),
        })
    }
}

/// Pods that are numbered from 0 on, each with a name of its own.
#[derive(Debug)]
pub struct StatefulSet {
    /// Its name, with which those of its pods begin.
    pub name: Text,
    /// The Service that gives the pods their names.
    pub service: Text,
}

impl StatefulSet {
    fn read(tree: &Tree, root: NodeId, pod: NodeId) -> Option<StatefulSet> {
        let text = |keys: &[&str]| tree.text(at(tree, root, keys)?);
        // These change how names are resolved, or where the numbers begin.
        let is_special = ["dnsConfig", "hostAliases", "hostNetwork", "subdomain"]
            .iter()
            .any(|key| at(tree, pod, &[key]).is_some())
            || text(&["spec", "ordinals"]).is_some()
            || at(tree, root, &["spec", "ordinals"]).is_some()
            || tree.has_braces();
        let is_set = text(&["kind"]).is_some_and(|kind| kind.as_str() == "StatefulSet");
        let (name, service) = (text(&["metadata", "name"])?, text(&["spec", "serviceName"])?);
        (is_set && !is_special).then_some(StatefulSet { name, service })
    }
}

impl Model {
    /// The pod that is this node.
    #[must_use]
    pub fn pod(&self, node: &Node) -> Option<&Pod> {
        // They are in the order of their nodes.
        self.pods.get(self.pods.binary_search_by_key(&node.at, |pod| pod.node).ok()?)
    }

    /// The pod whose main container is this service.
    #[must_use]
    pub fn pod_of(&self, at: ServiceRef) -> Option<&Pod> {
        self.program_pods.get(&at).or_else(|| self.pod(self.node_of(at)?))
    }

    /// A broker among the pods of the nearest folder that has any, going up.
    #[must_use]
    pub fn broker_pod_near(&self, folder: &str) -> Option<&Node> {
        let all = || {
            let brokers =
                self.pods.iter().filter_map(|pod| self.node(pod.node)).filter(|node| node.is_broker());
            brokers
                .flat_map(|node| path::upwards(&node.folder).map(|folder| (folder.to_owned(), node.at)))
                .collect()
        };
        let below = self.broker_pods.get_or_init(all);
        self.node(*path::upwards(folder).find_map(|folder| below.get(folder))?)
    }

    /// Is this node a pod?
    #[must_use]
    pub fn is_pod(&self, node: &Node) -> bool {
        node.service.and_then(|at| self.projects.get(at.project)).is_some_and(|project| project.is_manifest)
    }

    /// Do the manifests of one folder have this node and this program?
    pub(super) fn are_pods(&self, node: &Node, program: ServiceRef) -> bool {
        self.is_pod(node) && node.service.is_some_and(|at| at.project == program.project)
    }
}

/// Adds the pods of the services that are nodes.
pub(super) fn place(
    reader: &mut Reader<'_>,
    model: &mut Model,
    pods: Vec<(ServiceRef, Pod)>,
    notes: &mut Notes,
) {
    let mut files = Vec::new();
    let mut pods: HashMap<ServiceRef, Pod> = pods.into_iter().collect();
    for node in &model.nodes {
        let Some(pod) = node.service.and_then(|at| pods.remove(&at)) else { continue };
        files.push(node.anchor.file);
        // A README may say on which Kubernetes the disks are.
        for folder in path::upwards(&node.folder).filter(|_| pod.disks().next().is_some()) {
            _ = reader.open(&path::child(folder, "README.md"));
        }
        model.pods.push(Pod { node: node.at, ..pod });
    }
    let programs =
        model.neighbours.iter().filter(|program| program.service.is_some_and(|at| pods.contains_key(&at)));
    files.extend(programs.map(|program| program.anchor.file));
    model.program_pods = pods;
    files.sort();
    files.dedup();
    for file in files {
        notes.add(reader.sources.name(file), true, "Kubernetes manifests");
    }
}

/// The user of a container as Compose writes it, with its group unless it may also be in that of root.
pub(super) fn user(tree: &Tree, pod: NodeId, container: NodeId) -> Option<Text> {
    let get =
        |key: &str| [container, pod].into_iter().find_map(|place| at(tree, place, &["securityContext", key]));
    let user = tree.text(get("runAsUser")?)?;
    let has_more =
        get("supplementalGroups").is_some() || get("fsGroup").and_then(|group| tree.str(group)) == Some("0");
    Some(match get("runAsGroup").and_then(|group| tree.str(group)).filter(|_| !has_more) {
        Some(group) => Text::decoded(format!("{}:{group}", user.as_str()), user.span()),
        None => user,
    })
}

/// The text of `command` and `args`.
fn script(tree: &Tree, container: NodeId) -> String {
    let words = ["command", "args"].iter().flat_map(|key| items(tree, at(tree, container, &[*key])));
    words.filter_map(|word| tree.str(word)).collect::<Vec<_>>().join(" ")
}

/// Each `${NAME}` in a value, if the container has a variable of that name, and each `$(NAME)` before that variable or, in an
/// address or beside a similar name, without one. Values that the command replaces do not count.
fn shell_variables(tree: &Tree, container: NodeId) -> Vec<(Span, String)> {
    let variables = items(tree, at(tree, container, &["env"]));
    let text = |variable: &NodeId, key: &str| tree.text(at(tree, *variable, &[key])?);
    let names: Vec<Text> = variables.iter().filter_map(|v| text(v, "name")).collect();
    let first: HashMap<&str, Span> = names.iter().rev().map(|name| (name.as_str(), name.span())).collect();
    let mut found = Vec::new();
    // Variables from elsewhere come first, and may have the same names.
    let is_all = at(tree, container, &["envFrom"]).is_none();
    let script = script(tree, container);
    let values = variables.iter().filter_map(|v| text(v, "name").zip(text(v, "value")));
    for (own, value) in
        values.filter(|(own, value)| value.as_str().contains('$') && !script.contains(own.as_str()))
    {
        // Kubernetes has variables of its own for each Service.
        let is_defined =
            |name: &str| first.contains_key(name) || name.contains("_SERVICE_") || name.contains("_PORT");
        // `$(UI_SECRET)` beside `UI_USER_SECRET`. Any other name may be for Kustomize or a pipeline.
        let is_misnamed = |name: &str| {
            let is_longer = |other: &str| {
                name.split_once('_').is_some_and(|(first, rest)| {
                    other.starts_with(&format!("{first}_")) && other.ends_with(&format!("_{rest}"))
                })
            };
            let mut others =
                names.iter().take(COMPARED).map(Text::as_str).filter(|other| *other != own.as_str());
            others.any(|other| is_longer(other) || spelling::is_near(other, name))
        };
        if let Some((start, name)) = value
            .as_str()
            .split_once("$(")
            .and_then(|(before, rest)| Some((before.len(), rest.split_once(')')?.0)))
            && is_all
            && !is_defined(name)
            && (own.as_str().ends_with("_LISTENERS")
                || own.as_str().ends_with("_VOTERS")
                || is_misnamed(name))
        {
            let reference = value.slice().range(start..start + name.len() + "$()".len());
            found.push((reference.span(), reference.as_str().to_owned()));
        }
        let mut seen = HashSet::default();
        for (start, _) in value.as_str().match_indices('$') {
            let Some(rest) = value.as_str().get(start + 2..) else { continue };
            let name = rest.split([')', '}', '$']).next().unwrap_or(rest);
            let Some(defined) = first.get(name).filter(|_| !name.is_empty()) else { continue };
            let Some(reference) = value.as_str().get(start..start + name.len() + "$()".len()) else {
                continue;
            };
            let is_early = is_all && defined.start > value.span().end && reference == format!("$({name})");
            if (is_early || reference == format!("${{{name}}}")) && seen.insert(name) {
                found
                    .push((value.slice().range(start..start + reference.len()).span(), reference.to_owned()));
            }
        }
        // `${HOSTNAME##*-}`, the usual way to the number of a pod.
        if let Some(start) = value.as_str().find("${HOSTNAME#")
            && let Some(length) = value.as_str().get(start..).and_then(|rest| rest.find('}'))
        {
            let reference = value.slice().range(start..start + length + 1);
            found.push((reference.span(), reference.as_str().to_owned()));
        }
    }
    found
}

/// A Service that only leads to pods that are ready.
#[derive(Debug, Clone)]
pub struct Hiding {
    /// Its name.
    pub name: Text,
    /// It has no address of its own, so the name is unknown until then.
    pub is_headless: bool,
}

pub(super) fn hiding(tree: &Tree, root: NodeId) -> Option<Hiding> {
    let is = |keys: &[&str], value: &str| at(tree, root, keys).and_then(|n| tree.str(n)) == Some(value);
    let is_hiding = is(&["kind"], "Service")
        && !is(&["spec", "type"], "ExternalName")
        && !is(&["spec", "publishNotReadyAddresses"], "true");
    let name = tree.text(at(tree, root, &["metadata", "name"])?).filter(|_| is_hiding)?;
    Some(Hiding { name, is_headless: is(&["spec", "clusterIP"], "None") })
}

/// What only a pod has, of the container in it that may be a node.
pub(super) fn pod(tree: &Tree, root: NodeId, pod: NodeId, container: NodeId) -> Pod {
    let has = |key: &str| at(tree, container, &[key]).is_some();
    let has_script = has("command") || has("args");
    let count = at(tree, root, &["spec", "replicas"]).and_then(|n| tree.text(n));
    let is_alone = items(tree, at(tree, pod, &["containers"])).len() == 1;
    let labels = at(tree, root, &["spec", "template", "metadata", "labels"]).filter(|_| is_alone);
    let mounts = items(tree, at(tree, container, &["volumeMounts"]));
    Pod {
        node: NodeRef::default(),
        hostname: hostname(tree, root, pod),
        readiness: at(tree, container, &["readinessProbe"]).map(|probe| tree.span(probe)),
        awaited_port: probes::awaited_port(tree, root, container),
        hiding: Arc::default(),
        empty_services: Vec::new(),
        services: Vec::new(),
        missing_keys: Vec::new(),
        count,
        script: has_script.then(|| script(tree, container)),
        probes: probes::read(tree, container),
        commands: pod_commands::read(tree, pod, container),
        set: StatefulSet::read(tree, root, pod),
        shell_variables: shell_variables(tree, container),
        name_variables: name_variables(tree, container),
        is_prepared: ["fsGroup", "runAsUser"].iter().any(|key| {
            [pod, container].iter().any(|place| at(tree, *place, &["securityContext", key]).is_some())
        }) || at(tree, pod, &["initContainers"]).is_some(),
        plain_file: plain_file(tree, pod, container, &mounts),
        labels: texts(tree, labels),
        volumes: pod_volumes::read(tree, root, pod, container),
    }
}

/// `hostname`, or else the name of a resource `Pod`.
fn hostname(tree: &Tree, root: NodeId, pod: NodeId) -> Option<Text> {
    let is_bare = at(tree, root, &["kind"]).and_then(|kind| tree.str(kind)) == Some("Pod");
    tree.text(
        at(tree, pod, &["hostname"]).or_else(|| at(tree, root, &["metadata", "name"]).filter(|_| is_bare))?,
    )
}

/// `HOSTNAME`, unless the container has another value in it, and those from `metadata.name`.
fn name_variables(tree: &Tree, container: NodeId) -> Vec<String> {
    let mut found = vec!["HOSTNAME".to_owned()];
    for variable in items(tree, at(tree, container, &["env"])) {
        let text = |keys: &[&str]| tree.str(at(tree, variable, keys)?);
        let Some(name) = text(&["name"]) else { continue };
        found.retain(|known| known != name);
        if text(&["valueFrom", "fieldRef", "fieldPath"]) == Some("metadata.name") {
            found.push(name.to_owned());
        }
    }
    found
}

/// The first word of the container's command, if it is a file from a ConfigMap without a mode.
fn plain_file(tree: &Tree, pod: NodeId, container: NodeId, mounts: &[NodeId]) -> Option<Text> {
    let command = at(tree, container, &["command"])?;
    let file = tree.text(*items(tree, Some(command)).first()?)?;
    let name = |node: NodeId, key: &str| at(tree, node, &[key]).and_then(|n| tree.str(n));
    let mount = mounts.iter().find(|m| {
        name(**m, "mountPath")
            .is_some_and(|target| path::is_below(file.as_str(), target.trim_end_matches('/')))
    })?;
    let volumes = items(tree, at(tree, pod, &["volumes"]));
    let volume = volumes.into_iter().find(|v| name(*v, "name") == name(*mount, "name"))?;
    let map = at(tree, volume, &["configMap"]).or_else(|| at(tree, volume, &["secret"]))?;
    let has_mode = at(tree, map, &["defaultMode"]).is_some()
        || items(tree, at(tree, map, &["items"])).into_iter().any(|item| at(tree, item, &["mode"]).is_some());
    (!has_mode).then_some(file)
}
