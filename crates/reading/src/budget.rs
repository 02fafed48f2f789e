//! Limits the work that one reader may do in a run. A few lines of input can expand to any number of hosts, pods or loop iterations.
//!
//! A budget counts work, not time, so the same input always reaches a limit at the same place.
//!
//! The work is done in *parts*, such as one part for each Ansible inventory. [`Budget::shared_by`] reserves a share for each part, so
//! that one huge part cannot starve the others.

use std::cell::Cell;

use crate::gap::{GapCause, InputGap};
use crate::source::Span;

/// A clause that tells the user which limit was reached, such as "it would exceed the limit of 256 MiB per run".
pub type BudgetLimit = &'static str;

/// Creates the gap for input at `span` that exceeds `limit`. `skipped` is a clause that says what was not checked.
pub fn over_limit_gap(limit: BudgetLimit, span: Span, skipped: &str) -> InputGap {
    InputGap::new(span, GapCause::OverLimit, format!("{skipped}: {limit}"))
}

/// The steps in a budget. One step takes about as long as evaluating one node of an expression.
const MAX_STEPS: usize = 40_000_000;
const TOO_MANY_STEPS: BudgetLimit = "it would exceed the limit of 40 million steps per run";

/// The steps in a budget for speculative work.
const MAX_STEPS_FOR_GUESSES: usize = MAX_STEPS / 20;

/// The bytes in a budget. Readers charge an estimate of the memory that stays in use.
const MAX_BYTES: usize = 256 << 20;
const TOO_MANY_BYTES: BudgetLimit = "it would exceed the limit of 256 MiB per run";

/// The steps and the memory that one reader may still use.
#[derive(Debug)]
pub struct Budget {
    steps: Account,
    bytes: Account,
    /// The first limit that made a value of the current part unknown.
    noted_limit: Cell<Option<BudgetLimit>>,
    /// The limit that stopped the current part.
    stopping_limit: Cell<Option<BudgetLimit>>,
}

impl Default for Budget {
    /// Creates a budget without reserved shares, so that the first part may use all of it.
    fn default() -> Budget {
        Budget::shared_by(0)
    }
}

impl Budget {
    /// Creates a budget for `part_count` calls of [`Budget::run_part`].
    ///
    /// Half of the budget is reserved for the parts in equal shares, so that no part can leave the later ones with nothing.
    pub fn shared_by(part_count: usize) -> Budget {
        Budget {
            steps: Account::new(MAX_STEPS, part_count),
            bytes: Account::new(MAX_BYTES, part_count),
            noted_limit: Cell::default(),
            stopping_limit: Cell::default(),
        }
    }

    /// Creates a budget with fewer steps, for speculative work that may lead to nothing.
    pub fn for_guesses() -> Budget {
        Budget { steps: Account::new(MAX_STEPS_FOR_GUESSES, 0), ..Budget::default() }
    }

    /// Runs one part of the work, and returns its result with the first limit that it passed to [`Budget::note_limit`].
    ///
    /// If a limit stopped the part, returns only that limit, because findings about half of a cluster would be false.
    pub fn run_part<T>(&self, work: impl FnOnce() -> T) -> Result<(T, Option<BudgetLimit>), BudgetLimit> {
        self.steps.release_share();
        self.bytes.release_share();

        let result = work();

        let noted_limit = self.noted_limit.take();
        match self.stopping_limit.take() {
            Some(limit) => Err(limit),
            None => Ok((result, noted_limit)),
        }
    }

    /// Charges `steps` to the budget, and returns `true` if the current part may continue.
    pub fn spend_steps(&self, steps: usize) -> bool {
        self.charge(&self.steps, steps, TOO_MANY_STEPS)
    }

    /// Charges `bytes` of memory to the budget, and returns `true` if the current part may continue.
    pub fn spend_bytes(&self, bytes: usize) -> bool {
        self.charge(&self.bytes, bytes, TOO_MANY_BYTES)
    }

    /// Refunds memory that is no longer in use.
    pub fn refund_bytes(&self, bytes: usize) {
        self.bytes.available.set(self.bytes.available.get() + bytes);
    }

    /// Records that a value is unknown because of `limit`, without stopping the current part. Only the first limit is kept.
    pub fn note_limit(&self, limit: BudgetLimit) {
        self.noted_limit.set(self.noted_limit.get().or(Some(limit)));
    }

    /// Stops the current part because of `limit`, so that all its further charges fail. Only the first limit is kept.
    pub fn stop(&self, limit: BudgetLimit) {
        self.stopping_limit.set(self.stopping_limit.get().or(Some(limit)));
    }

    /// Takes `amount` from `account`, or stops the current part with `limit` if too little is available.
    fn charge(&self, account: &Account, amount: usize, limit: BudgetLimit) -> bool {
        if self.stopping_limit.get().is_some() {
            return false;
        }
        let Some(remaining) = account.available.get().checked_sub(amount) else {
            self.stop(limit);
            return false;
        };
        account.available.set(remaining);
        true
    }
}

/// The balance of one resource: steps or bytes.
#[derive(Debug)]
struct Account {
    /// The amount that the current part may use.
    available: Cell<usize>,
    /// The total that is reserved for the parts that have not started.
    reserved: Cell<usize>,
    /// The amount that is reserved for each part.
    share: usize,
}

impl Account {
    fn new(total: usize, part_count: usize) -> Account {
        let share = (total / 2).checked_div(part_count).unwrap_or(0);
        let reserved = share * part_count;
        Account { available: Cell::new(total - reserved), reserved: Cell::new(reserved), share }
    }

    /// Makes the reserved share of one part available.
    fn release_share(&self) {
        let share = self.share.min(self.reserved.get());
        self.reserved.set(self.reserved.get() - share);
        self.available.set(self.available.get() + share);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_leaves_the_shares_of_later_ones() {
        let budget = Budget::shared_by(2);

        assert_eq!(budget.run_part(|| while budget.spend_steps(MAX_STEPS / 100) {}), Err(TOO_MANY_STEPS));
        assert_eq!(budget.run_part(|| budget.spend_steps(MAX_STEPS / 4)), Ok((true, None)));
    }

    #[test]
    fn an_only_part_may_take_all() {
        let budget = Budget::shared_by(1);

        assert_eq!(budget.run_part(|| budget.spend_bytes(MAX_BYTES)), Ok((true, None)));
        assert_eq!(budget.run_part(|| budget.spend_bytes(1)), Err(TOO_MANY_BYTES));
    }
}
