//! Collects the clients, scripts and tool calls that the playbooks of one inventory have left on its hosts.

use super::playbook_goal::{CLIENT_SIGNS, TOOL_SIGNS};
use super::rendered::add_rendered_file;
use super::rendered_clients::{client_text, has_unambiguous_servers, without_per_instance_lines};
use super::setup::{HostSetup, ToolTask, WrittenFile, WrittenFileKind};
use super::units;
use crate::platform::machines::TemplatedMachines;
use crate::shared::files::reader::contains_any_word;
use crate::shared::files::rendered::{ClientFile, HostScript};
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::neighbour::variables::may_hold_servers;
use kraftlint_model::Host;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate, TracedText};
use kraftlint_reading::text::HOLE;

/// The programs on the hosts of one inventory. A program that is the same on several hosts is recorded once.
#[derive(Default)]
pub(super) struct HostPrograms {
    /// The clients, scripts and containers that have been found.
    pub(super) machines: TemplatedMachines,
    /// The files in the repository from which the programs come.
    pub(super) source_files: HashSet<FileId>,
    /// The folders of the hosts that have a node.
    node_hosts: HashSet<String>,
    /// The templates that were already read for nodes.
    node_templates: HashSet<FileId>,
    /// What has been recorded or reported, as its source file and a key that tells it from other things in that file.
    recorded: HashSet<(FileId, String)>,
    /// How many clients have been given each name.
    name_counts: HashMap<String, usize>,
}

/// A host, and what one playbook does to it.
#[derive(Clone, Copy)]
pub(super) struct PlayedHost<'t> {
    pub(super) host: &'t Host,
    pub(super) setup: &'t HostSetup,
}

impl HostPrograms {
    /// Returns an empty collection for the inventory that has these `nodes`.
    pub(super) fn new(nodes: &TemplatedMachines, sources: &Sources) -> HostPrograms {
        let mut node_hosts = HashSet::from_iter(nodes.nodes.iter().map(|(node, _)| node.folder.clone()));
        node_hosts.extend(nodes.deployments.iter().map(|deployment| deployment.folder.clone()));
        HostPrograms { node_hosts, node_templates: nodes.templates(sources), ..HostPrograms::default() }
    }

    /// Adds the clients, scripts and tool calls of a host, and reports the clients whose settings are unknown.
    pub(super) fn read_host(&mut self, reader: &mut Reader<'_>, played: PlayedHost<'_>) {
        // A file that is only copied is read where it is in the repository.
        for file in played.setup.files.iter().filter(|file| file.kind != WrittenFileKind::Copy) {
            let is_script = by_name::has_sh_extension(&file.path) || file.path.ends_with(".service");
            match &file.contents {
                Some(contents) if is_script => self.add_script(reader, played, file, &contents.text),
                Some(contents) => self.add_client(reader, played, file, contents),
                None => self.report_unknown_client(reader, file),
            }
        }
        for (module_key, options) in &played.setup.container_and_edit_tasks {
            self.report_request_size_edit(reader, module_key, options);
        }
        for task in &played.setup.tool_calls {
            self.add_tool_call(reader, played, task);
        }
    }

    /// Adds the containers of a host without nodes, if one of them has a variable with bootstrap servers.
    pub(super) fn add_containers(&mut self, sources: &Sources, host: &Host, deployment: Deployment) {
        let Some(file) = deployment.files.first().copied() else { return };
        let connects =
            deployment.processes.iter().any(|process| process.variable_names().any(may_hold_servers));
        if connects && self.record_if_new(host, sources.template_of(file), sources.file(file).as_str()) {
            self.machines.deployments.push(deployment);
        }
    }

    /// Adds `file` as a client if it configures one, unless another host has the same settings apart from those such as `client.id`.
    fn add_client(
        &mut self,
        reader: &mut Reader<'_>,
        played: PlayedHost<'_>,
        file: &WrittenFile,
        contents: &RenderedTemplate,
    ) {
        let PlayedHost { host, setup } = played;
        let edits = setup.edits_of(&file.path);
        let Some(text) = client_text(&file.path, contents, &edits) else { return };
        if !self.record_if_new(host, file.source_file, &without_per_instance_lines(text.as_str())) {
            return;
        }

        let client = ClientFile {
            text: add_rendered_file(reader, &text),
            path: file.path.clone(),
            name: self.unique_client_name(reader, host, file),
            // With an address such as `kafka.example.com:9092`, the client may use a cluster outside its inventory.
            folder: if has_unambiguous_servers(text.as_str()) {
                host.folder.clone()
            } else {
                self.cluster_folder(host)
            },
            incomplete: edits
                .first()
                .map(|edit| InputGap::new(edit.place(), GapCause::StartScript, "a task edits its file")),
        };
        self.machines.rendered.clients.push(client);
        if file.is_template() {
            self.machines.consumed_templates.push(file.source_file);
        }
    }

    /// Adds a script or a unit that runs Kafka or one of its tools, unless it is read elsewhere.
    fn add_script(
        &mut self,
        reader: &mut Reader<'_>,
        played: PlayedHost<'_>,
        file: &WrittenFile,
        text: &TracedText,
    ) {
        let was_read_for_node = file.is_template() && self.node_templates.contains(&file.source_file);
        // A source file with the name of a script is read where it is, unless it has something to render.
        let source = reader.sources.file(file.source_file);
        let is_read_in_place =
            by_name::is_read_as_script(source) && !contains_any_word(source.bytes(), &["{{", "{%"]);
        let runs_kafka = contains_any_word(text.as_str().as_bytes(), &TOOL_SIGNS)
            || text.as_str().contains("kafka-server-start");
        if was_read_for_node || is_read_in_place || !runs_kafka {
            return;
        }
        if !self.record_if_new(played.host, file.source_file, text.as_str()) {
            return;
        }

        let rendered = if file.path.ends_with(".service") {
            units::add_unit(reader, played.setup, file, text)
        } else {
            text.add_as_rendered_file(&mut reader.sources)
        };
        let script = HostScript {
            file: rendered,
            folder: self.cluster_folder(played.host),
            task: None,
            // Nothing proves that the script is ever run.
            may_fail: true,
            files: HashMap::default(),
        };
        self.machines.rendered.scripts.push(script);

        let has_server_settings = kafka_signs::first_server_setting(text.as_str().as_bytes()).is_some();
        if file.is_template() && !has_server_settings {
            self.machines.consumed_templates.push(file.source_file);
        }
    }

    /// Adds a task that runs a tool, with the unedited files of the host that it names, such as that of `--command-config`.
    fn add_tool_call(&mut self, reader: &mut Reader<'_>, played: PlayedHost<'_>, task: &ToolTask) {
        let PlayedHost { host, setup } = played;
        if !self.record_if_new(host, task.place.file, task.line.as_str()) {
            return;
        }

        let mut files = HashMap::default();
        for file in setup.files.iter().filter(|file| task.line.as_str().contains(&file.path)) {
            if let Some(contents) = &file.contents
                && !task.is_delegated
                && setup.edits_of(&file.path).is_empty()
            {
                files.insert(file.path.clone(), add_rendered_file(reader, &contents.text));
                self.source_files.insert(file.source_file);
            }
        }
        let script = HostScript {
            file: task.line.add_as_rendered_file(&mut reader.sources),
            folder: if task.is_delegated { host.inventory.clone() } else { self.cluster_folder(host) },
            task: Some(task.place),
            may_fail: task.may_fail,
            files,
        };
        self.machines.rendered.scripts.push(script);
    }

    /// Reports the template of a client, once, if the contents of its rendered `file` are unknown.
    fn report_unknown_client(&mut self, reader: &mut Reader<'_>, file: &WrittenFile) {
        let text = reader.sources.file(file.source_file).bytes();
        let client_line =
            kafka_signs::lines(text).find(|line| contains_any_word(line.text.as_bytes(), &CLIENT_SIGNS));
        if let Some(line) = client_line
            && kafka_signs::first_server_setting(text).is_none()
            && self.recorded.insert((file.source_file, String::new()))
        {
            let key = line.key_and_value().map_or(line.text, |(key, _)| key);
            let place = Span::new(file.source_file, line.range_of(key));
            log_unread_client(reader, place, "the settings of this client are only known when Ansible runs");
        }
    }

    /// Reports a task that sets `max.request.size` with a module such as `lineinfile`, which does not say what client it is for.
    fn report_request_size_edit(
        &mut self,
        reader: &mut Reader<'_>,
        module_key: &JinjaValue,
        options: &JinjaValue,
    ) {
        let mut new_texts =
            ["line", "block", "replace", "option"].into_iter().filter_map(|key| options.get(key));
        if let Some(place) = module_key.place()
            && new_texts.any(|text| text.raw_text().contains("max.request.size"))
            && self.recorded.insert((place.file, place.start.to_string()))
        {
            log_unread_client(reader, place, "this task sets max.request.size by editing a file");
        }
    }

    /// Records that `host` gets `text` from `source`. Returns `false` if an earlier host got the same text.
    ///
    /// Among hosts in the same groups, texts that differ only in the host's own name or address count as the same.
    fn record_if_new(&mut self, host: &Host, source: FileId, text: &str) -> bool {
        self.source_files.insert(source);
        // With `localhost`, hosts in different groups may mean different clusters by the same text.
        let is_local = contains_any_word(text.as_bytes(), &["localhost:", "127.0.0.1:"]);
        if !is_local && !self.recorded.insert((source, text.to_owned())) {
            return false;
        }

        let mut anonymous_text = text.replace(&host.name, "");
        if let Some(address) = &host.address {
            anonymous_text = anonymous_text.replace(address, "");
        }
        anonymous_text.extend(["\n", &host.groups.join(",")]);
        self.recorded.insert((source, anonymous_text))
    }

    /// Returns the folder from which a program looks for its cluster: that of its host if a node is there, or else that of the inventory.
    fn cluster_folder(&self, host: &Host) -> String {
        if self.node_hosts.contains(&host.folder) { host.folder.clone() } else { host.inventory.clone() }
    }

    /// Returns a name such as `web1/producer` for `producer.properties.j2`, with a number if that name is taken.
    fn unique_client_name(&mut self, reader: &Reader<'_>, host: &Host, file: &WrittenFile) -> String {
        let source_path = if file.is_template() { reader.sources.name(file.source_file) } else { &file.path };
        let file_name = path::file_name(source_path).trim_end_matches(".j2").replace(HOLE, "_");
        let name = reader.names.name_for_file(&path::child(&host.folder, &file_name));

        let count = self.name_counts.entry(name.clone()).or_default();
        *count += 1;
        if *count == 1 { name } else { format!("{name} ({count})") }
    }
}

fn log_unread_client(reader: &mut Reader<'_>, place: Span, reason: &'static str) {
    reader.log.problems.push(ComposeProblem::UnreadInput(InputGap::new(
        place,
        GapCause::ClientOfPlaybook,
        reason,
    )));
    reader.log.client_problem_spans.insert(place);
}
