//! Collects the inputs of a node that is only known from its property file: the units and scripts that start it, and the files
//! that it may read.

use std::collections::BTreeSet;

use super::parts::add_file;
use super::paths::{is_non_server_file, paths_in_settings, paths_in_text};
use super::role_files::possible_ansible_files;
use super::starts;
use crate::diff::node_inputs::files::InputOpener;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::diff::node_inputs::{InputParts, TakesEffect};
use kraftlint_reading::source::is_cloud_config;

/// An index of the files that neither define a node nor are known to start one.
pub(in crate::diff::node_inputs) struct HostFiles<'d> {
    opener: &'d InputOpener<'d>,
    model: &'d Model,
    /// The files of each [setup](Model::setup), by its folder.
    setups: HashMap<String, SetupFiles>,
}

#[derive(Default)]
struct SetupFiles {
    /// The paths of all files, by their file name.
    by_name: HashMap<String, Vec<String>>,
    /// The files that a server may read although nothing refers to them, such as `log4j.properties`.
    conventional_files: Vec<String>,
    /// The systemd units that are not known to start a node.
    units: Vec<FileId>,
    /// The files in Ansible's `group_vars` and `host_vars`.
    variable_files: Vec<String>,
}

impl<'d> HostFiles<'d> {
    pub(in crate::diff::node_inputs) fn new(opener: &'d InputOpener<'d>, model: &'d Model) -> HostFiles<'d> {
        let sources = &opener.reader.sources;
        let mut handled_files = HashSet::default();
        for node in &model.nodes {
            handled_files.extend(node.starts.iter().map(|start| sources.name(start.span.file)));
            handled_files.insert(sources.name(node.anchor.file));
        }
        handled_files.extend(opener.reader.drop_ins.values().flatten().map(|file| sources.name(*file)));

        let mut setups: HashMap<String, SetupFiles> = HashMap::default();
        for file in opener.reader.files.listed(&|name| !name.ends_with(".log") && !name.ends_with(".out")) {
            if handled_files.contains(file.as_str()) {
                continue;
            }
            let setup = setups.entry(model.setup(&file).to_owned()).or_default();
            if file.ends_with(".service") {
                setup.units.extend(sources.find(&file));
            } else if file.split('/').any(|folder| matches!(folder, "group_vars" | "host_vars")) {
                setup.variable_files.push(file.clone());
            } else if is_conventional_server_file(&file) {
                setup.conventional_files.push(file.clone());
            }
            setup.by_name.entry(path::file_name(&file).to_owned()).or_default().push(file);
        }
        HostFiles { opener, model, setups }
    }

    /// Adds the scripts and units that start `node`, and every file that the node may read.
    pub(in crate::diff::node_inputs) fn add_inputs(&self, node: &Node, parts: &mut InputParts) {
        let mut referring_texts = self.add_start_scripts(node, parts);
        for unit in self.start_units(node) {
            referring_texts.extend(self.add_unit(unit, parts));
        }
        referring_texts.extend(paths_in_settings(node).map(str::to_owned));

        let mut pending = self.implicit_files(node);
        pending.extend(referring_texts.iter().flat_map(|text| self.files_mentioned_in(node, text)));
        let mut files = BTreeSet::new();
        while let Some(name) = pending.pop() {
            // References are followed transitively: an env file may name a JAAS file, which names a keytab.
            if files.insert(name.clone())
                && let Some(code) = self.opener.read_without_comments(&name)
            {
                pending.extend(self.files_mentioned_in(node, &code));
            }
        }

        for name in files {
            if let Some(part) = self.opener.open_part(&name, node.anchor, TakesEffect::Restart) {
                add_file(parts, path::file_name(&name), part);
            }
        }
    }

    /// Adds the commands of the scripts that start `node`. Returns their operands, which may name files.
    fn add_start_scripts(&self, node: &Node, parts: &mut InputParts) -> Vec<String> {
        let sources = &self.opener.reader.sources;
        let mut operands = Vec::new();
        for start in &node.starts {
            let file = start.span.file;
            // A script that contains the node's settings is added by `implicit_files`, and a unit by `add_unit`.
            if file == node.anchor.file || enclosing_unit(sources.name(file)).is_some() {
                continue;
            }
            let Some(script) = self.model.scripts.get(file) else { continue };
            for command in starts::commands_leading_to(&script.actions, start) {
                starts::add_command(parts, sources, command);
                operands.extend(command.operands().map(|text| text.as_str().to_owned()));
            }
        }
        operands
    }

    /// Returns the systemd units that start `node`, or may do so.
    fn start_units(&self, node: &Node) -> BTreeSet<FileId> {
        let sources = &self.opener.reader.sources;
        let mut units = BTreeSet::new();
        for start in node.starts.iter().filter(|start| start.span.file != node.anchor.file) {
            if let Some(unit) = enclosing_unit(sources.name(start.span.file)) {
                units.extend(sources.find(unit));
            }
        }

        let other_units = self.enclosing_setups(node).flat_map(|setup| &setup.units);
        units.extend(other_units.filter(|unit| self.may_start_node(**unit, node)));
        units
    }

    /// Adds a `unit` with its drop-in files. Returns its environment and start commands, which may name files.
    fn add_unit(&self, unit: FileId, parts: &mut InputParts) -> Vec<String> {
        let reader = self.opener.reader;
        let files = std::iter::once(&unit).chain(reader.drop_ins.get(&unit).into_iter().flatten());
        let texts =
            Vec::from_iter(files.map(|file| script::text_of(*file, reader.sources.file(*file).as_str())));
        starts::add_unit(parts, &texts);

        let mut values = Vec::new();
        for (key, value) in texts.iter().flat_map(|text| script::unit_lines(text.slice())) {
            if key.starts_with("Environment") || key.starts_with("ExecStart") {
                values.push(value.as_str().to_owned());
            }
        }
        values
    }

    /// Returns `true` if `unit` mentions a script that starts `node`. If nothing is known to start the node, any Kafka unit may.
    fn may_start_node(&self, unit: FileId, node: &Node) -> bool {
        let reader = self.opener.reader;
        if node.starts.is_empty() {
            let name = reader.sources.name(unit).trim_end_matches(".service");
            return kafka_signs::is_server_chart_or_image(name)
                || reader.code_contains(unit, &["kafka-server-start"]);
        }
        let mut scripts =
            node.starts.iter().map(|start| path::file_name(reader.sources.name(start.span.file)));
        scripts.any(|script| reader.script_mentions(unit, &[script]))
    }

    /// Returns the files that may affect `node` although none of its settings, scripts or units mentions them.
    fn implicit_files(&self, node: &Node) -> Vec<String> {
        let sources = &self.opener.reader.sources;
        let node_path = sources.name(node.anchor.file);
        let folder = path::parent(node_path);

        let mut files = Vec::new();
        for file in self.enclosing_setups(node).flat_map(|setup| &setup.conventional_files) {
            // A folder may have an env file for each host, of which only one belongs to this node.
            let is_sibling =
                path::parent(file) == folder && (node.host.is_none() || !by_name::is_env_file(file));
            // A Log4j file next to the node's file always counts. Other files only do if it is unknown how the node starts.
            let is_log_config = is_sibling && file.contains("log4j");
            let may_be_used_by_unknown_start =
                node.starts.is_empty() && (is_sibling || is_read_by_packaged_unit(file));
            if is_log_config || may_be_used_by_unknown_start {
                files.push(file.clone());
            }
        }

        let node_files = node.files.iter().map(|file| sources.name(*file));
        files.extend(node_files.filter(|name| by_name::is_env_file(name)).map(str::to_owned));

        // A script or cloud-init file that contains the node's settings sets up the whole machine.
        let node_file = sources.file(node.anchor.file);
        if by_name::is_read_as_script(node_file) || is_cloud_config(node_file.bytes()) {
            files.push(node_path.to_owned());
        }
        let variable_files = self.enclosing_setups(node).flat_map(|setup| &setup.variable_files);
        files.extend(possible_ansible_files(self.opener, node, variable_files));
        files
    }

    /// Returns the files that the paths in `text` may refer to.
    ///
    /// It is unknown where files are copied on the host. So a path stands for the best matches among the files with its name in
    /// the nearest setup that has any.
    fn files_mentioned_in(&self, node: &Node, text: &str) -> Vec<String> {
        let mut files = Vec::new();
        for host_path in paths_in_text(text) {
            let name = path::file_name(host_path);
            let Some(candidates) = self.enclosing_setups(node).find_map(|setup| setup.by_name.get(name))
            else {
                continue;
            };
            let best = candidates.iter().map(|file| PathMatch::new(file, host_path, node)).max();
            files.extend(
                candidates.iter().filter(|file| Some(PathMatch::new(file, host_path, node)) == best).cloned(),
            );
        }
        files
    }

    /// Returns the setups at or above the folder of `node`, nearest first.
    fn enclosing_setups<'s>(&'s self, node: &'s Node) -> impl Iterator<Item = &'s SetupFiles> {
        path::upwards(&node.folder).filter_map(|folder| self.setups.get(folder))
    }
}

/// How well a file in the repository matches a path on a node's host. Greater is better.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct PathMatch {
    /// The number of trailing path components that the two have in common.
    shared_components: usize,
    is_in_folder_named_after_node: bool,
}

impl PathMatch {
    fn new(file: &str, host_path: &str, node: &Node) -> PathMatch {
        PathMatch {
            shared_components: file
                .rsplit('/')
                .zip(host_path.rsplit('/'))
                .take_while(|(a, b)| a == b)
                .count(),
            is_in_folder_named_after_node: path::file_name(path::parent(file)) == path::file_name(&node.name),
        }
    }
}

/// Returns the path of the service unit that `file` is, or for which it is a drop-in file.
fn enclosing_unit(file: &str) -> Option<&str> {
    let unit = script::unit_of_drop_in(file).unwrap_or(file);
    unit.ends_with(".service").then_some(unit)
}

/// Returns `true` if the name of `file` suggests JVM configuration or environment variables for a server.
fn is_conventional_server_file(file: &str) -> bool {
    let is_for_jvm = contains_any(path::file_name(file), &["jaas", "jvm", "krb5", "log4j"]);
    let has_conventional_name = is_for_jvm || by_name::is_env_file(file) || is_read_by_packaged_unit(file);
    has_conventional_name && !is_non_server_file(file) && !by_name::is_sample(file)
}

/// Returns `true` for a file that the unit of a Kafka package reads, such as `/etc/default/kafka` or `kafka.service.d/override.conf`.
fn is_read_by_packaged_unit(file: &str) -> bool {
    if let Some(unit) = script::unit_of_drop_in(file) {
        return kafka_signs::is_server_chart_or_image(unit.trim_end_matches(".service"))
            || unit.ends_with("confluent-server.service");
    }
    matches!(path::file_name(path::parent(file)), "default" | "sysconfig")
        && kafka_signs::is_server_chart_or_image(file)
}
