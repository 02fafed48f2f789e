//! A comment under a pull request, in GitHub's Markdown: what was found, the worst first, the help folded away.
//!
//! The input is not trusted and the comment is written in the name of a robot, so nothing in it may become a link, an
//! image, a mention or markup. Source lines are left out, because a comment is too short for them.

use std::io;

use super::full::sections::{FindingGroup, by_place};
use super::steps::{as_html, how_to_accept};
use super::summary::{FindingsPosition, NOT_CHECKED, Summary, SummaryDepth, SummaryOptions};
use super::{Views, count, noun, plain};
use crate::invocation::Invocation;
use crate::names::ShortNames;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_checks::report::Report;

/// Characters that a comment on GitHub may have ("Body is too long (maximum is 65536 characters)"). Bytes are counted, of
/// which there are never fewer; the rest is for the line that says how many are left out.
pub(super) const LONGEST: usize = 65_536 - 200;

/// Longer summaries are cut, and so are longer lines in them: their names come from the input.
const LONGEST_SUMMARY: usize = 16_000;
const LONGEST_LINE: usize = 600;

/// With more, one finding could fill the comment.
const MOST_PLACES: usize = 50;

pub(super) fn write(report: &Report, invocation: &Invocation, out: &mut dyn io::Write) -> io::Result<()> {
    let views = Views::new(&report.sources);
    let faults = by_place(report);
    let with = |severity| faults.iter().filter(move |fault| fault.first.severity == severity);
    let sections = [Severity::Error, Severity::Warning, Severity::Info].map(|s| (s, with(s).count()));
    let counts: Vec<String> =
        sections.iter().filter(|(_, n)| *n > 0).map(|(s, n)| count(*n, noun(*s))).collect();
    let summary = Summary::of(report, SummaryOptions::new(SummaryDepth::Glance, FindingsPosition::Nearby));
    let accept = how_to_accept(&report.diagnostics, &report.sources, invocation).map(|how| inline(&how));
    let tail = [
        Some(inline(&summary.totals.scope())),
        summary.totals.not_shown(),
        accept,
        summary.totals.incomplete(),
    ];
    let tail = Vec::from_iter(tail.into_iter().flatten()).join(" ");

    let found = if counts.is_empty() { "no findings".to_owned() } else { counts.join(", ") };
    let mut text = format!("### kraftlint: {found}\n");
    for line in checklists(&summary) {
        if text.len() < LONGEST_SUMMARY {
            text.extend([&line, "\n"]);
        }
    }

    let mut left_out = 0;
    for (severity, n) in sections {
        if n == 0 {
            continue;
        }
        let title = match severity {
            Severity::Error => "Errors",
            Severity::Warning => "Warnings",
            Severity::Info => "Hints",
        };
        let mut head = format!("\n#### {title}\n\n");
        for fault in with(severity) {
            let item = head.clone() + &item(fault, &views);
            if text.len() + item.len() + tail.len() > LONGEST {
                left_out += 1;
            } else {
                text.push_str(&item);
                head.clear();
            }
        }
    }
    if left_out > 0 {
        let (are, room) = if left_out == 1 { ("is", "it") } else { ("are", "them") };
        text.push_str(&format!(
            "\n**{} {are} not shown**: a comment has no room for {room}.\n",
            count(left_out, "more finding")
        ));
    }
    writeln!(out, "{text}\n{tail}")
}

/// A list of the clusters with their rows, and then the entries.
fn checklists(summary: &Summary<'_>) -> Vec<String> {
    let cut = |text: &str| String::from_iter(text.chars().take(LONGEST_LINE));
    let mut lines = Vec::from_iter(summary.clusters.first().map(|_| String::new()));
    for list in &summary.clusters {
        let headline = list.headline_with(&|name| code(&cut(name)), &|words| inline(&cut(words)));
        lines.push(format!("- **{}** {headline}", list.grade.sign(true)));
        for row in &list.rows {
            let colon = if row.title.is_empty() { "" } else { ": " };
            lines.push(format!(
                "  - **{}** {}{colon}{}",
                row.grade.sign(true),
                row.title,
                inline(&cut(&row.in_full()))
            ));
        }
    }
    lines.extend(
        summary
            .rest
            .iter()
            .map(|row| format!("- **{}** {}", row.grade.sign(true), inline(&cut(&row.in_full())))),
    );

    if !summary.entries.is_empty() {
        lines.push(format!("\n#### {NOT_CHECKED}\n"));
    }
    for entry in &summary.entries {
        lines.push(format!("- **{}** {}", entry.title, inline(&cut(&entry.text))));
        lines.push(format!("  - {}", inline(&cut(&entry.help()))));
    }
    lines
}

/// One fault as a list item. It has no blank line, which would space out all items.
pub(super) fn item(fault: &FindingGroup<'_>, views: &Views<'_>) -> String {
    let d = fault.whole();
    let meta = d.code.meta();
    let message = plain(&d.message);
    let mut out = format!("- **{}** {}: {}\n", meta.id, d.rule_name(), inline(&message));
    for (label, _) in d.labels().take(MOST_PLACES) {
        let text = plain(&label.message);
        let colon = if text.is_empty() { "" } else { ": " };
        out.push_str(&format!("  - {}{colon}{}\n", code(&views.place(label.span)), inline(&text)));
    }
    if let more @ 1.. = d.labels().skip(MOST_PLACES).count() {
        out.push_str(&format!("  - and {}\n", count(more, "more place")));
    }
    if !d.help.is_empty() {
        // A line that begins with this element is not read as Markdown (CommonMark, "HTML blocks", kind 6).
        let help = as_html(&fault.help(&ShortNames::default()), "<br>", html, html);
        out.push_str(&format!("  <details><summary>What to do</summary>{help}</details>\n"));
    }
    out
}

/// `text`, which is one line, as Markdown that shows it unchanged. Text between backticks is code already; each word that could be
/// read as markup, or that GitHub turns into a link, becomes code too.
pub(super) fn inline(text: &str) -> String {
    with_code(text, code, |text| text.to_owned())
}

/// The same as HTML.
fn html(text: &str) -> String {
    let escape = |text: &str| text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    with_code(text, |text| format!("<code>{}</code>", escape(text)), escape)
}

fn with_code(text: &str, code: impl Fn(&str) -> String, other: impl Fn(&str) -> String) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    let put = |out: &mut String, code: &str| {
        // Backticks that touch would be one fence.
        if out.ends_with('`') && code.starts_with('`') {
            out.push(' ');
        }
        out.push_str(code);
    };
    let ticks = text.matches('`').count();
    for (i, part) in text.split('`').enumerate() {
        // An odd backtick opens nothing.
        if i % 2 == 1 && i < ticks {
            if !part.is_empty() {
                put(&mut out, &code(part));
            }
            continue;
        }
        for word in part.split_inclusive(' ') {
            let bare = word.trim_matches([' ', '(', ')', ',', ';', '.', ':']);
            let start = word.find(bare).unwrap_or(0);
            if is_markup(bare) {
                out.push_str(word.get(..start).unwrap_or(""));
                put(&mut out, &code(bare));
                out.push_str(word.get(start + bare.len()..).unwrap_or(""));
            } else {
                out.push_str(&other(word));
            }
        }
    }
    out
}

/// Could Markdown or GitHub turn `word` into something other than text? Links, mentions, issues, commits, formulas, emoji.
fn is_markup(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    let inner = |c: Option<char>| c.is_some_and(char::is_alphanumeric);
    // `snake_case` stays as it is.
    let emphasis = word.match_indices('_').any(|(at, _)| {
        let (before, behind) = (word.get(..at).unwrap_or(""), word.get(at + 1..).unwrap_or(""));
        !inner(before.chars().next_back()) || !inner(behind.chars().next())
    });
    let is_commit = word.len() >= 7
        && word.bytes().all(|b| b.is_ascii_hexdigit())
        && word.contains(|c: char| c.is_ascii_digit())
        && word.contains(|c: char| c.is_ascii_alphabetic());
    word.contains(['<', '>', '&', '@', '#', '$', '*', '~', '[', ']', '\\', '|'])
        || emphasis
        || is_commit
        || word.matches(':').count() > 1
        || lower.contains("://")
        || lower.contains("www.")
        || lower.starts_with("gh-")
        || lower.starts_with("mailto:")
        || lower.starts_with("xmpp:")
}

/// `text` as code, in which nothing is a link: between more backticks than it has in a row (CommonMark, "Code spans").
pub(super) fn code(text: &str) -> String {
    let longest = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest + 1);
    let pad = if longest > 0 { " " } else { "" };
    format!("{fence}{pad}{text}{pad}{fence}")
}

#[cfg(test)]
mod tests {
    use super::super::Format;
    use super::super::tests::{render, two_hosts};
    use super::*;

    #[test]
    fn one_item_a_finding() {
        assert_eq!(
            render(&two_hosts(), Format::Markdown),
            "### kraftlint: 1 error\n\n#### Errors\n\n\
             - **KL101** duplicate-node-id: \
             kafka-1 and kafka-2 both have node.id 1\n  \
             - `host1/compose.yml:4:22`: kafka-1\n  \
             - `host2/server.properties:2:9`: kafka-2\n  \
             <details><summary>What to do</summary>Give each node an id of its own.</details>\n\n\
             Checked 2 files. No cluster was checked, because kraftlint could not read any Kafka node from these files.\n"
        );
    }

    #[test]
    fn a_run_without_nodes_says_so() {
        assert_eq!(
            render(&Report::default(), Format::Markdown),
            "### kraftlint: no findings\n\nChecked 0 files. No cluster was checked, because kraftlint could not read any Kafka node from these files.\n"
        );
    }

    #[test]
    fn nothing_from_the_input_is_markup() {
        for (text, shown) in [
            ("@team, #1, ![x](y), <b>, a|b, ${A}.", "`@team`, `#1`, `![x](y`), `<b>`, `a|b`, `${A}`."),
            ("the value `http://x/` (www.x.org) of a.b", "the value `http://x/` (`www.x.org`) of a.b"),
            ("a `b` c ` http://d", "a `b` c  `http://d`"),
            ("<b>`x`@y", "`<b>` `x` `@y`"),
            ("KAFKA_NODE_ID and _x_", "KAFKA_NODE_ID and `_x_`"),
        ] {
            assert_eq!(inline(text), shown);
        }
        assert_eq!(html("a `<b>` & c"), "a <code>&lt;b&gt;</code> <code>&amp;</code> c");
        assert_eq!(code("a``b`"), "``` a``b` ```");
    }

    #[test]
    fn a_comment_is_not_too_long() {
        let mut report = two_hosts();
        let mut d = report.diagnostics.first().cloned().unwrap();
        d.message = "<".repeat(1000);
        report.diagnostics = vec![d; 100];
        let text = render(&report, Format::Markdown);
        assert!(text.len() < 65_536 && text.len() > 60_000, "{}", text.len());
        let told = text.lines().filter(|l| l.starts_with("- ")).count();
        assert!(
            text.contains(&format!("**{} more findings are not shown**", 100 - told)),
            "{told} of 100 are told"
        );
        assert!(text.starts_with("### kraftlint: 100 errors\n") && text.contains("\nChecked 2 files."));
    }
}
