//! What only programs for earlier releases need.

use super::options::{Options, View};
use super::projects::{self, Projects};
use super::starts::Known;
use crate::interpolate::Unset;
use crate::source::{FileId, Files, Sources};

#[expect(non_upper_case_globals, reason = "these were the variants of `Mode`")]
impl Unset {
    /// The former name of [`Unset::Empty`].
    pub const Closed: Unset = Unset::Empty;
    /// The former name of [`Unset::Hole`].
    pub const Open: Unset = Unset::Hole;
}

/// Like [`projects`](super::projects()). With [`Unset::Empty`], it has the view of Compose: a variable without a
/// value is empty, and services whose profile is not selected are left out.
pub fn read(
    files: &dyn Files,
    sources: &mut Sources,
    candidates: &[(FileId, bool)],
    options: &Options,
    unset: Unset,
) -> Projects {
    let view = match unset {
        Unset::Empty => View::Compose,
        Unset::Hole => View::Rules,
    };
    projects::read(files, sources, candidates, options, view, &Known::default()).0
}
