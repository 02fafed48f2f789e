//! Works out what a command prints, such as `echo`, `cat`, `sed` or `envsubst`.

use super::uncertainty::FileChange;
use super::{OriginalFiles, SimulatedDisk, SimulatedFile};
use crate::script::heredoc::expand;
use crate::script::lines::gap_for_change;
use crate::script::sed::SedCall;
use crate::script::{Command, CommandInput, before_pipe, print, programs};
use kraftlint_reading::text::Text;

impl SimulatedDisk {
    /// Returns the standard output of the last of `commands`, if it is known.
    pub(in crate::script) fn output(
        &mut self,
        commands: &[Command],
        original: &mut OriginalFiles<'_>,
    ) -> Option<SimulatedFile> {
        let command = commands.last().filter(|command| !command.only_starts_commands)?;
        let arguments = command.arguments();
        match (command.program(), arguments.as_slice()) {
            _ if programs::is_silent(command) => Some(SimulatedFile::edited(Text::empty_at(command.span))),
            ("echo", _) => print::echo(&arguments, command.span).map(SimulatedFile::edited),
            ("printf", _) => print::printf(&arguments, command.span).map(SimulatedFile::edited),
            // `ssh host cat FILE` reads from another disk.
            _ if !command.hosts.is_empty() && command.input.is_none() => None,
            ("cat", []) | ("tee", _) => self.input(commands, original),
            ("cat", [first, others @ ..]) => self.concatenate(first, others, original),
            ("sed", _) => self.sed_output(commands, &SedCall::new(&arguments), original),
            ("envsubst", [] | [_]) => {
                let template = self.input(commands, original)?.text;
                self.envsubst_output(command, arguments.first().copied(), &template)
            }
            _ => None,
        }
    }

    /// Returns the standard input of the last of `commands`, if it is known.
    fn input(&mut self, commands: &[Command], original: &mut OriginalFiles<'_>) -> Option<SimulatedFile> {
        match commands.last()?.input.as_ref()? {
            CommandInput::Text(text) => Some(SimulatedFile { text: text.clone(), is_edited: false }),
            CommandInput::File(name) => self.open(name.as_str(), original),
            CommandInput::Pipe => self.output(before_pipe(commands)?, original),
        }
    }

    /// Returns the output of `cat` for these files, if all of them are known.
    fn concatenate(
        &mut self,
        first: &Text,
        others: &[&Text],
        original: &mut OriginalFiles<'_>,
    ) -> Option<SimulatedFile> {
        let mut output = self.open(first.as_str(), original)?;
        for name in others {
            output.text.push(self.open(name.as_str(), original)?.text.slice());
            output.is_edited = true;
        }
        Some(output)
    }

    /// Returns the output of `sed`, which is the last of `commands`.
    ///
    /// If its script cannot be simulated and the output replaces a file, returns the input and records the edit as uncertain.
    fn sed_output(
        &mut self,
        commands: &[Command],
        sed: &SedCall<'_>,
        original: &mut OriginalFiles<'_>,
    ) -> Option<SimulatedFile> {
        let command = commands.last()?;
        if sed.in_place {
            return None;
        }
        let input = match sed.files.as_slice() {
            [] => self.input(commands, original)?,
            [name] => self.open(name.as_str(), original)?,
            _ => return None,
        };
        let change = FileChange::sed(command);
        self.input_uncertainty.pass_through(&change, &mut self.uncertainty_budget);
        if let Some(output) = self.apply_sed(command, &input) {
            return Some(output);
        }

        // `truncated` is empty unless the command writes to `> FILE`.
        let gap = gap_for_change(self.truncated.first()?, true);
        self.input_uncertainty.add(&change, &gap, input.text.as_str(), &mut self.uncertainty_budget);
        Some(input)
    }

    /// Returns the output of `envsubst`. With a `shell_format` such as `'$A $B'`, only those variables are available.
    fn envsubst_output(
        &self,
        command: &Command,
        shell_format: Option<&Text>,
        template: &Text,
    ) -> Option<SimulatedFile> {
        // `expand` follows the shell, but to `envsubst`, a backslash is an ordinary character.
        if ["\\$", "\\\\", "\\`"].iter().any(|escape| template.as_str().contains(escape)) {
            return None;
        }

        let mut variables = match &command.environment {
            Some(environment) => environment.for_template(template),
            None => self.variables.clone(),
        };
        let assignments = command.assignments.iter();
        variables.extend(assignments.map(|(name, value)| (name.as_str().to_owned(), Some(value.clone()))));
        if let Some(shell_format) = shell_format {
            let names = variable_names(shell_format.as_str());
            variables.retain(|name, _| names.contains(&name.as_str()));
        }

        let mut text = Text::empty_at(template.place());
        expand(template.slice(), &variables, &mut text);
        Some(SimulatedFile::edited(text))
    }
}

/// Returns the names in the argument of `envsubst`.
fn variable_names(shell_format: &str) -> Vec<&str> {
    shell_format.split('$').skip(1).map(|name| name.trim_matches(['{', '}', ' ', ','])).collect()
}

#[cfg(test)]
mod tests {
    use super::variable_names;

    #[test]
    fn variables_may_have_braces_and_commas() {
        assert_eq!(variable_names("$A ${B},$C"), ["A", "B", "C"]);
    }
}
