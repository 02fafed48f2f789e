//! Follows a shell through its commands, and into the shells that it starts with `( … )`, `sh -c` or `ssh`.

use std::mem::{replace, take};
use std::rc::Rc;

use super::bare::UnwrappedCommand;
use super::exports::ExportedVariables;
use super::shell_exports::ShellExports;
use super::working_directory::{ShellDirectory, is_on_host};
use crate::shared::shell::routines::ShellSession;
use kraftlint_knowledge::script::{self, Command, Script};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::HOLE;

/// A command, with the working directory and the variables that its shell gives it.
pub(crate) struct ResolvedCommand<'c> {
    pub(crate) command: &'c Command,
    pub(crate) unwrapped: UnwrappedCommand<'c>,
    pub(crate) folder: Rc<ShellDirectory>,
    /// The command may not run, or the shell that contains it may not, as with a conditional `ssh`.
    pub(crate) is_conditional: bool,
    /// The variables that the shell exports at this command.
    pub(super) shell_exports: Rc<ExportedVariables>,
}

impl ResolvedCommand<'_> {
    /// Returns the variables that reach the program, after prefixes such as `A=b`, `env` and `sudo` have been applied.
    pub(crate) fn exports(&self) -> Rc<ExportedVariables> {
        self.shell_exports.passed_to_program(self.command, self.unwrapped.wrappers, &self.folder)
    }

    /// Returns the machines that `ssh`, Docker's variables, and `--context` or `-H` name, from the outside in. They may have holes.
    pub(crate) fn hosts(&self) -> Vec<String> {
        let exports = self.exports();
        let docker_exports =
            ["DOCKER_CONTEXT", "DOCKER_HOST"].iter().filter_map(|name| exports.variables.get(*name));

        let mut hosts = Vec::from_iter(self.command.hosts.iter().map(|host| host.as_str().to_owned()));
        hosts.extend(docker_exports.flatten().map(|export| export.value.as_str().to_owned()));
        hosts.extend(self.unwrapped.engine.map(str::to_owned));
        hosts
    }
}

/// Resolves the commands of `session`, in order.
pub(crate) fn resolve_commands(session: &ShellSession) -> impl Iterator<Item = ResolvedCommand<'_>> {
    let outermost = if session.is_remote { Shell::remote_login() } else { Shell::in_folder(&session.folder) };
    let mut stack = ShellStack::new(Shell { is_conditional: session.is_optional(), ..outermost });

    let commands = session.steps.iter().flat_map(|step| step.script().commands.iter().enumerate());
    commands.map(move |(index_in_step, command)| {
        // Subshell numbers are only unique within a step.
        if index_in_step == 0 {
            stack.subshells.clear();
        }
        stack.run(command)
    })
}

/// Returns `true` if all commands of `script` run in the folder in which it starts, or in that of `cd "$(dirname "$0")"`.
pub(crate) fn stays_in_folder(script: &Script) -> bool {
    let mut stack = ShellStack::new(Shell::default());
    script.commands.iter().all(|command| stack.run(command).folder.path_from_base.is_empty())
}

/// The shell of a script, and its subshells that are still running.
struct ShellStack {
    outermost: Shell,
    /// The running subshells, with the innermost last.
    subshells: Vec<Shell>,
    /// The launchers that enclose the latest command, with the innermost last.
    launchers: Vec<Launcher>,
    /// Whether the latest command may not run. A remote shell that it starts inherits this, as after `[ … ] && ssh host …`.
    is_latest_command_conditional: bool,
}

/// A command that only starts other commands, such as `sudo sh -c '…'`, with the environment that it gives them.
struct Launcher {
    span: Span,
    /// The number of subshells around the launcher.
    depth: usize,
    exports: Rc<ExportedVariables>,
    folder: Rc<ShellDirectory>,
}

impl ShellStack {
    fn new(outermost: Shell) -> ShellStack {
        ShellStack {
            outermost,
            subshells: Vec::new(),
            launchers: Vec::new(),
            is_latest_command_conditional: false,
        }
    }

    /// Applies the next command to its shell, and resolves it.
    ///
    /// Records whether the command may not run. A launcher is not applied, but remembered for the commands that it starts.
    fn run<'c>(&mut self, command: &'c Command) -> ResolvedCommand<'c> {
        self.enter_shell_of(command);
        let unwrapped = UnwrappedCommand::new(command);
        let depth = self.subshells.len();
        // `.` and `eval` run other commands, too, but do so in the current shell.
        let is_launcher = command.only_starts_commands && !matches!(command.program(), "." | "eval");

        // `docker exec` and the like run a single command elsewhere, without a subshell.
        let mut remote_shell;
        let mut shell = self.subshells.last_mut().unwrap_or(&mut self.outermost);
        let is_on_same_host = command.hosts.len() <= shell.host_depth;
        if !is_on_same_host {
            remote_shell =
                Shell { is_conditional: self.is_latest_command_conditional, ..Shell::remote_login() };
            shell = &mut remote_shell;
        }
        if !is_launcher {
            shell.apply(command);
        }

        // A command that a launcher starts directly gets the launcher's environment, which `sudo` or `env` may have changed.
        let (shell_exports, folder) = match self.launchers.last() {
            Some(launcher) if is_on_same_host && launcher.depth == depth => {
                (&launcher.exports, &launcher.folder)
            }
            _ => (&shell.environment.exports, &shell.folder),
        };
        let folder = match folder_set_by_wrapper(unwrapped) {
            Some(target) => Rc::new(folder.enter(target)),
            None => Rc::clone(folder),
        };
        let is_conditional = shell.is_conditional || command.is_conditional;
        let resolved = ResolvedCommand {
            command,
            unwrapped,
            folder,
            is_conditional,
            shell_exports: Rc::clone(shell_exports),
        };

        self.is_latest_command_conditional = is_conditional;
        if is_launcher {
            let (exports, folder) = (resolved.exports(), Rc::clone(&resolved.folder));
            self.launchers.push(Launcher { span: command.span, depth, exports, folder });
        }
        resolved
    }

    /// Ends the launchers and subshells that do not contain `command`, and starts the subshells that begin with it.
    fn enter_shell_of(&mut self, command: &Command) {
        // Only the last word is tested, because in a makefile the others may come from a variable that is defined elsewhere.
        let last_word = command.words.last().map_or(command.span, |word| word.span);
        while self.launchers.last().is_some_and(|launcher| !launcher.span.contains(last_word)) {
            self.launchers.pop();
        }

        let numbers = script::subshells_of(command);
        let still_running =
            self.subshells.iter().zip(numbers).take_while(|(shell, number)| shell.number == **number).count();
        self.subshells.truncate(still_running);
        for &number in numbers.iter().skip(still_running) {
            let shell = self.new_subshell(command.hosts.len());
            self.subshells.push(Shell { number, ..shell });
        }
    }

    /// Creates a subshell of the innermost shell. It inherits from its launcher or parent, unless it is on another host.
    fn new_subshell(&self, host_depth: usize) -> Shell {
        let parent = self.subshells.last().unwrap_or(&self.outermost);
        if host_depth > parent.host_depth {
            return Shell {
                host_depth,
                is_conditional: self.is_latest_command_conditional,
                ..Shell::remote_login()
            };
        }

        let (environment, folder) = match self.launchers.last() {
            Some(launcher) if launcher.depth == self.subshells.len() => {
                (ShellExports::new(Rc::clone(&launcher.exports)), Rc::clone(&launcher.folder))
            }
            _ => (parent.environment.clone(), Rc::clone(&parent.folder)),
        };
        Shell { host_depth, is_conditional: parent.is_conditional, environment, folder, ..Shell::default() }
    }
}

/// The state of one shell process.
#[derive(Default)]
struct Shell {
    /// The number by which [`script::subshells_of`] identifies this subshell.
    number: u32,
    /// The number of hops, such as `ssh` or `docker exec`, between the script's own host and this shell.
    host_depth: usize,
    is_conditional: bool,
    environment: ShellExports,
    folder: Rc<ShellDirectory>,
    /// The folder to which `cd -` returns.
    previous_folder: Option<Rc<ShellDirectory>>,
    /// The stack of `pushd` and `popd`.
    folder_stack: Vec<Rc<ShellDirectory>>,
    /// The latest command was a `cd` that may not run.
    is_after_conditional_cd: bool,
}

impl Shell {
    fn in_folder(folder: &str) -> Shell {
        Shell { folder: Rc::new(ShellDirectory::default().enter(folder)), ..Shell::default() }
    }

    /// Creates a shell on another host, which inherits neither the working directory nor the variables.
    fn remote_login() -> Shell {
        let environment = ShellExports::new(Rc::new(ExportedVariables::cleared()));
        Shell { environment, folder: Rc::new(ShellDirectory::home()), ..Shell::default() }
    }

    /// Applies the effect of `command` on the working directory or the variables.
    fn apply(&mut self, command: &Command) {
        let follows_conditional_cd = take(&mut self.is_after_conditional_cd);
        let program = command.program();
        let new_folder = match (program, command.texts().skip(1).last()) {
            ("cd", Some("-")) => self.previous_folder.take(),
            ("cd" | "pushd", Some(target)) => Some(self.resolve_cd(target, command, follows_conditional_cd)),
            ("popd", None) => self.folder_stack.pop(),
            // Other forms, such as a bare `cd` or `popd +1`, lead to an unknown folder.
            ("cd" | "pushd" | "popd", _) => None,
            _ => return self.environment.apply(command, &self.folder),
        };

        let new_folder = new_folder.unwrap_or_else(|| Rc::new(self.folder.enter_unknown()));
        let old_folder = replace(&mut self.folder, new_folder);
        if program == "pushd" {
            self.folder_stack.push(Rc::clone(&old_folder));
        }
        self.previous_folder = Some(old_folder);
    }

    /// Returns the folder to which the command `cd` with the argument `target` leads.
    ///
    /// Sets `is_after_conditional_cd` if the command may not run, unless it is itself the alternative to such a command.
    fn resolve_cd(&mut self, target: &str, cd: &Command, follows_conditional_cd: bool) -> Rc<ShellDirectory> {
        let mut folder = self.folder.enter(target);
        folder.is_conditional |= cd.is_conditional;
        folder.place = cd.words.last().map(|word| word.text.span());
        if target.starts_with(HOLE) {
            folder.unknown_base_span =
                cd.words.last().map(|word| word.text.slice().range(0..HOLE.len_utf8()).span());
        }

        if follows_conditional_cd && is_on_host(target) {
            // In `if …; then cd /srv/a; else cd /srv/b; fi`, either branch may run. The folder's name becomes unknown, because Compose
            // derives the project name from it.
            folder.path = self.folder.enter(&HOLE.to_string()).path;
        } else {
            self.is_after_conditional_cd = cd.is_conditional;
        }
        Rc::new(folder)
    }
}

/// Returns the folder to which a wrapper changes, such as `kafka` in `env -C kafka` or `sudo --chdir=kafka`.
fn folder_set_by_wrapper(command: UnwrappedCommand<'_>) -> Option<&str> {
    let mut words = command.wrappers.iter().map(|word| word.text.as_str());
    // `env` calls the option `-C`, and `sudo` calls it `-D`.
    let short_option = if words.clone().any(|word| word == "env") { "-C" } else { "-D" };
    let option = words.find(|word| *word == short_option || word.starts_with("--chdir"))?;
    option.strip_prefix("--chdir=").or_else(|| words.next())
}
