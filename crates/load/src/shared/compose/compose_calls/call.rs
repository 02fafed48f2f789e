//! A single call of Compose, and the environment that a command passes to the program it starts.

use std::rc::Rc;

use crate::shared::shell::resolved::ShellDirectory;
use crate::shared::shell::resolved::exports::ExportedVariables;
use crate::shared::shell::resolved::variables::CommandVariables;
use crate::shared::shell::routines::PROJECT_NAME_VARIABLE;
use kraftlint_knowledge::script::ShellWord;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::compose;
use kraftlint_reading::source::{Sources, Span};
use kraftlint_reading::text::Text;

/// One call of Compose, or of `docker stack deploy`.
pub(crate) struct ComposeCall {
    pub(crate) environment: PassedEnvironment,
    /// The whole command.
    pub(crate) span: Span,
    pub(crate) origin: CommandOrigin,
    /// The call is part of a build, a test or a demo.
    pub(crate) is_trial: bool,
    /// The name of the shell function that contains the call.
    pub(crate) function: Option<String>,
    /// The subcommand, such as `up`. It is always `deploy` for a stack, even if the command is `docker stack up`.
    pub(crate) verb: Text,
    /// The words after the verb.
    pub(crate) arguments: Vec<ShellWord>,
    /// The names and values of the options `-f`, `--project-directory` and `--env-file`. The values are not resolved.
    pub(crate) options: Vec<(&'static str, String)>,
    /// The value of `-p`, or else of `COMPOSE_PROJECT_NAME`. Parts of it may be unknown.
    pub(crate) project_name: Option<String>,
    /// The files, profiles and values that the options and variables select.
    pub(crate) command: compose::ComposeCommand,
    pub(crate) variables: CommandVariables,
    /// The working directory.
    pub(crate) folder: Rc<ShellDirectory>,
    /// The program is an unknown variable, as in `$(COMPOSE) up`. That variable may contain further options.
    pub(crate) is_called_through_variable: bool,
}

impl ComposeCall {
    /// Returns the values of `option`, which is `-f`, `--project-directory` or `--env-file`.
    pub(crate) fn option_values(&self, option: &str) -> impl Iterator<Item = &str> {
        self.options.iter().filter(move |(name, _)| *name == option).map(|(_, value)| value.as_str())
    }

    /// Returns `true` for `docker stack deploy`.
    pub(crate) fn is_stack(&self) -> bool {
        self.command.is_stack
    }

    /// Returns `true` if the call gets the output of another command as a file, as in `-c <(docker compose config)`.
    pub(crate) fn has_process_substitution(&self, sources: &Sources) -> bool {
        sources.text(self.span).contains("<(")
    }

    /// Returns `true` for `up` and `docker stack deploy`.
    pub(crate) fn is_start(&self) -> bool {
        self.verb.as_str() == "up" || self.is_stack()
    }
}

/// The variables that a command passes to the program it starts.
#[derive(Clone)]
pub(crate) struct PassedEnvironment {
    /// The location of the command. For a call of Compose, this is the subcommand, such as `up`.
    pub(crate) place: Span,
    /// The variables that the command's shell exports.
    pub(crate) exports: Rc<ExportedVariables>,
    /// The variables from the makefile or pipeline. Empty if `ssh` or `sudo` drops them.
    pub(crate) inherited: Rc<ExportedVariables>,
    /// The command may not run.
    pub(crate) is_conditional: bool,
}

impl PassedEnvironment {
    /// Returns the value of `COMPOSE_PROJECT_NAME`. An exported value overrides an inherited one.
    pub(crate) fn project_name(&self) -> Option<&Text> {
        let mut layers = [&self.exports, &self.inherited].into_iter();
        layers.find_map(|exports| Some(&exports.variables.get(PROJECT_NAME_VARIABLE)?.last()?.value))
    }
}
