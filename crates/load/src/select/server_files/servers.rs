//! The files that may define a node, each with the settings that are written in it.

use std::ops::Range;

use crate::select::discover::FoundFiles;
use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, same_node, standalone};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::image::variable::without_prefix;
use kraftlint_model::files::selection::ContradictingCopy;
use kraftlint_model::kafka::quorum::ControllerAddress;
use kraftlint_reading::budget::{Budget, beyond};
use kraftlint_reading::compose::{self, ComposeService};
use kraftlint_reading::source::role_of;

/// The steps for comparing two files.
const COMPARISON: usize = 20;

pub(super) enum FileVerdict {
    Runs,
    /// It looks like a sample or a copy, but runs. `why` follows the name of its node.
    Needed {
        why: &'static str,
        is_assumed: bool,
    },
    /// It has the id of another file, but is assumed to be meant for a voter that has none.
    ForMissingVoter,
    /// It may run instead of the file `of`, together with the other files of its `group`.
    Variant {
        of: String,
        group: String,
    },
    /// It repeats a container, and is set aside.
    Copy {
        what: String,
        contradictions: Vec<ContradictingCopy>,
    },
    /// It may be unused. If it runs, it is in the cluster of this container.
    InClusterOf(ProcessRef),
    /// It may be unused. With other such files, it describes a cluster of containers a second time.
    InSecondCluster,
    /// It may be unused, and has only some of the settings of its node.
    Excerpt,
    SetAside {
        what: String,
        is_guess: bool,
    },
}

/// Why the path of a file suggests that it does not run.
pub(super) enum PathSuspicion {
    /// `server (1).properties` beside the file with this name.
    Copy(String),
    /// `server.properties.bak`
    Backup(String),
    /// It is below this folder, such as `backup`.
    Folder(String),
}

pub(super) struct ServerFile {
    pub(super) file: FileId,
    pub(super) path: String,
    /// Its first controller, or else its first node. No image or script has had its say yet.
    pub(super) node: Node,
    /// The other nodes of a compose file.
    further: Vec<Node>,
    pub(super) is_compose: bool,
    pub(super) suspicion: Option<PathSuspicion>,
    /// The user has named it, on the command line or in the settings.
    pub(super) is_declared: bool,
    /// The scripts and units that start or format a node with it.
    pub(super) users: Vec<FileId>,
    pub(super) verdict: FileVerdict,
}

impl ServerFile {
    pub(super) fn folder(&self) -> &str {
        path::parent(&self.path)
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = &Node> {
        std::iter::once(&self.node).chain(&self.further)
    }

    pub(super) fn runs(&self) -> bool {
        matches!(
            self.verdict,
            FileVerdict::Runs
                | FileVerdict::Needed { .. }
                | FileVerdict::ForMissingVoter
                | FileVerdict::Excerpt
        )
    }

    pub(super) fn is_named_like_copy(&self) -> bool {
        matches!(self.suspicion, Some(PathSuspicion::Copy(_)))
    }

    pub(super) fn is_known_to_run(&self) -> bool {
        self.is_declared || !self.users.is_empty()
    }

    /// Has it a node with the id of the other's?
    pub(super) fn has_id_of(&self, other: &ServerFile) -> bool {
        self.nodes().any(|node| node.id() == other.node.id())
    }

    pub(super) fn is_voter(&self, voter: &ControllerAddress<'_>) -> bool {
        let mut controllers = self.nodes().filter(|node| node.is_meant_as_controller());
        controllers.any(|node| if voter.id.is_some() { node.id() == voter.id } else { is_at(node, voter) })
    }
}

/// Do the listeners of the node have the address of this voter?
pub(super) fn is_at(node: &Node, voter: &ControllerAddress<'_>) -> bool {
    let has_host = voter.host == "localhost" || same_node::hosts(node).any(|host| host == voter.host);
    has_host && same_node::ports(node).is_none_or(|ports| ports.contains(&voter.port))
}

/// The voters of `node` that have no file among `files`.
pub(super) fn missing_voters<'n>(node: &'n Node, files: &[&ServerFile]) -> Vec<ControllerAddress<'n>> {
    let mut voters = node.quorum_addresses().unwrap_or_default();
    voters.retain(|voter| !files.iter().any(|file| file.is_voter(voter)));
    voters
}

pub(super) struct ServerFiles {
    /// Sorted by path.
    pub(super) all: Vec<ServerFile>,
    budget: Budget,
    pub(super) left_out: Vec<InputGap>,
}

impl ServerFiles {
    pub(super) fn read(reader: &mut Reader<'_>, found: &FoundFiles) -> ServerFiles {
        let near_copy = near_compose_copies(reader, found);

        let mut all = Vec::new();
        for (Candidate { path, role, .. }, file) in &found.files {
            let mut nodes = match role {
                Role::Properties => Vec::from_iter(of_properties(reader, path, *file)),
                Role::Yaml if path::folders_above(path).any(|folder| near_copy.contains(folder)) => {
                    of_compose(reader, path, *file)
                }
                _ => continue,
            };
            if nodes.is_empty() {
                continue;
            }

            let first = nodes.iter().position(Node::is_meant_as_controller).unwrap_or(0);
            all.push(ServerFile {
                file: *file,
                path: path.clone(),
                node: nodes.remove(first),
                further: nodes,
                is_compose: *role == Role::Yaml,
                suspicion: suspicion(reader, found, path),
                is_declared: is_declared(reader, found, path, *file),
                users: Vec::new(),
                verdict: FileVerdict::Runs,
            });
        }
        ServerFiles { all, budget: Budget::default(), left_out: Vec::new() }
    }

    pub(super) fn at(&self, path: &str) -> Option<&ServerFile> {
        self.all.get(self.all.binary_search_by(|server| server.path.as_str().cmp(path)).ok()?)
    }

    /// The positions of the files in `folder` and below it.
    pub(super) fn range(&self, folder: &str) -> Range<usize> {
        let prefix =
            if folder.is_empty() || folder.ends_with('/') { folder.to_owned() } else { format!("{folder}/") };
        let start = self.all.partition_point(|server| server.path < prefix);
        start..self.all.partition_point(|server| server.path < prefix || server.path.starts_with(&prefix))
    }

    /// The files in `folder` and below it.
    pub(super) fn below(&self, folder: &str) -> impl Iterator<Item = &ServerFile> {
        self.all.get(self.range(folder)).unwrap_or_default().iter().take_while(|_| self.may_compare())
    }

    /// Pays for one comparison. Only [`ServerFiles::decide`] may ask, because it reports the limit.
    pub(super) fn may_compare(&self) -> bool {
        self.budget.spend(COMPARISON)
    }

    /// Gives each file in turn its verdict, if `judge` has one. It sees the verdicts on the files before.
    pub(super) fn decide(&mut self, judge: impl Fn(&ServerFiles, &ServerFile) -> Option<FileVerdict>) {
        for at in 0..self.all.len() {
            let outcome = self.budget.part(|| judge(self, self.all.get(at)?));
            match (outcome, self.all.get_mut(at)) {
                (Ok((Some(verdict), _)), Some(server)) => server.verdict = verdict,
                (Err(limit), Some(server)) => {
                    let what = "this file was not compared with the others to see whether it is in use";
                    self.left_out.push(beyond(limit, server.node.anchor, what));
                }
                _ => {}
            }
        }
    }
}

/// Compose files are many, and slow to read twice. They only matter below these folders, near one that may be a copy or a variant.
fn near_compose_copies(reader: &Reader<'_>, found: &FoundFiles) -> HashSet<String> {
    let mut folders = HashSet::default();
    for (Candidate { path, .. }, file) in
        found.files.iter().filter(|(candidate, _)| candidate.role == Role::Yaml)
    {
        let text = reader.sources.file(*file).bytes();
        let folder = match &suspicion(reader, found, path) {
            Some(PathSuspicion::Folder(folder)) => path::parent(folder).to_owned(),
            Some(_) => path::parent(path::parent(path)).to_owned(),
            None if may_be_variant_for_one_host(path::file_name(path), text) => path::parent(path).to_owned(),
            None => continue,
        };
        if kafka_signs::may_be_compose_with_node(text) {
            folders.insert(folder);
        }
    }
    folders
}

/// Most variants have a whole cluster, and so stay apart anyway. This one has more voters than ids.
fn may_be_variant_for_one_host(name: &str, text: &[u8]) -> bool {
    let is_for_numbered_host = || by_name::number(name).is_some() && by_name::variant(name).is_empty();
    if compose::is_default_file(name) || !has_any(text, &["_QUORUM_VOTERS"]) || is_for_numbered_host() {
        return false;
    }
    let ids = kafka_signs::lines(text).filter(|line| line.text.contains("_NODE_ID")).count();
    kafka_signs::lines(text).any(|line| line.text.matches('@').count() > ids)
}

pub(super) fn is_declared(reader: &Reader<'_>, found: &FoundFiles, path: &str, file: FileId) -> bool {
    let mut of_clusters = reader.options.clusters.iter().flat_map(|cluster| &cluster.paths);
    found.named.contains(&file) || of_clusters.any(|declared| declared == path)
}

fn suspicion(reader: &Reader<'_>, found: &FoundFiles, file: &str) -> Option<PathSuspicion> {
    suspect_name(found, file).or_else(|| suspect_folder(reader, file))
}

pub(super) fn suspect_name(found: &FoundFiles, file: &str) -> Option<PathSuspicion> {
    let copy = by_name::copy(file)?;
    let has_original = found.files.binary_search_by(|(other, _)| other.path.cmp(&copy.original)).is_ok();
    let has_usual_extension = matches!(role_of(file), Some(Role::Properties | Role::Yaml));

    let original = path::file_name(&copy.original).to_owned();
    if copy.is_backup && (has_original || !has_usual_extension) {
        return Some(PathSuspicion::Backup(original));
    }
    // `compose.yml.prod` is no more a copy than `compose.prod.yml`.
    let is_for_stage =
        by_name::split_at_suffix(file).is_some_and(|(_, suffix)| by_name::stage(suffix).is_some());
    (has_original && !is_for_stage).then_some(PathSuspicion::Copy(original))
}

fn suspect_folder(reader: &Reader<'_>, file: &str) -> Option<PathSuspicion> {
    let depth = reader.names.below_root(file).matches('/').count();
    let mut folders = path::folders_above(file).take(depth);
    let is_suspect = |name: &str| by_name::is_of_backup(name) || by_name::original_of_copy(name).is_some();
    let folder = folders.find(|folder| is_suspect(path::file_name(folder)))?;
    Some(PathSuspicion::Folder(folder.to_owned()))
}

fn of_properties(reader: &mut Reader<'_>, name: &str, file: FileId) -> Option<Node> {
    if !reader.mentions(file, &["node.id", "broker.id", "log.dirs", "controller."]) {
        return None;
    }
    let parsed = reader.parse(file);
    let is_server = matches!(owner::of(name, &parsed), Some(owner::PropertyFileOwner::Server));
    is_server.then(|| standalone::node(file, name, path::parent(name), &parsed, VersionSet::all(), false))
}

fn of_compose(reader: &mut Reader<'_>, name: &str, file: FileId) -> Vec<Node> {
    if !kafka_signs::may_be_compose_with_node(reader.sources.file(file).bytes()) {
        return Vec::new();
    }
    let (folder, options) = (path::parent(name), reader.options.compose);
    let project = compose::project(reader.files, &mut reader.sources, options, folder, &[file], &[]);

    let own = project.services.iter().filter(|service| service.file == file);
    own.map(|service| of_service(service, folder)).filter(|node| node.id().is_some()).collect()
}

/// The keys that are compared here have the same variables in all images, apart from the prefix.
fn of_service(service: &ComposeService, folder: &str) -> Node {
    let mut node = Node::new(service.name.as_str(), service.name.span(), folder, VersionSet::all());
    for Variable { name, value, .. } in service.environment.iter() {
        let Some((rest, value)) = without_prefix(name.as_str()).zip(value.clone()) else { continue };
        let key = rest.to_ascii_lowercase().replace('_', ".");
        node.settings.set(Setting::new(name.clone(), value, SettingOrigin::Environment).for_key(key));
    }
    node
}
