//! Matches Ansible's host patterns, such as `brokers:controllers`, `kafka:&live:!old`, `kafka[0]` and `broker*`.

use super::inventory::Inventory;
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use regex::Regex;

/// The cost of compiling a regular expression, in budget steps.
const STEPS_PER_REGEX: usize = 1000;

/// Returns the numbers of the hosts that match `pattern`, in the order in which a play runs them.
///
/// Returns `None` if the pattern cannot be evaluated, or if the budget runs out.
pub(super) fn matching_hosts(inventory: &Inventory, pattern: &str, budget: &Budget) -> Option<Vec<usize>> {
    // Ansible applies `&group` and `!group` last, wherever they stand.
    let (filters, mut selectors): (Vec<&str>, Vec<&str>) =
        terms(pattern).partition(|term| term.starts_with(['&', '!']));
    if selectors.is_empty() {
        selectors.push("all");
    }

    let mut hosts = Vec::new();
    for term in selectors {
        hosts.extend(match_term(inventory, term, budget)?);
    }
    for term in filters {
        let matched: HashSet<usize> = match_term(inventory, term.get(1..)?, budget)?.into_iter().collect();
        let is_intersection = term.starts_with('&');
        hosts.retain(|host| matched.contains(host) == is_intersection);
    }

    let mut seen = HashSet::default();
    hosts.retain(|host| seen.insert(*host));
    Some(hosts)
}

/// Splits a pattern at its commas, or at its colons if it has no comma. Separators in brackets do not count.
fn terms(pattern: &str) -> impl Iterator<Item = &str> {
    let separator = if pattern.contains(',') { ',' } else { ':' };
    let mut bracket_depth = 0;
    let terms = pattern.split(move |c: char| {
        bracket_depth += i32::from(c == '[') - i32::from(c == ']');
        bracket_depth == 0 && c == separator
    });
    terms.map(str::trim).filter(|term| !term.is_empty())
}

/// Returns the hosts for one term: a `~regex`, a name with a subscript, a name with wildcards, or a plain name.
fn match_term(inventory: &Inventory, term: &str, budget: &Budget) -> Option<Vec<usize>> {
    if !budget.spend_steps(inventory.hosts.len()) {
        return None;
    }

    if let Some(expression) = term.strip_prefix('~') {
        return match_regex(inventory, &format!("^(?:{expression})"), budget);
    }
    if let Some((name, subscript)) = term.strip_suffix(']').and_then(|term| term.split_once('[')) {
        return apply_subscript(&match_term(inventory, name, budget)?, subscript);
    }
    if term.contains(['*', '?']) {
        let expression = regex::escape(term).replace("\\*", ".*").replace("\\?", ".");
        return match_regex(inventory, &format!("^{expression}$"), budget);
    }
    if let Some(host) = inventory.host_index(term) {
        return Some(vec![host]);
    }
    Some(inventory.group(term).map(|group| group.hosts.clone()).unwrap_or_default())
}

/// Returns the `hosts` that a subscript such as `0`, `-1` or `1:2` selects. Unlike in Python, a range includes its end.
fn apply_subscript(hosts: &[usize], subscript: &str) -> Option<Vec<usize>> {
    let parse_index = |index: &str, default: usize| match index.strip_prefix('-') {
        Some(from_end) => hosts.len().checked_sub(from_end.parse().ok()?),
        None if index.is_empty() => Some(default),
        None => index.parse().ok(),
    };
    let (first, last) = subscript.split_once(':').unwrap_or((subscript, subscript));
    let range = parse_index(first, 0)?..=parse_index(last, hosts.len())?;
    Some(hosts.iter().enumerate().filter(|(index, _)| range.contains(index)).map(|(_, host)| *host).collect())
}

/// Returns the hosts of the groups whose names match `expression`, followed by the hosts whose own names match.
fn match_regex(inventory: &Inventory, expression: &str, budget: &Budget) -> Option<Vec<usize>> {
    if !budget.spend_steps(STEPS_PER_REGEX + inventory.size()) {
        return None;
    }

    let regex = Regex::new(expression).ok()?;
    let groups = inventory.groups.iter().filter(|group| regex.is_match(group.name.as_str()));
    let hosts = inventory.hosts.iter().enumerate().filter(|(_, host)| regex.is_match(host.name.as_str()));
    Some(
        groups.flat_map(|group| group.hosts.iter().copied()).chain(hosts.map(|(number, _)| number)).collect(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_colon_in_a_subscript_does_not_end_a_term() {
        assert_eq!(Vec::from_iter(terms("kafka[0:1]:!old")), ["kafka[0:1]", "!old"]);
    }

    #[test]
    fn a_range_includes_its_end() {
        assert_eq!(apply_subscript(&[7, 8, 9], "0:1"), Some(vec![7, 8]));
        assert_eq!(apply_subscript(&[7, 8, 9], "-1"), Some(vec![9]));
    }
}
