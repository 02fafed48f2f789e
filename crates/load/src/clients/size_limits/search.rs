//! Runs the search for size limits: opens the files, finds the limits in them, and stores the results in the model.

use super::builds::BuiltContainers;
use super::cluster_client::{self, ClientLimit};
use super::collector::{CollectedLimits, LimitCollector};
use super::defaults;
use super::files;
use super::known::KnownLimitLines;
use super::libraries::{self, ForeignLimit};
use super::mention::{LimitMention, MAX_REQUEST_SIZE};
use super::mentions;
use super::programs::LimitedPrograms;
use super::sends::SendingFiles;
use super::spring::{self, KeyUse, SpringApplication, SpringKeyReaders};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::LimitName;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::Clusters;
use kraftlint_model::uncertainty::doubts::DoubtTarget;

/// Adds the size limits that are found by name to the model, with a doubt for each guess about their use.
pub(crate) fn add(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    if model.nodes.is_empty() {
        return;
    }
    let inputs = SearchInputs::open(reader, model);
    let collected = search(reader, model, clusters, &inputs);

    model.size_limits = collected.limits;
    for (doubt, place) in collected.doubts {
        model.doubts.add(doubt, [DoubtTarget::Text(place)]);
    }
}

/// Everything that has to be read before the search, which cannot open further sources.
struct SearchInputs<'m> {
    /// The source files that may create a producer without a limit.
    producer_files: Vec<FileId>,
    builds: BuiltContainers<'m>,
    /// The Spring applications, by the folder of their configuration files.
    applications: HashMap<String, SpringApplication>,
    senders: SendingFiles,
}

impl<'m> SearchInputs<'m> {
    fn open(reader: &mut Reader<'_>, model: &'m Model) -> SearchInputs<'m> {
        files::open_files_with_limits(reader, model);
        let producer_files = defaults::open_producer_files(reader, model);
        let builds = BuiltContainers::new(reader, model);
        let applications = spring::read_applications(reader, model, &builds);
        let senders = SendingFiles::open(reader);
        SearchInputs { producer_files, builds, applications, senders }
    }
}

/// Finds the limits in the open files and in the settings of clients, and assigns them to the `clusters`.
fn search(
    reader: &Reader<'_>,
    model: &Model,
    clusters: &Clusters,
    inputs: &SearchInputs<'_>,
) -> CollectedLimits {
    let names_by_file = mentions::names_by_file(reader, model);
    if names_by_file.is_empty() && !any_client_has_limit(model) {
        return CollectedLimits::default();
    }

    let cluster_clients = cluster_client::assigned_clients(model, clusters);
    let client_limits = cluster_client::producer_limits(&cluster_clients);
    let known_lines = KnownLimitLines::new(&reader.sources, model, clusters, &names_by_file);
    let topics_by_file =
        inputs.senders.topics_by_file(reader, files_with_limits(&names_by_file, &client_limits));

    let mentions = FoundMentions::find(reader, model, &known_lines, inputs, names_by_file);
    if mentions.is_empty() && client_limits.is_empty() && inputs.producer_files.is_empty() {
        return CollectedLimits::default();
    }

    let programs = LimitedPrograms::new(reader, model, &cluster_clients, &inputs.builds);
    let mut collector =
        LimitCollector::new(reader, model, clusters, &known_lines, &inputs.applications, programs);
    collector.add_mentions(mentions.in_applications);
    collector.add_client_limits(client_limits);
    collector.add_spring_launch_limits();
    collector.add_test_mentions(mentions.in_tests);
    for limit in &mentions.foreign {
        collector.add_foreign_limit(limit);
    }
    for (mention, producer) in
        inputs.producer_files.iter().filter_map(|file| defaults::find_producer(reader, *file))
    {
        collector.add_default_producer(&mention, &producer);
    }

    let mut collected = collector.finish();
    collected.limits.topics_by_file = topics_by_file;
    collected
}

fn any_client_has_limit(model: &Model) -> bool {
    model
        .clients
        .iter()
        .flat_map(Client::producer_settings)
        .any(|settings| settings.get(MAX_REQUEST_SIZE).is_some())
}

fn files_with_limits(
    names_by_file: &[(FileId, Vec<LimitName>)],
    client_limits: &[ClientLimit<'_>],
) -> impl Iterator<Item = FileId> {
    let client_files = client_limits.iter().map(|limit| limit.mention.place.file);
    names_by_file.iter().map(|(file, _)| *file).chain(client_files)
}

/// The limits that were found by name and that the model does not cover.
struct FoundMentions {
    in_applications: Vec<LimitMention>,
    /// The limits in the code of tests and examples.
    in_tests: Vec<LimitMention>,
    /// The limits under a key that the producer's library or framework does not read.
    foreign: Vec<ForeignLimit>,
}

impl FoundMentions {
    fn find(
        reader: &Reader<'_>,
        model: &Model,
        known_lines: &KnownLimitLines<'_>,
        inputs: &SearchInputs<'_>,
        names_by_file: Vec<(FileId, Vec<LimitName>)>,
    ) -> FoundMentions {
        let (test_files, application_files): (Vec<_>, Vec<_>) =
            names_by_file.into_iter().partition(|(file, _)| files::is_test_code(reader, model, *file));
        let mut foreign = libraries::foreign_limits(reader, model, &application_files);
        let key_readers = SpringKeyReaders::new(reader, model, &inputs.applications, &application_files);

        let search = NameSearch::new(reader, model);
        let find_in_file = |(file, names)| mentions::find_in_file(&search, known_lines, file, names);
        let mut in_applications = Vec::from_iter(application_files.into_iter().flat_map(find_in_file));
        let in_tests = Vec::from_iter(test_files.into_iter().flat_map(find_in_file));

        in_applications.retain(|mention| match key_readers.classify(mention) {
            KeyUse::Read => true,
            KeyUse::Redundant => false,
            KeyUse::Unread(key) => {
                foreign.push(ForeignLimit { mention: mention.clone(), key });
                false
            }
        });
        FoundMentions { in_applications, in_tests, foreign }
    }

    fn is_empty(&self) -> bool {
        self.in_applications.is_empty() && self.in_tests.is_empty() && self.foreign.is_empty()
    }
}
