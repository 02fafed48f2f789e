//! Reads keys and values as Spring does: brackets in keys, indexed lists, and the numbers and Booleans of YAML 1.1.

use super::program::ProgramEntry;
use kraftlint_knowledge::neighbour::variables::without_index;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::text::Text;
use kraftlint_reading::yaml::{NodeId, YamlStyle, YamlTree};

/// Rewrites keys such as `a[b.c]` to `a.b.c`, and joins `a[0]` and `a[1]` into one list `a`.
pub(crate) fn normalise_keys(entries: Vec<ProgramEntry>) -> Vec<ProgramEntry> {
    let remove_brackets = |(key, value): (Text, Text)| {
        if !key.as_str().ends_with(']') {
            return ProgramEntry { key, value };
        }
        let dotted = without_index(key.as_str()).replace(".[", ".").replace('[', ".").replace(']', "");
        ProgramEntry { key: Text::decoded(dotted, key.span()), value }
    };
    join_indexed_lists(entries.into_iter().map(|entry| (entry.key, entry.value)))
        .into_iter()
        .map(remove_brackets)
        .collect()
}

/// Joins the values of keys or variables that only differ in their index with commas. Each list gets the name of its last item.
pub(crate) fn join_indexed_lists(pairs: impl IntoIterator<Item = (Text, Text)>) -> Vec<(Text, Text)> {
    let mut joined: Vec<(Text, Text)> = Vec::new();
    let mut list_positions: HashMap<String, usize> = HashMap::default();
    for (name, value) in pairs {
        let list_name = without_index(name.as_str());
        if list_name == name.as_str() {
            joined.push((name, value));
            continue;
        }

        let position = *list_positions.entry(list_name.to_owned()).or_insert(joined.len());
        match joined.get_mut(position) {
            Some((last_name, list)) => {
                list.push_decoded(",", value.place());
                list.push(value.slice());
                *last_name = name;
            }
            None => joined.push((name, value)),
        }
    }
    joined
}

/// Returns the value that a Spring application gets for a YAML scalar.
pub(super) fn bound_value(tree: &YamlTree, node: NodeId) -> Option<Text> {
    let text = tree.text(node)?;
    let is_plain = tree.style(node) == Some(YamlStyle::Plain) && tree.tag(node).is_none();
    if is_plain
        && let Some(converted) = convert_plain_scalar(text.as_str())
        && converted != text.as_str()
    {
        return Some(Text::decoded(converted, text.span()));
    }
    Some(text)
}

/// Converts an unquoted YAML 1.1 Boolean, null or number to the text that Spring makes of it. Returns `None` for any other text.
fn convert_plain_scalar(text: &str) -> Option<String> {
    match text {
        "yes" | "Yes" | "YES" | "on" | "On" | "ON" => Some("true".to_owned()),
        "no" | "No" | "NO" | "off" | "Off" | "OFF" => Some("false".to_owned()),
        "~" | "null" | "Null" | "NULL" => Some(String::new()),
        _ => convert_number(text),
    }
}

/// Converts a YAML 1.1 number, such as `0x10` or `300_000`, to plain decimal notation.
fn convert_number(text: &str) -> Option<String> {
    let sign = if text.starts_with('-') { -1 } else { 1 };
    let unsigned = text.strip_prefix(['-', '+']).unwrap_or(text);
    if !unsigned.starts_with(|c: char| c.is_ascii_digit()) {
        return None;
    }

    let digits = unsigned.replace('_', "");
    if digits.contains('.') {
        return digits.parse::<f64>().is_ok().then(|| text.replace('_', ""));
    }
    Some((sign * i128::from(parse_integer(&digits)?)).to_string())
}

/// Parses a hexadecimal, binary, octal, decimal or base-60 integer. `1:30` is 90.
fn parse_integer(digits: &str) -> Option<u64> {
    for (prefix, radix) in [("0x", 16), ("0b", 2), ("0", 8)] {
        if let Some(rest) = digits.strip_prefix(prefix) {
            return u64::from_str_radix(rest, radix).ok();
        }
    }

    let mut total = 0_u64;
    for part in digits.split(':') {
        let part: u64 = part.parse().ok()?;
        // Only the leading part may be 60 or more.
        if total != 0 && part >= 60 {
            return None;
        }
        total = total.checked_mul(60)?.checked_add(part)?;
    }
    Some(total)
}

#[cfg(test)]
mod tests {
    /// The expected values come from Spring Boot 3.4.1.
    #[test]
    fn reads_values_as_spring_does() {
        for (text, read) in [
            ("300_000", "300000"),
            ("0x10", "16"),
            ("010", "8"),
            ("0b11", "3"),
            ("1:30", "90"),
            ("+5", "5"),
            ("yes", "true"),
            ("Off", "false"),
            ("~", ""),
            ("null", ""),
            ("09", "09"),
            ("y", "y"),
            ("0o17", "0o17"),
        ] {
            assert_eq!(super::convert_plain_scalar(text).as_deref().unwrap_or(text), read, "{text}");
        }
    }
}
