//! YAML as Ansible reads it. Secrets become holes right here, so nothing that follows can print them.

use crate::shared::prelude::*;
use kraftlint_knowledge::schema;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem, YamlStyle};

/// Anything that is nested deeper is unknown.
const MAX_DEPTH: usize = 32;

/// The contents of a file; unknown if it is encrypted or not valid.
pub(super) fn read(reader: &mut Reader<'_>, file: FileId) -> JinjaValue {
    if reader.sources.file(file).bytes().starts_with(b"$ANSIBLE_VAULT") {
        return JinjaValue::Unknown;
    }
    let tree = reader.yaml(file);
    if tree.problems().iter().any(|problem| matches!(problem, YamlProblem::Syntax { .. })) {
        return JinjaValue::Unknown;
    }
    let is_secret = is_vault(reader.sources.name(file));
    let mut decoder = Decoder { tree: &tree, sources: &mut reader.sources };
    tree.documents().first().map_or(JinjaValue::Null, |root| decoder.value(*root, is_secret, 0))
}

/// Does the name of a file of variables say that it only has secrets?
pub(super) fn is_vault(file: &str) -> bool {
    let words = || path::file_name(file).split(['.', '-', '_']);
    words().any(|word| matches!(word, "vault" | "secret" | "secrets" | "passwords"))
        && !matches!(path::file_name(path::parent(file)), "tasks" | "playbooks")
}

/// The same for the name of a variable or a key.
pub(super) fn is_secret(name: &str) -> bool {
    name.starts_with("vault_") || is_secret_key(name)
}

/// What stands for a secret. Templates only refer to one, and a switch is none.
pub(super) fn concealed(value: JinjaValue, sources: &mut Sources) -> JinjaValue {
    match (&value, value.place()) {
        (JinjaValue::Text(text), _) if text.as_str().is_empty() => value,
        (JinjaValue::Text(_) | JinjaValue::Integer(..) | JinjaValue::Float(..), Some(place)) => {
            sources.hide(place);
            TracedText::hole(place).into()
        }
        _ => value,
    }
}

struct Decoder<'d> {
    tree: &'d YamlTree,
    sources: &'d mut Sources,
}

impl Decoder<'_> {
    fn value(&mut self, node: NodeId, is_in_secret: bool, depth: usize) -> JinjaValue {
        if depth >= MAX_DEPTH {
            return JinjaValue::Unknown;
        }

        let tree = self.tree;
        let Some(node) = tree.resolve(node) else { return JinjaValue::Unknown };
        match tree.kind(node) {
            YamlKind::Sequence(items) => {
                JinjaValue::list(items.iter().map(|item| self.value(*item, is_in_secret, depth + 1)))
            }
            YamlKind::Mapping(_) => JinjaValue::map(tree.entries(node).into_iter().map(|entry| {
                let key = tree.text(entry.key).map_or(JinjaValue::Unknown, |key| match plain(&key) {
                    Some(number @ JinjaValue::Integer(..))
                        if tree.style(entry.key) == Some(YamlStyle::Plain) =>
                    {
                        number
                    }
                    _ => JinjaValue::string(key.as_str(), key.span()),
                });
                // Hosts and groups may have any name.
                let is_list_of_hosts = tree.get(entry.value, "hosts").is_some();
                let is_secret = is_in_secret || is_secret(key.source()) && !is_list_of_hosts;
                (key, self.value(entry.value, is_secret, depth + 1))
            })),
            _ => {
                let Some(text) = tree.text(node) else { return JinjaValue::Unknown };
                let tag = tree.tag(node).map(|(tag, _)| tag);
                let value = match tag {
                    Some("!unsafe" | "!vault") => JinjaValue::string(text.as_str(), text.span()),
                    None if tree.style(node) == Some(YamlStyle::Plain) => {
                        plain(&text).unwrap_or_else(|| JinjaValue::written(text))
                    }
                    None | Some("!!str") => JinjaValue::written(text),
                    Some(_) => JinjaValue::Unknown,
                };
                if is_in_secret || tag == Some("!vault") { concealed(value, self.sources) } else { value }
            }
        }
    }
}

/// The value of an unquoted scalar in YAML 1.1, or `None` if it is a string.
fn plain(text: &Text) -> Option<JinjaValue> {
    let (word, place) = (text.as_str(), text.span());
    if matches!(word, "" | "~" | "null" | "Null" | "NULL") {
        return Some(JinjaValue::Null);
    }
    // PyYAML does not read `y` and `n` as booleans.
    if word.len() > 1
        && let Some(truth) = schema::boolean(word)
    {
        return Some(JinjaValue::Bool(truth, place));
    }

    let (sign, digits) =
        word.strip_prefix('-').map_or((1, word.strip_prefix('+').unwrap_or(word)), |rest| (-1, rest));
    if !digits.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
        return None;
    }
    let digits = digits.replace('_', "");

    let is_number = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    if let Some((first, rest)) = digits.split_once(':') {
        // `22:22` is a number to the base of 60.
        let is_minutes = |part: &str| part.len() <= 2 && part.parse::<u8>().is_ok_and(|number| number < 60);
        return (is_number(first) && rest.split(':').all(is_minutes)).then_some(JinjaValue::Unknown);
    }

    let (radix, whole) = match digits.split_at_checked(2) {
        Some(("0x", rest)) => (16, rest),
        Some(("0b", rest)) => (2, rest),
        _ => (if digits.starts_with('0') { 8 } else { 10 }, digits.as_str()),
    };
    if let Ok(number) = i64::from_str_radix(whole, radix) {
        return Some(JinjaValue::Integer(sign * number, place));
    }

    let has_float_form = digits.contains('.')
        && digits.split(['e', 'E']).nth(1).is_none_or(|power| power.starts_with(['+', '-']));
    if !has_float_form {
        return None;
    }
    Some(JinjaValue::Float(word.replace('_', "").parse().ok()?, place))
}
