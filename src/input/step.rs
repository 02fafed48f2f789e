//! The two runs that judge the step from one revision to the next, with the restarts that it needs.

use super::RunInput;
use super::pasted::SplitFiles;
use crate::plan;
use kraftlint_checks::Revision;
use kraftlint_checks::rollout::has_data_at_stake;
use kraftlint_checks::settings::Settings;
use kraftlint_model::compose::stage::ReplacedValues;
use kraftlint_reading::source::Files;

/// Reads the earlier revision, and prepares `settings` for [`later`].
pub(crate) fn earlier(
    texts: &SplitFiles,
    files: &dyn Files,
    roots: &[String],
    settings: &mut Settings,
) -> Revision {
    let read = |files: &dyn Files, settings: &Settings| kraftlint_engine::earlier(files, roots, settings);
    settings.run.is_for_plan |= !settings.run.states.is_empty();
    let before = texts.lint(files, settings, read);
    if settings.run.is_for_plan || !has_data_at_stake(&before) {
        return before;
    }

    // KL974 must see every cause of a restart.
    settings.run.is_for_plan = true;
    texts.lint(files, settings, read)
}

/// The earlier revision and the settings for assumed plain starts, if such a start gets a fault of its own in the later files.
///
/// Both revisions must have that stage, or neither.
pub(super) fn with_plain_starts(
    before: &Revision,
    input: &RunInput,
    files: &dyn Files,
    roots: &[String],
) -> Option<(Revision, Settings)> {
    if before.model.compose.stages.replaced_values == ReplacedValues::None {
        return None;
    }
    let mut settings = input.settings.clone();
    settings.run.assumes_plain_starts = true;
    let before = earlier(&input.texts, files, roots, &mut settings);
    let after = later(&before, input, &input.disk(), &settings);
    after.needs_plain_start(Some(&before)).then_some((before, settings))
}

/// Only a plan shows which nodes restart, so one is made first if KL973 or KL974 needs to know.
pub(crate) fn later(before: &Revision, input: &RunInput, files: &dyn Files, settings: &Settings) -> Revision {
    let lint = |settings: &Settings| input.check(Some(before), files, settings);
    if settings.run.states.is_empty() && !has_data_at_stake(before) {
        return lint(settings);
    }

    let mut settings = settings.clone();
    let states = std::mem::take(&mut settings.run.states);
    settings.run.restarts = plan::restarts(before, &lint(&settings));
    settings.run.states = states;
    lint(&settings)
}
