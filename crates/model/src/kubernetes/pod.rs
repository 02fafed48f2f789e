//! The facts that only pods have, such as probes, claims and replicas.

use std::sync::Arc;

use super::immutable_fields::ImmutableSpec;
use super::service::{KubernetesService, ServiceLink, ServicePort};
use super::volume::PodVolume;
use crate::deployments::probe::{Probe, ProbeAction};
use crate::kafka::node::Node;
use crate::storage::nesting::providing_mount;
use kraftlint_knowledge::script::Script;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A pod, seen from its main container.
#[derive(Debug)]
pub struct Pod {
    /// The index of the main container among the processes of the deployment.
    pub process: usize,
    /// The kind of the workload, such as `Deployment`.
    pub kind: String,
    /// Whether the image, the variables or the command show that the container has Kafka.
    pub has_kafka: bool,
    /// The locations of the variables whose values are unknown, but differ in each pod: the pod's uid and its address.
    pub per_pod_values: Vec<Span>,
    /// The host name, unless Kubernetes generates one.
    pub hostname: Option<Text>,
    /// The span of the readiness probe.
    pub readiness: Option<Span>,
    /// Whether each pod of the workload waits until the previous one is ready.
    pub starts_in_order: bool,
    /// Whether the workload has the update strategy `OnDelete`, so that the pod only gets a change when it is deleted.
    pub waits_for_deletion: bool,
    /// The port that the readiness probe checks, if each pod waits until the previous one is ready.
    pub awaited_port: Option<Text>,
    /// The number of replicas.
    pub replicas: Option<Text>,
    /// The text of `command` and `args`, if the container has any.
    pub script: Option<String>,
    pub probes: Vec<Probe>,
    /// The commands of the init containers and of the main container.
    pub commands: Vec<PodCommand>,
    /// The StatefulSet that numbers the pod, if its names are known.
    pub stateful_set: Option<StatefulSet>,
    /// The fields that no update can change, if the pod belongs to a StatefulSet.
    pub fixed_spec: Option<ImmutableSpec>,
    /// The references to variables that Kubernetes does not replace, with their places.
    pub unexpanded_variables: Vec<(Span, String)>,
    /// The variables that hold the name of the pod.
    pub name_variables: Vec<String>,
    /// Whether the pod may change who owns its disks: with `fsGroup`, as root, or in an init container.
    pub may_change_disk_owner: bool,
    /// Whether the pod has an `fsGroup`, so that it can write to a new disk.
    pub has_fs_group: bool,
    /// Whether one of the commands deals with the `lost+found` folder of a new disk.
    pub removes_lost_found: bool,
    /// The file that the container executes, if it comes from a ConfigMap without a file mode and so is not executable.
    pub non_executable_file: Option<Text>,
    /// The labels by which Services select the pod; empty if another container in the pod may answer.
    pub labels: Vec<(String, String)>,
    /// The Services of the same deployment that select the pod.
    pub services: Vec<Arc<KubernetesService>>,
    /// The Services whose names keep the pod's containers from starting.
    pub service_links: Vec<ServiceLink>,
    /// The keys that variables take from a ConfigMap or Secret which does not have them.
    pub missing_keys: Vec<MissingKey>,
    /// The cluster id that comes from a Secret, with the location of the variable. The id is compared, but never shown.
    pub secret_cluster_id: Option<(Span, String)>,
    /// The volumes that are mounted in the main container.
    pub volumes: Vec<PodVolume>,
    /// Whether a template or a patch may add other volumes.
    pub may_get_volumes: bool,
}

impl Pod {
    /// Returns `true` if `host` is the pod's own host name, which it resolves without a Service.
    pub fn has_host_name(&self, host: &str) -> bool {
        self.hostname.as_ref().is_some_and(|name| name.as_str() == host)
    }

    /// Returns `true` if the pod's command may change the settings of its `node` in unknown ways.
    pub fn may_change_settings(&self, node: &Node) -> bool {
        self.script.is_some() && !node.is_complete()
    }

    /// Returns `true` if nothing in the pod's command changes the settings of `node` in unknown ways. A patch may still add settings.
    pub fn has_predictable_start(&self, node: &Node) -> bool {
        node.entrypoint.is_some() || !self.may_change_settings(node)
    }

    /// Returns `true` if a Service selects only this pod.
    pub fn has_own_services(&self) -> bool {
        self.services.iter().any(|service| service.is_for_one_pod())
    }

    /// The ports of the Services that select the pod, except for headless Services. Empty if the pod has several containers, since
    /// another one may answer.
    pub fn service_ports(&self) -> impl Iterator<Item = (&KubernetesService, &ServicePort)> + Clone {
        let services = self.services.iter().filter(|service| !service.is_headless && !self.labels.is_empty());
        services.flat_map(|service| service.ports.iter().map(|port| (&**service, port)))
    }

    /// The ports of the `tcpSocket` probes.
    pub fn tcp_probe_ports(&self) -> impl Iterator<Item = &Text> {
        self.probes.iter().filter_map(|probe| {
            if let ProbeAction::Connect(port) = &probe.action { Some(port) } else { None }
        })
    }

    /// The volume that provides `path`.
    pub fn volume_at(&self, path: &str) -> Option<&PodVolume> {
        providing_mount(&self.volumes, path, |volume| &volume.target)
    }

    /// The volumes with a claim that are mounted as a whole, without a `subPath`.
    pub fn disks(&self) -> impl Iterator<Item = &PodVolume> {
        self.volumes.iter().filter(|volume| volume.claim.is_some() && !volume.has_sub_path)
    }
}

/// A key that a variable of a pod refers to, but that the ConfigMap or Secret does not have.
#[derive(Debug)]
pub struct MissingKey {
    pub variable: Text,
    pub key: Text,
    /// `ConfigMap` or `Secret`.
    pub kind: &'static str,
    /// The name of the ConfigMap or Secret, where it is defined.
    pub name: Text,
    /// The keys that the ConfigMap or Secret does have.
    pub keys: Vec<String>,
}

/// The parts of a StatefulSet that determine the names of its pods.
#[derive(Debug)]
pub struct StatefulSet {
    /// The name of the StatefulSet, which is the prefix of the names of its pods.
    pub name: Text,
    /// The Service that gives the pods their names.
    pub service: Text,
    /// The ordinal of the first pod: `ordinals.start`, or 0.
    pub first_ordinal: u32,
}

impl StatefulSet {
    /// The number of the pod whose name `host` begins with: 2 for `kafka-2.kafka`.
    pub fn ordinal_in(&self, host: &str) -> Option<u32> {
        host.split('.').next()?.strip_prefix(self.name.as_str())?.strip_prefix('-')?.parse().ok()
    }
}

/// The command of one container.
#[derive(Debug)]
pub struct PodCommand {
    /// `command` and `args`.
    pub words: Vec<Text>,
    /// The commands in `words`.
    pub script: Script,
    /// Like `script`, but without the commands that only print a message.
    pub actions: Script,
    /// Where volumes are mounted, and whether each is a ConfigMap or a Secret.
    pub mounts: Vec<(Text, bool)>,
}

impl PodCommand {
    /// The mount point of the ConfigMap or Secret that provides `file`. Such a mount is always read-only.
    pub fn read_only_mount(&self, file: &str) -> Option<&Text> {
        let (target, is_read_only) = providing_mount(&self.mounts, file, |(target, _)| target)?;
        is_read_only.then_some(target)
    }
}
