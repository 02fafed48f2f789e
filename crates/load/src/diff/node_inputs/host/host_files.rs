//! The files around the property file of a node: what starts it, and all that these and its settings name.

use std::collections::BTreeSet;

use super::{add_file, is_for_others, paths_in, paths_of, starts};
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::diff::node_inputs::{InputParts, TakesEffect};
use kraftlint_reading::comments;
use kraftlint_reading::source::is_cloud_config;

/// The files that are not the settings of a node, by [setup](Model::setup).
pub(in crate::diff::node_inputs) struct HostFiles<'d> {
    opener: &'d InputOpener<'d>,
    model: &'d Model,
    setups: HashMap<String, Setup>,
}

#[derive(Default)]
struct Setup {
    by_name: HashMap<String, Vec<String>>,
    /// Those that a server may read although nothing here names them.
    usual: Vec<String>,
    /// The units that are not known to start a node.
    units: Vec<FileId>,
    /// Those with variables for Ansible.
    variables: Vec<String>,
}

impl<'d> HostFiles<'d> {
    pub(in crate::diff::node_inputs) fn new(opener: &'d InputOpener<'d>, model: &'d Model) -> HostFiles<'d> {
        let sources = &opener.reader.sources;
        let mut taken = HashSet::default();
        for node in &model.nodes {
            taken.extend(node.starts.iter().map(|start| sources.name(start.span.file)));
            taken.insert(sources.name(node.anchor.file));
        }
        taken.extend(opener.reader.drop_ins.values().flatten().map(|file| sources.name(*file)));

        let mut setups: HashMap<String, Setup> = HashMap::default();
        for file in opener.reader.files.listed(&|name| !name.ends_with(".log") && !name.ends_with(".out")) {
            if taken.contains(file.as_str()) {
                continue;
            }
            let setup = setups.entry(model.setup(&file).to_owned()).or_default();
            if file.ends_with(".service") {
                setup.units.extend(sources.find(&file));
            } else if file.split('/').any(|folder| matches!(folder, "group_vars" | "host_vars")) {
                setup.variables.push(file.clone());
            } else if is_usual(&file) {
                setup.usual.push(file.clone());
            }
            setup.by_name.entry(path::file_name(&file).to_owned()).or_default().push(file);
        }
        HostFiles { opener, model, setups }
    }

    pub(in crate::diff::node_inputs) fn add(&self, node: &Node, parts: &mut InputParts) {
        let mut texts = self.add_starts(node, parts);
        texts.extend(paths_of(node).map(str::to_owned));

        let mut open = self.unnamed(node);
        open.extend(texts.iter().flat_map(|text| self.named_in(node, text)));
        let mut files = BTreeSet::new();
        while let Some(name) = open.pop() {
            // An env file may name a JAAS file, and that a keytab.
            if files.insert(name.clone())
                && let Some(code) = self.code(&name)
            {
                open.extend(self.named_in(node, &code));
            }
        }

        for name in files {
            if let Some(part) = self.opener.part(&name, node.anchor, TakesEffect::Restart) {
                add_file(parts, path::file_name(&name), part);
            }
        }
    }

    /// Adds its units and scripts, and returns their code.
    fn add_starts(&self, node: &Node, parts: &mut InputParts) -> Vec<String> {
        let reader = self.opener.reader;
        let (mut texts, mut units) = (Vec::new(), BTreeSet::new());
        for start in node.starts.iter().filter(|start| start.span.file != node.anchor.file) {
            let name = reader.sources.name(start.span.file);
            let unit = script::unit_of_drop_in(name).unwrap_or(name);
            if unit.ends_with(".service") {
                units.extend(reader.sources.find(unit));
            } else if let Some(script) = self.model.scripts.get(start.span.file) {
                for command in starts::commands_for(&script.actions, start) {
                    starts::add_command(parts, &reader.sources, command);
                    texts.extend(command.operands().map(|text| text.as_str().to_owned()));
                }
            }
        }
        let others = self.setups_of(node).flat_map(|setup| &setup.units);
        units.extend(others.filter(|unit| self.may_start(**unit, node)));

        for unit in &units {
            let files = std::iter::once(unit).chain(reader.drop_ins.get(unit).into_iter().flatten());
            let code =
                Vec::from_iter(files.map(|file| script::text_of(*file, reader.sources.file(*file).as_str())));
            starts::add_unit(parts, &code);
            for (key, value) in code.iter().flat_map(|text| script::unit_lines(text.slice())) {
                texts.extend(
                    (key.starts_with("Environment") || key.starts_with("ExecStart"))
                        .then(|| value.as_str().to_owned()),
                );
            }
        }
        texts
    }

    /// Does the unit run the script that starts the node? Without one, any unit for a server may be its own.
    fn may_start(&self, unit: FileId, node: &Node) -> bool {
        let reader = self.opener.reader;
        if node.starts.is_empty() {
            let name = reader.sources.name(unit).trim_end_matches(".service");
            return kafka_signs::names_server(name) || reader.says(unit, &["kafka-server-start"]);
        }
        let mut scripts =
            node.starts.iter().map(|start| path::file_name(reader.sources.name(start.span.file)));
        scripts.any(|script| reader.script_mentions(unit, &[script]))
    }

    /// The files that count although nothing names them.
    fn unnamed(&self, node: &Node) -> Vec<String> {
        let sources = &self.opener.reader.sources;
        let own = sources.name(node.anchor.file);
        let folder = path::parent(own);

        let mut found = Vec::new();
        for file in self.setups_of(node).flat_map(|setup| &setup.usual) {
            // Of the env files for several hosts, only one is its own.
            let is_beside =
                path::parent(file) == folder && (node.host.is_none() || !by_name::is_env_file(file));
            if (is_beside && file.contains("log4j"))
                || (node.starts.is_empty() && (is_beside || is_of_package(file)))
            {
                found.push(file.clone());
            }
        }

        let names = node.files.iter().map(|file| sources.name(*file));
        found.extend(names.filter(|name| by_name::is_env_file(name)).map(str::to_owned));
        // It sets up the whole machine.
        if by_name::is_script(sources.file(node.anchor.file))
            || is_cloud_config(sources.file(node.anchor.file).bytes())
        {
            found.push(own.to_owned());
        }
        found.extend(self.of_unknown_plays(node));
        found
    }

    /// Without a known host, any file of the node's role may count, and any with a variable that these use.
    fn of_unknown_plays(&self, node: &Node) -> Vec<String> {
        let own = self.opener.reader.sources.name(node.anchor.file);
        let (folder, role) = (path::parent(own), path::parent(path::parent(own)));
        let is_in_role = matches!(path::file_name(folder), "files" | "templates")
            && self.opener.is_folder(&path::child(role, "tasks"));
        if !is_in_role && !own.ends_with(".j2") {
            return Vec::new();
        }

        let mut found = self.opener.names_below(folder);
        found.retain(|file| file.ends_with(".j2"));
        if is_in_role {
            for part in ["defaults", "files", "tasks", "templates", "vars"] {
                found.extend(self.opener.names_below(&path::child(role, part)));
            }
        }

        let code = Vec::from_iter(found.iter().filter_map(|file| self.code(file))).join("\n");
        let used: HashSet<&str> = code.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let may_be_used = |line: &str| {
            line.starts_with("$ANSIBLE_VAULT")
                || line.split_once(':').is_some_and(|(name, _)| used.contains(name))
        };
        for file in self.setups_of(node).flat_map(|setup| &setup.variables) {
            if self.code(file).is_some_and(|code| code.lines().any(may_be_used)) {
                found.push(file.clone());
            }
        }

        found.retain(|file| file != own && !is_for_others(file));
        found
    }

    /// A text file without its comments.
    fn code(&self, name: &str) -> Option<String> {
        let file = self.opener.file(name).ok()?;
        Some(comments::blank(name, file.content.as_str()).into_owned())
    }

    /// The nearest first.
    fn setups_of<'s>(&'s self, node: &'s Node) -> impl Iterator<Item = &'s Setup> {
        path::upwards(&node.folder).filter_map(|folder| self.setups.get(folder))
    }

    /// It is unknown where files are copied to. So a path means the nearest files with its name, and of those
    /// the ones whose folders fit best.
    fn named_in(&self, node: &Node, text: &str) -> Vec<String> {
        let mut found = Vec::new();
        for written in paths_in(text) {
            let name = path::file_name(written);
            let Some(files) = self.setups_of(node).find_map(|setup| setup.by_name.get(name)) else {
                continue;
            };
            let fit = |file: &String| {
                let same_end = file.rsplit('/').zip(written.rsplit('/')).take_while(|(a, b)| a == b).count();
                (same_end, path::file_name(path::parent(file)) == path::file_name(&node.name))
            };
            let best = files.iter().map(fit).max();
            found.extend(files.iter().filter(|file| Some(fit(file)) == best).cloned());
        }
        found
    }
}

fn is_usual(file: &str) -> bool {
    let name = path::file_name(file);
    let is_for_jvm = contains_any(name, &["jaas", "jvm", "krb5", "log4j"]);
    (is_for_jvm || by_name::is_env_file(file) || is_of_package(file))
        && !is_for_others(file)
        && !by_name::is_sample(file)
}

/// Does the unit of a package read it, like `/etc/default/kafka` and `kafka.service.d/override.conf`?
fn is_of_package(file: &str) -> bool {
    match script::unit_of_drop_in(file) {
        Some(unit) => {
            kafka_signs::names_server(unit.trim_end_matches(".service"))
                || unit.ends_with("confluent-server.service")
        }
        None => {
            matches!(path::file_name(path::parent(file)), "default" | "sysconfig")
                && kafka_signs::names_server(file)
        }
    }
}
