//! Collects the values of everything in a model that has settings.

use std::borrow::Cow;

use super::{ConfiguredProgram, EffectiveEntry, Interpretation};
use crate::deployments::deployment::Deployment;
use crate::deployments::process::Process;
use crate::{Client, ClientKind, Model, Node, NodeRef, ProcessRef, PropertyFile, PropertyFileKind};
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::container::PortMapping;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::invisible;
use kraftlint_reading::properties::PropertiesProblem;
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::{PropertyPart, Text};

/// The invisible characters in one setting, each with the part that it is in.
type InvisibleCharacters = Vec<(PropertyPart, char)>;

/// The invisible characters that Kafka sees, by file or node and by the name of the setting. The model stores settings without them.
type InvisibleIndex<'m, Owner> = HashMap<(Owner, &'m str), InvisibleCharacters>;

/// Every program of `model`. The nodes come first, in their order.
pub fn programs<'m>(model: &'m Model, sources: &'m Sources) -> Vec<ConfiguredProgram<'m>> {
    let mut collector = Collector {
        model,
        sources,
        invisible_in_files: invisible_in_files(model),
        invisible_in_variables: invisible_in_variables(model),
        programs: Vec::new(),
        by_process: HashMap::default(),
    };
    collector.add_nodes();
    collector.add_clients();
    collector.add_neighbours();
    collector.add_topics();
    collector.add_standalone_files();
    collector.add_containers();

    let mut programs = collector.programs;
    for program in &mut programs {
        program.files.extend(program.entries.iter().flat_map(|entry| [entry.name.1.file, entry.span.file]));
    }
    programs
}

/// Builds the list of programs, one kind after the other.
struct Collector<'m> {
    model: &'m Model,
    sources: &'m Sources,
    invisible_in_files: InvisibleIndex<'m, FileId>,
    invisible_in_variables: InvisibleIndex<'m, NodeRef>,
    programs: Vec<ConfiguredProgram<'m>>,
    /// The index in `programs` of each node or neighbour that runs in a container.
    by_process: HashMap<ProcessRef, usize>,
}

impl<'m> Collector<'m> {
    fn add_nodes(&mut self) {
        for node in &self.model.nodes {
            let mut program =
                self.new_program(node.name.as_str().into(), node.anchor.file, self.node_entries(node));
            program.files.extend(&node.files);
            program
                .files
                .extend(node.release_evidence.iter().filter_map(|evidence| Some(evidence.span?.file)));
            program.scope = Some(ConfigScope::Server);
            program.versions = node.versions;
            program.is_complete = node.settings_gap.is_none() && node.is_image_known;
            self.push_with_process(program, node.process);
        }
    }

    fn node_entries(&self, node: &'m Node) -> Vec<EffectiveEntry<'m>> {
        let to_entry = |setting: &'m Setting| {
            let in_variable = self.invisible_in_variables.get(&(node.node_ref, setting.name.as_str()));
            setting_entry(setting, in_variable.or(self.invisible_in_file(&setting.name)))
        };
        let settings = node.settings.iter().chain(&node.provider_settings);
        let mut entries: Vec<_> = settings.map(to_entry).chain(cluster_id_entry(node)).collect();
        // Without `node.id`, `broker.id` gives the id of the node.
        if node.settings.get("node.id").is_none() {
            for entry in entries.iter_mut().filter(|entry| entry.key == "broker.id") {
                entry.key = "node.id";
            }
        }
        entries
    }

    fn add_clients(&mut self) {
        for client in &self.model.clients {
            let mut program = self.client_program(client, client.kind, &client.settings);
            program.is_complete = client.settings_gap.is_none();
            self.programs.push(program);
            // The clients inside a program are never complete, because the program may give them other defaults.
            for (kind, settings) in &client.embedded_clients {
                self.programs.push(self.client_program(client, *kind, settings));
            }
        }
    }

    fn client_program(
        &self,
        client: &'m Client,
        kind: ClientKind,
        settings: &'m KafkaSettings,
    ) -> ConfiguredProgram<'m> {
        let entries = settings.iter().map(|setting| self.entry_for_setting(setting)).collect();
        let mut program = self.new_program(client.name.as_str().into(), client.anchor.file, entries);
        program.files.extend(&client.files);
        program.scope = kind.scope();
        program.versions = client.releases();
        program
    }

    fn add_neighbours(&mut self) {
        for neighbour in &self.model.neighbours {
            let entries = neighbour.settings.iter().map(|setting| self.entry_for_setting(setting)).collect();
            let program = self.new_program(neighbour.name.as_str().into(), neighbour.anchor.file, entries);
            self.push_with_process(program, neighbour.process);
        }
    }

    fn add_topics(&mut self) {
        for topic in &self.model.topics {
            let entries =
                topic.configs.iter().map(|(key, value)| key_value_entry(key, value, None)).collect();
            self.programs.push(self.new_program(
                format!("topic {}", topic.name).into(),
                topic.span.file,
                entries,
            ));
        }
    }

    /// Adds each `meta.properties`, and the property files that belong to neither a node nor a client.
    fn add_standalone_files(&mut self) {
        for document in self.model.property_files.iter().filter(|document| is_standalone(document)) {
            let properties = document.properties.properties.iter();
            let entries = properties
                .map(|property| {
                    key_value_entry(&property.key, &property.value, self.invisible_in_file(&property.key))
                })
                .collect();
            self.programs.push(self.new_program(
                self.sources.name(document.file).into(),
                document.file,
                entries,
            ));
        }
    }

    /// Adds the values of each container to its node or neighbour. Any other container becomes a program of its own.
    fn add_containers(&mut self) {
        for (deployment_ref, deployment) in self.model.deployments.entries() {
            for (index, process) in deployment.processes.iter().enumerate() {
                let at = ProcessRef { deployment: deployment_ref, process: index };
                let node = self.model.node_of(at);
                if let Some(program) =
                    self.by_process.get(&at).and_then(|index| self.programs.get_mut(*index))
                {
                    add_container(program, deployment, process, node);
                } else {
                    let mut program =
                        self.new_program(process.name.as_str().into(), process.file, Vec::new());
                    add_container(&mut program, deployment, process, node);
                    self.programs.push(program);
                }
            }
        }
    }

    fn push_with_process(&mut self, program: ConfiguredProgram<'m>, process: Option<ProcessRef>) {
        if let Some(at) = process {
            self.by_process.insert(at, self.programs.len());
        }
        self.programs.push(program);
    }

    /// Creates a program that is defined in the file `defining_file`, and whose defaults are unknown.
    fn new_program(
        &self,
        name: Cow<'m, str>,
        defining_file: FileId,
        entries: Vec<EffectiveEntry<'m>>,
    ) -> ConfiguredProgram<'m> {
        ConfiguredProgram {
            name,
            defining_file: self.sources.name(defining_file),
            files: [defining_file].into(),
            entries,
            scope: None,
            versions: VersionSet::all(),
            is_complete: false,
        }
    }

    fn entry_for_setting(&self, setting: &'m Setting) -> EffectiveEntry<'m> {
        setting_entry(setting, self.invisible_in_file(&setting.name))
    }

    fn invisible_in_file(&self, name: &'m Text) -> Option<&InvisibleCharacters> {
        self.invisible_in_files.get(&(name.file(), name.as_str()))
    }
}

fn invisible_in_files(model: &Model) -> InvisibleIndex<'_, FileId> {
    let mut index: InvisibleIndex<'_, FileId> = HashMap::default();
    for problem in model.property_files.iter().flat_map(|document| &document.properties.problems) {
        if let PropertiesProblem::Invisible { span, character, key, part } = problem {
            index.entry((span.file, key)).or_default().push((*part, *character));
        }
    }
    index
}

fn invisible_in_variables(model: &Model) -> InvisibleIndex<'_, NodeRef> {
    let mut index: InvisibleIndex<'_, NodeRef> = HashMap::default();
    for node in &model.nodes {
        for occurrence in &node.invisible_characters {
            index
                .entry((node.node_ref, &occurrence.variable))
                .or_default()
                .push((occurrence.part, occurrence.character));
        }
    }
    index
}

fn is_standalone(document: &PropertyFile) -> bool {
    document.kind == PropertyFileKind::Meta || (document.node.is_none() && document.client.is_none())
}

fn setting_entry<'m>(setting: &'m Setting, invisible: Option<&InvisibleCharacters>) -> EffectiveEntry<'m> {
    let mut entry =
        EffectiveEntry { key: setting.key(), ..key_value_entry(&setting.name, &setting.value, invisible) };
    // If the key is ignored, a value that it would have overridden may take effect instead.
    if matches!(entry.interpretation, Interpretation::Ignored) && !setting.overridden.is_empty() {
        entry.interpretation = Interpretation::Unknown;
    }
    entry
}

/// Creates the entry for a key and its value. Invisible characters in the value are appended, so that it differs from a value without them.
fn key_value_entry<'m>(
    name: &'m Text,
    value: &'m Text,
    invisible: Option<&InvisibleCharacters>,
) -> EffectiveEntry<'m> {
    let text = value.as_str().trim_ascii();
    let interpretation = match invisible {
        None => Interpretation::Value(text.into()),
        Some(characters) if characters.iter().any(|(part, _)| *part == PropertyPart::Key) => {
            Interpretation::Ignored
        }
        Some(characters) => Interpretation::Value(
            text.chars().chain(characters.iter().map(|(_, character)| *character)).collect(),
        ),
    };
    EffectiveEntry {
        key: name.as_str(),
        name: (name.as_str(), name.span()),
        span: value.span(),
        interpretation,
    }
}

/// Creates an entry for a value that is not a setting, such as the published ports.
fn synthetic_entry<'m>(
    key: &'static str,
    span: Span,
    interpretation: Interpretation<'m>,
) -> EffectiveEntry<'m> {
    EffectiveEntry { key, name: (key, span), span, interpretation }
}

/// The entry for the cluster id with which the node is formatted.
fn cluster_id_entry(node: &Node) -> Option<EffectiveEntry<'_>> {
    let from_source = |source| node.cluster_ids.iter().find(|id| id.source == source);
    let id = [IdSource::Format, IdSource::Variable, IdSource::Image].into_iter().find_map(from_source)?;
    Some(match &id.value {
        IdValue::Known(text) => {
            synthetic_entry("cluster.id", text.span(), Interpretation::Value(text.as_str().into()))
        }
        IdValue::Random | IdValue::Unknown => synthetic_entry("cluster.id", id.span, Interpretation::Unknown),
    })
}

/// Adds the published ports, and the variables that the program does not have as a setting or as its id.
fn add_container<'m>(
    program: &mut ConfiguredProgram<'m>,
    deployment: &Deployment,
    process: &'m Process,
    node: Option<&'m Node>,
) {
    program.files.extend(&deployment.files);
    let mut covered_names: HashSet<&str> = program.entries.iter().map(|entry| entry.name.0).collect();
    covered_names.extend(node.into_iter().flat_map(unset_variables));
    let id_span = program.entries.iter().rfind(|entry| entry.key == "cluster.id").map(|entry| entry.span);

    for variable in &process.environment {
        let (name, Some(value)) = (variable.name.as_str(), &variable.value) else { continue };
        let cleaned_name = invisible::intended_word(name).map(|(cleaned_name, _)| cleaned_name);
        let visible_name = cleaned_name.as_deref().unwrap_or(name);
        let span = value.span();
        // A variable such as `KAFKA_CLUSTER_ID` that holds the cluster id is compared as `cluster.id`.
        if id_span.is_some_and(|id| span.contains(id)) && visible_name.ends_with("CLUSTER_ID") {
            let interpretation = if cleaned_name.is_some() {
                Interpretation::Unknown
            } else {
                Interpretation::Value(value.as_str().into())
            };
            program.entries.push(synthetic_entry("cluster.id", span, interpretation));
        } else if !covered_names.contains(visible_name) {
            program.entries.push(key_value_entry(&variable.name, value, None));
        }
    }

    let ports: Vec<String> = process.instance.ports.iter().filter_map(format_published).collect();
    if !ports.is_empty() {
        program.entries.push(synthetic_entry(
            "ports",
            process.name.span(),
            Interpretation::Value(ports.join(",").into()),
        ));
    }
}

/// The variables that do not reach the start script of a node, because its command unsets them.
fn unset_variables(node: &Node) -> impl Iterator<Item = &str> {
    let unused = node.entrypoint.iter().flat_map(|entry| &entry.unused_variables);
    unused.filter(|variable| variable.value.is_none()).map(|variable| variable.name.as_str())
}

/// Formats a mapping as `HOST_PORT:CONTAINER_PORT`. Returns `None` if it has no known host port.
fn format_published(port: &PortMapping) -> Option<String> {
    Some(format!("{}:{}", port.published?.start, port.target.start))
}
