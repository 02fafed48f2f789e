//! Adds the nodes of install scripts, which write or edit a property file and then format storage and start Kafka with it.

use super::install_configs::{self, InstalledConfig};
use super::installed_sample;
use crate::shared::prelude::*;
use crate::shared::properties::{edited, owner, standalone};
use crate::shared::shell::{command_kinds, server_starts};
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_knowledge::script::{FormatCall, PossibleEdits, ScriptEdit, ShellOptions, SimulatedDisk};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::text::HOLE;

/// Adds the nodes that the script in `text` sets up, and returns `true` if there are any.
///
/// Adds nothing if one of their files is unknown, or if the same nodes are found without simulating the script.
pub(super) fn add_nodes(reader: &mut Reader<'_>, model: &mut Model, text: &Text) -> bool {
    let script =
        ShellOptions { unrolls: true, ..ShellOptions::default() }.words(text.slice()).without_messages();
    let formats = script.format_calls();
    let Some(sample_span) = first_config_span(&script, &formats) else { return false };

    let installer = Installer::new(reader, model, text, script, sample_span);
    let Some(configs) = installer.simulate(reader, formats) else { return false };

    let mut parsed_configs = Vec::new();
    for config in &configs {
        let Some(parsed) = edited::parse_if_keys_known(&config.file.text).filter(owner::is_server) else {
            return false;
        };
        parsed_configs.push(parsed);
    }
    if !installer.creates_new_files(&configs)
        || configs.iter().any(|config| installer.is_checked_in(reader, model, config))
    {
        return false;
    }

    let script_name = reader.names.name_for_file(reader.sources.name(text.file()));
    let base_name = by_name::without_sh_extension(&script_name);
    let mut used_sources = HashSet::default();
    for (index, (config, parsed)) in configs.into_iter().zip(parsed_configs).enumerate() {
        let mut sources = source_files(&config.file.text);
        // If several nodes are made from one file, only the first replaces the node of that file.
        sources.retain(|source| *source != text.file() && used_sources.insert(*source));

        let name = if index == 0 { base_name.to_owned() } else { format!("{base_name}-{}", index + 1) };
        let node = installer.build_node(reader, &name, config, &parsed);
        add_in_place_of_sources(model, node, &sources);
    }
    true
}

/// Returns the span of the first config path in a start command, or else in a format command.
fn first_config_span(script: &Script, formats: &[FormatCall]) -> Option<Span> {
    let started = script.server_starts().into_iter().find_map(|start| start.config);
    let config = started.as_ref().or_else(|| formats.iter().find_map(|format| format.config.as_ref()))?;
    Some(config.place())
}

/// A script that may set up nodes.
struct Installer<'t> {
    text: &'t Text,
    script: Script,
    folder: String,
    /// Where the settings of Kafka's sample file are reported, since that file is not among the checked files.
    sample_span: Span,
    /// The Kafka release whose archive the script unpacks.
    unpacked_release: Option<VersionSet>,
    /// The releases of the already installed Kafka whose sample file the script edits. Only set if it unpacks none.
    installed_release: Option<VersionSet>,
}

impl<'t> Installer<'t> {
    fn new(
        reader: &Reader<'_>,
        model: &Model,
        text: &'t Text,
        script: Script,
        sample_span: Span,
    ) -> Installer<'t> {
        let file = text.file();
        let code = reader.code(file);
        let unpacked_release = edited::unpacked_release(code.as_str().lines())
            .map(|unpacked| reader.options_of_file(file).kafka_version.unwrap_or(unpacked));
        let installed_release = match unpacked_release {
            Some(_) => None,
            None => installed_sample::releases(reader, model, &script, file),
        };
        let folder = path::parent(reader.sources.name(file)).to_owned();
        Installer { text, script, folder, sample_span, unpacked_release, installed_release }
    }

    /// Runs the script on a simulated disk, and returns the property files of its nodes. On failure, logs the reason if it is known.
    fn simulate(&self, reader: &mut Reader<'_>, formats: Vec<FormatCall>) -> Option<Vec<InstalledConfig>> {
        let mut disk = SimulatedDisk::new(&[]);
        let mut original = |path: &str| self.original_content(reader, path);
        let configs = install_configs::simulate(&self.script, formats, &mut disk, &mut original);
        if configs.is_none() {
            reader.log.left_out.extend(script::size_limit_gap(&disk));
            let gap = self.unpacked_release.and_then(|release| unanalysed_sample_gap(&self.script, release));
            reader.log.problems.extend(gap.map(ComposeProblem::UnreadInput));
        }
        configs
    }

    /// Returns the content of `path` before the script runs: that of a file next to the script, or else of Kafka's sample file.
    fn original_content(&self, reader: &mut Reader<'_>, path: &str) -> Option<Text> {
        let relative_path = match path.strip_prefix(HOLE) {
            // An unknown folder is assumed to be the script's, as in `$(dirname "$0")/server.properties`.
            Some(rest) => rest.strip_prefix('/'),
            None => Some(path),
        };
        if let Some(relative_path) = relative_path
            && !relative_path.starts_with('/')
            && edited::may_be_server_config_source(relative_path)
            && let Some(text) = reader.read_text(&path::join(&self.folder, relative_path))
        {
            return Some(text);
        }
        edited::sample_text(path, self.unpacked_release.or(self.installed_release)?, self.sample_span)
    }

    /// Returns `true` unless each of `configs` is an unchanged copy of a separate text that is also found without this script.
    fn creates_new_files(&self, configs: &[InstalledConfig]) -> bool {
        let origins: HashSet<Span> = configs.iter().map(|config| config.file.text.place()).collect();
        // Several copies of one text are several nodes, but the text alone only gives one.
        if origins.len() < configs.len() {
            return true;
        }

        // The `embedded` module finds the here-documents of the script itself, but not those in `bash -c '…'`.
        let is_nested_here_document = |text: &Text| {
            text.file() == self.text.file() && script::here_documents_in(self.text.slice()).is_empty()
        };
        configs.iter().any(|InstalledConfig { file, .. }| {
            file.is_edited || file.text.place() == self.sample_span || is_nested_here_document(&file.text)
        })
    }

    /// Returns `true` if the file that the script generates is already in the repository, and defines a node there.
    fn is_checked_in(&self, reader: &Reader<'_>, model: &Model, config: &InstalledConfig) -> bool {
        let Some(file) = reader.sources.find(&path::join(&self.folder, &config.path)) else { return false };
        file != config.file.text.file() && node_of_property_file(model, file).is_some()
    }

    /// Builds the node for `config`, whose content is `parsed`, with the overrides of its start command and its format commands.
    fn build_node(
        &self,
        reader: &Reader<'_>,
        name: &str,
        config: InstalledConfig,
        parsed: &Properties,
    ) -> Node {
        let file = self.text.file();
        let versions = reader.options_of_file(file).default_versions();
        let mut node = standalone::build_node(file, name, &self.folder, parsed, versions, false);
        edited::apply_properties(&mut node, parsed, self.sample_span, placeholder::replace_with_holes);
        if self.installed_release.is_some() {
            installed_sample::remove_sample_settings(&mut node);
        }
        server_starts::apply_to_node(&mut node, &Vec::from_iter(&config.start));
        node.is_written_by_script = true;
        node.cluster_ids.extend(config.formats.iter().filter_map(command_kinds::cluster_id));

        // A command that names the formatted directory may move it, or create a link to it.
        let is_formatted_once = config.formats.len() == 1;
        node.formatted_dirs = config
            .formatted_dirs
            .filter(|dirs| is_formatted_once && !self.has_word_starting_with(dirs.as_str()));
        node.format_calls = config.formats;
        node
    }

    fn has_word_starting_with(&self, prefix: &str) -> bool {
        let mut words = self.script.commands.iter().flat_map(|command| &command.words);
        words.any(|word| word.text.as_str().starts_with(prefix))
    }
}

/// Returns a gap if `script` starts Kafka with the sample file of `release`, after edits that could not be simulated.
fn unanalysed_sample_gap(script: &Script, release: VersionSet) -> Option<InputGap> {
    let config = script.server_starts().into_iter().find_map(|start| start.config)?;
    edited::sample_text(config.as_str(), release, config.span())?;

    let edits = script.possible_edits();
    let may_be_edited = PossibleEdits::for_path(config.as_str(), &edits).reason().is_some();
    if !may_be_edited || edits.iter().any(|edit| overwrites(edit, config.as_str())) {
        return None;
    }
    Some(InputGap::new(
        config.place(),
        GapCause::StartScript,
        "the commands that may change this file before Kafka starts could not all be analysed",
    ))
}

/// Returns `true` if `edit` may replace the file at `path` with known lines or with a copy of another property file.
fn overwrites(edit: &ScriptEdit, path: &str) -> bool {
    let copies_property_file =
        !edit.changes_content && edit.source.iter().any(|source| source.as_str().ends_with(".properties"));
    (edit.content().is_some() || copies_property_file) && script::may_be_same(edit.file.as_str(), path)
}

/// Returns the files that `text` was assembled from, possibly with duplicates.
fn source_files(text: &Text) -> Vec<FileId> {
    let mut files: Vec<FileId> = text.slice().spans().iter().map(|span| span.file).collect();
    // After many edits, no byte of the original file may be left.
    files.push(text.file());
    files
}

/// Returns the node outside a container that `file` alone defines.
fn node_of_property_file(model: &Model, file: FileId) -> Option<NodeRef> {
    model
        .nodes
        .iter()
        .find(|node| node.process.is_none() && node.anchor.file == file && node.files == [file])
        .map(|node| node.node_ref)
}

/// Adds `node`, whose file is assembled from `sources`.
///
/// The sources never run unchanged, so `node` replaces the first of their nodes, and the others lose their settings.
fn add_in_place_of_sources(model: &mut Model, node: Node, sources: &[FileId]) {
    let source_nodes: Vec<NodeRef> =
        sources.iter().filter_map(|file| node_of_property_file(model, *file)).collect();
    let Some((first, merged)) = source_nodes.split_first() else {
        model.add_node(node);
        return;
    };

    for part in model.nodes.iter_mut().filter(|part| merged.contains(&part.node_ref)) {
        part.settings_gap =
            Some(InputGap::new(part.anchor, GapCause::PartialFile, "its lines are added to another file"));
        part.replace_settings(KafkaSettings::default());
    }
    if let Some(old) = model.nodes.get_mut(*first) {
        *old = Node {
            node_ref: old.node_ref,
            anchor: old.anchor,
            name: old.name.clone(),
            files: old.files.clone(),
            folder: old.folder.clone(),
            numbering: old.numbering.take(),
            ..node
        };
    }
}
