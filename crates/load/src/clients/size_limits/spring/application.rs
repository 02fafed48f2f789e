//! A Spring application, the containers that run it, and the size limit, codec and address that it has in each of them.

use super::documents::{self, SpringDocument};
use super::launch::{SpringLaunchSettings, last_value};
use crate::clients::size_limits::builds::BuiltContainers;
use crate::clients::size_limits::clues::{OwnerClues, names_codec};
use crate::clients::size_limits::files;
use crate::clients::size_limits::mention::MAX_REQUEST_SIZE;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::contains_limit_name;
use crate::shared::programs::program::{self, ProgramEntry};
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_knowledge::neighbour::{KnownProgram, SPRING};
use kraftlint_model::ClientKind;
use kraftlint_model::clients::size_limits::LimitUse;

const COMPRESSION_TYPE: &str = "compression.type";

/// Returns the Spring applications by the folder of their `application*` files. Returns none unless at least one sets a size limit.
pub(crate) fn read_applications(
    reader: &mut Reader<'_>,
    model: &Model,
    builds: &BuiltContainers<'_>,
) -> HashMap<String, SpringApplication> {
    let mut applications = HashMap::default();
    let neighbours =
        Vec::from_iter(model.neighbours.iter().filter(|neighbour| neighbour.program.name == SPRING));
    let Some(spring) = neighbours.first().map(|neighbour| neighbour.program) else { return applications };
    let mut settings = neighbours.iter().flat_map(|neighbour| neighbour.settings.iter());
    if !settings.any(|setting| contains_limit_name(setting.key().as_bytes())) {
        return applications;
    }

    let in_files = neighbours.iter().filter(|neighbour| neighbour.process.is_none());
    let folders = HashSet::from_iter(in_files.map(|neighbour| neighbour.folder.as_str()));
    let mut files_by_folder = Groups::default();
    for file in reader.files.listed(&documents::is_application_file) {
        if folders.contains(path::parent(&file)) && files::belongs_to_application(reader, model, &file) {
            files_by_folder.add(path::parent(&file).to_owned(), file);
        }
    }

    for (folder, files) in files_by_folder {
        let documents = documents::read(reader, spring, files);
        let mut application = SpringApplication { program: spring, documents, runs: Vec::new() };
        application.add_runs(reader, model, builds, &folder);
        applications.insert(folder, application);
    }
    applications
}

/// An application as it is started in one container.
pub(crate) struct SpringRun {
    pub(crate) container: ProcessRef,
    pub(super) launch: SpringLaunchSettings,
    /// The profiles that are active unless someone chooses others, or `None` if they are unknown.
    profiles: Option<Vec<String>>,
}

/// The `application*` files in one folder, and the containers that run them.
pub(crate) struct SpringApplication {
    program: &'static KnownProgram,
    pub(super) documents: Vec<SpringDocument>,
    pub(crate) runs: Vec<SpringRun>,
}

impl SpringApplication {
    /// Adds a run for each container that is built from the module around `folder`.
    fn add_runs(
        &mut self,
        reader: &mut Reader<'_>,
        model: &Model,
        builds: &BuiltContainers<'_>,
        folder: &str,
    ) {
        // Builds are looked up by file, and any file name in the folder gives the same result.
        let file = path::child(folder, "application");
        for &container in builds.running_file(&file) {
            if builds.is_built_from_module(container, &file)
                && let Some(process) = model.process(container)
                && let Some(build) = builds.build(container)
            {
                let starts = model.compose.stages.starts.get(&container.deployment);
                let launch = SpringLaunchSettings::read(reader, process, build, starts);
                let profiles = self.active_profiles(&launch);
                self.runs.push(SpringRun { container, launch, profiles });
            }
        }
    }

    /// Returns the profiles that are active with the `launch` settings, or `None` if they are unknown.
    fn active_profiles(&self, launch: &SpringLaunchSettings) -> Option<Vec<String>> {
        // Expressions such as `cloud & (eu | us)` are not evaluated.
        let mut conditions = self.documents.iter().filter_map(|document| document.profile_condition.as_ref());
        if conditions.any(|condition| condition.contains(['&', '('])) {
            return None;
        }
        let base_entries = self.unconditional_documents().flat_map(|document| &document.entries);
        launch.active_profiles(&Vec::from_iter(base_entries.cloned()))
    }

    fn unconditional_documents(&self) -> impl Iterator<Item = &SpringDocument> {
        self.documents.iter().filter(|document| document.is_unconditional())
    }

    fn profile_documents(&self) -> impl Iterator<Item = &SpringDocument> {
        self.documents.iter().filter(|document| !document.is_unconditional())
    }

    /// Returns the entry for the limit at `place`, with the first document that contains it.
    pub(super) fn entry_at(
        &self,
        sources: &Sources,
        place: Span,
    ) -> Option<(&SpringDocument, &ProgramEntry)> {
        self.entries_at(sources, place).next()
    }

    /// Returns the entry for the limit at `place` in each document that contains it. Several profiles may import the same file.
    fn entries_at<'a>(
        &'a self,
        sources: &Sources,
        place: Span,
    ) -> impl Iterator<Item = (&'a SpringDocument, &'a ProgramEntry)> {
        let line = sources.line(place);
        let entries = self
            .documents
            .iter()
            .flat_map(|document| document.entries.iter().map(move |entry| (document, entry)));
        entries.filter(move |(_, entry)| {
            entry.value.span().contains(place)
                || (sources.line(entry.key.span()) == line
                    && contains_limit_name(entry.key.as_str().as_bytes()))
        })
    }

    /// Returns the settings of a run, in increasing precedence. If its profiles are unknown, this is [`Self::settings_assuming`].
    fn run_settings(&self, run: &SpringRun, assumed: Option<&SpringDocument>) -> Vec<ProgramEntry> {
        let Some(profiles) = &run.profiles else { return self.settings_assuming(run, assumed) };
        let profiles = Vec::from_iter(profiles.iter().map(String::as_str));
        let mut active =
            Vec::from_iter(self.documents.iter().filter(|document| document.precedence(&profiles).is_some()));
        active.order_by_key(|document| document.precedence(&profiles));
        merge_entries(active.into_iter(), run)
    }

    /// Returns the settings that a run has if only the unconditional documents and the `assumed` one apply, in increasing precedence.
    fn settings_assuming(&self, run: &SpringRun, assumed: Option<&SpringDocument>) -> Vec<ProgramEntry> {
        let profile_document = assumed.filter(|document| !document.is_unconditional());
        merge_entries(self.unconditional_documents().chain(profile_document), run)
    }

    /// Returns the setting for Kafka's `key` that Spring derives from the `entries` for its producer.
    pub(super) fn producer_setting(&self, entries: &[ProgramEntry], key: &str) -> Option<Setting> {
        let (_, settings) = program::client_settings_by_kind(self.program, entries)
            .into_iter()
            .find(|(kind, _)| *kind == ClientKind::Producer)?;
        settings.get(key).cloned()
    }

    /// Returns how a run uses the limit at `place` in the application's files.
    pub(crate) fn limit_use(&self, sources: &Sources, run: &SpringRun, place: Span) -> LimitUse {
        let Some((document, entry)) = self.entry_at(sources, place) else { return LimitUse::AsWritten };
        let settings = self.run_settings(run, Some(document));
        if self.takes_effect(entry, &settings) {
            return self.compression(run, &settings);
        }

        // Profiles that are only a default do not prove that nobody starts the container with others.
        let alternative = self.settings_assuming(run, Some(document));
        if !run.launch.has_fixed_profiles
            && self.takes_effect(entry, &alternative)
            && !self.is_replaced_in_all_profiles(run, entry)
        {
            return self.compression(run, &alternative);
        }
        LimitUse::Replaced
    }

    /// Returns `true` if there are several documents for profiles, and each has its own value in place of `entry`.
    fn is_replaced_in_all_profiles(&self, run: &SpringRun, entry: &ProgramEntry) -> bool {
        let is_replaced_in =
            |document| !self.takes_effect(entry, &self.settings_assuming(run, Some(document)));
        self.profile_documents().count() > 1 && self.profile_documents().all(is_replaced_in)
    }

    /// Returns `true` if `entry` is among the `settings`, and no other setting overrides it.
    fn takes_effect(&self, entry: &ProgramEntry, settings: &[ProgramEntry]) -> bool {
        // Spring has several keys for the limit of its producer. Any other key is only overridden by itself.
        let effective_value = match self.producer_setting(std::slice::from_ref(entry), MAX_REQUEST_SIZE) {
            Some(_) => self.producer_setting(settings, MAX_REQUEST_SIZE).map(|setting| setting.value.span()),
            None => last_value(settings, entry.key.as_str()).map(Text::span),
        };
        effective_value == Some(entry.value.span())
    }

    /// Returns `true` if the run is known to load a document with the limit at `place`. Another setting may still override the limit.
    pub(crate) fn is_active_in_run(&self, sources: &Sources, run: &SpringRun, place: Span) -> bool {
        let profiles = run.profiles.as_ref().map(|names| Vec::from_iter(names.iter().map(String::as_str)));
        let is_loaded = |document: &SpringDocument| {
            document.is_unconditional()
                || profiles.as_ref().is_some_and(|active| document.precedence(active).is_some())
        };
        !run.launch.has_external_config
            && self.entries_at(sources, place).any(|(document, _)| is_loaded(document))
    }

    /// Returns the value that a run gives the limit at `place`, if the limit is a placeholder such as `${LARGEST:1000000}`.
    pub(crate) fn resolve_placeholder(
        &self,
        sources: &Sources,
        run: &SpringRun,
        place: Span,
    ) -> Option<Text> {
        let (_, entry) = self.entry_at(sources, place)?;
        if !entry.value.as_str().trim_start().starts_with("${") {
            return None;
        }
        run.launch.resolve(&entry.value).map(Slice::to_text)
    }

    /// Returns the place and the use of the limit that a run gets from a variable or a command-line option.
    pub(crate) fn launch_limit(&self, run: &SpringRun) -> Option<(Span, LimitUse)> {
        let limit = self.producer_setting(&run.launch.entries, MAX_REQUEST_SIZE)?;
        Some((limit.value.span(), self.compression(run, &self.run_settings(run, None))))
    }

    /// Returns whether a run with these `settings` compresses, or [`LimitUse::AsWritten`] if no codec is known.
    fn compression(&self, run: &SpringRun, settings: &[ProgramEntry]) -> LimitUse {
        let sets_codec =
            |document: &SpringDocument| self.producer_setting(&document.entries, COMPRESSION_TYPE).is_some();
        // If external files or unknown profiles may change the codec, only the launch settings are certain.
        let are_files_uncertain = run.launch.has_external_config
            || (run.profiles.is_none() && self.profile_documents().any(sets_codec));
        let certain_settings = if are_files_uncertain { &run.launch.entries } else { settings };

        let codec = self.producer_setting(certain_settings, COMPRESSION_TYPE);
        match codec.as_ref().and_then(|setting| run.launch.resolve(&setting.value)).map(Slice::as_str) {
            Some("none") => LimitUse::Uncompressed,
            Some(name) if names_codec(name) => LimitUse::Compressed,
            _ => LimitUse::AsWritten,
        }
    }

    /// Returns clues that only contain the bootstrap servers of the run's producer.
    pub(crate) fn address_clues(&self, run: &SpringRun) -> OwnerClues {
        let settings = self.run_settings(run, None);
        let is_producer_address = |entry: &&ProgramEntry| {
            may_hold_servers(entry.key.as_str()) && !entry.key.as_str().contains("consumer")
        };

        let mut clues = OwnerClues::default();
        if let Some(entry) = settings.iter().rfind(is_producer_address)
            && let Some(servers) = run.launch.resolve(&entry.value)
        {
            clues.add_brokers(servers);
        }
        clues
    }
}

/// Returns the entries of the `documents`, followed by the run's launch settings, which override them.
fn merge_entries<'d>(
    documents: impl Iterator<Item = &'d SpringDocument>,
    run: &'d SpringRun,
) -> Vec<ProgramEntry> {
    documents.flat_map(|document| &document.entries).chain(&run.launch.entries).cloned().collect()
}
