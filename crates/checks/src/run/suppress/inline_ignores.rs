//! Findings that a comment ignores: `# kraftlint: ignore[KL101] reason`.
//!
//! At the end of a line, the comment applies to that line; on its own line, it applies to the next one. It
//! works at any label of a finding, but only excuses one of the nodes that share an id. And one that accepts a warning
//! on its own line does not also accept the error of another node.
//! The parsers find the comments and pass their spans. For `--ignore`, see the
//! settings.
//!
//! For a finding about a change, only a comment counts that has a reason and comes with that change. So it never hides the next one.
//! In the same way, a comment from before a change does not hide a problem that the change makes worse.

use crate::base::context::revision::Revision;
use crate::base::diagnostic::{Code, Diagnostic, Label, Severity};
use crate::base::settings::Pattern;
use kraftlint_model::Model;
use kraftlint_reading::comment_signs;
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{DIRECTIVE_PREFIX, File, FileId, Sources, Span};

/// The maximum number of comments between a suppression and its line.
const MOST_BETWEEN: usize = 50;

/// How the word after `kraftlint` begins if somebody writes the comment of another linter.
const VERBS: [&str; 7] = ["ignore", "disable", "noqa", "nolint", "skip", "allow", "suppress"];

/// The suppressions in the comments of a run.
#[derive(Debug, Default)]
pub(crate) struct Suppressions {
    all: Vec<Suppression>,
    /// Those that apply to a 0-based line.
    by_line: HashMap<(FileId, usize), Vec<usize>>,
    /// The files in which suppressions without a reason have no effect.
    need_reasons: HashSet<FileId>,
}

/// A comment that ignores rules.
#[derive(Debug)]
pub(crate) struct Suppression {
    /// With the signs that make it a comment.
    pub(crate) comment: Span,
    /// The entries between the brackets, in order.
    pub(crate) rules: Vec<SuppressedRule>,
    /// It gives a reason.
    pub(crate) has_reason: bool,
    /// It is not written as `kraftlint: ignore[…]`, so it has no effect.
    pub(crate) is_malformed: bool,
    /// Its file was not just searched, so this run shows whether it is needed.
    pub(crate) is_in_checked_file: bool,
    /// A finding points to its line.
    is_at_finding: bool,
    /// The earlier revision does not have it.
    is_new: bool,
}

/// An entry of a suppression: a code, a name or a prefix.
#[derive(Debug)]
pub(crate) struct SuppressedRule {
    pub(crate) span: Span,
    /// The rules that it matches.
    pub(crate) rules: Pattern,
    /// It suppressed a finding.
    pub(crate) is_used: bool,
    /// The nodes for which it accepts a warning on its own line.
    warned: HashSet<String>,
}

impl SuppressedRule {
    fn new(span: Span, name: &str) -> SuppressedRule {
        SuppressedRule { span, rules: Pattern::new(name), is_used: false, warned: HashSet::default() }
    }

    /// Was it written for a warning, while this is the error of another node?
    fn is_for_other_node(&self, finding: &Diagnostic) -> bool {
        let is_foreign = culprits(finding).iter().any(|node| !self.warned.contains(node));
        finding.severity == Severity::Error && !self.warned.is_empty() && is_foreign
    }
}

/// The nodes to change.
fn culprits(finding: &Diagnostic) -> &[String] {
    match &finding.blamed {
        Some(blamed) => &blamed.nodes,
        None => finding.nodes.get(..1).unwrap_or_default(),
    }
}

impl Suppressions {
    /// Reads those of `comments`, and of the model's other comments, that are for kraftlint.
    pub(crate) fn read(
        comments: &[Span],
        model: &Model,
        sources: &Sources,
        needs_reason: impl Fn(FileId) -> bool,
    ) -> Suppressions {
        let mut found = Suppressions::default();
        let checked: HashSet<&Span> = comments.iter().collect();
        let mut all = [comments, &model.comments_in_searched_files].concat();
        all.order_by_key(|comment| (comment.file, comment.start, !checked.contains(comment)));
        all.dedup_by(|later, first| later.file == first.file && later.start < first.end);

        for comment in all {
            let text = sources.text(comment);
            if let Some(mut suppression) = suppression(&text, comment).or_else(|| malformed(&text, comment)) {
                suppression.is_in_checked_file = checked.contains(&comment);
                found.need_reasons.extend(needs_reason(comment.file).then_some(comment.file));
                let file = sources.file(comment.file);
                for line in comment_signs::lines_covered(file, spoken_of(file, comment.start)) {
                    found.by_line.entry((comment.file, line)).or_default().push(found.all.len());
                }
                found.all.push(suppression);
            }
        }
        found
    }

    /// Finds those that the `earlier` revision lacks. A comment that only moves to another file is not new.
    pub(crate) fn mark_new(&mut self, sources: &Sources, earlier: &Revision) {
        // How many more there are now of each text: in one file, and without a file in all of them.
        let mut added: HashMap<(Option<&str>, String), isize> = HashMap::default();
        let old_sources = &earlier.report.sources;
        let old = Suppressions::read(&earlier.comments, &earlier.model, old_sources, |_| false);
        for (all, sources, step) in [(&old.all, old_sources, -1), (&self.all, sources, 1)] {
            for key in all.iter().flat_map(|one| one.keys(sources)) {
                *added.entry(key).or_default() += step;
            }
        }
        for one in &mut self.all {
            one.is_new = one.keys(sources).iter().all(|key| added.get(key).is_some_and(|more| *more > 0));
        }
    }

    /// Finds out which comments accept a warning on their own line. It comes before [`Suppressions::cover`].
    pub(crate) fn note_warnings<'d>(
        &mut self,
        findings: impl Iterator<Item = &'d Diagnostic>,
        sources: &Sources,
    ) {
        if self.all.is_empty() {
            return;
        }
        for warning in findings.filter(|finding| finding.severity == Severity::Warning) {
            for i in self.by_line.get(&line_of(&warning.primary, sources)).into_iter().flatten() {
                let Some(comment) = self.all.get_mut(*i) else { continue };
                for named in comment.rules.iter_mut().filter(|named| named.rules.covers(warning)) {
                    named.warned.extend(culprits(warning).iter().cloned());
                }
            }
        }
    }

    /// Do the comments at its labels suppress `finding`? Marks each that names its rule as used.
    pub(crate) fn cover(&mut self, finding: &Diagnostic, model: &Model, sources: &Sources) -> bool {
        if self.all.is_empty() {
            return false;
        }

        let (mut lines, own_line) = (HashSet::default(), line_of(&finding.primary, sources));
        for (label, _) in finding.labels() {
            let line = line_of(label, sources);
            for i in self.by_line.get(&line).into_iter().flatten() {
                let Some(comment) = self.all.get_mut(*i) else { continue };
                comment.is_at_finding = true;
                let counts = if finding.code.is_about_change() {
                    comment.has_reason && comment.is_new
                } else {
                    comment.has_reason || !self.need_reasons.contains(&label.span.file)
                };
                if comment.is_malformed || !counts {
                    continue;
                }

                for named in comment.rules.iter_mut().filter(|named| named.rules.covers(finding)) {
                    if line != own_line && named.is_for_other_node(finding) {
                        continue;
                    }
                    named.is_used = true;
                    if comment.is_new || !finding.is_worsened {
                        lines.insert(line);
                    }
                }
            }
        }
        !lines.is_empty() && lines.len() >= comments_needed(finding, model, sources)
    }

    /// Shows a malformed comment in the finding that it was meant for. By itself it is only a hint, which few people read.
    pub(crate) fn label_malformed(&self, finding: &mut Diagnostic, sources: &Sources) {
        if self.all.is_empty() {
            return;
        }

        let near = finding.labels().filter_map(|(label, _)| self.by_line.get(&line_of(label, sources)));
        let is_meant = |one: &&Suppression| {
            one.is_malformed && one.rules.iter().any(|named| named.rules.covers(finding))
        };
        let Some(meant) = near.flatten().filter_map(|i| self.all.get(*i)).find(is_meant) else { return };

        let message = format!("no effect; write `kraftlint: ignore[{}]`", finding.rule());
        finding.related.push(Label { span: meant.comment, message: message.into() });
    }

    /// Shows why an older comment for its rule does not hide a finding that the change has made worse.
    pub(crate) fn label_outdated(&self, finding: &mut Diagnostic, sources: &Sources) {
        if !finding.is_worsened {
            return;
        }
        let near = finding.labels().filter_map(|(label, _)| self.by_line.get(&line_of(label, sources)));
        let is_outdated = |one: &&Suppression| {
            !one.is_new && !one.is_malformed && one.rules.iter().any(|named| named.rules.covers(finding))
        };
        let Some(outdated) = near.flatten().filter_map(|i| self.all.get(*i)).find(is_outdated) else {
            return;
        };

        let message = "this change makes the problem worse; to accept that, write a new reason";
        finding.related.push(Label { span: outdated.comment, message: message.into() });
    }

    /// Every suppression that concerns this run, by place.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &Suppression> {
        self.all.iter().filter(|one| one.is_in_checked_file || one.is_at_finding)
    }
}

impl Suppression {
    fn new(comment: Span, rules: Vec<SuppressedRule>) -> Suppression {
        Suppression {
            comment,
            rules,
            has_reason: false,
            is_malformed: false,
            is_in_checked_file: false,
            is_at_finding: false,
            is_new: false,
        }
    }

    /// Its text, with the name of its file and without.
    fn keys<'s>(&self, sources: &'s Sources) -> [(Option<&'s str>, String); 2] {
        [Some(sources.name(self.comment.file)), None]
            .map(|file| (file, sources.text(self.comment).trim().to_owned()))
    }
}

/// The line that a comment for this label must apply to. For a whole file, the comment is at its top.
fn line_of(label: &Label, sources: &Sources) -> (FileId, usize) {
    let file = sources.file(label.span.file);
    let is_at_top = file.line_of(label.span.start) == 0 && starts_with_comment(file);
    if is_at_top || sources.is_whole_file(label.span) {
        return (label.span.file, spoken_of(file, 0));
    }
    sources.line(label.span)
}

/// Is the first line a shebang, or a comment for kraftlint?
fn starts_with_comment(file: &File) -> bool {
    let first =
        file.text(file.line_start(0)..file.lines().get(1).map_or(file.bytes().len(), |end| *end as usize));
    first.starts_with("#!") || comment_signs::split_directive(&first).is_some()
}

/// One, or for a duplicate id one less than the lines that have it. Otherwise a third node would go unnoticed.
fn comments_needed(finding: &Diagnostic, model: &Model, sources: &Sources) -> usize {
    if finding.code != Code::KL101 || finding.nodes.len() < 3 {
        return 1;
    }
    let names: HashSet<&String> = finding.nodes.iter().collect();
    let nodes = model.nodes.iter().filter(|node| names.contains(&node.name));
    let places = nodes.map(|node| node.id_setting().map_or(node.anchor, |id| id.place().span()));
    HashSet::from_iter(places.map(|place| sources.line(sources.origin(place)))).len().saturating_sub(1)
}

/// The rules that a comment names, separated by commas. `None` if the comment is not for kraftlint.
fn suppression(text: &str, comment: Span) -> Option<Suppression> {
    let (_, body) = comment_signs::split_directive(text)?;
    let list = text
        .get(body.clone())?
        .strip_prefix(DIRECTIVE_PREFIX)
        .and_then(|rest| rest.trim_start().strip_prefix("ignore["))
        .and_then(|rest| rest.split_once(']'));
    let (list, behind) = list?;
    let mut at = body.end - behind.len() - 1 - list.len();
    let mut rules = Vec::new();
    for part in list.split(',') {
        let name = part.trim();
        let start = comment.range().start + at + (part.len() - part.trim_start().len());
        let span = Span::new(comment.file, start..start + name.len());
        rules.push(SuppressedRule::new(span, name));
        at += part.len() + 1;
    }
    Some(Suppression { has_reason: !behind.trim().is_empty(), ..Suppression::new(comment, rules) })
}

/// A comment that tries to ignore rules in another way, such as `# kraftlint disable=KL101`.
fn malformed(text: &str, comment: Span) -> Option<Suppression> {
    let (_, body) = comment_signs::split_directive(text)?;
    let rest = text.get(body.clone())?.strip_prefix(DIRECTIVE_PREFIX.trim_end_matches(':'))?;
    // `kraftlint --ignore KL101` is a command.
    let rest = rest.strip_prefix('-').unwrap_or(rest).trim_start_matches([':', ' ', '\t']);
    let verb = rest.split(|sign: char| !sign.is_ascii_alphabetic()).next()?;
    if !VERBS.iter().any(|known| known.eq_ignore_ascii_case(verb)) {
        return None;
    }

    let is_separator = |sign: char| !sign.is_ascii_alphanumeric() && sign != '-';
    let mut start = comment.range().start + body.end - rest.len();
    let mut rules = Vec::new();
    for piece in rest.split_inclusive(is_separator) {
        let name = piece.trim_end_matches(is_separator);
        let named = SuppressedRule::new(Span::new(comment.file, start..start + name.len()), name);
        if !named.rules.codes().is_empty() {
            rules.push(named);
        }
        start += piece.len();
    }
    if rules.is_empty() {
        // Other linters take that for all rules.
        rules.push(SuppressedRule::new(Span { end: comment.start, ..comment }, "KL"));
    }
    Some(Suppression { is_malformed: true, ..Suppression::new(comment, rules) })
}

/// The 0-based line that a comment at byte `start` applies to.
fn spoken_of(file: &File, start: u32) -> usize {
    let own = file.line_of(start);
    let line = |n: usize| {
        let from = file.lines().get(n).map(|s| *s as usize)?;
        let to = file.lines().get(n + 1).map_or(file.bytes().len(), |s| *s as usize);
        file.bytes().get(from..to).map(|bytes| (from, bytes.trim_ascii()))
    };
    if !file.text(file.line_start(own)..start as usize).trim_ascii().is_empty() {
        return own;
    }

    // There may be several comments above one line.
    let comment = String::from_utf8_lossy(line(own).unwrap_or_default().1);
    let sign = comment_signs::split_directive(&comment).map_or("#", |(signs, _)| signs.open);
    // A template may have ours in two forms.
    let is_ours = |text: &[u8]| comment_signs::split_directive(&String::from_utf8_lossy(text)).is_some();
    let is_comment =
        |n: &usize| line(*n).is_some_and(|(_, text)| text.starts_with(sign.as_bytes()) || is_ours(text));
    own + 1 + (own + 1..).take(MOST_BETWEEN).take_while(is_comment).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_the_rules_of_a_comment() {
        let whole = |text: &str| Span::new(FileId(0), 10..10 + text.len());
        let codes = |text: &str| -> Vec<Code> {
            let found = suppression(text, whole(text));
            found.iter().flat_map(|s| &s.rules).flat_map(|r| r.rules.codes().to_vec()).collect()
        };
        assert_eq!(codes("# kraftlint: ignore[KL101, voters-differ] why"), [Code::KL101, Code::KL116]);
        assert_eq!(codes("#kraftlint:ignore[KL85]"), [Code::KL850, Code::KL851, Code::KL852]);
        let text = "# kraftlint: ignore[KL101, x] why";
        let found = suppression(text, whole(text)).unwrap();
        assert_eq!(found.rules.get(1).map(|r| r.span.range()), Some(37..38));
        assert!(found.has_reason);
        assert!(!suppression("# kraftlint: ignore[KL101] ", whole("")).unwrap().has_reason);
        for comment in [
            "# kraftlint: ignore",
            "# see kraftlint: ignore[KL101]",
            "# ignore[KL101]",
            "# kraftlint: ignore[]",
        ] {
            assert!(codes(comment).is_empty(), "{comment}");
        }
    }

    #[test]
    fn a_comment_speaks_of_its_line_or_the_next() {
        let mut sources = Sources::default();
        let text = "a: 1 # x\n  # y\n  # z\nb: 2\n";
        let file = sources.add("a.yml", text.as_bytes());
        let at = |what: &str| spoken_of(sources.file(file), u32::try_from(text.find(what).unwrap()).unwrap());
        assert_eq!([at("# x"), at("# y"), at("# z")], [0, 3, 3]);
    }
}
