//! Reads the tasks of Ansible's modules for Compose as the commands that they run.

use std::rc::Rc;

use crate::shared::prelude::*;
use crate::shared::search::variable_references::replace_template_tags_with_holes;
use crate::shared::shell::routines::{Routine, RoutinePurpose, RoutineStep, ShellSession};
use crate::shared::yaml::yaml_fields::{all_nodes, node_at_path};
use crate::shared::yaml::yaml_parts::mapping_pairs;
use kraftlint_model::Platform;
use kraftlint_model::scripts::commands::CommandOrigin;
use kraftlint_reading::yaml::NodeId;

/// Returns the tasks of `file` that run Compose as one routine, or `None` if it has none.
pub(super) fn read(reader: &Reader<'_>, model: &Model, file: FileId) -> Option<Routine> {
    if !reader.mentions(file, &["docker_compose"]) {
        return None;
    }
    let tree = &reader.yaml(file);
    let mut modules = Vec::from_iter(all_nodes(tree).filter_map(|task| compose_module(tree, task)));
    modules.order_by_key(|(key, _)| tree.span(*key).start);
    let conditions =
        Vec::from_iter(all_nodes(tree).filter_map(|block| Some((tree.span(block), condition(tree, block)?))));

    let host_folder = |options: NodeId| tree.str(node_at_path(tree, options, &["project_src"])?);
    // A playbook that copies the files, and runs only one project, may give its folder any name.
    let runs_own_copy = distinct(modules.iter().map(|(_, options)| host_folder(*options))).len() == 1
        && reader.mentions(file, &["compose.y", "synchronize:"]);

    let mut shells = Vec::new();
    for (key, options) in modules {
        let named_project = host_folder(options)
            .and_then(|folder| project_named(model, path::file_name(folder.trim_end_matches('/'))));
        let folder = match named_project {
            Some(project) => path::relative(&project.folder, path::parent(reader.sources.name(file))),
            None if runs_own_copy => String::new(),
            None => continue,
        };
        let around = conditions.iter().filter(|(block, _)| block.contains(tree.span(key)));
        shells.push(ShellSession {
            origin: CommandOrigin::Task,
            folder,
            conditions: around.map(|(_, condition)| Rc::clone(condition)).collect(),
            steps: vec![RoutineStep::from_script(script::parse_argv(&command_words(tree, key, options)))],
            ..ShellSession::default()
        });
    }
    (!shells.is_empty())
        .then(|| Routine { shells, ..Routine::new(&reader.sources, file, "", RoutinePurpose::Unknown) })
}

/// Returns the Compose project that has this name, or is in a folder with this name.
fn project_named<'m>(model: &'m Model, name: &str) -> Option<&'m Deployment> {
    let mut projects =
        model.deployments.iter().filter(|project| matches!(project.platform, Platform::Compose));
    projects.find(|project| project.name.as_deref() == Some(name) || path::file_name(&project.folder) == name)
}

/// Returns the key and the options of a module such as `community.docker.docker_compose_v2`, if `task` calls one.
fn compose_module(tree: &YamlTree, task: NodeId) -> Option<(NodeId, NodeId)> {
    mapping_pairs(tree, task).iter().copied().find(|(key, _)| {
        matches!(
            tree.str(*key).and_then(|name| name.rsplit('.').next()),
            Some("docker_compose" | "docker_compose_v2")
        )
    })
}

/// Returns the `when` of a task or block, or its `tags` if it only runs on request.
fn condition(tree: &YamlTree, block: NodeId) -> Option<Rc<str>> {
    let source = |key: &str| tree.source().get(tree.span(node_at_path(tree, block, &[key])?).range());
    source("when").or(source("tags").filter(|tags| tags.contains("never"))).map(Rc::from)
}

/// Returns the command that the module at `key` runs with these `options`.
fn command_words(tree: &YamlTree, key: NodeId, options: NodeId) -> Vec<Text> {
    let option = |name: &str| node_at_path(tree, options, &[name]);
    let word = |word: &str| Text::decoded(word, tree.span(key));

    let mut words = vec![word("docker"), word("compose")];
    for (name, flag) in [("project_name", "-p"), ("files", "-f")] {
        let Some(values) = option(name) else { continue };
        for value in tree.items_or_self(&values).iter().filter_map(|value| tree.text(*value)) {
            words.extend([word(flag), replace_template_tags_with_holes(&value)]);
        }
    }
    match option("state").and_then(|state| tree.str(state)) {
        Some("absent") => words.push(word("down")),
        Some("stopped") => return [words, vec![word("stop")]].concat(),
        _ => return [words, vec![word("up")]].concat(),
    }

    let is_true = |value: &NodeId| matches!(tree.str(*value), Some("True" | "true" | "yes"));
    words.extend(option("remove_volumes").filter(is_true).map(|value| Text::decoded("-v", tree.span(value))));
    words
}
