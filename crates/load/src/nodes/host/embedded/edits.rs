//! Applies the commands around an embedded property file, such as `sed -i` or a start with `--override`, to the file's node.

use super::texts::SERVER_KEYS;
use crate::shared::prelude::*;
use crate::shared::shell::server_starts;
use kraftlint_knowledge::script::{AffectedSettings, PossibleEdits, ScriptEdit, ServerStart};
use kraftlint_reading::properties;

/// The commands that may affect the property files embedded in a script or a YAML file.
pub(super) struct SurroundingCommands {
    edits: Vec<ScriptEdit>,
    starts_with_overrides: Vec<ServerStart>,
    /// Whether a script formats storage without starting a server, and no command copies a file.
    pub(super) only_formats: bool,
}

impl SurroundingCommands {
    pub(super) fn new(scripts: &[Script]) -> SurroundingCommands {
        let edits = scripts.iter().flat_map(Script::possible_edits).collect();
        let starts = scripts.iter().flat_map(Script::server_starts);
        let starts_with_overrides = starts.filter(|start| !start.overrides.is_empty()).collect();
        let only_formats = !scripts.iter().flat_map(|script| &script.commands).any(copies_file)
            && scripts
                .iter()
                .any(|script| !script.format_calls().is_empty() && script.server_starts().is_empty());
        SurroundingCommands { edits, starts_with_overrides, only_formats }
    }

    /// Applies the commands to `node`, whose settings are in `document`. Settings that an edit may change become unknown.
    ///
    /// If a command writes `document` to a file, the `--override` arguments of the starts with that file are applied too.
    pub(super) fn apply(&self, node: &mut Node, document: &Text) {
        let mut edits = self.edits.iter().enumerate();
        let Some((index, write)) = edits.find(|(_, edit)| writes_document(edit, document)) else {
            apply_to_unknown_path(node, &self.edits);
            return;
        };
        // An edit that writes another server configuration defines a separate node.
        node.mark_edited_unknown(&PossibleEdits::after(&self.edits, index, writes_server_config));

        let is_written_file = |path: &Text| script::may_be_same(path.as_str(), write.file.as_str());
        let starts =
            self.starts_with_overrides.iter().filter(|start| start.config.iter().any(is_written_file));
        server_starts::apply_to_node(node, &Vec::from_iter(starts));
    }
}

/// Marks the settings of `node` as unknown that `edits` may change, when the path of the node's file is not known.
pub(super) fn apply_to_unknown_path(node: &mut Node, edits: &[ScriptEdit]) {
    let server_edits = edits.iter().filter(|edit| may_change_server_config(edit));
    node.mark_edited_unknown(&PossibleEdits::for_path("*.properties", server_edits));
}

/// Returns `true` if `command` copies or moves a file, as in `sudo cp` or `docker cp`.
fn copies_file(command: &Command) -> bool {
    let is_copier = |word: &str| matches!(path::file_name(word), "cp" | "scp" | "mv" | "install");
    !matches!(command.program(), "echo" | "printf") && command.texts().any(is_copier)
}

/// Returns `true` if `edit` is the command that writes the here-document `document`.
fn writes_document(edit: &ScriptEdit, document: &Text) -> bool {
    let has_document_text = match &edit.affected_settings {
        AffectedSettings::Lines(text) => text.place().contains(document.slice().range(0..1).span()),
        _ => false,
    };
    // The place of a document with variables is its opening line, such as `cat > $FILE <<EOF`, which names the written file.
    let is_on_opening_line =
        document.place().contains(edit.file.place()) && !document.place().contains(document.span());
    edit.certainly_writes && (has_document_text || is_on_opening_line)
}

/// Returns `true` if `edit` overwrites its file with the configuration of a server.
fn writes_server_config(edit: &ScriptEdit) -> bool {
    let Some(content) = edit.content() else { return false };
    let parsed = properties::parse_text(content.slice());
    parsed.properties.iter().any(|property| SERVER_KEYS.contains(&property.key.as_str()))
}

/// Returns `true` if `edit` runs `sed` on any property file, or appends to one with a name such as `broker.properties`.
fn may_change_server_config(edit: &ScriptEdit) -> bool {
    let name = path::file_name(edit.file.as_str());
    name.ends_with(".properties")
        && (edit.is_sed() || (edit.appends && contains_any(name, &["server", "broker", "controller"])))
}
