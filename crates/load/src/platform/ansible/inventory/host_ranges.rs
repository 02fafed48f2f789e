//! Expands an inventory entry such as `broker[01:03]:2222` into host names and a port, within a limit on the number of hosts.

use kraftlint_reading::budget::{Budget, BudgetLimit};

/// An inventory with more hosts than this is not read.
const MAX_HOSTS: usize = 5_000;
const TOO_MANY_HOSTS: BudgetLimit = "it has more than 5,000 hosts, which is the limit";

/// The estimated number of copies of a host's name. Each of its groups gets one, and so does each play.
const COPIES_PER_NAME: usize = 4;

/// Splits the SSH port off an entry such as `kafka1:2222`.
pub(super) fn split_port(entry: &str) -> (&str, Option<u16>) {
    // An IPv6 address such as `fe80::1` also ends in a colon and a number.
    if let Some((name, port)) = entry.rsplit_once(':')
        && !has_colon_outside_brackets(name)
        && let Ok(port) = port.parse()
    {
        return (name, Some(port));
    }
    (entry, None)
}

fn has_colon_outside_brackets(name: &str) -> bool {
    name.split(']').any(|part| part.split('[').next().is_some_and(|outside| outside.contains(':')))
}

/// Returns the names that `pattern` stands for. It may have any number of ranges, such as `[01:03]`, `[a:c]` or `[1:9:2]`.
///
/// Returns `None` if a range is invalid or a limit is reached.
pub(super) fn expand(pattern: &str, budget: &Budget) -> Option<Vec<String>> {
    let mut parts = pattern.split('[');
    let mut names = vec![parts.next()?.to_owned()];
    for part in parts {
        let (range, suffix) = part.split_once(']')?;
        let values = range_values(range)?;

        let count = names.len() * values.len();
        let name_length =
            names.last().map_or(0, String::len) + values.last().map_or(0, String::len) + suffix.len();
        enforce_host_limit(count, budget)?;
        if !budget.spend_steps(count + values.len())
            || !budget.spend_bytes(count * name_length * COPIES_PER_NAME)
        {
            return None;
        }

        names = names
            .iter()
            .flat_map(|name| values.iter().map(move |value| [name, value, suffix].concat()))
            .collect();
    }
    Some(names)
}

/// Returns the values of `first:last` or `first:last:step`. A numeric range is cut off as soon as it exceeds [`MAX_HOSTS`].
fn range_values(range: &str) -> Option<Vec<String>> {
    let (first, last, step) = match *Vec::from_iter(range.split(':')) {
        [first, last] => (first, last, 1),
        [first, last, step] => (first, last, step.parse().ok().filter(|step| *step > 0)?),
        _ => return None,
    };

    if let ([first], [last]) = (first.as_bytes(), last.as_bytes())
        && first.is_ascii_alphabetic()
    {
        return Some((*first..=*last).step_by(step).map(|letter| char::from(letter).into()).collect());
    }

    // A leading zero pads all numbers to the same width.
    let width = if first.starts_with('0') { first.len().min(u8::MAX.into()) } else { 0 };
    let start: u32 = if first.is_empty() { 0 } else { first.parse().ok()? };
    let numbers = (start..=last.parse().ok()?).step_by(step).take(MAX_HOSTS + 1);
    Some(numbers.map(|number| format!("{number:0width$}")).collect())
}

/// Stops `budget` and returns `None` if `count` is more than [`MAX_HOSTS`].
pub(super) fn enforce_host_limit(count: usize, budget: &Budget) -> Option<()> {
    if count > MAX_HOSTS {
        budget.stop(TOO_MANY_HOSTS);
        return None;
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_off_a_port_but_not_a_part_of_an_address() {
        assert_eq!(split_port("broker[01:03]:2222"), ("broker[01:03]", Some(2222)));
        assert_eq!(split_port("broker[01:03]"), ("broker[01:03]", None));
        assert_eq!(split_port("fe80::1"), ("fe80::1", None));
    }

    #[test]
    fn lists_the_values_of_a_range() {
        assert_eq!(range_values("08:10").unwrap(), ["08", "09", "10"]);
        assert_eq!(range_values("a:e:2").unwrap(), ["a", "c", "e"]);
        assert_eq!(range_values("1-3"), None);
    }
}
