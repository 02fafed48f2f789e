//! Links each task to the handlers that run if it changes something, so that a plan knows which changes restart Kafka.
//!
//! This covers `listen`, handlers that notify or include others, and tasks with `when: result is changed`. If the settings of a
//! node notify an unknown script or service, the restart is recorded as uncertain.

use super::config;
use super::progress::ChangeSignal;
use super::restarts::EffectOnKafka;
use super::run::{PlaybookRun, TaskContext, TaskHosts};
use crate::shared::files::ansible_delivery::{DeliveredItem, digest};
use crate::shared::prelude::*;
use kraftlint_model::diff::ansible_handlers::{RestartHandler, TaskOutcome};
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate};
use kraftlint_reading::text::HOLE;

/// How many comparisons of two names cost one step of the budget.
const COMPARISONS_PER_STEP: usize = 16;

/// What a task transfers to a host.
pub(super) enum TaskPayload {
    Nothing,
    /// A file with its rendered text, which is `None` if the template cannot be rendered.
    Template(FileId, Option<RenderedTemplate>),
    /// The text of the option `content`.
    Content(RenderedTemplate),
    /// The paths of files that are copied unchanged.
    Files(Vec<String>),
}

impl PlaybookRun<'_, '_, '_> {
    /// Returns the outcome of the task at `place`. Its digest only covers `payload`; [`PlaybookRun::record_outcome`] adds the options.
    pub(super) fn outcome_of_payload(
        &self,
        place: Span,
        options: &JinjaValue,
        payload: &TaskPayload,
        host: usize,
        context: &TaskContext,
    ) -> TaskOutcome {
        let (text, payload_digest) = match payload {
            TaskPayload::Nothing => (None, digest("")),
            TaskPayload::Template(_, Some(rendered)) | TaskPayload::Content(rendered) => {
                (Some(rendered.text.to_text()), digest((rendered.text.as_str(), &rendered.conditional_texts)))
            }
            TaskPayload::Template(file, None) => {
                let text = script::text_with_mark(*file, self.repository.reader.sources.file(*file).as_str());
                let lines = Vec::from_iter(text.as_str().lines().filter(|line| !is_jinja_comment(line)));
                let source_digest = digest(lines);
                (Some(text), source_digest)
            }
            TaskPayload::Files(names) => (None, self.digest_of_files(names)),
        };

        let dest = options.get("dest").and_then(|dest| self.render_text(host, context, dest));
        let path = dest.map(|dest| dest.as_str().replace(HOLE, "…"));
        TaskOutcome { task: place, path, text, digest: payload_digest, restart: None }
    }

    /// Returns one digest for the contents of the files `names`. Each file is only read once in a run.
    fn digest_of_files(&self, names: &[String]) -> u64 {
        let mut cache = self.copied_file_digests.borrow_mut();
        let read = |name: &String| digest(self.repository.reader.files.read(name).ok());
        let digests = names.iter().map(|name| *cache.entry(name.clone()).or_insert_with_key(read));
        digest(Vec::from_iter(digests))
    }

    /// Stores the `outcome` of the task `written` on `host`, with the signals that the task sends if it changes something.
    ///
    /// A *signal* is a name in `notify` or `register`. The digests in `items` are added to that of the outcome.
    /// They cover the options of the task and the unknown parts of its file.
    pub(super) fn record_outcome(
        &mut self,
        mut outcome: TaskOutcome,
        items: &[DeliveredItem],
        written: &JinjaValue,
        options: &JinjaValue,
        host: usize,
        context: &TaskContext,
    ) {
        let mut digests = vec![outcome.digest];
        for item in items {
            if let DeliveredItem::Digests { marks, .. } = item {
                digests.extend(marks.iter().map(|mark| mark.digest));
            }
        }
        outcome.digest = digest((digests, &outcome.path));

        // With `force: false`, an existing file is never changed.
        let force = options.get("force").and_then(|force| self.render_text(host, context, force));
        let only_creates =
            force.is_some_and(|force| force.known().is_some_and(|word| !config::is_truthy(word)));
        let names = if only_creates { Vec::new() } else { self.sent_signals(written, host, context) };
        if names.is_empty() {
            outcome.text = None;
        }

        let bytes = size_of::<TaskOutcome>() + outcome.text.as_ref().map_or(0, |text| text.as_str().len());
        if self.budget.spend_bytes(bytes)
            && let Some(setup) = self.setups.get_mut(host)
        {
            let signals = names.into_iter().map(|name| ChangeSignal { name, outcome: setup.outcomes.len() });
            self.progress.signals.entry(host).or_default().extend(signals);
            setup.outcomes.push(outcome);
        }
    }

    /// If the task `written` runs because earlier tasks changed something, records on their outcomes whether it restarts Kafka.
    pub(super) fn record_triggered_restarts(
        &mut self,
        written: &JinjaValue,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) {
        if self.progress.signals.is_empty() || context.is_check_mode {
            return;
        }
        let may_be_sequential = context.is_throttled || context.runs_once || context.delegate.is_some();
        let is_parallel = hosts.len() > 1 && self.play.is_exact_batch && !may_be_sequential;

        for &(host, certainty) in hosts {
            let triggers = self.triggering_outcomes(written, host, context);
            if triggers.is_empty() {
                continue;
            }
            self.for_each_round(written, (host, certainty), context, |run, context, _| {
                if let Some((effect, place)) = run.effect_on_kafka(written, host, context) {
                    let is_certain = effect == EffectOnKafka::RestartsKafka;
                    run.attach_restart(
                        &triggers,
                        host,
                        effect,
                        RestartHandler { is_certain, is_parallel, place },
                    );
                }
                // A handler may notify another one, which then has the same triggers.
                for name in run.sent_signals(written, host, context) {
                    let signals =
                        triggers.iter().map(|&outcome| ChangeSignal { name: name.clone(), outcome });
                    run.progress.signals.entry(host).or_default().extend(signals);
                }
                run.spend(triggers.len());
            });
        }
    }

    /// Returns the indices of the outcomes on `host` that make the task `written` run if they change.
    fn triggering_outcomes(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<usize> {
        let awaited = self.awaited_signals(written, host, context);
        let signals = self.progress.signals.get(&host).map_or(&[][..], Vec::as_slice);
        if awaited.is_empty() || !self.spend(awaited.len() * signals.len() / COMPARISONS_PER_STEP) {
            return Vec::new();
        }

        // Either name may have holes.
        let is_awaited = |signal: &&ChangeSignal| {
            awaited.iter().any(|name| {
                script::may_expand_to(&signal.name, name) || script::may_expand_to(name, &signal.name)
            })
        };
        distinct(signals.iter().filter(is_awaited).map(|signal| signal.outcome))
    }

    /// Returns the names under which other tasks learn of a change by the task `written`: those in `notify` and `register`.
    fn sent_signals(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<String> {
        if written.get("changed_when").and_then(JinjaValue::truthiness) == Some(false) {
            return Vec::new();
        }
        let names =
            self.evaluate_signal_names(context.notifies.iter().chain(written.get("register")), host, context);
        // A handler may be qualified by its role, as in `kafka : restart broker`.
        names.iter().filter_map(|name| name.rsplit(" : ").next()).map(str::to_owned).collect()
    }

    /// Returns the names of the signals that make the task `written` run.
    ///
    /// These are the `name` and `listen` of a handler, and all words in conditions such as `when: result is changed`.
    fn awaited_signals(&self, written: &JinjaValue, host: usize, context: &TaskContext) -> Vec<String> {
        let entries = context.handler.iter().flat_map(|handler| [handler, written]);
        let handler_names = entries.flat_map(|entry| [entry.get("name"), entry.get("listen")]).flatten();
        let mut names = self.evaluate_signal_names(handler_names, host, context);

        for condition in context.conditions.iter().map(JinjaValue::raw_text) {
            if condition.contains("changed") {
                names.extend(condition.split(|c: char| !c.is_alphanumeric() && c != '_').map(str::to_owned));
            }
        }
        names
    }

    /// Evaluates `values`, each of which is a name or a list of names.
    fn evaluate_signal_names<'v>(
        &self,
        values: impl Iterator<Item = &'v JinjaValue>,
        host: usize,
        context: &TaskContext,
    ) -> Vec<String> {
        let mut names = Vec::new();
        for written in values {
            let value = self.evaluate(host, context, |evaluator| evaluator.render_value(written));
            let Some(place) = written.as_list().iter().find_map(JinjaValue::place) else { continue };
            names.extend(value.as_list().iter().map(|name| name.to_traced_text(place).as_str().to_owned()));
        }
        names
    }

    /// Attaches `restart` to the outcomes on `host` whose indices are `triggers`. An outcome keeps the greatest of its restarts.
    fn attach_restart(
        &mut self,
        triggers: &[usize],
        host: usize,
        effect: EffectOnKafka,
        restart: RestartHandler,
    ) {
        let Some(setup) = self.setups.get_mut(host) else { return };
        for &index in triggers {
            let Some(outcome) = setup.outcomes.get_mut(index) else { continue };
            // An unknown script or service is only suspected of restarting Kafka if the settings of a node trigger it.
            if effect != EffectOnKafka::Unknown || writes_node_settings(outcome) {
                outcome.restart = outcome.restart.max(Some(restart));
            }
        }
    }
}

/// Returns `true` if the written file sets `process.roles`, as a property or as an environment variable.
fn writes_node_settings(outcome: &TaskOutcome) -> bool {
    outcome.text.as_ref().is_some_and(|text| text.as_str().contains("PROCESS_ROLES"))
        || outcome.roles().is_some()
}

/// Returns `true` if `line` consists of a single `{# … #}`.
fn is_jinja_comment(line: &str) -> bool {
    let comment = line.trim().strip_prefix("{#").and_then(|rest| rest.split_once("#}"));
    comment.is_some_and(|(_, after)| after.is_empty())
}
