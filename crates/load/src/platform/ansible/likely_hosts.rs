//! The hosts of a play for Kafka, where the files do not name them: `hosts` is a variable, or the inventory is not here.
//!
//! The play is tried on all hosts. Those that bring a node id of their own are meant.

use super::inventory::{ALL, Inventory, LikelyHosts};
use super::repository::{AnsibleRepository, PlaybookGoal};
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, says_kafka};
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::TracedText;

pub(super) const ID_KEYS: [&str; 4] = ["node.id", "broker.id", "_NODE_ID", "_BROKER_ID"];

/// The hosts that each folder `host_vars` names, by the folder above it. Each name has its place in its file.
pub(super) fn in_host_vars<'c>(
    files: impl Iterator<Item = &'c (Candidate, FileId)>,
) -> Vec<(&'c str, Vec<TracedText>)> {
    let mut folders = Groups::default();
    for (candidate, file) in files {
        let is_of_host = |own: &&str| path::file_name(path::parent(own)) == "host_vars";
        let Some(own) = path::upwards(&candidate.path).find(is_of_host) else { continue };
        let name = path::file_name(own).trim_end_matches(".yml").trim_end_matches(".yaml");
        if candidate.role == Role::Yaml && !by_name::is_sample(path::file_name(own)) {
            folders.add(path::parent(path::parent(own)), TracedText::new(name, Span::new(*file, 0..0)));
        }
    }
    Vec::from_iter(folders)
}

/// An inventory in `folder` with these hosts in one group.
pub(super) fn stand_in(
    folder: &str,
    group: &str,
    names: &[TracedText],
    budget: &Budget,
) -> Option<Inventory> {
    let place = names.first()?.place();
    let mut inventory = Inventory::new(vec![place.file], place);
    inventory.folders.push(folder.to_owned());
    inventory.is_missing = true;

    let group = inventory.add_group(&TracedText::new(group, place), budget)?;
    for name in names {
        inventory.add_hosts(group, name, &[], budget)?;
    }
    inventory.finish(budget)
}

/// The inventory with the likely hosts of the play. `None` if it needs no guess, or allows none.
/// `playbooks` are those that are followed, and `near` also has those that they import.
pub(super) fn choose(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    playbooks: &[&str],
    near: &[&str],
    budget: &Budget,
) -> Option<Inventory> {
    let play = only_play(repository, near)?;
    if !inventory.is_missing {
        // The variable may have a value.
        let is_open =
            play.pattern.contains("{{") && id_sources(repository, inventory, playbooks, budget).is_empty();
        if !is_open {
            return None;
        }
    }

    let trial = with_hosts(inventory, &play, &inventory.groups.get(ALL)?.hosts, budget)?;
    let ids = id_sources(repository, &trial, playbooks, budget);
    let mut hosts = with_own_id(&repository.reader.sources, &trial, &ids);
    if hosts.is_empty() && !inventory.is_missing {
        let is_for_kafka =
            |host: &usize| trial.group_names(*host).iter().any(|name| says_kafka(name.as_str()));
        hosts = ids.iter().map(|(host, _)| *host).filter(is_for_kafka).collect();
    }

    // The variable may choose among several clusters.
    if distinct(hosts.iter().map(|host| groups_without_roles(&trial, *host))).len() != 1 {
        return None;
    }
    with_hosts(inventory, &play, &hosts, budget)
}

/// Names the guess, for the findings about the nodes in `folder` and as a gap.
pub(super) fn report(reader: &mut Reader<'_>, inventory: &Inventory, folder: &str) {
    let Some(likely) = &inventory.likely else { return };
    let (reason, assumption) = if inventory.unlisted.is_some() {
        (
            "no inventory lists them",
            "kraftlint assumes that the play runs on several hosts, and that their inventory overrides none of these values.",
        )
    } else if inventory.is_missing {
        (
            "there is no inventory",
            "There is no inventory, so kraftlint assumes that Ansible deploys this to the hosts that have a node id in host_vars.",
        )
    } else {
        (
            "they depend on a variable",
            "kraftlint assumes that the variable in the play's `hosts` refers to these hosts.",
        )
    };

    reader.assumed.inventories.insert(folder.to_owned(), assumption);
    let form = UnreadKind::NotRendered { what: "play", reason: reason.to_owned(), inputs: Vec::new() };
    reader.log.unread.push(UnreadDeployment { span: likely.place, form });
}

/// The `hosts` that all plays for Kafka have. With several, it is unknown which host gets which.
fn only_play(repository: &mut AnsibleRepository<'_, '_>, playbooks: &[&str]) -> Option<LikelyHosts> {
    let mut playbooks = playbooks.to_vec();
    playbooks
        .retain(|playbook| repository.leads_to(PlaybookGoal::Server, playbook, path::parent(playbook), 0));
    let mut plays = plays_for_kafka(repository, &playbooks)?;
    plays.pop().filter(|play| plays.is_empty() && !play.pattern.is_empty())
}

/// The different `hosts` of the plays for Kafka. Each of the `playbooks` has or imports such a play.
pub(super) fn plays_for_kafka(
    repository: &mut AnsibleRepository<'_, '_>,
    playbooks: &[&str],
) -> Option<Vec<LikelyHosts>> {
    let mut found: Vec<LikelyHosts> = Vec::new();
    for playbook in playbooks {
        let plays = repository.value(playbook);
        for play in plays.listed() {
            let Some(hosts) = play.get("hosts") else { continue };
            if plays.listed().len() > 1 && !repository.play_leads_to(PlaybookGoal::Server, play, playbook) {
                continue;
            }
            if found.iter().all(|known| known.pattern != hosts.source()) {
                found.push(LikelyHosts {
                    pattern: hosts.source().to_owned(),
                    place: hosts.place()?,
                    hosts: Vec::new(),
                });
            }
        }
    }
    Some(found)
}

fn with_hosts(
    inventory: &Inventory,
    play: &LikelyHosts,
    hosts: &[usize],
    budget: &Budget,
) -> Option<Inventory> {
    let (mut chosen, mut hosts) = (inventory.clone(), hosts.to_vec());
    if inventory.is_missing {
        // The play names their group, which has variables and over which templates loop.
        let names =
            Vec::from_iter(hosts.iter().filter_map(|host| Some(inventory.hosts.get(*host)?.name.clone())));
        chosen = stand_in(inventory.folders.first()?, &play.pattern, &names, budget)?;
        hosts = Vec::from_iter(0..names.len());
    }
    chosen.likely = Some(LikelyHosts { hosts, ..play.clone() });
    Some(chosen)
}

/// The hosts to which the first such playbook gives a node id, each with the places that its line is made of.
fn id_sources(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    playbooks: &[&str],
    budget: &Budget,
) -> Vec<(usize, Vec<Span>)> {
    for playbook in playbooks {
        let Some(mut run) = PlaybookRun::new(repository, inventory, path::parent(playbook), budget) else {
            break;
        };
        run.playbook(playbook, &TaskContext::default());

        let mut found = Vec::from_iter(run.setups.iter().map(id_lines).enumerate());
        found.retain(|(_, places)| !places.is_empty());
        if !found.is_empty() {
            return found;
        }
    }
    Vec::new()
}

fn id_lines(setup: &HostSetup) -> Vec<Span> {
    let mut places = Vec::new();
    for filled in setup.files.iter().filter_map(|file| file.contents.as_ref()) {
        for line in kafka_signs::lines(filled.text.as_str().as_bytes()) {
            if contains_any(line.text, &ID_KEYS) {
                places.extend(filled.text.slice(line.place(line.text)).sources());
            }
        }
    }
    distinct(places)
}

/// The hosts whose id is written for them alone, in the inventory or in `host_vars`.
fn with_own_id(sources: &Sources, inventory: &Inventory, ids: &[(usize, Vec<Span>)]) -> Vec<usize> {
    let mut uses: HashMap<Span, usize> = HashMap::default();
    for place in ids.iter().flat_map(|(_, places)| places) {
        *uses.entry(*place).or_default() += 1;
    }
    // Any host has a name that an id could be made of.
    for host in &inventory.hosts {
        uses.remove(&host.name.place());
    }

    let is_own = |place: &Span| {
        uses.get(place) == Some(&1)
            && (inventory.files.contains(&place.file) || sources.name(place.file).contains("host_vars/"))
    };
    ids.iter().filter(|(_, places)| places.iter().any(is_own)).map(|(host, _)| *host).collect()
}

/// Its groups, without the words that only tell the brokers of a cluster from its controllers.
fn groups_without_roles(inventory: &Inventory, host: usize) -> Vec<&str> {
    let is_role =
        |word: &str| matches!(word.trim_end_matches('s'), "broker" | "controller" | "kafka" | "kraft");
    let words = inventory.group_names(host).into_iter().flat_map(|name| name.as_str().split(['_', '-']));
    let mut words = distinct(words.filter(|word| !is_role(word)));
    words.order();
    words
}
