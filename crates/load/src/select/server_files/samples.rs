//! Kafka's samples, which stay in `config/` beside the file that was edited.

use super::servers::{FileVerdict, ServerFile, ServerFiles, is_declared, missing_voters};
use crate::select::discover::FoundFiles;
use crate::shared::prelude::*;
use crate::shared::properties::same_node;
use kraftlint_knowledge::image::samples::{is_sample, is_sample_with_own_data, of_client};

pub(super) const UNUSED: &str = "one of Kafka's samples, which nothing uses";

/// The port of a broker without `listeners`.
const DEFAULT_PORT: u16 = 9092;

pub(super) fn decide(servers: &mut ServerFiles) {
    servers.decide(verdict);
    servers.decide(with_own_data);
}

/// The whole sets of samples that are kept below the folder of a container, and that none of them reads.
pub(super) fn sets_beside_containers<'s>(model: &Model, unread: &[&'s ServerFile]) -> Vec<&'s ServerFile> {
    let containers = model.nodes.iter().filter(|node| node.process.is_some() && node.id().is_some());
    let with_container: HashSet<&str> = containers.map(|node| node.folder.as_str()).collect();
    let mut by_folder = Groups::default();
    unread.iter().for_each(|file| by_folder.add(config_folder(file), *file));

    let is_unused = |file: &&ServerFile| is_sample(&file.node.settings) && !file.is_known_to_run();
    let mut samples = Vec::new();
    for (folder, files) in by_folder {
        let is_near = path::upwards(folder).take(2).any(|above| with_container.contains(above));
        if is_near && files.len() > 2 && files.iter().all(is_unused) {
            samples.extend(files);
        }
    }
    samples
}

/// The samples for clients that lie beside the file of a server, and that no file near them names.
pub(super) fn of_clients(reader: &mut Reader<'_>, found: &FoundFiles, servers: &ServerFiles) -> Vec<FileId> {
    let folders: HashSet<&str> = servers.all.iter().map(config_folder).collect();
    let mut users: HashMap<&str, HashSet<&str>> = HashMap::default();

    let mut samples = Vec::new();
    for (Candidate { path, .. }, file) in &found.files {
        let name = path::file_name(path);
        let Some(lines) = of_client(name) else { continue };
        if !folders.contains(path::parent(path)) || is_declared(reader, found, path, *file) {
            continue;
        }
        let parsed = reader.parse(*file);
        let own = parsed.properties.iter().map(|line| (line.key.as_str(), line.value.as_str().trim()));
        if distinct(own) != distinct(lines) {
            continue;
        }

        let used_in = users.entry(name).or_insert_with(|| {
            let naming = found.files.iter().filter(|(_, other)| reader.says(*other, &[name]));
            naming.map(|(other, _)| path::parent(path::parent(&other.path))).collect()
        });
        if !path::folders_above(path).any(|folder| used_in.contains(folder)) {
            reader.log.note(path, false, UNUSED);
            samples.push(*file);
        }
    }
    samples
}

fn verdict(servers: &ServerFiles, sample: &ServerFile) -> Option<FileVerdict> {
    if sample.is_compose || !is_sample(&sample.node.settings) || sample.is_known_to_run() {
        return None;
    }

    let folder = config_folder(sample);
    let beside = servers.below(folder).filter(|other| !other.is_compose && config_folder(other) == folder);
    let (samples, mut running): (Vec<&ServerFile>, Vec<&ServerFile>) =
        beside.partition(|other| is_sample(&other.node.settings));
    if running.is_empty() {
        return None;
    }

    // On a single machine, people run the sample of one role with edited files for the other.
    let is_for_sample = |edited: &&ServerFile| {
        !edited.node.says_where_it_is() && same_node::share_quorum(&edited.node, &sample.node)
    };
    let is_expected = sample.suspicion.is_none() && running.iter().any(is_for_sample);

    let is_chosen =
        |other: &&ServerFile| other.is_known_to_run() || matches!(other.verdict, FileVerdict::Needed { .. });
    running.extend(samples.into_iter().filter(is_chosen));
    if is_expected && !running.iter().any(|other| clash(&sample.node, &other.node)) {
        return Some(FileVerdict::Needed {
            why: "is one of Kafka's samples, but matches the edited files next to it",
            is_assumed: false,
        });
    }

    Some(FileVerdict::SetAside {
        what: "one of Kafka's samples, next to an edited file".to_owned(),
        is_guess: false,
    })
}

/// People replace `/tmp` in all of Kafka's files at once, and then write files of their own beside them.
fn with_own_data(servers: &ServerFiles, sample: &ServerFile) -> Option<FileVerdict> {
    let is_open =
        matches!(sample.verdict, FileVerdict::Runs) && !sample.is_compose && !sample.is_known_to_run();
    if !is_open || !is_sample_with_own_data(&sample.node.settings) {
        return None;
    }

    let folder = config_folder(sample);
    let mut edited = Vec::from_iter(servers.below(folder).filter(|other| config_folder(other) == folder));
    edited
        .retain(|other| other.runs() && !other.is_compose && !is_sample_with_own_data(&other.node.settings));
    let is_whole = |file: &ServerFile| {
        file.node.quorum_list().is_some() && missing_voters(&file.node, &edited).is_empty()
    };
    let controller = edited.iter().find(|file| file.node.is_controller() && is_whole(file))?;

    // With the same controller, it may be one more broker, and a repeated id would be a fault.
    let has_same_quorum = same_node::coordinator(&sample.node) == same_node::coordinator(&controller.node);
    let has_original_name = by_name::KAFKA_SAMPLES.contains(&path::file_name(&sample.path));
    let is_replaced = has_original_name && clash(&sample.node, &controller.node);
    if has_same_quorum && !is_replaced || !edited.iter().any(|file| file.node.is_broker()) {
        return None;
    }
    let what = "one of Kafka's samples with another data directory, next to a complete cluster".to_owned();
    Some(FileVerdict::SetAside { what, is_guess: false })
}

/// Kafka 3 has some of its samples in `config/`, and the others in `config/kraft/`.
fn config_folder(server: &ServerFile) -> &str {
    let folder = server.folder();
    if path::file_name(folder) == "kraft" { path::parent(folder) } else { folder }
}

/// Has the other node taken the place of the sample?
fn clash(sample: &Node, other: &Node) -> bool {
    let ports = |node: &Node| same_node::ports(node).unwrap_or_else(|| vec![DEFAULT_PORT]);
    let taken = ports(other);

    // The samples list a single controller.
    let has_other_quorum =
        other.is_controller() && same_node::coordinator(sample) != same_node::coordinator(other);
    // A broker with the id of its controller is a fault, and no replacement.
    let has_its_id = sample.id() == other.id() && (other.is_controller() || !sample.is_controller());
    has_its_id || has_other_quorum || ports(sample).iter().any(|port| taken.contains(port))
}
