//! Limits on the work that one reader may do in a run. A few lines of input can expand to any number of hosts, pods or loop iterations.
//!
//! A budget counts work, not time, so the same input always reaches a limit at the same place.
//!
//! One huge project cannot use up a budget alone: half of Ansible's budgets is shared equally among the inventories, and up to 10 pods
//! of a set, or hosts with env files, are always read.

use std::cell::Cell;

use crate::gap::{GapCause, InputGap};
use crate::source::Span;

/// Which limit was met, in words for the user. "It" is what was not read.
pub type BudgetLimit = &'static str;

/// Tells the user `what` was not checked at `span`, and why.
pub fn beyond(limit: BudgetLimit, span: Span, what: &str) -> InputGap {
    InputGap::new(span, GapCause::OverLimit, format!("{what}: {limit}"))
}

/// One step takes about as long as one part of an expression does.
const STEPS: usize = 40_000_000;
const TOO_MANY_STEPS: BudgetLimit = "it would exceed the limit of 40 million steps per run";

/// An estimate of the memory that stays in use.
const BYTES: usize = 256 << 20;
const TOO_MANY_BYTES: BudgetLimit = "it would exceed the limit of 256 MiB per run";

/// What is left for one reader.
#[derive(Debug)]
pub struct Budget {
    steps: Account,
    bytes: Account,
    /// The first limit that made a value of the current part unknown.
    noted: Cell<Option<BudgetLimit>>,
    /// The limit that ended the current part.
    stopped: Cell<Option<BudgetLimit>>,
}

impl Default for Budget {
    /// One of which the first to come may take all.
    fn default() -> Budget {
        Budget::shared_by(0)
    }
}

impl Budget {
    /// One for this many calls of [`Budget::part`]. Half of it is set aside for them in equal shares, so that
    /// no part can leave the later ones with nothing.
    pub fn shared_by(parts: usize) -> Budget {
        let (steps, bytes) = (Account::new(STEPS, parts), Account::new(BYTES, parts));
        Budget { steps, bytes, noted: Cell::default(), stopped: Cell::default() }
    }

    /// A small one, for an attempt that may well lead to nothing.
    pub fn for_guesses() -> Budget {
        Budget { steps: Account::new(STEPS / 20, 0), ..Budget::default() }
    }

    /// Does one part of the work, such as an inventory, and also returns the limit that it has noted.
    /// A part that was stopped has no result, because findings about half of a cluster would be false.
    pub fn part<T>(&self, work: impl FnOnce() -> T) -> Result<(T, Option<BudgetLimit>), BudgetLimit> {
        self.steps.release_share();
        self.bytes.release_share();

        let result = work();

        let noted = self.noted.take();
        match self.stopped.take() {
            Some(limit) => Err(limit),
            None => Ok((result, noted)),
        }
    }

    /// Takes some steps, and says whether the part may go on.
    pub fn spend(&self, steps: usize) -> bool {
        self.take(&self.steps, steps, TOO_MANY_STEPS)
    }

    /// Takes some memory, and says whether the part may go on.
    pub fn keep(&self, bytes: usize) -> bool {
        self.take(&self.bytes, bytes, TOO_MANY_BYTES)
    }

    /// Returns memory that was only needed for a while.
    pub fn give_back(&self, bytes: usize) {
        self.bytes.left.set(self.bytes.left.get() + bytes);
    }

    /// Records that a value is unknown because of `limit`. The part goes on.
    pub fn note(&self, limit: BudgetLimit) {
        self.noted.set(self.noted.get().or(Some(limit)));
    }

    /// Ends the part because of `limit`.
    pub fn stop(&self, limit: BudgetLimit) {
        self.stopped.set(self.stopped.get().or(Some(limit)));
    }

    fn take(&self, account: &Account, amount: usize, limit: BudgetLimit) -> bool {
        if self.stopped.get().is_some() {
            return false;
        }
        let Some(left) = account.left.get().checked_sub(amount) else {
            self.stop(limit);
            return false;
        };
        account.left.set(left);
        true
    }
}

/// Steps or bytes.
#[derive(Debug)]
struct Account {
    left: Cell<usize>,
    /// What is set aside for the parts that have not begun, and for each of them.
    reserved: Cell<usize>,
    share: usize,
}

impl Account {
    fn new(total: usize, parts: usize) -> Account {
        let share = (total / 2).checked_div(parts).unwrap_or(0);
        let reserved = share * parts;
        Account { left: Cell::new(total - reserved), reserved: Cell::new(reserved), share }
    }

    fn release_share(&self) {
        let share = self.share.min(self.reserved.get());
        self.reserved.set(self.reserved.get() - share);
        self.left.set(self.left.get() + share);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_part_leaves_the_shares_of_later_ones() {
        let budget = Budget::shared_by(2);

        assert_eq!(budget.part(|| while budget.spend(STEPS / 100) {}), Err(TOO_MANY_STEPS));
        assert_eq!(budget.part(|| budget.spend(STEPS / 4)), Ok((true, None)));
    }

    #[test]
    fn an_only_part_may_take_all() {
        let budget = Budget::shared_by(1);

        assert_eq!(budget.part(|| budget.keep(BYTES)), Ok((true, None)));
        assert_eq!(budget.part(|| budget.keep(1)), Err(TOO_MANY_BYTES));
    }
}
