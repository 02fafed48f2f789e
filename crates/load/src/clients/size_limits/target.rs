//! The clusters that a program may write to: those near it, unless its address, its stage or its folder speaks against them.

use std::ops::Range;
use std::rc::Rc;

use super::clues::OwnerClues;
use super::programs::LimitedProgram;
use crate::clusters::assign_clients::by_folder::{advertises_localhost, has_own_machine, is_behind_service};
use crate::clusters::assign_clients::declared::DeclaredClusters;
use crate::clusters::assign_clients::unproven::UnprovenMatches;
use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::hosted;
use kraftlint_model::clients::size_limits::{ProducerDoubt, ProducerReach};
use kraftlint_model::{ClusterRef, Clusters, Platform, Table, cluster_of};

/// With more clusters near it, a program is only compared with those that it names. That keeps the time linear.
const MOST_CLUSTERS: usize = 32;

pub(super) struct ProducerTarget {
    pub(super) cluster: ClusterRef,
    pub(super) reach: ProducerReach,
    /// Its address or the user says so.
    pub(super) is_named: bool,
}

/// What an address says about a cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Lead {
    Against,
    Possible,
    /// The cluster has that port on `localhost`.
    Answers,
    Names,
}

/// What the files say about a program and one cluster, whatever other clusters there are.
#[derive(Clone, Copy, PartialEq)]
enum Tie {
    Close,
    Possible,
    Apart(ProducerDoubt),
}

type Address = (String, u16);
type Leads = Rc<[(ClusterRef, Lead)]>;

pub(super) struct ProducerTargets<'m> {
    model: &'m Model,
    sources: &'m Sources,
    disk: &'m dyn Files,
    clusters: &'m Clusters,
    cluster_of: Table<NodeRef, Option<ClusterRef>>,
    declared: DeclaredClusters<'m>,
    unproven: UnprovenMatches<'m>,
    /// The answers so far, because many programs have the same setup and address.
    around: HashMap<(&'m str, Vec<Address>), Option<Leads>>,
    leads: HashMap<(ClusterRef, Address), Lead>,
}

impl<'m> ProducerTargets<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        clusters: &'m Clusters,
    ) -> ProducerTargets<'m> {
        ProducerTargets {
            model,
            sources: &reader.sources,
            disk: reader.files,
            clusters,
            cluster_of: cluster_of(clusters, model),
            declared: DeclaredClusters::new(reader, model, clusters),
            unproven: UnprovenMatches::new(model, &reader.sources, reader.files),
            around: HashMap::default(),
            leads: HashMap::default(),
        }
    }

    /// Empty if its cluster is not in these files, and `None` if it may be any of very many.
    pub(super) fn of(&mut self, program: &LimitedProgram) -> Option<Vec<ProducerTarget>> {
        let brokers = addresses(program, 0..0);
        let is_hosted = |(host, port): &Address| hosted::is_only_hosted(&format!("{host}:{port}"));
        if !brokers.is_empty() && brokers.iter().all(is_hosted) {
            return Some(Vec::new());
        }
        if self.declared.covers(program.file) {
            let cluster = program.homes.first().copied().or(self.declared.cluster(program.file));
            let reach = program.unused.map_or(ProducerReach::Likely, ProducerReach::Unsure);
            return Some(Vec::from_iter(cluster.map(|cluster| ProducerTarget {
                cluster,
                reach,
                is_named: true,
            })));
        }

        let mut candidates = self.candidates(program, &brokers)?;
        if is_profile_for_own_brokers(program, &brokers) {
            candidates.retain(|(at, lead)| *lead != Lead::Against || self.may_be_behind(*at, &brokers));
        }
        let ties =
            Vec::from_iter(candidates.into_iter().map(|(at, lead)| (at, lead, self.tie(program, at, lead))));
        Some(choose(&ties))
    }

    /// The cluster that a program writes to if it is started with this `address`, in a `container` or outside.
    /// `None` if there may be several.
    pub(super) fn of_start(
        &mut self,
        file: FileId,
        container: Option<ProcessRef>,
        address: &OwnerClues,
    ) -> Option<ClusterRef> {
        let brokers = distinct(address.brokers.iter().cloned());
        let mut own =
            self.clusters_of(container.into_iter().flat_map(|at| self.model.nodes_of(at.deployment)));
        own.retain(|at| matches!(self.lead(*at, &brokers), Lead::Names));
        if own.is_empty() {
            // In a container, `localhost` is the container itself.
            let least = if container.is_some() { Lead::Names } else { Lead::Answers };
            own.extend(
                self.around(file, &brokers)?.iter().filter(|(_, lead)| *lead >= least).map(|(at, _)| *at),
            );
        }
        if let [only] = own.as_slice() { Some(*only) } else { None }
    }

    /// The clusters that a file may be about.
    pub(super) fn near(&self, file: &str) -> Vec<ClusterRef> {
        self.clusters_of(self.model.nodes_near(file))
    }

    /// The clusters in the deployments that start a program.
    pub(super) fn started_with(&self, program: &LimitedProgram) -> Vec<ClusterRef> {
        self.clusters_of(program.deployments.iter().flat_map(|at| self.model.nodes_of(*at)))
    }

    fn clusters_of(&self, nodes: impl Iterator<Item = &'m Node>) -> Vec<ClusterRef> {
        distinct(nodes.filter_map(|node| *self.cluster_of.get(node.at)?))
    }

    fn candidates(
        &mut self,
        program: &LimitedProgram,
        brokers: &[Address],
    ) -> Option<Vec<(ClusterRef, Lead)>> {
        let own = if program.homes.is_empty() { self.started_with(program) } else { program.homes.clone() };
        let mut all = Vec::from_iter(own.iter().map(|at| (*at, self.lead(*at, brokers))));
        if program.is_bound && !own.is_empty() {
            return Some(all);
        }

        // A service only meets the brokers of its own projects. Its code may also run outside Compose.
        let is_service = !own.is_empty() && !program.deployments.is_empty();
        let outside = if is_service { &addresses(program, program.in_containers.clone()) } else { brokers };
        let Some(around) = self.around(program.file, outside) else {
            return (!own.is_empty()).then_some(all);
        };
        let is_other_project = |at: ClusterRef| is_service && self.is_of_compose(at);
        all.extend(around.iter().filter(|(at, _)| !own.contains(at) && !is_other_project(*at)));

        all.retain(|(at, _)| {
            own.contains(at) || !program.replaced_in.iter().any(|other| self.has_name(*at, other))
        });
        if let Some(stage) = self.stage(program)
            && all.iter().any(|(at, lead)| *lead != Lead::Against && self.has_name(*at, &stage))
        {
            all.retain(|(at, _)| self.has_name(*at, &stage));
        }
        Some(all)
    }

    /// Its profile, or else the stage in the name of its file.
    fn stage(&self, program: &LimitedProgram) -> Option<String> {
        program.profile.clone().or(by_name::stage(path::file_name(self.sources.name(program.file))))
    }

    /// The clusters near a file, in the order of their names.
    fn around(&mut self, file: FileId, brokers: &[Address]) -> Option<Leads> {
        let file = self.sources.name(file);
        let key = (self.model.setup(file), brokers.to_vec());
        if let Some(known) = self.around.get(&key) {
            return known.clone();
        }

        let mut all = Vec::from_iter(self.near(file).into_iter().map(|at| (at, self.lead(at, brokers))));
        all.order_by_key(|(at, _)| self.nodes(*at).map(|node| node.name.as_str()).min());
        if all.len() > MOST_CLUSTERS {
            all.retain(|(_, lead)| *lead == Lead::Names);
        }
        let found = (1..=MOST_CLUSTERS).contains(&all.len()).then(|| Leads::from(all));
        self.around.insert(key, found.clone());
        found
    }

    fn nodes(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m Node> + use<'m> {
        let model = self.model;
        self.clusters.get(cluster).into_iter().flat_map(|own| &own.nodes).filter_map(|at| model.node(*at))
    }

    fn project(&self, cluster: ClusterRef) -> Option<&'m Deployment> {
        let deployment = self.model.deployment_of(self.nodes(cluster).next()?.process?)?;
        matches!(deployment.platform, Platform::Compose).then_some(deployment)
    }

    /// Whether `addresses` may lead to the cluster although no broker advertises them: as a full name, an IP address or a load
    /// balancer. That is ruled out if all brokers only advertise `localhost`, or container names that are no part of the addresses.
    fn may_be_behind(&self, cluster: ClusterRef, addresses: &[Address]) -> bool {
        let is_named = |host: &str| addresses.iter().any(|(own, _)| own.split('.').next() == Some(host));
        self.nodes(cluster).filter(|node| node.is_broker()).any(|node| {
            let Some((_, listeners)) = node.advertised() else { return true };
            let container = self.model.process_of(node).filter(|_| !self.model.is_pod(node));
            let is_local = |host: &str| {
                address::stays_on_machine(host)
                    || address::is_docker_host(host)
                    || container.is_some_and(|process| process.is_called(host)) && !is_named(host)
            };
            !listeners.iter().all(|listener| listener.host().is_some_and(is_local))
        })
    }

    fn is_of_compose(&self, cluster: ClusterRef) -> bool {
        self.project(cluster).is_some()
    }

    /// The file of its first node, and then those of its project.
    fn files(&self, cluster: ClusterRef) -> impl Iterator<Item = &'m str> {
        let own = self.nodes(cluster).next().map(|node| node.anchor.file);
        let of_project = self.project(cluster).into_iter().flat_map(|project| &project.files).copied();
        own.into_iter().chain(of_project).map(|file| self.sources.name(self.sources.template_of(file)))
    }

    /// Is one of its files named after this stage or profile, as `compose.prod.yml` is?
    fn has_name(&self, cluster: ClusterRef, name: &str) -> bool {
        self.files(cluster)
            .flat_map(|file| path::file_name(file).split(['.', '-', '_']))
            .any(|word| word == name)
            && !matches!(name, "docker" | "compose" | "kafka")
    }

    fn lead(&mut self, cluster: ClusterRef, brokers: &[Address]) -> Lead {
        let of_one = |address: &Address| {
            let leads = self.nodes(cluster).map(|node| lead(self.model, node, address));
            *self
                .leads
                .entry((cluster, address.clone()))
                .or_insert_with(|| leads.max().unwrap_or(Lead::Against))
        };
        brokers.iter().map(of_one).min().unwrap_or(Lead::Possible)
    }

    fn tie(&mut self, program: &LimitedProgram, at: ClusterRef, lead: Lead) -> Tie {
        match program.unused {
            // The name of a broker says more than that of a folder.
            Some(ProducerDoubt::TestCode) if lead == Lead::Names => return Tie::Possible,
            Some(reason) => return Tie::Apart(reason),
            None if lead == Lead::Against => return Tie::Apart(ProducerDoubt::OtherAddress),
            None => {}
        }

        let (is_home, started) = (program.homes.contains(&at), self.started_with(program));
        let is_started = program.is_bound && (is_home || started.contains(&at));
        // A stage may replace an address that it only inherits.
        let is_final =
            self.stage(program).is_none() || program.clues.first().is_some_and(|own| !own.brokers.is_empty());
        let is_proven = is_started || (program.homes == [at] && lead == Lead::Names && is_final);
        if !is_proven && let Some(reason) = self.separation(program, at, lead) {
            return Tie::Apart(reason);
        }

        // On `localhost`, each profile may have a broker of its own.
        let has_address = lead == Lead::Names || (lead == Lead::Answers && program.profile.is_none());
        let is_only_one = is_started && started.len() == program.deployments.len();
        if is_home || is_only_one || (has_address && self.is_of_same_program(program, at)) {
            Tie::Close
        } else {
            Tie::Possible
        }
    }

    /// Is the cluster in the program's folder or above, apart from folders such as `deploy` and `scripts`?
    fn is_of_same_program(&self, program: &LimitedProgram, at: ClusterRef) -> bool {
        let Some(mut folder) = self.files(at).next().map(path::parent) else { return false };
        if by_name::is_for_scripts(folder) {
            folder = path::parent(folder);
        }
        let home = by_name::home(folder);
        path::common(home, path::parent(self.sources.name(program.file))).len() == home.len()
    }

    /// Is the program for another stage, profile or module than the cluster?
    fn separation(&mut self, program: &LimitedProgram, at: ClusterRef, lead: Lead) -> Option<ProducerDoubt> {
        let (cluster, own, other) =
            (self.clusters.get(at)?, self.sources.name(program.file), self.files(at).next()?);
        if own == other {
            return None;
        }

        let common = path::common(path::parent(own), path::parent(other)).len();
        let stage = |file: &str| by_name::stage(file.get(common..).unwrap_or(file));
        let own_stage = stage(own).or(program.profile.clone().filter(|name| by_name::is_stage(name)));
        let other_stage = self.files(at).find_map(stage);
        if own_stage.is_some() && other_stage.is_some() && own_stage != other_stage {
            return Some(ProducerDoubt::OtherStage);
        }

        let has_kustomization =
            |folder| self.disk.kind(&path::child(folder, "kustomization.yaml")) == Kind::File;
        let mut own_folders = path::folders_above(own).take_while(|folder| folder.len() > common);
        if lead == Lead::Possible && self.is_of_compose(at) && own_folders.any(has_kustomization) {
            return Some(ProducerDoubt::OtherPlatform);
        }

        let profile = match program.profile.as_deref() {
            Some(name) if keeps_address(name, lead) => None,
            profile => profile.or(own_stage.as_deref()),
        };
        if profile.is_some_and(|name| self.has_name(at, name)) && path::parent(other).len() == common {
            return None;
        }

        // The tests of a repository say nothing about the application.
        let has_test_overlay =
            self.files(at).any(|file| file != other && by_name::is_test(path::file_name(file)));
        if has_test_overlay || self.nodes(at).all(|node| self.model.is_in_workflow(node)) {
            return Some(ProducerDoubt::OtherPart);
        }
        let is_apart = self.unproven.is_one(cluster, path::parent(own), profile, std::iter::empty());
        is_apart.then_some(if profile.is_some() {
            ProducerDoubt::OtherStage
        } else {
            ProducerDoubt::OtherPart
        })
    }
}

/// Compares the clusters with each other. The closest ones count.
fn choose(ties: &[(ClusterRef, Lead, Tie)]) -> Vec<ProducerTarget> {
    let has_close = ties.iter().any(|(.., tie)| *tie == Tie::Close);
    let mut possible = Vec::from_iter(ties.iter().filter(|(.., tie)| *tie == Tie::Possible));
    possible.order_by_key(|(_, lead, _)| std::cmp::Reverse(*lead));
    let possible = Vec::from_iter(possible.into_iter().map(|(at, ..)| *at));
    let is_placed = has_close || !possible.is_empty();

    let mut targets = Vec::new();
    for &(cluster, lead, tie) in ties {
        let reach = match (tie, possible.as_slice()) {
            (Tie::Close, _) => ProducerReach::Likely,
            (Tie::Possible, [_]) if !has_close => ProducerReach::Likely,
            (Tie::Possible, [first, others @ ..]) if !has_close && *first == cluster => {
                ProducerReach::OrOneOf(others.to_vec())
            }
            (Tie::Possible, _) => ProducerReach::Unsure(ProducerDoubt::SeveralClusters),
            (Tie::Apart(ProducerDoubt::OtherAddress | ProducerDoubt::OtherStage), _) if is_placed => continue,
            (Tie::Apart(reason), _) => ProducerReach::Unsure(reason),
        };
        targets.push(ProducerTarget { cluster, reach, is_named: lead == Lead::Names });
    }
    targets
}

/// Those that are nearest to its limit. A profile with an unknown address of its own inherits none.
fn addresses(program: &LimitedProgram, skipped: Range<usize>) -> Vec<Address> {
    let has_profile = program.profile.is_some();
    let mut all = program.clues.iter().take(skipped.start).chain(program.clues.iter().skip(skipped.end));
    let nearest = all.find(|clues| !clues.brokers.is_empty() || (has_profile && clues.names_brokers));
    distinct(nearest.into_iter().flat_map(|clues| &clues.brokers).cloned())
}

/// Whether the limit is in a profile that names its `brokers` itself. On `localhost`, only the port may be wrong.
fn is_profile_for_own_brokers(program: &LimitedProgram, brokers: &[Address]) -> bool {
    let names_brokers = program.clues.first().is_some_and(|own| !own.brokers.is_empty());
    program.profile.is_some()
        && names_brokers
        && !brokers.iter().any(|(host, _)| address::stays_on_machine(host))
}

/// Does the address mean the same with this profile? In `staging`, `localhost` is another machine.
fn keeps_address(profile: &str, lead: Lead) -> bool {
    let names_place = |word: &str| {
        by_name::is_stage(word) || by_name::is_outside_compose(word) || by_name::is_for_tests(word)
    };
    let is_plain = !profile.starts_with('!');
    is_plain
        && (lead == Lead::Names
            || (lead == Lead::Answers && !profile.split(['-', '_', ',', ' ']).any(names_place)))
}

fn lead(model: &Model, node: &Node, (host, port): &Address) -> Lead {
    if !address::is_loopback(host) && !address::is_docker_host(host) {
        let is_container = model.process_of(node).is_some_and(|process| process.is_called(host))
            && may_listen_on(node, *port)
            && !advertises_localhost(node, *port);
        let is_named = model.claims(node, host) || is_behind_service(model, node, host) || is_container;
        return if is_named { Lead::Names } else { Lead::Against };
    }

    // `kubectl port-forward` may use any port.
    if model.is_pod(node) {
        return Lead::Possible;
    }
    if model.is_machine_port(node, *port) {
        let is_here = advertises_localhost(node, *port) || !has_own_machine(node);
        return if is_here { Lead::Answers } else { Lead::Possible };
    }
    // `docker exec` uses the ports inside the container.
    if may_listen_on(node, *port) { Lead::Possible } else { Lead::Against }
}

fn may_listen_on(node: &Node, port: u16) -> bool {
    node.broker_listeners().is_none_or(|all| all.iter().any(|own| own.port() == Some(port)))
}
