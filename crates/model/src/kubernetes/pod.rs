//! What only pods have: probes, claims, several copies.

use std::sync::Arc;

use super::immutable_fields::FixedSpec;
use super::service::{KubernetesService, ServiceLink, ServicePort};
use super::volume::PodVolume;
use crate::deployments::probe::{Probe, ProbeAction};
use crate::kafka::node::Node;
use crate::storage::nesting::provider;
use kraftlint_knowledge::script::Script;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A key that a variable of a pod refers to in vain.
#[derive(Debug)]
pub struct MissingKey {
    /// The variable.
    pub variable: Text,
    /// The key.
    pub key: Text,
    /// `ConfigMap` or `Secret`.
    pub kind: &'static str,
    /// Its name, where it is defined.
    pub name: Text,
    /// The keys that it has.
    pub keys: Vec<String>,
}

/// A pod, seen from its main container.
#[derive(Debug)]
pub struct Pod {
    /// The place of that container among the processes of its deployment.
    pub process: usize,
    /// The kind of its workload, such as `Deployment`.
    pub kind: String,
    /// Its image, its variables or its command show that it has Kafka.
    pub has_kafka: bool,
    /// The places of the variables whose values are unknown, but differ in each pod: its uid and its address.
    pub own_values: Vec<Span>,
    /// Its host name, unless Kubernetes makes one up.
    pub hostname: Option<Text>,
    /// Its readiness probe.
    pub readiness: Option<Span>,
    /// Each pod of its workload waits until the one before is ready.
    pub starts_in_order: bool,
    /// Its workload has the update strategy `OnDelete`: it only gets a change when somebody deletes it.
    pub waits_for_deletion: bool,
    /// The port that its readiness probe asks, if each pod waits until the one before is ready.
    pub awaited_port: Option<Text>,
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
    /// What no update can change, if it belongs to a StatefulSet.
    pub fixed: Option<FixedSpec>,
    /// The references to variables that Kubernetes does not replace, with their places.
    pub shell_variables: Vec<(Span, String)>,
    /// The variables that hold its name.
    pub name_variables: Vec<String>,
    /// The pod may change who owns its disks: with `fsGroup`, as root, or in an init container.
    pub is_prepared: bool,
    /// It has an `fsGroup`, so it can write to a new disk.
    pub has_fs_group: bool,
    /// One of its commands deals with the folder `lost+found` of a new disk.
    pub removes_lost_found: bool,
    /// The file that its container starts, if it comes from a ConfigMap and so is not executable.
    pub plain_file: Option<Text>,
    /// By which Services select it; empty if another container in it may answer.
    pub labels: Vec<(String, String)>,
    /// The Services beside it that select it.
    pub services: Vec<Arc<KubernetesService>>,
    /// The Services whose names keep its containers from starting.
    pub service_links: Vec<ServiceLink>,
    /// The keys that its variables take from a ConfigMap or Secret which does not have them.
    pub missing_keys: Vec<MissingKey>,
    /// The cluster id that it takes from a Secret, with the place of the variable. It is compared, and never shown.
    pub secret_cluster_id: Option<(Span, String)>,
    /// What is mounted in the node's container.
    pub volumes: Vec<PodVolume>,
    /// A template or a patch may give it other volumes.
    pub may_get_volumes: bool,
}

impl Pod {
    /// Is this its host name, which it finds without a Service?
    pub fn is_called(&self, host: &str) -> bool {
        self.hostname.as_ref().is_some_and(|name| name.as_str() == host)
    }

    /// May its command change the settings of `node`, which it runs, in ways that are unknown?
    pub fn may_change(&self, node: &Node) -> bool {
        self.script.is_some() && !node.is_complete()
    }

    /// Does nothing in its command change the settings of `node` in unknown ways? A patch may still add some.
    pub fn starts_as_usual(&self, node: &Node) -> bool {
        node.entry.is_some() || !self.may_change(node)
    }

    /// Does it have a Service that leads to no other pod?
    pub fn has_own_services(&self) -> bool {
        self.services.iter().any(|service| service.is_for_one_pod())
    }

    /// The ports of the Services with an address of their own that lead to its main container.
    pub fn service_ports(&self) -> impl Iterator<Item = (&KubernetesService, &ServicePort)> + Clone {
        let services = self.services.iter().filter(|service| !service.is_headless && !self.labels.is_empty());
        services.flat_map(|service| service.ports.iter().map(|port| (&**service, port)))
    }

    /// The ports to which its probes only connect.
    pub fn tcp_probe_ports(&self) -> impl Iterator<Item = &Text> {
        self.probes.iter().filter_map(|probe| {
            if let ProbeAction::Connect(port) = &probe.action { Some(port) } else { None }
        })
    }

    /// The volume that provides `path`.
    pub fn volume_at(&self, path: &str) -> Option<&PodVolume> {
        provider(&self.volumes, path, |volume| &volume.target)
    }

    /// Its claims that are mounted as a whole.
    pub fn disks(&self) -> impl Iterator<Item = &PodVolume> {
        self.volumes.iter().filter(|volume| volume.claim.is_some() && !volume.is_part)
    }
}

/// Pods that are numbered, each with a name of its own.
#[derive(Debug)]
pub struct StatefulSet {
    /// Its name, with which those of its pods begin.
    pub name: Text,
    /// The Service that gives the pods their names.
    pub service: Text,
    /// The number of its first pod: `ordinals.start`, or 0.
    pub first: u32,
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
    /// The commands in them.
    pub script: Script,
    /// The same without those that only show a message.
    pub actions: Script,
    /// Where volumes are mounted, and whether each is a ConfigMap or a Secret.
    pub mounts: Vec<(Text, bool)>,
}

impl PodCommand {
    /// The mount of a ConfigMap or a Secret that has this file. Nobody can write there.
    pub fn read_only_mount(&self, file: &str) -> Option<&Text> {
        let (target, is_read_only) = provider(&self.mounts, file, |(target, _)| target)?;
        is_read_only.then_some(target)
    }
}
