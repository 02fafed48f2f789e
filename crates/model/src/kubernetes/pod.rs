//! What only pods have: probes, claims, several copies.

use std::sync::Arc;

use super::volume::PodVolume;
use crate::node::Node;
use crate::probe::{Action, Probe};
use crate::table::{NodeRef, ProcessRef};
use crate::tables::Model;
use reading::source::{Span, path};
use reading::text::Text;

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
    pub fn has_label(&self, label: &(String, String)) -> bool {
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

/// Pods that are numbered from 0 on, each with a name of its own.
#[derive(Debug)]
pub struct StatefulSet {
    /// Its name, with which those of its pods begin.
    pub name: Text,
    /// The Service that gives the pods their names.
    pub service: Text,
}

/// A Service that only leads to pods that are ready.
#[derive(Debug, Clone)]
pub struct Hiding {
    /// Its name.
    pub name: Text,
    /// It has no address of its own, so the name is unknown until then.
    pub is_headless: bool,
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
    pub fn pod_of(&self, at: ProcessRef) -> Option<&Pod> {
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
        node.process
            .and_then(|at| self.deployments.get(at.deployment))
            .is_some_and(|deployment| deployment.is_kubernetes())
    }

    /// Do the manifests of one folder have this node and this program?
    pub fn are_pods(&self, node: &Node, program: ProcessRef) -> bool {
        self.is_pod(node) && node.process.is_some_and(|at| at.deployment == program.deployment)
    }
}

/// The command of one container.
#[derive(Debug)]
pub struct PodCommand {
    /// `command` and `args`.
    pub words: Vec<Text>,
    /// Where volumes are mounted, and whether each is a ConfigMap or a Secret.
    pub mounts: Vec<(Text, bool)>,
}

impl PodCommand {
    /// The mount of a ConfigMap or a Secret that has this file. Nobody can write there.
    #[must_use]
    pub fn read_only_mount(&self, file: &str) -> Option<&Text> {
        let around = self
            .mounts
            .iter()
            .filter(|(target, _)| path::is_below(file, target.as_str().trim_end_matches('/')));
        let (target, is_read_only) = around.max_by_key(|(target, _)| target.as_str().len())?;
        is_read_only.then_some(target)
    }
}
