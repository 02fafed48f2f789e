//! Finds the predecessor of each Compose start that has a clear counterpart in the earlier revision.
//!
//! A *start* is one way to run `docker compose up`. A *trial overlay* is a file such as `compose.dev.yml`, which a base may run without.

use super::starts::{EarlierStart, LaterStart, most_similar};
use crate::shared::prelude::*;
use kraftlint_model::compose::stage::RecordedStart;
use kraftlint_reading::compose::{StartEvidence, stage_in_name};

/// Tells whether a later start, the second argument, may continue an earlier one, the first argument.
type Criterion = fn(&RecordedStart, &RecordedStart) -> bool;

/// The criteria for a match, the strongest first.
const CRITERIA: [Criterion; 4] = [
    // The start is unchanged. If only one revision has its files in `COMPOSE_FILE`, that variable was edited instead.
    |earlier, later| {
        earlier.routine == later.routine
            && has_same_inputs(earlier, later)
            && !is_dotenv_and_guess(earlier, later)
            && !is_dotenv_and_guess(later, earlier)
    },
    // The command was edited.
    |earlier, later| earlier.routine == later.routine && are_both_proved(earlier, later),
    // The command was moved or added.
    |earlier, later| !later.evidence.is_guess() && has_same_inputs(earlier, later),
    // The command was edited and moved.
    are_both_proved,
];

/// Sets the predecessor of each start that meets one of the [`CRITERIA`], or that at least has the same inputs as an earlier start.
pub(super) fn match_starts(later_starts: &mut [LaterStart<'_>]) {
    // The criteria give each earlier start to only one later start. Two starts may be equal, so they are told apart by address.
    let mut taken = HashSet::default();
    for criterion in CRITERIA {
        for later in later_starts.iter_mut().filter(|later| later.predecessor.is_none()) {
            let is_candidate = |earlier: &EarlierStart<'_>| {
                // A command only continues an assumed start if no earlier command matches. The final loop below handles that.
                let is_postponed = earlier.recorded.is_assumed && later.recorded.evidence.is_proved();
                !is_postponed
                    && !taken.contains(&std::ptr::from_ref(earlier.recorded))
                    && criterion(earlier.recorded, &later.recorded)
            };
            later.predecessor =
                most_similar(later.related.iter().copied().filter(is_candidate), &later.recorded);
            taken.extend(later.predecessor.map(|earlier| std::ptr::from_ref(earlier.recorded)));
        }
    }

    // The remaining starts may share a predecessor with the same inputs. One in the same routine is preferred.
    for later in later_starts.iter_mut().filter(|later| later.predecessor.is_none()) {
        let candidates = later
            .related
            .iter()
            .copied()
            .filter(|earlier| has_same_inputs(earlier.recorded, &later.recorded));
        later.predecessor =
            candidates.min_by_key(|earlier| earlier.recorded.routine != later.recorded.routine);
    }
}

/// Matches a start from `COMPOSE_FILE` with the base in the other revision, if only one revision sets that variable.
///
/// `COMPOSE_FILE` decides what a plain `docker compose up` starts. Projects that are already matched by their commands are left alone.
pub(super) fn match_dotenv_with_base(later_starts: &mut [LaterStart<'_>]) {
    let mut settled_later = HashSet::default();
    let mut settled_earlier = HashSet::default();
    for later in later_starts.iter() {
        if let Some(earlier) = later.predecessor
            && (are_both_proved(earlier.recorded, &later.recorded)
                || may_have_untracked_dotenv(earlier.recorded, &later.recorded))
        {
            settled_later.insert(later.project_index);
            settled_earlier.insert(earlier.project);
        }
    }

    for later in later_starts.iter_mut().filter(|later| !settled_later.contains(&later.project_index)) {
        let counterparts = later.related.iter().copied().filter(|earlier| {
            !settled_earlier.contains(&earlier.project)
                && (replaces_base(earlier.recorded, &later.recorded)
                    || replaces_base(&later.recorded, earlier.recorded))
        });
        later.predecessor = most_similar(counterparts, &later.recorded).or(later.predecessor);
    }
}

fn has_same_inputs(earlier: &RecordedStart, later: &RecordedStart) -> bool {
    earlier.files == later.files
        && earlier.env_files == later.env_files
        && earlier.variables == later.variables
}

fn are_both_proved(earlier: &RecordedStart, later: &RecordedStart) -> bool {
    earlier.evidence.is_proved() && later.evidence.is_proved()
}

/// Returns `true` if `COMPOSE_FILE` names the files of `first`, while those of `second` are only guessed to go together.
fn is_dotenv_and_guess(first: &RecordedStart, second: &RecordedStart) -> bool {
    first.evidence == StartEvidence::Dotenv && second.evidence.is_guess()
}

/// Returns `true` if both starts have the same files, which `COMPOSE_FILE` names in one revision while the other has no `.env`.
///
/// The `.env` may then exist in both revisions, and only have been added to git or removed from it.
fn may_have_untracked_dotenv(earlier: &RecordedStart, later: &RecordedStart) -> bool {
    let only_first_has_dotenv = |first: &RecordedStart, second: &RecordedStart| {
        first.evidence == StartEvidence::Dotenv && !second.reads_env_file
    };
    earlier.files == later.files
        && (only_first_has_dotenv(earlier, later) || only_first_has_dotenv(later, earlier))
}

/// Returns `true` if `dotenv_start` comes from a `COMPOSE_FILE` with a trial overlay, without which a plain `up` would start `base`.
fn replaces_base(dotenv_start: &RecordedStart, base: &RecordedStart) -> bool {
    if dotenv_start.evidence != StartEvidence::Dotenv || !dotenv_start.has_trial_overlay {
        return false;
    }
    // A `.env` in the folder of the overlay, such as `dev/.env`, does not apply to the base.
    let applies_to_base = dotenv_start
        .routine
        .as_ref()
        .is_some_and(|(dotenv_folder, _)| path::is_below(&base.folder, dotenv_folder));
    let has_no_command =
        matches!(base.evidence, StartEvidence::Mentioned | StartEvidence::Stacked | StartEvidence::StageName);
    let is_for_other_stage = |file: &String| {
        !dotenv_start.files.contains(file) && stage_in_name(&path::relative(file, &base.folder)).is_some()
    };

    applies_to_base && has_no_command && !base.has_trial_overlay && !base.files.iter().any(is_for_other_stage)
}
