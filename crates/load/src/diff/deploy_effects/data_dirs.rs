//! Works out the paths under which a command sees a node's data directories, and whether it deletes one of them.

use crate::shared::prelude::*;
use kraftlint_knowledge::script::harm;
use kraftlint_model::diff::deploy_effects::DataErasure;
use kraftlint_model::storage::disks::{DataDir, Disk};
use kraftlint_model::storage::mounts::is_at_or_below;
use kraftlint_reading::text::HOLE;

/// A persistent data directory that a command can reach.
pub(super) struct VisibleDataDir<'m> {
    /// The path as the command sees it.
    path: String,
    /// The path as Kafka sees it, which differs if another container mounts the volume elsewhere.
    kafka_path: &'m str,
}

impl VisibleDataDir<'_> {
    /// Returns `true` if an absolute path or glob pattern may refer to the directory, to one above it, or to a file in it.
    pub(super) fn may_overlap(&self, pattern: &str) -> bool {
        let literal_prefix = pattern.split(['*', '?', '[', '{']).next().unwrap_or_default();
        self.path.starts_with(literal_prefix) || is_at_or_below(literal_prefix, &self.path)
    }
}

/// Returns the persistent `dirs` for which `path_for_command` returns a path.
pub(super) fn visible_dirs<'m>(
    dirs: &[DataDir<'m>],
    path_for_command: impl Fn(&DataDir<'_>) -> Option<String>,
) -> Vec<VisibleDataDir<'m>> {
    let mut visible = Vec::new();
    for dir in dirs.iter().filter(|dir| dir.is_persistent()) {
        if let Some(path) = path_for_command(dir) {
            visible.push(VisibleDataDir { path, kafka_path: dir.path });
        }
    }
    visible
}

/// Returns the node's data directories as a command on its host sees them.
pub(super) fn visible_on_host<'m>(model: &'m Model, node: &'m Node) -> Vec<VisibleDataDir<'m>> {
    visible_dirs(&model.data_dirs(node), |dir| (dir.disk == Disk::Machine).then(|| dir.path_on_disk.clone()))
}

/// Returns the `dirs` as a command in Kafka's own container sees them.
pub(super) fn visible_in_kafka_container<'m>(dirs: &[DataDir<'m>]) -> Vec<VisibleDataDir<'m>> {
    visible_dirs(dirs, |dir| Some(dir.path.to_owned()))
}

/// Returns the path of `dir` in an init container of the `kafka` process, or `None` if that container does not mount it.
pub(super) fn path_in_init_container(kafka: &Process, init: &Process, dir: &DataDir<'_>) -> Option<String> {
    let mount = dir.mount?;
    let (_, volume) = kafka.shared_volumes.iter().find(|(target, _)| target == mount.path())?;
    let path_in_volume = path::join(volume, dir.below_mount());

    let mut init_mounts =
        init.shared_volumes.iter().map(|(target, folder)| (target, folder.trim_end_matches('/')));
    let (target, folder) = init_mounts.find(|(_, folder)| is_at_or_below(&path_in_volume, folder))?;
    Some(format!("{target}{}", path_in_volume.strip_prefix(folder)?))
}

/// Returns the path of `dir` in another service, or `None` if that service has no writable mount of the same volume or host folder.
pub(super) fn path_in_other_service(service: &Process, dir: &DataDir<'_>) -> Option<String> {
    let kafka_source = &dir.mount?.source;
    let mount = service
        .mounts
        .iter()
        .find(|mount| !mount.read_only && is_same_source(kafka_source, &mount.source))?;
    Some(path::join(mount.path(), dir.below_mount()))
}

fn is_same_source(left: &MountSource, right: &MountSource) -> bool {
    match (left, right) {
        (MountSource::Volume(left), MountSource::Volume(right)) => left.as_str() == right.as_str(),
        (MountSource::Bind(_, Some(left)), MountSource::Bind(_, Some(right))) => left == right,
        _ => false,
    }
}

/// Returns the erasure by the first of the `commands` that certainly deletes one of the `dirs`.
pub(super) fn first_erasure(commands: &[Command], dirs: &[VisibleDataDir<'_>]) -> Option<DataErasure> {
    commands.iter().filter(|command| !command.is_conditional).find_map(|command| erasure_by(command, dirs))
}

/// Returns the erasure by a command that only runs until the script has created a marker, as in
/// `if [ ! -e .done ]; then rm -r /data; touch .done; fi`.
pub(super) fn one_time_erasure(
    sources: &Sources,
    commands: &[Command],
    dirs: &[VisibleDataDir<'_>],
) -> Option<DataErasure> {
    let created: HashSet<&str> = created_files(commands).collect();
    let mut marker = None;
    for command in commands {
        if script::is_test_command(command) || !command.is_conditional {
            let file =
                tested_file(command).filter(|file| created.contains(file) && *file != "meta.properties");
            marker = file.map(|file| (command, file));
        } else if let Some((test, marker)) = marker
            && test.has_word("!") != runs_if_test_fails(sources, test, command)
            && script::branches_of(command).len() <= 1
            && let Some(erasure) = erasure_by(command, dirs)
        {
            return Some(DataErasure { marker: Some(marker.to_owned()), ..erasure });
        }
    }
    None
}

/// Returns `true` if `command` runs when `test` fails, as in `test || command` and `test && exit; command`.
fn runs_if_test_fails(sources: &Sources, test: &Command, command: &Command) -> bool {
    let between =
        Span { start: test.span.end.min(command.span.start), end: command.span.start, ..command.span };
    contains_any(&sources.text(between), &["||", "else", "exit"])
}

/// Returns the names of the files that the `commands` create with `touch` or a redirection.
pub(super) fn created_files(commands: &[Command]) -> impl Iterator<Item = &str> {
    let touched = commands.iter().filter(|command| command.program() == "touch").flat_map(Command::texts);
    let written = commands.iter().flat_map(|command| &command.writes).map(Text::as_str);
    touched.chain(written).map(path::file_name)
}

/// Returns the name of the file in a test such as `[ ! -e /data/.done ]`, unless the test is in a branch.
fn tested_file(command: &Command) -> Option<&str> {
    let words = Vec::from_iter(command.texts().filter(|word| !matches!(*word, "!" | "]" | "]]")));
    let ["[" | "[[" | "test", "-e" | "-f", file] = words.as_slice() else { return None };
    script::branches_of(command).is_empty().then(|| path::file_name(file))
}

fn erasure_by(command: &Command, dirs: &[VisibleDataDir<'_>]) -> Option<DataErasure> {
    // A command with hosts runs elsewhere, as with `ssh backup rm -r /data`.
    if !command.hosts.is_empty() {
        return None;
    }
    harm::removed_folders(command)
        .iter()
        .find_map(|folder| erasure_by_removal(folder.as_str(), command.span, dirs))
}

/// Returns an erasure at `place` if removing `folder`, as in `/data` or `/data/*`, deletes one of the `dirs`.
pub(super) fn erasure_by_removal(
    folder: &str,
    place: Span,
    dirs: &[VisibleDataDir<'_>],
) -> Option<DataErasure> {
    let folder = folder.trim_end_matches("/*").trim_end_matches('/');
    if !folder.starts_with('/') || folder.contains(HOLE) {
        return None;
    }
    let dir = dirs.iter().find(|dir| is_at_or_below(&dir.path, folder))?;
    Some(DataErasure { place, dir: dir.kafka_path.to_owned(), marker: None })
}
