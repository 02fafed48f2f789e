//! Runs the engine on the two revisions of a comparison.
//!
//! Two rules need to know which nodes the change restarts: KL973 (a restart stops topics) and KL974 (a restart erases
//! data). A revision is checked a second time if they may apply.

use super::RunInput;
use super::pasted::SplitFiles;
use crate::plan;
use kraftlint_checks::Revision;
use kraftlint_checks::rollout::has_data_at_stake;
use kraftlint_checks::settings::{RestartedNodes, Settings};
use kraftlint_model::compose::stage::ReplacedValues;
use kraftlint_reading::source::Files;

/// Checks the earlier revision. If the restarts will be needed, sets `settings.run.needs_restarts`, which makes the engine
/// collect everything that can restart a node. Pass the same `settings` to [`later`].
pub(crate) fn earlier(
    texts: &SplitFiles,
    files: &dyn Files,
    roots: &[String],
    settings: &mut Settings,
) -> Revision {
    let check = |files: &dyn Files, settings: &Settings| kraftlint_engine::earlier(files, roots, settings);
    settings.run.needs_restarts |= !settings.run.states.is_empty();
    let before = texts.lint(files, settings, check);
    if settings.run.is_for_plan || settings.run.needs_restarts || !has_data_at_stake(&before) {
        return before;
    }

    // KL974 must see every cause of a restart.
    settings.run.needs_restarts = true;
    texts.lint(files, settings, check)
}

/// Checks both revisions again, assuming that someone also runs a plain `docker compose up`, without the variables that
/// the known commands set. That assumption must hold for both revisions or for neither.
///
/// Returns the earlier revision and the settings with that assumption, or `None` if it reveals no new problem.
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
    let before = earlier(&input.split_files, files, roots, &mut settings);
    let after = later(&before, input, &input.disk(), &settings);
    after.needs_plain_start(Some(&before)).then_some((before, settings))
}

/// Checks the later revision, and the change from `before`. If the restarts are needed, a first run determines them,
/// and a second one follows if they can change a finding.
pub(crate) fn later(before: &Revision, input: &RunInput, files: &dyn Files, settings: &Settings) -> Revision {
    let lint = |settings: &Settings| input.check(Some(before), files, settings);
    if settings.run.states.is_empty() && !has_data_at_stake(before) {
        return lint(settings);
    }

    let mut settings = settings.clone();
    // The first run does not need the saved output of Kafka's tools.
    let states = std::mem::take(&mut settings.run.states);
    settings.run.restarted_nodes = RestartedNodes::default();
    let without_restarts = lint(&settings);
    let restarts = plan::restarted_node_names(before, &without_restarts);
    if states.is_empty() && !settings.run.restarted_nodes.was_any_queried(&restarts) {
        return without_restarts;
    }

    drop(without_restarts);
    settings.run.restarted_nodes = RestartedNodes::new(restarts);
    settings.run.states = states;
    lint(&settings)
}
