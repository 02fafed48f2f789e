//! The clients, scripts and tools that the playbooks of one inventory have left on its hosts.

use super::rendered::{as_file, certain_text, parse};
use super::repository::{CLIENT_SIGNS, TOOL_SIGNS};
use super::setup::{HostSetup, ToolTask, WrittenFile};
use super::units;
use crate::platform::machines::TemplatedMachines;
use crate::shared::files::reader::has_any;
use crate::shared::files::rendered::{ClientFile, HostScript};
use crate::shared::prelude::*;
use crate::shared::properties::owner::{self, PropertyFileOwner};
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::neighbour::variables::names_servers;
use kraftlint_model::Host;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText};
use kraftlint_reading::text::{HOLE, Holes as _};

/// A key with one of these tells the copies of a program apart.
const OF_ONE_COPY: [&str; 7] =
    ["advertised", "client.id", "host.name", "instance.id", "listeners", "location", "rack"];

#[derive(Default)]
pub(super) struct HostPrograms {
    /// The folders of the hosts that have a node.
    servers: HashSet<String>,
    /// The templates that were read for nodes.
    of_nodes: HashSet<FileId>,
    pub(super) found: TemplatedMachines,
    /// The files with the text of what was found.
    pub(super) sources: HashSet<FileId>,
    seen: HashSet<(FileId, String)>,
    names: HashMap<String, usize>,
}

/// A host, and what one playbook does to it.
#[derive(Clone, Copy)]
pub(super) struct PlayedHost<'t> {
    pub(super) host: &'t Host,
    pub(super) setup: &'t HostSetup,
}

impl HostPrograms {
    pub(super) fn beside(nodes: &TemplatedMachines, sources: &Sources) -> HostPrograms {
        let mut servers = HashSet::from_iter(nodes.nodes.iter().map(|(node, _)| node.folder.clone()));
        servers.extend(nodes.deployments.iter().map(|deployment| deployment.folder.clone()));
        HostPrograms { servers, of_nodes: nodes.templates(sources), ..HostPrograms::default() }
    }

    pub(super) fn read(&mut self, reader: &mut Reader<'_>, target: PlayedHost<'_>) {
        // A file that is only copied is read where it is.
        for file in target.setup.files.iter().filter(|file| !file.is_copy) {
            let is_script = by_name::is_sh(&file.path) || file.path.ends_with(".service");
            match &file.contents {
                Some(filled) if is_script => self.add_script(reader, target, file, &filled.text),
                Some(filled) => self.add_client(reader, target, file, filled),
                None => self.name_unread(reader, file),
            }
        }
        for (name, options) in &target.setup.tasks {
            self.name_edit(reader, name, options);
        }
        for task in &target.setup.tools {
            self.add_task(reader, target, task);
        }
    }

    /// Adds the containers of a host without nodes, if they connect to Kafka.
    pub(super) fn add_containers(&mut self, sources: &Sources, host: &Host, deployment: Deployment) {
        let Some(file) = deployment.files.first().copied() else { return };
        let connects = deployment.processes.iter().any(|process| process.variable_names().any(names_servers));
        let text = sources.file(file).as_str();
        if connects && self.is_new(host, sources.template_of(file), text) {
            self.found.deployments.push(deployment);
        }
    }

    fn add_client(
        &mut self,
        reader: &mut Reader<'_>,
        target: PlayedHost<'_>,
        file: &WrittenFile,
        filled: &RenderedTemplate,
    ) {
        let edits = target.setup.edits_of(&file.path);
        let Some(text) = client_text(&file.path, filled, &edits) else { return };
        if !self.is_new(target.host, file.template, &shared_lines(text.as_str())) {
            return;
        }

        let client = ClientFile {
            text: as_file(reader, &text),
            path: file.path.clone(),
            name: self.name(reader, target.host, file),
            folder: self.folder(target.host, names_its_cluster(text.as_str())),
            incomplete: edits
                .first()
                .map(|edit| InputGap::new(edit.place(), GapCause::StartScript, "a task edits its file")),
        };
        self.found.rendered.clients.push(client);
        self.found.used_up.extend(file.is_template.then_some(file.template));
    }

    fn add_script(
        &mut self,
        reader: &mut Reader<'_>,
        target: PlayedHost<'_>,
        file: &WrittenFile,
        text: &TracedText,
    ) {
        let is_read = file.is_template && self.of_nodes.contains(&file.template);
        let runs_kafka =
            has_any(text.as_str().as_bytes(), &TOOL_SIGNS) || text.as_str().contains("kafka-server-start");
        // One with the name of a script is read where it is, unless it has something to fill in.
        let source = reader.sources.file(file.template);
        let is_finished = by_name::is_script(source) && !has_any(source.bytes(), &["{{", "{%"]);
        if is_read || is_finished || !runs_kafka || !self.is_new(target.host, file.template, text.as_str()) {
            return;
        }

        let rendered = match file.path.ends_with(".service") {
            true => units::add(reader, target.setup, file, text),
            false => text.to_file(&mut reader.sources),
        };
        let script = HostScript {
            file: rendered,
            folder: self.folder(target.host, false),
            task: None,
            // Nothing says that anybody runs it.
            may_fail: true,
            files: HashMap::default(),
        };
        self.found.rendered.scripts.push(script);
        let has_server = kafka_signs::server_settings(text.as_str().as_bytes()).is_some();
        self.found.used_up.extend((file.is_template && !has_server).then_some(file.template));
    }

    fn add_task(&mut self, reader: &mut Reader<'_>, target: PlayedHost<'_>, task: &ToolTask) {
        let PlayedHost { host, setup } = target;
        if !self.is_new(host, task.place.file, task.line.as_str()) {
            return;
        }

        let mut files = HashMap::default();
        for file in setup.files.iter().filter(|file| task.line.as_str().contains(&file.path)) {
            if let Some(filled) = &file.contents
                && !task.is_delegated
                && setup.edits_of(&file.path).is_empty()
            {
                files.insert(file.path.clone(), as_file(reader, &filled.text));
                self.sources.insert(file.template);
            }
        }
        let script = HostScript {
            file: task.line.to_file(&mut reader.sources),
            folder: if task.is_delegated { host.inventory.clone() } else { self.folder(host, false) },
            task: Some(task.place),
            may_fail: task.may_fail,
            files,
        };
        self.found.rendered.scripts.push(script);
    }

    fn name_unread(&mut self, reader: &mut Reader<'_>, file: &WrittenFile) {
        let text = reader.sources.file(file.template).bytes();
        let sign = kafka_signs::lines(text).find(|line| has_any(line.text.as_bytes(), &CLIENT_SIGNS));
        if let Some(line) = sign
            && kafka_signs::server_settings(text).is_none()
            && self.seen.insert((file.template, String::new()))
        {
            let key = line.pair().map_or(line.text, |(key, _)| key);
            let place = Span::new(file.template, line.place(key));
            let why = "the settings of this client are only known when Ansible runs";
            reader.log.problems.push(ComposeProblem::NotSeen(InputGap::new(
                place,
                GapCause::ClientOfPlaybook,
                why,
            )));
            reader.log.unseen_clients.insert(place);
        }
    }

    /// An edit does not say who reads the file, or for which cluster.
    fn name_edit(&mut self, reader: &mut Reader<'_>, name: &JinjaValue, options: &JinjaValue) {
        let mut texts = ["line", "block", "replace", "option"].into_iter().filter_map(|key| options.get(key));
        if let Some(place) = name.place()
            && texts.any(|text| text.source().contains("max.request.size"))
            && self.seen.insert((place.file, place.start.to_string()))
        {
            let why = "this task sets max.request.size by editing a file";
            reader.log.problems.push(ComposeProblem::NotSeen(InputGap::new(
                place,
                GapCause::ClientOfPlaybook,
                why,
            )));
            reader.log.unseen_clients.insert(place);
        }
    }

    /// One copy stands for all hosts that get the same text, apart from their own names.
    fn is_new(&mut self, host: &Host, source: FileId, text: &str) -> bool {
        let mut anonymous = text.replace(&host.name, "");
        if let Some(address) = &host.address {
            anonymous = anonymous.replace(address, "");
        }
        // A host of another group may be in another cluster, and mean that one with `localhost`.
        anonymous.extend(["\n", &host.groups.join(",")]);
        let is_local = has_any(text.as_bytes(), &["localhost:", "127.0.0.1:"]);

        self.sources.insert(source);
        (is_local || self.seen.insert((source, text.to_owned()))) && self.seen.insert((source, anonymous))
    }

    /// A program is for the node beside it, or for the cluster of its inventory, unless it names another.
    fn folder(&self, host: &Host, names_cluster: bool) -> String {
        if names_cluster || self.servers.contains(&host.folder) {
            return host.folder.clone();
        }
        host.inventory.clone()
    }

    /// `web1/producer`. Its last part is what the template would be called as a finished file.
    fn name(&mut self, reader: &Reader<'_>, host: &Host, file: &WrittenFile) -> String {
        let written = if file.is_template { reader.sources.name(file.template) } else { &file.path };
        let own = path::file_name(written).trim_end_matches(".j2").replace(HOLE, "_");
        let name = reader.names.of_file(&path::child(&host.folder, &own));

        let number = self.names.entry(name.clone()).or_default();
        *number += 1;
        if *number == 1 { name } else { format!("{name} ({number})") }
    }
}

/// The text, if it is for a client. The values that `edits` may change are unknown.
fn client_text(path: &str, filled: &RenderedTemplate, edits: &[TracedText]) -> Option<TracedText> {
    if by_name::is_yaml(path) {
        let is_application = path::file_name(path).starts_with("application") && edits.is_empty();
        return is_application.then(|| filled.text.clone());
    }

    let parsed = parse(filled.text.as_str(), filled.text.place().file);
    if by_name::is_env_file(path)
        || !matches!(owner::of(path, &parsed)?, PropertyFileOwner::Client(_) | PropertyFileOwner::Program(_))
    {
        return None;
    }
    let has_name = ends_with_any(path, &by_name::PLAIN_SETTINGS);
    let is_plain =
        || kafka_signs::lines(filled.text.as_str().as_bytes()).all(|line| !line.text.ends_with('{'));
    let is_edited = |key: &str| edits.iter().any(|edit| edit.as_str().replace('\\', "").contains(key));
    (has_name && is_plain()).then(|| certain_text(filled, &parsed, is_edited))
}

fn shared_lines(text: &str) -> String {
    let mut shared = String::new();
    for line in kafka_signs::lines(text.as_bytes()) {
        if !line.pair().is_some_and(|(key, _)| has_any(key.as_bytes(), &OF_ONE_COPY)) {
            shared.extend([line.text, "\n"]);
        }
    }
    shared
}

/// Do its addresses mean the same in every inventory?
fn names_its_cluster(text: &str) -> bool {
    let mut pairs = kafka_signs::lines(text.as_bytes()).filter_map(|line| line.pair());
    pairs.any(|(key, value)| {
        names_servers(key) && !value.has_hole() && (value.contains('.') || value.starts_with("localhost"))
    })
}
