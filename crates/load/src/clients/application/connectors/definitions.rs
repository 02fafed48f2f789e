//! Reads connector definitions: JSON objects with a `connector.class`, in a JSON file or embedded in a shell script.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::provider;
use kraftlint_knowledge::script::{ConnectorJsonShape, ScriptEdit};
use kraftlint_model::Connector;
use kraftlint_reading::json_object::JsonObject;

pub(super) const CLASS_KEY: &str = "connector.class";

/// A JSON file or shell script that mentions [`CLASS_KEY`].
pub(super) struct ConnectorFile {
    pub(super) id: FileId,
    /// The text of the file, with its comments blanked out.
    pub(super) code: Text,
    pub(super) is_json: bool,
}

impl ConnectorFile {
    /// Returns the connectors in the file. Values that one of the `edits` may change or add are holes.
    pub(super) fn connectors(&self, edits: &[&ScriptEdit], worker: Option<ProcessRef>) -> Vec<Connector> {
        let json_shape = if self.is_json { ConnectorJsonShape::from_json(self.code.as_str()) } else { None };

        let mut connectors = Vec::new();
        for (key, class) in string_members(&self.code, CLASS_KEY) {
            let Some(mut settings) = self.object_with_class(&key, &class) else { continue };

            let mut providers = Vec::new();
            for (key, value) in &mut settings.members {
                let written = self.code.slice().range(value.span().range());
                if edits.iter().any(|edit| edit.may_change(key.as_str(), written.as_str())) {
                    *value = Text::hole(value.span());
                } else if self.is_json {
                    // In a script, `${file:…}` may be expanded by the shell rather than by a configuration provider.
                    providers.extend(
                        provider::references(written).map(|(name, _)| (key.clone(), name.to_owned())),
                    );
                }
            }

            for key in edits.iter().flat_map(|edit| added_keys(edit)) {
                if settings.get(key.as_str()).is_none() {
                    settings.members.push((key.to_text(), Text::hole(key.span())));
                }
            }
            connectors.push(Connector { class, settings, worker, providers, json_shape });
        }
        connectors
    }

    /// Returns the JSON object that has the member `key: class`.
    fn object_with_class(&self, key: &Text, class: &Text) -> Option<JsonObject> {
        let object =
            JsonObject::parse_enclosing(self.code.file(), self.code.as_str(), key.span().range().start)?;
        // The nearest braces may belong to something else, such as a shell function.
        let has_member = object.get(CLASS_KEY)?.span() == class.span();
        has_member.then_some(object)
    }
}

/// Returns the keys that a command may add, such as `value.converter` for `jq '.config["value.converter"] = $class'`.
fn added_keys(edit: &ScriptEdit) -> impl Iterator<Item = Slice<'_>> {
    // Between double quotes, every second piece is a string. A connector's key has only lower-case letters and dots.
    let quoted_strings = edit.words.iter().flat_map(|word| word.slice().split(b'"').skip(1).step_by(2));
    quoted_strings.filter(|key| {
        key.as_str().contains('.')
            && key.as_str().bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'.')
    })
}

/// Returns the key and value of each JSON member `"key": "value"` whose key ends with `key_suffix`. The quotes may be escaped, as
/// they are in a double-quoted shell string.
pub(super) fn string_members(code: &Text, key_suffix: &'static str) -> impl Iterator<Item = (Text, Text)> {
    let suffixes = code.as_str().match_indices(key_suffix);
    suffixes.filter_map(|(start, suffix)| string_member(code, start + suffix.len()))
}

/// Returns the key and value of the member whose key ends at the byte `key_end`.
fn string_member(code: &Text, key_end: usize) -> Option<(Text, Text)> {
    let (through_key, after_key) = code.as_str().split_at_checked(key_end)?;
    let is_key_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-');
    let key_start = through_key.trim_end_matches(is_key_char).len();

    let after_colon = after_key.trim_start_matches(['"', '\\', ' ']).strip_prefix(':')?;
    let from_value = after_colon.trim_start().trim_start_matches('\\').strip_prefix('"')?;
    let value_start = code.as_str().len() - from_value.len();
    let value_end = value_start + from_value.find(['"', '\\', '\n'])?;

    Some((
        code.slice().range(key_start..key_end).to_text(),
        code.slice().range(value_start..value_end).to_text(),
    ))
}
