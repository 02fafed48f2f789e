//! The nodes and deployments that a doubt concerns.
//!
//! They are near its file, and of its kind: `kubectl scale` leaves Compose alone. If it names a port, host, path, key or workload, it
//! only counts for that one.

use std::collections::BTreeMap;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use kraftlint_model::uncertainty::doubts::{Doubt, DoubtTarget, DoubtedClaim};
use kraftlint_model::{DeploymentRef, DoubtAspect, NetworkStack, Platform, ResolvedHost};

/// Whom a doubt concerns. A file says nothing about what is outside its [setup](Model::setup), unless that uses it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum DoubtReach {
    All,
    /// This one.
    Deployment(DeploymentRef),
    /// The deployments that the file of the doubt defines, or that mount it. If there are none, all.
    Own,
    /// The deployments that mount this path of the host, or something below it.
    Mounting(String),
    Pods,
    /// Those that Docker runs.
    Containers,
    /// Those that run outside containers, unless a known installer writes their files.
    Hosts,
    /// Those that run outside containers, and are in no inventory.
    PlainHosts,
    /// Those with a property file that a command on the host can reach.
    WithFile,
    /// Those that reach their controllers over the network of their machines.
    Machines,
    /// The same without the containers whose published ports bypass the firewall of the machine.
    BareMachines,
}

impl DoubtReach {
    pub(super) fn includes(&self, model: &Model, node: &Node) -> bool {
        match self {
            DoubtReach::All | DoubtReach::Deployment(_) | DoubtReach::Own | DoubtReach::Mounting(_) => true,
            DoubtReach::Pods => model.is_pod(node),
            DoubtReach::Containers => node.process.is_some() && !model.is_pod(node),
            DoubtReach::Hosts => node.process.is_none() && node.never_added.is_empty(),
            DoubtReach::PlainHosts => node.process.is_none() && node.host.is_none(),
            DoubtReach::WithFile => node.process.is_none() || !node.mounted_files.is_empty(),
            DoubtReach::Machines => !model.is_pod(node) && leaves_machine(model, node),
            DoubtReach::BareMachines => {
                node.stack != NetworkStack::Container && DoubtReach::Machines.includes(model, node)
            }
        }
    }
}

fn leaves_machine(model: &Model, node: &Node) -> bool {
    let Some(controllers) = node.quorum_addresses() else { return node.stack != NetworkStack::Container };
    let mut hosts = controllers.iter().map(|one| &*one.host).filter(|host| !address::stays_on_machine(host));
    hosts.any(|host| node.process.is_none() || matches!(model.resolve(node, host), ResolvedHost::Outside(_)))
}

/// Adds the doubts to the deployments, and the deployments for what runs outside containers.
pub(super) fn give(
    found: Vec<(DoubtReach, Doubt)>,
    model: &mut Model,
    sources: &Sources,
    objects: &KubernetesObjects,
) {
    if found.is_empty() {
        return;
    }
    let (users, compose_files) = (users(model, sources), compose_files(model));
    // Who is asked for, and the path at which to look for them.
    let mut groups: BTreeMap<(DoubtReach, String), Vec<Doubt>> = BTreeMap::new();
    for (whom, doubt) in found {
        let file = doubt.place.map_or("", |place| sources.name(place.file));
        let key = match whom {
            DoubtReach::Own if users.contains_key(file) => (DoubtReach::Own, file),
            DoubtReach::Own | DoubtReach::All => {
                (platform_of(&doubt, objects, &compose_files), model.setup(file))
            }
            DoubtReach::Deployment(_) | DoubtReach::Mounting(_) => (whom, ""),
            _ => (whom, model.setup(file)),
        };
        groups.entry((key.0, key.1.to_owned())).or_default().push(doubt);
    }
    for (_, setup) in groups.keys().filter(|(whom, _)| matches!(whom, DoubtReach::All | DoubtReach::Hosts)) {
        let host = || model.deployments.push(Deployment { folder: setup.clone(), ..Deployment::default() });
        model.hosts.deployments.entry(setup.clone()).or_insert_with(host);
    }
    let below = below(model);
    for ((whom, place), mut doubts) in groups {
        // One place is enough for each doubt.
        doubts.order();
        doubts.dedup_by(|a, b| what(a) == what(b));
        let candidates = match &whom {
            DoubtReach::Deployment(at) => Some(&vec![*at]),
            DoubtReach::Own => users.get(&place),
            DoubtReach::Mounting(path) => users.get(&format!("{path}/")),
            _ => below.get(&place),
        };
        let mut own = candidates.cloned().unwrap_or_default();
        own.retain(|at| model.deployments.get(*at).is_some_and(|one| runs_on(one, &whom)));
        model.doubts.add_all(doubts, own.into_iter().map(DoubtTarget::Deployment));
    }
}

fn compose_files(model: &Model) -> HashSet<FileId> {
    let projects = model.deployments.iter().filter(|one| matches!(one.platform, Platform::Compose));
    projects.flat_map(|project| project.files.iter().copied()).collect()
}

/// Whom a manifest or a compose file can reach. Topics, rights and ports are changed over the network, so these may concern all.
fn platform_of(doubt: &Doubt, objects: &KubernetesObjects, compose_files: &HashSet<FileId>) -> DoubtReach {
    let is_local = matches!(
        doubt.about,
        DoubtedClaim::Aspect(
            DoubtAspect::Settings | DoubtAspect::Files | DoubtAspect::Owners | DoubtAspect::Modes
        )
    );
    match doubt.place.filter(|_| is_local) {
        Some(place) if !objects.of(place.file).is_empty() => DoubtReach::Pods,
        Some(place) if compose_files.contains(&place.file) => DoubtReach::Containers,
        _ => DoubtReach::All,
    }
}

fn what(doubt: &Doubt) -> impl Ord {
    (&doubt.about, &doubt.subject, &doubt.workload)
}

fn runs_on(deployment: &Deployment, whom: &DoubtReach) -> bool {
    match deployment.platform {
        Platform::Kubernetes(_) => !matches!(whom, DoubtReach::Containers | DoubtReach::Hosts),
        Platform::Host => !matches!(whom, DoubtReach::Containers | DoubtReach::Pods),
        _ => !matches!(whom, DoubtReach::Pods | DoubtReach::Hosts),
    }
}

/// Deployments by path.
type Index = HashMap<String, Vec<DeploymentRef>>;

fn add(index: &mut Index, path: String, at: DeploymentRef) {
    let all = index.entry(path).or_default();
    all.extend((all.last() != Some(&at)).then_some(at));
}

/// The deployments that each file defines or is mounted in. With a slash at its end, a path stands for all that is at or below it.
fn users(model: &Model, sources: &Sources) -> Index {
    let mut index = Index::default();
    for (at, deployment) in model.deployments.entries() {
        deployment.files.iter().for_each(|file| add(&mut index, sources.name(*file).to_owned(), at));
        for mount in deployment.processes.iter().flat_map(|process| &process.mounts) {
            let MountSource::Bind(_, Some(source)) = &mount.source else { continue };
            add(&mut index, source.clone(), at);
            path::upwards(source).for_each(|folder| add(&mut index, format!("{folder}/"), at));
        }
    }
    index
}

/// The deployments in each folder or below it.
fn below(model: &Model) -> Index {
    let mut index = Index::default();
    for (at, deployment) in model.deployments.entries() {
        let folders = deployment.home.iter().chain([&deployment.folder]).flat_map(|own| path::upwards(own));
        folders.chain([""]).for_each(|folder| add(&mut index, folder.to_owned(), at));
    }
    index
}
