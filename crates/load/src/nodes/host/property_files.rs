//! Works out what each property file is for, and adds the node, client, topic or formatted directory that it defines to the model.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::{client_files, log_dirs, login_files, placeholder_fillers, topic_files};
use crate::shared::files::setup_folders::SetupReach;
use crate::shared::prelude::*;
use crate::shared::programs::framework::{self, ApplicationProfile};
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::properties::standalone;
use kraftlint_model::{ClientKind, MetaProperties, PropertyFile, PropertyFileKind};

/// The nodes in containers, by the property files that they mount.
type NodesByMountedFile = BTreeMap<FileId, NodeRef>;

/// The results that can only be added to the model once all property files are read.
#[derive(Default)]
struct Deferred {
    metas: Vec<MetaProperties>,
    applications: Vec<ApplicationProfile>,
    credential_files: Vec<FileId>,
}

/// Reads every property file and adds to the model what it configures.
pub(super) fn read(reader: &mut Reader<'_>, model: &mut Model, candidates: &[(Candidate, FileId)]) {
    let mounted: NodesByMountedFile = model
        .nodes
        .iter()
        .flat_map(|node| node.mounted_files.iter().map(|file| (*file, node.node_ref)))
        .collect();
    let files = select_files(reader, model, candidates, &mounted);
    let filled_in = placeholder_fillers::find_reach(reader, model, candidates, &files);

    let mut deferred = Deferred::default();
    for file in files {
        match mounted.get(&file) {
            Some(node) => {
                let parsed = reader.parse_properties(file);
                record_server_file(reader, model, file, parsed, *node);
            }
            None => read_unmounted(reader, model, file, &filled_in, &mut deferred),
        }
    }

    for file in login_files::select_standalone(reader, model, candidates, deferred.credential_files) {
        let parsed = reader.parse_properties(file);
        client_files::add_client_file(reader, model, file, ClientKind::Admin, &parsed);
    }
    framework::add_yaml_applications(reader, model, candidates, &mut deferred.applications);
    client_files::add_applications(reader, model, &deferred.applications);
    log_dirs::assign(reader, model, deferred.metas);
}

/// Returns the property files to read, sorted by path.
///
/// A file that a container gets but its image ignores is skipped, unless the user names it or a script may start Kafka with it.
fn select_files(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    mounted: &NodesByMountedFile,
) -> Vec<FileId> {
    let ignored_by_images: HashSet<&str> = model
        .nodes
        .iter()
        .filter_map(|node| model.ignored_properties_mount(node)?.source_in_project())
        .collect();

    let mut files: Vec<FileId> = mounted.keys().copied().collect();
    for (candidate, file) in candidates {
        if candidate.role != Role::Properties || mounted.contains_key(file) {
            continue;
        }
        let is_unused = ignored_by_images.contains(candidate.path.as_str())
            && !candidate.named
            && !may_be_started_by_script(reader, candidates, &candidate.path);
        if is_unused {
            reader.log.note(&candidate.path, false, "in a container whose image does not read it");
        } else {
            files.push(*file);
        }
    }
    files.order_by(|a, b| reader.sources.name(*a).cmp(reader.sources.name(*b)));
    files
}

/// Returns `true` if a script mentions both `kafka-server-start` and the file name of `config`.
fn may_be_started_by_script(reader: &Reader<'_>, candidates: &[(Candidate, FileId)], config: &str) -> bool {
    candidates.iter().any(|(candidate, file)| {
        candidate.role == Role::Script
            && reader.script_mentions(*file, &["kafka-server-start"])
            && reader.script_mentions(*file, &[path::file_name(config)])
    })
}

/// Reads a property file that no node mounts, whose purpose therefore follows from its name and keys.
fn read_unmounted(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    filled_in: &SetupReach,
    deferred: &mut Deferred,
) {
    let path = reader.sources.name(file).to_owned();
    let parsed = reader.parse_properties(file);
    match owner::detect_owner(&path, &parsed) {
        Some(PropertyFileOwner::Server) => {
            let node = model.add_node(build_node(reader, file, &parsed, filled_in));
            record_server_file(reader, model, file, parsed, node);
        }
        Some(owner @ (PropertyFileOwner::Client(_) | PropertyFileOwner::Program(_))) => {
            deferred.applications.extend(client_files::add(reader, model, file, owner, &parsed));
        }
        Some(PropertyFileOwner::Topic) => topic_files::add(reader, model, file, &parsed),
        Some(PropertyFileOwner::Template) => {
            reader.log.note(&path, false, "a template: another tool decides which of its lines apply");
        }
        Some(PropertyFileOwner::Directory) => {
            deferred.metas.push(standalone::read_meta_properties(file, path::parent(&path), &parsed));
            reader.log.note(&path, true, "meta.properties of a formatted directory");
            let kind = PropertyFileKind::Meta;
            model.property_files.push(PropertyFile {
                file,
                properties: parsed,
                kind,
                node: None,
                client: None,
            });
        }
        None => {
            reader.log.note(&path, false, "no settings of a Kafka server or client");
            if login_files::is_credential_file(&parsed) {
                deferred.credential_files.push(file);
            }
        }
    }
}

/// Builds the node of a server property file. `filled_in` covers the files whose placeholders a script or deployment may replace.
fn build_node(reader: &Reader<'_>, file: FileId, parsed: &Properties, filled_in: &SetupReach) -> Node {
    let path = reader.sources.name(file);
    let relative_path = reader.names.below_root(path);
    // A build or a test may also replace the placeholders in its resources, and the user those in a pasted text.
    let is_used_verbatim = !filled_in.covers(path)
        && !reader.options.partial_input.files.contains_key(path)
        && !relative_path.contains("/resources/")
        && !by_name::is_for_tests(relative_path);

    let name = reader.names.name_for_file(path);
    let versions = reader.options_of_file(file).default_versions();
    let mut node =
        standalone::build_node(file, &name, path::parent(path), parsed, versions, is_used_verbatim);
    if reader.assumed.perhaps_mounted.contains(path) {
        let why = "a container may get it from its host, and add settings from variables";
        node.settings_gap.get_or_insert_with(|| InputGap::new(node.anchor, GapCause::Elsewhere, why));
    }
    node
}

/// Records that `file` is the server property file of `node`.
fn record_server_file(
    reader: &mut Reader<'_>,
    model: &mut Model,
    file: FileId,
    parsed: Arc<Properties>,
    node: NodeRef,
) {
    reader.log.note(reader.sources.name(file), true, "server properties");
    model.property_files.push(PropertyFile::of_node(file, parsed, node));
}
