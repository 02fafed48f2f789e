//! Ansible: a playbook says which hosts of an inventory get which files and containers, and each of them becomes a node.
//!
//! Each inventory is a deployment of its own. Nothing is run: what only a run knows is a hole.

// Values and hosts.
mod batches;
mod config;
mod data;
mod followed;
mod ini;
pub(crate) mod inventories;
mod inventory;
mod inventory_folders;
mod patterns;
mod rehearsal;
mod variables;
mod words;

// What a playbook does to each host.
mod deliveries;
mod facts;
mod flow;
mod handlers;
mod marks;
mod modules;
mod plays;
mod progress;
mod regroup;
mod repository;
mod restarts;
mod results;
mod roles;
mod run;
mod setup;
mod task;
mod written;
mod written_ports;

// What that means for Kafka.
mod beside;
mod confluent;
mod confluent_archive;
mod confluent_clients;
mod confluent_release;
mod confluent_variables;
pub(crate) mod containers;
mod first_ids;
mod likely_hosts;
mod nodes;
mod programs;
mod removals;
mod rendered;
mod slips;
mod units;
mod unknown_filter;
mod unlisted_hosts;

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::machines::TemplatedMachines;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use crate::shared::yaml::yaml_mistakes;
use beside::PlaybookResult;
use inventory::Inventory;
use kraftlint_model::deployments::template_mistakes::{TemplateMistake, TemplateMistakes};
use kraftlint_model::{Host, Variant, VariantKind};
use kraftlint_reading::budget::Budget;
use repository::{AnsibleRepository, PlaybookGoal};
use run::{PlaybookRun, TaskContext};

const PLAYS: &str = "Ansible plays, tasks or variables";

const ROLES: [&str; 2] = ["broker", "controller"];

/// What was read of Ansible.
#[derive(Default)]
pub(crate) struct AnsibleResults {
    pub(crate) machines: TemplatedMachines,
    /// The files that gave nodes, with what each of them is.
    pub(crate) used: HashMap<FileId, &'static str>,
    /// The inventories that gave none.
    pub(crate) unused: Vec<Span>,
    /// The others, by name.
    pub(crate) variants: BTreeMap<String, Variant>,
}

/// Follows the playbooks for Kafka.
pub(crate) fn read(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> AnsibleResults {
    let mut applied = with_inventories(reader, candidates);
    // An inventory may have been stopped by a mistake or a limit.
    let is_explained =
        !applied.variants.is_empty() && applied.unused.is_empty() || !reader.log.left_out.is_empty();
    if applied.machines.servers().next().is_none() && !is_explained {
        without_inventory(reader, candidates, &mut applied);
    }
    applied
}

/// Follows those of each folder with one host for each play.
fn without_inventory(
    reader: &mut Reader<'_>,
    candidates: &[(Candidate, FileId)],
    applied: &mut AnsibleResults,
) {
    let yaml = candidates
        .iter()
        .filter(|(one, _)| one.role == Role::Yaml && !is_for_tests(reader.names.below_root(&one.path)));
    let (playbooks, mut roles): (Vec<_>, Vec<_>) = yaml.partition(|(_, file)| is_playbook(reader, *file));
    roles.retain(|(one, _)| unlisted_hosts::role_of(&one.path).is_some());
    if playbooks.is_empty() && roles.is_empty() {
        return;
    }
    let Some(expected) = unlisted_hosts::expected(reader) else { return };
    let script = beside::firewall_scripts(reader, candidates).first().copied();

    let mut repository = AnsibleRepository::new(reader);
    let paths = playbooks.iter().map(|(one, _)| one.path.as_str());
    let (mut for_kafka, mut others): (Vec<_>, Vec<_>) =
        paths.partition(|file| repository.leads_to(PlaybookGoal::Server, file, path::parent(file), 0));
    others = first_playbooks(&mut repository, PlaybookGoal::Surroundings, &others);
    roles.retain(|_| for_kafka.is_empty());
    for_kafka.retain(|playbook| !confluent::owns(&mut repository, playbook));
    let for_roles = Vec::from_iter(
        roles.iter().filter_map(|(one, _)| unlisted_hosts::add_playbook(&mut repository, &one.path)),
    );

    let mut folders = Groups::default();
    let first = first_playbooks(&mut repository, PlaybookGoal::Server, &for_kafka);
    for playbook in first.into_iter().chain(for_roles.iter().map(String::as_str)) {
        folders.add(path::parent(playbook), playbook);
    }
    for_kafka.extend(for_roles.iter().map(String::as_str));

    // If it runs out, the templates are checked without their tasks, and KL903 says so.
    let budget = Budget::for_guesses();
    for (folder, own) in folders {
        let near = Vec::from_iter(for_kafka.iter().copied().filter(|file| path::is_below(file, folder)));
        let outcome = budget.part(|| {
            let inventory = unlisted_hosts::inventory(&mut repository, folder, &near, &expected, &budget)?;
            let all = [own.as_slice(), &others].concat();
            Some((play(&mut repository, &inventory, folder, &all, &budget, None), inventory))
        });
        if let Ok((Some((results, inventory)), _)) = outcome {
            apply_to_unlisted(repository.reader, results, &inventory, folder, script, applied);
        }
    }
}

/// Takes the nodes of hosts that no inventory lists. The `script` may change their firewalls.
fn apply_to_unlisted(
    reader: &mut Reader<'_>,
    mut results: Vec<PlaybookResult>,
    inventory: &Inventory,
    folder: &str,
    script: Option<Span>,
    applied: &mut AnsibleResults,
) {
    unlisted_hosts::keep_telling(&mut results);
    let (mut machines, inputs) = apply(&reader.sources, &mut results, inventory, applied);
    if machines.servers().next().is_none() {
        return;
    }
    likely_hosts::report(reader, inventory, folder);
    beside::add_firewalls(&mut machines, &results, script);
    machines.unlisted.extend(results.iter().flat_map(|played| &played.hosts).map(|host| host.folder.clone()));
    applied.machines.append(machines);

    let variant = Variant::new(VariantKind::Inventory, folder, inventory.place.file, distinct(inputs));
    applied.variants.insert(folder.to_owned(), variant);
}

/// Follows them with each inventory that belongs to them.
fn with_inventories(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> AnsibleResults {
    let mut found = inventories::find(reader, candidates);
    let mut applied =
        AnsibleResults { unused: found.iter().map(|one| one.sign).collect(), ..AnsibleResults::default() };
    let names = reader.names;
    let is_real = |file: &str| !is_for_tests(names.below_root(file));
    found.retain(|one| {
        is_real(reader.sources.name(one.sign.file))
            && !kraftlint_reading::jinja::is_template(reader.sources.name(one.sign.file))
    });
    let mut host_vars = Vec::new();
    if found.is_empty() {
        host_vars = likely_hosts::in_host_vars(
            candidates.iter().filter(|(one, _)| one.path.contains("host_vars/") && is_real(&one.path)),
        );
        if host_vars.is_empty() {
            return applied;
        }
    }
    let playbooks = candidates
        .iter()
        .filter(|(c, file)| c.role == Role::Yaml && is_real(&c.path) && is_playbook(reader, *file));
    let playbooks = Vec::from_iter(playbooks.map(|(candidate, _)| candidate.path.as_str()));
    let mut repository = AnsibleRepository::new(reader);
    let mut for_kafka = first_playbooks(&mut repository, PlaybookGoal::Server, &playbooks);
    found.retain(|one| {
        !for_kafka.is_empty() || repository.reader.mentions(one.sign.file, &[confluent::CONTROLLERS])
    });

    for_kafka.retain(|playbook| !confluent::owns(&mut repository, playbook));

    if found.is_empty() && (host_vars.is_empty() || for_kafka.is_empty()) {
        return applied;
    }

    for (_, file) in candidates.iter().filter(|(candidate, _)| is_real(&candidate.path)) {
        if repository.reader.mentions(*file, &["ansible-playbook"]) {
            let code = repository.reader.code(*file);
            repository.extra_variables.extend(config::extra_variables(code.as_str().as_bytes()));
        }
    }

    let mut others = first_playbooks(&mut repository, PlaybookGoal::Surroundings, &playbooks);
    others.retain(|playbook| {
        !repository.leads_to(PlaybookGoal::Server, playbook, path::parent(playbook), 0)
            && !confluent::owns(&mut repository, playbook)
    });
    let firewall_scripts = beside::firewall_scripts(repository.reader, candidates);

    let mut all = inventory_folders::read(&mut repository, &found);
    // If it runs out, the templates are checked without hosts, and KL903 says so.
    let for_guesses = Budget::for_guesses();
    all.extend(
        host_vars
            .iter()
            .filter_map(|(folder, names)| likely_hosts::stand_in(folder, "all", names, &for_guesses)),
    );
    let (budget, mut folders) = (Budget::shared_by(all.len()), HashSet::default());
    // The other playbooks must not cost an inventory its nodes.
    let for_others = Budget::shared_by(all.len());
    // If it runs out, only the cluster ids stay unknown.
    let for_rehearsals = Budget::shared_by(all.len());
    let mut stopped = HashSet::default();
    for inventory in all {
        let Some(file) = inventory.files.first().map(|file| repository.reader.sources.name(*file).to_owned())
        else {
            continue;
        };
        let folder = Some(folder_of(&inventory, &file)).filter(|folder| folders.insert(folder.clone()));
        // In a repository with several projects, it belongs to the one with the nearest playbook.
        let nearness = |playbook: &&str| path::common(path::parent(playbook), &file).len();
        let nearest = playbooks.iter().map(nearness).max();
        let [own, others, near] = [&for_kafka, &others, &playbooks].map(|all| {
            Vec::from_iter(all.iter().copied().filter(|playbook| Some(nearness(playbook)) == nearest))
        });
        let inventory = match for_guesses
            .part(|| likely_hosts::choose(&mut repository, &inventory, &own, &near, &for_guesses))
        {
            Ok((Some(with_hosts), _)) => with_hosts,
            _ if inventory.is_missing => continue,
            _ => inventory,
        };
        let folder = folder.as_ref().unwrap_or(&file);
        let mut slips = Vec::new();
        let outcome =
            budget.part(|| follow(&mut repository, &inventory, folder, &own, &near, &budget, &mut slips));
        if report(repository.reader, Some(folder.clone()), slips) {
            stopped.extend(inventory.files.iter().copied());
        }
        repository.reader.log.left_out.extend(inventories::left_out(&outcome, inventory.place));
        let Ok(((kind, mut results), _)) = outcome else { continue };
        if matches!(kind, VariantKind::Inventory) {
            _ = for_rehearsals
                .part(|| rehearse(&mut repository, &inventory, &own, &mut results, &for_rehearsals));
        }
        let (mut machines, mut inputs) =
            apply(&repository.reader.sources, &mut results, &inventory, &mut applied);
        if machines.servers().next().is_none()
            && let Some(unread) = unknown_filter::find(&repository.reader.sources, &results)
        {
            repository.reader.log.unread.push(unread);
            stopped.extend(inventory.files.iter().copied());
        }

        if machines.servers().next().is_some() {
            likely_hosts::report(repository.reader, &inventory, folder);
            let sources = &repository.reader.sources;
            let mut doubt = firewall_scripts
                .iter()
                .copied()
                .find(|place| Some(nearness(&sources.name(place.file))) >= nearest);
            match for_others.part(|| play(&mut repository, &inventory, folder, &others, &for_others, None)) {
                Ok((more, _)) => results.extend(more),
                Err(limit) => {
                    let why = format!("some playbooks for this Ansible inventory were not checked: {limit}");
                    repository.reader.log.left_out.push(InputGap::new(
                        inventory.place,
                        GapCause::OverLimit,
                        why,
                    ));
                    doubt = Some(inventory.place);
                }
            }
            beside::add_firewalls(&mut machines, &results, doubt);
            inputs.extend(add_programs(repository.reader, results, &mut machines, folder, &mut applied));
        }
        inputs.order();
        inputs.dedup();
        applied.machines.append(machines);
        applied.variants.insert(folder.clone(), Variant::new(kind, folder, inventory.place.file, inputs));
    }

    for one in &found {
        let file = one.sign.file;
        if applied.used.contains_key(&file) || slips::files::is_for_kafka(reader, one, found.len() == 1) {
            let slips = slips::files::of_inventory(reader, one);
            stopped.extend(report(reader, None, slips).then_some(file));
        }
    }
    applied.unused.retain(|sign| !applied.used.contains_key(&sign.file) && !stopped.contains(&sign.file));
    applied
}

/// Logs the slips. Returns true if Ansible stops at one, which then explains why hosts have no nodes.
fn report(reader: &mut Reader<'_>, inventory: Option<String>, mut all: Vec<TemplateMistake>) -> bool {
    let mut places = HashSet::default();
    all.retain(|slip| places.insert(slip.span));
    slips::files::hide_secrets(&mut reader.sources, &all);

    let is_refused = all.iter().any(TemplateMistake::is_refused);
    reader.log.slips.push(TemplateMistakes { program: "Ansible", inventory, all });
    is_refused
}

/// Is it for the tests of a role? A folder `test` outside of roles is a stage.
fn is_for_tests(file: &str) -> bool {
    let has = |name: &str| path::parent(file).split('/').any(|folder| folder == name);
    has("molecule") || has("tests") || has("roles") && has("test")
}

/// The same for a file of any kind: other projects have a folder `tests` too.
pub(crate) fn is_test_of_role(reader: &Reader<'_>, file: &str) -> bool {
    let is_beside = |folder: &str, name: &str| {
        reader.files.kind(&path::child(path::parent(folder), name)) != Kind::Missing
    };
    let mut folders = path::folders_above(file).take_while(|folder| folder.len() > reader.names.root.len());
    folders.any(|folder| match path::file_name(folder) {
        "molecule" => true,
        "test" | "tests" if is_beside(folder, "tasks") => true,
        name => name == "tests" && is_beside(folder, "roles"),
    })
}

/// A list of plays.
fn is_playbook(reader: &Reader<'_>, file: FileId) -> bool {
    let is_play = |tree: &YamlTree, entry| {
        tree.entries(entry)
            .iter()
            .filter_map(|part| tree.str(part.key))
            .any(|key| key == "hosts" || key.ends_with("import_playbook"))
    };
    (inventories::has_key_for_hosts(reader, file) || reader.mentions(file, &["import_playbook"])) && {
        let tree = reader.yaml(file);
        tree.documents()
            .first()
            .is_some_and(|root| tree.items(*root).iter().any(|entry| is_play(&tree, *entry)))
            || is_broken_playbook(&tree)
    }
}

/// It breaks before its first `hosts`.
fn is_broken_playbook(tree: &YamlTree) -> bool {
    let mut lines = tree.source().lines().filter(|line| !line.trim_start().starts_with('#'));
    tree.documents().first().is_some_and(|root| tree.is_sequence(*root))
        && yaml_mistakes::syntax_error(tree).is_some()
        && lines.any(|line| line.find("hosts:").is_some_and(|column| column <= 4))
}

/// The playbooks for Kafka that no other one imports. Those whose name says that they set it up come first.
fn first_playbooks<'p>(
    repository: &mut AnsibleRepository<'_, '_>,
    goal: PlaybookGoal,
    all: &[&'p str],
) -> Vec<&'p str> {
    let mut found = all.to_vec();
    found.retain(|file| repository.leads_to(goal, file, path::parent(file), 0));
    let mut imported = HashSet::default();
    for file in &found {
        imported.extend(
            repository
                .value(file)
                .listed()
                .iter()
                .filter_map(|entry| plays::imported(entry, file))
                .filter(|other| other != file),
        );
    }
    found.retain(|file| !imported.contains(*file));
    let says = |file: &str, words: &[&str]| {
        path::file_name(file).split(['.', '-', '_']).any(|word| words.contains(&word))
    };
    found.order_by_key(|file| {
        let is_for_later =
            says(file, &["upgrade", "update", "restart", "remove", "uninstall", "rm", "scale", "rollback"]);
        (
            is_for_later,
            !says(file, &["site", "main", "deploy", "install", "setup", "playbook"]),
            !kafka_signs::says_kafka(file),
            file.len(),
        )
    });
    found
}

/// The folder that stands for an inventory: its own if the name of its file says nothing, as in `live/hosts.ini`, or else `live`
/// for `live.ini`.
fn folder_of(inventory: &Inventory, file: &str) -> String {
    if inventory.is_missing
        && let Some(folder) = inventory.folders.first()
    {
        return folder.clone();
    }

    let name = path::file_name(file);
    match name.rsplit_once('.').map_or(name, |(stem, _)| stem) {
        stem if inventory.files.len() > 1 || matches!(stem, "hosts" | "inventory" | "") => {
            path::parent(file).to_owned()
        }
        stem => path::child(path::parent(file), stem),
    }
}

/// Follows each of the playbooks with an inventory. Their mistakes are only looked for with `slips`.
fn play(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    folder: &str,
    playbooks: &[&str],
    budget: &Budget,
    mut slips: Option<&mut Vec<TemplateMistake>>,
) -> Vec<PlaybookResult> {
    let mut results: Vec<PlaybookResult> = Vec::new();
    for playbook in playbooks {
        repository.used.clear();
        let Some(mut run) = PlaybookRun::new(repository, inventory, path::parent(playbook), budget) else {
            break;
        };
        let hosts = hosts(&run, folder);
        run.playbook(playbook, &TaskContext::default());
        if let Some(slips) = &mut slips {
            slips.extend(slips::played::find(&mut run));
        }
        let mut setups = std::mem::take(&mut run.setups);
        let each = hosts.iter().zip(&mut setups).map_while(|(host, setup)| {
            let mut found =
                budget.spend(setup.steps()).then(|| nodes::read(repository.reader, host, setup))?;
            found.deliveries.push((host.folder.clone(), std::mem::take(&mut setup.deliveries)));
            found.outcomes.push((host.folder.clone(), std::mem::take(&mut setup.outcomes)));
            budget.keep(found.bytes()).then_some(found)
        });
        let each = each.collect();
        results.push(PlaybookResult {
            hosts,
            each,
            setups,
            files: std::mem::take(&mut repository.used),
            gives_nodes: false,
        });
    }
    results
}

/// The same, and cp-ansible if they give no node. Any of the `callers` may run it.
fn follow(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    folder: &str,
    playbooks: &[&str],
    callers: &[&str],
    budget: &Budget,
    slips: &mut Vec<TemplateMistake>,
) -> (VariantKind, Vec<PlaybookResult>) {
    let mut results = play(repository, inventory, folder, playbooks, budget, Some(slips));
    if confluent::is_for(inventory)
        && results.iter().flat_map(|played| &played.each).all(|one| one.servers().next().is_none())
    {
        let home = inventory
            .files
            .first()
            .map_or("", |file| path::parent(repository.reader.sources.name(*file)))
            .to_owned();
        let given =
            Vec::from_iter(callers.iter().flat_map(|one| confluent::variables_of_caller(repository, one)));
        repository.used.clear();
        let Some(mut run) = PlaybookRun::new(repository, inventory, &home, budget) else {
            return (VariantKind::CpAnsible, results);
        };
        let hosts = hosts(&run, folder);
        slips.extend(slips::played::find(&mut run));
        run.world.hosts.iter_mut().for_each(|host| host.written.extend_from_slice(&given));
        let each = vec![confluent::read(&mut run, &hosts)];
        results.push(PlaybookResult {
            each,
            files: std::mem::take(&mut repository.used),
            ..PlaybookResult::default()
        });
        return (VariantKind::CpAnsible, results);
    }
    (VariantKind::Inventory, results)
}

/// Rehearses the playbooks that leave a cluster id unknown.
fn rehearse(
    repository: &mut AnsibleRepository<'_, '_>,
    inventory: &Inventory,
    playbooks: &[&str],
    results: &mut [PlaybookResult],
    budget: &Budget,
) {
    for (playbook, PlaybookResult { each, .. }) in playbooks.iter().zip(results) {
        if each.iter().any(first_ids::are_needed)
            && let Some(run) = PlaybookRun::new(repository, inventory, path::parent(playbook), budget)
        {
            first_ids::add(run, playbook, each);
        }
    }
}

/// Takes the nodes of an inventory. If several playbooks give a host the same kind of node, the one with the
/// most nodes counts. Also returns the files that gave them.
fn apply(
    sources: &Sources,
    results: &mut [PlaybookResult],
    inventory: &Inventory,
    applied: &mut AnsibleResults,
) -> (TemplatedMachines, Vec<FileId>) {
    let mut found = TemplatedMachines::default();
    let mut inputs = inventory.files.clone();
    results.order_by_key(|played| Reverse(played.each.iter().flat_map(TemplatedMachines::servers).count()));
    let mut taken: HashSet<(usize, &str)> = HashSet::default();
    for PlaybookResult { each, files, gives_nodes, .. } in results {
        for (host, machines) in each.iter_mut().enumerate() {
            let has =
                |role: &str| machines.servers().any(|own| own.contains(role) || !contains_any(own, &ROLES));
            let roles = Vec::from_iter(ROLES.into_iter().filter(|role| has(role)).map(|role| (host, role)));
            if !roles.is_empty() && !roles.iter().any(|role| taken.contains(role)) {
                taken.extend(roles);
                inputs.extend(machines.templates(sources));
                found.append(std::mem::take(machines));
                *gives_nodes = true;
            }
        }
        if *gives_nodes {
            inputs.extend(files.iter());
            applied.used.extend(files.iter().map(|file| (*file, PLAYS)));
            applied.used.extend(inventory.files.iter().map(|file| (*file, "an Ansible inventory")));
        }
    }
    (found, inputs)
}

/// Adds the clients and tools of an inventory to its nodes. Returns the files that gave them.
fn add_programs(
    reader: &mut Reader<'_>,
    results: Vec<PlaybookResult>,
    machines: &mut TemplatedMachines,
    folder: &str,
    applied: &mut AnsibleResults,
) -> HashSet<FileId> {
    let programs = beside::programs(reader, results, machines, folder);
    machines.append(programs.found);

    for file in &programs.sources {
        // The settings of a server in it are still unread.
        if kafka_signs::server_settings(reader.sources.file(*file).bytes()).is_none() {
            applied.used.entry(*file).or_insert(PLAYS);
        }
    }
    programs.sources
}

/// The hosts of the inventory, for the model. Several may be names of one machine.
fn hosts(run: &PlaybookRun<'_, '_, '_>, folder: &str) -> Vec<Arc<Host>> {
    let inventory = &run.world.inventory;
    let mut machines: HashMap<[String; 2], String> = HashMap::default();
    let host = |(number, own): (usize, &inventory::InventoryHost)| {
        let [address, port] = run.evaluate(number, &TaskContext::default(), |evaluator| {
            ["ansible_host", "ansible_port"]
                .map(|name| evaluator.variable(name).text(own.name.place()).as_str().to_owned())
        });
        let mut host = Host::new(own.name.as_str(), folder);
        // Others may be the end of a tunnel, or a placeholder.
        if address::is_ip(&address) && !address::is_loopback(&address) && !address::is_wildcard(&address) {
            host.machine
                .clone_from(machines.entry([address.clone(), port]).or_insert_with(|| host.folder.clone()));
            host.address = Some(address);
        }
        Arc::new(Host {
            place: Some(own.name.place()),
            groups: inventory.group_names(number).iter().map(|name| name.as_str().to_owned()).collect(),
            ..host
        })
    };
    inventory.hosts.iter().enumerate().map(host).collect()
}
