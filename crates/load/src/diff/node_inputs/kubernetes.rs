//! Collects the inputs of nodes on Kubernetes, starting from the workload or the operator's resource that defines each node.

use super::files::InputOpener;
use super::index::{AppliedObject, BY_MOUNTED_CONFIG_MAP, BY_WRITABLE_CLAIM, ObjectIndex};
use super::references::ReferenceContext;
use super::{bitnami, operators, workload};
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::platform::kubernetes::operators::release::{CONFLUENT, InstalledOperators};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::{Operator, OperatorMember, StrimziCluster};

/// Collects the inputs once for each workload or node pool, and shares them among its nodes.
pub(super) struct KubernetesInputs<'c> {
    cx: ReferenceContext<'c, 'c>,
    model: &'c Model,
    objects: &'c KubernetesObjects,
    /// The Strimzi clusters, by their first node.
    strimzi_clusters: HashMap<NodeRef, &'c StrimziCluster>,
    confluent_operators: InstalledOperators,
    /// The topics and users of each Kafka resource, by the span of its name.
    managed_objects: HashMap<Span, InputPart>,
    cache: HashMap<PodGroup<'c>, InputPart>,
}

/// Identifies the pods of one workload or node pool.
#[derive(PartialEq, Eq, Hash)]
struct PodGroup<'c> {
    /// The span of the name of the defining object.
    name_span: Span,
    folder: &'c str,
    /// The name of the workload or the pool.
    name: &'c str,
}

impl<'c> KubernetesInputs<'c> {
    pub(super) fn new(
        opener: &'c InputOpener<'c>,
        model: &'c Model,
        objects: &'c KubernetesObjects,
        candidates: &[(Candidate, FileId)],
    ) -> KubernetesInputs<'c> {
        let index = ObjectIndex::new(&opener.reader.sources, model, objects);
        let clusters = model.strimzi().flat_map(|strimzi| &strimzi.clusters);
        KubernetesInputs {
            strimzi_clusters: clusters.map(|cluster| (cluster.node, cluster)).collect(),
            confluent_operators: InstalledOperators::find(&CONFLUENT, opener.reader, candidates, objects),
            managed_objects: operators::managed_objects_by_cluster(&index),
            cache: HashMap::default(),
            cx: ReferenceContext { opener, index },
            model,
            objects,
        }
    }

    /// Returns the inputs of `node` as one shared part, or `None` if the node does not run on Kubernetes.
    pub(super) fn inputs_for(&mut self, node: &'c Node) -> Option<InputPart> {
        let owner = self.defining_object(node)?;
        let name = node.operator_member.as_ref().map_or(owner.object.name(), |member| &member.pool);
        let group = PodGroup { name_span: owner.object.name_text().span(), folder: owner.folder, name };
        if let Some(cached) = self.cache.get(&group) {
            return Some(cached.clone());
        }

        let mut parts = match (&node.operator_member, self.objects.chart_inputs.get(owner.folder)) {
            (Some(member), _) => self.operator_inputs(&owner, node, member),
            (None, Some(chart)) if owner.is_generated => bitnami::inputs(&self.cx, &owner, chart),
            (None, _) => workload::inputs(&self.cx, &owner),
        };
        self.add_jobs_with_data_access(&owner, name, &mut parts);
        Some(self.cache.entry(group).or_insert(InputPart::shared(parts)).clone())
    }

    /// Adds the jobs that can write to the claims of the pods that `owner` defines.
    fn add_jobs_with_data_access(&self, owner: &AppliedObject<'c>, pool: &str, parts: &mut InputParts) {
        // Strimzi calls the pods of a pool `CLUSTER-POOL-ID`.
        let strimzi_pod_set = format!("{}-{pool}", owner.object.name());
        let mut names = vec![owner.object.name(), &strimzi_pod_set];
        for volume in owner.object.pod_template().iter().flat_map(|pod| pod.items("spec.volumes")) {
            names.push(volume.str("persistentVolumeClaim.claimName"));
        }

        for name in names {
            for job in self.cx.index.find_nearest(owner, BY_WRITABLE_CLAIM, name) {
                // A node that is a bare Pod is listed as a writer of its own claim.
                if !std::ptr::eq(job.object, owner.object) {
                    job.add_without_restart(parts);
                }
            }
        }
    }

    /// Returns the workload or the operator's resource that defines `node`.
    fn defining_object(&self, node: &Node) -> Option<AppliedObject<'c>> {
        let index = &self.cx.index;
        if node.operator_member.is_some() {
            return index.named_at(node.anchor).first().copied();
        }
        let Some(process) = self.model.process_of(node) else {
            return self.workload_using_embedded_file(node);
        };

        let name = &process.workload().name;
        let folder = &self.model.deployments.get(node.process?.deployment)?.folder;
        let mut workloads =
            index.named_at(name.span()).iter().filter(|applied| applied.object.pod_template().is_some());
        workloads
            .find(|workload| workload.folder == folder && workload.object.name() == name.as_str())
            .copied()
    }

    /// Returns the workload of a node that is only known from a property file inside a manifest.
    ///
    /// The workload either contains the file, or mounts the ConfigMap that does.
    fn workload_using_embedded_file(&self, node: &Node) -> Option<AppliedObject<'c>> {
        let mut objects = self.objects.written_in(node.anchor.file).iter();
        let enclosing =
            objects.find(|object| object.root.place().is_some_and(|span| span.contains(node.anchor)))?;
        let enclosing = self.cx.index.named_at(enclosing.name_text().span()).first()?;
        if enclosing.object.pod_template().is_some() {
            return Some(*enclosing);
        }
        self.cx.index.find_nearest(enclosing, BY_MOUNTED_CONFIG_MAP, enclosing.object.name()).first().copied()
    }

    /// Returns the inputs of a node that an operator creates from `resource`, including the operator's release, topics and users.
    fn operator_inputs(
        &self,
        resource: &AppliedObject<'c>,
        node: &Node,
        member: &OperatorMember,
    ) -> InputParts {
        let (mut parts, operator_release) = match member.operator {
            Operator::Confluent => (
                operators::confluent_inputs(&self.cx, resource),
                self.confluent_operators.release_near(resource.folder),
            ),
            Operator::Strimzi => {
                let cluster = self.strimzi_clusters.get(&member.first_node);
                let pool = cluster.and_then(|cluster| self.find_pool(cluster, &member.pool));
                let release = cluster.and_then(|cluster| cluster.operator_version.as_ref());
                (operators::strimzi_inputs(&self.cx, resource, pool, node), release)
            }
        };

        // Each release of an operator has its own images, so upgrading the operator restarts the pods.
        if let Some(release) = operator_release {
            InputSubject::Field(format!("{:?} release", member.operator))
                .add_to(&mut parts, InputPart::value(release.clone(), TakesEffect::Restart));
        }
        if let Some(managed) = self.managed_objects.get(&node.anchor) {
            parts.insert("topics and users".to_owned(), managed.clone());
        }
        parts
    }

    fn find_pool(&self, cluster: &StrimziCluster, name: &str) -> Option<&AppliedObject<'c>> {
        let pool = cluster.pools.iter().find(|pool| pool.name.as_str() == name)?;
        self.cx
            .index
            .named_at(pool.name.span())
            .iter()
            .find(|applied| applied.object.is_kind("KafkaNodePool"))
    }
}
