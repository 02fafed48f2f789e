//! Turns the files and commands that a playbook has left on a host into nodes and container deployments.

use std::sync::Arc;

pub(super) use super::rendered::server_text;
use super::rendered::unknown_lines_gap;
use super::rendered_host::{RenderedHost, RenderedServerFile};
use super::setup::HostSetup;
use super::task::TaskCertainty;
use super::{rendered_containers, units};
use crate::platform::machines::TemplatedMachines;
use crate::shared::prelude::*;
use crate::shared::properties::standalone;
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_knowledge::script::{PossibleEdits, ScriptEdit, ServerStart};
use kraftlint_model::{Host, JaasFile, ReleaseEvidence, ReleaseEvidenceKind};
use kraftlint_reading::jinja::TracedText;
use kraftlint_reading::properties;

/// Returns the container deployments of a host, and the nodes that run on it without a container.
pub(super) fn read(reader: &mut Reader<'_>, host: &Arc<Host>, setup: &HostSetup) -> TemplatedMachines {
    let mut machines = TemplatedMachines::default();
    let mut rendered = RenderedHost::read(reader, host, setup, &mut machines);
    let task_file = rendered_containers::add_task_file(reader, setup);
    let docker_project = rendered_containers::docker_run_project(reader, host, task_file, &rendered);
    let edits = rendered_containers::property_edits(reader, task_file, &rendered);
    machines.deployments.extend(rendered_containers::deployments(
        host,
        &mut rendered,
        docker_project,
        &edits,
    ));

    // If there are several property files and some may not be written, those are probably for other hosts.
    let servers = &rendered.property_files;
    if servers.len() > 1 && servers.iter().any(|server| server.file.certainty < TaskCertainty::Always) {
        return machines;
    }
    // If some of the files are started, the others are unused.
    let starts = Vec::from_iter(rendered.all_scripts().flat_map(Script::server_starts));
    if servers.iter().any(|server| server.is_started_by(&starts)) {
        rendered.property_files.retain(|server| server.is_started_by(&starts));
    }

    let mut units = std::mem::take(&mut rendered.units);
    let node_reader = NodeReader { reader, host, setup, rendered: &rendered, starts: &starts, edits: &edits };
    for server in &rendered.property_files {
        let (node, properties) = node_reader.read_node(server);
        machines.nodes.push((node, Some(properties)));
        machines
            .units
            .extend(units.extract_if(.., |unit| server.is_started_by(&reader.script(*unit).server_starts())));
    }
    machines
}

/// Makes the nodes that run on one host without a container.
struct NodeReader<'h, 'a> {
    reader: &'h Reader<'a>,
    host: &'h Arc<Host>,
    setup: &'h HostSetup,
    rendered: &'h RenderedHost<'h>,
    /// The calls of `kafka-server-start` on the host.
    starts: &'h [ServerStart],
    edits: &'h [ScriptEdit],
}

impl NodeReader<'_, '_> {
    /// Returns the node for a property file, with what the host's tasks, scripts and units add to it.
    fn read_node(&self, server: &RenderedServerFile<'_>) -> (Node, Arc<Properties>) {
        let (mut node, properties) =
            node_from_properties(self.reader, self.host, self.name_on_host(server), &server.text);
        node.mark_edited_unknown(&PossibleEdits::for_path(&server.file.path, self.edits));

        let node_starts =
            Vec::from_iter(self.starts.iter().filter(|start| server.has_path(start.config.as_ref())));
        server_starts::apply_to_node(&mut node, &node_starts);
        if let [only_start] = self.starts
            && self.has_single_node()
        {
            node.config_path_mismatch =
                units::mismatched_start_path(self.setup, server.file, only_start).map(Box::new);
        }

        node.jaas = self.jaas_file(server).map(Box::new);
        self.add_format_commands(&mut node, server);
        if let Some(evidence) = self.setup.release_hints.iter().find_map(release_evidence)
            && self.reader.options_of_node(&node).kafka_version.is_none()
        {
            node.add_release_evidence(evidence);
        }
        (node, properties)
    }

    fn has_single_node(&self) -> bool {
        self.rendered.property_files.len() == 1
    }

    /// Returns what tells a node from the others on its host: the stem of its file, or else the name of that file's folder.
    fn name_on_host<'s>(&self, server: &'s RenderedServerFile<'_>) -> Option<&'s str> {
        if self.has_single_node() {
            return None;
        }
        let stem = path::file_name(&server.file.path).trim_end_matches(".properties");
        let names = self.rendered.property_files.iter().map(|other| path::file_name(&other.file.path));
        let is_unique = names.filter(|name| name.starts_with(stem)).count() == 1;
        Some(if is_unique { stem } else { path::file_name(path::parent(&server.file.path)) })
    }

    /// Returns the JAAS file with which a unit or a script starts the node.
    fn jaas_file(&self, server: &RenderedServerFile<'_>) -> Option<JaasFile> {
        let start_script =
            self.rendered.all_scripts().find(|script| server.is_started_by(&script.server_starts()));
        let jaas_files = self.rendered.jaas_files.as_slice();
        let file = match (start_script.and_then(command_kinds::server_jaas_path), jaas_files) {
            (Some(path), _) => jaas_files.iter().find(|jaas| jaas.file.path == path)?,
            // A comparison of two revisions assumes that an env file, or the unit of a package, names the only JAAS file.
            (None, [only])
                if self.reader.options.is_compared
                    && start_script.is_none_or(server_starts::sources_another_file) =>
            {
                only
            }
            (None, _) => return None,
        };
        JaasFile::parse_rendered(file.text.clone())
    }

    /// Adds the `kafka-storage format` command of the node. Of several, it is unknown which runs, so only a cluster id is taken.
    fn add_format_commands(&self, node: &mut Node, server: &RenderedServerFile<'_>) {
        let mut formats = Vec::new();
        for script in self.rendered.likely_scripts() {
            for mut format in script.script.format_calls() {
                if !self.has_single_node() && !server.has_path(format.config.as_ref()) {
                    continue;
                }
                // `creates` or `when` is assumed to keep the task from formatting a node twice.
                format.mentions_meta_properties |=
                    script.certainty < TaskCertainty::Always || format.ignore_formatted.is_none();
                formats.push(format);
            }
        }
        node.cluster_ids.extend(formats.iter().find_map(command_kinds::cluster_id));
        node.format_calls = if formats.len() == 1 { formats } else { Vec::new() };
    }
}

/// Returns the node that the `text` of a rendered property file describes. `name_on_host` tells it from other nodes on the host.
///
/// Lines with an unknown key are dropped, and make the settings incomplete.
pub(super) fn node_from_properties(
    reader: &Reader<'_>,
    host: &Arc<Host>,
    name_on_host: Option<&str>,
    text: &Text,
) -> (Node, Arc<Properties>) {
    let mut parsed = properties::parse_text(text.slice());
    let first_unknown_key =
        parsed.properties.iter().find(|line| line.key.known_str().is_none()).map(|line| line.key.span());
    parsed.properties.retain(|line| line.key.known_str().is_some());

    // `place_on_host` replaces the empty name and folder.
    let (name, folder, is_used_verbatim) = ("", "", false);
    let versions = reader.options_of_file(text.file()).default_versions();
    let mut node = standalone::build_node(text.file(), name, folder, &parsed, versions, is_used_verbatim);
    node.settings_gap = first_unknown_key.map(unknown_lines_gap).or(node.settings_gap);
    (standalone::place_on_host(reader, node, host, name_on_host), Arc::new(parsed))
}

/// Returns the release in a text such as `3.9.1` or `kafka_2.13-3.9.1.tgz`, unless it is older than all that kraftlint knows.
fn release_evidence(text: &TracedText) -> Option<ReleaseEvidence> {
    let (range, named) = match mention::find_releases(text.as_str()).pop() {
        Some(in_archive) => (in_archive.range, in_archive.named),
        None => (0..text.as_str().len(), NamedReleases::parse(text.known()?)?),
    };
    if named.is_before_catalog {
        return None;
    }

    // For `kafka_2.13-{{ kafka_version }}.tgz`, point at the value of the variable.
    let words = text.slice(range);
    let span = words.source_places().filter(|source| *source != text.place()).last().unwrap_or(text.place());
    Some(ReleaseEvidence {
        kind: ReleaseEvidenceKind::Path,
        text: words.as_str().to_owned(),
        span: Some(span),
        named,
    })
}
