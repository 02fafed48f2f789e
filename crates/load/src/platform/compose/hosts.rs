//! Projects that each have only a part of a cluster: an overlay for each host, or a host with more ways to start than its peers.

use std::collections::BTreeSet;

use super::stages::{self, SharedProjectFiles};
use super::{StartedProject, nodes};
use crate::platform::copies;
use crate::shared::prelude::*;
use kraftlint_model::compose::stage::{Stage, StageKind};
use kraftlint_model::{DeploymentRef, Host};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::compose::{ComposeProject, StartEvidence, stage_in};

/// Where the nodes of a project are in their cluster.
struct Seat {
    ids: BTreeSet<String>,
    /// The entries of their voter lists.
    voters: BTreeSet<String>,
    /// The hosts among these that they advertise.
    addresses: BTreeSet<String>,
    /// Some of the voters are in other projects.
    is_partial: bool,
}

impl Seat {
    fn of(project: &ComposeProject) -> Seat {
        let entries =
            |ends| nodes::values(project, ends).flat_map(|list| list.as_str().split(',')).map(str::trim);
        let host =
            |entry: &str| address::host_of(entry.rsplit(['@', '/']).next().unwrap_or(entry)).to_owned();

        let voters: BTreeSet<String> = entries(&nodes::VOTERS).map(str::to_owned).collect();
        let hosts: BTreeSet<String> = voters.iter().map(|entry| host(entry)).collect();
        let names: HashSet<&str> = nodes::of(project).flat_map(|node| node.names()).collect();
        let is_elsewhere = |host: &String| !address::stays_on_machine(host) && !names.contains(host.as_str());
        // A machine has at most a controller and a broker, unless it has the whole cluster.
        let is_partial = hosts.iter().any(is_elsewhere) && nodes::of(project).count() < hosts.len().max(3);

        let addresses = entries(&nodes::ADVERTISED).map(host).filter(|own| hosts.contains(own)).collect();
        Seat { ids: entries(&nodes::IDS).map(str::to_owned).collect(), voters, addresses, is_partial }
    }

    /// Are these other nodes of the same cluster?
    fn is_beside(&self, other: &Seat) -> bool {
        let differ = |own: &BTreeSet<String>, theirs: &BTreeSet<String>| {
            !own.is_empty() && !theirs.is_empty() && own.is_disjoint(theirs)
        };
        let has_same_address = !self.addresses.is_empty() && self.addresses == other.addresses;
        (self.is_partial || other.is_partial)
            && !self.voters.is_disjoint(&other.voters)
            && (differ(&self.ids, &other.ids) && !has_same_address
                || differ(&self.addresses, &other.addresses))
    }
}

/// One project of a family that may be a host.
struct Member {
    at: usize,
    seat: Seat,
    /// After the file that gives it its id.
    name: String,
    /// After its other files.
    rest: String,
}

/// Makes hosts of the alternatives that have different ids or addresses in one voter list.
pub(super) fn find(sources: &Sources, all: &mut [StartedProject], family: &[usize]) {
    let shared = SharedProjectFiles::of(sources, family.iter().filter_map(|at| all.get(*at)));
    let mut by_stage = Groups::default();
    for one in family.iter().filter_map(|at| member(sources, &shared, *at, all.get(*at)?)) {
        by_stage.add(stage_in(&format!("{}-{}", one.rest, one.name)).unwrap_or_default(), one);
    }

    for (stage, mut group) in by_stage {
        drop_base_of_placeholders(all, &mut group);
        let mut partial = group.iter().filter(|one| one.seat.is_partial);
        if !partial.any(|one| group.iter().any(|other| one.seat.is_beside(&other.seat))) {
            continue;
        }

        let mut taken = HashSet::default();
        for one in &group {
            let Some(started) = all.get_mut(one.at) else { continue };
            // A further way to start the same host.
            let is_again = !taken.insert(one.name.clone());
            let (stage, name) = match is_again {
                true if !one.rest.is_empty() && one.rest != stage => (&one.rest, one.name.clone()),
                true => (&stage, stages::first_free(vec![one.name.clone()], &mut taken)),
                false => (&stage, one.name.clone()),
            };
            started.host = Some(Host::new(&name, &path::join(&started.project.folder, stage)));
        }
    }
}

fn member(sources: &Sources, shared: &SharedProjectFiles, at: usize, one: &StartedProject) -> Option<Member> {
    let (seat, start) = (Seat::of(&one.project), stages::surest(one));
    if start.basis == StartEvidence::User || one.name.is_some() || seat.voters.is_empty() {
        return None;
    }

    let mut own = shared.own_files(sources, &start);
    let values =
        nodes::values(&one.project, &nodes::IDS).chain(nodes::values(&one.project, &nodes::ADVERTISED));
    let mut places = values.flat_map(|value| value.slice().spans());
    let file =
        places.find_map(|place| own.iter().position(|file| *file == place.file)).map(|at| own.remove(at));

    let word = |file: &FileId| stages::word_for(sources.name(*file), &start.folder);
    let id = seat.ids.first().and_then(|id| id.parse::<u32>().ok());
    let name = file
        .as_ref()
        .map(word)
        .filter(|name| !name.is_empty())
        .unwrap_or_else(|| format!("node{}", id.unwrap_or_default()));
    let of_command = start.routine.iter().filter(|_| !start.variables.is_empty());
    let stage =
        of_command.filter_map(|(file, routine)| stage_in(&format!("{} {routine}", path::file_name(file))));
    Some(Member { at, seat, name, rest: Vec::from_iter(own.iter().map(word).chain(stage)).join("-") })
}

/// A base that is started without an overlay or a variable is only a host if it has a voter's id to itself.
fn drop_base_of_placeholders(all: &[StartedProject], group: &mut Vec<Member>) {
    let size = |one: &Member| {
        all.get(one.at).map(stages::surest).map(|start| (start.has_values(), start.files.len()))
    };
    let Some((position, base)) = group.iter().enumerate().min_by_key(|(_, one)| size(one)) else { return };
    let mut others = group.iter().filter(|one| one.at != base.at);
    if others.clone().any(|one| size(one) == size(base)) {
        return;
    }

    let is_voter = |id: &String| base.seat.voters.iter().any(|entry| entry.starts_with(&format!("{id}@")));
    if !base.seat.ids.iter().any(is_voter) || !others.all(|one| one.seat.is_beside(&base.seat)) {
        group.remove(position);
    }
}

/// A stage of one host runs with the other hosts as they are. So those that lack the stage are read once more for it.
pub(super) fn add_peers(reader: &mut Reader<'_>, all: &mut Vec<StartedProject>) {
    let budget = Budget::default();
    for MissingPeer { at, name, basis, kind } in missing_peers(all, &budget) {
        let Some(peer) = all.get_mut(at) else { continue };
        if !budget.keep(peer.project.services.len() * 4 * copies::BYTES_OF_NODE) {
            continue;
        }
        if peer.stage.is_none() {
            let (title, first) = (stages::title(&reader.sources, &peer.whole()), DeploymentRef::default());
            let (basis, kind) = (peer.starts.basis(), StageKind::Ordinary);
            peer.stage = Some(Stage { name: String::new(), title, own_file: None, first, basis, kind });
            peer.family = at;
        }

        let mut copy = peer.again(reader, peer.whole());
        copy.starts.all.clear();
        copy.earlier = peer.earlier.map(|was| earlier_copy(reader, was, &name).unwrap_or(was));
        (copy.stage, copy.family) =
            (peer.stage.clone().map(|own| Stage { name, basis, kind, ..own }), peer.family);
        all.push(copy);
    }
}

pub(super) fn earlier_copy(
    reader: &Reader<'_>,
    original: DeploymentRef,
    name: &str,
) -> Option<DeploymentRef> {
    let stages = &reader.options.earlier?.model.compose.stages.all;
    let first = stages.get(&original)?.first;
    stages.iter().find(|(_, stage)| stage.first == first && stage.name == name).map(|(at, _)| *at)
}

/// The position of a host, and the stage that it lacks.
struct MissingPeer {
    at: usize,
    name: String,
    basis: StartEvidence,
    kind: StageKind,
}

fn missing_peers(all: &[StartedProject], budget: &Budget) -> Vec<MissingPeer> {
    if all.iter().all(|one| one.stage.is_none()) {
        return Vec::new();
    }
    let is_open = |one: &StartedProject| one.host.is_none() && one.starts.basis() != StartEvidence::User;
    let members = all.iter().enumerate().filter(|(_, one)| is_open(one));
    let members = Vec::from_iter(members.map(|(at, one)| (at, one, Seat::of(&one.project))));
    let family = |at: usize, one: &StartedProject| if one.stage.is_some() { one.family } else { at };
    let name = |one: &StartedProject| one.stage.as_ref().map(|stage| stage.name.clone()).unwrap_or_default();

    let mut present: HashSet<_> = members.iter().map(|(at, one, _)| (family(*at, one), name(one))).collect();
    let mut missing = Vec::new();
    for (at, one, seat) in members.iter().filter(|(.., seat)| seat.is_partial && budget.spend(members.len()))
    {
        for (other_at, other, other_seat) in &members {
            let is_near = path::parent(&one.project.folder) == path::parent(&other.project.folder);
            if !is_near || !seat.is_beside(other_seat) {
                continue;
            }
            for (peer_at, peer, needy) in [(*other_at, other, one), (*at, one, other)] {
                if present.insert((family(peer_at, peer), name(needy))) {
                    let kind = needy.stage.as_ref().map(|stage| stage.kind).unwrap_or_default();
                    missing.push(MissingPeer {
                        at: peer_at,
                        name: name(needy),
                        basis: needy.starts.basis(),
                        kind,
                    });
                }
            }
        }
    }
    missing
}
