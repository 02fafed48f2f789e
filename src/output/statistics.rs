//! The number of findings for each rule, for users who start to use kraftlint in a folder with many findings.

use std::collections::BTreeMap;
use std::io;

use super::noun;
use super::{RESET, paint};
use kraftlint_checks::diagnostic::{Code, Severity};
use kraftlint_checks::report::Report;
use kraftlint_reading::sort::StableSort as _;

/// Writes one line per rule, the most frequent first.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn statistics(report: &Report, color: bool, out: &mut dyn io::Write) -> io::Result<()> {
    let mut rules: BTreeMap<(Code, &str), (usize, Severity, usize)> = BTreeMap::new();
    for d in &report.diagnostics {
        let (count, worst, fixable) = rules.entry((d.code, d.rule_name())).or_insert((0, d.severity, 0));
        *count += 1;
        *worst = d.severity.max(*worst);
        *fixable += usize::from(!d.fixes.is_empty());
    }
    let mut rules: Vec<_> = rules.into_iter().collect();
    rules.order_by_key(|(code, (count, _, _))| (std::cmp::Reverse(*count), *code));
    let width = rules.first().map_or(1, |(_, (count, _, _))| count.to_string().len());
    for ((code, name), (count, worst, fixable)) in rules {
        let (on, off) = if color { (paint(worst), RESET) } else { ("", "") };
        let fixes = if fixable > 0 { format!("  ({fixable} with a fix)") } else { String::new() };
        let (severity, id) = (noun(worst), code.id());
        writeln!(out, "{count:>width$}  {on}{severity:<7}{off}  {id}  {name}{fixes}")?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_most_frequent_rule_comes_first() {
        let mut report = super::super::tests::two_hosts();
        let mut other = report.diagnostics.first().cloned().unwrap();
        (other.code, other.severity) = (Code::KL118, Severity::Warning);
        report.diagnostics.extend(vec![other; 11]);
        let mut out = Vec::new();
        statistics(&report, false, &mut out).unwrap();
        assert_eq!(
            String::from_utf8(out).unwrap(),
            "11  warning  KL118  voter-without-node\n 1  error    KL101  duplicate-node-id\n"
        );
    }
}
