//! Adds the pods that an operator creates to the model, each as a process and a node.

use std::sync::Arc;

use super::super::substitution;
use super::pod_settings::PodSettings;
use super::resource::OperatorResource;
use crate::platform::copies;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::{
    Endpoint, EndpointKind, Instance, NetworkStack, Networking, ObjectName, Operator, OperatorMember,
    ProcessPhase, ReleaseEvidence, ReleaseEvidenceKind, Workload,
};
use kraftlint_reading::budget::{BudgetLimit, over_limit_gap};
use kraftlint_reading::text::HOLE;

/// The most pods of a pool that are checked individually. A larger pool gets one node, which stands for all of its pods.
pub(super) const MAX_PODS: u32 = 256;
const TOO_MANY_PODS: BudgetLimit = "it has more than 256 pods, which is the limit";

/// The pods of one Kafka cluster.
pub(super) struct OperatorClusterPods {
    pub(super) operator: Operator,
    pub(super) pods: Vec<OperatorPod>,
    /// Whether the files define all pools of the cluster.
    pub(super) has_all_pools: bool,
}

/// A pod in which an operator runs a broker or a controller.
pub(super) struct OperatorPod {
    /// The name of the resource with the pod's settings. Findings about the whole node point here.
    pub(super) anchor: Text,
    /// The name of the pod's pool. It is empty if the pod stands for the whole cluster.
    pub(super) pool: String,
    /// The pod's position in its pool.
    pub(super) ordinal: u32,
    /// The pod's name, with a [`HOLE`] in place of an unknown number.
    pub(super) name: String,
    /// Whether the pod stands for an unknown number of pods.
    pub(super) has_unknown_count: bool,
    /// The value of `replicas`, if it is certainly 0, so that the pod does not run.
    pub(super) zero_replicas: Option<Text>,
    /// The DNS names that lead to the pod, without a namespace.
    pub(super) hosts: Vec<String>,
    pub(super) memory_limit: Option<Text>,
    /// The value of `-Xmx`.
    pub(super) max_heap: Option<Text>,
    /// Whether a persistent volume claim certainly keeps the pod's data.
    pub(super) keeps_data: bool,
    pub(super) cluster_id: Option<Text>,
    /// Whether an annotation keeps the operator from applying changes.
    pub(super) is_paused: bool,
    pub(super) settings: PodSettings,
    /// The reason why the pod may have further settings.
    pub(super) settings_gap: Option<InputGap>,
    pub(super) release: OperatorPodRelease,
}

/// The Kafka releases that a pod may run.
#[derive(Clone)]
pub(super) struct OperatorPodRelease {
    pub(super) versions: VersionSet,
    /// The version or the image that names the releases, unless they are only inferred.
    pub(super) named_by: Option<Text>,
}

/// Adds the nodes of operators to the model, within the budget and under unique names.
pub(super) struct OperatorNodeBuilder<'m> {
    pub(super) model: &'m mut Model,
    gaps: &'m mut Vec<InputGap>,
    used_names: HashSet<String>,
}

impl<'m> OperatorNodeBuilder<'m> {
    pub(super) fn new(model: &'m mut Model, gaps: &'m mut Vec<InputGap>) -> OperatorNodeBuilder<'m> {
        OperatorNodeBuilder { model, gaps, used_names: HashSet::default() }
    }

    /// Records a gap if a pool has more `replicas` than [`MAX_PODS`].
    pub(super) fn report_oversized_pool(&mut self, replicas: Option<&Text>) {
        let Some(replicas) = replicas else { return };
        if replicas.number::<u64>().is_some_and(|count| count > MAX_PODS.into()) {
            let consequence = "the pods of this pool were not checked individually";
            self.gaps.push(over_limit_gap(TOO_MANY_PODS, replicas.span(), consequence));
        }
    }

    /// Charges the budget for `count` pods of the size of `sample`. If it does not suffice, records a gap and returns `false`.
    pub(super) fn try_charge_budget(
        &mut self,
        cluster: &OperatorResource<'_>,
        count: usize,
        sample: impl FnOnce() -> OperatorPod,
    ) -> bool {
        let bytes_per_pod = || copies::bytes_of_node(&sample().settings.kafka);
        let Err(limit) = copies::charge_for_copies(cluster.group.context.budget, count, bytes_per_pod) else {
            return true;
        };
        let consequence = "the pods of this cluster were not checked individually";
        self.gaps.push(over_limit_gap(limit, cluster.name.span(), consequence));
        false
    }

    /// Adds a process and a node for each pod of the resource `cluster`, and returns the first node.
    pub(super) fn add_cluster(
        &mut self,
        cluster: &OperatorResource<'_>,
        cluster_pods: OperatorClusterPods,
    ) -> NodeRef {
        let OperatorClusterPods { operator, pods, has_all_pools } = cluster_pods;
        let first_node = self.model.nodes.next();
        let cluster_name = cluster.qualified_name();
        let object = ObjectName { name: cluster.name.clone(), namespace: cluster.namespace.clone() };
        let has_all_nodes = has_all_pools && pods.iter().all(|pod| !pod.has_unknown_count);

        for mut pod in pods {
            let Some(process) = self.add_process(cluster, &pod) else { continue };
            // An unknown number in the name is shown as the pod's position, as in `shop-brokers-#1`.
            let name =
                self.claim_unique_name(cluster, &pod.name.replace(HOLE, &format!("#{}", pod.ordinal + 1)));
            let member = OperatorMember {
                operator,
                first_node,
                cluster: cluster_name.clone(),
                object: object.clone(),
                pool: std::mem::take(&mut pod.pool),
                ordinal: pod.ordinal,
                has_all_nodes,
                keeps_data: pod.keeps_data,
            };
            self.model.add_node(build_node(cluster, pod, &name, process, member));
        }
        first_node
    }

    /// Adds the process of `pod` to the cluster's deployment. A deployment without files also gets the file of `cluster`.
    fn add_process(&mut self, cluster: &OperatorResource<'_>, pod: &OperatorPod) -> Option<ProcessRef> {
        let deployment = self.model.deployments.get_mut(cluster.deployment)?;
        let process = ProcessRef { deployment: cluster.deployment, process: deployment.processes.len() };
        deployment.processes.push(build_process(cluster, pod));
        if deployment.files.is_empty() {
            deployment.files.push(cluster.object.file());
        }
        Some(process)
    }

    /// Returns an unused node name for a pod, since another file or namespace in the folder may have a pod of the same name.
    ///
    /// If the pod's name is taken, it is prefixed with the file's name, and if necessary also with a number.
    fn claim_unique_name(&mut self, cluster: &OperatorResource<'_>, pod_name: &str) -> String {
        let file = path::file_name(cluster.group.context.reader.sources.name(cluster.object.file()));
        let candidates = [
            pod_name.to_owned(),
            format!("{file}:{pod_name}"),
            format!("{file}:{}:{pod_name}", self.used_names.len()),
        ];
        candidates
            .iter()
            .map(|name| cluster.group.node_name(cluster.object, name))
            .find(|name| self.used_names.insert(name.clone()))
            .unwrap_or_default()
    }
}

/// Returns the node that `pod` runs. A Kafka version in the user's options takes precedence over the release in the resource.
fn build_node(
    cluster: &OperatorResource<'_>,
    pod: OperatorPod,
    name: &str,
    process: ProcessRef,
    member: OperatorMember,
) -> Node {
    let configured_versions = cluster.configured_kafka_version();
    let versions = configured_versions.unwrap_or(pod.release.versions);
    let mut node = Node {
        files: vec![pod.anchor.file()],
        process: Some(process),
        operator_member: Some(Box::new(member)),
        settings: pod.settings.kafka,
        settings_gap: pod.settings_gap,
        script_variables: pod.max_heap.iter().map(heap_options).collect(),
        stack: NetworkStack::Container,
        ..Node::new(name, pod.anchor.span(), cluster.group.folder, versions)
    };

    if configured_versions.is_none()
        && let Some(named_by) = pod.release.named_by
    {
        node.add_release_evidence(ReleaseEvidence {
            kind: ReleaseEvidenceKind::Tag,
            text: named_by.as_str().to_owned(),
            span: Some(named_by.span()),
            named: NamedReleases::of(versions),
        });
    }

    // These facts are only needed to compare two revisions.
    if cluster.group.context.reader.options.is_compared {
        node.cluster_ids.extend(pod.cluster_id.map(explicit_cluster_id));
        node.deploy_effects.is_on_hold = pod.is_paused;
        // Confluent's init container is tagged with the release of the operator.
        node.deploy_effects.operator_release =
            cluster.spec.str("image.init").rsplit_once(':').map(|(_, tag)| tag.to_owned());
    }
    node
}

fn explicit_cluster_id(id: Text) -> NodeClusterId {
    NodeClusterId { span: id.span(), source: IdSource::Format, value: IdValue::Known(id) }
}

/// Returns the variable in which the operator passes the maximum size of the heap.
fn heap_options(size: &Text) -> Variable {
    let mut value = Text::decoded("-Xmx", size.span());
    value.push(substitution::with_holes(size).slice());
    Variable::new(Text::decoded("KAFKA_HEAP_OPTS", size.span()), Some(value))
}

/// Returns the process of `pod`, which is reachable under each of its known hosts, with and without the namespace.
fn build_process(cluster: &OperatorResource<'_>, pod: &OperatorPod) -> Process {
    let span = pod.anchor.span();
    let replicas = pod.zero_replicas.clone().or_else(|| pod.has_unknown_count.then(|| Text::hole(span)));
    let workload = Workload::new(pod.anchor.clone(), replicas);
    let mut instance = Instance {
        networking: Networking::Flat,
        may_have_more_ports: true,
        ..Instance::from_workload(workload)
    };

    let namespace = cluster.namespace.as_ref().map_or("default", Text::as_str);
    for host in pod.hosts.iter().filter(|host| !host.contains(HOLE)) {
        let qualified_hosts =
            ["", ".svc", ".svc.cluster.local"].map(|suffix| format!("{host}.{namespace}{suffix}"));
        for alias in [host].into_iter().chain(&qualified_hosts) {
            instance.endpoints.push(Endpoint {
                host: Text::decoded(alias, span),
                kind: EndpointKind::Alias,
                network: None,
            });
        }
    }

    // The process of `shop-brokers-0` is called `shop-brokers`, so that its name does not depend on whether the id is known.
    let name = match pod.name.rsplit_once('-') {
        Some((without_id, _)) if !pod.pool.is_empty() => without_id,
        _ => pod.name.as_str(),
    };
    let process =
        Process::named(Text::decoded(name, span), pod.anchor.file(), Arc::new(instance), ProcessPhase::Main);
    Process { memory: pod.memory_limit.clone(), is_created_by_operator: true, ..process }
}
