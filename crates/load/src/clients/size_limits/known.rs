//! What the model already knows about the lines that name a limit.

use std::rc::Rc;

use super::clues::OwnerClues;
use super::mention::{KEY, LimitMention, MentionedSize};
use super::outline::FileOutline;
use super::owner::{IGNORED_IN_CONNECTOR, LimitOwner};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{LimitName, has_limit};
use kraftlint_knowledge::neighbour::connect;
use kraftlint_model::{ClusterRef, Clusters};

type Line = (FileId, usize);

/// A client, with its cluster if that has nodes.
#[derive(Clone)]
pub(super) struct ClusterClient<'m> {
    pub(super) client: &'m Client,
    pub(super) cluster: Option<ClusterRef>,
    pub(super) clues: Rc<OwnerClues>,
}

pub(super) struct KnownLimitLines<'m> {
    model: &'m Model,
    sources: &'m Sources,
    pub(super) members: Vec<ClusterClient<'m>>,
    /// The lines whose limits the model has.
    lines: HashSet<Line>,
    /// The names on those lines.
    followed: HashSet<String>,
    /// The limits of clients that are not plain numbers.
    formulas: HashMap<Line, Vec<&'m Text>>,
    /// The variables of containers that have a limit in their name or value: one for each deployment.
    variables: HashMap<Line, Vec<(ProcessRef, &'m Variable)>>,
    /// The keys and variables that nothing reads.
    ignored: HashMap<Line, Vec<Span>>,
    /// The files of all deployments, and their folders.
    deployed: HashSet<FileId>,
    deployed_folders: HashSet<&'m str>,
    /// The limits on the command lines of tools, with the variables of their script filled in.
    options: HashMap<Line, &'m Text>,
    /// The key of a broker in the file of a Java client, which ignores it.
    misplaced: HashSet<Line>,
    files_of_clients: HashSet<FileId>,
}

impl<'m> KnownLimitLines<'m> {
    pub(super) fn new(
        sources: &'m Sources,
        model: &'m Model,
        clusters: &Clusters,
        named: &[(FileId, Vec<LimitName>)],
    ) -> KnownLimitLines<'m> {
        let of_neighbours = model.neighbours.iter().map(|neighbour| neighbour.anchor.file);
        let deployed = model.files_of_deployments();
        let mut known = KnownLimitLines {
            model,
            sources,
            members: members(model, clusters),
            lines: places_in_clusters(model, clusters)
                .into_iter()
                .map(|place| line(sources, place))
                .collect(),
            followed: HashSet::default(),
            formulas: HashMap::default(),
            variables: HashMap::default(),
            ignored: HashMap::default(),
            deployed_folders: deployed.iter().map(|file| path::parent(sources.name(*file))).collect(),
            deployed,
            options: HashMap::default(),
            misplaced: HashSet::default(),
            files_of_clients: of_neighbours
                .chain(model.clients.iter().map(|client| client.anchor.file))
                .collect(),
        };
        known.add_clients();
        known.add_variables();
        for key in ignored_keys(model) {
            known.ignored.entry(line(sources, key.span())).or_default().push(key.span());
        }
        for (key, value) in model.tools.iter().flat_map(|tool| &tool.call.properties) {
            if has_limit(key.as_str().as_bytes()) {
                known.options.insert(line(sources, key.span()), value);
            }
        }

        for (file, names) in named {
            for name in names {
                if known.lines.contains(&line(sources, Span::new(*file, name.range.clone()))) {
                    known.followed.insert(name.written.clone());
                }
            }
        }
        known
    }

    fn add_clients(&mut self) {
        for setting in self.model.clients.iter().filter_map(|client| client.settings.get("message.max.bytes"))
        {
            self.misplaced.insert(line(self.sources, setting.name.span()));
        }

        let all = self.model.clients.iter().flat_map(Client::all_settings);
        for setting in all.filter_map(|settings| settings.get(KEY)) {
            let mut places = setting.overrides.clone();
            if setting.value.number::<i64>().is_some() {
                places.extend(written(&setting.name, &setting.value));
            } else {
                self.formulas
                    .entry(line(self.sources, setting.value.span()))
                    .or_default()
                    .push(&setting.value);
            }
            self.lines.extend(places.into_iter().map(|place| line(self.sources, place)));
        }
    }

    fn add_variables(&mut self) {
        for (at, process) in self.model.processes() {
            for variable in &process.environment {
                let mut texts = variable.value.iter().chain([&variable.name]);
                let Some(text) = texts.rfind(|text| has_limit(text.as_str().as_bytes())) else { continue };
                let users = self.variables.entry(line(self.sources, text.span())).or_default();
                if users.last().is_none_or(|(last, _)| last.deployment != at.deployment) {
                    users.push((at, variable));
                }
            }
        }
    }

    /// Does the model show what became of this limit?
    pub(super) fn covers(&self, file: FileId, name: &LimitName) -> bool {
        let place = Span::new(file, name.range.clone());
        // Of the places that define one variable, the others are overridden or for another stage.
        let is_replaced =
            by_name::has_variables(self.sources.name(file)) && self.followed.contains(&name.written);
        let line = line(self.sources, place);
        let is_ignored = self.ignored.get(&line).into_iter().flatten().any(|key| key.contains(place));
        is_replaced || is_ignored || self.lines.contains(&line) || self.is_saved(place, name)
    }

    /// Is it the limit of a server, where the saved files of the nodes show what became of it?
    fn is_saved(&self, place: Span, name: &LimitName) -> bool {
        let file = self.sources.name(self.sources.origin(place).file);
        name.stem == "messagemaxbytes"
            && !by_name::is_program(file)
            && !self.is_of_client(place.file)
            && self.model.nodes.iter().any(|node| node.is_finished)
            && self.model.nodes_near(file).all(|node| node.is_finished)
    }

    pub(super) fn is_of_client(&self, file: FileId) -> bool {
        self.files_of_clients.contains(&file)
    }

    /// Is it in a service of a compose file that the projects beside it do not use, or in a variable that all of them override?
    pub(super) fn is_left_out(&self, mention: &LimitMention, outline: &FileOutline<'_>) -> bool {
        let file = mention.place.file;
        let path = self.sources.name(file);
        let headings = Vec::from_iter(outline.headings(mention.name.range.start).map(str::trim));
        let is_in_service = headings.last() == Some(&"services:")
            && headings.iter().any(|own| starts_with_any(own, &["environment:", "command:", "entrypoint:"]));
        let is_variable = headings.first() == Some(&"environment:")
            && outline.before(mention.name.range.start).trim_matches([' ', '-', '"', '\'']).is_empty();

        is_in_service
            && !by_name::is_template(path)
            && (!self.deployed.contains(&file) || is_variable)
            && self.deployed_folders.contains(path::parent(path))
            && !self.variables.contains_key(&line(self.sources, mention.place))
    }

    /// The values of clients that this mention stands for.
    pub(super) fn formulas(&self, mention: &LimitMention) -> impl Iterator<Item = Span> {
        let place = mention.size.as_ref().map_or(mention.place, |size| size.written.span());
        let lines = [mention.place, place].map(|place| line(self.sources, place));
        lines.into_iter().filter_map(|line| self.formulas.get(&line)).flatten().map(|value| value.span())
    }

    /// The model knows better than the text what a container or a tool gets. Each deployment may have another value.
    pub(super) fn complete(&self, mut mention: LimitMention) -> Vec<LimitMention> {
        let line = line(self.sources, mention.place);
        if self.misplaced.contains(&line) {
            mention.owner = LimitOwner::Unclear;
        }
        set_value(&mut mention, self.options.get(&line).copied());

        let Some(users) = self.variables.get(&line) else { return vec![mention] };
        users.iter().map(|(at, variable)| self.in_container(mention.clone(), *at, variable)).collect()
    }

    fn in_container(&self, mut mention: LimitMention, at: ProcessRef, variable: &Variable) -> LimitMention {
        set_value(&mut mention, variable.value.as_ref());
        let clues = self.model.process(at).map(OwnerClues::of_process).unwrap_or_default();
        if clues.configures_server && !clues.names_brokers && mention.owner == LimitOwner::Producer {
            mention.owner = LimitOwner::Unclear;
        }
        mention.clues.insert(0, Rc::new(clues));
        LimitMention { process: Some(at), ..mention }
    }

    /// The limits among the settings of clients.
    pub(super) fn settings(&self) -> Vec<(LimitMention, &ClusterClient<'m>)> {
        let mut found = Vec::new();
        for member in &self.members {
            for setting in member.client.producer_settings().filter_map(|settings| settings.get(KEY)) {
                found.extend(of_setting(setting, member.client).map(|mention| (mention, member)));
            }
        }
        found
    }
}

fn set_value(mention: &mut LimitMention, value: Option<&Text>) {
    if let Some(size) = value.and_then(|value| MentionedSize::of(&mention.name, value)) {
        (mention.size, mention.default_of, mention.refers_to) = (Some(size), None, None);
    }
}

fn of_setting(setting: &Setting, client: &Client) -> Option<LimitMention> {
    let key = setting.name.as_str();
    let mention = LimitMention::of_producer(key, setting.value.span())?;
    Some(LimitMention {
        size: MentionedSize::of(&mention.name, &setting.value),
        profile: key.strip_prefix('%').and_then(|key| key.split('.').next()).map(str::to_owned),
        process: client.process,
        ..mention
    })
}

/// Limits that never reach the producer that they are meant for. KL401 and KL876 report most of them.
fn ignored_keys(model: &Model) -> Vec<&Text> {
    let mut keys = Vec::from_iter(
        model.nodes.iter().filter_map(|node| Some(&model.misplaced_producer_variable(node)?.name)),
    );

    for worker in model.neighbours.iter().filter(|neighbour| connect::is_worker(neighbour.program)) {
        let own = [KEY, "message.max.bytes", "producer.message.max.bytes"].map(|key| worker.get(key));
        keys.extend(own.into_iter().flatten().map(|setting| &setting.name));
    }
    for connector in model.connectors.iter().filter(|own| !connect::has_own_clients(own.class.as_str())) {
        let own = connector.settings.members.iter().map(|(key, _)| key);
        keys.extend(own.filter(|key| IGNORED_IN_CONNECTOR.contains(&key.as_str())));
    }
    keys
}

fn line(sources: &Sources, place: Span) -> Line {
    sources.line(sources.origin(place))
}

fn members<'m>(model: &'m Model, clusters: &Clusters) -> Vec<ClusterClient<'m>> {
    let mut all = Vec::new();
    for (at, group) in clusters.entries() {
        let cluster = if group.nodes.is_empty() { None } else { Some(at) };
        for client in group.clients.iter().filter_map(|at| model.clients.get(*at)) {
            all.push(ClusterClient { client, cluster, clues: Rc::new(OwnerClues::of_client(client)) });
        }
    }
    all
}

/// Where the limits of brokers and topics are.
fn places_in_clusters(model: &Model, clusters: &Clusters) -> Vec<Span> {
    let mut places = Vec::new();
    let of_nodes = model.nodes.iter().flat_map(|node| node.settings.iter());
    for setting in of_nodes.filter(|setting| has_limit(setting.key().as_bytes())) {
        places.extend(written(&setting.name, &setting.value).chain(setting.overrides.iter().copied()));
    }

    let topics =
        clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).flat_map(|cluster| &cluster.topics);
    for (key, value) in topics.filter_map(|at| model.topics.get(*at)).flat_map(|topic| &topic.configs) {
        places.extend(written(key, value));
    }
    let files = model.topic_files.values().flatten();
    places.extend(files.filter_map(|topic| topic.limit.as_ref()).map(Text::span));
    places.extend(model.dynamic_settings().iter().map(|stored| stored.key.span()));
    places
}

fn written(name: &Text, value: &Text) -> impl Iterator<Item = Span> {
    let uses = value.slice().uses().map(|usage| usage.span);
    [name.span(), value.place()].into_iter().chain(value.slice().spans()).chain(uses)
}
