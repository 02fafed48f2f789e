//! The clusters that a run does not check, but that may share its files: PATH may be only a base file, or only the folder of dev.
//!
//! No fix and no advice may harm them, so they are surveyed. That takes time, which a run without findings does not spend.

mod area;
mod mentions;

use std::sync::{Arc, Mutex, PoisonError};

use super::Input;
use area::Area;
use engine::diagnostic::{Diagnostic, Severity};
use engine::report::Report;
use engine::settings::Outside;
use reading::hash::{HashMap, HashSet};
use reading::source::{Sources, fs};

/// What becomes of the fixes of a run, which decides how much it may cost to look for other clusters.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FixUse {
    /// Those of errors and warnings are shown.
    #[default]
    Shown,
    /// Those of hints, too.
    ShownForHints,
    /// All are applied.
    Applied,
}

/// The files around the roots, once they were searched. Each trial of a fix needs the same.
#[derive(Debug, Default)]
pub(crate) struct Searched(Mutex<Option<Arc<Option<Area>>>>);

impl Searched {
    /// Needed when files may have come or gone.
    pub(crate) fn forget(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    fn area(&self, input: &Input, sources: &Sources) -> Arc<Option<Area>> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(known.get_or_insert_with(|| Arc::new(Area::search(input, sources))))
    }
}

/// What the run of `report` has not seen. `None` if nothing of that can change its advice.
pub(super) fn find_outside(input: &Input, report: &Report) -> Option<Outside> {
    let is_followed = |finding: &Diagnostic| match finding.severity {
        Severity::Info => input.fix_use != FixUse::Shown && !finding.fixes.is_empty(),
        _ => !finding.code.is_about_change(),
    };
    // A pasted text is in no folder.
    if !report.diagnostics.iter().any(is_followed) || !input.texts.all().is_empty() {
        return None;
    }

    let mut identities = identities(&report.sources);
    let has_links = HashSet::from_iter(identities.values()).len() < identities.len();
    let area = input.searched.area(input, &report.sources);
    let survey = Option::as_ref(&area).map(|area| area.survey(&input.settings, &report.sources));
    if let Some(survey) = &survey {
        identities.extend(self::identities(survey.sources()));
    }
    (has_links || survey.is_some()).then_some(Outside { survey, identities })
}

fn identities(sources: &Sources) -> HashMap<String, String> {
    let names = sources.ids().map(|file| sources.name(file));
    names.filter_map(|name| Some((name.to_owned(), fs::identity(name)?))).collect()
}
