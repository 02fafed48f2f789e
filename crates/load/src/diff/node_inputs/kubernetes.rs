//! Finds the object that a node comes from. All pods of a workload or a pool share its parts.

use super::files::InputOpener;
use super::index::{AppliedObject, CLAIMING, MOUNTING, ObjectIndex};
use super::references::ReferenceContext;
use super::{bitnami, operators, workload};
use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::platform::kubernetes::operators::release::{CONFLUENT, InstalledOperators};
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::{Operator, OperatorMember, StrimziCluster};

pub(super) struct KubernetesInputs<'c> {
    cx: ReferenceContext<'c, 'c>,
    model: &'c Model,
    objects: &'c KubernetesObjects,
    /// By their first nodes.
    strimzi: HashMap<NodeRef, &'c StrimziCluster>,
    confluent: InstalledOperators,
    managed: HashMap<Span, InputPart>,
    known: HashMap<Pods<'c>, InputPart>,
}

/// What the pods of one workload or pool have in common.
#[derive(PartialEq, Eq, Hash)]
struct Pods<'c> {
    title: Span,
    folder: &'c str,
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
            strimzi: clusters.map(|cluster| (cluster.node, cluster)).collect(),
            confluent: InstalledOperators::find(&CONFLUENT, opener.reader, candidates, objects),
            managed: operators::managed(&index),
            known: HashMap::default(),
            cx: ReferenceContext { opener, index },
            model,
            objects,
        }
    }

    /// `None` if the node does not run in Kubernetes.
    pub(super) fn of(&mut self, node: &'c Node) -> Option<InputPart> {
        let origin = self.origin(node)?;
        let name = node.member.as_ref().map_or(origin.object.name(), |member| &member.pool);
        let pods = Pods { title: origin.object.title().span(), folder: origin.folder, name };
        if let Some(known) = self.known.get(&pods) {
            return Some(known.clone());
        }

        let mut parts = match (&node.member, self.objects.chart_inputs.get(origin.folder)) {
            (Some(member), _) => self.of_operator(&origin, node, member),
            (None, Some(chart)) if origin.is_made => bitnami::parts(&self.cx, &origin, chart),
            (None, _) => workload::parts(&self.cx, &origin),
        };
        self.add_jobs(&origin, name, &mut parts);
        Some(self.known.entry(pods).or_insert(InputPart::shared(parts)).clone())
    }

    /// Adds the jobs that can write to the claims of these pods.
    fn add_jobs(&self, origin: &AppliedObject<'c>, pool: &str, parts: &mut InputParts) {
        let of_strimzi = format!("{}-{pool}", origin.object.name());
        let mut names = vec![origin.object.name(), &of_strimzi];
        for volume in origin.object.pod().iter().flat_map(|pod| pod.items("spec.volumes")) {
            names.push(volume.str("persistentVolumeClaim.claimName"));
        }

        for job in names.into_iter().flat_map(|name| self.cx.index.nearest(origin, CLAIMING, name)) {
            if !std::ptr::eq(job.object, origin.object) {
                job.add_without_restart(parts);
            }
        }
    }

    /// Its workload, or the resource of its operator.
    fn origin(&self, node: &Node) -> Option<AppliedObject<'c>> {
        let index = &self.cx.index;
        if node.member.is_some() {
            return index.titled(node.anchor).first().copied();
        }
        let Some(process) = self.model.process_of(node) else { return self.user_of_file(node) };

        let (name, folder) =
            (&process.workload().name, &self.model.deployments.get(node.process?.deployment)?.folder);
        let mut workloads = index.titled(name.span()).iter().filter(|one| one.object.pod().is_some());
        workloads.find(|one| one.folder == folder && one.object.name() == name.as_str()).copied()
    }

    /// For a node that is only known from a file inside a manifest: the workload that has or mounts the file.
    fn user_of_file(&self, node: &Node) -> Option<AppliedObject<'c>> {
        let mut objects = self.objects.of(node.anchor.file).iter();
        let around =
            objects.find(|object| object.root.place().is_some_and(|all| all.contains(node.anchor)))?;
        let around = self.cx.index.titled(around.title().span()).first()?;
        if around.object.pod().is_some() {
            return Some(*around);
        }
        self.cx.index.nearest(around, MOUNTING, around.object.name()).first().copied()
    }

    fn of_operator(&self, resource: &AppliedObject<'c>, node: &Node, member: &OperatorMember) -> InputParts {
        let cluster = self.strimzi.get(&member.first);
        let (mut parts, release) = match member.operator {
            Operator::Confluent => {
                (operators::confluent(&self.cx, resource), self.confluent.near(resource.folder))
            }
            Operator::Strimzi => {
                let pool = cluster.and_then(|cluster| self.pool(cluster, &member.pool));
                let release = cluster.and_then(|cluster| cluster.operator.as_ref());
                (operators::strimzi(&self.cx, resource, pool, node), release)
            }
        };

        // Each release has images of its own.
        if let Some(release) = release {
            InputSubject::Field(format!("{:?} release", member.operator))
                .add_to(&mut parts, InputPart::value(release.clone(), TakesEffect::Restart));
        }
        if let Some(managed) = self.managed.get(&node.anchor) {
            parts.insert("topics and users".to_owned(), managed.clone());
        }
        parts
    }

    fn pool(&self, cluster: &StrimziCluster, name: &str) -> Option<&AppliedObject<'c>> {
        let pool = cluster.pools.iter().find(|pool| pool.name.as_str() == name)?;
        self.cx.index.titled(pool.name.span()).iter().find(|one| one.object.is("KafkaNodePool"))
    }
}
