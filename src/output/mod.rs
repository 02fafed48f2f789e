//! Writes a [`Report`] for people and for programs, with one module for each format.
//!
//! [`write()`] writes the findings in a [`Format`], as [`Options`] specify.
//!
//! Nothing is checked here, and nothing is read from the disk. Every string from the input passes through [`plain`], and every output
//! as a whole through [`text::tame`]. Findings contain no secrets; the secrets in source lines are masked here. Only `full` uses
//! miette, the library that draws source snippets.

mod changes;
mod checkstyle;
pub(crate) mod cluster_id;
mod commands;
pub(crate) mod compose;
mod concise;
pub(crate) mod diff;
mod full;
mod github;
mod gitlab;
pub(crate) mod html;
pub(crate) mod json;
mod junit;
pub(crate) mod key;
mod line_hash;
pub(crate) mod log;
mod markdown;
mod marks;
mod page;
pub(crate) mod picture;
pub(crate) mod plan;
pub(crate) mod properties;
mod rdjson;
pub(crate) mod rules;
mod sarif;
pub(crate) mod save_state;
mod screen;
pub(crate) mod show;
mod shown;
mod statistics;
mod steps;
pub(crate) mod summary;
pub(crate) mod text;
pub(crate) mod upgrade;
mod wrap;
pub(crate) mod xml;

use std::borrow::Cow;
use std::cell::OnceCell;
use std::io;
use std::ops::Range;
use std::rc::Rc;

use crate::invocation::Invocation;
use crate::output::text::{OutputAudience, tamed};
use kraftlint_checks::diagnostic::{Diagnostic, Fix, Label, Secrets, Severity, mask, real_name};
use kraftlint_checks::path_base::PathBase;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{File, FileId, Sources, Span, stand_in};
use line_hash::LineHashes;
use text::is_control;

pub(crate) use changes::changes;
pub(crate) use json::show as show_json;
pub(crate) use json::upgrade as upgrade_json;
pub(crate) use statistics::statistics;
pub(crate) use summary::{
    RunFacts, closing_after, is_about_harm, not_checked, summary, summary_of_faults, with_verdicts,
};
pub(crate) use text::plain;

/// How findings are written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// With the source lines.
    Full,
    /// One line a finding.
    Concise,
    /// For machines: see `docs/src/formats.md`.
    Json,
    /// SARIF 2.1.0, for code scanning.
    Sarif,
    /// Annotations for GitHub Actions.
    Github,
    /// GitLab's Code Quality report.
    Gitlab,
    /// JUnit's report, for test pages.
    Junit,
    /// Checkstyle's report.
    Checkstyle,
    /// reviewdog's Diagnostic Format.
    Rdjson,
    /// A comment on a pull request.
    Markdown,
    /// A page with pictures of the clusters.
    Html,
}

/// How to write for a reader.
#[derive(Debug, Clone)]
pub struct Options {
    /// With ANSI colours.
    pub color: bool,
    /// Drawn with Unicode lines; else with ASCII.
    pub unicode: bool,
    /// Columns of the reader's screen.
    pub width: usize,
    /// With the hints, where only people read them: see [`Format::Full`].
    pub hints: bool,
    /// The top of the repository, for readers that count paths from there.
    pub repository: Option<PathBase>,
}

impl Default for Options {
    fn default() -> Options {
        Options { color: false, unicode: false, width: 100, hints: true, repository: None }
    }
}

/// Writes the findings of `report`.
///
/// # Errors
/// When `out` cannot be written.
pub fn write(report: &Report, format: Format, options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    write_for(&Invocation::default(), report, format, options, out)
}

/// The same for the command line.
pub(crate) fn write_for(
    invocation: &Invocation,
    report: &Report,
    format: Format,
    options: &Options,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    match format {
        Format::Full => tamed(OutputAudience::People, out, |out| full::write(report, options, out)),
        Format::Concise => tamed(OutputAudience::People, out, |out| concise::write(report, options, out)),
        Format::Markdown => {
            tamed(OutputAudience::People, out, |out| markdown::write(report, invocation, out))
        }
        Format::Html => html::write(report, out),
        Format::Github => github::write(report, out),
        Format::Json => json::write(report, out),
        Format::Sarif => sarif::write(report, out),
        Format::Gitlab => gitlab::write(report, options, out),
        Format::Rdjson => rdjson::write(report, out),
        Format::Junit => tamed(OutputAudience::Xml, out, |out| junit::write(report, out)),
        Format::Checkstyle => tamed(OutputAudience::Xml, out, |out| checkstyle::write(report, out)),
    }
}

/// The escape sequence that begins the colour of `severity`.
fn paint(severity: Severity) -> &'static str {
    match severity {
        Severity::Error => "\x1b[1;31m",
        Severity::Warning => "\x1b[1;33m",
        Severity::Info => "\x1b[1;36m",
    }
}

const BOLD: &str = "\x1b[1m";
/// The colour of good news.
const GOOD: &str = "\x1b[1;32m";
const DIM: &str = "\x1b[2m";
const RESET: &str = "\x1b[0m";

/// `text` with its first letter in upper case.
pub(crate) fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters.next().map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}

/// `1 error`, `2 errors`.
pub(crate) fn count(n: usize, one: &str) -> String {
    if n == 1 { format!("1 {one}") } else { format!("{n} {one}s") }
}

/// What people call a finding of `severity`.
fn noun(severity: Severity) -> &'static str {
    if severity == Severity::Info { "hint" } else { severity.name() }
}

/// The first `most` of `items`, and how many more there are.
fn list(items: impl ExactSizeIterator<Item = String>, most: usize) -> String {
    let all = items.len();
    // Naming the last one takes no more space than "and 1 more".
    let shown = if all <= most + 1 { all } else { most };
    let mut out = items.take(shown).collect::<Vec<_>>().join(", ");
    if shown < all {
        out.push_str(&format!(" and {} more", all - shown));
    }
    out
}

/// `a, b and c`, however many there are.
fn all_of(items: impl IntoIterator<Item = impl ToString>) -> String {
    let mut items = Vec::from_iter(items.into_iter().map(|item| item.to_string()));
    let last = items.pop().unwrap_or_default();
    if items.is_empty() { last } else { format!("{} and {last}", items.join(", ")) }
}

/// What is wrong, what is to be seen here, `others`, what to do: one below the other, for what is shown at the place.
pub(crate) fn lines(diagnostic: &Diagnostic, others: impl IntoIterator<Item = String>) -> String {
    let mut lines = vec![plain(&diagnostic.message).into_owned()];
    let seen = plain(&diagnostic.primary.message);
    if !seen.is_empty() {
        lines.push(format!("here: {seen}"));
    }
    lines.extend(others);
    if !diagnostic.help.is_empty() {
        lines.push(plain(&diagnostic.help).into_owned());
    }
    lines.join("\n")
}

/// `KL101 at compose.yml:9: the message`
pub(crate) fn in_one_line(finding: &Diagnostic, sources: &Sources) -> String {
    format!(
        "{} at {}: {}",
        finding.code.id(),
        Views::new(sources).line(finding.primary.span),
        finding.message
    )
}

/// The files of a report, with what the outputs ask of them again and again.
struct Views<'r> {
    sources: &'r Sources,
    secrets: Rc<Secrets<'r>>,
    views: Vec<OnceCell<View<'r>>>,
}

impl<'r> Views<'r> {
    fn new(sources: &'r Sources) -> Views<'r> {
        // One more than there are files: for an id of another run.
        let views = (0..=sources.len()).map(|_| OnceCell::new()).collect();
        Views { sources, secrets: Rc::new(Secrets::new(sources)), views }
    }

    fn get(&self, id: FileId) -> Option<&View<'r>> {
        let cell = self.views.get((id.0 as usize).min(self.sources.len()))?;
        Some(cell.get_or_init(|| View::new(id, self.sources.file(id), Rc::clone(&self.secrets))))
    }

    fn name(&self, span: Span) -> Cow<'r, str> {
        plain(self.sources.name(self.sources.origin(span).file))
    }

    /// The name of the file for a program that looks it up: without the mark of an earlier revision.
    fn path(&self, span: Span) -> Cow<'r, str> {
        plain(real_name(self.sources.file(self.sources.origin(span).file)))
    }

    fn position(&self, span: Span) -> (usize, usize) {
        let span = self.sources.origin(span);
        self.get(span.file).map_or((1, 1), |v| v.position(span.start))
    }

    /// `path:line`, or only the path if the line is unknown.
    fn line(&self, span: Span) -> String {
        match self.sources.is_whole_file(self.sources.origin(span)) {
            true => self.name(span).into_owned(),
            false => format!("{}:{}", self.name(span), self.position(span).0),
        }
    }

    /// `path:line:column`
    fn place(&self, span: Span) -> String {
        match self.sources.is_whole_file(span) {
            true => self.line(span),
            false => format!("{}:{}", self.line(span), self.position(span).1),
        }
    }

    /// ` (also a:1:2, b:3:4)`: the other places of a finding; nothing when there are none.
    fn also(&self, diagnostic: &Diagnostic) -> String {
        let places: Vec<String> = diagnostic.related.iter().map(|l| self.place(l.span)).collect();
        if places.is_empty() { String::new() } else { format!(" (also {})", places.join(", ")) }
    }

    /// `path:line:column: what is to be seen there`
    fn seen(&self, label: &Label) -> String {
        let (place, text) = (self.place(label.span), plain(&label.message));
        if text.is_empty() { place } else { format!("{place}: {text}") }
    }

    /// What somebody else said of a place, without the secrets there.
    fn said_of<'a>(&self, text: &'a str, span: Option<Span>) -> Cow<'a, str> {
        self.secrets.near(span).clean(text, &[], "it is about a secret value, so it is not shown")
    }

    /// The `value` of `key`, which stands at `span` if a file says it, as it may be shown.
    fn value<'a>(&self, key: &str, value: &'a str, span: Option<Span>) -> Cow<'a, str> {
        self.secrets.value(key, value, span.as_slice())
    }

    /// By what GitHub knows a finding at `span`.
    fn line_hash(&self, span: Span) -> Option<&str> {
        let view = self.get(span.file)?;
        let hashes = view.hashes.get_or_init(|| LineHashes::new(view.id, view.file, &self.secrets));
        hashes.get(view.position(span.start).0)
    }

    /// Does `text` have a word that `diagnostic` hides at `span`?
    fn repeats_hidden(&self, text: &str, span: Span, diagnostic: &Diagnostic) -> bool {
        self.get(span.file).is_some_and(|view| {
            view.hidden(span.range(), diagnostic).into_iter().any(|word| {
                stand_in::text_for_display(text).contains(&*stand_in::text_for_display(&view.file.text(word)))
            })
        })
    }

    /// Can a program be told of `fix`? A replacement with stars in it would destroy the secret when it is applied: such a fix is
    /// not told at all.
    fn may_tell(&self, fix: &Fix, diagnostic: &Diagnostic) -> bool {
        let near = OnceCell::new();
        fix.edits.iter().filter(|edit| !edit.replacement.is_empty()).all(|edit| {
            let near = near.get_or_init(|| self.secrets.near(diagnostic.labels().map(|(l, _)| l.span)));
            self.secrets.touching(edit.span.file, edit.span.range()).is_empty()
                && !diagnostic.keys.iter().any(|key| mask::is_secret_key(key))
                && near.allows(&edit.replacement)
                && !fix
                    .edits
                    .iter()
                    .any(|source| self.repeats_hidden(&edit.replacement, source.span, diagnostic))
        })
    }
}

/// One file with its secrets and its columns.
struct View<'r> {
    id: FileId,
    file: &'r File,
    secrets: Rc<Secrets<'r>>,
    unknown: OnceCell<Vec<Range<usize>>>,
    hashes: OnceCell<LineHashes>,
    /// How many characters begin before each block of [`BLOCK`] bytes; empty when every byte is a character.
    blocks: Vec<u32>,
}

/// Columns are counted from the start of a block, not of the line: a line may be as long as the file.
const BLOCK: usize = 4096;

fn starts_character(b: &u8) -> bool {
    *b & 0xc0 != 0x80
}

impl<'r> View<'r> {
    fn new(id: FileId, file: &'r File, secrets: Rc<Secrets<'r>>) -> View<'r> {
        let bytes = file.bytes();
        let mut blocks = Vec::new();
        if !bytes.is_ascii() {
            let mut sum = 0u32;
            for block in bytes.chunks(BLOCK) {
                blocks.push(sum);
                sum += u32::try_from(block.iter().filter(|b| starts_character(b)).count()).unwrap_or(0);
            }
            blocks.push(sum);
        }
        View { id, file, secrets, unknown: OnceCell::new(), hashes: OnceCell::new(), blocks }
    }

    fn characters_before(&self, offset: usize) -> usize {
        let Some(sum) = self.blocks.get(offset / BLOCK) else { return offset };
        let block = self.file.bytes().get(offset / BLOCK * BLOCK..offset).unwrap_or_default();
        *sum as usize + block.iter().filter(|b| starts_character(b)).count()
    }

    /// As [`File::position`], in the same time wherever it is.
    fn position(&self, offset: u32) -> (usize, usize) {
        let offset = (offset as usize).min(self.file.bytes().len());
        let line = self.file.line_of(u32::try_from(offset).unwrap_or(u32::MAX));
        let start = self.file.line_start(line).min(offset);
        (line + 1, self.characters_before(offset) - self.characters_before(start) + 1)
    }

    /// As [`View::position`], with the column in bytes and a byte order mark among them.
    fn byte_position(&self, offset: u32) -> (usize, usize) {
        let line = self.file.line_of(offset);
        let start = self.file.lines().get(line).map_or(0, |s| *s);
        (
            line + 1,
            self.file.reported_offset(offset).saturating_sub(self.file.reported_offset(start)) as usize + 1,
        )
    }

    /// The bytes of the 0-based `line`, without its end.
    fn line_range(&self, line: usize) -> Range<usize> {
        let (bytes, lines) = (self.file.bytes(), self.file.lines());
        let start = lines.get(line).map_or(bytes.len(), |s| *s as usize);
        let mut end = lines.get(line + 1).map_or(bytes.len(), |s| *s as usize).max(start);
        while end > start && matches!(bytes.get(end - 1), Some(b'\n' | b'\r')) {
            end -= 1;
        }
        start..end
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;
    use kraftlint_checks::diagnostic::Code;
    use kraftlint_checks::report::{Cluster, Node};
    use kraftlint_knowledge::kafka::version::VersionSet;
    use kraftlint_model::mention::{Mention, marking};
    use kraftlint_model::{ClusterRef, RowRef};

    pub(crate) fn render(report: &Report, format: Format) -> String {
        let mut out = Vec::new();
        write(report, format, &Options { width: 80, ..Options::default() }, &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    /// The place of the `n`th `what` in the file.
    pub(crate) fn find(report: &Report, file: FileId, what: &str, n: usize) -> Span {
        let bytes = report.sources.file(file).bytes();
        let at =
            bytes.windows(what.len()).enumerate().filter(|(_, w)| *w == what.as_bytes()).nth(n).unwrap().0;
        Span::new(file, at..at + what.len())
    }

    /// Two hosts that both say `KAFKA_NODE_ID: 1`.
    pub(crate) fn two_hosts() -> Report {
        let mut report = Report::default();
        let a = report.sources.add(
            "host1/compose.yml",
            "services:\n  kafka:\n    environment:\n      KAFKA_NODE_ID: 1\n      KAFKA_SASL_PASSWORD: geheim\n"
                .as_bytes(),
        );
        let b = report.sources.add("host2/server.properties", "# second\r\nnode.id=1\r\n".as_bytes());
        let mut d =
            Diagnostic::new(Code::KL101, find(&report, a, "1", 0), "kafka-1 and kafka-2 both have node.id 1")
                .label("kafka-1")
                .related(find(&report, b, "1", 0), "kafka-2")
                .help("Give each node an id of its own.")
                .key("node.id")
                .node("host1/kafka");
        d.fingerprint = 0xab;
        report.diagnostics.push(d);
        report
    }

    fn node(name: &str, id: i64) -> Node {
        Node { name: name.into(), id: Some(id), versions: VersionSet::parse("3.9.1"), ..Node::default() }
    }

    /// Three hosts with one fault in common, an error and a hint.
    pub(crate) fn three_hosts() -> Report {
        let _marking = marking();
        let mut report = Report::default();
        let mut cluster = Cluster { name: "hosts".into(), complete: true, ..Cluster::default() };
        for host in 1..=3 {
            let name = format!("host{host}/kafka");
            let text = format!("# {name}\nnode.id={host}\nlog.dirs=/tmp/data{host}\n");
            let file = report.sources.add(&format!("host{host}/server.properties"), text.as_bytes());
            let value = find(&report, file, &format!("/tmp/data{host}"), 0);
            let mention = Mention { name: &name, id: &format!(" (id {host})") };
            let message = format!("{mention} keeps its data in a folder that is lost");
            let mut shared = Diagnostic::new(Code::KL304, value, message)
                .severity(Severity::Warning)
                .label("not on a volume")
                .help("Data is lost with the container. Mount a volume there.")
                .key("log.dirs")
                .node(&name);
            shared.set_marks_aside();
            let id = find(&report, file, &host.to_string(), 1);
            let hint = Diagnostic::new(Code::KL607, id, "a hint").severity(Severity::Info);
            let error = Diagnostic::new(Code::KL101, id, "an error");
            report.diagnostics.extend((host == 1).then_some(hint));
            report.diagnostics.push(shared);
            report.diagnostics.extend((host == 3).then_some(error));
            cluster.nodes.push(node(&name, host));
        }
        report.diagnostics.iter_mut().for_each(|finding| finding.cluster = Some(ClusterRef::of(0)));
        report.clusters.push(cluster);
        report
    }

    #[test]
    fn lists_are_cut() {
        let names = |n: usize| (0..n).map(|i| i.to_string());
        assert_eq!(list(names(3), 2), "0, 1, 2");
        assert_eq!(list(names(30), 2), "0, 1 and 28 more");
    }

    #[test]
    fn positions_are_those_of_the_file() {
        let mut report = Report::default();
        let text = "\u{feff}größe=1\r\nx".repeat(700);
        let id = report.sources.add("a", text.as_bytes());
        let views = Views::new(&report.sources);
        for offset in (0..text.len()).filter(|i| text.is_char_boundary(*i) && *i != 1 && *i != 2) {
            let offset = u32::try_from(offset).unwrap();
            assert_eq!(
                views.get(id).unwrap().position(offset),
                report.sources.file(id).position(offset),
                "{offset}"
            );
        }
    }
}
