//! Recognises the sample files that ship with Kafka, which often stay in `config/` next to the file that was edited.
//!
//! If the other files form a complete cluster, a sample is skipped even if its `log.dirs` is different.

use super::servers::{FileVerdict, ServerFile, ServerFiles, missing_voters};
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::image::samples::{client_sample, is_sample, is_sample_with_own_data};

/// How `--show-files` describes an unused sample.
pub(super) const UNUSED_DESCRIPTION: &str = "one of Kafka's samples, which nothing uses";

/// The port of a broker without `listeners`.
const DEFAULT_PORT: u16 = 9092;

/// The fewest samples in one folder that count as Kafka's `config/` directory, kept as a whole.
const MIN_SAMPLE_SET_SIZE: usize = 3;

/// Decides for each sample next to edited files whether it runs with them or is set aside.
pub(super) fn assign_verdicts(servers: &mut ServerFiles) {
    servers.assign_verdicts(unedited_sample_verdict);
    servers.assign_verdicts(changed_data_dir_verdict);
}

/// Returns the verdict on an unedited sample that has edited files next to it, and `None` for any other file.
fn unedited_sample_verdict(servers: &ServerFiles, sample: &ServerFile) -> Option<FileVerdict> {
    if sample.is_compose || !is_sample(&sample.node.settings) || sample.is_known_to_run() {
        return None;
    }

    let folder = config_folder(sample);
    let siblings =
        servers.files_below(folder).filter(|other| !other.is_compose && config_folder(other) == folder);
    let (samples, edited): (Vec<&ServerFile>, Vec<&ServerFile>) =
        siblings.partition(|other| is_sample(&other.node.settings));
    if edited.is_empty() {
        return None;
    }

    let is_in_use =
        |other: &&ServerFile| other.is_known_to_run() || matches!(other.verdict, FileVerdict::Needed { .. });
    let running = Vec::from_iter(edited.iter().copied().chain(samples.into_iter().filter(is_in_use)));
    let is_only_broker = !sample.node.is_controller() && running.iter().all(|other| !other.node.is_broker());

    // On a single machine, people run the sample of one role with edited files for the other.
    let expects_sample = |file: &&ServerFile| {
        let is_local = !file.node.advertises_reachable_address();
        // Any other controller probably has its brokers on other machines, so only a clash of ids is worth reporting.
        let has_same_id = file.node.id() == sample.node.id();
        same_node::share_quorum(&file.node, &sample.node)
            && (is_local || (is_only_broker && has_same_id && !has_broker_elsewhere(servers, file)))
    };
    let is_expected = sample.suspicion.is_none() && edited.iter().any(expects_sample);

    // A controller with the id of its only broker is a mistake to report, not a replacement.
    let is_replacement = |other: &&ServerFile| {
        if is_only_broker {
            cannot_run_with(&sample.node, &other.node)
        } else {
            is_replaced_by(&sample.node, &other.node)
        }
    };
    if is_expected && !running.iter().any(is_replacement) {
        return Some(FileVerdict::Needed {
            reason: "is one of Kafka's samples, but matches the edited files next to it",
            is_assumed: false,
        });
    }

    let description = "one of Kafka's samples, next to an edited file".to_owned();
    Some(FileVerdict::SetAside { description, is_guess: false })
}

/// Sets aside a sample in which only the data directory was changed, if the edited files next to it are a complete cluster.
///
/// People replace `/tmp` in all of Kafka's samples at once, and then write their own files next to them.
fn changed_data_dir_verdict(servers: &ServerFiles, sample: &ServerFile) -> Option<FileVerdict> {
    let is_undecided =
        matches!(sample.verdict, FileVerdict::Runs) && !sample.is_compose && !sample.is_known_to_run();
    if !is_undecided || !is_sample_with_own_data(&sample.node.settings) {
        return None;
    }

    let folder = config_folder(sample);
    let mut edited =
        Vec::from_iter(servers.files_below(folder).filter(|other| config_folder(other) == folder));
    edited
        .retain(|other| other.runs() && !other.is_compose && !is_sample_with_own_data(&other.node.settings));
    let has_all_voters = |file: &ServerFile| {
        file.node.quorum_list().is_some() && missing_voters(&file.node, &edited).is_empty()
    };
    let controller = edited.iter().find(|file| file.node.is_controller() && has_all_voters(file))?;

    // With the same quorum, the sample may be an additional broker, whose repeated id must be reported.
    let has_same_quorum =
        same_node::coordinator_addresses(&sample.node) == same_node::coordinator_addresses(&controller.node);
    let has_original_name = by_name::KAFKA_SAMPLES.contains(&path::file_name(&sample.path));
    let is_replaced = has_original_name && is_replaced_by(&sample.node, &controller.node);
    let may_be_additional_broker = has_same_quorum && !is_replaced;
    if may_be_additional_broker || !edited.iter().any(|file| file.node.is_broker()) {
        return None;
    }

    let description =
        "one of Kafka's samples with another data directory, next to a complete cluster".to_owned();
    Some(FileVerdict::SetAside { description, is_guess: false })
}

/// Returns `true` if a broker in a folder near that of `controller` connects to the controller's address.
fn has_broker_elsewhere(servers: &ServerFiles, controller: &ServerFile) -> bool {
    let address = controller.node.machine_address();
    let grandparent = path::parent(path::parent(config_folder(controller)));
    let brokers = servers.files_below(grandparent).filter(|file| file.node.is_broker());
    let mut voters = brokers.flat_map(|file| file.node.quorum_addresses().unwrap_or_default());
    voters.any(|voter| Some(&*voter.host) == address)
}

/// Returns `true` if `other` has the id or a port of the sample, or is a controller of a different quorum.
fn is_replaced_by(sample: &Node, other: &Node) -> bool {
    // A broker with the id of the sample controller is a mistake to report, not a replacement.
    let takes_over_id = sample.id() == other.id() && (other.is_controller() || !sample.is_controller());
    takes_over_id || cannot_run_with(sample, other)
}

/// Returns `true` if `other` has a port of the sample, or is a controller of a different quorum.
fn cannot_run_with(sample: &Node, other: &Node) -> bool {
    let ports = |node: &Node| same_node::listener_ports(node).unwrap_or_else(|| vec![DEFAULT_PORT]);
    let taken_ports = ports(other);

    // The samples list a single controller, so they cannot run with a controller that has another voter list.
    let has_other_quorum = other.is_controller()
        && same_node::coordinator_addresses(sample) != same_node::coordinator_addresses(other);
    has_other_quorum || ports(sample).iter().any(|port| taken_ports.contains(port))
}

/// Returns the `unmounted` files that form a whole set of unused samples, in a container's folder or directly below it.
pub(super) fn find_sets_near_containers<'s>(
    model: &Model,
    unmounted: &[&'s ServerFile],
) -> Vec<&'s ServerFile> {
    let containers = model.nodes.iter().filter(|node| node.process.is_some() && node.id().is_some());
    let container_folders: HashSet<&str> = containers.map(|node| node.folder.as_str()).collect();
    let mut by_folder = Groups::default();
    for &file in unmounted {
        by_folder.add(config_folder(file), file);
    }

    let is_unused_sample = |file: &&ServerFile| is_sample(&file.node.settings) && !file.is_known_to_run();
    let mut samples = Vec::new();
    for (folder, files) in by_folder {
        let is_near_container = path::upwards(folder).take(2).any(|above| container_folders.contains(above));
        if is_near_container && files.len() >= MIN_SAMPLE_SET_SIZE && files.iter().all(is_unused_sample) {
            samples.extend(files);
        }
    }
    samples
}

/// Returns the unedited client samples next to a server's file that no nearby file mentions, and notes them as skipped.
pub(super) fn skip_client_samples(
    reader: &mut Reader<'_>,
    found: &FoundFiles,
    servers: &ServerFiles,
) -> Vec<FileId> {
    let server_folders: HashSet<&str> = servers.all.iter().map(config_folder).collect();
    let mut mentioning_folders: HashMap<&str, HashSet<&str>> = HashMap::default();

    let mut samples = Vec::new();
    for (Candidate { path, .. }, file) in &found.files {
        let name = path::file_name(path);
        let Some(sample_settings) = client_sample(name) else { continue };
        if !server_folders.contains(path::parent(path)) || found.is_declared(reader, path, *file) {
            continue;
        }
        let parsed = reader.parse_properties(*file);
        let settings = parsed.properties.iter().map(|line| (line.key.as_str(), line.value.as_str().trim()));
        if distinct(settings) != distinct(sample_settings) {
            continue;
        }

        let used_in =
            mentioning_folders.entry(name).or_insert_with(|| folders_mentioning(reader, found, name));
        if !path::folders_above(path).any(|folder| used_in.contains(folder)) {
            reader.log.note(path, false, UNUSED_DESCRIPTION);
            samples.push(*file);
        }
    }
    samples
}

/// Returns the grandparent folder of each file that mentions `name`, so that a script in `bin/` counts for `config/`.
fn folders_mentioning<'f>(reader: &Reader<'_>, found: &'f FoundFiles, name: &str) -> HashSet<&'f str> {
    let mentioning = found.files.iter().filter(|(_, file)| reader.code_contains(*file, &[name]));
    mentioning.map(|(candidate, _)| path::parent(path::parent(&candidate.path))).collect()
}

/// Returns the file's folder, or its parent for `kraft/`: Kafka 3 has samples in both `config/` and `config/kraft/`.
fn config_folder(server: &ServerFile) -> &str {
    let folder = server.folder();
    if path::file_name(folder) == "kraft" { path::parent(folder) } else { folder }
}
