//! Merges the settings of each profile with those for all profiles, and works out which profile must be active for them to apply.

use super::profiles::{ApplicationProfile, is_one_profile};
use crate::shared::prelude::*;
use crate::shared::programs::program::{self, EmbeddedClientSettings, ProgramEntry};

/// The Kafka clients that an [`ApplicationProfile`] configures, together with the settings for all profiles.
pub(crate) struct ProfileClients {
    pub(crate) settings: Option<EmbeddedClientSettings>,
    /// The profile that must be chosen. `None` if the settings apply by default, and `!prod` if they only apply without `prod`.
    pub(crate) required_profile: Option<String>,
}

/// Returns the clients of each of the `applications`, in the same order.
pub(crate) fn resolve_clients(applications: &[ApplicationProfile], sources: &Sources) -> Vec<ProfileClients> {
    let mut index = ProfileIndex::default();
    for application in applications {
        index.add(application, sources);
    }
    applications.iter().map(|application| index.resolve(application, sources)).collect()
}

/// The settings of all applications, by the path that the files of one application share.
#[derive(Default)]
struct ProfileIndex<'a> {
    /// The entries that apply to all profiles.
    common_entries: HashMap<String, Vec<ProgramEntry>>,
    /// The base path and name of each profile that sets broker addresses.
    profiles_with_address: HashSet<(String, &'a str)>,
}

impl<'a> ProfileIndex<'a> {
    fn add(&mut self, application: &'a ApplicationProfile, sources: &'a Sources) {
        let (base_path, profile) = application.base_path_and_profile(sources);
        let Some(profile) = profile else {
            self.common_entries.entry(base_path).or_default().extend(application.entries.iter().cloned());
            return;
        };
        if !program::bootstrap_entries(&application.entries).is_empty() {
            self.profiles_with_address.insert((base_path, profile));
        }
    }

    /// Returns the client settings of `application`, merged with the common ones, and the profile that must be chosen for them.
    fn resolve(&self, application: &ApplicationProfile, sources: &Sources) -> ProfileClients {
        let ApplicationProfile { program, entries, .. } = application;
        let bootstrap = application.effective_bootstrap();
        let (base_path, profile) = application.base_path_and_profile(sources);
        let common: &[ProgramEntry] = self.common_entries.get(&base_path).map_or(&[], Vec::as_slice);
        let settings_by_kind = match profile {
            None => program::client_settings_by_kind(program, common),
            // A profile without client settings of its own would only repeat the common ones.
            Some(_) if program::client_settings_by_kind(program, entries).is_empty() => Vec::new(),
            Some(_) => program::client_settings_by_kind(program, &[common, entries].concat()),
        };

        let active = active_profiles(common);
        let required_profile = match profile {
            Some(profile) if matches_active_profiles(profile, &active) => None,
            Some(profile) => Some(profile.to_owned()),
            None if bootstrap.is_empty() => None,
            // The common address only applies without an active profile that replaces it.
            None => active
                .iter()
                .find(|name| self.profiles_with_address.contains(&(base_path.clone(), **name)))
                .map(|name| format!("!{name}")),
        };
        let settings = EmbeddedClientSettings { bootstrap, settings_by_kind }.non_empty();
        ProfileClients { settings, required_profile }
    }
}

/// Returns the profiles that `entries` activate, including a default such as `dev` in `${PROFILE:dev}`.
fn active_profiles(entries: &[ProgramEntry]) -> Vec<&str> {
    const KEYS: [&str; 3] = ["spring.profiles.active", "spring.profiles.default", "spring.profiles.include"];
    let values = entries.iter().filter(|entry| KEYS.contains(&entry.key.as_str()));
    let lists = values.filter_map(|entry| entry.value.as_str().trim_end_matches('}').rsplit(':').next());
    lists.flat_map(|list| list.split(',')).map(str::trim).collect()
}

/// Returns `true` if any item of a list such as `dev, !cloud` holds for the `active` profiles. More complex expressions do not match.
pub(crate) fn matches_active_profiles(profiles: &str, active: &[&str]) -> bool {
    profiles.split([',', '|']).map(str::trim).any(|name| match name.strip_prefix('!') {
        Some(name) => is_one_profile(name) && !active.contains(&name),
        None => active.contains(&name),
    })
}
