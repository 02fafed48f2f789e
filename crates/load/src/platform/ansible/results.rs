//! What tasks return in a rehearsal, and the files in which they pass on an id.

use super::run::{PlaybookRun, TaskContext, TaskHosts};
use super::task::{self, AnsibleModule, AnsibleTask, TaskCertainty};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{self, JinjaValue, StandIn, StandInKind, TracedText};

/// One round of a task.
#[derive(Clone, Copy)]
struct Round<'r> {
    written: &'r JinjaValue,
    task: &'r AnsibleTask<'r>,
    context: &'r TaskContext,
    /// Whose variables it sees.
    host: usize,
    /// Where it runs.
    machine: usize,
    chance: TaskCertainty,
    place: Span,
}

impl PlaybookRun<'_, '_, '_> {
    /// The known results of a task, by host.
    pub(super) fn rehearse(
        &mut self,
        written: &JinjaValue,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) -> HashMap<usize, JinjaValue> {
        let mut results = HashMap::default();
        let Some(task) = &AnsibleTask::with(written, |key, _| module(key)) else { return results };
        let Some(place) = task.name.place() else { return results };

        for (host, chance) in hosts.iter().copied() {
            let mut result = Some(skipped(place));
            self.each_round(written, (host, chance), context, |run, context, chance| {
                result = run.machine(host, context).and_then(|machine| {
                    run.result(Round { written, task, context, host, machine, chance, place })
                });
            });
            if let (Some(result), None) = (result, task::loop_of(written)) {
                results.insert(host, result);
            }
        }
        results
    }

    fn machine(&self, host: usize, context: &TaskContext) -> Option<usize> {
        let Some(delegate) = &context.delegate else { return Some(host) };
        self.host(self.text(host, context, delegate)?.as_str())
    }

    fn filled(&self, round: Round<'_>, names: &[&str]) -> Option<TracedText> {
        self.text(round.host, round.context, round.task.option(names)?)
    }

    fn result(&mut self, round: Round<'_>) -> Option<JinjaValue> {
        let place = round.place;
        if round.task.module == AnsibleModule::Command {
            let output = self.output(round)?;
            return Some(done(
                [("stdout_lines", JinjaValue::list([output.clone()])), ("stdout", output)],
                place,
            ));
        }

        let path = self.filled(round, &["dest", "path", "src"])?;
        let rehearsal = self.world.rehearsal.as_ref()?;
        let contents = rehearsal.file(round.machine, path.as_str()).cloned();
        match round.task.name.source().rsplit('.').next()? {
            // A stand-in stays the same when it is decoded.
            "slurp" => Some(done([("content", contents?)], place)),
            "stat" => {
                let is_missing = path.as_str().ends_with("meta.properties")
                    && !rehearsal.commands.contains_key(&round.machine);
                let exists = record([("exists", JinjaValue::Bool(contents.is_some(), place))], place);
                (is_missing || contents.is_some()).then(|| done([("stat", exists)], place))
            }
            _ if contents.is_some()
                && round.task.option(&["force"]).and_then(JinjaValue::truth) == Some(false) =>
            {
                None
            }
            _ => {
                let new = self.filled(round, &["content"]).map_or(JinjaValue::Unknown, JinjaValue::from);
                self.store(round, path.as_str(), new);
                None
            }
        }
    }

    fn store(&mut self, round: Round<'_>, path: &str, contents: JinjaValue) {
        let Some(rehearsal) = &mut self.world.rehearsal else { return };
        let is_known = match round.chance {
            TaskCertainty::Always => true,
            TaskCertainty::Perhaps => rehearsal.file(round.machine, path).is_none(),
            TaskCertainty::OnSomeHosts | TaskCertainty::Unfollowed | TaskCertainty::Never => false,
        };
        if self.budget.keep(path.len() + contents.bytes()) {
            let contents = if is_known { contents } else { JinjaValue::Unknown };
            rehearsal.files.entry(path.to_owned()).or_default().insert(round.machine, contents);
        }
    }

    /// Follows a command, and returns what it prints.
    fn output(&mut self, round: Round<'_>) -> Option<JinjaValue> {
        let line = self.command_line(round.task, round.host, round.context)?;
        let script = script::parse_words(Text::decoded(line.as_str(), line.place()).slice());
        if !script.formats().is_empty() || line.as_str().contains("CLUSTER_ID=") {
            self.keep_command(round, &line);
            return None;
        }

        let created = self.filled(round, &["creates"]);
        let rehearsal = self.world.rehearsal.as_mut()?;
        let words =
            Vec::from_iter(line.as_str().split_whitespace().map(|word| word.trim_matches(['"', '\''])));
        if let ["cat", path] = *words {
            return rehearsal.file(round.machine, path).cloned();
        }
        if created.as_ref().is_some_and(|path| rehearsal.file(round.machine, path.as_str()).is_some()) {
            return None;
        }

        let script = script.without_messages();
        let is_plain = script.commands.iter().all(|command| !command.is_conditional);
        if !is_plain || !script.commands.iter().any(draws) {
            // It may copy a file from one machine to the others.
            for word in words {
                rehearsal.files.remove(word.rsplit(':').next()?);
            }
            return None;
        }

        let id = self.draw(round, created.is_some())?.at(line.place());
        let mut files = script.commands.iter().flat_map(|command| &command.writes);
        let Some(file) = files.find(|file| file.as_str() != "/dev/null") else { return Some(id) };
        self.store(round, file.as_str(), id);
        None
    }

    fn draw(&self, round: Round<'_>, is_guarded: bool) -> Option<StandIn> {
        let drawn = self.world.rehearsal.as_ref()?.draw();
        let is_shared = round.context.runs_once || round.machine != round.host;
        // Its condition may be that nobody has drawn an id yet.
        let may_be_reused = is_shared && (is_guarded || round.chance < TaskCertainty::Always);
        Some(if may_be_reused { StandIn::new(StandInKind::Given, drawn) } else { drawn })
    }

    /// Keeps a command as a script that needs neither its environment nor the files that it reads.
    fn keep_command(&mut self, round: Round<'_>, line: &TracedText) {
        let mut script = TracedText::new("", line.place());
        let written = round.written.get("environment").unwrap_or(&JinjaValue::Null);
        let environment = self.evaluate(round.host, round.context, |evaluator| evaluator.value(written));
        for (name, value) in environment.entries() {
            script.push_str(&format!("export {}='", name.source()));
            script.push(&value.text(round.place), None);
            script.push_str("'\n");
        }

        let Some(rehearsal) = &mut self.world.rehearsal else { return };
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

        if round.chance > TaskCertainty::OnSomeHosts && self.budget.keep(script.bytes()) {
            rehearsal.commands.entry(round.machine).or_default().push(script);
        }
    }
}

/// All modules that read or write a file count as `copy` here.
fn module(key: &str) -> Option<AnsibleModule> {
    match key.rsplit('.').next()? {
        "command" | "shell" => Some(AnsibleModule::Command),
        "stat" | "slurp" | "copy" | "template" | "lineinfile" => Some(AnsibleModule::Copy),
        _ => None,
    }
}

fn draws(command: &Command) -> bool {
    jinja::draws(&Vec::from_iter(command.words.iter().map(|word| word.text.as_str())).join(" "))
}

fn record<'k>(parts: impl IntoIterator<Item = (&'k str, JinjaValue)>, place: Span) -> JinjaValue {
    JinjaValue::map(parts.into_iter().map(|(key, value)| (JinjaValue::string(key, place), value)))
}

fn skipped(place: Span) -> JinjaValue {
    record([("skipped", JinjaValue::Bool(true, place)), ("changed", JinjaValue::Bool(false, place))], place)
}

fn done<'k>(parts: impl IntoIterator<Item = (&'k str, JinjaValue)>, place: Span) -> JinjaValue {
    let others = ["rc", "changed", "failed", "skipped", "stderr"].map(|key| (key, JinjaValue::Unknown));
    record(parts.into_iter().chain(others), place)
}
