//! Builds the edits that insert comments to ignore findings.
//!
//! Where a comment can go depends on the syntax around it, such as a block scalar or a continued line. So each comment is tried in
//! memory first, and is only used if its findings disappear and nothing else changes.

use std::collections::BTreeMap;

use crate::fix;
use crate::input::RunInput;
use kraftlint_checks::diagnostic::{Code, Diagnostic, Edit};
use kraftlint_checks::report::Report;
use kraftlint_model::Model;
use kraftlint_reading::by_name;
use kraftlint_reading::comment_signs::{is_hcl, lines_covered};
use kraftlint_reading::comments::{directive, template};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::{StableSort as _, distinct};
use kraftlint_reading::source::{File, FileId, Files, OverlayFiles, Role, Sources, Span, role_of};

/// The comments for all findings of a report.
pub(crate) struct IgnoreComments {
    /// By file, sorted by position.
    pub(crate) edits: BTreeMap<FileId, Vec<Edit>>,
    /// How many findings they ignore.
    pub(crate) ignored: usize,
    /// For how many no comment works.
    pub(crate) failed: usize,
}

/// A line, and the findings with a label there that one comment is to ignore.
struct Group<'r> {
    file: FileId,
    line: usize,
    findings: Vec<&'r Diagnostic>,
}

/// Labels of one finding that are tried.
const MOST_LABELS: usize = 10;

/// Where a comment goes.
#[derive(Clone, Copy)]
enum Spot {
    Above,
    Behind,
    /// For a first line that must stay there, such as a shebang.
    SecondLine,
}

/// The comments that ignore all findings, each with `reason`.
pub(crate) fn all(report: &Report, input: &RunInput, reason: &str) -> IgnoreComments {
    let disk = input.disk();
    let mut writer = Writer::new(report, input, &disk, reason);
    let takes_comment =
        |d: &&Diagnostic| !matches!(d.code, Code::KL901 | Code::KL902) && d.deletion.is_none();
    let wanted: Vec<&Diagnostic> = report.diagnostics.iter().filter(takes_comment).collect();
    let groups = groups(&wanted, report);
    let left = if groups.is_empty() {
        report.diagnostics.len()
    } else {
        writer.accept_all(&groups, writer.unignored)
    };
    let ignored = report.diagnostics.len() - left;
    IgnoreComments { edits: writer.edits, ignored, failed: wanted.len().saturating_sub(ignored) }
}

/// The comment that ignores one finding in `files`, if one works.
pub(crate) fn one(
    report: &Report,
    input: &RunInput,
    files: &dyn Files,
    finding: &Diagnostic,
) -> Option<Vec<Edit>> {
    let settings = input.settings.at([report.sources.name(finding.primary.span.file)]);
    let reason = if settings.require_reason { "TODO: why" } else { "" };
    let mut writer = Writer::new(report, input, files, reason);
    let (file, line) = line_of(finding.own_place(), report);
    writer.accept_one(&Group { file, line, findings: vec![finding] }, writer.unignored)?;
    Some(writer.edits.into_values().flatten().collect())
}

/// The findings by the line of their client, or else of their primary label.
fn groups<'r>(wanted: &[&'r Diagnostic], report: &Report) -> Vec<Group<'r>> {
    let mut groups: BTreeMap<(FileId, usize), Group<'r>> = BTreeMap::new();
    for d in wanted {
        let (file, line) = line_of(d.own_place(), report);
        let new = || Group { file, line, findings: Vec::new() };
        groups.entry((file, line)).or_insert_with(new).findings.push(*d);
    }
    groups.into_values().collect()
}

fn line_of(span: Span, report: &Report) -> (FileId, usize) {
    let file = report.sources.file(span.file);
    let line = file.line_of(span.start);
    if !is_hcl(file) {
        return (span.file, line);
    }
    (span.file, (0..line).find(|above| lines_covered(file, *above).contains(&line)).unwrap_or(line))
}

/// The lines that define nodes.
fn node_lines(model: &Model, sources: &Sources) -> HashSet<(FileId, usize)> {
    let mut places = Vec::new();
    for node in &model.nodes {
        places.push(node.anchor);
        places.extend(node.cluster_ids.iter().map(|id| id.span));
        for setting in node.settings.iter() {
            places.push(setting.name.place());
            places.extend(setting.value.slice().spans());
        }
    }
    places.into_iter().map(|place| sources.line(sources.origin(place))).collect()
}

struct Writer<'r> {
    report: &'r Report,
    input: &'r RunInput,
    disk: &'r dyn Files,
    reason: &'r str,
    /// How many findings there are without new comments.
    unignored: usize,
    node_lines: HashSet<(FileId, usize)>,
    /// The edits that were accepted, sorted by position.
    edits: BTreeMap<FileId, Vec<Edit>>,
}

impl<'r> Writer<'r> {
    fn new(report: &'r Report, input: &'r RunInput, disk: &'r dyn Files, reason: &'r str) -> Writer<'r> {
        let (now, model) = input.lint_files(disk);
        let (unignored, node_lines) = (now.diagnostics.len(), node_lines(&model, &now.sources));
        Writer { report, input, disk, reason, unignored, node_lines, edits: BTreeMap::new() }
    }

    /// Accepts comments for `groups` and returns how many findings are left. Nearly every comment can go above the line of the
    /// primary label; to find one that cannot, the groups are halved.
    fn accept_all(&mut self, groups: &[Group<'_>], left: usize) -> usize {
        let all: Vec<(&Group<'_>, Spot)> = groups.iter().map(|g| (g, Spot::Above)).collect();
        match (groups, self.accept(&all, left)) {
            (_, Some(now)) => now,
            ([], None) => left,
            ([group], None) => self.accept_one(group, left).unwrap_or(left),
            _ => {
                let (first, second) = groups.split_at(groups.len() / 2);
                let left = self.accept_all(first, left);
                self.accept_all(second, left)
            }
        }
    }

    /// Accepts a comment for `group` wherever one works: at the primary label, or else at another label of the finding.
    fn accept_one(&mut self, group: &Group<'_>, left: usize) -> Option<usize> {
        let spots = [Spot::Above, Spot::SecondLine, Spot::Behind];
        if let Some(left) = spots.into_iter().find_map(|spot| self.accept(&[(group, spot)], left)) {
            return Some(left);
        }
        if let Some(finding) = group.findings.iter().find(|d| d.code == Code::KL101 && d.nodes.len() > 2) {
            return self.accept_for_each_node(group, finding, left);
        }
        let [finding] = group.findings.as_slice() else { return None };

        // On a broker's line, the comment for one client or topic would also hide those of later ones.
        if !finding.code.is_about_change() && !self.node_lines.contains(&(group.file, group.line)) {
            return None;
        }
        finding.related.iter().take(MOST_LABELS).find_map(|label| {
            let (file, line) = line_of(label.span, self.report);
            let group = Group { file, line, findings: vec![finding] };
            spots.into_iter().find_map(|spot| self.accept(&[(&group, spot)], left))
        })
    }

    /// A comment only excuses one of the nodes that share an id.
    fn accept_for_each_node(
        &mut self,
        first: &Group<'_>,
        finding: &Diagnostic,
        left: usize,
    ) -> Option<usize> {
        let mut lines = distinct(finding.related.iter().map(|label| line_of(label.span, self.report)));
        lines.retain(|line| *line != (first.file, first.line));
        let others = Vec::from_iter(lines.into_iter().map(|(file, line)| Group {
            file,
            line,
            findings: vec![finding],
        }));

        // One node may keep the id, and some labels show no id at all.
        (0..=others.len().min(MOST_LABELS)).find_map(|more| {
            let groups = [first].into_iter().chain(others.iter().take(finding.nodes.len() - 2 + more));
            self.accept(&Vec::from_iter(groups.map(|group| (group, Spot::Above))), left)
        })
    }

    /// Accepts these comments if they work: of `left` findings, theirs disappear and no new ones appear. Returns how many are left.
    fn accept(&mut self, comments: &[(&Group<'_>, Spot)], left: usize) -> Option<usize> {
        let new: Vec<Edit> =
            comments.iter().map(|(group, spot)| self.edit(group, *spot)).collect::<Option<_>>()?;
        let findings = comments.iter().flat_map(|(group, _)| &group.findings);
        let gone = distinct(findings.map(|d| d.fingerprint)).len();
        let known = HashSet::from_iter(self.report.diagnostics.iter().map(Diagnostic::stable_id));
        let report = self.found(&new);
        // Findings also disappear if a comment makes a file unreadable, as in a JAAS file.
        let total = |report: &Report| report.diagnostics.len() + report.suppressed.by_comments;
        let found = &report.diagnostics;
        if found.len() + gone > left
            || total(&report) < total(self.report)
            || !found.iter().all(|d| known.contains(&d.stable_id()))
        {
            return None;
        }
        for edit in new {
            let edits = self.edits.entry(edit.span.file).or_default();
            edits.push(edit);
            edits.order_by_key(|e| e.span.start as usize);
        }
        Some(found.len())
    }

    /// The report with the accepted edits and `new`.
    fn found(&self, new: &[Edit]) -> Report {
        let mut all = self.edits.clone();
        for edit in new {
            all.entry(edit.span.file).or_default().push(edit.clone());
        }
        let mut changed = HashMap::default();
        for (id, mut edits) in all {
            edits.order_by_key(|e| e.span.start as usize);
            let file = self.report.sources.file(id);
            changed.insert(file.name().to_owned(), fix::apply(file, &edits));
        }
        self.input.lint_files(&OverlayFiles::new(self.disk, changed)).0
    }

    /// `None` if the file takes no comment there.
    fn edit(&self, group: &Group<'_>, spot: Spot) -> Option<Edit> {
        let file = self.report.sources.file(group.file);
        let mut codes: Vec<&str> =
            group.findings.iter().flat_map(|d| d.with_notes()).map(Diagnostic::rule).collect();
        codes.order();
        codes.dedup();
        let words = format!("kraftlint: ignore[{}] {}", codes.join(","), self.reason);
        let comment = directive::signs_for_new_comment(file)?.format_comment(words.trim_end())?;
        let own_line = |at: usize, indent: &str| {
            let line = match template::is_jinja(file) {
                true => template::comment_line_above(file, at, words.trim_end())?,
                false => format!("{indent}{comment}"),
            };
            Some((at, kraftlint_engine::fixes::with_line_ends_of(file, &format!("{line}\n"))))
        };

        let (start, text) = line(file, group.line);
        let (at, replacement) = match spot {
            Spot::Above => own_line(start, text.strip_suffix(text.trim_start_matches([' ', '\t']))?)?,
            Spot::SecondLine if group.line == 0 => own_line(*file.lines().get(1)? as usize, "")?,
            Spot::Behind if template::is_jinja(file) => return None,
            // Other formats may take it for a part of the value.
            Spot::Behind if role_of(file.name()) == Some(Role::Yaml) || by_name::is_shell_script(file) => {
                (start + text.len(), format!(" {comment}"))
            }
            Spot::SecondLine | Spot::Behind => return None,
        };
        directive::can_insert_comment(file, at)
            .then(|| Edit { span: Span::new(group.file, at..at), replacement })
    }
}

/// Where the 0-based `line` starts, and its text without its end and a byte order mark.
fn line(file: &File, line: usize) -> (usize, String) {
    let offset = |n: usize| file.lines().get(n).map(|s| *s as usize);
    let start = file.line_start(line);
    let end = offset(line + 1).unwrap_or(file.bytes().len());
    let text = file.text(start..end);
    (start, text.trim_end_matches(['\n', '\r']).to_owned())
}
