//! Works out which Compose profiles are enabled together, and thus which of their services run at the same time.

use crate::shared::prelude::*;
use kraftlint_model::compose::stage::ProfileSelection;
use kraftlint_reading::compose::{ComposeProject, ComposeStart, ComposeStarts, StartEvidence};

/// Returns the default selection of profiles, and one for each start or series of starts. Returns none if `project` has no profiles.
pub(super) fn profile_selections(project: &ComposeProject, starts: &ComposeStarts) -> Vec<ProfileSelection> {
    if project.services.iter().all(|service| service.profiles.is_empty()) {
        return Vec::new();
    }
    let service_names: HashSet<&str> = project.services.iter().map(|service| service.name.as_str()).collect();
    let default_profiles = &starts.selected_profiles;

    let mut selections = vec![ProfileSelection::of_profiles(default_profiles.clone())];
    // A series is several `up` commands in one script whose containers run at the same time.
    let mut selections_by_series: HashMap<Span, ProfileSelection> = HashMap::default();
    for start in starts.all.iter().filter(|start| start.evidence != StartEvidence::Mentioned) {
        if let Some(series) = start.series_start {
            add_start(
                selections_by_series.entry(series).or_default(),
                start,
                &service_names,
                default_profiles,
            );
        } else {
            let mut selection = ProfileSelection::default();
            add_start(&mut selection, start, &service_names, default_profiles);
            selections.push(selection);
        }
    }
    selections.extend(selections_by_series.into_values());
    selections
}

/// Adds the profiles and services that `start` names to `selection`, or the `default_profiles` if it names neither.
fn add_start(
    selection: &mut ProfileSelection,
    start: &ComposeStart,
    service_names: &HashSet<&str>,
    default_profiles: &[String],
) {
    let names_nothing = start.profiles.is_empty() && start.services.is_empty();
    let profiles = if names_nothing { default_profiles } else { &start.profiles };
    selection.profiles.extend(profiles.iter().cloned());

    // In a guide, a sentence may continue after the command. So the list ends at the first word that is not a service.
    let services = Vec::from_iter(
        start.services.iter().take_while(|word| service_names.contains(word.as_str())).cloned(),
    );
    selection.services.extend(services);
}
