//! The environment variables that a script exports to the programs that it starts.

use super::{Command, Script, ShellWord};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::{Slice, Text};

/// Returns the partly unknown names that a script exports, as in `export "$name=$value"` and `export $(cat FILE)`.
pub fn computed_exports(script: &Script) -> impl Iterator<Item = Slice<'_>> {
    let words = script.export_commands().flat_map(|command| &command.words);
    words.filter_map(|word| word.text.slice().split(b'=').next()).filter(|name| name.has_hole())
}

impl Script {
    /// Returns the variables that `export` sets, in order. A later assignment overrides an earlier one with the same name.
    pub fn exports(&self) -> impl Iterator<Item = &(Text, Text)> {
        self.export_commands().flat_map(|command| &command.assignments)
    }

    /// Returns the span of the assignment in `export CLUSTER_ID=$(kafka-storage random-uuid)`, if it always runs.
    pub fn random_cluster_id(&self) -> Option<Span> {
        let unconditional = self.export_commands().filter(|command| !command.is_conditional);
        let last = unconditional.flat_map(|command| &command.words).rfind(|word| sets_cluster_id(word))?;
        last.has_random_uuid.then_some(last.span)
    }

    /// Returns the variables whose values in the environment are unknown at the end of the script.
    ///
    /// The last command for such a variable is a conditional `export`, an assignment without `export`, `read` or `unset`.
    pub fn uncertain_variables(&self) -> impl Iterator<Item = &Text> {
        let mut last_changes: HashMap<&str, VariableChange<'_>> = HashMap::default();
        for command in self.commands.iter().filter(|command| !command.has_own_shell) {
            if matches!(command.program(), "read" | "unset") {
                let change = |name| VariableChange { name, is_certainly_exported: false };
                last_changes
                    .extend(command.arguments().into_iter().map(|name| (name.as_str(), change(name))));
            }
            // In `NAME=value program`, the assignment only applies to that program.
            if !command.is_export && !matches!(command.program(), "" | "declare" | "local" | "readonly") {
                continue;
            }
            let is_certainly_exported = command.is_export && !command.is_conditional;
            let change = |name| VariableChange { name, is_certainly_exported };
            last_changes.extend(command.assignments.iter().map(|(name, _)| (name.as_str(), change(name))));
        }
        last_changes.into_values().filter(|change| !change.is_certainly_exported).map(|change| change.name)
    }

    /// Returns the `export` commands, except those in a called script whose shell ends before Kafka starts.
    fn export_commands(&self) -> impl DoubleEndedIterator<Item = &Command> {
        self.commands.iter().filter(|command| command.is_export && !command.has_own_shell)
    }
}

/// An assignment, `read` or `unset` of one variable.
struct VariableChange<'s> {
    /// The variable's name, where the command has it.
    name: &'s Text,
    is_certainly_exported: bool,
}

/// Returns `true` if `word` assigns `CLUSTER_ID`, or a name with that ending such as `KAFKA_CLUSTER_ID`.
fn sets_cluster_id(word: &ShellWord) -> bool {
    word.text.as_str().split_once('=').is_some_and(|(name, _)| name.ends_with("CLUSTER_ID"))
}
