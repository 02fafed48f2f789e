//! Follows a shell through its commands, and into the shells that it starts with `( … )`, `sh -c` or `ssh`.

use std::mem::{replace, take};
use std::rc::Rc;

use super::bare::BareCommand;
use super::exports::{ExportedVariables, ShellExports};
use super::working_directory::{ShellDirectory, is_on_host};
use crate::shared::shell::routines::ShellSession;
use kraftlint_knowledge::script::{self, Command, Script};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{HOLE, Text};

/// A command of a script, as its shell runs it.
pub(crate) struct ResolvedCommand<'c> {
    pub(crate) command: &'c Command,
    pub(crate) bare: BareCommand<'c>,
    pub(crate) folder: Rc<ShellDirectory>,
    /// It may not run, or the `ssh` around it may not.
    pub(crate) is_conditional: bool,
    pub(super) of_shell: Rc<ExportedVariables>,
}

impl ResolvedCommand<'_> {
    /// The variables that reach its program, behind `A=b`, `env` and `sudo`.
    pub(crate) fn exports(&self) -> Rc<ExportedVariables> {
        self.of_shell.passed_through(self.command, self.bare.wrappers, &self.folder)
    }

    /// The machines that `ssh`, `--context`, `-H` and Docker's variables name, from the outside in. They may have holes.
    pub(crate) fn hosts(&self) -> Vec<String> {
        let exports = self.exports();
        let variables =
            ["DOCKER_CONTEXT", "DOCKER_HOST"].iter().filter_map(|name| exports.variables.get(*name));
        let texts = self.command.hosts.iter().chain(variables.flatten().map(|export| &export.value));
        texts.map(Text::as_str).chain(self.bare.engine).map(str::to_owned).collect()
    }
}

/// The commands of a shell, in their order.
pub(crate) fn commands_of(shell: &ShellSession) -> impl Iterator<Item = ResolvedCommand<'_>> {
    let own = if shell.is_remote { Session::login() } else { Session::in_folder(&shell.folder) };
    let mut shells = Shells::new(Session { is_conditional: shell.is_optional(), ..own });
    let commands = shell.steps.iter().flat_map(|step| step.script().commands.iter().enumerate());
    commands.map(move |(position, command)| {
        // Each step numbers its subshells anew.
        if position == 0 {
            shells.inner.clear();
        }
        shells.run(command)
    })
}

/// Do all commands of a script run in the folder in which it begins, or in that of `cd "$(dirname "$0")"`?
pub(crate) fn stays_in_folder(script: &Script) -> bool {
    let mut shells = Shells::new(Session::default());
    script.commands.iter().all(|command| shells.run(command).folder.way.is_empty())
}

/// The shell of a script, and those inside it that have not ended.
struct Shells {
    own: Session,
    /// The innermost last.
    inner: Vec<Session>,
    /// The commands around the latest one that only start it, such as `sudo` or `sh -c`.
    launchers: Vec<Launcher>,
    /// The latest command may not run.
    was_conditional: bool,
}

/// One shell process.
#[derive(Default)]
struct Session {
    /// Which of the script's [subshells](script::subshells_of) it is.
    number: u32,
    /// How many hosts deep it is.
    hosts: usize,
    is_conditional: bool,
    environment: ShellExports,
    folder: Rc<ShellDirectory>,
    /// Where `cd -` leads.
    previous: Option<Rc<ShellDirectory>>,
    /// Where each `popd` leads.
    pushed: Vec<Rc<ShellDirectory>>,
    /// The latest command was a `cd` that may not run.
    may_have_moved: bool,
}

/// A command that starts others, with what it gives them.
struct Launcher {
    span: Span,
    /// How many subshells are around it.
    depth: usize,
    exports: Rc<ExportedVariables>,
    folder: Rc<ShellDirectory>,
}

impl Shells {
    fn new(own: Session) -> Shells {
        Shells { own, inner: Vec::new(), launchers: Vec::new(), was_conditional: false }
    }

    fn run<'c>(&mut self, command: &'c Command) -> ResolvedCommand<'c> {
        self.enter_shell_of(command);
        let (bare, depth) = (BareCommand::of(command), self.inner.len());
        let is_launcher = command.delegates && !matches!(command.program(), "." | "eval");

        // `docker exec` and the like run one command without a shell.
        let mut elsewhere;
        let mut session = self.inner.last_mut().unwrap_or(&mut self.own);
        let is_here = command.hosts.len() <= session.hosts;
        if !is_here {
            elsewhere = Session { is_conditional: self.was_conditional, ..Session::login() };
            session = &mut elsewhere;
        }
        if !is_launcher {
            session.follow(command);
        }

        let (of_shell, folder) = match self.launchers.last().filter(|one| is_here && one.depth == depth) {
            Some(launcher) => (&launcher.exports, &launcher.folder),
            None => (&session.environment.exports, &session.folder),
        };
        let resolved = ResolvedCommand {
            command,
            bare,
            folder: folder_of_wrapper(bare)
                .map_or_else(|| Rc::clone(folder), |way| Rc::new(folder.enter(way))),
            is_conditional: session.is_conditional || command.is_conditional,
            of_shell: Rc::clone(of_shell),
        };
        self.was_conditional = resolved.is_conditional;
        if is_launcher {
            let (exports, folder) = (resolved.exports(), Rc::clone(&resolved.folder));
            self.launchers.push(Launcher { span: command.span, depth, exports, folder });
        }
        resolved
    }

    /// Ends the shells that `command` is not in, and begins those that it is the first of.
    fn enter_shell_of(&mut self, command: &Command) {
        // The other words may come from a variable of make.
        let last_word = command.words.last().map_or(command.span, |word| word.span);
        while self.launchers.pop_if(|launcher| !launcher.span.contains(last_word)).is_some() {}

        let numbers = script::subshells_of(command);
        let kept =
            self.inner.iter().zip(numbers).take_while(|(open, number)| open.number == **number).count();
        self.inner.truncate(kept);
        for &number in numbers.iter().skip(kept) {
            let session = self.new_shell(command.hosts.len());
            self.inner.push(Session { number, ..session });
        }
    }

    fn new_shell(&self, hosts: usize) -> Session {
        let outer = self.inner.last().unwrap_or(&self.own);
        if hosts > outer.hosts {
            return Session { hosts, is_conditional: self.was_conditional, ..Session::login() };
        }
        let (environment, folder) = match self.launchers.last().filter(|one| one.depth == self.inner.len()) {
            Some(launcher) => (ShellExports::new(Rc::clone(&launcher.exports)), Rc::clone(&launcher.folder)),
            None => (outer.environment.clone(), Rc::clone(&outer.folder)),
        };
        Session { hosts, is_conditional: outer.is_conditional, environment, folder, ..Session::default() }
    }
}

impl Session {
    fn in_folder(written: &str) -> Session {
        Session { folder: Rc::new(ShellDirectory::default().enter(written)), ..Session::default() }
    }

    /// A shell on another host. It gets neither the folder nor the variables.
    fn login() -> Session {
        let environment = ShellExports::new(Rc::new(ExportedVariables::cut_off()));
        Session { environment, folder: Rc::new(ShellDirectory::home()), ..Session::default() }
    }

    fn follow(&mut self, command: &Command) {
        let is_other_branch = take(&mut self.may_have_moved);
        let program = command.program();
        let next = match (program, command.texts().skip(1).last()) {
            ("cd", Some("-")) => self.previous.take(),
            ("cd" | "pushd", Some(written)) => Some(self.enter(written, command, is_other_branch)),
            ("popd", None) => self.pushed.pop(),
            ("cd" | "pushd" | "popd", _) => None,
            _ => return self.environment.follow(command, &self.folder),
        };

        let next = next.unwrap_or_else(|| Rc::new(self.folder.lost()));
        let left = replace(&mut self.folder, next);
        if program == "pushd" {
            self.pushed.push(Rc::clone(&left));
        }
        self.previous = Some(left);
    }

    fn enter(&mut self, written: &str, cd: &Command, is_other_branch: bool) -> Rc<ShellDirectory> {
        let mut folder = self.folder.enter(written);
        folder.is_conditional |= cd.is_conditional;
        folder.place = cd.words.last().map(|word| word.text.span());
        if written.starts_with(HOLE) {
            folder.unknown_start =
                cd.words.last().map(|word| word.text.slice().range(0..HOLE.len_utf8()).span());
        }
        if is_other_branch && is_on_host(written) {
            // The folder names the project, and either branch may run.
            folder.path = self.folder.enter(&HOLE.to_string()).path;
        } else {
            self.may_have_moved = cd.is_conditional;
        }
        Rc::new(folder)
    }
}

/// `bus` in `env -C bus` and in `sudo --chdir=bus`.
fn folder_of_wrapper(bare: BareCommand<'_>) -> Option<&str> {
    let mut words = bare.wrappers.iter().map(|word| word.text.as_str());
    let short = if words.clone().any(|word| word == "env") { "-C" } else { "-D" };
    let option = words.find(|word| *word == short || word.starts_with("--chdir"))?;
    option.strip_prefix("--chdir=").or_else(|| words.next())
}
