//! What a command copies to a host.

use super::resolved::{ResolvedCommand, is_on_host, path_on_host};
use kraftlint_reading::source::{FileId, path};

/// One source of `rsync`, `scp` or `cp`.
pub(crate) struct FileTransfer {
    pub(crate) script: FileId,
    /// Seen from the folder in which the script is started.
    pub(crate) from: String,
    /// The path on the host.
    pub(crate) to: String,
}

/// One for each source, if the command of this `script` copies files to a host.
pub(crate) fn made_by(script: FileId, resolved: &ResolvedCommand<'_>) -> Vec<FileTransfer> {
    if !resolved.command.hosts.is_empty() || resolved.command.delegates {
        return Vec::new();
    }
    let (operands, here) = (operands(&resolved.bare.texts()), &resolved.folder.path);
    let Some((target, sources)) = operands.split_last() else { return Vec::new() };
    let to = match target.split_once(':') {
        Some((_, folder)) => path_on_host("~", folder),
        None => path_on_host(here, target),
    };
    let transfer = |from: &&str| FileTransfer { script, from: path_on_host(here, from), to: to.clone() };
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
