//! Finds keys that look like a producer's size limit, but that neither Spring nor the application's code reads.

use super::application::SpringApplication;
use crate::clients::size_limits::libraries::{MAY_BE_IGNORED, is_jvm_source};
use crate::clients::size_limits::mention::{LimitMention, MAX_REQUEST_SIZE};
use crate::clients::size_limits::mentions;
use crate::clients::size_limits::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST_SIZE_STEM};
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::clients::size_limits::ForeignKey;

/// Whether anything reads a key in the files or variables of a Spring application.
pub(crate) enum KeyUse {
    /// Something reads the key, or may do so.
    Read,
    /// Nothing reads the key, but the application also sets the limit under Spring's own key.
    Redundant,
    /// Nothing reads the key, so the limit is not what its author meant.
    Unread(ForeignKey),
}

/// An index of the Spring applications and of the code that may read their keys.
pub(crate) struct SpringKeyReaders<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    /// The applications, by the folder of their configuration files.
    applications: &'m HashMap<String, SpringApplication>,
    /// The folder of the application in each container. Of several folders, the first by name is used.
    folders_by_container: HashMap<ProcessRef, &'m str>,
    /// The setups with JVM code that names `max.request.size` in any spelling.
    setups_with_limit_in_code: HashSet<&'m str>,
    /// The paths of all JVM source files, or none if there are no applications.
    jvm_sources: Vec<String>,
}

/// A setting in the files or variables of an application.
struct ApplicationEntry<'m> {
    folder: &'m str,
    application: &'m SpringApplication,
    entry: &'m ProgramEntry,
}

impl<'m> SpringKeyReaders<'m> {
    /// Builds the index. `names_by_file` has the names of limits in each file that is not a test.
    pub(crate) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        applications: &'m HashMap<String, SpringApplication>,
        names_by_file: &[(FileId, Vec<LimitName>)],
    ) -> SpringKeyReaders<'m> {
        let mut folders_by_container = HashMap::default();
        for (folder, application) in applications {
            for run in &application.runs {
                let first: &mut &str = folders_by_container.entry(run.container).or_insert(folder);
                *first = folder.as_str().min(first);
            }
        }

        let mut setups_with_limit_in_code = HashSet::default();
        for (file, names) in
            names_by_file.iter().filter(|(file, _)| is_jvm_source(reader.sources.name(*file)))
        {
            let code = reader.code(*file);
            if names.iter().any(|name| name.stem == REQUEST_SIZE_STEM && mentions::is_in_code(name, &code)) {
                setups_with_limit_in_code.insert(model.setup(reader.sources.name(*file)));
            }
        }

        let jvm_sources =
            if applications.is_empty() { Vec::new() } else { reader.files.listed(&is_jvm_source) };
        SpringKeyReaders {
            reader,
            model,
            applications,
            folders_by_container,
            setups_with_limit_in_code,
            jvm_sources,
        }
    }

    /// Returns whether the mention's key is read. Anything but a producer's limit in a Spring application is assumed to be read.
    pub(crate) fn classify(&self, mention: &LimitMention) -> KeyUse {
        if mention.owner != LimitOwner::Producer || mention.name.stem != REQUEST_SIZE_STEM {
            return KeyUse::Read;
        }
        let Some(ApplicationEntry { folder, application, entry }) = self.find_entry(mention) else {
            return KeyUse::Read;
        };

        let key = entry.key.as_str();
        if !relaxed_name(key).contains(REQUEST_SIZE_STEM)
            || self.may_be_read(folder, key)
            || is_used_in_placeholder(application, key)
        {
            return KeyUse::Read;
        }

        let entries = Vec::from_iter(all_entries(application).cloned());
        if application.producer_setting(&entries, MAX_REQUEST_SIZE).is_some() {
            return KeyUse::Redundant;
        }
        KeyUse::Unread(describe_unread_key(mention, key))
    }

    /// Returns the setting of a Spring application that the mention is in.
    fn find_entry(&self, mention: &LimitMention) -> Option<ApplicationEntry<'m>> {
        let sources = &self.reader.sources;
        let Some(container) = mention.process else {
            let folder = path::parent(sources.name(mention.place.file));
            let application = self.applications.get(folder)?;
            let (_, entry) = application.entry_at(sources, mention.place)?;
            return Some(ApplicationEntry { folder, application, entry });
        };

        let folder = *self.folders_by_container.get(&container)?;
        let application = self.applications.get(folder)?;
        let run = application.runs.iter().find(|run| run.container == container)?;
        let name = relaxed_name(&mention.name.written);
        let entry = run.launch.entries.iter().find(|entry| relaxed_name(entry.key.as_str()) == name)?;
        Some(ApplicationEntry { folder, application, entry })
    }

    /// Returns `true` if Spring, a library or the code of the application in `folder` may read `key`.
    fn may_be_read(&self, folder: &str, key: &str) -> bool {
        // `Model::setup` takes the path of a file, so one in the folder stands in for the application.
        let setup_file = path::child(folder, "application");
        if self.setups_with_limit_in_code.contains(self.model.setup(&setup_file)) {
            return true;
        }
        // Spring has no key of its own for the limit. It only passes on the keys below `properties`.
        if key.starts_with("spring.kafka.") {
            return key.ends_with(".properties.max.request.size")
                || key.starts_with("spring.kafka.streams.properties.");
        }

        // Code may pass on a whole block of Kafka's own keys. Other Spring projects and Camel have keys of their own.
        let may_be_passed_on =
            key.ends_with(MAX_REQUEST_SIZE) || starts_with_any(key, &["spring.", "camel."]);
        // Without the application's code, nothing proves that the key is unread.
        let main_folder = folder.split_once("src/main/").map(|(module, _)| format!("{module}src/main"));
        let has_code =
            main_folder.is_some_and(|main| path::all_below(&self.jvm_sources, &main).next().is_some());
        may_be_passed_on || !has_code
    }
}

/// Describes the effect of a `key` that nothing reads, and what to write instead.
fn describe_unread_key(mention: &LimitMention, key: &str) -> ForeignKey {
    let is_spring_key = key.starts_with("spring.kafka.");
    // Spring passes a key below `properties` on, and KL501 reports that the client does not know it.
    let is_ignored_by_spring = is_spring_key && !key.contains(".properties.");
    ForeignKey {
        place: mention.place,
        library: if is_spring_key { "Spring" } else { "the code of the application" },
        effect: if is_spring_key { "the producer keeps its limit of 1 MiB" } else { MAY_BE_IGNORED },
        ignored_bytes: if is_ignored_by_spring { mention.size.as_ref().map(|size| size.bytes) } else { None },
        advice: match mention.process {
            Some(_) => "Set SPRING_KAFKA_PRODUCER_PROPERTIES_MAX_REQUEST_SIZE instead.",
            None => "Set spring.kafka.producer.properties.max.request.size instead.",
        },
    }
}

/// Returns the entries of all documents and all runs of the application.
fn all_entries(application: &SpringApplication) -> impl Iterator<Item = &ProgramEntry> {
    let launch_entries = application.runs.iter().flat_map(|run| &run.launch.entries);
    application.documents.iter().flat_map(|document| &document.entries).chain(launch_entries)
}

/// Returns `true` if a setting of the application refers to `key` as `${key}` or `${key:default}`.
fn is_used_in_placeholder(application: &SpringApplication, key: &str) -> bool {
    let key = relaxed_name(key);
    let placeholders = all_entries(application).flat_map(|entry| entry.value.as_str().split("${").skip(1));
    placeholders.filter_map(|rest| rest.split([':', '}']).next()).any(|name| relaxed_name(name) == key)
}
