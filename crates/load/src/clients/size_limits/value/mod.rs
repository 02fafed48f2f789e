//! Reads the value that follows a limit's name, in any format or language: `= 10 << 20`, `", "10485760")` or `: ${SIZE:10MB}`.

mod parser;

use super::constants::Constants;
use crate::shared::programs::limit_names::{self, LimitName, is_name_character};
use kraftlint_reading::words::contains_any;
use parser::{CodeWindow, LimitNumber, NumberParser, QUOTES, is_lookup_function};

/// The operators and argument names that introduce a variable's default.
const DEFAULT_MARKERS: [&str; 7] = ["||", "??", "?:", " or ", "defaultValue", "default", "Default"];

/// The kind of file that a value is read from.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum FileSyntax {
    /// A programming language, in which a type may follow the name and the value may start on the next line.
    Code,
    /// A configuration file or a script, in which a space alone may separate the name from the value.
    Settings,
}

/// What is written after a limit's name.
pub(super) enum LimitValue {
    Number(LimitNumber),
    /// The name of another limit, as in `max_request_size=MAX_REQUEST_SIZE`.
    Reference(LimitName),
    /// An expression that cannot be evaluated.
    Unknown,
    /// Nothing is assigned to the name.
    Absent,
}

/// Reads the value after `name` in `code`, which must not contain comments.
pub(super) fn read(code: &str, name: &LimitName, syntax: FileSyntax) -> LimitValue {
    let before = code.get(..name.range.start).unwrap_or_default();
    let after = CodeWindow::new(code, name.range.end);

    let assigned = assigned_value(before, name, after.text, syntax);
    if let Some(value) = assigned
        && let Some(mut number) = NumberParser::new(value, after.end).parse()
    {
        // In `${MAX_REQUEST_SIZE:-1000}`, the number is only the default of the name itself.
        if ends_with_lookup(before) {
            number.variable = Some(name.written.clone());
        }
        return LimitValue::Number(number);
    }
    if let Some(number) = default_value(assigned.unwrap_or(after.text), name, after.end) {
        return LimitValue::Number(number);
    }

    let Some(value) = assigned else { return LimitValue::Absent };
    let expression = value.split(['\n', ',', ';']).next().unwrap_or_default();
    // With an operator, as in `MAX_REQUEST_SIZE * 2`, the value is not that of the other limit.
    match limit_names::find_all(expression.as_bytes()).pop() {
        Some(referenced) if !expression.contains(['*', '+', '/', '<', '?']) => {
            LimitValue::Reference(referenced)
        }
        _ => LimitValue::Unknown,
    }
}

/// Evaluates the expression after `name` in source code, with the file's `constants` filled in.
pub(super) fn evaluate_with_constants(
    code: &str,
    name: &LimitName,
    constants: &Constants<'_>,
) -> Option<LimitNumber> {
    let after = CodeWindow::new(code, name.range.end);
    let value = assigned_value(code.get(..name.range.start)?, name, after.text, FileSyntax::Code)?;
    NumberParser::new(value, after.end).with_constants(code, constants).parse()
}

/// Returns `true` if `text` ends with `${` or with the start of a call such as `getenv("`.
fn ends_with_lookup(text: &str) -> bool {
    if text.ends_with("${") {
        return true;
    }
    let Some(call) = text.trim_end_matches(QUOTES).strip_suffix('(') else { return false };
    call.rsplit(|c| !is_name_character(c)).next().is_some_and(is_lookup_function)
}

/// Returns the rest of `after` from the start of the value, or `None` if nothing is assigned. `before` and `after` surround the name.
fn assigned_value<'t>(before: &str, name: &LimitName, after: &'t str, syntax: FileSyntax) -> Option<&'t str> {
    let is_code = syntax == FileSyntax::Code;
    // Skip the `"]` of `config["max.request.size"]`.
    let after_key = after.trim_start_matches(QUOTES).trim_start_matches(']').trim_start_matches(QUOTES);
    let rest = after_key.trim_start_matches([' ', '\t']);

    if let Some(value) = skip_value_field(rest) {
        return Some(value.trim_start());
    }
    if rest.starts_with("==") {
        return None;
    }
    if is_code && let Some(value) = skip_type_annotation(rest) {
        return Some(value.trim_start());
    }

    let mut separators = vec!["=>", ":=", "?=", ":-", "=", ":", "("];
    // A key may also be the first half of a pair, as in `put("key", 9)`, `"key" to 9` or `<key>9</key>`.
    let is_key = after.starts_with(QUOTES) || name.written.ends_with("_CONFIG");
    if is_key || before.ends_with('<') {
        separators.extend([",", "to ", "->", ">"]);
    }
    match separators.iter().find_map(|separator| rest.strip_prefix(separator)) {
        Some(value) if is_code => Some(value.trim_start()),
        Some(value) => Some(value.trim_start_matches([' ', '\t'])),
        // A command-line option, `ENV` in a Dockerfile and Fluentd only have a space before the value.
        None if !is_code && rest.trim_start_matches(QUOTES).starts_with(char::is_numeric) => Some(rest),
        None => None,
    }
}

/// Skips the `value:` or `value=` with which Kubernetes, XML and lists of pairs follow a name.
fn skip_value_field(text: &str) -> Option<&str> {
    let field = text.trim_start_matches(',').trim_start().trim_start_matches(QUOTES);
    field.strip_prefix("value")?.trim_start_matches(QUOTES).strip_prefix([':', '='])
}

/// Skips `: int =`, `int32 =` or `{ get; set; } =`.
fn skip_type_annotation(text: &str) -> Option<&str> {
    let (annotation, value) = text.split_once('=')?;
    let annotation = annotation.trim_matches([':', ' ', '&', '?']);
    let is_type =
        annotation.starts_with(char::is_alphabetic) && annotation.chars().all(char::is_alphanumeric);
    (is_type || annotation == "{ get; set; }").then_some(value)
}

/// Returns the default in `process.env.SIZE || 1000` or `type=int, default=1000`. `end` is the offset in the file at which `text` ends.
fn default_value(text: &str, name: &LimitName, end: usize) -> Option<LimitNumber> {
    let line = text.lines().next()?;
    let (offset, marker) = DEFAULT_MARKERS.iter().find_map(|marker| Some((line.find(marker)?, marker)))?;
    let lookup = line.get(..offset)?;

    // The marker belongs to something else in `size > 0 || …` and in `size, retries: n || 3`.
    let follows_operator = lookup.contains(['*', '+', ';', '<', '>']);
    if follows_operator || lookup.split_once(',').is_some_and(|(_, next_entry)| next_entry.contains(':')) {
        return None;
    }
    // In `(SIZE || 2) * 1024`, the default is not the limit.
    if contains_any(line.get(offset..)?, &[") *", ")*", ") <<", ") +"]) {
        return None;
    }

    let value = text.get(offset + marker.len()..)?.trim_start_matches([' ', '=', ':']);
    let number = NumberParser::new(value, end).parse()?;

    let mut words = lookup.split(|c: char| !c.is_alphanumeric() && c != '_');
    let variable =
        words.find(|word| word.starts_with(char::is_uppercase) && !word.contains(char::is_lowercase));
    Some(LimitNumber { variable: Some(variable.unwrap_or(name.identifier()).to_owned()), ..number })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn amount(code: &str) -> Option<i64> {
        match read(code, &limit_names::find_all(code.as_bytes())[0], FileSyntax::Code) {
            LimitValue::Number(number) => Some(number.amount),
            _ => None,
        }
    }

    #[test]
    fn works_out_literal_numbers() {
        for value in [
            "2_097_152L;",
            "2 << 20,",
            "2 * 1024 ** 2)",
            "String.valueOf(2 * (1024 * 1024))",
            "(2048 * 1024).toString()",
            "\"${SIZE:-2MiB}\"",
            "$((2*1024*1024)) --topic a",
            "int(os.getenv('SIZE', '2')) * 1024 * 1024",
            "Number(process.env.SIZE) || 2097152,",
        ] {
            assert_eq!(amount(&format!("max_request_size = {value}")), Some(2 << 20), "{value}");
        }
    }

    #[test]
    fn only_constants_are_followed() {
        let amount = |lines: &str, name: &str| {
            let code = format!("{lines}\nopen(max_request_size={name})");
            let number = evaluate_with_constants(
                &code,
                &limit_names::find_all(code.as_bytes())[0],
                &Constants::parse(&code),
            );
            number.map(|number| number.amount)
        };
        assert_eq!(amount("MOST = 9\nif MOST >= 3: pass", "MOST"), Some(9));
        assert_eq!(amount("MOST = 9\nif small: MOST = 3", "MOST"), None);
        assert_eq!(amount("MOST = 9\nMOST //= 3", "MOST"), None);
        assert_eq!(amount("MOST = MOST", "MOST"), None);
        assert_eq!(amount("MOST = 9", "other.MOST"), None);
        assert_eq!(amount("most = 9\ndef start(most):", "most"), None);
        assert_eq!(amount("  private int most = 9;", "most"), None);
    }

    #[test]
    fn unsupported_expressions_are_unknown() {
        let deep = "(".repeat(9000);
        for value in [
            "2 * MB",
            "8 / 2",
            "8/2",
            "1.5",
            "min(9, n)",
            "9 if big else 1",
            "1 << 99",
            "${SIZE}",
            "²",
            &deep,
        ] {
            assert_eq!(amount(&format!("max_request_size = {value}")), None, "{value}");
        }
    }
}
