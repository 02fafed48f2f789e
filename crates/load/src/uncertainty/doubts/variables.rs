//! Finds scripts, pipelines and env files that give another value to a variable of a compose file.

use super::assignments::{Assignment, assignments_in, exports_by_script};
use super::collector::{Doubt, DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::compose::env_writers::may_write_env_file;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::UnreadKind;
use kraftlint_model::uncertainty::doubts::CLUSTER_CRITICAL_KEYS;
use kraftlint_reading::compose::StartEvidence;
use kraftlint_reading::source::role_of;

/// A value of a node that depends on a variable.
struct DependentValue<'m> {
    node: &'m Node,
    purpose: ValuePurpose,
    value: &'m Text,
    /// The default in `${NAME:-default}`.
    default: Option<String>,
}

impl DependentValue<'_> {
    /// Returns `true` if the node was checked with `value` for the variable: as the whole value, or as the default.
    fn was_checked_with(&self, value: &str) -> bool {
        let checked_value = self.value.as_str();
        checked_value == value || (self.default.as_deref() == Some(value) && checked_value.contains(value))
    }

    /// Returns the doubt that an assignment at `place` raises about this value.
    fn doubt(&self, place: Span) -> Doubt {
        let (aspect, key) = match self.purpose {
            ValuePurpose::Setting(key) => (DoubtAspect::Settings, Some(key)),
            ValuePurpose::Replicas => (DoubtAspect::Count, None),
        };
        DoubtCause::Variable.may_change(aspect, place).with_subject(key)
    }
}

/// What a value of a node configures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ValuePurpose {
    /// The setting with this key.
    Setting(&'static str),
    /// The number of replicas of the node's service.
    Replicas,
}

/// A variable in a value, such as `${NAME:-default}`.
struct WrittenReference {
    name: String,
    default: Option<String>,
}

/// Adds a doubt for each critical setting or replica count of a container whose variable another file sets to a different value.
pub(super) fn find(collector: &mut DoubtCollector<'_>) {
    let (reader, model) = (collector.reader, collector.model);
    let other_files = files_outside_deployments(reader, model);
    if other_files.is_empty() && model.unread_deployments.is_empty() {
        return;
    }

    let mut dependents = dependents_by_variable(model, &reader.sources);
    // A value that the user has passed to kraftlint is certain.
    for (name, _) in &reader.options.compose.env {
        dependents.remove(name.as_str());
    }
    if dependents.is_empty() {
        return;
    }

    let followed = model.compose.stages.followed_variables();
    let exported = exports_by_script(reader);
    let env_files = model.unread_deployments.iter().filter(|unread| unread.kind == UnreadKind::EnvFile);
    for file in other_files.into_iter().chain(env_files.map(|unread| unread.span.file)) {
        if !collector.budget.spend_steps(dependents.len())
            || !dependents.keys().any(|name| reader.mentions(file, &[name]))
            || !may_reach_compose(reader, file)
        {
            continue;
        }
        let path = reader.sources.name(file);
        let code = reader.code(file);
        // The exports of a script do not include the values that it writes to an env file, so such a script is searched as text.
        let assignments = match exported.get(&file) {
            Some(exports) if !may_write_env_file(reader, file) => exports.clone(),
            _ => code.slice().split(b'\n').flat_map(assignments_in).collect(),
        };
        for assignment in assignments {
            if followed.contains(&assignment.name.span()) {
                continue;
            }
            let Some(affected) = dependents.get(assignment.name.as_str()) else { continue };
            if collector.budget.spend_steps(affected.len()) {
                add_assignment_doubts(collector, path, assignment, affected);
            }
        }
    }
}

/// Adds a doubt for each of the `dependents` to which an `assignment` in the file at `path` may give another value.
fn add_assignment_doubts(
    collector: &mut DoubtCollector<'_>,
    path: &str,
    assignment: Assignment<'_>,
    dependents: &[DependentValue<'_>],
) {
    let model = collector.model;
    let is_script = role_of(path).is_some() && !by_name::is_env_file(path);
    for dependent in dependents {
        if is_script && is_started_by_user(model, dependent.node) {
            continue;
        }
        if model.is_in_setup_of(path, dependent.node) && !dependent.was_checked_with(assignment.value) {
            collector.add_to_node(dependent.node, dependent.doubt(assignment.name.span()));
        }
    }
}

/// Returns `true` if the user has named the files of the node's project, with `-f` or `[[project]]`. Scripts do not apply then.
fn is_started_by_user(model: &Model, node: &Node) -> bool {
    let starts = node.process.and_then(|process| model.compose.stages.starts.get(&process.deployment));
    starts.is_some_and(|starts| starts.strongest_evidence() == StartEvidence::User)
}

/// Returns the containers' values that depend on each variable.
fn dependents_by_variable<'m>(
    model: &'m Model,
    sources: &Sources,
) -> HashMap<String, Vec<DependentValue<'m>>> {
    let mut dependents: HashMap<_, Vec<DependentValue<'_>>> = HashMap::default();
    for node in model.nodes.iter().filter(|node| DoubtReach::Containers.includes(model, node)) {
        for (purpose, value) in checked_values(model, node) {
            for WrittenReference { name, default } in variables_in(sources, value) {
                dependents.entry(name).or_default().push(DependentValue { node, purpose, value, default });
            }
        }
    }

    // Nodes that take their cluster id from the same variable agree, whatever its value is.
    let is_for_id = |value: &DependentValue<'_>| value.purpose == ValuePurpose::Setting("cluster.id");
    // The values are in the order of their nodes, so it is enough to compare the first and the last.
    let is_shared = |values: &[DependentValue<'_>]| {
        values.first().map(|value| value.node) != values.last().map(|value| value.node)
    };
    dependents.retain(|_, values| !(is_shared(values) && values.iter().all(is_for_id)));
    dependents
}

/// Returns the variables that `value` depends on.
///
/// A value that comes from a default does not record its variable, so the source text before the value is searched too.
fn variables_in(sources: &Sources, value: &Text) -> Vec<WrittenReference> {
    const MAX_PREFIX_LENGTH: usize = 120;
    let place = value.place();
    let before = sources.file(place.file).bytes().get(..place.range().start).unwrap_or_default();
    // The search goes back to the start of the line, or to the `}` of the previous variable.
    let prefix_length =
        before.iter().rev().take(MAX_PREFIX_LENGTH).take_while(|byte| !b"\n}".contains(byte)).count();
    let written = sources.text(Span::new(place.file, before.len() - prefix_length..place.range().end));

    let mut references = Vec::from_iter(written.split('$').skip(1).map(parse_reference));
    for usage in value.slice().variable_references() {
        if references.iter().all(|reference| *reference.name != *usage.name) {
            references.push(WrittenReference { name: usage.name.to_string(), default: None });
        }
    }
    references
}

/// Parses the text after a `$`, such as `{NAME:-default}`.
fn parse_reference(written: &str) -> WrittenReference {
    let inside = written.trim_start_matches('{').split('}').next().unwrap_or_default();
    let (name, rest) = inside.split_at(inside.find(|c| !is_variable_name_char(c)).unwrap_or(inside.len()));
    let default = rest.trim_start_matches(':').strip_prefix('-').map(str::to_owned);
    WrittenReference { name: name.to_owned(), default }
}

/// Returns the node's values for the [`CLUSTER_CRITICAL_KEYS`], its known cluster ids and the number of replicas.
fn checked_values<'m>(model: &'m Model, node: &'m Node) -> Vec<(ValuePurpose, &'m Text)> {
    let mut values = Vec::new();
    for key in CLUSTER_CRITICAL_KEYS {
        values.extend(node.settings.get(key).map(|setting| (ValuePurpose::Setting(key), &setting.value)));
    }
    for id in &node.cluster_ids {
        if let IdValue::Known(text) = &id.value {
            values.push((ValuePurpose::Setting("cluster.id"), text));
        }
    }
    let count = model.process_of(node).and_then(|process| process.workload().count.as_ref());
    values.extend(count.map(|count| (ValuePurpose::Replicas, count)));
    values
}

/// Returns the scripts, YAML files and `.envrc` files that no deployment or container reads.
fn files_outside_deployments(reader: &Reader<'_>, model: &Model) -> Vec<FileId> {
    let mut used = model.non_kubernetes_files();
    used.extend(model.deployments.iter().flat_map(|deployment| &deployment.env_files));
    used.extend(reader.scripts_in_containers.iter().chain(&reader.sourced_env_files));
    let may_set =
        |name: &str| matches!(role_of(name), Some(Role::Script | Role::Yaml)) || is_for_direnv(name);
    reader.sources.ids().filter(|file| !used.contains(file) && may_set(reader.sources.name(*file))).collect()
}

/// Returns `true` if the variables of a script, a pipeline or an env file may reach Compose.
fn may_reach_compose(reader: &Reader<'_>, file: FileId) -> bool {
    match role_of(reader.sources.name(file)) {
        Some(Role::Script) => {
            reader.code_contains(file, &["compose", "stack deploy", "docker stack up", "export ", ".env"])
        }
        Some(Role::Yaml) => reader.code_contains(
            file,
            &["docker compose", "docker-compose ", "docker_compose", "stack deploy", "docker stack up"],
        ),
        _ => true,
    }
}

pub(super) fn is_for_direnv(file: &str) -> bool {
    path::file_name(file) == ".envrc"
}
