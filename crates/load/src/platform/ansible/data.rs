//! Decodes YAML files into values, as Ansible does. Secrets become holes while they are decoded, so that no later step can print them.

use crate::shared::prelude::*;
use kraftlint_knowledge::schema;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_reading::jinja::{JinjaValue, TracedText};
use kraftlint_reading::yaml::{NodeId, YamlKind, YamlProblem, YamlStyle};

/// The nesting depth from which values are unknown.
const MAX_DEPTH: usize = 32;

/// Returns the first document of `file`. The value is unknown if the file is encrypted or has a syntax error.
pub(super) fn read_yaml(reader: &mut Reader<'_>, file: FileId) -> JinjaValue {
    if reader.sources.file(file).bytes().starts_with(b"$ANSIBLE_VAULT") {
        return JinjaValue::Unknown;
    }
    let tree = reader.yaml(file);
    if tree.problems().iter().any(|problem| matches!(problem, YamlProblem::Syntax { .. })) {
        return JinjaValue::Unknown;
    }

    let has_only_secrets = is_secrets_file(reader.sources.name(file));
    let mut decoder = Decoder { tree: &tree, sources: &mut reader.sources };
    tree.documents().first().map_or(JinjaValue::Null, |root| decoder.decode(*root, has_only_secrets, 0))
}

/// Returns `true` if the name of a variable file says that it only holds secrets, as in `group_vars/all/vault.yml`.
pub(super) fn is_secrets_file(file: &str) -> bool {
    let mut words = path::file_name(file).split(['.', '-', '_']);
    // `tasks/secrets.yml` holds tasks, not variables.
    words.any(|word| matches!(word, "vault" | "secret" | "secrets" | "passwords"))
        && !matches!(path::file_name(path::parent(file)), "tasks" | "playbooks")
}

/// Returns `true` if the name of a variable or a key says that its value is a secret.
pub(super) fn is_secret_name(name: &str) -> bool {
    name.starts_with("vault_") || is_secret_key(name)
}

/// Replaces a secret string or number with a hole, and hides its source text from all output.
///
/// Other values are kept: an empty string or a boolean is not a secret, and a template only refers to one.
pub(super) fn conceal(value: JinjaValue, sources: &mut Sources) -> JinjaValue {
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
    /// Decodes `node`. `is_in_secret` is set if the name of the file or of a key above the node marks it as a secret.
    fn decode(&mut self, node: NodeId, is_in_secret: bool, depth: usize) -> JinjaValue {
        if depth >= MAX_DEPTH {
            return JinjaValue::Unknown;
        }

        let tree = self.tree;
        let Some(node) = tree.resolve(node) else { return JinjaValue::Unknown };
        match tree.kind(node) {
            YamlKind::Sequence(items) => {
                JinjaValue::list(items.iter().map(|item| self.decode(*item, is_in_secret, depth + 1)))
            }
            YamlKind::Mapping(_) => self.decode_mapping(node, is_in_secret, depth),
            _ => self.decode_scalar(node, is_in_secret),
        }
    }

    fn decode_mapping(&mut self, node: NodeId, is_in_secret: bool, depth: usize) -> JinjaValue {
        let tree = self.tree;
        JinjaValue::map(tree.entries(node).into_iter().map(|entry| {
            let key = self.decode_key(entry.key);
            // An inventory group may have any name, such as `vault_servers`.
            let is_group = tree.get(entry.value, "hosts").is_some();
            let is_value_secret = is_in_secret || (is_secret_name(key.raw_text()) && !is_group);
            (key, self.decode(entry.value, is_value_secret, depth + 1))
        }))
    }

    /// Decodes the key of a mapping as an integer if it is an unquoted one, and otherwise as a string.
    fn decode_key(&self, node: NodeId) -> JinjaValue {
        let Some(key) = self.tree.text(node) else { return JinjaValue::Unknown };
        match parse_unquoted(&key) {
            Some(number @ JinjaValue::Integer(..)) if self.tree.style(node) == Some(YamlStyle::Plain) => {
                number
            }
            _ => JinjaValue::string(key.as_str(), key.span()),
        }
    }

    fn decode_scalar(&mut self, node: NodeId, is_in_secret: bool) -> JinjaValue {
        let Some(text) = self.tree.text(node) else { return JinjaValue::Unknown };
        let tag = self.tree.tag(node).map(|(tag, _)| tag);
        let value = match tag {
            // These strings are never templates.
            Some("!unsafe" | "!vault") => JinjaValue::string(text.as_str(), text.span()),
            None if self.tree.style(node) == Some(YamlStyle::Plain) => {
                parse_unquoted(&text).unwrap_or_else(|| JinjaValue::string_or_template(text))
            }
            None | Some("!!str") => JinjaValue::string_or_template(text),
            Some(_) => JinjaValue::Unknown,
        };
        if is_in_secret || tag == Some("!vault") { conceal(value, self.sources) } else { value }
    }
}

/// Returns the value of an unquoted scalar in YAML 1.1, or `None` if the scalar is a string.
fn parse_unquoted(text: &Text) -> Option<JinjaValue> {
    let (word, place) = (text.as_str(), text.span());
    if matches!(word, "" | "~" | "null" | "Null" | "NULL") {
        return Some(JinjaValue::Null);
    }
    // PyYAML does not read `y` and `n` as booleans.
    if word.len() > 1
        && let Some(truth) = schema::parse_yaml_boolean(word)
    {
        return Some(JinjaValue::Bool(truth, place));
    }
    parse_number(word, place)
}

/// Parses a number in YAML 1.1, such as `1_000`, `0x1f` or `1.5e+3`. The value of a number in base 60, such as `22:22`, is unknown.
fn parse_number(word: &str, place: Span) -> Option<JinjaValue> {
    let (sign, unsigned) = match word.strip_prefix('-') {
        Some(rest) => (-1, rest),
        None => (1, word.strip_prefix('+').unwrap_or(word)),
    };
    if !unsigned.starts_with(|c: char| c.is_ascii_digit() || c == '.') {
        return None;
    }
    let digits = unsigned.replace('_', "");

    if digits.contains(':') {
        return is_base_60(&digits).then_some(JinjaValue::Unknown);
    }
    if let Some(number) = parse_integer(&digits) {
        return Some(JinjaValue::Integer(sign * number, place));
    }

    // A float needs a dot, and its exponent needs a sign, so `1e3` and `1.0e3` are strings.
    let is_float = digits.contains('.')
        && digits.split(['e', 'E']).nth(1).is_none_or(|exponent| exponent.starts_with(['+', '-']));
    if !is_float {
        return None;
    }
    Some(JinjaValue::Float(word.replace('_', "").parse().ok()?, place))
}

fn is_base_60(digits: &str) -> bool {
    let Some((first, rest)) = digits.split_once(':') else { return false };
    let is_below_60 = |part: &str| part.len() <= 2 && part.parse::<u8>().is_ok_and(|number| number < 60);
    !first.is_empty() && first.bytes().all(|byte| byte.is_ascii_digit()) && rest.split(':').all(is_below_60)
}

/// Parses a hexadecimal, binary, octal or decimal integer.
fn parse_integer(digits: &str) -> Option<i64> {
    let (radix, digits) = match digits.split_at_checked(2) {
        Some(("0x", rest)) => (16, rest),
        Some(("0b", rest)) => (2, rest),
        _ if digits.starts_with('0') => (8, digits),
        _ => (10, digits),
    };
    i64::from_str_radix(digits, radix).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leading_zero_makes_an_integer_octal() {
        assert_eq!(parse_integer("10"), Some(10));
        assert_eq!(parse_integer("010"), Some(8));
        assert_eq!(parse_integer("0x10"), Some(16));
        assert_eq!(parse_integer("09"), None);
    }

    #[test]
    fn only_some_port_mappings_are_numbers_in_base_60() {
        assert!(is_base_60("22:22"));
        assert!(!is_base_60("9092:9092"));
    }
}
