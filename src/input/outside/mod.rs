//! The clusters that a run does not check, but that may share its files: PATH may be only a base file, or only the folder of dev.
//!
//! No fix and no advice may harm them, so they are surveyed. That takes time, which a run without findings does not spend.

mod area;
mod mentions;
mod scope;

use std::sync::{Arc, Mutex, PoisonError};

use super::RunInput;
use area::SurveyArea;
use kraftlint_checks::settings::{EditedFiles, OutsideFacts, Surveyor};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{Sources, fs, has_exclude_patterns};
pub(crate) use scope::FixUse;
use scope::SurveyScope;

/// The files around the roots, once they were searched. Each trial of a fix needs the same.
#[derive(Debug, Default, Clone)]
pub(crate) struct SearchedArea(Arc<Mutex<Option<Arc<SurveyArea>>>>);

impl SearchedArea {
    /// Needed when files may have come or gone.
    pub(crate) fn forget(&self) {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner) = None;
    }

    fn area(&self, scope: &SurveyScope, sources: &Sources) -> Arc<SurveyArea> {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(known.get_or_insert_with(|| Arc::new(SurveyArea::search(scope, sources))))
    }
}

/// Looks for the other clusters on the disk.
#[derive(Debug)]
struct DiskSurveyor {
    scope: SurveyScope,
    searched: SearchedArea,
}

/// `None` for a pasted text, which is in no folder.
pub(super) fn surveyor_for(input: &RunInput) -> Option<Arc<dyn Surveyor>> {
    if !input.texts.all().is_empty() {
        return None;
    }
    let scope = SurveyScope {
        roots: input.roots.clone(),
        allowed: input.allowed.clone(),
        settings: input.settings.clone(),
        has_excludes: has_exclude_patterns(&input.excluded),
        untracked: input.untracked.clone(),
        fix_use: input.fix_use,
    };
    Some(Arc::new(DiskSurveyor { scope, searched: input.searched.clone() }))
}

impl Surveyor for DiskSurveyor {
    fn counts_hints(&self) -> bool {
        self.scope.fix_use != FixUse::Shown
    }

    fn has_more_files(&self) -> bool {
        self.scope.is_partial()
    }

    fn survey(&self, sources: &Sources, edited: &EditedFiles) -> OutsideFacts {
        let mut outside = OutsideFacts { identities: identities(sources), ..OutsideFacts::default() };
        if edited.files.is_empty() {
            return outside;
        }

        let area = self.searched.area(&self.scope, sources);
        outside.unsearched = area.unsearched(sources, edited);
        outside.survey = area.survey(&self.scope, sources, edited);
        outside.identities.extend(outside.survey.iter().flat_map(|survey| identities(survey.sources())));
        outside
    }
}

fn identities(sources: &Sources) -> HashMap<String, String> {
    let names = sources.ids().map(|file| sources.name(file));
    names.filter_map(|name| Some((name.to_owned(), fs::file_identity(name)?))).collect()
}
