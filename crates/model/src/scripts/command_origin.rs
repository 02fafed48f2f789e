//! The kind of file that a command is written in.

use kraftlint_reading::source::is_makefile;

/// The kind of file or definition that contains a command.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum CommandOrigin {
    /// A shell script.
    #[default]
    Script,
    /// A systemd unit.
    Unit,
    /// A target of make.
    Target,
    /// A job of a pipeline or a task runner.
    Job,
    /// Any other YAML, such as a playbook.
    Task,
    /// The command of a container, or a script that it runs.
    Container,
    /// `post_start` of Compose.
    Hook,
}

impl CommandOrigin {
    /// The origin of the commands in a file that is not YAML, by the name of the file.
    pub fn of_file(name: &str) -> CommandOrigin {
        if is_makefile(name) {
            return CommandOrigin::Target;
        }
        if name.ends_with(".service") { CommandOrigin::Unit } else { CommandOrigin::Script }
    }
}
