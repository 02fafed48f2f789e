//! Finds the commands, such as `sed` and `jq`, with which a script may change a connector's JSON before sending it to the worker.

use std::cell::OnceCell;

use crate::shared::prelude::*;
use kraftlint_knowledge::script::ScriptEdit;
use kraftlint_model::ScriptFile;

/// The editing commands of all scripts, which are collected on first use.
pub(super) struct ScriptEditIndex<'m> {
    model: &'m Model,
    edits_by_script: OnceCell<Vec<(&'m ScriptFile, Vec<ScriptEdit>)>>,
}

impl<'m> ScriptEditIndex<'m> {
    pub(super) fn new(model: &'m Model) -> Self {
        Self { model, edits_by_script: OnceCell::new() }
    }

    /// Returns the editing commands of all scripts that may send the connectors in `file`.
    pub(super) fn edits_for(&self, reader: &Reader<'_>, file: FileId) -> Vec<&ScriptEdit> {
        let edits_by_script = self.edits_by_script.get_or_init(|| {
            self.model.scripts.iter().map(|script| (script, editing_commands(&script.actions))).collect()
        });
        edits_by_script
            .iter()
            .filter(|(script, edits)| !edits.is_empty() && may_send_file(reader, self.model, script, file))
            .flat_map(|(_, edits)| edits)
            .collect()
    }
}

fn editing_commands(script: &Script) -> Vec<ScriptEdit> {
    let mut edits = Vec::new();
    for command in &script.commands {
        if matches!(command.program(), "sed" | "jq" | "yq" | "perl" | "awk") {
            let words = command.words.iter().map(|word| word.text.clone()).collect();
            edits.push(ScriptEdit::new(Text::hole(command.span), words));
        }
    }
    edits
}

/// Returns `true` if `script` is `file` itself, or may read `file`.
fn may_send_file(reader: &Reader<'_>, model: &Model, script: &ScriptFile, file: FileId) -> bool {
    if script.file == file {
        return true;
    }

    let file_path = reader.sources.name(file);
    let setup_folder = model.setup(reader.sources.name(script.file));
    if !setup_folder.is_empty() && !path::is_below(file_path, setup_folder) {
        return false;
    }

    // `*.json` and `"$name.json"` may stand for any JSON file.
    let mut words = script.actions.commands.iter().flat_map(|command| &command.words).map(|word| &word.text);
    script.actions.mentions_any(&[path::file_name(file_path), "*.json"])
        || words.any(|word| word.known_str().is_none() && word.as_str().ends_with(".json"))
}
