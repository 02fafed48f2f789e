//! Names the projects that share the lines of their nodes, by what each has to itself.

use super::{StartedProject, nodes};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::{BASE_ALONE, Stage, StageKind};
use kraftlint_reading::compose::{ComposeStart, StartEvidence, is_default_file, stage_in};
use kraftlint_reading::sort::DisjointSets;

/// With more files, a title only has the first and the last two.
const MAX_IN_TITLE: usize = 4;

/// The positions of the projects that are stages of each other.
pub(super) fn families(all: &[StartedProject]) -> Vec<Vec<usize>> {
    let mut by_node = Groups::default();
    for (at, StartedProject { project, .. }) in
        all.iter().enumerate().filter(|(_, one)| !one.starts.all.is_empty() && one.host.is_none())
    {
        for node in nodes::of(project).filter(|node| project.files.contains(&node.file)) {
            by_node.add(node.name.span(), (at, project.home.as_ref()));
        }
    }

    let (mut related, mut members) = (DisjointSets::new(all.len()), Vec::new());
    for users in by_node.into_values() {
        // The `.env` in the folder of each host may name the same files.
        let has_homes = distinct(users.iter().filter_map(|(_, home)| *home)).len() > 1;
        let mut firsts = HashMap::default();
        for (at, home) in users {
            related.join(at, *firsts.entry(home.filter(|_| has_homes)).or_insert(at));
            members.push(at);
        }
    }
    members.extend(all.iter().enumerate().filter(|(_, one)| one.name.is_some()).map(|(at, _)| at));

    let mut families = Groups::default();
    distinct(members).into_iter().for_each(|at| families.add(related.find(at), at));
    let has_name = |at: &usize| all.get(*at).is_some_and(|one| one.name.is_some());
    families.into_values().filter(|family| family.len() > 1 || family.iter().any(has_name)).collect()
}

pub(super) fn name(sources: &Sources, all: &mut [StartedProject], family: &[usize]) {
    let members = || family.iter().filter_map(|at| all.get(*at));
    let shared = SharedProjectFiles::of(sources, members());
    let has_one_overlay = family.len() == 2
        && members().any(|one| one.starts.basis() == StartEvidence::BaseAlone)
        && members().all(|one| !one.whole().has_values());
    let has_assumed = members().any(|one| one.starts.is_assumed());

    let mut taken: HashSet<String> = members().filter_map(|one| one.name.clone()).collect();
    for at in family {
        let Some(one) = all.get_mut(*at) else { continue };
        let (start, basis) = (surest(one), one.starts.basis());
        let own = shared.own_files(sources, &start);

        let name = match (&one.name, basis) {
            (Some(name), _) => name.clone(),
            (_, StartEvidence::User) => String::new(),
            (_, StartEvidence::BaseAlone) if has_one_overlay => BASE_ALONE.to_owned(),
            _ if has_one_overlay => String::new(),
            _ => first_free(possible_names(sources, &start, &own), &mut taken),
        };
        let own_file = own.last().copied().or(start.variables.last().map(|(name, _)| name.file()));
        one.stage = Some(Stage {
            name,
            title: title(sources, &start),
            own_file,
            first: DeploymentRef::default(),
            basis,
            kind: match () {
                () if one.starts.is_assumed() => StageKind::Assumed,
                () if has_assumed && start.has_trial_overlay => StageKind::Trial,
                () => StageKind::Ordinary,
            },
        });
        one.family = family.first().copied().unwrap_or_default();
    }
}

/// The start by which people know the project.
pub(super) fn surest(one: &StartedProject) -> ComposeStart {
    let start =
        one.starts.all.iter().min_by_key(|start| (start.basis, start.files.len(), start.has_values()));
    start.cloned().unwrap_or_else(|| one.whole())
}

/// The compose files and env files that all projects of a family have.
pub(super) struct SharedProjectFiles(Vec<FileId>);

impl SharedProjectFiles {
    pub(super) fn of<'s>(
        sources: &Sources,
        family: impl Iterator<Item = &'s StartedProject>,
    ) -> SharedProjectFiles {
        let mut each = family.map(|one| files_of(sources, &one.whole()));
        let mut shared = each.next().unwrap_or_default();
        each.for_each(|files| shared.retain(|file| files.contains(file)));
        SharedProjectFiles(shared)
    }

    pub(super) fn own_files(&self, sources: &Sources, start: &ComposeStart) -> Vec<FileId> {
        files_of(sources, start).into_iter().filter(|file| !self.0.contains(file)).collect()
    }
}

fn files_of(sources: &Sources, start: &ComposeStart) -> Vec<FileId> {
    start.files.iter().copied().chain(start.env_files.iter().filter_map(|name| sources.find(name))).collect()
}

/// The best first.
fn possible_names(sources: &Sources, start: &ComposeStart, own: &[FileId]) -> Vec<String> {
    let mut words = Vec::from_iter(own.iter().map(|file| word_for(sources.name(*file), &start.folder)));
    if let Some((file, routine)) = start.routine.as_ref().filter(|_| !start.variables.is_empty()) {
        // Any other value may be a secret.
        let stage =
            start.variables.iter().map(|(_, value)| value.as_str()).find(|value| by_name::is_stage(value));
        words.push(word_for(stage.unwrap_or(if routine.is_empty() { file } else { routine }), &start.folder));
    }
    words.retain(|word| !word.is_empty());
    words.dedup();

    let is_default = |file: &FileId| {
        let name = sources.name(*file);
        is_default_file(path::file_name(name)) && path::parent(name) == start.folder
    };
    let stage = stage_in(&words.join("-"));
    let is_plain = start.basis == StartEvidence::Dotenv
        || start.variables.is_empty() && own.iter().all(is_default)
        || start.is_assumed && start.basis != StartEvidence::Rival && stage.is_none();
    let name = match words.as_slice() {
        [] => BASE_ALONE.to_owned(),
        [_, _, .., last] => last.clone(),
        few => few.join("-"),
    };
    is_plain.then(String::new).into_iter().chain(stage).chain([name]).collect()
}

/// `prod` for `docker-compose.prod.yml`, `.env.prod` and `prod/compose.yml`.
pub(crate) fn word_for(file: &str, folder: &str) -> String {
    const USUAL: [&str; 7] = ["", "compose", "docker", "env", "sh", "yaml", "yml"];
    let telling = |name: &str| {
        Vec::from_iter(name.split(|c: char| !c.is_alphanumeric()).filter(|word| !USUAL.contains(word)))
            .join("-")
    };
    let (own, above) = (telling(path::file_name(file)), telling(path::file_name(path::parent(file))));
    match own.as_str() {
        _ if path::is_below(folder, path::parent(file)) => own,
        "" | "override" => above,
        _ if by_name::is_stage(&above) => format!("{above}-{own}"),
        _ => own,
    }
}

pub(super) fn first_free(names: Vec<String>, taken: &mut HashSet<String>) -> String {
    let last = names.last().cloned().unwrap_or_default();
    let numbered = (2..=taken.len() + 2).map(|number| format!("{last}-{number}"));
    names.into_iter().chain(numbered).find(|name| taken.insert(name.clone())).unwrap_or_default()
}

pub(super) fn title(sources: &Sources, start: &ComposeStart) -> String {
    let folder = path::child(&start.folder, "");
    let mut parts =
        Vec::from_iter(files_of(sources, start).iter().map(|file| sources.name(*file).to_owned()));
    match start.routine.as_ref().filter(|_| !start.variables.is_empty()) {
        Some((file, routine)) if !routine.is_empty() => parts.push(format!("{file} ({routine})")),
        Some((file, _)) => parts.push(file.clone()),
        None => {}
    }
    if parts.len() > MAX_IN_TITLE {
        let middle = 1..parts.len() - 2;
        parts.splice(middle.clone(), [format!("{} other files", middle.len())]);
    }
    let later = parts.iter().skip(1).map(|part| part.strip_prefix(&folder).unwrap_or(part));
    Vec::from_iter(parts.first().map(String::as_str).into_iter().chain(later)).join(" + ")
}
