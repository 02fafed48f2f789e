//! Keeps the evaluation of templates within limits on work, memory, nesting and the size of values.
//!
//! Work is counted in the steps of a [`Budget`], and sizes in the units of [`JinjaValue::size`].

use minijinja::syntax::SyntaxConfig;

use super::parser_input::{JinjaSourceKind, TOO_COMPLEX, is_safe_to_parse};
use super::value::{JinjaValue, MEMORY_BYTES_PER_UNIT};
use crate::budget::{Budget, BudgetLimit};

/// The maximum nesting of statements, expressions, variables and values.
pub(super) const MAX_DEPTH: usize = 100;
const TOO_DEEP: BudgetLimit = "its expressions or values are nested beyond the limit of 100 levels";

/// The maximum size of a value. Shared parts count each time: `[a, a]` is cheap to build, but prints `a` twice.
const MAX_SIZE: usize = 200_000;
const TOO_LARGE: BudgetLimit = "it has a value beyond the limit of 200,000 items or 3 MB";

/// The cost of starting the parser.
const STEPS_PER_PARSER_START: usize = 16;
/// The cost of parsing one tag.
const STEPS_PER_TAG: usize = 4;
/// The cost of converting one unit of a value for minijinja.
const STEPS_PER_CONVERTED_UNIT: usize = 2;

/// How much text one step pays for when the text is parsed or matched.
pub(super) const PARSED_BYTES_PER_STEP: usize = 16;
/// How much text one step pays for when the text is only searched.
pub(super) const SEARCHED_BYTES_PER_STEP: usize = 256;
/// How much of a value one step pays for when an operator, filter or method goes through the value.
pub(super) const VISITED_UNITS_PER_STEP: usize = 4;
/// How much of a value one step pays for when the value is copied in order to change it.
pub(super) const COPIED_UNITS_PER_STEP: usize = 16;

/// The resources that one evaluator uses. Each method that returns a `bool` returns `false` if a limit is exceeded.
pub(super) struct EvaluationLimits<'b> {
    budget: &'b Budget,
    /// The memory taken from the budget, which is returned on drop.
    reserved_bytes: usize,
    /// The most recently exceeded limit on size, nesting or complexity.
    last_exceeded: Option<BudgetLimit>,
    /// The current level of nesting.
    depth: usize,
}

impl<'b> EvaluationLimits<'b> {
    pub(super) fn new(budget: &'b Budget) -> EvaluationLimits<'b> {
        EvaluationLimits { budget, reserved_bytes: 0, last_exceeded: None, depth: 0 }
    }

    /// Takes `steps` from the budget. Once the budget is exhausted, all later charges fail too.
    pub(super) fn spend(&mut self, steps: usize) -> bool {
        self.budget.spend_steps(steps)
    }

    /// Takes the steps and the memory for a new value of `size` from the budget.
    pub(super) fn allocate(&mut self, size: usize) -> bool {
        let bytes = size.saturating_mul(MEMORY_BYTES_PER_UNIT);
        if !self.spend(size) || !self.budget.spend_bytes(bytes) {
            return false;
        }
        self.reserved_bytes += bytes;
        true
    }

    /// Checks that a value of `size` is allowed.
    pub(super) fn check_size(&mut self, size: usize) -> bool {
        self.check(size <= MAX_SIZE, TOO_LARGE)
    }

    /// Pays for a result and returns it, or returns an unknown value if a limit is exceeded.
    ///
    /// Every result passes through here, so other code can assume that no value is huge or deeply nested.
    pub(super) fn admit(&mut self, value: JinjaValue) -> JinjaValue {
        let is_paid = if value.is_unshared() {
            self.allocate(value.size())
        } else {
            // Most uses of a string search it for holes.
            self.spend(value.raw_text().len() / SEARCHED_BYTES_PER_STEP)
        };
        if is_paid && self.check_size(value.size()) && self.check(value.depth() <= MAX_DEPTH, TOO_DEEP) {
            return value;
        }
        JinjaValue::Unknown
    }

    /// Pays for parsing `source`, and checks that it is not too complex for the parser.
    pub(super) fn pay_for_parsing(
        &mut self,
        source: &str,
        kind: JinjaSourceKind,
        syntax: &SyntaxConfig,
    ) -> bool {
        let estimated_tags = source.matches('{').count();
        let steps =
            STEPS_PER_PARSER_START + estimated_tags * STEPS_PER_TAG + source.len() / PARSED_BYTES_PER_STEP;
        self.spend(steps) && self.check(is_safe_to_parse(source, kind, syntax), TOO_COMPLEX)
    }

    /// Pays for passing values with a total of `size` to minijinja.
    pub(super) fn pay_for_library_call(&mut self, size: usize) -> bool {
        self.spend(size * STEPS_PER_CONVERTED_UNIT)
    }

    /// Spends `steps` and goes one level deeper. After a successful call, [`EvaluationLimits::leave`] must follow.
    pub(super) fn enter(&mut self, steps: usize) -> bool {
        let is_allowed = self.spend(steps) && self.check(self.depth < MAX_DEPTH, TOO_DEEP);
        self.depth += usize::from(is_allowed);
        is_allowed
    }

    /// Leaves the level that [`EvaluationLimits::enter`] has entered.
    pub(super) fn leave(&mut self) {
        self.depth -= 1;
    }

    /// Ends the budget's current part, such as an inventory, if a limit on size, nesting or complexity was exceeded.
    pub(super) fn stop_if_exceeded(&self) {
        if let Some(limit) = self.last_exceeded {
            self.budget.stop(limit);
        }
    }

    /// Returns `is_within_limit`, and records `limit` as exceeded if that is `false`.
    fn check(&mut self, is_within_limit: bool, limit: BudgetLimit) -> bool {
        if !is_within_limit {
            self.last_exceeded = Some(limit);
            self.budget.note_limit(limit);
        }
        is_within_limit
    }
}

impl Drop for EvaluationLimits<'_> {
    fn drop(&mut self) {
        self.budget.refund_bytes(self.reserved_bytes);
    }
}
