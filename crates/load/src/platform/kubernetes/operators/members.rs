//! Adds the pods that an operator makes to the model, each as a process and a node.

use std::sync::Arc;

use super::super::substitution;
use super::resource::OperatorResource;
use crate::platform::copies;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::{
    Endpoint, EndpointKind, Instance, Networking, ObjectName, Operator, OperatorMember, ProcessPhase,
    ReleaseEvidence, ReleaseEvidenceKind, Workload,
};
use kraftlint_reading::budget::{BudgetLimit, beyond};
use kraftlint_reading::text::HOLE;

/// A larger pool gets one node, which stands for all of its pods.
pub(super) const MAX_PODS: u32 = 256;
const TOO_MANY_PODS: BudgetLimit = "it has more than 256 pods, which is the limit";

/// One pod.
pub(super) struct OperatorPod {
    /// The name of the resource where its settings are written.
    pub(super) anchor: Text,
    pub(super) pool: String,
    pub(super) ordinal: u32,
    /// Its name may have a hole.
    pub(super) name: String,
    /// It stands for an unknown number of pods.
    pub(super) is_many: bool,
    /// The `replicas` that say that none of them runs.
    pub(super) zero: Option<Text>,
    /// The names that lead to it, without a namespace.
    pub(super) hosts: Vec<String>,
    pub(super) memory: Option<Text>,
    /// The value of `-Xmx`.
    pub(super) heap: Option<Text>,
    pub(super) keeps_data: bool,
    pub(super) cluster_id: Option<Text>,
    /// An annotation keeps the operator from applying changes.
    pub(super) is_paused: bool,
    pub(super) settings: PodSettings,
    pub(super) incomplete: Option<InputGap>,
    /// The releases that it may run, and the value that names them.
    pub(super) release: (VersionSet, Option<Text>),
}

/// The settings of a pod.
pub(super) struct PodSettings {
    all: KafkaSettings,
    /// Where those of the operator are shown.
    place: Span,
}

impl PodSettings {
    pub(super) fn at(place: Span) -> PodSettings {
        PodSettings { all: KafkaSettings::default(), place }
    }

    /// Adds one that the operator makes. Its value may have holes.
    pub(super) fn make(&mut self, key: impl AsRef<str>, value: impl AsRef<str>) {
        let mut text = Text::at(self.place);
        for (at, part) in value.as_ref().split(HOLE).enumerate() {
            if at > 0 {
                text.push_hole(self.place);
            }
            text.push_decoded(part, self.place);
        }
        // The names in it are the user's.
        let text = substitution::with_holes(&text);
        self.all.set(Setting::new(Text::decoded(key, self.place), text, SettingOrigin::Image));
    }

    pub(super) fn make_unknown(&mut self, key: impl AsRef<str>) {
        self.make(key, HOLE.to_string());
    }

    /// Adds those that the user has written.
    pub(super) fn add(&mut self, written: impl Iterator<Item = (Text, Text)>) {
        self.all.extend(written.map(|(key, value)| Setting::new(key, value, SettingOrigin::File)));
    }
}

pub(super) fn protocol(has_tls: bool, has_sasl: bool) -> &'static str {
    match (has_tls, has_sasl) {
        (false, false) => "PLAINTEXT",
        (true, false) => "SSL",
        (false, true) => "SASL_PLAINTEXT",
        (true, true) => "SASL_SSL",
    }
}

pub(super) struct OperatorPodBuilder<'m> {
    pub(super) model: &'m mut Model,
    left_out: &'m mut Vec<InputGap>,
    /// The names of the nodes so far.
    taken: HashSet<String>,
}

impl<'m> OperatorPodBuilder<'m> {
    pub(super) fn new(model: &'m mut Model, left_out: &'m mut Vec<InputGap>) -> OperatorPodBuilder<'m> {
        OperatorPodBuilder { model, left_out, taken: HashSet::default() }
    }

    /// Names the limit if a pool has too many `replicas` to get a node for each.
    pub(super) fn note_size(&mut self, replicas: Option<&Text>) {
        let Some(count) = replicas else { return };
        if count.number::<u64>().is_some_and(|count| count > MAX_PODS.into()) {
            let what = "the pods of this pool were not checked individually";
            self.left_out.push(beyond(TOO_MANY_PODS, count.span(), what));
        }
    }

    /// Pays for `count` pods of a cluster that are like the `sample`, or else names the limit.
    pub(super) fn afford(
        &mut self,
        cluster: &OperatorResource<'_>,
        count: usize,
        sample: impl FnOnce() -> OperatorPod,
    ) -> bool {
        let bytes = || copies::bytes_of_node(&sample().settings.all);
        let Err(limit) = copies::afford(cluster.group.all.budget, count, bytes) else { return true };
        let what = "the pods of this cluster were not checked individually";
        self.left_out.push(beyond(limit, cluster.name.span(), what));
        false
    }

    /// Adds the pods of a cluster, and returns the first node. `is_whole` means that it has no other pods.
    pub(super) fn add(
        &mut self,
        operator: Operator,
        cluster: &OperatorResource<'_>,
        pods: Vec<OperatorPod>,
        is_whole: bool,
    ) -> NodeRef {
        let (group, first) = (cluster.group, self.model.nodes.next());
        let title = cluster.title();
        let object = ObjectName { name: cluster.name.clone(), namespace: cluster.namespace.clone() };
        let is_whole = is_whole && pods.iter().all(|pod| !pod.is_many);
        for pod in pods {
            let Some(deployment) = self.model.deployments.get_mut(cluster.at) else { continue };
            let at = ProcessRef { deployment: cluster.at, process: deployment.processes.len() };
            deployment.processes.push(process(cluster, &pod));
            if deployment.files.is_empty() {
                deployment.files.push(cluster.object.file());
            }

            let OperatorPod { anchor, pool, ordinal, keeps_data, release: (versions, version), .. } = pod;
            let name = self.free_name(cluster, &pod.name.replace(HOLE, &format!("#{}", ordinal + 1)));
            let option = group.all.reader.options.at([group.folder]).kafka_version;
            let member = OperatorMember {
                operator,
                first,
                cluster: title.clone(),
                object: object.clone(),
                pool,
                ordinal,
                is_whole,
                keeps_data,
            };
            let mut node = Node {
                files: vec![anchor.file()],
                process: Some(at),
                member: Some(Box::new(member)),
                settings: pod.settings.all,
                incomplete: pod.incomplete,
                for_scripts: pod.heap.iter().map(heap_options).collect(),
                stack: kraftlint_model::NetworkStack::Container,
                ..Node::new(&name, anchor.span(), group.folder, option.unwrap_or(versions))
            };

            if option.is_none()
                && let Some(version) = version
            {
                let (words, span) = (version.as_str().to_owned(), Some(version.span()));
                node.conclude(ReleaseEvidence {
                    witness: ReleaseEvidenceKind::Tag,
                    words,
                    span,
                    named: NamedReleases::of(versions),
                });
            }
            if group.all.reader.options.is_compared {
                node.cluster_ids.extend(pod.cluster_id.map(given_id));
                node.handling.is_on_hold = pod.is_paused;
                node.handling.operator_release =
                    cluster.spec.str("image.init").rsplit_once(':').map(|(_, tag)| tag.to_owned());
            }
            self.model.add(node);
        }
        first
    }

    /// Another file or namespace in the folder may have a pod of the same name.
    fn free_name(&mut self, cluster: &OperatorResource<'_>, pod: &str) -> String {
        let file = path::file_name(cluster.group.all.reader.sources.name(cluster.object.file()));
        let names = [pod.to_owned(), format!("{file}:{pod}"), format!("{file}:{}:{pod}", self.taken.len())];
        let mut names = names.iter().map(|name| cluster.group.node_name(cluster.object, name));
        names.find(|name| self.taken.insert(name.clone())).unwrap_or_default()
    }
}

fn given_id(id: Text) -> NodeClusterId {
    NodeClusterId { span: id.span(), source: IdSource::Format, value: IdValue::Known(id) }
}

fn process(cluster: &OperatorResource<'_>, pod: &OperatorPod) -> Process {
    let place = pod.anchor.span();
    let count = pod.zero.clone().or_else(|| pod.is_many.then(|| Text::hole(place)));
    let workload = Workload::new(pod.anchor.clone(), count);
    let mut instance =
        Instance { networking: Networking::Flat, ports_incomplete: true, ..Instance::of(workload) };
    let space = cluster.namespace.as_ref().map_or("default", Text::as_str);
    for host in pod.hosts.iter().filter(|host| !host.contains(HOLE)) {
        let longer = ["", ".svc", ".svc.cluster.local"].map(|end| format!("{host}.{space}{end}"));
        instance.endpoints.extend([host].into_iter().chain(&longer).map(|name| Endpoint {
            host: Text::decoded(name, place),
            kind: EndpointKind::Alias,
            network: None,
        }));
    }

    // Leave out the id, so that the name stays the same if the id becomes known.
    let name = match pod.name.rsplit_once('-') {
        Some((set, _)) if !pod.pool.is_empty() => set,
        _ => pod.name.as_str(),
    };
    let plain =
        Process::named(Text::decoded(name, place), pod.anchor.file(), Arc::new(instance), ProcessPhase::Main);
    Process { memory: pod.memory.clone(), is_operated: true, ..plain }
}

/// The variable in which the operator passes the size of the heap.
fn heap_options(size: &Text) -> Variable {
    let mut value = Text::decoded("-Xmx", size.span());
    value.push(substitution::with_holes(size).slice());
    let name = Text::decoded("KAFKA_HEAP_OPTS", size.span());
    Variable { name, value: Some(value), from_file: false, listed: false, overrides: Vec::new() }
}
