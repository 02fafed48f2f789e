//! Containers that Ansible starts with `docker_container` or `podman_container`. A task is read like the `docker run` that does the same.
//! Tasks that change a property file are read like `sed`.

use crate::platform::{docker, docker_run};
use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields::at;
use kraftlint_knowledge::script::{DockerRun, ScriptEdit};
use kraftlint_model::Platform;
use kraftlint_reading::compose::ComposeProject;
use kraftlint_reading::container::{ContainerSwitches, OtherOption};
use kraftlint_reading::jinja;
use kraftlint_reading::yaml::{NodeId, YamlKind};

pub(super) const STARTING: [&str; 2] = ["docker_container", "podman_container"];
pub(super) const EDITING: [&str; 4] = ["lineinfile", "blockinfile", "replace", "ini_file"];

/// For the tasks that no host is known to get: a project for each, because the inventory decides which containers share a host.
pub(crate) fn deployments(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<Deployment> {
    let mut out = Vec::new();
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Yaml) {
        let source = reader.sources.file(*file);
        if !source.as_str().contains("_container:") {
            continue;
        }
        let tree = reader.yaml(*file);
        let folder = path::parent(&candidate.path);
        let mut found: Vec<ComposeProject> = runs(&tree)
            .into_iter()
            .filter_map(|run| docker_run::project(reader, *file, folder, vec![run]))
            .collect();
        // Other tasks may create its folders.
        found.iter_mut().flat_map(|p| &mut p.services).for_each(|service| service.is_prepared = true);
        if !found.is_empty() {
            reader.log.note(&candidate.path, true, "containers started by Ansible");
            reader.log.comments.extend(tree.comments());
            out.extend(found.into_iter().map(|project| docker::deployment(Platform::Ansible, project)));
        }
    }
    out
}

/// The containers that the tasks in a file start.
pub(super) fn runs(tree: &YamlTree) -> Vec<DockerRun> {
    tasks(tree, &STARTING).into_iter().filter_map(|options| Task { tree, options }.run()).collect()
}

/// How the tasks in a file change property files.
pub(crate) fn edits(reader: &mut Reader<'_>, file: FileId) -> Vec<ScriptEdit> {
    if !reader.mentions(file, &[".properties"]) || !reader.mentions(file, &EDITING) {
        return Vec::new();
    }
    let tree = reader.yaml(file);
    tasks(&tree, &EDITING).into_iter().filter_map(|options| Task { tree: &tree, options }.edit()).collect()
}

/// The options of each task with one of the modules, in the order of the file.
fn tasks(tree: &YamlTree, modules: &[&str]) -> Vec<NodeId> {
    let is_module = |key| {
        tree.str(key).and_then(|name| name.rsplit('.').next()).is_some_and(|name| modules.contains(&name))
    };
    let mut found = Vec::new();
    // Playbooks and files of tasks are lists.
    let mut rest: Vec<NodeId> =
        tree.documents().iter().copied().filter(|root| tree.is_sequence(*root)).collect();
    while let Some(node) = rest.pop() {
        match tree.kind(node) {
            YamlKind::Mapping(pairs) => {
                found.extend(pairs.iter().filter(|pair| is_module(pair.0)).map(|pair| pair.1));
                rest.extend(pairs.iter().map(|pair| pair.1));
            }
            YamlKind::Sequence(items) => rest.extend(items),
            _ => {}
        }
    }
    found.order();
    found
}

struct Task<'t> {
    tree: &'t YamlTree,
    options: NodeId,
}

impl Task<'_> {
    fn edit(&self) -> Option<ScriptEdit> {
        let file = self.text(&["path", "dest"])?;
        let names = ["line", "block", "replace", "option", "regexp", "search_string"];
        let words = names.iter().filter_map(|name| self.text(&[name])).collect();
        // A loop fills in the whole pattern, `{{ item.regexp }}`, which may then be for any setting.
        let pattern = |text: Text| [text.as_str(), if text.known().is_some() { "" } else { "=" }].concat();
        let patterns = self.text(&["regexp", "search_string"]).map(pattern).into_iter().collect();
        Some(ScriptEdit { patterns, ..ScriptEdit::new(file, words) })
    }

    fn run(&self) -> Option<DockerRun> {
        if self.text(&["state"]).is_some_and(|state| matches!(state.as_str(), "absent" | "stopped")) {
            return None;
        }
        let unknown = |names: &[&str]| self.get(names).map(|node| Text::hole(self.tree.span(node)));
        let variable = |(mut name, value): (Text, Text)| {
            name.push_decoded("=", name.span());
            name.push(value.slice());
            name
        };
        // `env: "{{ kafka_env }}"`
        let computed = self.get(&["env"]).and_then(|node| self.tree.text(node));
        let network = self.get(&["networks"]).and_then(|list| match self.tree.items(list) {
            [only] => Some(Task { options: *only, ..*self })
                .filter(|network| network.get(&["ipv4_address"]).is_none()),
            _ => None,
        });
        Some(DockerRun {
            name: self.text(&["name"]).filter(|name| name.known().is_some()),
            image: Some(self.text(&["image"])?),
            network: network
                .as_ref()
                .and_then(|n| n.text(&["name"]))
                .or_else(|| unknown(&["networks", "pod", "ip"]))
                .or_else(|| self.text(&["network_mode", "network", "net"])),
            aliases: network.map(|n| n.list(&["aliases"])).unwrap_or_default(),
            hostname: self.text(&["hostname"]),
            env: self.pairs("env").into_iter().map(variable).collect(),
            env_files: self.list(&["env_file"]).into_iter().chain(computed).collect(),
            publishes: self.list(&["ports", "published_ports", "publish"]),
            volumes: self
                .list(&["volumes", "volume"])
                .into_iter()
                .chain(unknown(&["mounts", "mount"]))
                .collect(),
            mounts: Vec::new(),
            health: None,
            switches: ContainerSwitches::default(),
            other_options: self.other_options(),
            user: self.text(&["user"]),
            memory: self.text(&["memory"]),
            hosts: self.pairs("etc_hosts"),
            entrypoint: None,
            command: Vec::new(),
            host: None,
            // How Ansible splits a command depends on its release.
            open: self.get(&["entrypoint", "command"]).is_some(),
            span: self.tree.span(self.options),
        })
    }

    /// All scalars of the options that rules do not read in full.
    fn other_options(&self) -> Vec<OtherOption> {
        const READ: [&str; 8] = ["env", "hostname", "image", "memory", "name", "ports", "user", "volumes"];
        let mut found = Vec::new();
        let mut open = vec![(String::new(), self.options)];
        while let Some((name, node)) = open.pop() {
            if READ.contains(&name.as_str()) {
                continue;
            }
            found.extend(self.tree.text(node).map(|text| OtherOption::new(&name, text)));
            open.extend(self.tree.items(node).iter().rev().map(|item| (name.clone(), *item)));
            for entry in self.tree.entries(node) {
                let key = self.tree.str(entry.key).unwrap_or_default();
                open.push((
                    if name.is_empty() { key.to_owned() } else { format!("{name}.{key}") },
                    entry.value,
                ));
            }
        }
        found
    }

    /// The option with one of these names.
    fn get(&self, names: &[&str]) -> Option<NodeId> {
        names.iter().find_map(|name| at(self.tree, self.options, &[name]))
    }

    fn text(&self, names: &[&str]) -> Option<Text> {
        Some(self.rendered(self.get(names)?))
    }

    fn list(&self, names: &[&str]) -> Vec<Text> {
        self.get(names)
            .iter()
            .flat_map(|node| self.tree.listed(node))
            .map(|item| self.rendered(*item))
            .collect()
    }

    fn pairs(&self, name: &str) -> Vec<(Text, Text)> {
        let entries = self.get(&[name]).into_iter().flat_map(|node| self.tree.entries(node));
        entries.map(|entry| (self.rendered(entry.key), self.rendered(entry.value))).collect()
    }

    /// What Jinja fills in, or the vault encrypts, is unknown.
    fn rendered(&self, node: NodeId) -> Text {
        match self.tree.text(node) {
            Some(text)
                if !text.as_str().contains("{%")
                    && self.tree.tag(node).is_none_or(|(tag, _)| tag != "!vault") =>
            {
                jinja::with_holes(&text)
            }
            _ => Text::hole(self.tree.span(node)),
        }
    }
}
