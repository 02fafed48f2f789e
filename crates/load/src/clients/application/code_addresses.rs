//! Finds `host:port` addresses in source code, and recognises those that are only the default of a setting.

use super::clients::NamedAddress;
use super::code_files::has_identifier;
use crate::shared::prelude::*;
use crate::shared::search::addresses::find_host_ports;
use kraftlint_knowledge::neighbour::SPRING;

/// Returns the addresses in the `code` of `file`, except for defaults that a Spring configuration file overrides.
pub(super) fn addresses_in_code(model: &Model, file: &str, code: &Text) -> impl Iterator<Item = Text> {
    find_host_ports(code.slice())
        .map(|address| address.to_text())
        .filter(|address| !is_overridden_by_spring(model, file, code, address))
}

/// Pairs an address with the name of its file, because an address in code has no key or variable to name it.
pub(super) fn named_after_file(file: &str, address: Text) -> NamedAddress {
    (Text::decoded(path::file_name(file), address.span()), address)
}

/// Returns `true` if the lines around `address` name a variable that the process sets, as in
/// `os.getenv("BROKERS", "localhost:9092")`. The address is then assumed to be the default of that variable.
pub(super) fn is_overridden_by_variable(code: &Text, address: &Text, process: &Process) -> bool {
    // Both numbers include the rest of the address's own line. Blank lines are skipped.
    const LINES_BEFORE: usize = 3;
    const LINES_AFTER: usize = 2;

    let (before, after) = code.as_str().split_at_checked(address.span().start as usize).unwrap_or_default();
    let has_text = |line: &&str| !line.trim().is_empty();
    let lines_before = before.rsplit('\n').filter(has_text).take(LINES_BEFORE);
    let lines_after = after.lines().filter(has_text).take(LINES_AFTER);

    lines_before
        .chain(lines_after)
        .any(|line| process.environment.iter().any(|variable| has_identifier(line, variable.name.as_str())))
}

/// Returns `true` if `address` is the default in a placeholder such as `@Value("${brokers:localhost:9092}")`, and a configuration
/// file of the same Spring application sets that key.
fn is_overridden_by_spring(model: &Model, file: &str, code: &Text, address: &Text) -> bool {
    let Some(key) = code.as_str().get(..address.span().start as usize).and_then(open_placeholder_key) else {
        return false;
    };
    let Some((module, _)) = file.split_once("src/main/") else { return false };

    let resources = format!("{module}src/main/resources");
    model.neighbours.iter().any(|neighbour| {
        neighbour.program.name == SPRING
            && path::is_below(&neighbour.folder, &resources)
            && neighbour.non_blank_setting(key).is_some()
    })
}

/// Returns `key` if the text ends with `${key:`.
fn open_placeholder_key(text: &str) -> Option<&str> {
    let last_line = text.strip_suffix(':')?.rsplit('\n').next()?;
    let (_, key) = last_line.rsplit_once("${")?;
    Some(key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_the_key_before_a_default() {
        assert_eq!(open_placeholder_key("@Value(\"${kafka.brokers:"), Some("kafka.brokers"));
        assert_eq!(open_placeholder_key("String brokers = \""), None);
    }
}
