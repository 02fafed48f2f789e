//! Simulates the modules `command` and `shell`, and records the commands that concern Kafka, its files or a firewall.

use super::playbook_goal::TOOL_SIGNS;
use super::run::{PlaybookRun, TaskRound};
use super::setup::{ShellTask, ToolTask};
use super::task::TaskCertainty;
use crate::platform::copies;
use crate::shared::files::reader::contains_any_word;
use crate::shared::firewall::tasks as firewall;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaValue, TracedText};

impl PlaybookRun<'_, '_, '_> {
    /// Records the calls of Kafka's tools in a command, its firewall changes and copies, and the command itself if it may set up a node.
    pub(super) fn run_command(&mut self, round: TaskRound<'_>) {
        let Some(line) = self.command_line(round.task, round.host, round.context) else { return };
        let mentions = |words: &[&str]| contains_any_word(line.as_str().as_bytes(), words);
        if mentions(&TOOL_SIGNS)
            && let Some(written) = round.task.command()
        {
            self.record_tool_call(round, written, &line);
        }
        if mentions(&firewall::FIREWALL_WORDS) || mentions(&["cp ", "ln ", "mv ", "rsync "]) {
            self.record_firewall_changes_and_copies(round, &line);
        }

        // Such a command may format a node, edit its settings or start its container.
        if mentions(&["kafka-storage", ".properties", " run "])
            && round.context.delegate.is_none()
            && let Some(setup) = self.setup_for_new_entry(round, copies::bytes_of_script(line.as_str()))
        {
            setup.commands.push(ShellTask { line, certainty: round.certainty });
        }
    }

    /// Simulates the command of a handler if it concerns the firewall, as `firewall-cmd --reload` does.
    pub(super) fn run_handler_command(&mut self, round: TaskRound<'_>) {
        if let Some(line) = self.command_line(round.task, round.host, round.context)
            && contains_any_word(line.as_str().as_bytes(), &firewall::FIREWALL_WORDS)
        {
            self.record_firewall_changes_and_copies(round, &line);
        }
    }

    /// Records what a command line does to the firewall, and the targets of its copies, links and moves.
    fn record_firewall_changes_and_copies(&mut self, round: TaskRound<'_>, line: &TracedText) {
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        self.record_firewall_steps(round, firewall::script_steps(&script, line.place()));

        for command in &script.commands {
            if matches!(command.program(), "cp" | "ln" | "mv" | "rsync") {
                self.record_unknown_file(round, command.texts().last().unwrap_or_default());
            }
        }
    }

    /// Records a call of a Kafka tool. `written` is the command in the task, and `line` is its evaluated form.
    fn record_tool_call(&mut self, round: TaskRound<'_>, written: &JinjaValue, line: &TracedText) {
        let mut line = line.clone();
        // The module `command` uses no shell, so a line break does not end the command.
        if round.task.module_key.raw_text().ends_with("command") {
            for line_break in ["\\\n", "\n"] {
                let ranges =
                    line.as_str().match_indices(line_break).map(|(start, _)| start..start + line_break.len());
                line = line.replace(&Vec::from_iter(ranges), " ");
            }
        }

        let expects_failure =
            ["failed_when", "ignore_errors"].iter().any(|key| round.task_yaml.get(key).is_some());
        let task = ToolTask {
            place: written.as_list().iter().filter_map(JinjaValue::place).fold(line.place(), Span::cover),
            may_fail: expects_failure || round.certainty < TaskCertainty::Always,
            is_delegated: round.context.delegate.is_some(),
            line,
        };
        if let Some(setup) = self.setups.get_mut(round.host)
            && self.budget.spend_bytes(task.line.estimated_bytes())
        {
            setup.tool_calls.push(task);
        }
    }
}
