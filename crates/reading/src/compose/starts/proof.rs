//! Decides how much each command proves. It shows that a start exists, but not that it is the only one, nor that all of it was seen.

use super::guess::SingleComposeFile;
use super::merge::ProjectParts;
use super::{ComposeStart, CreatedContainers, StartEvidence};
use crate::hash::{HashMap, HashSet};
use crate::source::{FileId, Span};

/// The commands for one family of files.
struct Evidence<'e> {
    parts: &'e ProjectParts,
    /// For each file, the stack that the rule would put it into.
    stack_of: &'e HashMap<FileId, usize>,
    /// By its first file, the first start that a command proves.
    proved: HashMap<FileId, ComposeStart>,
    /// The overlays of nodes that no such command has.
    unused: Vec<&'e SingleComposeFile>,
    /// Is there one without a stage that no command at all names? The rule puts it on top of every start.
    has_unnamed: bool,
}

/// The starts of the `commands`, each with the basis that it deserves.
pub(super) fn weigh(
    commands: Vec<ComposeStart>,
    parts: &ProjectParts,
    stack_of: &HashMap<FileId, usize>,
) -> Vec<ComposeStart> {
    let for_all_nodes = commands.iter().filter(|start| is_for_all_nodes(start, parts));
    let shared: HashSet<Span> =
        for_all_nodes.flat_map(|start| &start.variables).map(|(name, _)| name.span()).collect();
    let commands = Vec::from_iter(commands.into_iter().map(|start| for_its_services(start, parts, &shared)));
    let evidence = Evidence::new(&commands, parts, stack_of);
    commands.into_iter().filter_map(|start| evidence.weigh(start)).collect()
}

/// A sentence or a comment with `docker compose up` does not show that a base runs alone, if the scripts always add an overlay to it.
pub(super) fn drop_bases_in_prose(commands: &mut Vec<ComposeStart>) {
    let mut always_has_overlay = HashMap::default();
    for start in commands
        .iter()
        .filter(|start| start.basis == StartEvidence::Command && start.creates != CreatedContainers::Nothing)
    {
        if let [base, overlays @ ..] = start.files.as_slice() {
            *always_has_overlay.entry(*base).or_insert(true) &= !overlays.is_empty();
        }
    }
    commands.retain(|start| match start.files.as_slice() {
        [base] => !start.is_in_prose || always_has_overlay.get(base) != Some(&true),
        _ => true,
    });
}

/// Whether the command names no service of its files, or each of their nodes.
fn is_for_all_nodes(start: &ComposeStart, parts: &ProjectParts) -> bool {
    let own = || start.files.iter().filter_map(|file| parts.get(file));
    let names_services = start.services.iter().any(|name| own().any(|part| part.services.contains(name)));
    !names_services || own().flat_map(|part| &part.nodes).all(|node| start.services.contains(node))
}

/// `up db` starts no node. The variables of `up kafka1` are not for the other nodes, unless they are `shared` with a start of all nodes.
fn for_its_services(mut start: ComposeStart, parts: &ProjectParts, shared: &HashSet<Span>) -> ComposeStart {
    if is_for_all_nodes(&start, parts) {
        return start;
    }
    let own = Vec::from_iter(start.files.iter().filter_map(|file| parts.get(file)));
    let is_named = |name: &String| start.services.contains(name);

    let names_node = own.iter().flat_map(|part| &part.nodes).any(is_named);
    let has_own_values =
        !start.env_files.is_empty() || start.variables.iter().any(|(name, _)| !shared.contains(&name.span()));
    let may_need_node = start.creates == CreatedContainers::WithDependencies
        && own.iter().flat_map(|part| &part.dependents).any(is_named);
    if !names_node || has_own_values {
        start.basis = StartEvidence::Mentioned;
    }
    if !names_node && !may_need_node {
        start.creates = CreatedContainers::Nothing;
    }
    start
}

impl<'e> Evidence<'e> {
    fn new(
        commands: &[ComposeStart],
        parts: &'e ProjectParts,
        stack_of: &'e HashMap<FileId, usize>,
    ) -> Evidence<'e> {
        let (mut proved, mut used) = (HashMap::default(), HashSet::<FileId>::default());
        for start in commands
            .iter()
            .filter(|start| start.basis.is_proved() && start.creates != CreatedContainers::Nothing)
        {
            used.extend(&start.files);
            if let Some(first) = start.files.first() {
                proved.entry(*first).or_insert_with(|| start.clone());
            }
        }
        let nodes: HashSet<&String> = parts.values().flat_map(|part| &part.nodes).collect();
        let changes_node = |part: &&SingleComposeFile| part.services.iter().any(|name| nodes.contains(name));
        let unused =
            Vec::from_iter(parts.values().filter(|part| !used.contains(&part.file)).filter(changes_node));

        let named: HashSet<&FileId> = commands.iter().flat_map(|start| &start.files).collect();
        let has_unnamed =
            unused.iter().any(|part| part.amends && part.stage.is_none() && !named.contains(&part.file));
        Evidence { parts, stack_of, proved, unused, has_unnamed }
    }

    fn weigh(&self, mut start: ComposeStart) -> Option<ComposeStart> {
        if start.creates == CreatedContainers::Nothing {
            return self
                .files_that_belong_together(ComposeStart { basis: StartEvidence::Mentioned, ..start });
        }
        if start.may_lack_files && start.basis.is_proved() {
            start.basis =
                if self.unused.is_empty() { StartEvidence::Described } else { StartEvidence::BaseAlone };
        }
        Some(start)
    }

    /// What a command such as `logs` adds. People give it only the files that it needs, so these are rarely a whole start.
    fn files_that_belong_together(&self, start: ComposeStart) -> Option<ComposeStart> {
        let first = start.files.first()?;
        let is_in_one_stack =
            start.files.iter().all(|file| self.stack_of.get(file) == self.stack_of.get(first));
        let Some(proved) = self.proved.get(first) else {
            return (!is_in_one_stack || !self.has_unnamed).then_some(start);
        };

        let further = Vec::from_iter(start.files.iter().copied().filter(|file| !proved.files.contains(file)));
        let has_nodes = |file: &FileId| self.parts.get(file).is_some_and(|part| !part.nodes.is_empty());
        if further.is_empty() || !is_in_one_stack && further.iter().any(has_nodes) {
            return Some(start);
        }
        // The rule places the files of one stack.
        let (env_files, files) = (proved.env_files.clone(), [&proved.files[..], &further].concat());
        (!is_in_one_stack).then_some(ComposeStart { files, env_files, ..start })
    }
}
