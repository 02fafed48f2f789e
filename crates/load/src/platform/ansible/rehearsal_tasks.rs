//! Simulates commands and file modules in a rehearsal, to follow a cluster id through task results and files to where it is used.
//!
//! A *rehearsal* simulates the first run of a playbook on empty machines. A random id gets a [`StandIn`] there, a symbol for its value.
//! A *round* is one run of a task on one host; a task with a loop has a round for each item.

use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{self, AnsibleTask, ModuleKind, TaskCertainty};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{self, JinjaValue, StandIn, StandInKind, TracedText};

/// The modules that a rehearsal simulates.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RehearsedModule {
    Command,
    Slurp,
    Stat,
    WriteFile,
}

impl RehearsedModule {
    fn recognise(key: &str, _: &JinjaValue) -> Option<RehearsedModule> {
        match key.rsplit('.').next()? {
            "command" | "shell" => Some(RehearsedModule::Command),
            "slurp" => Some(RehearsedModule::Slurp),
            "stat" => Some(RehearsedModule::Stat),
            "copy" | "template" | "lineinfile" => Some(RehearsedModule::WriteFile),
            _ => None,
        }
    }
}

impl ModuleKind for RehearsedModule {
    fn takes_command_line(self) -> bool {
        self == RehearsedModule::Command
    }
}

/// One round of a task in a rehearsal.
#[derive(Clone, Copy)]
struct Round<'r> {
    task_yaml: &'r JinjaValue,
    task: &'r AnsibleTask<'r, RehearsedModule>,
    context: &'r TaskContext,
    /// The host whose variables the task sees.
    host: usize,
    /// The host on which the task runs, which `delegate_to` may change.
    machine: usize,
    certainty: TaskCertainty,
    /// The place of the key that names the module.
    place: Span,
}

impl PlaybookRun<'_, '_, '_> {
    /// Simulates a task, and returns the result that `register` would store, for each host on which it is known.
    pub(super) fn rehearse_task(
        &mut self,
        task_yaml: &JinjaValue,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) -> HashMap<usize, JinjaValue> {
        let mut results = HashMap::default();
        let Some(task) = &AnsibleTask::parse_with(task_yaml, RehearsedModule::recognise) else {
            return results;
        };
        let Some(place) = task.module_key.place() else { return results };

        for &(host, certainty) in hosts {
            let mut result = Some(skipped_result(place));
            self.for_each_round(task_yaml, (host, certainty), context, |run, context, certainty| {
                result = run.executing_host(host, context).and_then(|machine| {
                    run.rehearse_round(Round { task_yaml, task, context, host, machine, certainty, place })
                });
            });
            // A loop registers a list of results, which is not simulated.
            if let Some(result) = result
                && task::loop_of(task_yaml).is_none()
            {
                results.insert(host, result);
            }
        }
        results
    }

    /// Returns the host on which a task for `host` runs, or `None` if it is delegated to an unknown one.
    fn executing_host(&self, host: usize, context: &TaskContext) -> Option<usize> {
        let Some(delegate) = &context.delegate else { return Some(host) };
        self.host_number(self.render_text(host, context, delegate)?.as_str())
    }

    fn rehearsal_option(&self, round: Round<'_>, names: &[&str]) -> Option<TracedText> {
        self.render_text(round.host, round.context, round.task.option(names)?)
    }

    /// Simulates one round. Returns its result for `register`, or `None` if that is unknown.
    fn rehearse_round(&mut self, round: Round<'_>) -> Option<JinjaValue> {
        if round.task.module == RehearsedModule::Command {
            let output = self.rehearse_command(round)?;
            let fields = [("stdout_lines", JinjaValue::list([output.clone()])), ("stdout", output)];
            return Some(finished_result(fields, round.place));
        }

        let path = self.rehearsal_option(round, &["dest", "path", "src"])?;
        let rehearsal = self.state.rehearsal.as_ref()?;
        let contents = rehearsal.file(round.machine, path.as_str()).cloned();
        let exists = contents.is_some();
        match round.task.module {
            // The contents are not encoded, because `b64decode` leaves a stand-in as it is.
            RehearsedModule::Slurp => Some(finished_result([("content", contents?)], round.place)),
            RehearsedModule::Stat => {
                // `meta.properties` is known to be missing until the machine is formatted. Any other file may be there.
                let is_known_missing = path.as_str().ends_with("meta.properties")
                    && !rehearsal.commands.contains_key(&round.machine);
                (exists || is_known_missing).then(|| stat_result(exists, round.place))
            }
            _ => {
                let keeps_file =
                    exists && round.task.option(&["force"]).and_then(JinjaValue::truthiness) == Some(false);
                if !keeps_file {
                    let contents = self
                        .rehearsal_option(round, &["content"])
                        .map_or(JinjaValue::Unknown, JinjaValue::from);
                    self.store_file(round, path.as_str(), contents);
                }
                None
            }
        }
    }

    /// Records the file that `round` writes. Its contents are unknown if the task may be skipped.
    fn store_file(&mut self, round: Round<'_>, path: &str, contents: JinjaValue) {
        let Some(rehearsal) = &mut self.state.rehearsal else { return };
        let is_written = match round.certainty {
            TaskCertainty::Always => true,
            // An unknown condition is assumed to hold if the file does not exist yet.
            TaskCertainty::Perhaps => rehearsal.file(round.machine, path).is_none(),
            TaskCertainty::OnSomeHosts | TaskCertainty::Unfollowed | TaskCertainty::Never => false,
        };
        if self.budget.spend_bytes(path.len() + contents.estimated_bytes()) {
            let contents = if is_written { contents } else { JinjaValue::Unknown };
            rehearsal.files.entry(path.to_owned()).or_default().insert(round.machine, contents);
        }
    }

    /// Simulates a command that uses, reads or generates an id, and returns what it prints if that is known.
    fn rehearse_command(&mut self, round: Round<'_>) -> Option<JinjaValue> {
        let line = self.command_line(round.task, round.host, round.context)?;
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        if !script.format_calls().is_empty() || line.as_str().contains("CLUSTER_ID=") {
            self.record_command_with_id(round, &line);
            return None;
        }

        let creates = self.rehearsal_option(round, &["creates"]);
        let rehearsal = self.state.rehearsal.as_mut()?;
        let words =
            Vec::from_iter(line.as_str().split_whitespace().map(|word| word.trim_matches(['"', '\''])));
        if let ["cat", path] = *words {
            return rehearsal.file(round.machine, path).cloned();
        }
        // Ansible skips the command if the file in `creates` exists.
        if creates.as_ref().is_some_and(|path| rehearsal.file(round.machine, path.as_str()).is_some()) {
            return None;
        }

        let script = script.without_messages();
        if always_generates_id(&script) {
            let is_guarded = creates.is_some() || round.certainty < TaskCertainty::Always;
            let id = self.generate_id(round, is_guarded)?.to_value(line.place());
            return self.redirect_output(round, &script, id);
        }

        // Any other command may change the files that it names on any machine, as `scp id kafka2:/tmp/id` does.
        for path in words.into_iter().filter_map(|word| word.rsplit(':').next()) {
            rehearsal.files.remove(path);
        }
        None
    }

    /// Stores `output` in the first file to which `script` redirects. Without such a file, returns it as the standard output.
    fn redirect_output(
        &mut self,
        round: Round<'_>,
        script: &Script,
        output: JinjaValue,
    ) -> Option<JinjaValue> {
        let mut redirections = script.commands.iter().flat_map(|command| &command.writes);
        let Some(file) = redirections.find(|file| file.as_str() != "/dev/null") else { return Some(output) };
        self.store_file(round, file.as_str(), output);
        None
    }

    /// Returns the stand-in for a random id. `is_guarded` says that `creates` or an unknown condition may skip the task.
    fn generate_id(&self, round: Round<'_>, is_guarded: bool) -> Option<StandIn> {
        let id = self.state.rehearsal.as_ref()?.draw();
        // The guard of a task for several hosts may be that no id exists yet, so the id may equal an earlier one.
        let is_for_several_hosts = round.context.runs_once || round.machine != round.host;
        Some(if is_for_several_hosts && is_guarded { StandIn::new(StandInKind::Given, id) } else { id })
    }

    /// Records a command as a self-contained script: it exports the task's `environment`, and has the first `$(cat FILE)` expanded.
    fn record_command_with_id(&mut self, round: Round<'_>, line: &TracedText) {
        let mut script = TracedText::new("", line.place());
        let written = round.task_yaml.get("environment").unwrap_or(&JinjaValue::Null);
        let environment =
            self.evaluate(round.host, round.context, |evaluator| evaluator.render_value(written));
        for (name, value) in environment.entries() {
            script.push_str(&format!("export {}='", name.raw_text()));
            script.push(&value.to_traced_text(round.place), None);
            script.push_str("'\n");
        }

        let Some(rehearsal) = &mut self.state.rehearsal else { return };
        let text = line.as_str();
        if let Some((before, rest)) = text.split_once("$(cat ")
            && let Some((path, after)) = rest.split_once(')')
            && let Some(JinjaValue::Text(contents)) =
                rehearsal.file(round.machine, path.trim_matches([' ', '"']))
        {
            script.push(&line.slice(0..before.len()), None);
            script.push(&contents.slice(0..contents.as_str().trim_end().len()), None);
            script.push(&line.slice(text.len() - after.len()..text.len()), None);
        } else {
            script.push(line, None);
        }

        if round.certainty.is_likely() && self.budget.spend_bytes(script.estimated_bytes()) {
            rehearsal.commands.entry(round.machine).or_default().push(script);
        }
    }
}

/// Returns `true` if `script` has no conditions, and runs a command such as `kafka-storage random-uuid`.
fn always_generates_id(script: &Script) -> bool {
    !script.commands.iter().any(|command| command.is_conditional)
        && script.commands.iter().any(prints_random_value)
}

fn prints_random_value(command: &Command) -> bool {
    jinja::prints_random_string(
        &Vec::from_iter(command.words.iter().map(|word| word.text.as_str())).join(" "),
    )
}

fn dictionary<'k>(fields: impl IntoIterator<Item = (&'k str, JinjaValue)>, place: Span) -> JinjaValue {
    JinjaValue::map(fields.into_iter().map(|(key, value)| (JinjaValue::string(key, place), value)))
}

fn stat_result(exists: bool, place: Span) -> JinjaValue {
    finished_result([("stat", dictionary([("exists", JinjaValue::Bool(exists, place))], place))], place)
}

fn skipped_result(place: Span) -> JinjaValue {
    dictionary(
        [("skipped", JinjaValue::Bool(true, place)), ("changed", JinjaValue::Bool(false, place))],
        place,
    )
}

/// Returns the result of a task that has run, with the given `fields`. The common fields, such as `rc`, are unknown.
fn finished_result<'k>(fields: impl IntoIterator<Item = (&'k str, JinjaValue)>, place: Span) -> JinjaValue {
    let common_fields =
        ["rc", "changed", "failed", "skipped", "stderr"].map(|key| (key, JinjaValue::Unknown));
    dictionary(fields.into_iter().chain(common_fields), place)
}
