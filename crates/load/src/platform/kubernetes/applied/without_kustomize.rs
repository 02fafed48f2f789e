//! Decides whether something other than a kustomization may apply a manifest: Flux, Argo CD, a script, a guide or another tool.

use std::cell::OnceCell;

use super::super::commands::DeployToolCall;
use super::super::objects::is_kustomization;
use super::super::substitution::is_literal;
use super::routes::ApplyRoutes;
use crate::shared::prelude::*;
use kraftlint_reading::comments;

/// The ways in which a manifest may be applied although no kustomization lists it.
pub(crate) struct NonKustomizeAppliers<'a> {
    reader: &'a Reader<'a>,
    routes: &'a ApplyRoutes,
    /// Whether a Flux or Argo CD resource applies an unknown path, and so may apply any manifest.
    has_deployer_with_unknown_path: bool,
    /// The paths that other files name. Computed on demand, because the search reads many files.
    named_paths: OnceCell<NamedPaths>,
}

impl<'a> NonKustomizeAppliers<'a> {
    pub(crate) fn new(
        reader: &'a Reader<'a>,
        routes: &'a ApplyRoutes,
        has_deployer_with_unknown_path: bool,
    ) -> NonKustomizeAppliers<'a> {
        NonKustomizeAppliers { reader, routes, has_deployer_with_unknown_path, named_paths: OnceCell::new() }
    }

    /// Returns `true` if a known route applies `manifest`, a file names it or one of its folders, or an unknown path is applied.
    pub(crate) fn may_apply(&self, manifest: FileId) -> bool {
        let name = self.reader.sources.name(manifest);
        if self.has_deployer_with_unknown_path || !self.routes.for_file(name).is_empty() {
            return true;
        }

        let named_paths = self.named_paths.get_or_init(|| NamedPaths::find(self.reader, manifest));
        let mut components = self.reader.names.below_root(name).split('/');
        named_paths.has_unknown_path || components.any(|component| named_paths.base_names.contains(component))
    }
}

/// The manifests that scripts, guides and tools name, and the folders that they pass to `kubectl apply -f`.
#[derive(Default)]
struct NamedPaths {
    /// The last component of each path, because the working directory of a command is often unknown.
    base_names: HashSet<String>,
    /// Whether a command applies a path such as `"$file"`, `*.yaml` or `.`.
    has_unknown_path: bool,
}

impl NamedPaths {
    /// Searches all files that may apply manifests.
    ///
    /// No finding points into those files, so they are not added to the sources. Their text gets an empty span in `placeholder_file`.
    fn find(reader: &Reader<'_>, placeholder_file: FileId) -> NamedPaths {
        let mut paths = NamedPaths::default();
        for name in reader.files.listed(&may_apply_manifests) {
            let Ok(content) = reader.content(&name) else { continue };
            let code = comments::blank_comments(&name, content.as_str()).replace("\\\n", " ");
            for line in code.lines() {
                let command = extract_kubectl_command(line);
                // A guide may mention a file without applying it, so only its commands count.
                if command.is_some() || !is_guide(&name) {
                    paths.add_yaml_names(line);
                }
                if let Some(command) = command {
                    paths.add_kubectl_paths(&Text::decoded(command, Span::new(placeholder_file, 0..0)));
                }
            }
        }
        paths
    }

    /// Adds each word in `line` that is the name of a YAML file to `base_names`.
    fn add_yaml_names(&mut self, line: &str) {
        let words = line.split(|c: char| !c.is_alphanumeric() && !matches!(c, '.' | '-' | '_'));
        self.base_names.extend(words.filter(|word| by_name::is_yaml(word)).map(str::to_owned));
    }

    /// Adds the local paths that `command` applies with `-f`, and sets `has_unknown_path` if one of them may stand for any file.
    fn add_kubectl_paths(&mut self, command: &Text) {
        let script = script::parse_words(command.slice());
        let calls = script.commands.iter().filter_map(DeployToolCall::parse_kubectl);
        for call in calls.filter(|call| matches!(call.verb, "apply" | "create" | "replace")) {
            for local_path in
                call.option_values(&["-f", "--filename"]).filter(|path| !path.as_str().contains("://"))
            {
                let base_name = path::file_name(local_path.as_str().trim_end_matches('/'));
                self.has_unknown_path |= may_stand_for_any_file(base_name);
                self.base_names.insert(base_name.to_owned());
            }
        }
    }
}

/// Returns `true` for a variable, for a pattern such as `*.yaml` or `{a,b}.yaml`, and for the folders `.` and `..`.
fn may_stand_for_any_file(base_name: &str) -> bool {
    !is_literal(base_name) || base_name.contains(['*', '{']) || base_name.ends_with('.')
}

/// Returns `true` for a guide, a script, a provisioning file, or any YAML file other than a kustomization.
fn may_apply_manifests(name: &str) -> bool {
    let may_configure_tool = by_name::is_yaml(name) && !is_kustomization(name);
    may_configure_tool || is_guide(name) || by_name::has_commands(name) || by_name::is_for_provisioning(name)
}

fn is_guide(name: &str) -> bool {
    by_name::extension(name) == "md" || path::file_name(name).starts_with("README")
}

/// Returns the command in `line` that applies files, with `kubectl` in place of its program, which may also be `oc` or `$(KUBECTL)`.
fn extract_kubectl_command(line: &str) -> Option<String> {
    let verb_start = [" apply ", " create ", " replace "].iter().find_map(|verb| line.find(verb))?;
    let arguments = line.get(verb_start..)?;
    if !contains_any(arguments, &[" -f", " --filename"]) {
        return None;
    }
    // In a Markdown sentence, a backtick ends the command.
    Some(format!("kubectl{}", arguments.replace('`', "\n")))
}
