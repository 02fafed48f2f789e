//! Reads the `application*` files of a Spring application, and decides with which profiles each of their documents applies.

use crate::shared::prelude::*;
use crate::shared::programs::framework::{self, ApplicationProfile};
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::KnownProgram;

/// Imports are no longer followed once an application has this many documents.
const MAX_DOCUMENTS: usize = 1000;

/// The settings that one file has for one profile condition, or for all profiles.
#[derive(Clone)]
pub(super) struct SpringDocument {
    file_name: String,
    /// The profile in the file's name, such as `cloud` in `application-cloud.yml`. An imported document has that of its importer.
    file_profile: Option<String>,
    /// The profiles that the document is restricted to, as in `spring.config.activate.on-profile`.
    pub(super) profile_condition: Option<String>,
    pub(super) entries: Vec<ProgramEntry>,
}

impl SpringDocument {
    /// Returns `true` if the document applies whichever profiles are active.
    pub(super) fn is_unconditional(&self) -> bool {
        self.file_profile.is_none() && self.profile_condition.is_none()
    }

    /// Returns the document's precedence with the active `profiles`, where the highest wins, or `None` if the document does not apply.
    pub(super) fn precedence(&self, profiles: &[&str]) -> Option<usize> {
        if let Some(condition) = &self.profile_condition
            && !framework::matches_active_profiles(condition, profiles)
        {
            return None;
        }
        // A profile's file wins over the main file, and a later profile wins over an earlier one.
        let Some(file_profile) = &self.file_profile else { return Some(0) };
        profiles.iter().position(|name| name == file_profile).map(|position| position + 1)
    }

    /// Returns the segments of the locations in `spring.config.import`, which include the names of the imported files.
    fn imported_names(&self) -> impl Iterator<Item = &str> {
        let lists =
            self.entries.iter().filter(|entry| entry.key.as_str().starts_with("spring.config.import"));
        lists.flat_map(|list| list.value.as_str().split([',', ':', '/'])).map(str::trim)
    }
}

/// Returns `true` for a file name such as `application.yml` or `application-cloud.properties`.
pub(super) fn is_application_file(name: &str) -> bool {
    (name.starts_with("application.") || name.starts_with("application-"))
        && by_name::APPLICATION_FORMATS.contains(&by_name::extension(name))
}

/// Reads the documents in the `files` of one application. Of two documents with the same precedence, the later one wins.
pub(super) fn read(
    reader: &mut Reader<'_>,
    spring: &'static KnownProgram,
    mut files: Vec<String>,
) -> Vec<SpringDocument> {
    // A properties file wins over YAML.
    files.order_by_key(|file| file.ends_with(".properties"));
    resolve_imports(files.iter().flat_map(|file| read_file(reader, spring, file)).collect())
}

fn read_file(reader: &mut Reader<'_>, spring: &'static KnownProgram, path: &str) -> Vec<SpringDocument> {
    let Ok(file) = reader.open(path) else { return Vec::new() };
    let sections = if path.ends_with(".properties") {
        ApplicationProfile::from_properties(file, spring, &reader.parse_properties(file), &reader.sources)
    } else {
        ApplicationProfile::from_yaml(&reader.yaml(file)).unwrap_or_default()
    };

    let to_document = |section: ApplicationProfile| SpringDocument {
        file_name: path::file_name(path).to_owned(),
        file_profile: by_name::application_profile(path).map(str::to_owned),
        profile_condition: section.profile,
        entries: section.entries,
    };
    sections.into_iter().map(to_document).collect()
}

/// Replaces each imported document with one copy for each combination of profiles under which it is imported.
///
/// An imported `application-kafka.yml` is not for the profile `kafka`. It applies whenever its importer does, and wins over the importer.
fn resolve_imports(documents: Vec<SpringDocument>) -> Vec<SpringDocument> {
    let imported_names: HashSet<String> =
        documents.iter().flat_map(SpringDocument::imported_names).map(str::to_owned).collect();
    let is_imported = |document: &SpringDocument| {
        imported_names.contains(&document.file_name) && !document.file_name.starts_with("application.")
    };
    let (imported, mut resolved): (Vec<_>, Vec<_>) = documents.into_iter().partition(is_imported);

    // Copies are appended to `resolved`, so their own imports are followed too.
    let mut copied = HashSet::default();
    let mut next_importer = 0;
    while resolved.len() < MAX_DOCUMENTS
        && let Some(importer) = resolved.get(next_importer).cloned()
    {
        next_importer += 1;
        for (index, document) in imported.iter().enumerate() {
            if !importer.imported_names().any(|name| name == document.file_name) {
                continue;
            }
            let file_profile = importer.file_profile.clone();
            let profile_condition = document.profile_condition.clone().or(importer.profile_condition.clone());
            if copied.insert((index, file_profile.clone(), profile_condition.clone())) {
                resolved.push(SpringDocument { file_profile, profile_condition, ..document.clone() });
            }
        }
    }
    resolved
}
