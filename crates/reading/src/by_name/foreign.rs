//! Recognises files that are in the user's repository but are not the user's, such as vendored Go modules and editor histories.

/// Returns the reason why `file` is not the user's, as `--show-files` prints it, or `None` if nothing suggests that.
pub fn foreign_file_reason(file: &str) -> Option<&'static str> {
    let mut rest = file;
    while !rest.is_empty() {
        let (name, below) = rest.split_once('/').unwrap_or((rest, ""));
        match name {
            // Go vendors its modules under their domain, as in `vendor/github.com/…`.
            "vendor" if below.split_once('/').is_some_and(|(host, _)| is_domain(host)) => {
                return Some("belongs to a Go module in vendor");
            }
            // This file looks like an incomplete node, but Kafka's `TestRaftServer` adds the missing settings.
            "raft" if below == "config/kraft.properties" => {
                return Some("belongs to a test tool in Kafka's sources");
            }
            _ if is_editor_artifact(name) => return Some("a copy that an editor or file manager keeps"),
            _ => rest = below,
        }
    }
    None
}

/// Returns `true` for a domain such as `github.com`, but not for `kafka-3.9`.
fn is_domain(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, last)| last.starts_with(char::is_alphabetic))
}

/// Returns `true` for the name of a file or folder in which an editor or a file manager keeps its own copies.
fn is_editor_artifact(name: &str) -> bool {
    // Emacs keeps unsaved edits in `#NAME#`.
    if name.starts_with('#') {
        return name.ends_with('#');
    }

    let Some(hidden) = name.strip_prefix('.') else { return name == "__MACOSX" };
    matches!(hidden, "history" | "lh" | "localhistory" | "vshistory" | "ipynb_checkpoints" | "stversions")
        // Emacs locks a file with `.#NAME`, and macOS keeps metadata in `._NAME`.
        || hidden.starts_with(['#', '_'])
        || hidden.starts_with("Trash")
}
