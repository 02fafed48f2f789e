//! Which services of different profiles run at the same time.

use crate::shared::prelude::*;
use kraftlint_model::compose::stage::ProfileSelection;
use kraftlint_reading::compose::{ComposeProject, ComposeStart, ComposeStarts, StartEvidence};

/// Each way in which the profiles of a project are switched on. Empty if it has none.
pub(super) fn selections(project: &ComposeProject, starts: &ComposeStarts) -> Vec<ProfileSelection> {
    if project.services.iter().all(|service| service.profiles.is_empty()) {
        return Vec::new();
    }
    let names: HashSet<&str> = project.services.iter().map(|service| service.name.as_str()).collect();

    let mut all = vec![ProfileSelection::of_profiles(starts.selected_profiles.clone())];
    let mut series: HashMap<Span, ProfileSelection> = HashMap::default();
    for start in starts.all.iter().filter(|start| start.basis != StartEvidence::Mentioned) {
        let mut alone = ProfileSelection::default();
        let selection = start.series.map_or(&mut alone, |first| series.entry(first).or_default());
        add_start(selection, start, &names, &starts.selected_profiles);
        all.extend(start.series.is_none().then_some(alone));
    }
    all.extend(series.into_values());
    all
}

fn add_start(
    selection: &mut ProfileSelection,
    start: &ComposeStart,
    names: &HashSet<&str>,
    by_default: &[String],
) {
    // In a guide, the rest of the sentence may name other services.
    let named =
        Vec::from_iter(start.services.iter().take_while(|word| names.contains(word.as_str())).cloned());
    let is_plain = start.profiles.is_empty() && start.services.is_empty();
    selection.profiles.extend(if is_plain { by_default } else { &start.profiles }.iter().cloned());
    selection.services.extend(named);
}
