//! `include`: other compose files that are read as part of a project.
//!
//! Follows compose-go (`loader/include.go`). The including file overrides the included one. Relative paths and
//! `.env` of an included file belong to its own folder, but the variables of the including project take
//! precedence.

use std::rc::Rc;

use super::field::Field;
use super::merged_files::{FieldLayer, MergedFiles, RawService, TopLevelSection};
use super::options::ProjectView;
use super::problem::ComposeProblem;
use super::project_loader::{MergeStage, ProjectLoader};
use super::values::InterpolatedFile;
use super::variables::ComposeVariables;
use super::{project_env_files, resources, schema, service, windows_paths};
use crate::gap::{GapCause, InputGap};
use crate::interpolate::VariableValue;
use crate::source::{FileId, ReadError, Span, path};
use crate::text::Text;
use crate::yaml::NodeId;

/// The maximum number of includes in one project. Without it, files with two includes each, nested thirty deep,
/// would mean a billion.
const INCLUDES: u32 = 2_000;
const TOO_MANY: &str = "there are more than 2000 includes";

/// The maximum length of a chain of includes. Each link takes room on the stack.
const DEPTH: usize = 32;
const TOO_DEEP: &str = "includes are nested more than 32 deep";

impl ProjectLoader<'_, '_> {
    /// Merges what `include` brings in, the last entry at the bottom (compose-go `loader/include.go`). `own` is
    /// the model of the including document.
    pub(super) fn include(
        &mut self,
        values: &InterpolatedFile,
        include: NodeId,
        scope: u32,
        own: &MergedFiles,
    ) -> MergedFiles {
        let mut all = MergedFiles::default();
        if !values.tree().is_sequence(include) {
            if !values.is_null(include) {
                self.problems.refuse(values.span(include), None, "`include` is not a list");
            }
            return all;
        }
        for item in values.tree().items(include) {
            if self.includes >= INCLUDES {
                let span = values.span(*item);
                self.problems.add(
                    span,
                    ComposeProblem::NotSeen(InputGap::new(span, GapCause::TooManyFiles, TOO_MANY)),
                );
                break;
            }
            self.includes += 1;
            if let Some(mut model) = self.include_one(values, *item, scope) {
                // Compose checks each file before it merges it with others (`loadYamlModel`).
                for (name, raw) in model.services.iter() {
                    let other = all.services.get(name);
                    if let Some(other) = other {
                        service::look(self, &all, name, other, MergeStage::Included);
                    }
                    if other.is_some() || own.services.has(name) {
                        service::look(self, &model, name, raw, MergeStage::Included);
                    }
                }
                // Identical services in two includes count once (`importResource`).
                let alike = |(name, raw): (&str, &RawService)| {
                    let other = all.services.get(name);
                    (!own.services.has(name) && other.is_some_and(|o| self.is_alike(o, raw)))
                        .then(|| name.to_owned())
                };
                let twins: Vec<String> = model.services.iter().filter_map(alike).collect();
                twins.iter().for_each(|name| model.services.remove(name));
                all.under(&model);
            }
        }
        all
    }

    /// True if two services come from the same places in the same files and have the same values.
    fn is_alike(&mut self, a: &RawService, b: &RawService) -> bool {
        if a.layers.len() != b.layers.len() {
            return false;
        }
        a.layers.iter().zip(&b.layers).all(|(a, b)| {
            let place = |l: &FieldLayer| (l.field, l.at.file, l.at.node, l.drops);
            place(a) == place(b)
                && (a.at.scope == b.at.scope || {
                    let (one, other) =
                        (self.values(a.at.file, a.at.scope), self.values(b.at.file, b.at.scope));
                    (one.scope.folder == other.scope.folder || !has_paths(&one, a.field, a.at.node))
                        && reads_alike(&one, &other, a.at.node, a.field == Field::Environment)
                })
        })
    }

    fn include_one(&mut self, values: &InterpolatedFile, item: NodeId, scope: u32) -> Option<MergedFiles> {
        let tree = values.tree();
        let strings = |node: NodeId| -> Vec<Text> {
            match tree.is_sequence(node) {
                true => tree.items(node).iter().filter_map(|n| values.string(*n)).collect(),
                false => values.string(node).into_iter().collect(),
            }
        };
        let get = |key: &str| tree.get(item, key).map(|e| e.value);
        if let Some((node, message)) = schema::include(values, item) {
            self.problems.refuse(values.span(node), None, message);
            return None;
        }
        let paths = if tree.is_mapping(item) { get("path").map(strings) } else { Some(strings(item)) };
        let paths = paths.unwrap_or_default();
        let span = values.span(item);
        // Compose ignores an include without paths.
        if paths.is_empty() && !tree.is_mapping(item) && !values.is_null(item) && !values.is_template(item) {
            self.problems.refuse(span, None, "an entry of `include` has no `path`");
        }
        let outer = self.scope(scope);
        let mut files = Vec::new();
        for text in &paths {
            let file = self.referred_file(text, &outer.folder, "include")?;
            files.push(file);
        }
        let first = files.first().copied();
        if first.is_some_and(|first| self.including.contains(&first)) {
            self.problems.refuse(span, None, "this file includes itself");
            return None;
        }
        if self.including.len() >= DEPTH {
            self.problems
                .add(span, ComposeProblem::NotSeen(InputGap::new(span, GapCause::TooManyFiles, TOO_DEEP)));
            return None;
        }
        let named = get("project_directory").and_then(|n| values.text(n)).filter(|t| !t.as_str().is_empty());
        let folder = match &named {
            Some(folder) => self.locate(&outer.folder, folder)?,
            None => first.map_or_else(String::new, |f| path::parent(self.store.sources.name(f)).to_owned()),
        };
        // If the project directory does not exist, Compose treats its name as a file in that folder
        // (`localResourceLoader.Dir`), and only looks for its `.env` there.
        let is_file = named.is_some_and(|n| !path::is_absolute(n.as_str())) && !self.store.is_folder(&folder);
        let paths_from = if is_file { path::parent(&folder).to_owned() } else { folder.clone() };
        let mut variables = ComposeVariables::inside(Rc::clone(&outer.variables));
        let named = get("env_file").map(strings).unwrap_or_default();
        let asked: Vec<(String, Option<Span>)> = if named.is_empty() {
            vec![(path::join(&folder, ".env"), None)]
        } else {
            let known = |t: &Text| Some((self.locate(&outer.folder, t)?, Some(t.span())));
            named.iter().filter(|t| t.as_str() != "/dev/null").filter_map(known).collect()
        };
        for (env, span) in asked {
            let result =
                project_env_files::read_one(self.store, &mut self.problems, self.view, &env, &mut variables);
            match (result, span) {
                (Err(ReadError::Missing), Some(span)) => {
                    let problem = ComposeProblem::MissingReference { span, path: env, what: "include" };
                    self.problems.add(span, problem);
                    variables.set_incomplete();
                }
                (Err(ReadError::Missing | ReadError::Directory), None) | (Ok(_), _) => {}
                (Err(reason), span) => {
                    self.problems.list.push(ComposeProblem::Unreadable { asked: span, path: env, reason });
                    variables.set_incomplete();
                }
            }
        }
        // Compose ignores an include without files, after it has read its `.env`.
        let first = first?;
        let inner = self.add_scope(paths_from, Rc::new(variables));
        self.including.push(first);
        let model = self.model(&files, inner);
        self.including.pop();
        self.check_included(&model, inner);
        Some(model)
    }

    /// Reports what Compose rejects in included files before it merges them with the including one.
    fn check_included(&mut self, model: &MergedFiles, scope: u32) {
        for (_, kind, section) in model.resources().into_iter().filter(|t| t.0 != TopLevelSection::Models) {
            for (name, raw) in section.iter() {
                resources::check(self, kind, name, raw, MergeStage::Included);
                resources::two_names(self, kind, name, raw, scope);
            }
        }
        for (name, raw) in model.services.iter().filter(|(_, raw)| raw.is_null) {
            let values = self.values(raw.key.file, raw.key.scope);
            if values.file.has_template {
                continue;
            }
            let message = format!("the service `{name}` is not a mapping");
            self.problems.refuse(values.span(raw.key.node), Some(name), message);
        }
        // At that point, the variable's value is also in `content` (`loader/environment.go`,
        // `resolveConfigsEnvironment`).
        for (name, raw) in model.configs.iter() {
            for at in raw.layers.iter().filter(|at| at.scope == scope) {
                let values = self.values(at.file, at.scope);
                let Some(entry) = values.tree().get(at.node, "environment") else { continue };
                let variable = values.string(entry.value);
                let is_set =
                    |v: Text| matches!(values.scope.variables.lookup(v.as_str()), VariableValue::Set(_));
                if self.view == ProjectView::Compose && variable.is_some_and(is_set) {
                    let message = format!("config `{name}` has both `environment` and `content`");
                    self.problems.refuse(values.span(entry.value), None, message);
                }
            }
        }
    }

    /// The path that `text` means in `folder`; `None` if it is unknown.
    fn locate(&mut self, folder: &str, text: &Text) -> Option<String> {
        let joined = path::join(folder, text.known()?);
        Some(windows_paths::follow(self, text, joined, windows_paths::PathUse::Reference))
    }

    /// The file that `include` or `extends` names. Reports it if it cannot be read.
    pub(super) fn referred_file(&mut self, text: &Text, folder: &str, what: &'static str) -> Option<FileId> {
        let span = text.span();
        let mut not_seen = |cause, why: String| {
            self.problems.add(span, ComposeProblem::NotSeen(InputGap::new(span, cause, why)))
        };
        let Some(known) = text.known() else {
            not_seen(GapCause::Placeholder, format!("the name of the file in `{what}` is unknown"));
            return None;
        };
        if known.contains("://") || known.starts_with("git@") {
            not_seen(GapCause::Elsewhere, format!("the file in `{what}` is remote"));
            return None;
        }
        let path = self.locate(folder, text)?;
        match self.store.open(&path) {
            Ok(file) => {
                self.referred.push((file, what == "include"));
                Some(file)
            }
            Err(ReadError::Missing) => {
                self.problems.add(span, ComposeProblem::MissingReference { span, path, what });
                None
            }
            Err(ReadError::Directory) => {
                self.problems.refuse(span, None, format!("`{what}` names a directory"));
                None
            }
            Err(reason) => {
                let why = format!("the file {path} in `{what}` could not be read: {reason}");
                self.problems.add(
                    span,
                    ComposeProblem::NotSeen(InputGap::new(span, GapCause::of_unreadable(&reason), why)),
                );
                None
            }
        }
    }
}

/// True if the value depends on the folder in which it is read.
fn has_paths(values: &InterpolatedFile, field: Field, node: NodeId) -> bool {
    let tree = values.tree();
    let is_local = |text: Option<Text>| text.is_none_or(|t| !t.as_str().starts_with(['/', '~']));
    match field {
        Field::Volumes => tree.items(node).iter().any(|item| {
            let get = |key: &str| tree.get(*item, key).and_then(|e| values.text(e.value));
            match values.text(*item) {
                Some(text) => text.as_str().starts_with(['.', '\\']),
                None => get("type").is_none_or(|t| t.as_str() == "bind") && is_local(get("source")),
            }
        }),
        Field::EnvFile => !tree.is_sequence(node) || !tree.items(node).is_empty(),
        Field::Build => true,
        field => matches!(field.name(), "label_file" | "develop"),
    }
}

/// True if a node has the same value in two scopes. `names`: a list in it may have variable names without
/// values.
fn reads_alike(one: &InterpolatedFile, other: &InterpolatedFile, node: NodeId, names: bool) -> bool {
    let tree = one.tree();
    if tree.is_mapping(node) {
        return tree.entries(node).iter().all(|e| {
            // A name without a value takes the variable's value.
            let is_name = names && one.is_null(e.value);
            reads_alike(one, other, if is_name { e.key } else { e.value }, is_name)
        });
    }
    if tree.is_sequence(node) {
        return tree.items(node).iter().all(|item| reads_alike(one, other, *item, names));
    }
    let Some(text) = one.text(node) else { return true };
    let value = |values: &InterpolatedFile| match values.scope.variables.lookup(text.as_str()) {
        VariableValue::Set(text) => Some(text.as_str().to_owned()),
        _ => None,
    };
    let is_name = names && !text.as_str().contains('=');
    other.text(node).is_some_and(|o| o.as_str() == text.as_str()) && (!is_name || value(one) == value(other))
}
