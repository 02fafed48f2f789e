//! A plan for the terminal. The verdict comes last, where the reader's eyes are.

use std::io;

use super::{
    MUST_RESTART, SECTIONS, Titles, heading, how_to_see_steps, node_lists, on, quiet, remark, shortened,
    value, verdict,
};
use crate::members::ClusterMembers;
use crate::names::ShortNames;
use crate::output::full::FindingPrinter;
use crate::output::screen::NARROWEST;
use crate::output::steps::how_to_accept;
use crate::output::text::{OutputAudience, tamed};
use crate::output::wrap::{numbered, width, with_commands, wrap};
use crate::output::{BOLD, Options, RESET, Views, paint, plain};
use crate::plan::{
    BeforeAndAfter, ChangePlan, ClusterPlan, DifferenceKind, PlanDifference, PlanVerdict, SharedDifference,
};
use kraftlint_checks::diagnostic::{Diagnostic, Severity};
use kraftlint_reading::hash::HashMap;

pub(crate) fn write(plan: &ChangePlan<'_>, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&plan.report.sources);
    tamed(OutputAudience::People, out, |out| {
        let members = &ClusterMembers::new(plan.report);
        let page = FindingPrinter::new(plan.report, &views, members, options);
        let (width, color) = (options.width.max(NARROWEST), options.color);
        Screen { out, page, members, plan, width, color, is_empty: true }.write()
    })
}

struct Screen<'s, 'r> {
    out: &'s mut dyn io::Write,
    page: FindingPrinter<'s, 'r>,
    members: &'s ClusterMembers<'r>,
    plan: &'s ChangePlan<'r>,
    width: usize,
    color: bool,
    is_empty: bool,
}

impl<'r> Screen<'_, 'r> {
    fn write(&mut self) -> io::Result<()> {
        let plan = self.plan;
        let shown: Vec<&ClusterPlan<'_>> =
            plan.clusters.iter().filter(|cluster| !cluster.is_quiet()).collect();
        let in_report = HashMap::from_iter(plan.report.clusters.iter().map(|one| (one.name.as_str(), one)));
        let titles = Titles::of(plan);
        for cluster in &shown {
            // Removed nodes are not in the report, so if there are any, all nodes keep their long names.
            let names = match in_report.get(cluster.name) {
                Some(now) if cluster.nodes.removed.is_empty() => ShortNames::of(now),
                _ => ShortNames::default(),
            };
            self.title(BOLD, &heading(cluster, &titles))?;
            self.cluster(cluster, &names)?;
        }

        if !plan.findings.is_empty() {
            self.title(BOLD, "Findings in other files")?;
            self.findings(&plan.findings)?;
        }
        self.list("Not compared", &plan.unknown)?;
        if let Some(text) = quiet(plan).filter(|_| !self.is_short()) {
            self.gap()?;
            self.lines(0, &text)?;
        }

        if shown.len() != 1 || !plan.findings.is_empty() || !plan.unknown.is_empty() {
            let title = if shown.is_empty() { "Verdict" } else { "Overall verdict" };
            self.verdict(title, plan.verdict(), plan.is_certain())?;
        }
        how_to_see_steps(plan).iter().try_for_each(|how| self.advice(how))?;
        for note in &plan.notes {
            self.gap()?;
            self.lines(0, &format!("note: {note}"))?;
        }
        let how_to_accept = how_to_accept(plan.all_findings(), &plan.report.sources, &plan.invocation);
        for how in how_to_accept.into_iter().chain(super::how_to_record_review(plan)) {
            self.gap()?;
            self.advice(&how)?;
        }
        Ok(())
    }

    /// Does the plan only say what changes, and leave the steps to another command?
    fn is_short(&self) -> bool {
        self.plan.command_for_steps.is_some()
    }

    fn cluster(&mut self, cluster: &ClusterPlan<'r>, names: &ShortNames<'_>) -> io::Result<()> {
        self.changes(cluster, names)?;
        self.findings(&cluster.findings.reported)?;
        let accepted = cluster.findings.accepted.iter().map(|d| format!("{}: {}", d.code.id(), d.message));
        self.list("Accepted with an ignore comment", &Vec::from_iter(accepted))?;
        let unknown = cluster.unknown.iter().map(|why| names.shorten(why));
        self.list("Needs review", &Vec::from_iter(unknown))?;
        self.verdict("Verdict", cluster.rollout.verdict, cluster.unknown.is_empty())?;
        if let Some(warning) = &cluster.rollout.data_loss {
            self.lines(2, &names.shorten(warning))?;
        }
        if self.is_short() {
            return cluster.rollout.risks.iter().try_for_each(|risk| self.lines(2, &names.shorten(risk)));
        }
        self.steps(cluster, names)
    }

    fn changes(&mut self, cluster: &ClusterPlan<'r>, names: &ShortNames<'_>) -> io::Result<()> {
        for (title, nodes) in node_lists(cluster) {
            // Each difference names its nodes.
            if title != MUST_RESTART || !self.is_short() {
                self.lines(2, &format!("{title}: {}", names.shorten(&nodes)))?;
            }
        }
        for (title, kinds) in SECTIONS {
            let all = cluster.nodes.shared_differences(kinds);
            // Without their title, new defaults would look like edits.
            if !all.is_empty() && (!self.is_short() || kinds == [DifferenceKind::Default]) {
                self.title("", title)?;
            }
            for one in &all {
                self.difference(one, &names.shorten(&on(&one.nodes, cluster)))?;
            }
        }
        Ok(())
    }

    fn steps(&mut self, cluster: &ClusterPlan<'r>, names: &ShortNames<'_>) -> io::Result<()> {
        for (one, number) in cluster.rollout.instructions.iter().zip(1..) {
            numbered(number, &plain(&names.shorten(one)), self.width - 2)
                .try_for_each(|line| writeln!(self.out, "  {line}"))?;
        }
        with_commands(&plain(&names.shorten(&cluster.rollout.notes.join(" "))), self.width - 2)
            .iter()
            .try_for_each(|line| writeln!(self.out, "  {line}"))
    }

    fn difference(&mut self, shared: &SharedDifference<'_, '_>, on: &str) -> io::Result<()> {
        let PlanDifference { kind, key, values, why, .. } = shared.difference;
        let remark = if self.is_short() && values.is_some() { String::new() } else { remark(shared) };
        let Some(BeforeAndAfter { old, new }) = values else {
            self.lines(2, &format!("{key}{on}: changed{remark}"))?;
            return why.iter().try_for_each(|why| self.lines(6, why));
        };
        let (old, new) = (value(key, old, *kind), value(key, new, *kind));
        let line = format!("{key}{on}: {old} -> {new}{remark}");
        if width(&line) + 4 <= self.width {
            self.lines(2, &line)?;
        } else {
            self.lines(2, &format!("{key}{on}{remark}:"))?;
            writeln!(self.out, "       {old}\n    -> {new}")?;
        }
        why.iter().try_for_each(|why| self.lines(6, why))
    }

    fn findings(&mut self, findings: &[&'r Diagnostic]) -> io::Result<()> {
        let (faults, named) = shortened(findings.iter().copied(), self.members, self.plan);
        faults.iter().try_for_each(|fault| self.gap().and_then(|()| self.page.fault(fault, self.out)))?;
        named.map_or(Ok(()), |named| self.gap().and_then(|()| self.advice(&named)))
    }

    fn verdict(&mut self, title: &str, which: PlanVerdict, is_certain: bool) -> io::Result<()> {
        let color = match which {
            PlanVerdict::ManualSteps => paint(Severity::Error),
            PlanVerdict::StopAll => paint(Severity::Warning),
            _ => BOLD,
        };
        self.title(color, &format!("{title}: {}", verdict(which, is_certain)))
    }

    fn list(&mut self, title: &str, items: &[String]) -> io::Result<()> {
        if !items.is_empty() {
            self.title("", title)?;
        }
        items.iter().try_for_each(|item| self.lines(2, item))
    }

    fn title(&mut self, color: &str, text: &str) -> io::Result<()> {
        self.gap()?;
        let (on, off) = if self.color && !color.is_empty() { (color, RESET) } else { ("", "") };
        wrap(&plain(text), self.width).try_for_each(|line| writeln!(self.out, "{on}{line}{off}"))
    }

    fn advice(&mut self, text: &str) -> io::Result<()> {
        with_commands(&plain(text), self.width).iter().try_for_each(|line| writeln!(self.out, "{line}"))
    }

    /// All lines but the first are indented further.
    fn lines(&mut self, indent: usize, text: &str) -> io::Result<()> {
        for (i, line) in wrap(&plain(text), self.width - indent - 2).enumerate() {
            writeln!(self.out, "{:1$}{line}", "", if i == 0 { indent } else { indent + 2 })?;
        }
        Ok(())
    }

    fn gap(&mut self) -> io::Result<()> {
        if std::mem::take(&mut self.is_empty) { Ok(()) } else { writeln!(self.out) }
    }
}
