//! Finds the variables that a script requires from its caller, such as the variables of a CI system.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_variable_name_char;

/// Returns the variables that `script` checks for a value, but never sets.
pub(super) fn required_variables(script: &str) -> Vec<String> {
    // A sourced file may set a variable without exporting it.
    if script.lines().any(|line| starts_with_any(line.trim_start(), &["source ", ". "])) {
        return Vec::new();
    }

    let has_nounset = script.lines().any(sets_nounset);
    let mut names = Vec::new();
    for (dollar, _) in script.match_indices('$') {
        let (before, reference) = script.split_at(dollar);
        let reference = reference.trim_start_matches('$').trim_start_matches(['{', '(']);
        let (name, after) =
            reference.split_at(reference.find(|c| !is_variable_name_char(c)).unwrap_or(reference.len()));

        // `${NAME:?}` always fails if the variable is unset. After `set -u`, so does any reference without a fallback.
        let operator = after.trim_start_matches(':');
        let fails_if_unset =
            operator.starts_with('?') || (has_nounset && !operator.starts_with(['-', '+', '=']));
        if fails_if_unset || stops_if_empty(before.trim_end_matches('"'), after) {
            names.push(name);
        }
    }
    // A makefile checks for a variable with `ifndef NAME`.
    names.extend(script.lines().filter_map(|line| line.strip_prefix("ifndef ")).map(str::trim));

    let assigned: HashSet<&str> = script.split_terminator('=').map(trailing_name).collect();
    names.retain(|name| !name.is_empty() && !assigned.contains(name));
    distinct(names).into_iter().map(str::to_owned).collect()
}

/// Returns `true` if the variable between `before` and `after` is in a test such as `[ -z "$A" ] && exit 1` or `[ -n "$A" ] || exit 1`.
fn stops_if_empty(before: &str, after: &str) -> bool {
    /// The number of lines, starting with that of the test, that are searched for a command that stops the script.
    const MAX_BRANCH_LINES: usize = 4;

    let branches_if_empty = before.ends_with(" -z ")
        || (before.ends_with(" -n ") && after.lines().next().is_some_and(|line| line.contains("||")));
    let mut branch = after.lines().take(MAX_BRANCH_LINES);
    branches_if_empty && branch.any(|line| contains_any(line, &["exit", "die ", "fail ", "return"]))
}

/// Returns `true` for a line such as `set -eu` or `set -o nounset`.
fn sets_nounset(line: &str) -> bool {
    let mut words = line.split_whitespace();
    words.next() == Some("set")
        && words.any(|word| word == "nounset" || (word.starts_with('-') && word.contains('u')))
}

/// Returns the variable name at the end of `text`, such as `PORT` for `export PORT`.
fn trailing_name(text: &str) -> &str {
    text.rsplit(|c| !is_variable_name_char(c)).next().unwrap_or_default()
}
