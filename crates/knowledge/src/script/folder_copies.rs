//! Commands that put files into a folder without naming them: `cp /config/* /app`, `rsync -a`, `tar -x`.

use super::Command;
use super::effect::{options, packs};
use super::paths::{fits, has_extension, is_pattern};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::HOLE;

/// The entries of one folder, copied into another.
#[derive(Debug, Clone)]
pub struct FolderCopy {
    /// The folder that is copied from, or a hole for an archive.
    source: String,
    target: String,
    /// The name of the copied entry, or a pattern such as `*`.
    entries: String,
    is_recursive: bool,
    /// Whether the command always runs and overwrites existing files.
    pub is_certain: bool,
    /// The span of the command.
    pub place: Span,
}

impl FolderCopy {
    /// Returns the path of the file that would be copied to `path`. Whether that file exists is not checked.
    pub fn source_of(&self, path: &str) -> Option<String> {
        let below = match self.target.as_str() {
            "" => Some(path).filter(|path| !path.starts_with('/'))?,
            target => path.strip_prefix(target.trim_end_matches('/'))?.strip_prefix('/')?,
        };
        let is_copied = match below.split_once('/') {
            Some((folder, _)) => self.is_recursive && fits(&self.entries, folder),
            None => is_pattern(&self.entries) && fits(&self.entries, below),
        };
        is_copied.then(|| path::child(&self.source, below))
    }
}

/// Returns the folder contents that `command` may copy. `resolve` gives the path for a name in the command's working directory.
pub fn folder_copies(command: &Command, resolve: &dyn Fn(&str) -> String) -> Vec<FolderCopy> {
    if command.delegates || !command.hosts.is_empty() {
        return Vec::new();
    }
    let mut copies = match command.program() {
        "cp" | "install" | "ln" | "mv" | "rsync" => copied(command),
        "tar" if !packs(command) => vec![unpacked(command, &["-C", "--directory"])],
        "unzip" => vec![unpacked(command, &["-d"])],
        _ => Vec::new(),
    };
    // Copies of single files are tracked by `SimulatedDisk`.
    copies.retain(|copy| copy.is_recursive || is_pattern(&copy.entries));
    for copy in &mut copies {
        (copy.source, copy.target) = (resolve(&copy.source), resolve(&copy.target));
    }
    copies
}

/// Describes the extraction of an archive, which is assumed to add files only to the target folder itself.
///
/// An archive that is unpacked further up, as in `/opt`, usually holds a program and no settings.
fn unpacked(command: &Command, target_options: &[&str]) -> FolderCopy {
    let target = target_options.iter().find_map(|option| command.value(option));
    FolderCopy {
        source: HOLE.to_string(),
        target: target.map_or(".", |target| target.as_str()).to_owned(),
        entries: "*".to_owned(),
        is_recursive: false,
        is_certain: false,
        place: command.span,
    }
}

/// Returns what a call of `cp`, `install`, `ln`, `mv` or `rsync` puts into its target.
fn copied(command: &Command) -> Vec<FolderCopy> {
    let program = command.program();
    let (options, names) = options(program, &command.arguments());
    let named_target = ["-t", "--target-directory"].into_iter().find_map(|option| command.value(option));
    // For rsync, `-t` preserves modification times.
    let target = named_target.filter(|_| program != "rsync").or(names.last().map(|name| name.slice()));
    let Some(target) = target.map(|target| target.as_str()) else { return Vec::new() };

    let letters = options.concat();
    let is_plain = program != "ln" && letters.chars().all(|letter| "-LRTafprtvz".contains(letter));
    let copy = |source: &str, entries: &str| FolderCopy {
        source: source.to_owned(),
        target: target.to_owned(),
        entries: entries.to_owned(),
        is_recursive: matches!(program, "ln" | "mv") || letters.contains(['R', 'a', 'r']),
        is_certain: is_plain && !command.is_conditional && (entries == "*" || !is_pattern(entries)),
        place: command.span,
    };

    let mut copies = Vec::new();
    for source in names.iter().map(|name| name.as_str()).filter(|name| *name != target) {
        let trimmed = source.trim_end_matches('/');
        let name = path::file_name(trimmed);
        // `cp -r src/. dst`, `cp -rT src dst` and `rsync -a src/ dst` copy the entries of `src`, not the folder itself.
        if name == "." || letters.contains('T') || program == "rsync" && source.ends_with('/') {
            copies.push(copy(source, "*"));
            continue;
        }
        let into_target = copy(trimmed.strip_suffix(name).unwrap_or_default(), name);
        // If `new` does not exist, `cp -r old new` puts the entries of `old` directly into `new`.
        if into_target.is_recursive && !is_pattern(name) && !has_extension(name) && !target.ends_with('/') {
            copies.push(FolderCopy { is_certain: false, ..copy(source, "*") });
        }
        copies.push(into_target);
    }
    copies
}
