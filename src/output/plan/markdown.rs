//! A plan as a comment under a pull request. Verdicts come first, because the end of a long comment is cut off.

use std::io;

use super::{SECTIONS, Titles, heading, node_lists, on, quiet, remark, value, verdict};
use crate::members::ClusterMembers;
use crate::output::commands::{TextBlock, blocks};
use crate::output::full::sections::alike_among;
use crate::output::markdown::{LONGEST, code, inline, item};
use crate::output::steps::how_to_accept;
use crate::output::text::{OutputAudience, tame};
use crate::output::{Views, plain};
use crate::plan::{BeforeAndAfter, ChangePlan, ClusterPlan, PlanDifference, SharedDifference};
use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_reading::sort::StableSort as _;

pub(crate) fn write(plan: &ChangePlan<'_>, out: &mut dyn io::Write) -> io::Result<()> {
    let (views, members) = (Views::new(&plan.report.sources), ClusterMembers::new(plan.report));
    let items = |findings: &[&Diagnostic]| {
        let faults = alike_among(&members, plan.report, findings.iter().copied());
        Vec::from_iter(faults.iter().map(|fault| item(fault, &views)))
    };

    let mut text = format!("### kraftlint: {}\n", verdict(plan.verdict(), plan.is_certain()));
    list("Notes", plan.notes.iter().map(|note| bullet(note)), &mut text);
    let mut shown: Vec<&ClusterPlan<'_>> =
        plan.clusters.iter().filter(|cluster| !cluster.is_quiet()).collect();
    shown.order_by_key(|cluster| std::cmp::Reverse(cluster.rollout.verdict));
    let titles = Titles::of(plan);
    shown.into_iter().for_each(|one| cluster(one, &titles, items(&one.findings.reported), &mut text));
    list("Findings in other files", items(&plan.findings).into_iter(), &mut text);
    list("Not compared", plan.unknown.iter().map(|gap| bullet(gap)), &mut text);
    for line in quiet(plan)
        .into_iter()
        .chain(how_to_accept(plan.all_findings(), &plan.report.sources, &plan.invocation))
        .chain(super::how_to_record_review(plan))
    {
        text.push_str(&format!("\n{}\n", inline(&line)));
    }
    let mut text = tame(&text, OutputAudience::People).into_owned();
    if text.len() > LONGEST {
        let command = safe(&plan.invocation.command(&["changes"]).to_string());
        let command = tame(&command, OutputAudience::People);
        let room = LONGEST.saturating_sub(command.len());
        text.truncate(text.bytes().take(room).rposition(|byte| byte == b'\n').unwrap_or(0));
        text += &format!("\n\n**The plan is too long for a comment.** To see the rest, run {command}.\n");
    }
    out.write_all(text.as_bytes())
}

fn cluster(cluster: &ClusterPlan<'_>, titles: &Titles<'_>, findings: Vec<String>, out: &mut String) {
    let (heading, rollout) = (safe(&heading(cluster, titles)), &cluster.rollout);
    out.push_str(&format!(
        "\n#### {heading}\n\n**Verdict: {}**\n",
        verdict(rollout.verdict, cluster.unknown.is_empty())
    ));
    if let Some(warning) = &rollout.data_loss {
        out.push_str(&format!("\n{}\n", advice(String::new(), warning).trim_end()));
    }
    let steps: String =
        rollout.instructions.iter().zip(1..).map(|(one, n)| advice(format!("{n}. "), one)).collect();
    for block in
        [steps, advice(String::new(), &rollout.notes.join(" "))].iter().filter(|block| !block.is_empty())
    {
        out.push_str(&format!("\n{}\n", block.trim_end()));
    }
    list("Findings", findings.into_iter(), out);
    list(
        "Accepted with an ignore comment",
        cluster.findings.accepted.iter().map(|d| bullet(&format!("{}: {}", d.code.id(), d.message))),
        out,
    );
    list("Nodes", node_lists(cluster).map(|(title, nodes)| bullet(&format!("{title}: {nodes}"))), out);
    for (title, kinds) in SECTIONS {
        let all = cluster.nodes.shared_differences(kinds);
        list(title, all.iter().map(|one| difference(one, &on(&one.nodes, cluster))), out);
    }
    list("Needs review", cluster.unknown.iter().map(|gap| bullet(gap)), out);
}

/// `text` after the `mark` of a list, with a block of code for each command.
fn advice(mut mark: String, text: &str) -> String {
    let (indent, mut out) = (mark.len(), String::new());
    for block in blocks(&plain(text)) {
        let lines = match block {
            TextBlock::Prose(prose) => vec![inline(&prose)],
            TextBlock::Command(command) => vec!["```sh".to_owned(), command.to_owned(), "```".to_owned()],
        };
        for line in lines {
            out += &format!("{:indent$}{line}\n", std::mem::take(&mut mark));
        }
    }
    out
}

fn difference(shared: &SharedDifference<'_, '_>, on: &str) -> String {
    let PlanDifference { kind, key, values, why, .. } = shared.difference;
    let shown = |one| code(&value(key, one, *kind));
    let values = values.as_ref().map_or("changed".to_owned(), |BeforeAndAfter { old, new }| {
        format!("{} → {}", shown(old), shown(new))
    });
    let why: String = why.iter().map(|why| format!("  {}", bullet(why))).collect();
    format!("- {}{}: {values}{}\n{why}", code(&plain(key)), safe(on), safe(&remark(shared)))
}

fn list(title: &str, items: impl Iterator<Item = String>, out: &mut String) {
    let items: String = items.collect();
    if !items.is_empty() {
        out.push_str(&format!("\n**{title}**\n\n{items}"));
    }
}

fn bullet(text: &str) -> String {
    format!("- {}\n", safe(text))
}

/// Text with names from the files, of which none becomes markup.
fn safe(text: &str) -> String {
    inline(&plain(text))
}
