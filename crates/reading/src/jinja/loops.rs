//! Runs `{% for … %}` statements.

use minijinja::machinery::ast::{Expr, ForLoop, Spanned};

use super::evaluator::{EvaluationPass, TemplateVariable, ValueAliasing};
use super::limits::SEARCHED_BYTES_PER_STEP;
use super::output::TemplateOutput;
use super::value::JinjaValue;
use crate::hash::HashMap;
use crate::source::Span;
use crate::words::contains_any;

/// The cost of creating the variable `loop` for one iteration.
const STEPS_PER_ITERATION: usize = 16;

/// Texts which suggest that a template handles undefined values. `d(` is the short form of `default(`.
const UNDEFINED_GUARDS: [&str; 3] = ["default", "defined", "d("];

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Runs a loop. If its items are unknown, both its body and its `else` branch run once, as conditional code.
    pub(super) fn run_loop(
        &mut self,
        for_loop: &Spanned<ForLoop<'t>>,
        output: &mut TemplateOutput,
    ) -> Option<()> {
        let iterable = self.evaluate_iterable(for_loop);
        let place = self.expression_place(&for_loop.iter);

        self.local_scopes.push(HashMap::default());
        match iterable.loop_items().and_then(|items| self.filter_loop_items(for_loop, &items)) {
            Some(items) if items.is_empty() => self.run_block(&for_loop.else_body, output)?,
            Some(items) => {
                for (index, item) in items.iter().enumerate() {
                    self.evaluator.limits.spend(STEPS_PER_ITERATION);
                    self.begin_iteration(&for_loop.target, item.clone(), loop_variable(&items, index, place));
                    self.run_block(&for_loop.body, output)?;
                }
            }
            None => {
                self.begin_iteration(&for_loop.target, JinjaValue::Unknown, JinjaValue::Unknown);
                self.run_both_branches([&for_loop.body, &for_loop.else_body], place, output)?;
            }
        }
        self.local_scopes.pop();
        Some(())
    }

    /// Evaluates the expression after `in`. Undefined items are no failure if the loop may test for them.
    fn evaluate_iterable(&mut self, for_loop: &Spanned<ForLoop<'t>>) -> JinjaValue {
        let loop_source = self.node_text(for_loop.span()).as_str();
        self.evaluator.limits.spend(loop_source.len() / SEARCHED_BYTES_PER_STEP);
        if contains_any(loop_source, &UNDEFINED_GUARDS) {
            self.evaluate_allowing_undefined(&for_loop.iter)
        } else {
            self.evaluate(&for_loop.iter)
        }
    }

    /// Returns the `items` that satisfy the condition in `for … in … if condition`, or all items if there is no condition.
    ///
    /// Returns `None` if the condition is unknown for any item.
    fn filter_loop_items(&mut self, for_loop: &ForLoop<'t>, items: &[JinjaValue]) -> Option<Vec<JinjaValue>> {
        if !self.evaluator.limits.spend(items.len()) {
            return None;
        }
        let Some(condition) = &for_loop.filter_expr else { return Some(items.to_vec()) };

        let mut kept = Vec::new();
        for item in items {
            self.begin_iteration(&for_loop.target, item.clone(), JinjaValue::Unknown);
            if self.evaluate(condition).truthiness()? {
                kept.push(item.clone());
            }
        }
        Some(kept)
    }

    /// Discards the variables of the previous iteration, and sets `target` to `item` and `loop` to `loop_value`.
    fn begin_iteration(&mut self, target: &Expr<'t>, item: JinjaValue, loop_value: JinjaValue) {
        if let Some(scope) = self.local_scopes.last_mut() {
            scope.clear();
            scope
                .insert("loop", TemplateVariable { value: loop_value, aliasing: ValueAliasing::MayBeShared });
        }

        // Even under an unknown condition, the target has this value whenever the body runs.
        let was_conditional = std::mem::take(&mut self.is_conditional);
        self.assign(target, item, ValueAliasing::MayBeShared);
        self.is_conditional = was_conditional;
    }
}

/// Returns Jinja's special variable `loop` for the iteration over the item at `index`.
///
/// The first iteration has no `previtem`, and the last has no `nextitem`.
fn loop_variable(items: &[JinjaValue], index: usize, place: Span) -> JinjaValue {
    let remaining = items.len() - index;
    let previous = index.checked_sub(1).and_then(|previous| items.get(previous));
    let attributes = [
        ("index0", Some(JinjaValue::from_count(index, place))),
        ("index", Some(JinjaValue::from_count(index + 1, place))),
        ("revindex0", Some(JinjaValue::from_count(remaining - 1, place))),
        ("revindex", Some(JinjaValue::from_count(remaining, place))),
        ("length", Some(JinjaValue::from_count(items.len(), place))),
        ("first", Some(JinjaValue::Bool(index == 0, place))),
        ("last", Some(JinjaValue::Bool(remaining == 1, place))),
        ("previtem", previous.cloned()),
        ("nextitem", items.get(index + 1).cloned()),
    ];
    let entries = attributes.into_iter().filter_map(|(name, value)| {
        let value = value?;
        Some((JinjaValue::string(name, place), value))
    });
    JinjaValue::map(entries)
}
