//! The gaps that stand for whole compose files of the user. Any service may be in those.

use super::{extends, include, starts};
use crate::container::{Gap, only_hides_variables};
use crate::source::ReadError;

/// Why such files were not read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unseen {
    /// `include` or `extends` names a file outside the folder being checked.
    Outside,
    /// They are beyond a limit on `include` or `extends`.
    TooManyFiles,
    /// The ways to start them are beyond the budget.
    TooManyStarts,
}

impl Unseen {
    /// `None` for a gap of any other kind.
    pub fn of_gap(gap: &Gap) -> Option<Unseen> {
        if [include::TOO_DEEP, include::TOO_MANY, extends::TOO_LONG].contains(&gap.why.as_str()) {
            return Some(Unseen::TooManyFiles);
        }
        if gap.why.starts_with(starts::TOO_MANY_WAYS) {
            return Some(Unseen::TooManyStarts);
        }
        let (_, reason) = gap.why.rsplit_once(include::UNREADABLE).filter(|_| !only_hides_variables(gap))?;
        (reason == ReadError::Outside.to_string()).then_some(Unseen::Outside)
    }
}
