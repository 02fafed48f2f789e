//! Indexes what the model already knows about the lines that name a size limit.
//!
//! The search by name uses the index to skip the limits that other checks cover, and to get the values that containers and tools receive.

use std::rc::Rc;

use super::clues::OwnerClues;
use super::mention::{LimitMention, MAX_REQUEST_SIZE, MentionedSize};
use super::outline::FileOutline;
use super::owner::{IGNORED_IN_CONNECTOR, LimitOwner};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, contains_limit_name};
use kraftlint_knowledge::neighbour::connect;
use kraftlint_model::Clusters;

/// A line in the user's files, as returned by [`original_line`].
type Line = (FileId, usize);

/// The model's facts about size limits, by the line that they come from.
pub(super) struct KnownLimitLines<'m> {
    model: &'m Model,
    sources: &'m Sources,
    /// The lines that set or supply a limit of a node, topic or client in the model.
    modelled_lines: HashSet<Line>,
    /// The names of limits, as they are written on the `modelled_lines`.
    modelled_names: HashSet<String>,
    /// The limits of clients that are not plain numbers.
    expressions: HashMap<Line, Vec<&'m Text>>,
    /// The container variables that have a limit in their name or value, with one container for each deployment.
    variables: HashMap<Line, Vec<(ProcessRef, &'m Variable)>>,
    /// The keys and variables that never reach a producer.
    ignored_keys: HashMap<Line, Vec<Span>>,
    /// The limits on the command lines of Kafka's tools, with the script's variables filled in.
    tool_options: HashMap<Line, &'m Text>,
    /// The lines on which a client has `message.max.bytes`, which is a broker's key that the Java client ignores.
    broker_keys_in_clients: HashSet<Line>,
    deployed_files: HashSet<FileId>,
    /// The folders that contain the `deployed_files`.
    deployed_folders: HashSet<&'m str>,
    /// The files that define a client or a neighbour.
    client_files: HashSet<FileId>,
}

impl<'m> KnownLimitLines<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        clusters: &Clusters,
        names_by_file: &[(FileId, Vec<LimitName>)],
    ) -> KnownLimitLines<'m> {
        let cluster_limits = cluster_limit_places(model, clusters);
        let neighbour_files = model.neighbours.iter().map(|neighbour| neighbour.anchor.file);
        let deployed_files = model.non_kubernetes_files();
        let mut index = KnownLimitLines {
            model,
            sources,
            modelled_lines: cluster_limits.into_iter().map(|place| original_line(sources, place)).collect(),
            modelled_names: HashSet::default(),
            expressions: HashMap::default(),
            variables: HashMap::default(),
            ignored_keys: HashMap::default(),
            tool_options: HashMap::default(),
            broker_keys_in_clients: HashSet::default(),
            deployed_folders: deployed_files.iter().map(|file| path::parent(sources.name(*file))).collect(),
            deployed_files,
            client_files: neighbour_files
                .chain(model.clients.iter().map(|client| client.anchor.file))
                .collect(),
        };

        index.add_client_settings();
        index.add_container_variables();
        for key in ignored_keys(model) {
            index.ignored_keys.entry(original_line(sources, key.span())).or_default().push(key.span());
        }
        index.add_tool_options();
        index.add_modelled_names(names_by_file);
        index
    }

    /// Indexes the clients' `message.max.bytes` keys and `max.request.size` settings. A plain number and any overridden value count as
    /// modelled; any other value is an expression.
    fn add_client_settings(&mut self) {
        let (sources, clients) = (self.sources, &self.model.clients);
        for setting in clients.iter().filter_map(|client| client.settings.get("message.max.bytes")) {
            self.broker_keys_in_clients.insert(original_line(sources, setting.name.span()));
        }

        let all_settings = clients.iter().flat_map(Client::all_settings);
        for setting in all_settings.filter_map(|settings| settings.get(MAX_REQUEST_SIZE)) {
            let mut places = setting.overridden.clone();
            if setting.value.number::<i64>().is_some() {
                places.extend(setting_places(&setting.name, &setting.value));
            } else {
                let line = original_line(sources, setting.value.span());
                self.expressions.entry(line).or_default().push(&setting.value);
            }
            self.modelled_lines.extend(places.into_iter().map(|place| original_line(sources, place)));
        }
    }

    fn add_container_variables(&mut self) {
        for (container, process) in self.model.processes() {
            for variable in &process.environment {
                let mut texts = variable.value.iter().chain([&variable.name]);
                let Some(text) = texts.rfind(|text| contains_limit_name(text.as_str().as_bytes())) else {
                    continue;
                };
                let users = self.variables.entry(original_line(self.sources, text.span())).or_default();
                let is_first_in_deployment =
                    users.last().is_none_or(|(previous, _)| previous.deployment != container.deployment);
                if is_first_in_deployment {
                    users.push((container, variable));
                }
            }
        }
    }

    fn add_tool_options(&mut self) {
        for (key, value) in self.model.tools.iter().flat_map(|tool| &tool.call.properties) {
            if contains_limit_name(key.as_str().as_bytes()) {
                self.tool_options.insert(original_line(self.sources, key.span()), value);
            }
        }
    }

    fn add_modelled_names(&mut self, names_by_file: &[(FileId, Vec<LimitName>)]) {
        for (file, names) in names_by_file {
            for name in names {
                let line = original_line(self.sources, Span::new(*file, name.range.clone()));
                if self.modelled_lines.contains(&line) {
                    self.modelled_names.insert(name.written.clone());
                }
            }
        }
    }

    /// Returns `true` if the model already shows what effect the limit at `name` has.
    pub(super) fn covers(&self, file: FileId, name: &LimitName) -> bool {
        let place = Span::new(file, name.range.clone());
        let line = original_line(self.sources, place);
        // If the model uses one definition of a Helm or Ansible variable, the others are overridden or for another stage.
        let is_modelled_variable = by_name::is_variables_file(self.sources.name(file))
            && self.modelled_names.contains(&name.written);
        let is_ignored = self.ignored_keys.get(&line).into_iter().flatten().any(|key| key.contains(place));

        is_modelled_variable
            || is_ignored
            || self.modelled_lines.contains(&line)
            || self.is_covered_by_saved_settings(place, name)
    }

    /// Returns `true` for a broker's limit if all nearby nodes have a `server.properties` that was saved from the running node.
    fn is_covered_by_saved_settings(&self, place: Span, name: &LimitName) -> bool {
        let file = self.sources.name(self.sources.origin(place).file);
        name.stem == "messagemaxbytes"
            && !by_name::is_source_code_or_sql(file)
            && !self.is_client_file(place.file)
            && self.model.nodes.iter().any(|node| node.is_completed_by_snapshot)
            && self.model.nodes_near(file).all(|node| node.is_completed_by_snapshot)
    }

    pub(super) fn is_client_file(&self, file: FileId) -> bool {
        self.client_files.contains(&file)
    }

    /// Returns `true` if the mention is in a Compose service but reaches no container.
    ///
    /// Either the projects in its folder do not use its file, or all of them override its variable.
    pub(super) fn is_unused_in_compose(&self, mention: &LimitMention, outline: &FileOutline<'_>) -> bool {
        let file = mention.place.file;
        let path = self.sources.name(file);
        let headings = Vec::from_iter(outline.headings(mention.name.range.start).map(str::trim));
        let is_in_service = headings.last() == Some(&"services:")
            && headings
                .iter()
                .any(|heading| starts_with_any(heading, &["environment:", "command:", "entrypoint:"]));
        if !is_in_service || by_name::is_template(path) {
            return false;
        }

        let is_variable_name = headings.first() == Some(&"environment:")
            && outline.text_before(mention.name.range.start).trim_matches([' ', '-', '"', '\'']).is_empty();
        // In a file that a project uses, only a variable can be shown to be overridden.
        if self.deployed_files.contains(&file) && !is_variable_name {
            return false;
        }

        let has_project_in_folder = self.deployed_folders.contains(path::parent(path));
        has_project_in_folder && !self.variables.contains_key(&original_line(self.sources, mention.place))
    }

    /// Returns the places of the client settings that are not plain numbers and that share a line with the mention or its value.
    pub(super) fn expressions_at(&self, mention: &LimitMention) -> impl Iterator<Item = Span> {
        let lines = [mention.place, mention.value_place()].map(|place| original_line(self.sources, place));
        lines.into_iter().filter_map(|line| self.expressions.get(&line)).flatten().map(|value| value.span())
    }

    /// Gives the mention the value that a tool or container receives according to the model. The owner becomes unclear if the mention is
    /// a broker's key in a client's settings.
    ///
    /// A container variable yields one mention for each deployment, because each may give it a different value.
    pub(super) fn resolve(&self, mut mention: LimitMention) -> Vec<LimitMention> {
        let line = original_line(self.sources, mention.place);
        if self.broker_keys_in_clients.contains(&line) {
            mention.owner = LimitOwner::Unclear;
        }
        set_size_if_number(&mut mention, self.tool_options.get(&line).copied());

        let Some(users) = self.variables.get(&line) else { return vec![mention] };
        users
            .iter()
            .map(|(container, variable)| self.resolve_in_container(mention.clone(), *container, variable))
            .collect()
    }

    /// Returns the mention with its container, that container's clues, and the number in its `variable`. On a broker's container, a
    /// producer's limit may get an unclear owner.
    fn resolve_in_container(
        &self,
        mut mention: LimitMention,
        container: ProcessRef,
        variable: &Variable,
    ) -> LimitMention {
        set_size_if_number(&mut mention, variable.value.as_ref());
        let clues = self.model.process(container).map(OwnerClues::from_process).unwrap_or_default();
        // A producer's variable on a broker's container may not reach any producer.
        if clues.configures_server && !clues.names_brokers && mention.owner == LimitOwner::Producer {
            mention.owner = LimitOwner::Unclear;
        }
        mention.clues.insert(0, Rc::new(clues));
        LimitMention { process: Some(container), ..mention }
    }
}

/// Makes `value` the mention's size if it is a plain number. The mention then no longer depends on a variable or another limit.
fn set_size_if_number(mention: &mut LimitMention, value: Option<&Text>) {
    if let Some(size) = value.and_then(|value| MentionedSize::parse(&mention.name, value)) {
        mention.size = Some(size);
        mention.default_of = None;
        mention.refers_to = None;
    }
}

/// Returns the keys and variables that never reach the producer that they are meant for. KL401 and KL876 report most of them.
fn ignored_keys(model: &Model) -> Vec<&Text> {
    let misplaced_variables = model.nodes.iter().filter_map(|node| model.misplaced_producer_variable(node));
    let mut keys = Vec::from_iter(misplaced_variables.map(|variable| &variable.name));

    for worker in model.neighbours.iter().filter(|neighbour| connect::is_worker(neighbour.program)) {
        let settings = [MAX_REQUEST_SIZE, "message.max.bytes", "producer.message.max.bytes"]
            .map(|key| worker.non_blank_setting(key));
        keys.extend(settings.into_iter().flatten().map(|setting| &setting.name));
    }
    for connector in
        model.connectors.iter().filter(|connector| !connect::has_own_clients(connector.class.as_str()))
    {
        let connector_keys = connector.settings.members.iter().map(|(key, _)| key);
        keys.extend(connector_keys.filter(|key| IGNORED_IN_CONNECTOR.contains(&key.as_str())));
    }
    keys
}

/// Returns the line in the user's files that `place` comes from, even if `place` is in a rendered template.
fn original_line(sources: &Sources, place: Span) -> Line {
    sources.line(sources.origin(place))
}

/// Returns the places of the nodes' limits, and of all topic settings and dynamic settings that may be limits.
fn cluster_limit_places(model: &Model, clusters: &Clusters) -> Vec<Span> {
    let mut places = Vec::new();
    let node_settings = model.nodes.iter().flat_map(|node| node.settings.iter());
    for setting in node_settings.filter(|setting| contains_limit_name(setting.key().as_bytes())) {
        places
            .extend(setting_places(&setting.name, &setting.value).chain(setting.overridden.iter().copied()));
    }

    let topics =
        clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).flat_map(|cluster| &cluster.topics);
    for (key, value) in topics.filter_map(|topic| model.topics.get(*topic)).flat_map(|topic| &topic.configs) {
        places.extend(setting_places(key, value));
    }

    let topics_in_files = model.topic_files.values().flatten();
    places.extend(topics_in_files.filter_map(|topic| topic.max_message_bytes.as_ref()).map(Text::span));
    places.extend(model.dynamic_settings().iter().map(|setting| setting.key.span()));
    places
}

/// Returns all places that make up a setting: its name, the pieces of its value, and the variable references in the value.
fn setting_places(name: &Text, value: &Text) -> impl Iterator<Item = Span> {
    let references = value.slice().variable_references().map(|usage| usage.span);
    [name.span(), value.place()].into_iter().chain(value.slice().spans()).chain(references)
}
