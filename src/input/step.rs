//! The two runs that judge the step from one revision to the next, with the restarts that it needs.

use crate::plan;
use engine::rules::Revision;
use engine::rules::rollout::has_data_at_stake;
use engine::settings::Settings;
use reading::source::Files;

/// Reads the earlier revision, and prepares `settings` for [`later`].
pub(crate) fn earlier(files: &dyn Files, roots: &[String], settings: &mut Settings) -> Revision {
    settings.is_for_plan |= !settings.states.is_empty();
    let before = engine::earlier(files, roots, settings);
    if settings.is_for_plan || !has_data_at_stake(&before) {
        return before;
    }

    // KL974 must see every cause of a restart.
    settings.is_for_plan = true;
    engine::earlier(files, roots, settings)
}

/// Only a plan shows which nodes restart, so one is made first if KL973 or KL974 needs to know.
pub(crate) fn later(before: &Revision, files: &dyn Files, roots: &[String], settings: &Settings) -> Revision {
    let lint = |settings: &Settings| engine::lint_since(Some(before), files, roots, settings);
    if settings.states.is_empty() && !has_data_at_stake(before) {
        return lint(settings);
    }

    let restarts = plan::restarts(before, &lint(&Settings { states: Vec::new(), ..settings.clone() }));
    lint(&Settings { restarts, ..settings.clone() })
}
