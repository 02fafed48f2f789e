//! Collects the values of everything in a model that has settings.

use std::borrow::Cow;

use super::{ConfiguredProgram, EffectiveEntry, Read};
use crate::deployments::deployment::{Deployment, Process};
use crate::{Model, Node, ProcessRef, PropertyFile, PropertyFileKind};
use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::cluster_id::{IdSource, IdValue};
use kraftlint_knowledge::kafka::setting::Setting;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_reading::container::PortMapping;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::invisible;
use kraftlint_reading::properties::PropertiesProblem;
use kraftlint_reading::source::{FileId, Sources, Span};
use kraftlint_reading::text::{PropertyPart, Text};

/// The model has settings as they were meant, without invisible characters. These are the ones that Kafka sees, by the name of the setting.
type Invisible<'m, Owner> = HashMap<(Owner, &'m str), Vec<(PropertyPart, char)>>;

/// Every program of `model`. The nodes come first, in their order.
pub fn programs<'m>(model: &'m Model, sources: &'m Sources) -> Vec<ConfiguredProgram<'m>> {
    let mut in_files: Invisible<'_, FileId> = HashMap::default();
    for problem in model.documents.iter().flat_map(|document| &document.properties.problems) {
        if let PropertiesProblem::Invisible { span, character, key, part } = problem {
            in_files.entry((span.file, key)).or_default().push((*part, *character));
        }
    }
    let mut in_variables: Invisible<'_, _> = HashMap::default();
    for node in &model.nodes {
        for one in &node.invisible {
            in_variables.entry((node.at, &one.variable)).or_default().push((one.part, one.character));
        }
    }
    let in_file = |name: &'m Text| in_files.get(&(name.file(), name.as_str()));
    let read = |s: &'m Setting| setting(s, in_file(&s.name));
    let new = |name: Cow<'m, str>, home: FileId, entries| ConfiguredProgram {
        name,
        home: sources.name(home),
        files: [home].into(),
        entries,
        scope: None,
        versions: VersionSet::all(),
        is_complete: false,
    };
    let mut all = Vec::new();
    let mut containers: HashMap<ProcessRef, usize> = HashMap::default();
    for node in &model.nodes {
        let read =
            |s: &'m Setting| setting(s, in_variables.get(&(node.at, s.name.as_str())).or(in_file(&s.name)));
        let entries = node.settings.iter().chain(&node.provided).map(read).chain(cluster_id(node));
        let mut program = new(node.name.as_str().into(), node.anchor.file, entries.collect());
        if node.settings.get("node.id").is_none() {
            program
                .entries
                .iter_mut()
                .filter(|entry| entry.key == "broker.id")
                .for_each(|entry| entry.key = "node.id");
        }
        program.files.extend(&node.files);
        program.files.extend(node.evidence.iter().filter_map(|evidence| Some(evidence.span?.file)));
        containers.extend(node.process.map(|at| (at, all.len())));
        let is_complete = node.incomplete.is_none() && node.image_known;
        all.push(ConfiguredProgram {
            scope: Some(ConfigScope::Server),
            versions: node.versions,
            is_complete,
            ..program
        });
    }
    for client in &model.clients {
        let parts = client.parts.iter().map(|(kind, settings)| (*kind, settings, false));
        for (kind, settings, is_own) in [(client.kind, &client.settings, true)].into_iter().chain(parts) {
            let mut program =
                new(client.name.as_str().into(), client.anchor.file, settings.iter().map(read).collect());
            program.files.extend(&client.files);
            // A program may give the clients inside it other defaults.
            let is_complete = is_own && client.incomplete.is_none();
            all.push(ConfiguredProgram {
                scope: kind.scope(),
                versions: client.releases(),
                is_complete,
                ..program
            });
        }
    }
    for neighbour in &model.neighbours {
        containers.extend(neighbour.process.map(|at| (at, all.len())));
        all.push(new(
            neighbour.name.as_str().into(),
            neighbour.anchor.file,
            neighbour.settings.iter().map(read).collect(),
        ));
    }
    for topic in &model.topics {
        let entries = topic.configs.iter().map(|(key, value)| entry(key, value, None));
        all.push(new(format!("topic {}", topic.name).into(), topic.span.file, entries.collect()));
    }
    let is_alone =
        |d: &&PropertyFile| d.kind == PropertyFileKind::Meta || d.node.is_none() && d.client.is_none();
    for document in model.documents.iter().filter(is_alone) {
        let entries = document.properties.properties.iter().map(|p| entry(&p.key, &p.value, in_file(&p.key)));
        all.push(new(sources.name(document.file).into(), document.file, entries.collect()));
    }
    for (at, deployment) in model.deployments.entries() {
        for (index, process) in deployment.processes.iter().enumerate() {
            let at = ProcessRef { deployment: at, process: index };
            let known = containers.get(&at).copied();
            let place = known.unwrap_or(all.len());
            all.extend(known.is_none().then(|| new(process.name.as_str().into(), process.file, Vec::new())));
            if let Some(program) = all.get_mut(place) {
                add_container(program, deployment, process, model.node_of(at));
            }
        }
    }
    for program in &mut all {
        program.files.extend(program.entries.iter().flat_map(|entry| [entry.name.1.file, entry.span.file]));
    }
    all
}

fn setting<'m>(setting: &'m Setting, invisible: Option<&Vec<(PropertyPart, char)>>) -> EffectiveEntry<'m> {
    let mut entry = EffectiveEntry { key: setting.key(), ..entry(&setting.name, &setting.value, invisible) };
    if matches!(entry.read, Read::Ignored) && !setting.overrides.is_empty() {
        entry.read = Read::Unknown;
    }
    entry
}

fn entry<'m>(
    name: &'m Text,
    value: &'m Text,
    invisible: Option<&Vec<(PropertyPart, char)>>,
) -> EffectiveEntry<'m> {
    let text = value.as_str().trim_ascii();
    let read = match invisible {
        None => Read::As(text.into()),
        Some(all) if all.iter().any(|(part, _)| *part == PropertyPart::Key) => Read::Ignored,
        Some(all) => Read::As(text.chars().chain(all.iter().map(|(_, character)| *character)).collect()),
    };
    EffectiveEntry { key: name.as_str(), name: (name.as_str(), name.span()), span: value.span(), read }
}

/// A value that is not a setting.
fn fact<'m>(key: &'static str, span: Span, read: Read<'m>) -> EffectiveEntry<'m> {
    EffectiveEntry { key, name: (key, span), span, read }
}

/// The id with which the node is formatted.
fn cluster_id(node: &Node) -> Option<EffectiveEntry<'_>> {
    let of = |source| node.cluster_ids.iter().find(|id| id.source == source);
    let id = [IdSource::Format, IdSource::Variable, IdSource::Image].into_iter().find_map(of)?;
    Some(match &id.value {
        IdValue::Known(text) => fact("cluster.id", text.span(), Read::As(text.as_str().into())),
        IdValue::Random | IdValue::Unknown => fact("cluster.id", id.span, Read::Unknown),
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
    let mut names: HashSet<&str> = program.entries.iter().map(|entry| entry.name.0).collect();
    names.extend(node.into_iter().flat_map(unset_variables));
    let id = program.entries.iter().rfind(|entry| entry.key == "cluster.id").map(|entry| entry.span);
    for variable in &process.environment {
        let (name, Some(value)) = (variable.name.as_str(), &variable.value) else { continue };
        let meant = invisible::meant(name).map(|(meant, _)| meant);
        let span = value.span();
        if id.is_some_and(|id| span.contains(id)) && meant.as_deref().unwrap_or(name).ends_with("CLUSTER_ID")
        {
            let read = if meant.is_some() { Read::Unknown } else { Read::As(value.as_str().into()) };
            program.entries.push(fact("cluster.id", span, read));
        } else if !names.contains(meant.as_deref().unwrap_or(name)) {
            program.entries.push(entry(&variable.name, value, None));
        }
    }
    let ports: Vec<String> = process.instance.ports.iter().filter_map(published).collect();
    if !ports.is_empty() {
        program.entries.push(fact("ports", process.name.span(), Read::As(ports.join(",").into())));
    }
}

/// The variables that do not reach the start script of a node, because its command unsets them.
fn unset_variables(node: &Node) -> impl Iterator<Item = &str> {
    let rest = node.entry.iter().flat_map(|entry| &entry.rest);
    rest.filter(|variable| variable.value.is_none()).map(|variable| variable.name.as_str())
}

fn published(port: &PortMapping) -> Option<String> {
    Some(format!("{}:{}", port.published?.start, port.target.start))
}
