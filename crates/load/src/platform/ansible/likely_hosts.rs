//! Guesses the hosts of the play for Kafka if the files do not name them, because its `hosts` is a variable or there is no inventory.
//!
//! The play is tried on all hosts. Those for which a node id is set individually are taken to be its hosts.
//! A missing inventory is first replaced with one that has the hosts in `host_vars`.

use super::inventory::{ALL_GROUP, Inventory, LikelyHosts};
use super::repository::{AnsibleRepository, PlaybookGoal};
use super::run::{PlaybookRun, TaskContext};
use super::setup::HostSetup;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::{self, mentions_kafka_or_kraft};
use kraftlint_model::{UnreadDeployment, UnreadKind};
use kraftlint_reading::budget::Budget;
use kraftlint_reading::jinja::TracedText;

/// The keys, and the suffixes of the environment variables, that set the id of a node.
pub(super) const NODE_ID_KEYS: [&str; 4] = ["node.id", "broker.id", "_NODE_ID", "_BROKER_ID"];

/// A host to which a playbook gives a node id.
struct HostWithId {
    host: usize,
    /// The locations in the user's files from which the lines with the id were rendered.
    id_sources: Vec<Span>,
}

/// Returns a copy of `inventory` with the likely hosts of the play for Kafka, or `None` if no guess is needed or possible.
///
/// `playbooks` are those that are evaluated. `nearby_playbooks` also has the ones that they import.
pub(super) fn guess_hosts(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    playbooks: &[&str],
    nearby_playbooks: &[&str],
    budget: &Budget,
) -> Option<Inventory> {
    let play = only_play_for_kafka(repository, nearby_playbooks)?;
    // If the play already gives hosts an id, the variable in `hosts: "{{ target }}"` has a value.
    let needs_guess = inventory.is_missing
        || (play.pattern.contains("{{")
            && find_hosts_with_id(repository, inventory, playbooks, budget).is_empty());
    if !needs_guess {
        return None;
    }

    let trial = with_likely_hosts(inventory, &play, &inventory.groups.get(ALL_GROUP)?.hosts, budget)?;
    let candidates = find_hosts_with_id(repository, &trial, playbooks, budget);
    let mut hosts = hosts_with_individual_id(&repository.reader.sources, &trial, &candidates);
    // If no id comes from a value of the host itself, as with an id made from its name, the names of the groups decide.
    if hosts.is_empty() && !inventory.is_missing {
        let is_in_kafka_group =
            |host: &usize| trial.group_names(*host).iter().any(|name| mentions_kafka_or_kraft(name.as_str()));
        hosts = candidates.iter().map(|candidate| candidate.host).filter(is_in_kafka_group).collect();
    }

    // With groups such as `kafka_east` and `kafka_west`, the variable may choose among several clusters.
    let clusters = distinct(hosts.iter().map(|host| cluster_words(&trial, *host)));
    if clusters.len() != 1 {
        return None;
    }
    with_likely_hosts(inventory, &play, &hosts, budget)
}

/// Records that the hosts of `inventory` were guessed, if they were: as an assumption for the nodes in `folder`, and as an unread play.
pub(super) fn report_guess(reader: &mut Reader<'_>, inventory: &Inventory, folder: &str) {
    let Some(likely) = &inventory.likely_hosts else { return };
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
    let kind = UnreadKind::NotRendered { input_kind: "play", reason: reason.to_owned(), inputs: Vec::new() };
    reader.log.unread.push(UnreadDeployment { span: likely.place, kind });
}

/// Returns each folder that contains a `host_vars`, with the host names in it. The location of a name is the start of its file.
pub(super) fn hosts_in_host_vars<'c>(
    files: impl Iterator<Item = &'c (Candidate, FileId)>,
) -> Vec<(&'c str, Vec<TracedText>)> {
    let mut hosts_by_folder = Groups::default();
    for (candidate, file) in files {
        // The entry of a host is a file such as `host_vars/kafka1.yml`, or a folder such as `host_vars/kafka1`.
        let is_host_entry = |entry: &&str| path::file_name(path::parent(entry)) == "host_vars";
        let Some(entry) = path::upwards(&candidate.path).find(is_host_entry) else { continue };
        if candidate.role != Role::Yaml || by_name::is_sample(path::file_name(entry)) {
            continue;
        }

        let name = path::file_name(entry).trim_end_matches(".yml").trim_end_matches(".yaml");
        hosts_by_folder.add(path::parent(path::parent(entry)), TracedText::new(name, Span::new(*file, 0..0)));
    }
    Vec::from_iter(hosts_by_folder)
}

/// Returns a substitute for the missing inventory in `folder`, which has all `host_names` in `group`.
pub(super) fn substitute_inventory(
    folder: &str,
    group: &str,
    host_names: &[TracedText],
    budget: &Budget,
) -> Option<Inventory> {
    let place = host_names.first()?.place();
    let mut inventory = Inventory::new(vec![place.file], place);
    inventory.folders.push(folder.to_owned());
    inventory.is_missing = true;

    let group = inventory.add_group(&TracedText::new(group, place), budget)?;
    for name in host_names {
        inventory.add_hosts(group, name, &[], budget)?;
    }
    inventory.finish(budget)
}

/// Returns the `hosts` pattern that all plays for Kafka share. If they have several, it is unknown which host gets which play.
fn only_play_for_kafka(
    repository: &mut AnsibleRepository<'_, '_>,
    playbooks: &[&str],
) -> Option<LikelyHosts> {
    let mut playbooks = playbooks.to_vec();
    playbooks.retain(|playbook| repository.playbook_may_set_up(PlaybookGoal::Server, playbook));

    let mut plays = plays_for_kafka(repository, &playbooks)?;
    let play = plays.pop()?;
    // The pattern is empty if `hosts` is not a string.
    (plays.is_empty() && !play.pattern.is_empty()).then_some(play)
}

/// Returns the distinct `hosts` patterns of the plays for Kafka, each without hosts. Each of the `playbooks` has or imports such a play.
///
/// Returns `None` if one of the patterns has no location, as when `hosts` is a list.
pub(super) fn plays_for_kafka(
    repository: &mut AnsibleRepository<'_, '_>,
    playbooks: &[&str],
) -> Option<Vec<LikelyHosts>> {
    let mut kafka_plays: Vec<LikelyHosts> = Vec::new();
    for playbook in playbooks {
        let plays = repository.read_yaml(playbook);
        for play in plays.as_list() {
            let Some(pattern) = play.get("hosts") else { continue };
            let is_for_kafka = plays.as_list().len() == 1
                || repository.play_may_set_up(PlaybookGoal::Server, play, playbook);
            if is_for_kafka && kafka_plays.iter().all(|earlier| earlier.pattern != pattern.raw_text()) {
                kafka_plays.push(LikelyHosts {
                    pattern: pattern.raw_text().to_owned(),
                    place: pattern.place()?,
                    hosts: Vec::new(),
                });
            }
        }
    }
    Some(kafka_plays)
}

/// Returns a copy of `inventory` in which `play` runs on `hosts`. A missing inventory is rebuilt with only these hosts.
fn with_likely_hosts(
    inventory: &Inventory,
    play: &LikelyHosts,
    hosts: &[usize],
    budget: &Budget,
) -> Option<Inventory> {
    let (mut copy, hosts) = if inventory.is_missing {
        // The hosts are put into the group that the play names, so that its `group_vars` apply and templates can loop over it.
        let names =
            Vec::from_iter(hosts.iter().filter_map(|host| Some(inventory.hosts.get(*host)?.name.clone())));
        (
            substitute_inventory(inventory.folders.first()?, &play.pattern, &names, budget)?,
            Vec::from_iter(0..names.len()),
        )
    } else {
        (inventory.clone(), hosts.to_vec())
    };
    copy.likely_hosts = Some(LikelyHosts { hosts, ..play.clone() });
    Some(copy)
}

/// Evaluates the `playbooks` until one of them gives any host a node id, and returns the hosts to which it does.
fn find_hosts_with_id(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    playbooks: &[&str],
    budget: &Budget,
) -> Vec<HostWithId> {
    for playbook in playbooks {
        let Some(mut run) = PlaybookRun::new(repository, inventory, path::parent(playbook), budget) else {
            break;
        };
        run.run_playbook(playbook, &TaskContext::default());

        let mut hosts = Vec::new();
        for (host, setup) in run.setups.iter().enumerate() {
            let id_sources = id_sources(setup);
            if !id_sources.is_empty() {
                hosts.push(HostWithId { host, id_sources });
            }
        }
        if !hosts.is_empty() {
            return hosts;
        }
    }
    Vec::new()
}

/// Returns the locations in the user's files from which the lines with a node id on a host were rendered.
fn id_sources(setup: &HostSetup) -> Vec<Span> {
    let mut places = Vec::new();
    for rendered in setup.files.iter().filter_map(|file| file.contents.as_ref()) {
        for line in kafka_signs::lines(rendered.text.as_str().as_bytes()) {
            if contains_any(line.text, &NODE_ID_KEYS) {
                places.extend(rendered.text.slice(line.range_of(line.text)).source_places());
            }
        }
    }
    distinct(places)
}

/// Returns the `candidates` whose id comes from a value in the inventory or in `host_vars` that no other host uses.
fn hosts_with_individual_id(
    sources: &Sources,
    inventory: &Inventory,
    candidates: &[HostWithId],
) -> Vec<usize> {
    let mut use_counts: HashMap<Span, usize> = HashMap::default();
    for place in candidates.iter().flat_map(|candidate| &candidate.id_sources) {
        *use_counts.entry(*place).or_default() += 1;
    }
    // An id that is derived from the host name proves nothing, because every host has a name.
    for host in &inventory.hosts {
        use_counts.remove(&host.name.place());
    }

    let is_individual = |place: &Span| {
        use_counts.get(place) == Some(&1)
            && (inventory.files.contains(&place.file) || sources.name(place.file).contains("host_vars/"))
    };
    let hosts = candidates.iter().filter(|candidate| candidate.id_sources.iter().any(is_individual));
    hosts.map(|candidate| candidate.host).collect()
}

/// Returns the sorted words in the group names of `host` that may identify a cluster, such as `east` for `kafka_brokers_east`.
fn cluster_words(inventory: &Inventory, host: usize) -> Vec<&str> {
    let is_generic =
        |word: &str| matches!(word.trim_end_matches('s'), "broker" | "controller" | "kafka" | "kraft");
    let words = inventory.group_names(host).into_iter().flat_map(|name| name.as_str().split(['_', '-']));
    let mut words = distinct(words.filter(|word| !is_generic(word)));
    words.order();
    words
}
