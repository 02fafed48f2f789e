//! What only pods have, and no service of Compose: probes, claims, several copies. `manifests` reads the rest of them.

use std::sync::Arc;

use super::{pod_commands, pod_volumes, probes};
use crate::shared::reader::Reader;
use crate::shared::yaml_fields::{at, items, texts};
use knowledge::spelling;
use model::{EmptyService, Hiding, Model, NodeRef, Pod, PodPort, PodService, ProcessRef, StatefulSet};
use reading::hash::{HashMap, HashSet};
use reading::source::{Span, path};
use reading::text::Text;
use reading::yaml::{NodeId, Tree};

/// An undefined name is compared with this many variables, to see whether it is misspelt.
const COMPARED: usize = 256;

/// Adds the pods of the services that are nodes.
pub(crate) fn place(reader: &mut Reader<'_>, model: &mut Model, pods: Vec<(ProcessRef, Pod)>) {
    let mut files = Vec::new();
    let mut pods: HashMap<ProcessRef, Pod> = pods.into_iter().collect();
    for node in &model.nodes {
        let Some(pod) = node.process.and_then(|at| pods.remove(&at)) else { continue };
        files.push(node.anchor.file);
        // A README may say on which Kubernetes the disks are.
        for folder in path::upwards(&node.folder).filter(|_| pod.disks().next().is_some()) {
            _ = reader.open(&path::child(folder, "README.md"));
        }
        model.pods.push(Pod { node: node.at, ..pod });
    }
    let programs =
        model.neighbours.iter().filter(|program| program.process.is_some_and(|at| pods.contains_key(&at)));
    files.extend(programs.map(|program| program.anchor.file));
    model.program_pods = pods;
    files.sort();
    files.dedup();
    for file in files {
        reader.log.note(reader.sources.name(file), true, "Kubernetes manifests");
    }
}

/// The user of a container as Compose writes it, with its group unless it may also be in that of root.
pub(crate) fn user(tree: &Tree, pod: NodeId, container: NodeId) -> Option<Text> {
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

pub(crate) fn hiding(tree: &Tree, root: NodeId) -> Option<Hiding> {
    let is = |keys: &[&str], value: &str| at(tree, root, keys).and_then(|n| tree.str(n)) == Some(value);
    let is_hiding = is(&["kind"], "Service")
        && !is(&["spec", "type"], "ExternalName")
        && !is(&["spec", "publishNotReadyAddresses"], "true");
    let name = tree.text(at(tree, root, &["metadata", "name"])?).filter(|_| is_hiding)?;
    Some(Hiding { name, is_headless: is(&["spec", "clusterIP"], "None") })
}

/// What only a pod has, of the container in it that may be a node.
pub(crate) fn pod(tree: &Tree, root: NodeId, pod: NodeId, container: NodeId) -> Pod {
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
        set: stateful_set(tree, root, pod),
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

/// `None` if a port is unknown.
pub(crate) fn pod_service(tree: &Tree, root: NodeId) -> Option<PodService> {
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

pub(crate) fn empty_service(tree: &Tree, root: NodeId) -> Option<EmptyService> {
    let selector = at(tree, root, &["spec", "selector"]).filter(|_| !tree.has_braces())?;
    let ports = items(tree, at(tree, root, &["spec", "ports"])).into_iter();
    Some(EmptyService {
        name: tree.text(at(tree, root, &["metadata", "name"])?)?,
        place: tree.span(selector),
        selector: texts(tree, Some(selector)),
        ports: ports.filter_map(|port| tree.str(at(tree, port, &["port"])?)?.parse().ok()).collect(),
    })
}

fn stateful_set(tree: &Tree, root: NodeId, pod: NodeId) -> Option<StatefulSet> {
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
