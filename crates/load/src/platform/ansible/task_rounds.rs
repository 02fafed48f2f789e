//! Expands a task into its rounds on a host: one for each item of its loop, or a single one if it has no loop.

use super::run::{PlaybookRun, STEPS_PER_ROUND, TaskContext, TaskHosts};
use super::task::{self, TaskCertainty};
use super::variables::VariableLayer;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// The cost of making the variables for one item of a loop, in budget steps.
const STEPS_PER_ITEM: usize = 30;

impl PlaybookRun<'_, '_, '_> {
    /// Charges the budget for the items of a task's loop in advance, so that a loop that is far too long does not begin.
    ///
    /// Returns `false` if the budget runs out.
    pub(super) fn prepay_loop(
        &self,
        task_yaml: &JinjaValue,
        hosts: &TaskHosts,
        context: &TaskContext,
    ) -> bool {
        let Some((_, items)) = task::loop_of(task_yaml) else { return true };
        hosts.iter().all(|(host, _)| {
            let item_count =
                self.evaluate(*host, context, |evaluator| evaluator.render_value(items)).as_list().len();
            self.spend(item_count * STEPS_PER_ITEM)
        })
    }

    /// Calls `work` for each round of a task on a host, unless the task's conditions skip that round.
    ///
    /// The conditions are evaluated round by round, so they see the facts that earlier rounds have set.
    pub(super) fn for_each_round(
        &mut self,
        task_yaml: &JinjaValue,
        (host, certainty): (usize, TaskCertainty),
        context: &TaskContext,
        mut work: impl FnMut(&mut Self, &TaskContext, TaskCertainty),
    ) {
        let mut run_round = |run: &mut Self, context: &TaskContext, certainty: TaskCertainty| {
            let certainty = certainty.min(run.round_certainty(host, context));
            if certainty > TaskCertainty::Never {
                work(run, context, certainty);
            }
        };
        let Some(task_loop) =
            self.evaluate(host, context, |evaluator| TaskLoop::evaluate(task_yaml, evaluator))
        else {
            return run_round(self, context, certainty);
        };
        if !self.spend(task_loop.round_variables.len() + context.steps_to_clone()) {
            return;
        }

        let certainty =
            if task_loop.has_known_items { certainty } else { certainty.min(TaskCertainty::Perhaps) };
        let mut round_context = context.clone();
        for variables in task_loop.round_variables {
            round_context.variables.parameters.push(VariableLayer::from_value(&variables));
            run_round(self, &round_context, certainty);
            round_context.variables.parameters.pop();
        }
    }

    /// Charges the budget for a round, and returns whether its conditions hold. Returns `Never` if the budget runs out.
    fn round_certainty(&self, host: usize, context: &TaskContext) -> TaskCertainty {
        if !self.spend(STEPS_PER_ROUND + context.conditions.len()) {
            return TaskCertainty::Never;
        }
        self.evaluate(host, context, |evaluator| task::evaluate_conditions(&context.conditions, evaluator))
    }
}

/// The evaluated loop of a task.
struct TaskLoop {
    /// For each round, a dictionary with the item, and with the index if `index_var` asks for it.
    round_variables: Vec<JinjaValue>,
    /// If `false`, a single round with an unknown item represents all rounds.
    has_known_items: bool,
}

impl TaskLoop {
    /// Returns `None` if the task has no loop.
    fn evaluate(task_yaml: &JinjaValue, evaluator: &mut JinjaEvaluator<'_>) -> Option<TaskLoop> {
        let (keyword, written) = task::loop_of(task_yaml)?;
        let place = keyword.place()?;
        let items = loop_items(keyword.raw_text(), &evaluator.render_value(written), place);

        let loop_control = |name: &str| task_yaml.get("loop_control")?.get(name).cloned();
        let item_name = loop_control("loop_var").unwrap_or_else(|| JinjaValue::string("item", place));
        let index_name = loop_control("index_var");
        let variables = |item: JinjaValue, index: JinjaValue| {
            let index_variable = index_name.clone().map(|name| (name, index));
            JinjaValue::map([(item_name.clone(), item)].into_iter().chain(index_variable))
        };

        let Some(items) = items else {
            let round_variables = vec![variables(JinjaValue::Unknown, JinjaValue::Unknown)];
            return Some(TaskLoop { round_variables, has_known_items: false });
        };
        let rounds = items
            .into_iter()
            .enumerate()
            .map(|(index, item)| variables(item, JinjaValue::from_count(index, place)));
        Some(TaskLoop { round_variables: rounds.collect(), has_known_items: true })
    }
}

/// Returns the items that a loop `keyword` makes of its `value`, or `None` if they are unknown.
fn loop_items(keyword: &str, value: &JinjaValue, place: Span) -> Option<Vec<JinjaValue>> {
    match (keyword, value) {
        ("loop" | "with_list", JinjaValue::List(_)) => Some(value.as_list().to_vec()),
        // `with_items` flattens one level, so an unknown item may be a list of any length.
        ("with_items", JinjaValue::List(_))
            if value.as_list().iter().all(|item| item.is_defined() == Some(true)) =>
        {
            Some(value.as_list().iter().flat_map(JinjaValue::as_list).cloned().collect())
        }
        ("with_dict", JinjaValue::Map(_)) => {
            let field = |name: &str, part: &JinjaValue| (JinjaValue::string(name, place), part.clone());
            let items = value
                .entries()
                .map(|(key, value)| JinjaValue::map([field("key", key), field("value", value)]));
            Some(items.collect())
        }
        _ => None,
    }
}
