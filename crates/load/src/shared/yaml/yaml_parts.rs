//! Finds the parts of any YAML file that can affect a deployment: commands, variables and settings, but not descriptions.

use super::yaml_fields::node_at_path;
use kraftlint_knowledge::kafka::mention::contains_kafka;
use kraftlint_reading::by_name;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem, YamlTree};

/// The keys that hold commands in containers, pipelines, playbooks and task runners.
const COMMAND_KEYS: [&str; 17] = [
    "UserData",
    "after_script",
    "args",
    "argv",
    "bash",
    "before_script",
    "cmd",
    "cmds",
    "command",
    "commands",
    "entrypoint",
    "raw",
    "run",
    "runcmd",
    "script",
    "shell",
    "test",
];

/// The keys of sections that pass variables, settings or files to a program, whichever tool reads the YAML.
const SETTINGS_SECTION_KEYS: [&str; 9] =
    ["consumer", "env", "envVars", "environment", "producer", "spring", "variables", "vars", "write_files"];

/// The keys whose values are assumed to be only descriptive.
const PROSE_KEYS: [&str; 10] = [
    "annotations",
    "comment",
    "desc",
    "description",
    "fail_msg",
    "labels",
    "msg",
    "notes",
    "summary",
    "title",
];

/// The folders in which Ansible keeps variables and tasks.
const ANSIBLE_FOLDERS: [&str; 5] = ["defaults", "group_vars", "host_vars", "tasks", "vars"];

/// Returns the spans of the keys and values that may affect a deployment, sorted by position.
///
/// In a configuration file, that is everything but descriptions. In other files, it is only commands and sections such as `env`.
/// `is_read_by_known_program` marks the file as configuration, whatever its name and content.
/// A schema, such as an OpenAPI document, has no such spans.
pub(crate) fn effective_spans(tree: &YamlTree, file_path: &str, is_read_by_known_program: bool) -> Vec<Span> {
    // A file that does not parse may be a template, of which any part can have an effect.
    if tree.problems().iter().any(|problem| matches!(problem, YamlProblem::Syntax { .. })) {
        return vec![Span::new(tree.file(), 0..tree.source().len())];
    }

    let is_configuration = is_read_by_known_program || is_named_like_settings(file_path);
    let mut stack = Vec::new();
    for &root in tree.documents() {
        if !is_schema(tree, root) {
            stack.push((root, is_configuration || is_deployment_document(tree, root)));
        }
    }

    let mut spans = Vec::new();
    while let Some((node, has_effect)) = stack.pop() {
        match tree.kind(node) {
            YamlKind::Sequence(items) => stack.extend(items.iter().map(|item| (*item, has_effect))),
            YamlKind::Mapping(pairs) => {
                for &(key, value) in pairs {
                    let name = tree.str(key).unwrap_or_default();
                    if is_prose(name, tree.str(value)) {
                        continue;
                    }
                    let key_has_effect = has_effect || is_settings_section(name, tree.str(value));
                    stack.extend([(key, key_has_effect), (value, key_has_effect || is_command_key(name))]);
                }
            }
            _ if has_effect => spans.push(tree.span(node)),
            _ => {}
        }
    }
    spans.order();
    spans
}

/// Returns the keys and values of a mapping as they are written, without following aliases or merge keys. Any other node has none.
pub(crate) fn mapping_pairs(tree: &YamlTree, node: NodeId) -> &[(NodeId, NodeId)] {
    if let YamlKind::Mapping(pairs) = tree.kind(node) { pairs } else { &[] }
}

/// Returns `true` for a key that holds commands, such as `run`, `ansible.builtin.shell`, or `start.sh` in a ConfigMap.
pub(crate) fn is_command_key(key: &str) -> bool {
    COMMAND_KEYS.contains(&key.strip_prefix("ansible.builtin.").unwrap_or(key))
        || by_name::has_sh_extension(key)
}

/// Returns `true` for a list or mapping under a key such as `env` or `kafka`.
fn is_settings_section(key: &str, scalar_value: Option<&str>) -> bool {
    scalar_value.is_none() && (SETTINGS_SECTION_KEYS.contains(&key) || contains_kafka(key))
}

/// Returns `true` for a descriptive entry. `name: Start Kafka` describes a task, whereas `name: KAFKA_OPTS` names a variable.
fn is_prose(key: &str, scalar_value: Option<&str>) -> bool {
    PROSE_KEYS.contains(&key) || (key == "name" && scalar_value.is_some_and(|name| name.contains(' ')))
}

/// Returns `true` for a path such as `values-prod.yaml` or `group_vars/all/kafka.yml`.
fn is_named_like_settings(file_path: &str) -> bool {
    let name = path::file_name(file_path);
    ["application", "kustomization", "values"].iter().any(|word| name.contains(word))
        || path::parent(file_path).rsplit('/').take(2).any(|folder| ANSIBLE_FOLDERS.contains(&folder))
}

/// Returns `true` for an API description or a CustomResourceDefinition, which describe keys without setting them.
fn is_schema(tree: &YamlTree, root: NodeId) -> bool {
    ["openapi", "swagger", "asyncapi"].iter().any(|key| tree.get(root, key).is_some())
        || node_at_path(tree, root, &["kind"]).and_then(|kind| tree.str(kind))
            == Some("CustomResourceDefinition")
}

/// Returns `true` for a Kubernetes manifest, or an Ansible inventory, playbook or task list.
fn is_deployment_document(tree: &YamlTree, root: NodeId) -> bool {
    let is_manifest = tree.get(root, "apiVersion").is_some();
    let is_inventory = || tree.get(root, "all").is_some();
    is_manifest || is_inventory() || tree.items(root).iter().any(|item| is_play_or_task(tree, *item))
}

fn is_play_or_task(tree: &YamlTree, item: NodeId) -> bool {
    if tree.get(item, "hosts").is_some() {
        return true;
    }
    // A task has a name, and a module with a mapping of arguments.
    tree.get(item, "name").is_some()
        && mapping_pairs(tree, item).iter().any(|(_, value)| tree.is_mapping(*value))
}
