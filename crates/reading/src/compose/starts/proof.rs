//! Decides how much each `docker compose` command proves about how the Kafka nodes are started.
//!
//! A command shows that a start exists, but not that it is the only one, nor that all of its files were seen.
//!
//! A *start* is one way to run a project: the files, env files and variables of a `docker compose up`.
//! A *stack* is a project of files that complete each other, and a *family* is a set of stacks that commands or overlays connect.

use super::families::FileFamily;
use super::single_file::{SingleComposeFile, SingleFiles};
use super::{ComposeStart, CreatedContainers, StartEvidence};
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, Span};

/// Lowers the evidence of the commands that prove less than they seem to, and drops those that add nothing.
pub(super) fn weigh_commands(
    mut commands: Vec<ComposeStart>,
    single_files: &SingleFiles,
    stack_by_file: &HashMap<FileId, usize>,
) -> Vec<ComposeStart> {
    let for_all_nodes = commands.iter().filter(|start| is_for_all_nodes(start, single_files));
    let shared_variables: HashSet<Span> =
        for_all_nodes.flat_map(|start| &start.variables).map(|(name, _)| name.span()).collect();
    for start in &mut commands {
        if !is_for_all_nodes(start, single_files) {
            weigh_partial_start(start, single_files, &shared_variables);
        }
    }

    let coverage = CommandCoverage::new(&commands, single_files, stack_by_file);
    commands.into_iter().filter_map(|start| coverage.weigh(start)).collect()
}

/// Drops a start of a single file that only appears in a sentence or a comment, if the scripts always add an overlay to that file.
pub(super) fn drop_bases_in_prose(commands: &mut Vec<ComposeStart>) {
    let mut always_has_overlay = HashMap::default();
    for start in commands.iter() {
        if start.evidence == StartEvidence::Command
            && start.created_containers != CreatedContainers::Nothing
            && let [base, overlays @ ..] = start.files.as_slice()
        {
            *always_has_overlay.entry(*base).or_insert(true) &= !overlays.is_empty();
        }
    }
    commands.retain(|start| match start.files.as_slice() {
        [base] => !start.is_in_prose || always_has_overlay.get(base) != Some(&true),
        _ => true,
    });
}

/// Returns `true` if the `family` has commands that create containers, and each of them adds an overlay to its first file.
///
/// An override file does not count, because Compose adds it on every machine.
pub(super) fn always_has_overlay(family: &FileFamily, single_files: &SingleFiles) -> bool {
    let is_overlay =
        |file: &SingleComposeFile| !file.is_override() && (file.is_trial || file.has_service_without_image);
    let adds_overlay = |start: &ComposeStart| {
        start.files.iter().skip(1).filter_map(|file| single_files.get(file)).any(is_overlay)
    };
    let commands =
        || family.known_starts().filter(|start| start.created_containers != CreatedContainers::Nothing);
    // A mere list of files, as in `.env.example`, starts nothing.
    let has_command = commands().any(|start| start.evidence.is_proved() || start.is_in_test);
    has_command
        && !family.may_run_without_overlays
        && !family.may_have_lone_base
        && commands().all(adds_overlay)
}

/// Returns `true` if the command names either no service of its files, or all of their nodes.
fn is_for_all_nodes(start: &ComposeStart, single_files: &SingleFiles) -> bool {
    let files = || start.files.iter().filter_map(|file| single_files.get(file));
    let names_services = start.services.iter().any(|name| files().any(|file| file.services.contains(name)));
    !names_services || files().flat_map(|file| &file.nodes).all(|node| start.services.contains(node))
}

/// Lowers the evidence of a command that names some services, but not all nodes.
///
/// `up db` starts no node, unless through a dependency. The values in `ID=1 docker compose up kafka1` do not apply to the other
/// nodes, unless they are among the `shared_variables`, which a start of all nodes gets as well.
fn weigh_partial_start(
    start: &mut ComposeStart,
    single_files: &SingleFiles,
    shared_variables: &HashSet<Span>,
) {
    let files = Vec::from_iter(start.files.iter().filter_map(|file| single_files.get(file)));
    let is_named = |name: &String| start.services.contains(name);

    let names_node = files.iter().flat_map(|file| &file.nodes).any(is_named);
    let has_own_values = !start.env_files.is_empty()
        || start.variables.iter().any(|(name, _)| !shared_variables.contains(&name.span()));
    let may_depend_on_node = start.created_containers == CreatedContainers::WithDependencies
        && files.iter().flat_map(|file| &file.dependents).any(is_named);

    if !names_node || has_own_values {
        start.evidence = StartEvidence::Mentioned;
    }
    if !names_node && !may_depend_on_node {
        start.created_containers = CreatedContainers::Nothing;
    }
}

/// Which files of a family its commands account for.
struct CommandCoverage<'c> {
    single_files: &'c SingleFiles,
    /// For each file, the index of the stack that it would be in without any commands.
    stack_by_file: &'c HashMap<FileId, usize>,
    /// For each base file, the first proved start that creates containers.
    proved_by_base: HashMap<FileId, ComposeStart>,
    /// Whether a file that defines or changes a node is in no such start.
    has_unstarted_node_file: bool,
    /// Whether one of those files is an overlay without a stage that no command names. Guessing puts it on top of every start.
    has_unnamed_overlay: bool,
}

impl<'c> CommandCoverage<'c> {
    fn new(
        commands: &[ComposeStart],
        single_files: &'c SingleFiles,
        stack_by_file: &'c HashMap<FileId, usize>,
    ) -> CommandCoverage<'c> {
        let mut proved_by_base = HashMap::default();
        let mut started_files = HashSet::<FileId>::default();
        for start in commands {
            if start.evidence.is_proved()
                && start.created_containers != CreatedContainers::Nothing
                && let Some(base) = start.files.first()
            {
                started_files.extend(&start.files);
                proved_by_base.entry(*base).or_insert_with(|| start.clone());
            }
        }

        let nodes: HashSet<&String> = single_files.values().flat_map(|file| &file.nodes).collect();
        let is_unstarted_node_file = |file: &&SingleComposeFile| {
            !started_files.contains(&file.id) && file.services.iter().any(|name| nodes.contains(name))
        };
        let unstarted = Vec::from_iter(single_files.values().filter(is_unstarted_node_file));

        let named_files: HashSet<&FileId> = commands.iter().flat_map(|start| &start.files).collect();
        let has_unnamed_overlay = unstarted.iter().any(|file| {
            file.has_service_without_image && file.stage.is_none() && !named_files.contains(&file.id)
        });
        CommandCoverage {
            single_files,
            stack_by_file,
            proved_by_base,
            has_unstarted_node_file: !unstarted.is_empty(),
            has_unnamed_overlay,
        }
    }

    /// Returns `start` with its final evidence, or `None` if it adds nothing.
    fn weigh(&self, mut start: ComposeStart) -> Option<ComposeStart> {
        if start.created_containers == CreatedContainers::Nothing {
            return self.complete_mention(ComposeStart { evidence: StartEvidence::Mentioned, ..start });
        }
        // A command that may get an unseen `COMPOSE_FILE` could be the one that starts the remaining files.
        // A problem that an overlay corrects is then at most a hint, unless that overlay is for tests or development.
        if start.may_lack_files && start.evidence.is_proved() {
            start.evidence = if self.has_unstarted_node_file {
                StartEvidence::BaseAlone
            } else {
                StartEvidence::Described
            };
        }
        Some(start)
    }

    /// Returns the start that a command such as `logs` suggests, or `None` if guessing covers its files better.
    ///
    /// People give such a command only the files that it needs, so these are rarely a whole start.
    fn complete_mention(&self, start: ComposeStart) -> Option<ComposeStart> {
        let base = start.files.first()?;
        let is_in_one_stack =
            start.files.iter().all(|file| self.stack_by_file.get(file) == self.stack_by_file.get(base));
        let Some(proved) = self.proved_by_base.get(base) else {
            return if is_in_one_stack && self.has_unnamed_overlay { None } else { Some(start) };
        };

        let extra_files =
            Vec::from_iter(start.files.iter().copied().filter(|file| !proved.files.contains(file)));
        if extra_files.is_empty() {
            return Some(start);
        }
        // Guessing already combines the files of one stack.
        if is_in_one_stack {
            return None;
        }
        let has_nodes =
            |file: &FileId| self.single_files.get(file).is_some_and(|file| !file.nodes.is_empty());
        if extra_files.iter().any(has_nodes) {
            return Some(start);
        }

        // The extra files only add other services, so they go on top of the proved start.
        let files = [proved.files.as_slice(), &extra_files].concat();
        Some(ComposeStart { files, env_files: proved.env_files.clone(), ..start })
    }
}
