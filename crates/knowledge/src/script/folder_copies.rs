//! Commands that put files into a folder without naming them: `cp /config/* /app`, `rsync -a`, `tar -x`.

use super::Command;
use super::effect::{creates_archive, split_options};
use super::paths::{has_extension, is_pattern, may_expand_to};
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::HOLE;

/// The entries of one folder, copied into another.
#[derive(Debug, Clone)]
pub struct FolderCopy {
    /// The folder that is copied from, or a hole for an archive.
    source: String,
    /// The folder that is copied to. An empty path is the unknown folder that relative paths start from.
    target: String,
    /// The name of the copied entry, or a pattern such as `*`.
    entries: String,
    /// Whether entries that are folders are copied too, with their contents.
    is_recursive: bool,
    /// Whether the command always runs, overwrites existing files, and uses no pattern other than `*`.
    pub is_certain: bool,
    /// The span of the command.
    pub place: Span,
}

impl FolderCopy {
    /// Returns the path of the file that would be copied to `path`. Whether that file exists is not checked.
    pub fn source_of(&self, path: &str) -> Option<String> {
        let relative_path = match self.target.as_str() {
            "" if path.starts_with('/') => return None,
            "" => path,
            target => path.strip_prefix(target.trim_end_matches('/'))?.strip_prefix('/')?,
        };
        let is_copied = match relative_path.split_once('/') {
            Some((folder, _)) => self.is_recursive && may_expand_to(&self.entries, folder),
            // A file that the command names exactly is an ordinary copy, not part of a folder copy.
            None => is_pattern(&self.entries) && may_expand_to(&self.entries, relative_path),
        };
        is_copied.then(|| path::child(&self.source, relative_path))
    }
}

/// Returns the folder contents that `command` may copy. `resolve` gives the path for a name in the command's working directory.
pub fn folder_copies(command: &Command, resolve: &dyn Fn(&str) -> String) -> Vec<FolderCopy> {
    if command.only_starts_commands || !command.hosts.is_empty() {
        return Vec::new();
    }
    let mut copies = match command.program() {
        "cp" | "install" | "ln" | "mv" | "rsync" => copies_into_target(command),
        "tar" if !creates_archive(command) => vec![archive_extraction(command, &["-C", "--directory"])],
        "unzip" => vec![archive_extraction(command, &["-d"])],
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
fn archive_extraction(command: &Command, target_options: &[&str]) -> FolderCopy {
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
fn copies_into_target(command: &Command) -> Vec<FolderCopy> {
    let program = command.program();
    let (options, names) = split_options(program, &command.arguments());
    let named_target = ["-t", "--target-directory"].into_iter().find_map(|option| command.value(option));
    // For rsync, `-t` preserves modification times.
    let target = named_target.filter(|_| program != "rsync").or(names.last().map(|name| name.slice()));
    let Some(target) = target.map(|target| target.as_str()) else { return Vec::new() };

    let letters = options.concat();
    // Other options, such as `-n` and `-u`, may keep an existing file.
    let overwrites = program != "ln" && letters.chars().all(|letter| "-LRTafprtvz".contains(letter));
    let copy = |source: &str, entries: &str| FolderCopy {
        source: source.to_owned(),
        target: target.to_owned(),
        entries: entries.to_owned(),
        // Linking or moving a folder includes everything below it.
        is_recursive: matches!(program, "ln" | "mv") || letters.contains(['R', 'a', 'r']),
        is_certain: overwrites && !command.is_conditional && (entries == "*" || !is_pattern(entries)),
        place: command.span,
    };

    let mut copies = Vec::new();
    for source in names.iter().map(|name| name.as_str()).filter(|name| *name != target) {
        let trimmed = source.trim_end_matches('/');
        let name = path::file_name(trimmed);
        // `cp -r src/. dst`, `cp -rT src dst` and `rsync -a src/ dst` copy the entries of `src`, not the folder itself.
        let copies_entries =
            name == "." || letters.contains('T') || (program == "rsync" && source.ends_with('/'));
        if copies_entries {
            copies.push(copy(source, "*"));
            continue;
        }
        let into_target = copy(trimmed.strip_suffix(name).unwrap_or_default(), name);
        // If `new` does not exist, `cp -r old new` puts the entries of `old` directly into `new`.
        let may_be_one_folder = into_target.is_recursive && !is_pattern(name) && !has_extension(name);
        if may_be_one_folder && !target.ends_with('/') {
            copies.push(FolderCopy { is_certain: false, ..copy(source, "*") });
        }
        copies.push(into_target);
    }
    copies
}
