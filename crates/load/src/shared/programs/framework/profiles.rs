//! Finds the configuration files of applications, and groups their entries by the profile that they apply to.

use crate::shared::files::node_names::NodeNamer;
use crate::shared::prelude::*;
use crate::shared::programs::program::{self, ProgramEntry};
use crate::shared::programs::spring_binding;
use crate::shared::programs::yaml_entries::{YamlReading, documents};
use crate::shared::search::addresses::has_only_loopback_addresses;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::neighbour::{self, KnownProgram, PropertiesParser, application};

/// The settings that an application's configuration file has for one profile, or for all profiles.
pub(crate) struct ApplicationProfile {
    pub(crate) file: FileId,
    pub(crate) program: &'static KnownProgram,
    pub(crate) entries: Vec<ProgramEntry>,
    /// The profile that the documents name. A profile in the file name is not included.
    pub(crate) profile: Option<String>,
}

impl ApplicationProfile {
    /// Reads the profiles in a property file, in which `#---` separates documents.
    pub(crate) fn from_properties(
        file: FileId,
        program: &'static KnownProgram,
        properties: &Properties,
        sources: &Sources,
    ) -> Vec<ApplicationProfile> {
        let is_separator = |comment: &&Span| matches!(sources.text(**comment).trim_end(), "#---" | "!---");
        let mut separators =
            properties.comments.iter().filter(is_separator).map(|comment| comment.start).peekable();
        let mut documents = vec![Vec::new()];
        for property in &properties.properties {
            while separators.next_if(|separator| *separator < property.line.start).is_some() {
                documents.push(Vec::new());
            }
            if let Some(document) = documents.last_mut() {
                document.push(ProgramEntry { key: property.key.clone(), value: property.value.clone() });
            }
        }
        ApplicationProfile::group_by_profile(file, program, documents)
    }

    /// Reads the profiles in a YAML file. Returns `None` if the file does not configure a known framework.
    pub(crate) fn from_yaml(tree: &YamlTree) -> Option<Vec<ApplicationProfile>> {
        if !top_keys(tree).any(neighbour::may_be_for_framework) {
            return None;
        }

        let read = |reading: YamlReading| -> Vec<_> { documents(tree, reading).collect() };
        let written = read(YamlReading::AsWritten);
        let keys: Vec<&str> = written.iter().flatten().map(|entry| entry.key.as_str()).collect();
        let program =
            neighbour::of_keys(&keys).filter(|program| program.parser == PropertiesParser::Framework)?;

        // Unlike Spring, Quarkus does not convert values such as `yes` or `010`.
        let documents =
            if program.name == application::QUARKUS.name { written } else { read(YamlReading::AsSpring) };
        Some(ApplicationProfile::group_by_profile(tree.file(), program, documents))
    }

    fn group_by_profile(
        file: FileId,
        program: &'static KnownProgram,
        documents: Vec<Vec<ProgramEntry>>,
    ) -> Vec<ApplicationProfile> {
        let mut groups = Groups::default();
        for document in documents.into_iter().map(spring_binding::normalise_keys) {
            let document_profile = document
                .iter()
                .find(|entry| selects_profile(entry))
                .map(|entry| entry.value.as_str().to_owned());
            for entry in document {
                let profile = quarkus_profile_with_local_broker(&entry)
                    .map(str::to_owned)
                    .or_else(|| document_profile.clone());
                groups.add(profile, entry);
            }
        }
        groups
            .into_iter()
            .map(|(profile, entries)| ApplicationProfile { file, program, entries, profile })
            .collect()
    }

    /// Returns the name for display, such as `app/application:prod`.
    pub(crate) fn name(&self, sources: &Sources, names: NodeNamer<'_>) -> String {
        let file = names.name_for_file(sources.name(self.file));
        self.profile.as_ref().map_or_else(|| file.clone(), |profile| format!("{file}:{profile}"))
    }

    /// Returns the path that all files of the application share, such as `app/application`, and the profile of these settings.
    ///
    /// The profile comes from the documents, or else from a file name such as `application-prod.yml`.
    pub(super) fn base_path_and_profile<'a>(&'a self, sources: &'a Sources) -> (String, Option<&'a str>) {
        let name = sources.name(self.file);
        let stem = path::file_name(name).split('.').next().unwrap_or("");
        let (base, file_profile) = match stem.split_once('-') {
            Some((base @ ("application" | "bootstrap"), profile)) => (base, Some(profile)),
            _ => (stem, None),
        };
        (path::join(path::parent(name), base), self.profile.as_deref().or(file_profile))
    }

    /// Returns the keys and values with broker addresses. Of repeated keys, only the last one applies.
    pub(super) fn effective_bootstrap(&self) -> Vec<(Text, Text)> {
        let mut visited_keys = HashSet::default();
        let last_entries = self.entries.iter().rev().filter(|entry| visited_keys.insert(entry.key.as_str()));
        let mut bootstrap = program::bootstrap_entries(last_entries);
        bootstrap.reverse();
        bootstrap
    }
}

/// Returns the profile in a Quarkus entry such as `%test.kafka.bootstrap.servers=localhost:9092`.
///
/// A profile other than `dev` that connects to `localhost` is assumed to have a broker of its own.
fn quarkus_profile_with_local_broker(entry: &ProgramEntry) -> Option<&str> {
    let (profile, key) = entry.key.as_str().strip_prefix('%')?.split_once('.')?;
    let has_own_broker =
        profile != "dev" && may_hold_servers(key) && has_only_loopback_addresses(&entry.value);
    has_own_broker.then_some(profile)
}

/// Returns the entries in a YAML or JSON file that apply to all profiles.
pub(crate) fn entries_for_all_profiles(tree: &YamlTree) -> Vec<ProgramEntry> {
    documents(tree, YamlReading::AsWritten)
        .filter(|entries| !entries.iter().any(selects_profile))
        .flatten()
        .collect()
}

/// Adds the applications that the YAML files among `candidates` configure. Files that belong to a deployment are skipped.
///
/// The comments of each added file are logged, since they may be directives for kraftlint.
pub(crate) fn add_yaml_applications(
    reader: &mut Reader<'_>,
    model: &Model,
    candidates: &[(Candidate, FileId)],
    applications: &mut Vec<ApplicationProfile>,
) {
    let deployment_files = model.non_kubernetes_files();
    for (_, file) in candidates
        .iter()
        .filter(|(candidate, file)| candidate.role == Role::Yaml && !deployment_files.contains(file))
    {
        // Most YAML files are for something else.
        if !reader.mentions(*file, &["kafka"]) || reader.is_manifest_or_workflow(*file) {
            continue;
        }
        let tree = reader.yaml(*file);
        if let Some(profiles) = ApplicationProfile::from_yaml(&tree) {
            reader.log.comments.extend(tree.comments());
            applications.extend(profiles);
        }
    }
}

/// Returns `true` if `entry` restricts when its document applies, as `spring.config.activate.on-profile` does.
fn selects_profile(entry: &ProgramEntry) -> bool {
    let key = entry.key.as_str();
    key == "spring.profiles" || key.starts_with("spring.config.activate.")
}

/// Returns `true` if `text` is a single profile name, and not a list or an expression such as `!test`.
pub(crate) fn is_one_profile(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_alphanumeric() || b == b'-')
}

/// Returns the entries of the documents for `profile`, or `None` if any document selects its profiles with a list or an expression.
pub(crate) fn entries_for_profile(tree: &YamlTree, profile: &str) -> Option<Vec<ProgramEntry>> {
    let mut profile_entries = Vec::new();
    for mut entries in documents(tree, YamlReading::AsWritten) {
        let Some(position) = entries.iter().position(selects_profile) else { continue };
        let selector = entries.remove(position).value;
        if !is_one_profile(selector.as_str()) {
            return None;
        }
        if selector.as_str() == profile {
            profile_entries.append(&mut entries);
        }
    }
    Some(profile_entries)
}

/// Returns the top-level keys of all documents, without brackets. They are enough to rule out most files.
pub(crate) fn top_keys(tree: &YamlTree) -> impl Iterator<Item = &str> {
    let entries = tree.documents().iter().flat_map(|root| tree.entries(*root));
    entries.filter_map(|entry| tree.str(entry.key)).map(|key| key.trim_matches(['[', ']']))
}
