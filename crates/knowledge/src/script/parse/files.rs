//! Follows the scripts that commands call or source, and tracks the working directory, if the files of the container are known.

use super::Parser;
use super::shells::{NewShell, has_strict_shebang, is_for_sh};
use super::state::{ShellScopeKind, ShellState};
use crate::script::wrapper::{is_shell, program, without_wrappers};
use crate::script::{
    Command, OwnProgram, ScriptLaunch, ShellWord, Unread, called_script, programs, starts_server,
};
use kraftlint_reading::budget::BudgetLimit;
use kraftlint_reading::by_name;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{Holes as _, Text};
use std::mem::take;

/// How deeply scripts may call each other.
const MAX_SCRIPT_DEPTH: u32 = 4;
const TOO_DEEP: BudgetLimit = "it is beyond the limit of 4 levels of scripts";

/// After this many commands, no further script is followed. Scripts that call each other would multiply.
const MAX_COMMANDS: usize = 10_000;
const TOO_MANY_COMMANDS: BudgetLimit = "it comes after the limit of 10,000 commands";

/// The `PATH` that Docker gives a container.
const DOCKER_DEFAULT_PATH: &str = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// A script that a command runs.
pub(super) struct CalledScript {
    text: Text,
    launch: ScriptLaunch,
    /// The value of `$0`.
    name: Text,
    arguments: Vec<Text>,
}

impl ShellState<'_> {
    /// Resolves a file name against the working directory. The path stays relative if that directory is unknown.
    pub(super) fn path_of(&self, name: &str) -> String {
        path::join(self.variable("PWD").map_or("", |folder| folder.text.as_str()), name)
    }

    /// Sets `PWD` for `cd`, `pushd` or `popd`. Only a known absolute path gives it a value.
    pub(super) fn enter_folder(&mut self, words: &[ShellWord], is_uncertain: bool) {
        let folder = match words {
            [_, name] | [_, _, name] if !is_uncertain && !name.text.as_str().starts_with(['-', '+', '~']) => {
                Some(Text::decoded(self.path_of(name.text.as_str()), name.span))
            }
            _ => None,
        };
        let is_known = |path: &str| path.starts_with('/') && !path.has_hole() && !path.contains('*');
        match folder {
            Some(folder) if is_known(folder.as_str()) => self.export_text("PWD", &folder),
            _ => self.set_unknown("PWD"),
        }
    }

    /// Returns `true` if the container certainly has this file, and no command has changed a file with its name.
    pub(super) fn has_file(&self, name: &str) -> bool {
        let exists = self.files.as_ref().is_some_and(|files| files.has_file(&self.path_of(name)));
        exists && !self.changed_files.contains(path::file_name(name))
    }

    /// Returns `true` if a copied folder may have replaced the file at `path`.
    fn may_be_replaced(&self, path: &str) -> bool {
        let Some(files) = &self.files else { return false };
        self.folder_copies
            .iter()
            .filter_map(|copy| copy.source_of(path))
            .any(|source| files.may_have_file(&source))
    }

    /// Returns the limit that prevents following another script, if one is reached.
    fn reached_limit(&self) -> Option<BudgetLimit> {
        if self.open_files >= MAX_SCRIPT_DEPTH {
            return Some(TOO_DEEP);
        }
        (self.script.commands.len() >= MAX_COMMANDS).then_some(TOO_MANY_COMMANDS)
    }

    /// Returns the user's script that a command runs, or why it cannot be followed.
    ///
    /// Returns `None` for any other program, for a command on another host, and for a script that an earlier command may have changed.
    pub(super) fn find_script(&mut self, command: &Command) -> Option<Result<CalledScript, Unread>> {
        if self.files.is_none() || !self.hosts.is_empty() {
            return None;
        }
        let (word, words) = (called_script(command)?, without_wrappers(&command.words));
        let written = word.known_str().filter(|name| !self.changed_files.contains(path::file_name(name)))?;
        let launch = match program(&words.first()?.text) {
            // dash only has `.`.
            "source" if self.may_be_dash => return None,
            "." | "source" => ScriptLaunch::Sourced,
            name if is_shell(name) => ScriptLaunch::ByShell,
            _ if programs::is_common(written) => return None,
            _ => ScriptLaunch::Direct,
        };

        let paths = self.search_paths(written, launch);
        let files = self.files.as_mut()?;
        let (found, path) = paths.iter().find_map(|path| Some((files.program(path, word, launch)?, path)))?;
        let OwnProgram::Script(text) = found else { return Some(Err(Unread::NotShell)) };
        if let Some(limit) = self.reached_limit() {
            return Some(Err(Unread::Beyond(limit)));
        }
        if self.may_be_replaced(path) {
            return None;
        }

        let name = if written.contains('/') { word.clone() } else { Text::decoded(path, word.span()) };
        let texts = words.iter().map(|word| &word.text);
        // The arguments are the words after the one that names the script.
        let arguments = texts.skip_while(|text| !std::ptr::eq(*text, word)).skip(1).cloned().collect();
        Some(Ok(CalledScript { text, launch, name, arguments }))
    }

    /// Returns the paths at which the shell looks for a script, in order. An unknown part of `PATH` is replaced by Docker's default.
    fn search_paths(&self, name: &str, launch: ScriptLaunch) -> Vec<String> {
        if name.contains('/') {
            return vec![self.path_of(name)];
        }
        let search = self.variable("PATH").map_or(DOCKER_DEFAULT_PATH, |path| path.text.as_str());
        let folders = search
            .split(':')
            .flat_map(|part| if part.has_hole() { DOCKER_DEFAULT_PATH } else { part }.split(':'));
        let mut paths = Vec::from_iter(folders.map(|folder| self.path_of(&path::join(folder, name))));
        match launch {
            // `bash x.sh` tries the working directory first, and `source x.sh` tries it last.
            ScriptLaunch::ByShell => paths.insert(0, self.path_of(name)),
            ScriptLaunch::Sourced => paths.push(self.path_of(name)),
            ScriptLaunch::Direct => paths.extend(by_name::has_sh_extension(name).then(|| name.to_owned())),
        }
        paths
    }

    /// Adds `command`, and the commands of the script that it runs.
    pub(super) fn follow_script(
        &mut self,
        mut command: Command,
        called: CalledScript,
        is_uncertain: bool,
        depth: u32,
    ) {
        let CalledScript { text, launch, name, arguments } = called;
        let first = self.script.commands.len();
        self.run_first_pass(&text);
        self.charge_budget(text.as_str().len());

        self.open_files += 1;
        let mut shell = NewShell::started_by(&command);
        shell.variables.push(("BASH_SOURCE".to_owned(), name.clone()));
        if launch == ScriptLaunch::Sourced {
            let arguments = if arguments.is_empty() { self.arguments.clone() } else { Some(arguments) };
            self.read_called_body(&text, None, arguments, &shell.variables, is_uncertain, depth);
        } else {
            shell.variables.push(("0".to_owned(), name));
            shell.ends_on_failure |= has_strict_shebang(text.as_str());
            shell.is_sh |= launch == ScriptLaunch::Direct && is_for_sh(text.as_str());
            shell.arguments = Some(arguments);
            shell.is_file = true;
            self.in_new_shell(text.slice(), shell, depth);
        }
        self.open_files -= 1;
        self.status = None;
        self.redirect(
            Some(first),
            take(&mut command.writes),
            command.appends,
            take(&mut command.output),
            command.span,
        );

        // `wait-for.sh db -- kafka-server-start.sh …` runs its arguments in the end, even if we cannot see how.
        if self.starts_kafka(&command) && !self.has_started_kafka(first) {
            return self.script.commands.push(command);
        }
        self.script.commands.insert(first, Command { only_starts_commands: true, ..command });
    }

    /// Runs the first pass over a called script, unless that has been done.
    fn run_first_pass(&mut self, text: &Text) {
        if !self.files_after_first_pass.insert(text.span()) {
            return;
        }
        let mut first_pass = ShellState::first_pass();
        Parser::new(text.slice(), &mut first_pass, 0).read_list(ShellScopeKind::Subshell, None);
        self.learn_from(first_pass);
    }

    /// Ends a script file whose first command has the index `first`. Unless the script has started Kafka, its variables are lost,
    /// and its commands after a possible `exit` may not run.
    pub(super) fn end_file(&mut self, first: usize) {
        if self.has_started_kafka(first) {
            return;
        }
        for (index, command) in self.script.commands.iter_mut().enumerate().skip(first) {
            if self.first_exit.is_some_and(|exit| index >= exit) {
                command.is_conditional = true;
                command.printed = None;
            }
            command.has_own_shell = !self.appended_to_entrypoint.contains(&command.span);
        }
    }

    /// Returns `true` if a command from the index `first` on starts Kafka, directly or through the image's entrypoint.
    pub(super) fn has_started_kafka(&self, first: usize) -> bool {
        self.script.commands.iter().skip(first).any(|command| self.starts_kafka(command))
    }

    /// Returns `true` if the command starts a server, or is an uncommon program with the image's entrypoint among its words.
    fn starts_kafka(&self, command: &Command) -> bool {
        let is_entrypoint = |word| self.files.as_ref().is_some_and(|files| files.is_entrypoint(word));
        let may_run_entrypoint = !command.only_starts_commands && !programs::is_common(command.program());
        starts_server(command) || (may_run_entrypoint && command.texts().any(is_entrypoint))
    }
}
