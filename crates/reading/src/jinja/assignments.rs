//! Sets and changes the variables of a template.
//!
//! Values are immutable here, while Python changes them in place. A change is therefore only tracked if a single variable
//! refers to the value; any other change makes all variables unknown.

use minijinja::machinery::ast::{Expr, Set, SetBlock, Spanned};

use super::evaluator::{EvaluationPass, TemplateVariable, ValueAliasing};
use super::limits::COPIED_UNITS_PER_STEP;
use super::output::TemplateOutput;
use super::value::JinjaValue;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Runs `{% set target = expression %}`.
    pub(super) fn run_set(&mut self, set: &Set<'t>) {
        let value = self.evaluate_allowing_undefined(&set.expr);
        let aliasing =
            if creates_collection(&set.expr) { ValueAliasing::Unique } else { ValueAliasing::MayBeShared };
        self.assign(&set.target, value, aliasing);
    }

    /// Runs `{% set target %}…{% endset %}`. With a filter, as in `{% set target | trim %}`, the value is unknown.
    pub(super) fn run_set_block(&mut self, set: &Spanned<SetBlock<'t>>) -> Option<()> {
        let mut captured = TemplateOutput::new(self.node_place(set.span()));
        self.run_block(&set.body, &mut captured)?;

        let value = if set.filter.is_none() { captured.text.into() } else { JinjaValue::Unknown };
        self.assign(&set.target, value, ValueAliasing::Unique);
        Some(())
    }

    /// Assigns `value` to the `target` of a `set` or `for` statement. Under an unknown condition, the target becomes unknown.
    pub(super) fn assign(&mut self, target: &Expr<'t>, value: JinjaValue, aliasing: ValueAliasing) {
        match target {
            Expr::Var(variable) => {
                let value = if self.is_conditional { JinjaValue::Unknown } else { value };
                if let Some(scope) = self.local_scopes.last_mut() {
                    scope.insert(variable.id, TemplateVariable { value, aliasing });
                }
            }
            Expr::List(list) => self.unpack(&list.items, &value),
            Expr::Tuple(tuple) => self.unpack(&tuple.items, &value),
            // An attribute of a namespace, as in `{% set ns.count = 1 %}`.
            _ => self.mutate(target, value),
        }
    }

    /// Assigns the items of `value` to `targets`, as in `for key, item in …`. If the lengths differ, all targets become unknown.
    fn unpack(&mut self, targets: &[Expr<'t>], value: &JinjaValue) {
        self.evaluator.limits.spend(value.entries().count());
        let items = value.loop_items().filter(|items| items.len() == targets.len()).unwrap_or_default();
        for (index, target) in targets.iter().enumerate() {
            let item = items.get(index).cloned().unwrap_or(JinjaValue::Unknown);
            self.assign(target, item, ValueAliasing::MayBeShared);
        }
    }

    /// Replaces the value of `target`, which is an existing variable or a part of one, such as `ns.voters`.
    pub(super) fn mutate(&mut self, target: &Expr<'t>, new_value: JinjaValue) {
        let new_value = if self.is_conditional { JinjaValue::Unknown } else { new_value };
        match target {
            Expr::Var(variable) => self.mutate_variable(variable.id, new_value),
            Expr::GetAttr(access) => {
                let key = JinjaValue::string(access.name, self.node_place(access.span()));
                self.mutate_entry(&access.expr, key, new_value);
            }
            Expr::GetItem(access) => {
                let key = self.evaluate(&access.subscript_expr);
                self.mutate_entry(&access.expr, key, new_value);
            }
            _ => self.has_untracked_change = true,
        }
    }

    fn mutate_variable(&mut self, name: &str, new_value: JinjaValue) {
        match self.local_scopes.iter_mut().rev().find_map(|scope| scope.get_mut(name)) {
            Some(local) if local.aliasing == ValueAliasing::Unique => local.value = new_value,
            _ => self.has_untracked_change = true,
        }
    }

    /// Replaces the dictionary `container` with a copy in which `key` has `new_value`.
    fn mutate_entry(&mut self, container: &Expr<'t>, key: JinjaValue, new_value: JinjaValue) {
        let old = self.evaluate(container);
        if !self.evaluator.limits.enter(steps_to_copy(&old)) {
            self.has_untracked_change = true;
            return;
        }

        // Under an unknown condition, only this entry becomes unknown, and not the whole dictionary.
        let was_conditional = std::mem::take(&mut self.is_conditional);
        self.mutate(container, old.updated_with(&JinjaValue::map([(key, new_value)])));
        self.is_conditional = was_conditional;
        self.evaluator.limits.leave();
    }
}

/// Returns the cost of making a changed copy of a list or dictionary.
pub(super) fn steps_to_copy(collection: &JinjaValue) -> usize {
    collection.size() / COPIED_UNITS_PER_STEP + collection.entries().count()
}

/// Returns `true` if `expression` creates a new list or dictionary, as `[]` and `namespace()` do.
fn creates_collection(expression: &Expr<'_>) -> bool {
    match expression {
        Expr::List(_) | Expr::Map(_) => true,
        Expr::Call(call) => {
            matches!(&call.expr, Expr::Var(function) if matches!(function.id, "namespace" | "dict"))
        }
        _ => false,
    }
}
