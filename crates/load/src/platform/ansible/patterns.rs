//! Which hosts a play is for: `brokers:controllers`, `kafka:&live:!old`, `kafka[0]`, `broker*`.

use super::inventory::Inventory;
use crate::shared::prelude::*;
use kraftlint_reading::budget::Budget;
use regex::Regex;

/// It takes about as long to compile a regular expression as these steps of a template do.
const STEPS_OF_REGEX: usize = 1000;

/// The numbers of these hosts, in the order of the play; `None` if that is unknown.
pub(super) fn hosts(inventory: &Inventory, pattern: &str, budget: &Budget) -> Option<Vec<usize>> {
    let (mut depth, separator) = (0, if pattern.contains(',') { ',' } else { ':' });
    let parts = pattern.split(|c: char| {
        depth += i32::from(c == '[') - i32::from(c == ']');
        depth == 0 && c == separator
    });
    let (narrowing, mut named): (Vec<&str>, Vec<&str>) =
        parts.map(str::trim).filter(|part| !part.is_empty()).partition(|part| part.starts_with(['&', '!']));
    named.extend(named.is_empty().then_some("all"));
    let mut chosen = Vec::new();
    for part in named {
        chosen.extend(matching(inventory, part, budget)?);
    }
    for part in narrowing {
        let others: HashSet<usize> = matching(inventory, part.get(1..)?, budget)?.into_iter().collect();
        chosen.retain(|host| others.contains(host) == part.starts_with('&'));
    }
    let mut seen = HashSet::default();
    chosen.retain(|host| seen.insert(*host));
    Some(chosen)
}

fn matching(inventory: &Inventory, part: &str, budget: &Budget) -> Option<Vec<usize>> {
    if !budget.spend(inventory.hosts.len()) {
        return None;
    }

    if !part.starts_with('~')
        && let Some((name, range)) = part.strip_suffix(']').and_then(|part| part.split_once('['))
    {
        let all = matching(inventory, name, budget)?;
        let position = |index: &str, usual: usize| match index.strip_prefix('-') {
            Some(back) => all.len().checked_sub(back.parse().ok()?),
            None if index.is_empty() => Some(usual),
            None => index.parse().ok(),
        };
        let (first, last) = range.split_once(':').unwrap_or((range, range));
        let wanted = position(first, 0)?..=position(last, all.len())?;
        return Some(
            all.iter().enumerate().filter(|(at, _)| wanted.contains(at)).map(|(_, host)| *host).collect(),
        );
    }

    let expression = match part.strip_prefix('~') {
        Some(expression) => format!("^(?:{expression})"),
        None if part.contains(['*', '?']) => {
            format!("^{}$", regex::escape(part).replace("\\*", ".*").replace("\\?", "."))
        }
        None => {
            let group = || inventory.group(part).map(|group| group.hosts.clone());
            return Some(inventory.host(part).map(|host| vec![host]).or_else(group).unwrap_or_default());
        }
    };
    if !budget.spend(STEPS_OF_REGEX + inventory.size()) {
        return None;
    }

    let regex = Regex::new(&expression).ok()?;
    let groups = inventory.groups.iter().filter(|group| regex.is_match(group.name.as_str()));
    let hosts = inventory.hosts.iter().enumerate().filter(|(_, host)| regex.is_match(host.name.as_str()));
    Some(
        groups.flat_map(|group| group.hosts.iter().copied()).chain(hosts.map(|(number, _)| number)).collect(),
    )
}
