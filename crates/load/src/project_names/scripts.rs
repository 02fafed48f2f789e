//! What scripts, units and pipelines copy to hosts, and where they run Compose there.

use crate::shared::compose_calls::ComposeCall;
use crate::shared::prelude::*;
use crate::shared::resolved::{self, ResolvedCommand, is_on_host, path_on_host};
use crate::shared::routines::Purpose;
use model::project_name::Site;

/// The commands of all routines.
#[derive(Default)]
pub(super) struct Scripts {
    pub(super) calls: Vec<CallOnHost>,
    pub(super) copies: Vec<Transfer>,
    /// The files whose commands run in a copy of the repository: units, and those that update one.
    pub(super) in_checkout: HashSet<FileId>,
}

/// A `docker compose up` or `down` in a folder of a host.
pub(super) struct CallOnHost {
    pub(super) script: FileId,
    /// Its verb.
    pub(super) place: Span,
    pub(super) is_up: bool,
    pub(super) site: Site,
}

/// One source of `rsync`, `scp` or `cp`.
pub(super) struct Transfer {
    pub(super) script: FileId,
    /// Seen from the folder in which the script is started.
    pub(super) from: String,
    /// The path on the host.
    pub(super) to: String,
}

impl Scripts {
    pub(super) fn read(reader: &Reader<'_>, model: &Model, candidates: &[(Candidate, FileId)]) -> Scripts {
        let (mut scripts, of_projects) = (Scripts::default(), model.files_of_deployments());
        for (candidate, file) in candidates {
            if of_projects.contains(file) || !reader.mentions(*file, &["compose", "rsync", "scp"]) {
                continue;
            }
            if candidate.path.ends_with(".service")
                || reader.says(*file, &["git pull", "git fetch", "scp-action"])
            {
                scripts.in_checkout.insert(*file);
            }
            let routines = reader.routines(candidate.role, *file);
            let lasting = routines.iter().filter(|one| !one.is_task() && one.purpose != Purpose::Test);
            for command in lasting.flat_map(|routine| &routine.shells).flat_map(resolved::commands_of) {
                scripts.copies.extend(copies(*file, &command));
            }
        }
        for one in reader.calls.iter().filter(|one| one.is_lasting()) {
            scripts.calls.extend(one.compose_calls().filter_map(|call| on_host(one.routine.file, call)));
        }
        scripts
    }
}

fn on_host(script: FileId, call: &ComposeCall) -> Option<CallOnHost> {
    if !matches!(call.verb.as_str(), "up" | "down") || call.is_in_variable {
        return None;
    }
    let here = &call.folder.path;
    let folder = match (call.values("--project-directory").last(), call.values("-f").next()) {
        (Some(folder), _) => path_on_host(here, folder),
        (None, Some(file)) => path::parent(&path_on_host(here, file)).to_owned(),
        (None, None) => here.clone(),
    };
    if !is_on_host(&folder) {
        return None;
    }

    let working_directory = if is_on_host(here) { here.clone() } else { folder.clone() };
    let name = call.project_name.clone().map(|name| ("-p", name));
    let site =
        Site { folder, working_directory, options: name.into_iter().chain(call.options.clone()).collect() };
    Some(CallOnHost { script, place: call.handover.place, is_up: call.is_start(), site })
}

fn copies(script: FileId, resolved: &ResolvedCommand<'_>) -> Vec<Transfer> {
    if !resolved.command.hosts.is_empty() || resolved.command.delegates {
        return Vec::new();
    }
    let (operands, here) = (operands(&resolved.bare.texts()), &resolved.folder.path);
    let Some((target, sources)) = operands.split_last() else { return Vec::new() };
    let to = match target.split_once(':') {
        Some((_, folder)) => path_on_host("~", folder),
        None => path_on_host(here, target),
    };
    let transfer = |from: &&str| Transfer { script, from: path_on_host(here, from), to: to.clone() };
    sources.iter().filter(|_| is_on_host(&to)).map(transfer).collect()
}

/// The sources and the target, if the command copies files.
fn operands<'w>(words: &[&'w str]) -> Vec<&'w str> {
    const WITH_VALUE: [&str; 8] = [
        "--chmod",
        "--chown",
        "--exclude",
        "--exclude-from",
        "--filter",
        "--include",
        "--rsh",
        "--rsync-path",
    ];
    let mut words = words.iter().copied();
    let letters_with_value: &[char] = match words.next().map(path::file_name) {
        Some("cp") => &[],
        Some("rsync") => &['e', 'f'],
        Some("scp") => &['F', 'J', 'P', 'S', 'c', 'i', 'l', 'o'],
        _ => return Vec::new(),
    };

    let mut operands = Vec::new();
    while let Some(word) = words.next() {
        match word.strip_prefix('-') {
            None => operands.push(word),
            Some(letters) if !letters.contains(['-', '=']) && letters.ends_with(letters_with_value) => {
                _ = words.next()
            }
            Some(_) if WITH_VALUE.contains(&word) => _ = words.next(),
            Some(_) => {}
        }
    }
    operands
}
