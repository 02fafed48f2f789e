//! Finds the files that `rsync`, `scp` and `cp` copy to a host.

use super::resolved::{ResolvedCommand, is_on_host, resolve_shell_path};
use kraftlint_reading::source::{FileId, path};

/// The long options that take the next word as their value.
const LONG_OPTIONS_WITH_VALUE: [&str; 8] =
    ["--chmod", "--chown", "--exclude", "--exclude-from", "--filter", "--include", "--rsh", "--rsync-path"];

/// The copy of one file or folder to a host.
pub(crate) struct FileTransfer {
    /// The file that contains the command.
    pub(crate) script: FileId,
    /// The source path. If it is relative, it starts at the folder in which the script is started.
    pub(crate) from: String,
    /// The target path on the host.
    pub(crate) to: String,
}

/// Returns one transfer for each source of a command that copies from the machine of `script` to an absolute or `~` path.
pub(crate) fn find_in_command(script: FileId, resolved: &ResolvedCommand<'_>) -> Vec<FileTransfer> {
    if !resolved.command.hosts.is_empty() || resolved.command.only_starts_commands {
        return Vec::new();
    }
    let operands = copy_operands(&resolved.unwrapped.texts());
    let Some((target, sources)) = operands.split_last() else { return Vec::new() };

    let working_directory = &resolved.folder.path;
    let to = match target.split_once(':') {
        // In `host:kafka`, the path is relative to the home directory.
        Some((_, remote_path)) => resolve_shell_path("~", remote_path),
        None => resolve_shell_path(working_directory, target),
    };
    if !is_on_host(&to) {
        return Vec::new();
    }

    let paths = sources.iter().map(|source| resolve_shell_path(working_directory, source));
    paths.map(|from| FileTransfer { script, from, to: to.clone() }).collect()
}

/// Returns the sources and the target of `cp`, `rsync` or `scp`, and nothing for any other program.
fn copy_operands<'w>(words: &[&'w str]) -> Vec<&'w str> {
    let mut words = words.iter().copied();
    let short_options_with_value: &[char] = match words.next().map(path::file_name) {
        Some("cp") => &[],
        Some("rsync") => &['e', 'f'],
        Some("scp") => &['F', 'J', 'P', 'S', 'c', 'i', 'l', 'o'],
        _ => return Vec::new(),
    };

    let mut operands = Vec::new();
    while let Some(word) = words.next() {
        let Some(letters) = word.strip_prefix('-') else {
            operands.push(word);
            continue;
        };
        // In a group of short options such as `-ave`, only the last one can take the next word.
        let is_short_with_value =
            !letters.contains(['-', '=']) && letters.ends_with(short_options_with_value);
        if is_short_with_value || LONG_OPTIONS_WITH_VALUE.contains(&word) {
            words.next();
        }
    }
    operands
}

#[cfg(test)]
mod tests {
    use super::copy_operands;

    #[test]
    fn skips_the_values_of_options() {
        let words = ["rsync", "-ave", "ssh", "--exclude", ".git", "kafka/", "host:/opt"];
        assert_eq!(copy_operands(&words), ["kafka/", "host:/opt"]);
        assert!(copy_operands(&["mv", "a", "b"]).is_empty());
    }
}
