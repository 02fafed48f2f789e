//! Recognises the files that contain commands, such as shell scripts, CI pipelines and makefiles, and tells reports from them.

use super::formats::{extension, is_yaml};
use super::tools::is_project_file;
use super::{is_any_of, without_number};
use crate::source::{BYTE_ORDER_MARK, File, Role, is_makefile, path, role_of};
use crate::words::contains_any;

/// Returns `true` if the name ends in `.sh`. [`is_shell_script`] also looks at the shebang.
pub fn has_sh_extension(file: &str) -> bool {
    file.ends_with(".sh")
}

/// Removes `.sh` from the name of a script. Kafka's tools have that extension in some images, and not in others.
pub fn without_sh_extension(file: &str) -> &str {
    file.strip_suffix(".sh").unwrap_or(file)
}

/// Returns `true` if `text` starts with a shebang that names a shell, such as `#!/usr/bin/env bash`.
pub fn has_shell_shebang(text: &[u8]) -> bool {
    let text = text.strip_prefix(BYTE_ORDER_MARK.as_bytes()).unwrap_or(text);
    let Some(after_marker) = text.strip_prefix(b"#!") else { return false };

    let interpreter_line = after_marker.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let mut words = interpreter_line.split(|byte| !byte.is_ascii_alphabetic());
    words.any(|word| matches!(word, b"sh" | b"bash" | b"ash" | b"dash" | b"ksh" | b"zsh"))
}

/// Returns `true` for a shell script, by its extension or its shebang. A template such as `start.sh.j2` is not a script.
pub fn is_shell_script(file: &File) -> bool {
    matches!(extension(file.name()), "sh" | "bash")
        || (has_shell_shebang(file.bytes()) && may_be_shell_script(file.name()))
}

/// Returns `true` if a file without the extension `sh` or `bash` should be checked for a shebang.
pub fn may_be_shell_script(file: &str) -> bool {
    let has_candidate_extension =
        matches!(without_number(extension(file)), "" | "zsh" | "ksh" | "command" | "init" | "run");
    // Build tools generate these long scripts, so they are not the user's.
    has_candidate_extension && !matches!(path::file_name(file), "gradlew" | "mvnw" | "configure")
}

/// Returns `true` if a file that is known to contain commands is a shell script, and not a systemd unit, a makefile or YAML.
pub fn has_shell_script_name(file: &str) -> bool {
    matches!(extension(file), "sh" | "bash") || (may_be_shell_script(file) && role_of(file).is_none())
}

/// Returns `true` if the file is read as a script, which includes systemd units and makefiles.
pub fn is_read_as_script(file: &File) -> bool {
    role_of(file.name()) == Some(Role::Script) || is_shell_script(file)
}

/// Returns `true` for a PowerShell script or a batch file.
pub fn is_windows_script(file: &str) -> bool {
    matches!(extension(file), "ps1" | "bat" | "cmd")
}

/// Returns `true` for a script of any kind, a CI pipeline, or a file with tasks for a build tool.
pub fn has_commands(file: &str) -> bool {
    const PIPELINE_PATH_PARTS: [&str; 5] =
        [".github/", ".gitlab-ci", ".circleci/", "azure-pipelines", "-ci."];
    let name = path::file_name(file);
    let stem = name.split(['.', '-', '_']).next().unwrap_or(name);
    matches!(extension(name), "sh" | "bash" | "zsh" | "bats" | "service" | "mk")
        || is_windows_script(name)
        || is_any_of(stem, &["makefile", "gnumakefile", "justfile", "taskfile", "jenkinsfile"])
        || name == "package.json"
        || (is_yaml(name) && contains_any(file, &PIPELINE_PATH_PARTS))
}

/// Returns `true` for a name that people give to a saved report, such as `findings.json` or `out`.
pub fn may_be_report(file: &str) -> bool {
    const EXTENSIONS: [&str; 12] =
        ["json", "sarif", "rdjson", "xml", "html", "svg", "md", "mmd", "txt", "log", "out", "csv"];
    let name = path::file_name(file).to_ascii_lowercase();
    // Any other file without an extension may be a script or an inventory.
    if !name.contains('.') {
        let mut words = name.split(['-', '_']);
        return words.any(|word| {
            is_any_of(word, &["findings", "notes", "out", "output", "report", "result", "results", "summary"])
        });
    }
    let stem = name.split('.').next().unwrap_or("");
    is_any_of(extension(file), &EXTENSIONS)
        && !has_commands(file)
        && !is_project_file(&name)
        && !is_any_of(stem, &["", "readme", "dockerfile", "containerfile"])
}

/// The program that runs the commands in a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum CommandRunner {
    /// `make`, which runs a makefile.
    Make,
    /// `just`, which runs a justfile.
    Just,
    /// `task`, which runs a Taskfile.
    Task,
    /// npm, Yarn or pnpm, which run the scripts in `package.json`.
    Npm,
    /// Jenkins, which runs a Jenkinsfile.
    Jenkins,
}

/// Returns the program that runs the commands in `file`, judging by its name.
pub fn command_runner(file: &str) -> Option<CommandRunner> {
    let name = path::file_name(file);
    let is_jenkinsfile = name.split(['.', '-', '_']).any(|word| word.eq_ignore_ascii_case("jenkinsfile"));
    match name {
        "package.json" => Some(CommandRunner::Npm),
        "justfile" | "Justfile" | ".justfile" => Some(CommandRunner::Just),
        _ if is_makefile(name) => Some(CommandRunner::Make),
        _ if is_yaml(name) && name.to_ascii_lowercase().starts_with("taskfile.") => Some(CommandRunner::Task),
        // `Jenkinsfile.md` is documentation, and `Jenkinsfile.yml` is not written in Groovy.
        _ if is_jenkinsfile && !is_yaml(name) && extension(name) != "md" => Some(CommandRunner::Jenkins),
        _ => None,
    }
}
