//! Whether something other than a kustomization may apply a manifest: Flux, Argo CD, a script, a guide or another tool.

use std::cell::OnceCell;

use super::super::commands::DeployToolCall;
use super::super::objects::is_kustomization;
use super::super::substitution::is_plain;
use super::routes::ApplyRoutes;
use crate::shared::prelude::*;
use kraftlint_reading::comments;

pub(crate) struct OtherAppliers<'a> {
    reader: &'a Reader<'a>,
    ways: &'a ApplyRoutes,
    /// A resource of Flux or Argo CD applies a path that is not known.
    has_open_deployer: bool,
    /// Only searched for on demand, because that reads many files.
    named: OnceCell<NamedPaths>,
}

impl<'a> OtherAppliers<'a> {
    pub(crate) fn new(
        reader: &'a Reader<'a>,
        ways: &'a ApplyRoutes,
        has_open_deployer: bool,
    ) -> OtherAppliers<'a> {
        OtherAppliers { reader, ways, has_open_deployer, named: OnceCell::new() }
    }

    pub(crate) fn may_apply(&self, manifest: FileId) -> bool {
        let name = self.reader.sources.name(manifest);
        if self.has_open_deployer || !self.ways.of(name).is_empty() {
            return true;
        }
        let named = self.named.get_or_init(|| NamedPaths::find(self.reader, manifest));
        named.has_unknown
            || self.reader.names.below_root(name).split('/').any(|part| named.last_parts.contains(part))
    }
}

/// The manifests that scripts, guides and tools name, and the folders that they pass to `kubectl apply -f`.
#[derive(Default)]
struct NamedPaths {
    /// The last part of each path, because the working directory of a command is often not known.
    last_parts: HashSet<String>,
    /// A command applies a path such as `"$file"`, `*.yaml` or `.`.
    has_unknown: bool,
}

impl NamedPaths {
    /// No finding points into the searched files, so they do not become sources: their text has a place in `file`.
    fn find(reader: &Reader<'_>, file: FileId) -> NamedPaths {
        let may_apply = |name: &str| {
            let is_for_tool = by_name::is_yaml(name) && !is_kustomization(name);
            is_for_tool || is_guide(name) || by_name::has_commands(name) || by_name::is_for_provisioning(name)
        };

        let mut found = NamedPaths::default();
        for name in reader.files.listed(&may_apply) {
            let Ok(content) = reader.content(&name) else { continue };
            let code = comments::blank(&name, content.as_str()).replace("\\\n", " ");
            for line in code.lines() {
                let command = kubectl_command(line);
                // A guide may also list a file without applying it.
                if command.is_some() || !is_guide(&name) {
                    found.add_manifests(line);
                }
                if let Some(command) = command {
                    found.add_applied(&Text::decoded(command, Span::new(file, 0..0)));
                }
            }
        }
        found
    }

    fn add_manifests(&mut self, line: &str) {
        let words = line.split(|sign: char| !sign.is_alphanumeric() && !matches!(sign, '.' | '-' | '_'));
        self.last_parts.extend(words.filter(|word| by_name::is_yaml(word)).map(str::to_owned));
    }

    fn add_applied(&mut self, command: &Text) {
        let script = script::parse_words(command.slice());
        let calls = script.commands.iter().filter_map(DeployToolCall::of_kubectl);
        for call in calls.filter(|call| matches!(call.verb, "apply" | "create" | "replace")) {
            for applied in call.all(&["-f", "--filename"]).filter(|path| !path.as_str().contains("://")) {
                let last = path::file_name(applied.as_str().trim_end_matches('/'));
                self.has_unknown |= !is_plain(last) || last.contains(['*', '{']) || last.ends_with('.');
                self.last_parts.insert(last.to_owned());
            }
        }
    }
}

fn is_guide(name: &str) -> bool {
    by_name::extension(name) == "md" || path::file_name(name).starts_with("README")
}

/// The call in a line that applies files, with `kubectl` in place of its program, which may also be `oc` or `$(KUBECTL)`.
/// In a sentence, a backtick ends the call.
fn kubectl_command(line: &str) -> Option<String> {
    let start = [" apply ", " create ", " replace "].iter().find_map(|verb| line.find(verb))?;
    let rest = line.get(start..)?;
    contains_any(rest, &[" -f", " --filename"]).then(|| format!("kubectl{}", rest.replace('`', "\n")))
}
