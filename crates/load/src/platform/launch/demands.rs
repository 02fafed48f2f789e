//! Finds the variables that a script demands from its caller, such as the variables of a CI system.

use crate::shared::prelude::*;
use crate::shared::search::variable_references::is_in_name;

/// Returns the variables that `script` checks for a value, but never sets.
pub(super) fn demanded_variables(script: &str) -> Vec<String> {
    // A sourced file may set a variable without exporting it.
    if script.lines().any(|line| starts_with_any(line.trim_start(), &["source ", ". "])) {
        return Vec::new();
    }
    let stops_at_unset = script.lines().any(sets_nounset);
    let mut names = Vec::new();
    for (dollar, _) in script.match_indices('$') {
        let (before, reference) = script.split_at(dollar);
        let reference = reference.trim_start_matches('$').trim_start_matches(['{', '(']);
        let (name, after) = reference.split_at(reference.find(|c| !is_in_name(c)).unwrap_or(reference.len()));

        let operation = after.trim_start_matches(':');
        if stops_if_empty(before.trim_end_matches('"'), after)
            || operation.starts_with('?')
            || stops_at_unset && !operation.starts_with(['-', '+', '='])
        {
            names.push(name);
        }
    }
    names.extend(script.lines().filter_map(|line| line.strip_prefix("ifndef ")).map(str::trim));

    let assigned: HashSet<&str> = script.split_terminator('=').map(last_name).collect();
    names.retain(|name| !name.is_empty() && !assigned.contains(name));
    distinct(names).into_iter().map(str::to_owned).collect()
}

/// Whether a variable between these two texts is in a test such as `[ -z "$A" ] && exit 1` or `[ -n "$A" ] || exit 1`.
fn stops_if_empty(before: &str, after: &str) -> bool {
    const LINES_OF_BRANCH: usize = 4;
    let is_for_empty = before.ends_with(" -z ")
        || before.ends_with(" -n ") && after.lines().take(1).any(|line| line.contains("||"));
    is_for_empty
        && after
            .lines()
            .take(LINES_OF_BRANCH)
            .any(|line| contains_any(line, &["exit", "die ", "fail ", "return"]))
}

/// `set -eu` or `set -o nounset`
fn sets_nounset(line: &str) -> bool {
    let mut words = line.split_whitespace();
    words.next() == Some("set")
        && words.any(|word| word == "nounset" || word.starts_with('-') && word.contains('u'))
}

fn last_name(text: &str) -> &str {
    text.rsplit(|c| !is_in_name(c)).next().unwrap_or_default()
}
