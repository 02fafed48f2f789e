//! Describes the program that a size limit belongs to, from the limit's own file and from the files around it.

mod containers;

use std::rc::Rc;

use super::builds::BuiltContainers;
use super::clues::OwnerClues;
use super::cluster_client::ClusterClient;
use super::files;
use super::mention::{LimitMention, MAX_REQUEST_SIZE};
use super::outline::FileOutline;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_model::clients::size_limits::ProducerDoubt;
use kraftlint_model::{ClusterRef, DeploymentRef};
use kraftlint_reading::comments;

/// A program with one size limit, and what the files say about where it runs.
pub(super) struct LimitedProgram {
    /// The name of the program's client, container or file, for messages.
    pub(super) name: String,
    /// The user's file that contains the limit.
    pub(super) file: FileId,
    /// The clusters of the known clients that have this limit.
    pub(super) client_clusters: Vec<ClusterRef>,
    /// The deployments that start the program with this limit.
    pub(super) deployments: Vec<DeploymentRef>,
    /// Whether the limit only applies in `deployments`. Otherwise it is in the program's own files, and applies wherever the program runs.
    pub(super) is_deployment_specific: bool,
    /// The profile in which the limit applies.
    pub(super) profile: Option<String>,
    /// The profiles that replace this limit with another.
    pub(super) overriding_profiles: Vec<String>,
    /// Why the limit may never be used, if anything suggests that.
    pub(super) unused_reason: Option<ProducerDoubt>,
    pub(super) compresses: bool,
    pub(super) topics: Vec<Text>,
    /// The clues from the limit's own file or variable, and from its client, nearest first.
    own_clues: Vec<Rc<OwnerClues>>,
    /// The clues from the containers that are built from the program's folder. They do not apply outside those containers.
    container_clues: Vec<Rc<OwnerClues>>,
    /// The clues from tools that use the limit's file, from Spring's settings without a profile, and from nearby settings files.
    surrounding_clues: Vec<Rc<OwnerClues>>,
}

impl LimitedProgram {
    /// Returns all clues about the program, starting with those nearest to the limit.
    pub(super) fn clues(&self) -> impl Iterator<Item = &Rc<OwnerClues>> {
        self.own_clues.iter().chain(&self.container_clues).chain(&self.surrounding_clues)
    }

    /// Like [`Self::clues`], but without those that only apply inside the program's containers.
    pub(super) fn clues_outside_containers(&self) -> impl Iterator<Item = &Rc<OwnerClues>> {
        self.own_clues.iter().chain(&self.surrounding_clues)
    }

    /// Returns `true` if the clues nearest to the limit include the address of a broker.
    pub(super) fn has_address_near_limit(&self) -> bool {
        self.clues().next().is_some_and(|clues| !clues.brokers.is_empty())
    }
}

/// The indexes from which a [`LimitedProgram`] is put together.
pub(super) struct LimitedPrograms<'m> {
    reader: &'m Reader<'m>,
    model: &'m Model,
    builds: &'m BuiltContainers<'m>,
    clients_by_container: HashMap<ProcessRef, &'m ClusterClient<'m>>,
    /// The first client in each file, apart from containers and scripts.
    clients_by_file: HashMap<FileId, &'m ClusterClient<'m>>,
    /// All clients in each folder, apart from containers and scripts.
    clients_by_folder: HashMap<&'m str, Vec<&'m ClusterClient<'m>>>,
    deployments_by_file: HashMap<FileId, Vec<DeploymentRef>>,
    /// The addresses with which Kafka's tools use a configuration file, by the file's name.
    tool_clues: HashMap<&'m str, Rc<OwnerClues>>,
    /// A cache of the clues in the [`by_name::BROKER_ADDRESS_FILES`] of each folder.
    folder_clues: HashMap<&'m str, Vec<Rc<OwnerClues>>>,
    /// The [`relaxed_name`] names of the variables of client containers, each with its application's folder.
    client_variables: HashSet<(&'m str, String)>,
}

impl<'m> LimitedPrograms<'m> {
    pub(super) fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        cluster_clients: &'m [ClusterClient<'m>],
        builds: &'m BuiltContainers<'m>,
    ) -> LimitedPrograms<'m> {
        let mut programs = LimitedPrograms {
            reader,
            model,
            builds,
            clients_by_container: HashMap::default(),
            clients_by_file: HashMap::default(),
            clients_by_folder: HashMap::default(),
            deployments_by_file: HashMap::default(),
            tool_clues: tool_clues_by_file_name(model),
            folder_clues: HashMap::default(),
            client_variables: HashSet::default(),
        };
        for cluster_client in cluster_clients {
            programs.index_client(cluster_client);
        }
        for (reference, deployment) in model.deployments.entries() {
            for file in &deployment.files {
                programs.deployments_by_file.entry(*file).or_default().push(reference);
            }
        }
        programs
    }

    /// Indexes a client by its container, along with that container's variables. A client without a container is indexed by its file
    /// and folder instead, unless a script runs it.
    fn index_client(&mut self, cluster_client: &'m ClusterClient<'m>) {
        let Some(container) = cluster_client.client.process else {
            if !self.model.is_run_by_script(cluster_client.client) {
                self.clients_by_file.entry(cluster_client.client.anchor.file).or_insert(cluster_client);
                self.clients_by_folder.entry(&cluster_client.client.folder).or_default().push(cluster_client);
            }
            return;
        };
        self.clients_by_container.insert(container, cluster_client);

        let Some(process) = self.model.process(container) else { return };
        let folder = self.application_folder(process.file);
        self.client_variables.extend(
            process.environment.iter().map(|variable| (folder, relaxed_name(variable.name.as_str()))),
        );
    }

    fn application_folder(&self, file: FileId) -> &'m str {
        by_name::application_root(self.model.setup(self.reader.sources.name(file)))
    }

    /// Returns the client that runs in the container.
    pub(super) fn client_in(&self, container: ProcessRef) -> Option<&'m ClusterClient<'m>> {
        self.clients_by_container.get(&container).copied()
    }

    /// Describes the program that has the limit. `cluster_client` has this limit among its settings, if the caller knows such a client.
    pub(super) fn describe(
        &mut self,
        mention: &LimitMention,
        cluster_client: Option<&'m ClusterClient<'m>>,
    ) -> LimitedProgram {
        let file = self.reader.sources.origin(mention.place).file;
        let path = self.reader.sources.name(file);
        let cluster_client = cluster_client.or_else(|| match mention.process {
            Some(container) => self.client_in(container),
            None => self.clients_by_file.get(&mention.place.file).copied(),
        });

        let mut clues = mention.clues.clone();
        clues.extend(cluster_client.map(|cluster_client| Rc::clone(&cluster_client.clues)));
        // Code may name its topics in any way, so only the topics in configuration files are trusted.
        let topics = match clues.first() {
            Some(nearest) if !by_name::is_source_code_or_sql(path) => nearest.topics.clone(),
            _ => Vec::new(),
        };

        let mut program = LimitedProgram {
            name: self.display_name(mention, cluster_client, path),
            file,
            client_clusters: Vec::from_iter(cluster_client.and_then(|cluster_client| cluster_client.cluster)),
            deployments: Vec::from_iter(mention.process.map(|container| container.deployment)),
            is_deployment_specific: mention.process.is_some(),
            profile: mention.profile.clone().or_else(|| surrounding_profile(cluster_client, &clues, path)),
            overriding_profiles: Vec::new(),
            unused_reason: None,
            compresses: mention.compresses,
            topics,
            own_clues: clues,
            container_clues: Vec::new(),
            surrounding_clues: Vec::new(),
        };
        if mention.process.is_none() {
            self.add_surrounding_files(&mut program, mention);
            program.unused_reason = self.unused_reason(mention, file);
        }
        let has_codec_in_clues = program.clues().any(|clues| clues.compresses);
        program.compresses |= has_codec_in_clues;
        program
    }

    fn display_name(
        &self,
        mention: &LimitMention,
        cluster_client: Option<&ClusterClient<'_>>,
        path: &str,
    ) -> String {
        if let Some(cluster_client) = cluster_client {
            return cluster_client.client.name.clone();
        }
        match mention.process.and_then(|container| self.model.process(container)) {
            Some(process) => process.name.to_string(),
            None => self.reader.names.below_root(path).to_owned(),
        }
    }

    /// Completes a program whose limit is not in a container's variable: sets its overriding profiles and surrounding clues, and links it
    /// to the deployments that have its file, or else to the containers that are built from that file.
    fn add_surrounding_files(&mut self, program: &mut LimitedProgram, mention: &LimitMention) {
        let path = self.reader.sources.name(program.file);
        let spring_clients = self.spring_clients_next_to(path);
        if program.profile.is_none() {
            program.overriding_profiles = spring_clients
                .iter()
                .filter_map(|cluster_client| overriding_profile(cluster_client.client, mention))
                .collect();
        }

        match self.deployments_by_file.get(&program.file) {
            Some(deployments) => {
                program.deployments = deployments.clone();
                program.is_deployment_specific = true;
            }
            None => self.add_containers(program, path),
        }

        program.surrounding_clues.extend(self.tool_clues.get(path::file_name(path)).cloned());
        // A profile inherits the settings that are not in any profile.
        if program.profile.is_some() {
            let without_profile =
                spring_clients.iter().filter(|cluster_client| cluster_client.client.profile.is_none());
            program
                .surrounding_clues
                .extend(without_profile.map(|cluster_client| Rc::clone(&cluster_client.clues)));
        }
        program.surrounding_clues.extend(self.nearest_folder_clues(program.file));
    }

    /// Returns the clients in the folder of `path`, if `path` is one of Spring's `application*` configuration files.
    fn spring_clients_next_to(&self, path: &str) -> Vec<&'m ClusterClient<'m>> {
        if !path::file_name(path).starts_with("application") || by_name::is_source_code_or_sql(path) {
            return Vec::new();
        }
        self.clients_by_folder.get(path::parent(path)).cloned().unwrap_or_default()
    }

    /// Returns why the limit in `file` may never be used: it is in a test or a sample, or a variable overrides it.
    fn unused_reason(&self, mention: &LimitMention, file: FileId) -> Option<ProducerDoubt> {
        if files::is_test_code(self.reader, self.model, file) {
            return Some(ProducerDoubt::TestCode);
        }

        let path = self.reader.sources.name(file);
        // Only a variable with a longer name, such as `APP_MAX_REQUEST_SIZE`, is treated as an override.
        let is_set_by_variable = |key: String| {
            key != mention.name.stem && self.client_variables.contains(&(self.application_folder(file), key))
        };
        let is_overridden = !by_name::is_source_code_or_sql(path)
            && mention.default_of.is_none()
            && (is_set_by_variable(mention.full_key.clone())
                || is_set_by_variable(relaxed_name(&mention.name.written)));

        if is_overridden
            || by_name::is_sample_backup_or_note(path)
            || !files::belongs_to_application(self.reader, self.model, path)
        {
            return Some(ProducerDoubt::NotInUse);
        }
        None
    }

    /// Returns the clues from the nearest folder above `file` that has client settings for Kafka.
    fn nearest_folder_clues(&mut self, file: FileId) -> Vec<Rc<OwnerClues>> {
        let reader = self.reader;
        let name = reader.sources.name(file);
        let root = reader.names.setup_folder(self.model, name);

        for folder in path::upwards(path::parent(name)).take_while(|folder| folder.len() >= root.len()) {
            let clues =
                self.folder_clues.entry(folder).or_insert_with(|| read_address_files(reader, folder, file));
            if !clues.is_empty() {
                return clues.clone();
            }
        }
        Vec::new()
    }
}

/// Returns the profile of the client, document or file that contains a limit.
fn surrounding_profile(
    cluster_client: Option<&ClusterClient<'_>>,
    clues: &[Rc<OwnerClues>],
    path: &str,
) -> Option<String> {
    let file_profile = by_name::application_profile(path);
    match cluster_client {
        Some(cluster_client) if file_profile.is_some() => cluster_client.client.profile.clone(),
        _ => clues.first()?.profile.clone().or(file_profile.map(str::to_owned)),
    }
}

/// Returns the client's profile if the client takes its limit from somewhere other than `mention`.
fn overriding_profile(client: &Client, mention: &LimitMention) -> Option<String> {
    let limit = client.producer_settings().find_map(|settings| settings.get(MAX_REQUEST_SIZE))?;
    if limit.value.span().contains(mention.value_place()) { None } else { client.profile.clone() }
}

/// Returns the clues in those [`by_name::BROKER_ADDRESS_FILES`] in `folder` that configure a Kafka client.
///
/// No finding points into these files, so they are not opened as sources. Their text gets an empty span in `limit_file` instead.
fn read_address_files(reader: &Reader<'_>, folder: &str, limit_file: FileId) -> Vec<Rc<OwnerClues>> {
    let mut all_clues = Vec::new();
    for name in by_name::BROKER_ADDRESS_FILES {
        let Ok(content) = reader.content(&path::child(folder, name)) else { continue };
        let code =
            Text::decoded(comments::blank_comments(name, content.as_str()), Span::new(limit_file, 0..0));
        let clues = FileOutline::new(&code).common_clues();
        if clues.mentions_kafka && !clues.configures_server {
            all_clues.push(clues);
        }
    }
    all_clues
}

fn tool_clues_by_file_name(model: &Model) -> HashMap<&str, Rc<OwnerClues>> {
    let mut by_file_name: HashMap<&str, OwnerClues> = HashMap::default();
    for tool in &model.tools {
        let Some(file) = &tool.call.file else { continue };
        by_file_name
            .entry(path::file_name(file.as_str()))
            .or_default()
            .add_brokers(tool.call.servers.slice());
    }
    by_file_name.into_iter().map(|(name, clues)| (name, Rc::new(clues))).collect()
}
