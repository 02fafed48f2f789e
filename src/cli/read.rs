//! Turns the arguments and the settings files into an [`Input`].

use std::fs;
use std::path::Path;
use std::sync::{Arc, Mutex};

use super::args::{Reading, RuleArgs};
use super::config::{self, Config};
use super::overrides::{self, Overridden};
use super::paths::slashes;
use super::{Failure, hook, nested, paths, stdin};
use crate::input::{Input, Known};
use engine::diagnostic::Baseline;
use engine::path_base::PathBase;
use reading::source::{Nearest, ReadError, path};

/// The [`PathBase`] for paths relative to the top of the repository, whatever the settings file says.
pub(super) fn repository(input: &Input) -> Option<PathBase> {
    let top = input.roots.first().and_then(|root| paths::work_tree(root))?;
    let working_directory = input.settings.path_base.working_directory.clone();
    Some(PathBase { folder: top.to_string_lossy().into_owned(), working_directory })
}

/// The input for `args` and the settings files, without known findings.
pub(super) fn input(args: &Reading, rules: &RuleArgs) -> Result<Input, Failure> {
    let mut input = top(args, rules, Git::default())?;
    complete(&mut input, args, rules, None)?;
    Ok(input)
}

/// What a run asks of git.
#[derive(Clone, Copy, Default)]
pub(super) struct Git {
    /// It compares with a revision, so a PATH may have been deleted since.
    pub(super) compares: bool,
    /// `--tracked`
    pub(super) only_tracked: bool,
}

/// The part of the input that needs no search through the folders; [`complete`] adds the rest.
pub(super) fn top(args: &Reading, rules: &RuleArgs, git: Git) -> Result<Input, Failure> {
    let mut roots = if args.paths.is_empty() { vec![".".to_owned()] } else { slashes(&args.paths) };
    let stdin = stdin::read(args, &mut roots)?;
    for root in roots.iter().filter(|root| stdin.as_ref().is_none_or(|stdin| stdin.name != **root)) {
        if !git.compares || Path::new(root).try_exists().unwrap_or(true) {
            openable(root)?;
        }
    }

    let untracked = if git.only_tracked { Some(hook::untracked(&roots)?) } else { None };
    let config = match (&args.config, args.isolated) {
        (_, true) => Config::default(),
        (Some(path), _) => config::read(path)?,
        (None, _) => match config::find::for_top(&roots, untracked.as_ref()) {
            Some(path) => config::read(&path)?,
            None => Config::default(),
        },
    };
    // Absolute and relative paths have no folder in common, in which their nodes could meet.
    if stdin.is_none()
        && roots.iter().any(|root| root.starts_with('/'))
        && let Some(here) = paths::working_directory()
    {
        for root in &mut roots {
            *root = path::join(&path::of_real(&here), root);
        }
    }

    let Overridden { mut settings, excluded, baseline_file } = overrides::apply(config, args, rules, &roots)?;
    for files in [&mut settings.compose.files, &mut settings.compose.env_files] {
        for file in files {
            openable(file)?;
            *file = path::normalise(file);
        }
    }
    *engine::nested::folders_mut(&mut settings) = Nearest::new(&settings.path_base.working_directory);

    let mut allowed = roots.clone();
    allowed.extend(stdin.as_ref().map(|stdin| stdin.folder().to_owned()));
    allowed.extend(settings.compose.files.iter().chain(&settings.compose.env_files).cloned());
    allowed.extend(overrides::named_paths(&settings));
    Ok(Input {
        roots,
        allowed,
        settings,
        baseline_file,
        known: Known::default(),
        reads: Arc::default(),
        stdin,
        excluded,
        untracked: untracked.map(Arc::new),
        notes: Vec::new(),
        walked: Mutex::default(),
    })
}

/// Adds the settings files further down, and the rules that the command line chooses, which may be theirs. `copy` is that of `--before`.
pub(super) fn complete(
    input: &mut Input,
    args: &Reading,
    rules: &RuleArgs,
    copy: Option<&str>,
) -> Result<(), Failure> {
    nested::add(input, args, rules, copy)?;
    let choice = overrides::choice(rules, &input.settings)?;
    input.settings.choose(&choice);
    Ok(())
}

/// Reads the files that the run compares with, if there are any.
pub(super) fn earlier(input: &mut Input, since: Option<&str>, before: Option<&str>) -> Result<(), Failure> {
    match (since, before) {
        (_, Some(folder)) => {
            let folder = slashes(&[folder.to_owned()]).concat();
            input.before(&folder).map_err(|why| Failure(format!("--before: {why}")))
        }
        (Some(revision), None) => {
            input.since(revision).map_err(Failure)?;
            if revision == "HEAD" && input.untracked.is_some() {
                input.merging(&hook::merged_revisions());
            }
            Ok(())
        }
        (None, None) => Ok(()),
    }
}

/// Leaves out the findings of the baseline that the user has `named`, or else of those in the settings.
pub(super) fn use_baseline(input: &mut Input, named: Option<&str>) -> Result<(), Failure> {
    input.known.baseline = named.or(input.baseline_file.as_deref()).map(baseline).transpose()?;
    for folder in engine::nested::folders_mut(&mut input.settings).values_mut() {
        let own = folder.baseline_file.as_deref();
        folder.baseline = match (named, folder.is_outer) {
            // It may have been written further up.
            (Some(_), true) => input.known.baseline.clone(),
            (Some(_), false) => None,
            (None, true) => own.map(baseline).transpose().unwrap_or_else(|Failure(why)| {
                input.notes.push(why);
                None
            }),
            (None, false) => own.map(baseline).transpose()?,
        };
    }
    Ok(())
}

/// Reads a baseline.
pub(super) fn baseline(path: &str) -> Result<Baseline, Failure> {
    let text = fs::read_to_string(path).map_err(|e| match e.kind() {
        std::io::ErrorKind::NotFound => {
            Failure(format!("{path}: it does not exist; `kraftlint baseline create` writes it"))
        }
        _ => Failure(format!("{path}: {e}")),
    })?;
    Baseline::parse(&text).map_err(|why| Failure(format!("{path}: {why}")))
}

/// An error unless `path` is a file or a folder that can be opened.
fn openable(path: &str) -> Result<(), Failure> {
    let opened = fs::metadata(path).and_then(|meta| {
        if meta.is_dir() {
            fs::read_dir(path).map(|_| true)
        } else if meta.is_file() {
            fs::File::open(path).map(|_| true)
        } else {
            Ok(false)
        }
    });
    match opened {
        Ok(true) => Ok(()),
        Ok(false) => Err(Failure(format!("{path}: {}", ReadError::NotRegular))),
        Err(e) if e.kind() == std::io::ErrorKind::NotFound => {
            Err(Failure(format!("{path}: {}", ReadError::Missing)))
        }
        Err(e) if e.kind() == std::io::ErrorKind::PermissionDenied => {
            Err(Failure(format!("{path}: {}", ReadError::Denied)))
        }
        Err(e) => Err(Failure(format!("{path}: {e}"))),
    }
}
