//! One fault in the terminal: its message, the line to fix, one line to compare it with, the other places and the help.

use std::borrow::Cow;
use std::fmt::Display;
use std::io;

use super::super::summary::{list, noun};
use super::super::wrap::{numbered, wrap};
use super::super::{BOLD, Options, RESET, Views, count, paint, plain};
use super::NARROWEST;
use super::places::Places;
use super::sections::Fault;
use super::snippet::{Mark, Pen};
use crate::members::Members;
use crate::names::Names;
use engine::diagnostic::{Diagnostic, HelpPart, Label, layout};
use engine::mention::{Mention, renamed};
use engine::report::Report;
use reading::hash::HashSet;

/// The places with the same fault that are listed; those that only agree with another; and the rows of notes.
const MOST_FAULTY: usize = 50;
const MOST_AGREEING: usize = 5;
const MOST_NOTES: usize = 12;
/// Columns of the word before a row, such as `  help: `.
const MARGIN: usize = 8;

/// What all findings of an output share.
pub(in crate::output) struct Page<'v, 'r> {
    report: &'r Report,
    views: &'v Views<'r>,
    members: &'v Members<'r>,
    pen: Pen<'v, 'r>,
    width: usize,
    color: bool,
}

impl<'v, 'r> Page<'v, 'r> {
    pub(in crate::output) fn new(
        report: &'r Report,
        views: &'v Views<'r>,
        members: &'v Members<'r>,
        options: &Options,
    ) -> Page<'v, 'r> {
        let width = options.width.max(NARROWEST);
        Page { report, views, members, pen: Pen::new(views, options, width), width, color: options.color }
    }

    pub(super) fn bold(&self) -> (&'static str, &'static str) {
        if self.color { (BOLD, RESET) } else { ("", "") }
    }

    pub(in crate::output) fn fault(&self, fault: &Fault<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let finding = fault.first;
        let names = self.members.short_names(finding, self.report);
        let places = Places::of(finding, self.views.sources, self.members);

        self.header(finding, names, out)?;
        self.frames(finding, &places, names, out)?;
        let notes = self.notes(finding, &places, names);
        self.beside("note", notes.iter().flat_map(|note| self.wrap(note)), out)?;
        self.beside("also", self.wrap(&self.others(fault, names)), out)?;
        self.beside("help", self.help(fault, names).iter(), out)
    }

    fn header(&self, d: &Diagnostic, names: &Names<'_>, out: &mut dyn io::Write) -> io::Result<()> {
        let (on, (bold, off)) = (if self.color { paint(d.severity) } else { "" }, self.bold());
        let (severity, id, name) = (noun(d.severity), d.code.id(), d.rule_name());
        let text = format!("{on}{severity}[{id}]{off} {bold}{name}:{off} {}", about(d, &d.message, names));
        for (i, line) in wrap(&text, self.width - 2).enumerate() {
            writeln!(out, "{}{line}", if i == 0 { "" } else { "  " })?;
        }
        Ok(())
    }

    fn frames(
        &self,
        finding: &Diagnostic,
        places: &Places<'_>,
        names: &Names<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let mut marks = Vec::new();
        for &(label, is_wrong) in &places.drawn {
            if self.views.sources.is_whole_file(label.span) {
                self.beside("file", self.wrap(&self.seen(finding, label, names)), out)?;
            } else {
                marks.push(Mark { span: label.span, text: about(finding, &label.message, names), is_wrong });
            }
        }
        out.write_all(self.pen.draw(finding, &marks).as_bytes())
    }

    /// The labels that have no frame. Those that say the same share a row.
    fn notes(&self, finding: &Diagnostic, places: &Places<'_>, names: &Names<'_>) -> Vec<String> {
        let mut notes = Vec::new();
        match places.agreeing.as_slice() {
            [] => {}
            [only] if starts_with_mention(layout::marked(finding, &only.message)) => {
                notes.push(format!(
                    "{} ({})",
                    about(finding, &only.message, names),
                    self.views.place(only.span)
                ));
            }
            all => notes.push(format!("like the line above: {}", self.places(all))),
        }
        for (label, same) in places.notes.iter().take(MOST_NOTES) {
            let seen = self.seen(finding, label, names);
            notes.push(if same.is_empty() {
                seen
            } else {
                format!("{seen}; the same at {}", self.places(same))
            });
        }

        let more: usize = places.notes.iter().skip(MOST_NOTES).map(|(_, same)| 1 + same.len()).sum();
        if more > 0 {
            notes.push(format!("{}; `--format concise` lists all", count(more, "more place")));
        }

        let mut rules = HashSet::from_iter([finding.code]);
        for note in layout::notes(finding).iter().filter(|note| rules.insert(note.code)) {
            notes.push(format!("this also causes {}: {}", note.code.id(), about(note, &note.message, names)));
        }
        notes
    }

    fn places(&self, labels: &[&Label]) -> String {
        list(labels.iter().map(|label| self.views.place(label.span)), MOST_AGREEING)
    }

    /// `path:line:column: what is to be seen there`
    fn seen(&self, finding: &Diagnostic, label: &Label, names: &Names<'_>) -> String {
        let (place, text) = (self.views.place(label.span), about(finding, &label.message, names));
        if text.is_empty() { place } else { format!("{place}: {text}") }
    }

    /// The other nodes that have the same fault, each with its place, and the value there if it is another one.
    fn others(&self, fault: &Fault<'_>, names: &Names<'_>) -> String {
        if fault.others.is_empty() {
            return String::new();
        }

        let first_value = self.pen.value(fault.first);
        let other = |other: &&Diagnostic| {
            let place = self.views.place(other.primary.span);
            let node = other.nodes.first().map_or("", |name| names.get(name));
            let text = match other.nodes.len() {
                0 => place,
                1 if place.contains(node) => place,
                1 => format!("{} at {place}", plain(node)),
                all => format!("{} and {} more at {place}", plain(node), all - 1),
            };
            match self.pen.value(other) {
                Some(value) if Some(&value) != first_value.as_ref() && !node.ends_with(&value) => {
                    format!("{text} ({value})")
                }
                _ => text,
            }
        };
        list(fault.others.iter().map(other), MOST_FAULTY)
    }

    fn help(&self, fault: &Fault<'_>, names: &Names<'_>) -> Vec<String> {
        let mut shown = Vec::new();
        for part in fault.help(names) {
            match part {
                // They are not wrapped, so that they can be copied.
                HelpPart::Lines(lines) => shown.extend(lines.iter().map(|line| format!("  {line}"))),
                HelpPart::Steps(steps) => {
                    for (step, number) in steps.iter().zip(1..) {
                        shown.extend(numbered(number, step, self.width - MARGIN));
                    }
                }
                prose => shown.extend(self.wrap(&HelpPart::join(&[prose])).map(String::from)),
            }
        }
        shown
    }

    fn wrap<'t>(&self, text: &'t str) -> impl Iterator<Item = Cow<'t, str>> + use<'t> {
        wrap(text, self.width - MARGIN)
    }

    /// Lines beside a word that says what they are.
    fn beside(
        &self,
        word: &str,
        lines: impl Iterator<Item = impl Display>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let (on, off) = self.bold();
        for (i, line) in lines.enumerate() {
            if i == 0 {
                writeln!(out, "  {on}{word}{off}: {line}")?;
            } else {
                writeln!(out, "{:MARGIN$}{line}", "")?;
            }
        }
        Ok(())
    }
}

/// The message or a label of `finding` as it is shown.
fn about(finding: &Diagnostic, text: &str, names: &Names<'_>) -> String {
    plain(&names.in_finding(finding, text)).into_owned()
}

/// Such a label is a sentence about its node, and can stand by itself.
fn starts_with_mention(marked: &str) -> bool {
    renamed(marked, |_| Mention::default()).starts_with(' ')
}
