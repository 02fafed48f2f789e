//! What a run could not check, in a few lines. What a finding has said already is left out.

use std::collections::BTreeSet;

use super::super::full::sections::{Fault, alike};
use super::super::summary::list;
use super::super::{Views, count, plain};
use super::lines::Lines;
use crate::members::Members;
use engine::diagnostic::{Code, Diagnostic, Remedy, Severity, layout};
use engine::report::Report;
use reading::hash::HashSet;
use reading::source::Span;

/// The gaps and the variables that are named; the others are counted.
const MOST_GAPS: usize = 3;
const MOST_VARIABLES: usize = 5;

/// What kraftlint does not know, and no printed finding says.
pub(super) struct Gaps<'r> {
    report: &'r Report,
    /// Those that have no value.
    variables: BTreeSet<String>,
    others: Vec<Fault<'r>>,
    /// True if `--hints` shows all of the others. A baseline may hide them.
    are_hints: bool,
}

impl<'r> Gaps<'r> {
    pub(super) fn of(report: &'r Report, hints: bool) -> Gaps<'r> {
        let views = Views::new(&report.sources);
        let listed = report.diagnostics.iter().filter(|d| matches!(d.code, Code::KL009 | Code::KL903));
        let listed: HashSet<Span> = listed.map(|d| d.primary.span).collect();

        let (mut variables, mut others) = (BTreeSet::new(), Vec::new());
        for d in report.diagnostics.iter().filter(|d| d.code != Code::KL903).chain(&report.unread) {
            let span = d.primary.span;
            match layout::remedy(d) {
                _ if (hints || d.severity > Severity::Info)
                    && (d.code != Code::KL903 || listed.contains(&span)) => {}
                Some(Remedy::Variable) => variables.extend(d.keys.first().cloned()),
                Some(Remedy::ImageVariables) => {
                    let text = report.sources.text(span);
                    variables.extend(variables_of(&views.value("image", &text, Some(span))));
                }
                _ if matches!(d.code, Code::KL009 | Code::KL903) => others.push(d),
                _ => {}
            }
        }

        let are_hints = others.iter().all(|d| listed.contains(&d.primary.span));
        Gaps { report, variables, others: alike(report, others), are_hints }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.variables.is_empty() && self.others.is_empty()
    }

    /// One line for each, and how to close the first `advised` ones.
    pub(super) fn write(&self, advised: usize, lines: &mut Lines) {
        if let Some(first) = self.variables.first() {
            let (name, has) =
                if self.variables.len() == 1 { (first.as_str(), "has") } else { ("NAME", "have") };
            let all = list(self.variables.iter().cloned(), MOST_VARIABLES);
            lines
                .detail(&plain(&format!("{all} {has} no value. Use --env {name}=VALUE or --env-file FILE.")));
        }
        if self.others.is_empty() {
            return;
        }

        let (views, members) = (Views::new(&self.report.sources), Members::new(self.report));
        let mut given = HashSet::default();
        for (i, Fault { first, others }) in self.others.iter().take(MOST_GAPS).enumerate() {
            let names = members.short_names(first, self.report);
            let mut text =
                format!("{}: {}", views.place(first.primary.span), names.in_finding(first, &first.message));
            if !others.is_empty() {
                text += &format!(" (and at {})", count(others.len(), "more place"));
            }
            text.push('.');
            if i < advised && given.insert(advice(first)) {
                text += &format!(" {}", names.in_finding(first, advice(first)));
            }
            lines.detail(&plain(&text));
        }

        let has_more_advice = self.others.iter().any(|gap| !given.contains(advice(gap.first)));
        let more = self.others.len().saturating_sub(MOST_GAPS);
        if more > 0 || has_more_advice {
            let all = if more > 0 { format!("all {}", self.others.len()) } else { "them".to_owned() };
            let option = if self.are_hints { "--hints" } else { "--format json" };
            lines.detail(&format!("{option} lists {all}, each with what to do."));
        }
    }
}

fn advice(gap: &Diagnostic) -> &str {
    if let Some(Remedy::Advice(advice)) = layout::remedy(gap) { advice } else { &gap.help }
}

/// The names of variables in `text`: `${NAME}`, `$NAME`.
fn variables_of(text: &str) -> Vec<String> {
    let name = |rest: &str| {
        let rest = rest.trim_start_matches('{');
        let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '_').unwrap_or(rest.len());
        rest.get(..end).filter(|name| !name.is_empty()).map(str::to_owned)
    };
    text.split('$').skip(1).filter_map(name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variables_are_found_in_text() {
        assert_eq!(variables_of("${A}/x:$B_2 $"), ["A", "B_2"]);
    }
}
