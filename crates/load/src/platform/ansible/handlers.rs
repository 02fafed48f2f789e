//! Follows each task to the handlers that run if it changes something, so that a plan knows of their restarts.
//!
//! That includes `listen`, handlers that notify or include others, and tasks with `when: result is changed`. If the settings of a
//! node notify an unknown script or service, the plan is uncertain.

use super::config;
use super::progress::ChangeSignal;
use super::restarts::EffectOnKafka;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use crate::shared::files::ansible_delivery::{DeliveredItem, digest};
use crate::shared::prelude::*;
use kraftlint_model::diff::ansible_handlers::{RestartHandler, TaskOutcome};
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate};
use kraftlint_reading::text::HOLE;

/// What a task puts at its `dest`.
pub(super) enum TaskPayload {
    Nothing,
    /// `None` if it cannot be filled in.
    Template(FileId, Option<RenderedTemplate>),
    Content(RenderedTemplate),
    Files(Vec<String>),
}

impl PlaybookRun<'_, '_, '_> {
    /// What the task at this place writes. [`PlaybookRun::keep_outcome`] adds its options.
    pub(super) fn outcome(
        &self,
        task: Span,
        options: &JinjaValue,
        payload: &TaskPayload,
        host: usize,
        context: &TaskContext,
    ) -> TaskOutcome {
        let reader = &self.repository.reader;
        let (text, content) = match payload {
            TaskPayload::Nothing => (None, digest("")),
            TaskPayload::Template(_, Some(filled)) | TaskPayload::Content(filled) => {
                (Some(filled.text.to_text()), digest((filled.text.as_str(), &filled.uncertain)))
            }
            TaskPayload::Template(file, None) => {
                let text = script::text_with_mark(*file, reader.sources.file(*file).as_str());
                let content =
                    digest(Vec::from_iter(text.as_str().lines().filter(|line| !is_jinja_comment(line))));
                (Some(text), content)
            }
            TaskPayload::Files(names) => {
                let mut digests = self.digests.borrow_mut();
                let read = |name: &String| digest(reader.files.read(name).ok());
                let all = names.iter().map(|name| *digests.entry(name.clone()).or_insert_with_key(read));
                (None, digest(Vec::from_iter(all)))
            }
        };

        let path = options.get("dest").and_then(|dest| self.text(host, context, dest));
        let path = path.map(|path| path.as_str().replace(HOLE, "…"));
        TaskOutcome { task, path, text, digest: content, restart: None }
    }

    /// The marks among the `items` stand for the options of the task, and for the unknown parts of its file.
    pub(super) fn keep_outcome(
        &mut self,
        mut outcome: TaskOutcome,
        items: &[DeliveredItem],
        (written, options): (&JinjaValue, &JinjaValue),
        host: usize,
        context: &TaskContext,
    ) {
        let mut digests = vec![outcome.digest];
        for item in items {
            if let DeliveredItem::Marks { marks, .. } = item {
                digests.extend(marks.iter().map(|mark| mark.digest));
            }
        }
        outcome.digest = digest((digests, &outcome.path));

        let force = options.get("force").and_then(|force| self.text(host, context, force));
        let only_creates = force.is_some_and(|force| force.known().is_some_and(|word| !config::is_yes(word)));
        let names = if only_creates { Vec::new() } else { self.signals_of(written, host, context) };
        outcome.text.take_if(|_| names.is_empty());

        let bytes = size_of::<TaskOutcome>() + outcome.text.as_ref().map_or(0, |text| text.as_str().len());
        if self.budget.keep(bytes)
            && let Some(setup) = self.setups.get_mut(host)
        {
            let signals = names.into_iter().map(|name| ChangeSignal { name, outcome: setup.outcomes.len() });
            self.progress.signals.entry(host).or_default().extend(signals);
            setup.outcomes.push(outcome);
        }
    }

    /// The handlers that a task notifies, and the variable for its result.
    fn signals_of(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<String> {
        if written.get("changed_when").and_then(JinjaValue::truth) == Some(false) {
            return Vec::new();
        }
        let names = self.filled_names(context.notifies.iter().chain(written.get("register")), host, context);
        // `ROLE : HANDLER`
        names.iter().filter_map(|name| name.rsplit(" : ").next()).map(str::to_owned).collect()
    }

    /// The names for which a task runs: its own if it is a handler, and the results that it asks for a change.
    fn awaited_by(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<String> {
        let entries = context.handler.iter().flat_map(|handler| [handler, written]);
        let own = entries.flat_map(|entry| [entry.get("name"), entry.get("listen")]).flatten();
        let mut names = self.filled_names(own, host, context);

        for condition in
            context.conditions.iter().map(JinjaValue::source).filter(|text| text.contains("changed"))
        {
            names.extend(condition.split(|c: char| !c.is_alphanumeric() && c != '_').map(str::to_owned));
        }
        names
    }

    fn filled_names<'v>(
        &self,
        written: impl Iterator<Item = &'v JinjaValue>,
        host: usize,
        context: &TaskContext,
    ) -> Vec<String> {
        let mut names = Vec::new();
        for one in written {
            let value = self.evaluate(host, context, |evaluator| evaluator.value(one));
            let Some(place) = one.listed().iter().find_map(JinjaValue::place) else { continue };
            names.extend(value.listed().iter().map(|name| name.text(place).as_str().to_owned()));
        }
        names
    }

    /// If this task runs because earlier ones have changed something, records what it does to Kafka.
    pub(super) fn answer_signals(&mut self, written: &JinjaValue, hosts: &TaskHosts, context: &TaskContext) {
        if self.progress.signals.is_empty() || context.is_dry {
            return;
        }
        let takes_turns = context.is_throttled || context.runs_once || context.delegate.is_some();
        let is_parallel = hosts.len() > 1 && self.play.is_exact_batch && !takes_turns;

        for (host, chance) in hosts.iter().copied() {
            let causes = self.causes(written, host, context);
            if causes.is_empty() {
                continue;
            }
            self.each_round(written, (host, chance), context, |run, context, _| {
                if let Some((effect, place)) = run.effect(written, host, context) {
                    run.blame(
                        &causes,
                        host,
                        effect,
                        RestartHandler {
                            is_certain: effect == EffectOnKafka::RestartsKafka,
                            is_parallel,
                            place,
                        },
                    );
                }
                // One handler may notify the next.
                for name in run.signals_of(written, host, context) {
                    let signals =
                        causes.iter().map(|outcome| ChangeSignal { name: name.clone(), outcome: *outcome });
                    run.progress.signals.entry(host).or_default().extend(signals);
                }
                run.spend(causes.len());
            });
        }
    }

    /// The numbers of the outcomes that make this task run.
    fn causes(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<usize> {
        let awaited = self.awaited_by(written, host, context);
        let signals = self.progress.signals.get(&host).map_or(&[][..], Vec::as_slice);
        if awaited.is_empty() || !self.spend(awaited.len() * signals.len() / 16) {
            return Vec::new();
        }
        let is_awaited = |signal: &&ChangeSignal| {
            awaited.iter().any(|name| script::fits(&signal.name, name) || script::fits(name, &signal.name))
        };
        kraftlint_reading::sort::distinct(signals.iter().filter(is_awaited).map(|signal| signal.outcome))
    }

    fn blame(&mut self, causes: &[usize], host: usize, effect: EffectOnKafka, restart: RestartHandler) {
        let Some(setup) = self.setups.get_mut(host) else { return };
        for number in causes {
            let Some(outcome) = setup.outcomes.get_mut(*number) else { continue };
            let is_for_kafka =
                outcome.text.as_ref().is_some_and(|text| text.as_str().contains("PROCESS_ROLES"));
            if effect != EffectOnKafka::Unknown || is_for_kafka || outcome.roles().is_some() {
                outcome.restart = outcome.restart.max(Some(restart));
            }
        }
    }
}

fn is_jinja_comment(line: &str) -> bool {
    let rest = line.trim().strip_prefix("{#").and_then(|rest| rest.split_once("#}"));
    rest.is_some_and(|(_, behind)| behind.is_empty())
}
