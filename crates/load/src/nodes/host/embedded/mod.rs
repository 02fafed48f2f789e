//! Adds a node for each server property file that is embedded in another file: in a script's here-document, in cloud-init's
//! `write_files`, in a Kubernetes ConfigMap or in an Ansible task.

pub(super) mod config_maps;
mod edits;
mod pieces;
mod texts;

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::platform::kubernetes::objects::KubernetesObjects;
use crate::shared::prelude::*;
use crate::shared::properties::{owner, standalone, template};
use edits::SurroundingCommands;
use kraftlint_knowledge::script::HereDocument;
use kraftlint_model::PropertyFile;
use kraftlint_reading::jinja::{self, TemplateSyntax};
use kraftlint_reading::properties;
use pieces::{JoinedPieces, SettingsPiece};
use texts::{EmbeddedTexts, SERVER_KEYS};

/// Adds the nodes whose settings are embedded in the scripts and YAML files among `candidates`.
pub(super) fn add_nodes(
    reader: &mut Reader<'_>,
    model: &mut Model,
    candidates: &[(Candidate, FileId)],
    objects: &KubernetesObjects,
) {
    let deployment_files = model.non_kubernetes_files();
    let mut claimed = ClaimedTexts::new(model);
    for (candidate, file) in candidates {
        let file = *file;
        if deployment_files.contains(&file)
            || objects.is_excluded(file)
            || !reader.mentions(file, &SERVER_KEYS)
        {
            continue;
        }
        let Some(EmbeddedTexts { documents, scripts, incomplete }) =
            texts::extract(reader, candidate.role, file, objects)
        else {
            continue;
        };

        let outer = OuterFile { candidate, file, commands: SurroundingCommands::new(&scripts), incomplete };
        let pieces = outer.unclaimed_pieces(reader, model, documents, &mut claimed);
        outer.add_nodes(reader, model, pieces::group_by_file(pieces));
    }
}

/// The embedded texts that already belong to a node, and so must not define another.
struct ClaimedTexts {
    /// The texts that a node mounts although its image does not read them.
    ignored_by_images: HashSet<Span>,
    /// The node of each setting, by the span of the setting's name. Built on first use.
    nodes_by_setting: Option<BTreeMap<Span, NodeRef>>,
}

impl ClaimedTexts {
    fn new(model: &Model) -> ClaimedTexts {
        let mut ignored_by_images = HashSet::default();
        for mount in model.nodes.iter().filter_map(|node| model.ignored_properties_mount(node)) {
            if let MountSource::Content(text) = &mount.source {
                ignored_by_images.insert(text.span());
            }
        }
        ClaimedTexts { ignored_by_images, nodes_by_setting: None }
    }

    /// Returns the node that has a setting within `text`, because it mounts the text or a command writes the text to its file.
    fn node_with_setting_in(&mut self, model: &Model, text: Span) -> Option<NodeRef> {
        let nodes_by_setting = self.nodes_by_setting.get_or_insert_with(|| {
            model
                .nodes
                .iter()
                .flat_map(|node| node.settings.iter().map(|setting| (setting.name.span(), node.node_ref)))
                .collect()
        });
        // Spans are ordered by position, so this finds the first setting that begins at or after the start of `text`.
        let text_start = Span { end: text.start, ..text };
        let (setting, node) = nodes_by_setting.range(text_start..).next()?;
        let setting_start = Span { end: setting.start, ..*setting };
        text.contains(setting_start).then_some(*node)
    }
}

/// A script or YAML file that may have property files embedded in it.
struct OuterFile<'c> {
    candidate: &'c Candidate,
    file: FileId,
    commands: SurroundingCommands,
    /// Why every node of this file may get further settings.
    incomplete: Option<InputGap>,
}

impl OuterFile<'_> {
    /// Parses `documents`, and returns those with server settings that belong to no node yet.
    ///
    /// A document of an existing node outside a container is added to the model as a property file of that node.
    fn unclaimed_pieces(
        &self,
        reader: &mut Reader<'_>,
        model: &mut Model,
        documents: Vec<HereDocument>,
        claimed: &mut ClaimedTexts,
    ) -> Vec<SettingsPiece> {
        let mut unclaimed = Vec::new();
        for document in documents {
            let Some(piece) = self.parse_server_settings(document) else { continue };

            let span = piece.document.text.span();
            if claimed.ignored_by_images.contains(&span) {
                reader.log.note(&self.candidate.path, true, "in a container whose image does not read it");
                continue;
            }
            let Some(node) = claimed.node_with_setting_in(model, span) else {
                unclaimed.push(piece);
                continue;
            };
            // The node exists already, but the lines of the text still have to be checked.
            if model.node(node).is_some_and(|node| node.process.is_none()) {
                model.property_files.push(PropertyFile::of_node(self.file, Arc::new(piece.parsed), node));
            }
        }
        unclaimed
    }

    /// Parses `document`. Returns `None` if it does not configure a server.
    fn parse_server_settings(&self, document: HereDocument) -> Option<SettingsPiece> {
        let text = &document.text;
        // A temporary file that is only passed to `kafka-storage format` has just the settings that this tool needs.
        let is_only_for_formatting = self.commands.only_formats && document.command.contains("/tmp/");
        if is_manifest(text.as_str()) || is_only_for_formatting {
            return None;
        }

        let (parsed, has_all_keys) = if jinja::is_terraform_template(&self.candidate.path) {
            template::unconditional_properties(text, TemplateSyntax::Terraform)
        } else {
            (properties::parse_text(text.slice()), true)
        };
        owner::is_server(&parsed).then_some(SettingsPiece { document, parsed, has_all_keys })
    }

    /// Adds a node for each of `files`. The nodes of `setup.sh` are named `setup`, `setup-2` and so on.
    fn add_nodes(&self, reader: &mut Reader<'_>, model: &mut Model, files: Vec<JoinedPieces>) {
        if files.is_empty() {
            return;
        }

        let file_name = reader.names.name_for_file(reader.sources.name(self.file));
        let base_name = by_name::without_sh_extension(&file_name);
        for (index, pieces) in files.into_iter().enumerate() {
            let name = if index == 0 { base_name.to_owned() } else { format!("{base_name}-{}", index + 1) };
            let node = model.add_node(self.build_node(reader, &name, &pieces));
            for parsed in std::iter::once(pieces.first.parsed).chain(pieces.appended) {
                reader.log.comments.extend(&parsed.comments);
                model.property_files.push(PropertyFile::of_node(self.file, Arc::new(parsed), node));
            }
        }
        reader.log.note(&self.candidate.path, true, "server properties inside");
    }

    fn build_node(&self, reader: &Reader<'_>, name: &str, pieces: &JoinedPieces) -> Node {
        let SettingsPiece { document, parsed, .. } = &pieces.first;
        let folder = path::parent(reader.sources.name(self.file));
        let versions = reader.options_of_file(self.file).default_versions();
        let mut node = standalone::build_node(self.file, name, folder, parsed, versions, false);
        if node.settings_gap.is_none() {
            node.settings_gap =
                self.incomplete.clone().or_else(|| partial_text_gap(&pieces.first, node.anchor));
        }

        pieces::append(&mut node, &pieces.appended);
        self.commands.apply(&mut node, &document.text);

        if self.candidate.role == Role::Script {
            node.settings_gap = node.settings_gap.take().or_else(|| unknown_key_gap(parsed));
            node.is_written_by_script = true;
        }
        node
    }
}

/// Returns `true` for a Compose file or a Kubernetes manifest. Both also parse as properties, and may contain real ones.
fn is_manifest(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("services:") || line.starts_with("apiVersion:"))
}

/// Returns a gap at `anchor` if `piece` is appended to an unknown file, or is a template that may expand to further keys.
fn partial_text_gap(piece: &SettingsPiece, anchor: Span) -> Option<InputGap> {
    if piece.document.is_appended {
        let why = "this command appends settings to a file whose other lines kraftlint cannot see";
        return Some(InputGap::new(anchor, GapCause::PartialFile, why));
    }
    (!piece.has_all_keys).then(|| InputGap::unfilled_template(anchor))
}

/// Returns a gap for the first line whose key is unknown, such as `$EXTRA_SETTINGS`.
fn unknown_key_gap(parsed: &Properties) -> Option<InputGap> {
    let line = parsed.properties.iter().find(|property| property.key.known_str().is_none())?;
    Some(InputGap::new(line.key.span(), GapCause::Placeholder, "this line may expand to any settings"))
}
