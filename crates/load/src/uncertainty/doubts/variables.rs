//! Scripts, pipelines and env files that give another value to a variable of a compose file.

use std::rc::Rc;

use super::collector::{DoubtAspect, DoubtCause, DoubtCollector, DoubtReach};
use crate::shared::compose::compose_calls::{RoutineAction, RoutineCalls};
use crate::shared::compose::env_writers::may_write_env_file;
use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;
use crate::shared::shell::resolved::exports::ExportedValue;
use kraftlint_knowledge::kafka::cluster_id::IdValue;
use kraftlint_model::UnreadKind;
use kraftlint_model::uncertainty::doubts::KEYS;
use kraftlint_reading::compose::StartEvidence;
use kraftlint_reading::source::role_of;

/// A value of a node that depends on a variable.
struct User<'m> {
    node: &'m Node,
    /// `None` for the number of copies.
    key: Option<&'static str>,
    value: &'m Text,
    /// What the file has for the case that it is not set.
    default: Option<String>,
}

pub(super) fn find(notes: &mut DoubtCollector<'_>) {
    let (reader, model) = (notes.reader, notes.model);
    let others = other_files(reader, model);
    if others.is_empty() && model.unread.is_empty() {
        return;
    }

    let mut users = users(model, &reader.sources);
    for (name, _) in &reader.options.compose.env {
        users.remove(name.as_str());
    }
    if users.is_empty() {
        return;
    }

    let followed = model.compose.stages.followed_variables();
    let handed_over = handed_over(reader);
    let env_files = model.unread.iter().filter(|unread| unread.form == UnreadKind::EnvFile);
    for file in others.into_iter().chain(env_files.map(|unread| unread.span.file)) {
        if !notes.budget.spend(users.len())
            || !users.keys().any(|name| reader.mentions(file, &[name]))
            || !reaches_compose(reader, file)
        {
            continue;
        }
        let is_script =
            role_of(reader.sources.name(file)).is_some() && !by_name::is_env_file(reader.sources.name(file));
        // A value that goes through an env file is not among those that the shell hands over.
        let handed_over = handed_over.get(&file).filter(|_| !may_write_env_file(reader, file));
        let code = reader.code(file);
        let set =
            handed_over.cloned().unwrap_or_else(|| code.slice().split(b'\n').flat_map(assignments).collect());
        for (name, value) in set.into_iter().filter(|(name, _)| !followed.contains(&name.span())) {
            let Some(users) = users.get(name.as_str()).filter(|users| notes.budget.spend(users.len())) else {
                continue;
            };
            for user in users.iter().filter(|user| !is_script || !is_started_by_user(model, user.node)) {
                if model.concerns(reader.sources.name(file), user.node) && !user.has(value) {
                    let aspect = if user.key.is_some() { DoubtAspect::Settings } else { DoubtAspect::Count };
                    notes.give(
                        user.node,
                        DoubtCause::Variable.may_change(aspect, name.span()).subject(user.key),
                    );
                }
            }
        }
    }
}

/// Whether the user has named the files of its project. No script has a say then.
fn is_started_by_user(model: &Model, node: &Node) -> bool {
    let starts = node.process.and_then(|at| model.compose.stages.starts.get(&at.deployment));
    starts.is_some_and(|starts| starts.basis() == StartEvidence::User)
}

/// For each parsed script that runs Compose, the variables that reach Compose or another routine, each with its value.
fn handed_over<'r>(reader: &'r Reader<'_>) -> HashMap<FileId, Vec<(Slice<'r>, &'r str)>> {
    let is_script = |one: &&RoutineCalls| role_of(reader.sources.name(one.routine.file)) != Some(Role::Yaml);
    let with_compose =
        reader.calls.iter().filter(is_script).filter(|one| one.compose_calls().next().is_some());
    let mut by_file: HashMap<_, Vec<_>> = with_compose.map(|one| (one.routine.file, Vec::new())).collect();

    let (mut lists, mut places) = (HashSet::default(), HashSet::default());
    for one in reader.calls.iter() {
        let Some(found) = by_file.get_mut(&one.routine.file) else { continue };
        let all =
            one.actions.iter().map(RoutineAction::handover).flat_map(|own| [&own.exports, &own.inherited]);
        for list in all.filter(|list| lists.insert(Rc::as_ptr(list))) {
            let exports = list.variables.values().flatten();
            // The included file that replaces a `?=` is read by Compose, or has a doubt of its own.
            let counts = |export: &&ExportedValue| !export.is_default || list.loads.is_empty();
            for export in exports.filter(counts).filter(|export| places.insert(export.name.span())) {
                found.push((export.name.slice(), export.value.as_str()));
            }
        }
    }
    by_file
}

impl User<'_> {
    /// Was it checked with this value?
    fn has(&self, value: &str) -> bool {
        let own = self.value.as_str();
        own == value || (self.default.as_deref() == Some(value) && own.contains(value))
    }
}

/// By the name of the variable.
fn users<'m>(model: &'m Model, sources: &Sources) -> HashMap<String, Vec<User<'m>>> {
    let mut all: HashMap<_, Vec<User<'_>>> = HashMap::default();
    for node in model.nodes.iter().filter(|node| DoubtReach::Containers.includes(model, node)) {
        for (key, value) in values(model, node) {
            for (name, default) in variables_in(sources, value) {
                all.entry(name).or_default().push(User { node, key, value, default });
            }
        }
    }

    // Nodes that share the variable have one cluster id, whatever it is.
    let is_for_id = |user: &User<'_>| user.key == Some("cluster.id");
    let is_shared =
        |users: &[User<'_>]| users.first().map(|user| user.node) != users.last().map(|user| user.node);
    all.retain(|_, users| !(is_shared(users) && users.iter().all(is_for_id)));
    all
}

/// Each with its default. A value that is only a default has no trace of its variable, so the text before it counts, too.
fn variables_in(sources: &Sources, value: &Text) -> Vec<(String, Option<String>)> {
    const LONGEST_LEAD: usize = 120;
    let place = value.place();
    let before = sources.file(place.file).bytes().get(..place.range().start).unwrap_or_default();
    let lead = before.iter().rev().take(LONGEST_LEAD).take_while(|byte| !b"\n}".contains(byte)).count();
    let written = sources.text(Span::new(place.file, before.len() - lead..place.range().end));

    let mut found = Vec::from_iter(written.split('$').skip(1).map(reference));
    for usage in value.slice().uses() {
        if found.iter().all(|(name, _)| **name != *usage.name) {
            found.push((usage.name.to_string(), None));
        }
    }
    found
}

/// The name and the default in what follows a `$`.
fn reference(written: &str) -> (String, Option<String>) {
    let inside = written.trim_start_matches('{').split('}').next().unwrap_or_default();
    let (name, rest) = inside.split_at(inside.find(|c| !is_in_name(c)).unwrap_or(inside.len()));
    (name.to_owned(), rest.trim_start_matches(':').strip_prefix('-').map(str::to_owned))
}

fn values<'m>(model: &'m Model, node: &'m Node) -> Vec<(Option<&'static str>, &'m Text)> {
    let mut all = Vec::new();
    for key in KEYS {
        all.extend(node.settings.get(key).map(|setting| (Some(key), &setting.value)));
    }
    for id in &node.cluster_ids {
        if let IdValue::Known(text) = &id.value {
            all.push((Some("cluster.id"), text));
        }
    }
    let count = model.process_of(node).and_then(|process| process.workload().count.as_ref());
    all.extend(count.map(|count| (None, count)));
    all
}

/// The scripts and pipelines that no deployment or container reads.
fn other_files(reader: &Reader<'_>, model: &Model) -> Vec<FileId> {
    let mut used = model.files_of_deployments();
    used.extend(model.deployments.iter().flat_map(|deployment| &deployment.env_files));
    used.extend(reader.in_containers.iter().chain(&reader.sourced));
    let may_set =
        |name: &str| matches!(role_of(name), Some(Role::Script | Role::Yaml)) || is_for_direnv(name);
    reader.sources.ids().filter(|file| !used.contains(file) && may_set(reader.sources.name(*file))).collect()
}

/// May the variables of a script, a pipeline or an env file get there?
fn reaches_compose(reader: &Reader<'_>, file: FileId) -> bool {
    match role_of(reader.sources.name(file)) {
        Some(Role::Script) => {
            reader.says(file, &["compose", "stack deploy", "docker stack up", "export ", ".env"])
        }
        Some(Role::Yaml) => reader.says(
            file,
            &["docker compose", "docker-compose ", "docker_compose", "stack deploy", "docker stack up"],
        ),
        _ => true,
    }
}

pub(super) fn is_for_direnv(file: &str) -> bool {
    path::file_name(file) == ".envrc"
}

/// `A=1`, `A: 1` and `A ?= 1`, each with its value.
fn assignments(line: Slice<'_>) -> Vec<(Slice<'_>, &str)> {
    let text = line.as_str();
    let mut found = Vec::new();
    for (sign, _) in text.match_indices(['=', ':']) {
        let (before, after) = text.split_at(sign);
        let before = before.trim_end_matches([' ', '?']);
        let lead = before.trim_end_matches(is_in_name);
        // `${A:-1}` only uses the variable.
        if lead.len() == before.len() || lead.ends_with(['{', '$']) {
            continue;
        }
        let value = after.trim_start_matches(['=', ':', ' ', '"', '\'']);
        let value = value.split([' ', '"', '\'', ';', '\r']).next().unwrap_or_default();
        found.push((line.range(lead.len()..before.len()), value));
    }
    found
}
