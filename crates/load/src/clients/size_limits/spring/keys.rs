//! Keys that look like a producer's limit, but that neither Spring nor the code of the application reads.

use super::application::SpringApplication;
use crate::clients::size_limits::libraries::{MAY_BE_IGNORED, is_for_jvm};
use crate::clients::size_limits::mention::{KEY, LimitMention};
use crate::clients::size_limits::mentions;
use crate::clients::size_limits::owner::LimitOwner;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, REQUEST};
use crate::shared::programs::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::bare;
use kraftlint_model::clients::size_limits::ForeignKey;

/// What becomes of a key in the files or variables of an application.
pub(crate) enum KeyUse {
    /// Something reads it, or may do so.
    Read,
    /// Nothing reads it, and the application has Spring's own key, too.
    Spare,
    /// Nothing reads it, so the limit is not what its author meant.
    Unread(ForeignKey),
}

/// Who may read the keys of Spring applications.
pub(crate) struct SpringKeyReaders<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    applications: &'m HashMap<String, SpringApplication>,
    /// The folder of the application in each container. Of several, it is the first by name.
    in_containers: HashMap<ProcessRef, &'m str>,
    /// The setups with code for the JVM that names the limit in any spelling.
    with_name_in_code: HashSet<&'m str>,
    /// All such code.
    code: Vec<String>,
}

impl<'m> SpringKeyReaders<'m> {
    /// `named` has the files with the name of a limit, without tests.
    pub(crate) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        applications: &'m HashMap<String, SpringApplication>,
        named: &[(FileId, Vec<LimitName>)],
    ) -> SpringKeyReaders<'m> {
        let mut in_containers = HashMap::default();
        for (folder, application) in applications {
            for at in application.runs.iter().map(|run| run.container) {
                let first: &mut &str = in_containers.entry(at).or_insert(folder);
                *first = folder.as_str().min(first);
            }
        }

        let mut with_name_in_code = HashSet::default();
        for (file, names) in named.iter().filter(|(file, _)| is_for_jvm(reader.sources.name(*file))) {
            let code = reader.code(*file);
            if names.iter().any(|name| name.stem == REQUEST && mentions::is_in_code(name, &code)) {
                with_name_in_code.insert(model.setup(reader.sources.name(*file)));
            }
        }
        let code = if applications.is_empty() { Vec::new() } else { reader.files.listed(&is_for_jvm) };
        SpringKeyReaders { reader, model, applications, in_containers, with_name_in_code, code }
    }

    pub(crate) fn use_of(&self, mention: &LimitMention) -> KeyUse {
        let is_candidate = mention.owner == LimitOwner::Producer && mention.name.stem == REQUEST;
        let Some((folder, application, entry)) = is_candidate.then(|| self.entry_of(mention)).flatten()
        else {
            return KeyUse::Read;
        };
        let key = entry.key.as_str();
        if !bare(key).contains(REQUEST)
            || self.may_be_read(folder, key)
            || is_in_placeholder(application, key)
        {
            return KeyUse::Read;
        }
        if application.of_producer(&Vec::from_iter(all_entries(application).cloned()), KEY).is_some() {
            return KeyUse::Spare;
        }

        let is_springs = key.starts_with("spring.kafka.");
        // Spring passes such a key on, and KL501 reports that the client does not know it.
        let is_for_client = key.contains(".properties.");
        KeyUse::Unread(ForeignKey {
            place: mention.place,
            library: if is_springs { "Spring" } else { "the code of the application" },
            effect: if is_springs { "the producer keeps its limit of 1 MiB" } else { MAY_BE_IGNORED },
            ignored_bytes: mention
                .size
                .as_ref()
                .map(|size| size.bytes)
                .filter(|_| is_springs && !is_for_client),
            advice: match mention.process {
                Some(_) => "Set SPRING_KAFKA_PRODUCER_PROPERTIES_MAX_REQUEST_SIZE instead.",
                None => "Set spring.kafka.producer.properties.max.request.size instead.",
            },
        })
    }

    /// The setting that a mention stands for, with its application and the folder of that.
    fn entry_of(&self, mention: &LimitMention) -> Option<(&'m str, &'m SpringApplication, &'m ProgramEntry)> {
        let sources = &self.reader.sources;
        let Some(at) = mention.process else {
            let folder = path::parent(sources.name(mention.place.file));
            let application = self.applications.get(folder)?;
            return Some((folder, application, application.entry_at(sources, mention.place)?.1));
        };

        let folder = *self.in_containers.get(&at)?;
        let application = self.applications.get(folder)?;
        let run = application.runs.iter().find(|run| run.container == at)?;
        let name = bare(&mention.name.written);
        Some((folder, application, run.launch.entries.iter().find(|entry| bare(entry.key.as_str()) == name)?))
    }

    /// May Spring, a library or the code of the application in `folder` read this key?
    fn may_be_read(&self, folder: &str, key: &str) -> bool {
        if self.with_name_in_code.contains(self.model.setup(&path::child(folder, "application"))) {
            return true;
        }
        if key.starts_with("spring.kafka.") {
            return key.ends_with(".properties.max.request.size")
                || key.starts_with("spring.kafka.streams.properties.");
        }

        // Code may pass on a whole block with Kafka's own keys, and these frameworks have keys of their own.
        let is_passed_on = key.ends_with(KEY) || starts_with_any(key, &["spring.", "camel."]);
        let module = folder.split_once("src/main/").map(|(module, _)| format!("{module}src/main"));
        let has_code = module.is_some_and(|main| path::all_below(&self.code, &main).next().is_some());
        is_passed_on || !has_code
    }
}

fn all_entries(application: &SpringApplication) -> impl Iterator<Item = &ProgramEntry> {
    let of_starts = application.runs.iter().flat_map(|run| &run.launch.entries);
    application.parts.iter().flat_map(|part| &part.entries).chain(of_starts)
}

/// Does another setting take its value from this key, as `${key}`?
fn is_in_placeholder(application: &SpringApplication, key: &str) -> bool {
    let key = bare(key);
    let references = all_entries(application).flat_map(|entry| entry.value.as_str().split("${").skip(1));
    references.filter_map(|rest| rest.split([':', '}']).next()).any(|name| bare(name) == key)
}
