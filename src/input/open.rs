//! Makes an [`RunInput`] of paths and their settings files.

use std::sync::{Arc, Mutex};

use super::outside::{FixUse, SearchedArea};
use super::overrides::{self, CliOverrides, OverriddenSettings};
use super::pasted::SplitFiles;
use super::{KnownFindings, RunInput, StdinFile, baseline, nested};
use crate::config::{self, SettingsToml};
use crate::failure::CommandError;
use crate::invocation::Invocation;
use crate::paths;
use kraftlint_checks::settings::Detail;
use kraftlint_reading::source::{NearestByFolder, OpenedPaths, ReadError, UntrackedFiles, fs, native, path};

/// What `kraftlint ROOT` would read, for an editor, which also shows the settings of the nodes.
pub(crate) fn for_editor(root: &str, overrides: &CliOverrides) -> Result<RunInput, CommandError> {
    openable(root)?;
    let mut input = top(vec![root.to_owned()], overrides, None, None)?;
    nested::add(&mut input, overrides, None)?;
    baseline::apply(&mut input, None)?;
    input.settings.detail = Detail::Settings;
    input.fix_use = FixUse::ShownForHints;
    Ok(input)
}

/// The part of the input that needs no search through the folders; [`nested::add`] adds the rest.
pub(crate) fn top(
    mut roots: Vec<String>,
    overrides: &CliOverrides,
    stdin: Option<StdinFile>,
    untracked: Option<UntrackedFiles>,
) -> Result<RunInput, CommandError> {
    let config = match (&overrides.config, overrides.isolated) {
        (_, true) => SettingsToml::default(),
        (Some(path), _) => config::read(path)?,
        (None, _) => match config::find::for_top(&roots, untracked.as_ref()) {
            Some(path) => config::read(&path)?,
            None => SettingsToml::default(),
        },
    };
    // Absolute and relative paths have no folder in common, in which their nodes could meet.
    if stdin.is_none()
        && roots.iter().any(|root| path::is_absolute(root))
        && let Some(here) = paths::working_directory()
    {
        for root in &mut roots {
            *root = path::join(&native::from_system(&here), root);
        }
    }

    let OverriddenSettings { mut settings, excluded, baseline_file } =
        overrides::apply(config, overrides, &roots)?;
    for files in [&mut settings.compose.files, &mut settings.compose.env_files] {
        for file in files {
            openable(file)?;
            *file = path::normalise(file);
        }
    }
    *settings.run.folders_mut() = NearestByFolder::new(&settings.path_base.working_directory);

    let mut allowed = roots.clone();
    allowed.extend(stdin.as_ref().map(|stdin| stdin.folder().to_owned()));
    allowed.extend(settings.compose.files.iter().chain(&settings.compose.env_files).cloned());
    allowed.extend(overrides::named_paths(&settings));
    Ok(RunInput {
        roots,
        allowed,
        settings,
        invocation: Invocation::default(),
        baseline_file,
        known: KnownFindings::default(),
        reads: Arc::default(),
        opened: OpenedPaths::default(),
        stdin,
        texts: SplitFiles::default(),
        excluded,
        untracked: untracked.map(Arc::new),
        notes: Vec::new(),
        walked: Mutex::default(),
        fix_use: FixUse::default(),
        searched: SearchedArea::default(),
    })
}

/// An error unless `path` is a file or a folder that can be opened.
pub(crate) fn openable(path: &str) -> Result<(), CommandError> {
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
        Ok(false) => Err(CommandError(format!("{path}: {}", ReadError::NotRegular))),
        Err(e) if e.kind() == std::io::ErrorKind::NotFound => {
            Err(CommandError(format!("{path}: {}", ReadError::Missing)))
        }
        Err(e) if e.kind() == std::io::ErrorKind::PermissionDenied => {
            Err(CommandError(format!("{path}: {}", ReadError::Denied)))
        }
        Err(e) => Err(CommandError(format!("{path}: {e}"))),
    }
}
