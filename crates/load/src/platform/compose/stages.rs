//! Gives each project of a [family](super::families) a stage, with a name and a title made from the files that set it apart.

use super::families::{SharedProjectFiles, input_files};
use super::started_project::StartedProject;
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::{BASE_ONLY_STAGE, Stage, StageKind};
use kraftlint_reading::compose::{ComposeStart, StartEvidence, is_default_file, stage_in_name};

/// A title with more files than this only lists the first one and the last two.
const MAX_FILES_IN_TITLE: usize = 4;

/// The parts of file names that say nothing about a stage.
const GENERIC_WORDS: [&str; 7] = ["", "compose", "docker", "env", "sh", "yaml", "yml"];

/// Removes the assumed bases to which `COMPOSE_FILE` in `.env` adds an overlay.
///
/// This must follow the search for hosts and stages with env files of their own, because they do not read the `.env`.
pub(super) fn drop_bases_replaced_by_dotenv(sources: &Sources, projects: &mut Vec<StartedProject>) {
    let is_replaced = |StartedProject { starts, .. }: &mut StartedProject| {
        starts.is_assumed() && starts.all.iter().all(|start| start.is_replaced_by_dotenv || !start.is_assumed)
    };
    let files_by_base: HashMap<FileId, Vec<FileId>> = projects
        .extract_if(.., is_replaced)
        .filter_map(|base| Some((*base.project.files.first()?, base.project.files)))
        .collect();

    for started in projects {
        let Some(base_files) = started.project.files.first().and_then(|file| files_by_base.get(file)) else {
            continue;
        };
        started.has_replaced_base = true;
        let start = started.main_start();
        if start.evidence == StartEvidence::Dotenv {
            let overlays =
                Vec::from_iter(start.files.iter().copied().filter(|file| !base_files.contains(file)));
            let names = candidate_names(sources, &start, &overlays);
            started.former_stages.extend(names.into_iter().find(|name| !name.is_empty()));
        }
    }
}

/// Sets the `stage` and the `family` id of each project in `family`, which is a list of indices into `projects`.
///
/// A stage with an empty name adds no prefix to the names of its nodes.
pub(super) fn assign_stages(sources: &Sources, projects: &mut [StartedProject], family: &[usize]) {
    let members = || family.iter().filter_map(|index| projects.get(*index));
    let shared_files = SharedProjectFiles::new(sources, members());
    // With only `compose.yml` alone and with one overlay, the start with the overlay is the main one, and gets the empty name.
    let is_base_and_one_overlay = family.len() == 2
        && members().any(|member| member.starts.strongest_evidence() == StartEvidence::BaseAlone)
        && members().all(|member| !member.start_with_all_files().has_env_files_or_variables());
    let has_assumed_member = members().any(|member| member.starts.is_assumed() || member.has_replaced_base);

    let mut taken_names: HashSet<String> =
        members().filter_map(|member| member.env_stage_name.clone()).collect();
    for index in family {
        let Some(member) = projects.get_mut(*index) else { continue };
        let start = member.main_start();
        let evidence = member.starts.strongest_evidence();
        let own_files = shared_files.distinguishing_files(sources, &start);

        let name = match (&member.env_stage_name, evidence) {
            (Some(name), _) => name.clone(),
            (_, StartEvidence::User) => String::new(),
            (_, StartEvidence::BaseAlone) if is_base_and_one_overlay => BASE_ONLY_STAGE.to_owned(),
            _ if is_base_and_one_overlay => String::new(),
            _ => claim_free_name(candidate_names(sources, &start, &own_files), &mut taken_names),
        };
        let kind = if member.starts.is_assumed() {
            StageKind::Assumed
        } else if has_assumed_member && start.has_trial_overlay {
            StageKind::Trial
        } else {
            StageKind::Ordinary
        };
        let distinguishing_file =
            own_files.last().copied().or(start.variables.last().map(|(name, _)| name.file()));

        member.stage =
            Some(Stage { distinguishing_file, evidence, kind, ..ordinary_stage(sources, name, &start) });
        member.family = family.first().copied().unwrap_or_default();
    }
    assign_former_stages(projects, family);
}

/// Makes the stages with trial overlays the former stages of their assumed base, unless that base is named after production.
fn assign_former_stages(projects: &mut [StartedProject], family: &[usize]) {
    let stages = family.iter().filter_map(|index| projects.get(*index)?.stage.as_ref());
    let trials =
        Vec::from_iter(stages.filter(|stage| stage.kind == StageKind::Trial).map(|stage| stage.name.clone()));
    // With a single overlay, the nodes formerly had no stage in their names. So `dev/kafka1` can only mean the overlay.
    if trials.len() < 2 {
        return;
    }
    let is_base = |stage: &Stage| {
        stage.kind == StageKind::Assumed
            && stage.name.is_empty()
            && stage.evidence != StartEvidence::StageName
    };
    for index in family {
        if let Some(member) = projects.get_mut(*index)
            && member.stage.as_ref().is_some_and(is_base)
        {
            member.former_stages.clone_from(&trials);
        }
    }
}

/// Returns an ordinary stage for `start`. Its [`Stage::first_project`] is only filled in when the project is added to the model.
pub(super) fn ordinary_stage(sources: &Sources, name: String, start: &ComposeStart) -> Stage {
    Stage {
        name,
        title: title(sources, start),
        distinguishing_file: None,
        first_project: DeploymentRef::default(),
        evidence: start.evidence,
        kind: StageKind::Ordinary,
    }
}

/// Returns the possible names for the stage of `start`, the best first. `own_files` are the files that set it apart from its family.
fn candidate_names(sources: &Sources, start: &ComposeStart, own_files: &[FileId]) -> Vec<String> {
    let words = distinguishing_words(sources, start, own_files);
    let stage_word = stage_in_name(&words.join("-"));

    let is_found_by_compose = |file: &FileId| {
        let name = sources.name(*file);
        is_default_file(path::file_name(name)) && path::parent(name) == start.folder
    };
    let is_plain_up = start.evidence == StartEvidence::Dotenv
        || (start.variables.is_empty() && own_files.iter().all(is_found_by_compose));
    let is_assumed_base = start.is_assumed && start.evidence != StartEvidence::Rival && stage_word.is_none();

    // The start that people get by default prefers the empty name, so that its nodes have no prefix.
    let mut names = Vec::new();
    if is_plain_up || is_assumed_base {
        names.push(String::new());
    }
    names.extend(stage_word);
    names.push(match words.as_slice() {
        [] => BASE_ONLY_STAGE.to_owned(),
        [_, _, .., last] => last.clone(),
        one_or_two => one_or_two.join("-"),
    });
    names
}

/// Returns the words in the names of `own_files`, and one for the command of `start` if that sets variables.
fn distinguishing_words(sources: &Sources, start: &ComposeStart, own_files: &[FileId]) -> Vec<String> {
    let mut words =
        Vec::from_iter(own_files.iter().map(|file| distinguishing_word(sources.name(*file), &start.folder)));
    if !start.variables.is_empty()
        && let Some((file, routine)) = &start.routine
    {
        // Only a value such as `prod` may become part of a name. Any other value may be a secret.
        let stage_value =
            start.variables.iter().map(|(_, value)| value.as_str()).find(|value| by_name::is_stage(value));
        let command_name = if routine.is_empty() { file } else { routine };
        words.push(distinguishing_word(stage_value.unwrap_or(command_name), &start.folder));
    }
    words.retain(|word| !word.is_empty());
    words.dedup();
    words
}

/// Returns the word that distinguishes `file` within a project: `prod` for `docker-compose.prod.yml`, `.env.prod` and `prod/compose.yml`.
pub(crate) fn distinguishing_word(file: &str, project_folder: &str) -> String {
    let file_word = without_generic_words(path::file_name(file));
    if path::is_below(project_folder, path::parent(file)) {
        return file_word;
    }

    let folder_word = without_generic_words(path::file_name(path::parent(file)));
    match file_word.as_str() {
        // `prod/compose.yml` and `prod/compose.override.yml` give `prod`.
        "" | "override" => folder_word,
        // `prod/compose.eu.yml` gives `prod-eu`.
        _ if by_name::is_stage(&folder_word) => format!("{folder_word}-{file_word}"),
        _ => file_word,
    }
}

/// Joins the meaningful words of a file name with hyphens: `prod-eu` for `compose.prod.eu.yml`.
fn without_generic_words(name: &str) -> String {
    let words = name.split(|c: char| !c.is_alphanumeric()).filter(|word| !GENERIC_WORDS.contains(word));
    Vec::from_iter(words).join("-")
}

/// Returns the first of `candidates` that is not `taken`, and adds it there. If all are taken, the last one gets a number, as in `prod-2`.
pub(super) fn claim_free_name(candidates: Vec<String>, taken: &mut HashSet<String>) -> String {
    let last = candidates.last().cloned().unwrap_or_default();
    let numbered = (2..=taken.len() + 2).map(|number| format!("{last}-{number}"));
    candidates.into_iter().chain(numbered).find(|name| taken.insert(name.clone())).unwrap_or_default()
}

/// Describes `start` by its files, and by its command if that sets variables: `mq/compose.yml + compose.prod.yml + Makefile (deploy)`.
fn title(sources: &Sources, start: &ComposeStart) -> String {
    let mut parts =
        Vec::from_iter(input_files(sources, start).iter().map(|file| sources.name(*file).to_owned()));
    if !start.variables.is_empty()
        && let Some((file, routine)) = &start.routine
    {
        parts.push(if routine.is_empty() { file.clone() } else { format!("{file} ({routine})") });
    }
    if parts.len() > MAX_FILES_IN_TITLE {
        let middle = 1..parts.len() - 2;
        parts.splice(middle.clone(), [format!("{} other files", middle.len())]);
    }

    // Only the first part repeats the folder of the project.
    let Some((first, rest)) = parts.split_first() else { return String::new() };
    let folder_prefix = path::child(&start.folder, "");
    let mut title = first.clone();
    for part in rest {
        title.push_str(" + ");
        title.push_str(part.strip_prefix(&folder_prefix).unwrap_or(part));
    }
    title
}
