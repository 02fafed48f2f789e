//! One fault in the terminal: its message, the line to fix, one line to compare it with, the other places and the help.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::hash_map::Entry;
use std::fmt::Display;
use std::io;

use super::super::screen::NARROWEST;
use super::super::wrap::{numbered, with_commands, wrap};
use super::super::{BOLD, Options, RESET, Views, count, list, noun, paint, plain};
use super::labels::FindingLabels;
use super::sections::FindingGroup;
use super::snippet::{SnippetPrinter, Underline};
use crate::members::ClusterMembers;
use crate::names::ShortNames;
use kraftlint_checks::diagnostic::{Code, Diagnostic, HelpPart, Label};
use kraftlint_checks::join_names;
use kraftlint_checks::report::Report;
use kraftlint_model::mention::{Mention, names_in, renamed};
use kraftlint_reading::hash::{HashMap, HashSet};
use kraftlint_reading::source::FileId;

/// The places with the same fault that are listed; those that only agree with another; and the rows of notes.
const MOST_FAULTY: usize = 50;
const MOST_AGREEING: usize = 5;
const MOST_NOTES: usize = 12;
/// Columns of the word before a row, such as `  help: `.
const MARGIN: usize = 8;

/// What all findings of an output share.
pub(in crate::output) struct FindingPrinter<'v, 'r> {
    report: &'r Report,
    views: &'v Views<'r>,
    members: &'v ClusterMembers<'r>,
    pen: SnippetPrinter<'v, 'r>,
    width: usize,
    color: bool,
    /// The helps that were printed, each with the line of its finding.
    helps: RefCell<HashMap<(Code, FileId, String), usize>>,
}

impl<'v, 'r> FindingPrinter<'v, 'r> {
    pub(in crate::output) fn new(
        report: &'r Report,
        views: &'v Views<'r>,
        members: &'v ClusterMembers<'r>,
        options: &Options,
    ) -> FindingPrinter<'v, 'r> {
        let width = options.width.max(NARROWEST);
        let pen = SnippetPrinter::new(views, options, width);
        FindingPrinter { report, views, members, pen, width, color: options.color, helps: RefCell::default() }
    }

    pub(super) fn bold(&self) -> (&'static str, &'static str) {
        if self.color { (BOLD, RESET) } else { ("", "") }
    }

    pub(in crate::output) fn fault(
        &self,
        fault: &FindingGroup<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let finding = &*fault.shown();
        let names = self.members.short_names(finding, self.report);
        let places = FindingLabels::of(finding, self.views.sources, self.members);

        self.header(finding, names, out)?;
        self.frames(finding, &places, names, out)?;
        let mut notes = self.notes(finding, &places, names);
        notes.extend(self.others(fault, names));
        for note in &notes {
            self.beside("note", self.wrap(note), out)?;
        }
        self.beside("help", self.once(finding, self.help(fault, names)).iter(), out)
    }

    /// `help`, unless an earlier finding of this rule in this file had the same.
    fn once(&self, finding: &Diagnostic, help: Vec<String>) -> Vec<String> {
        let place = finding.primary.span;
        if help.is_empty() || self.views.sources.is_whole_file(place) {
            return help;
        }
        match self.helps.borrow_mut().entry((finding.code, place.file, help.join("\n"))) {
            Entry::Occupied(line) => {
                vec![format!("The advice for line {} above also applies here.", line.get())]
            }
            Entry::Vacant(line) => {
                line.insert(self.views.position(place).0);
                help
            }
        }
    }

    fn header(&self, d: &Diagnostic, names: &ShortNames<'_>, out: &mut dyn io::Write) -> io::Result<()> {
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
        places: &FindingLabels<'_>,
        names: &ShortNames<'_>,
        out: &mut dyn io::Write,
    ) -> io::Result<()> {
        let mut marks = Vec::new();
        for &(label, is_wrong) in &places.drawn {
            if self.views.sources.is_whole_file(label.span) {
                self.beside("file", self.wrap(&self.seen(finding, label, names)), out)?;
            } else {
                marks.push(Underline {
                    span: label.span,
                    text: about(finding, &label.message, names),
                    is_wrong,
                });
            }
        }
        out.write_all(self.pen.draw(finding, &marks).as_bytes())
    }

    /// The labels that have no frame. Those that say the same share a row.
    fn notes(&self, finding: &Diagnostic, places: &FindingLabels<'_>, names: &ShortNames<'_>) -> Vec<String> {
        let mut notes = Vec::new();
        match places.agreeing.as_slice() {
            [] => {}
            [only] if starts_with_mention(finding.marked(&only.message)) => {
                notes.push(format!(
                    "{} ({})",
                    about(finding, &only.message, names),
                    self.views.place(only.span)
                ));
            }
            all => notes.push(self.agreeing(finding, places, all, names)),
        }
        for (label, same) in places.notes.iter().take(MOST_NOTES) {
            notes.push(self.further_place(finding, label, same, names));
        }
        notes.dedup();

        let more: usize = places.notes.iter().skip(MOST_NOTES).map(|(_, same)| 1 + same.len()).sum();
        if more > 0 {
            notes.push(format!("{}; `--format concise` lists them all", count(more, "more place")));
        }

        let mut rules = HashSet::from_iter([finding.code]);
        for note in finding.notes.iter().filter(|note| rules.insert(note.code)) {
            notes.push(format!("this also causes {}: {}", note.code.id(), about(note, &note.message, names)));
        }
        notes
    }

    /// The note for a `label` that has no frame, and for the labels that say the `same`.
    fn further_place(
        &self,
        finding: &Diagnostic,
        label: &Label,
        same: &[&Label],
        names: &ShortNames<'_>,
    ) -> String {
        let (place, text) = (self.views.place(label.span), about(finding, &label.message, names));
        let note = if text.is_empty() {
            format!("see also {place}")
        } else if starts_with_mention(finding.marked(&label.message)) {
            format!("{text} ({place})")
        } else {
            format!("see also {place} ({text})")
        };
        if same.is_empty() { note } else { format!("{note}; the same applies at {}", self.places(same)) }
    }

    /// The `labels` that say the same as the line to compare with.
    fn agreeing(
        &self,
        finding: &Diagnostic,
        places: &FindingLabels<'_>,
        labels: &[&Label],
        names: &ShortNames<'_>,
    ) -> String {
        let node_of = |label: &Label| {
            Some(names.in_sentence(names_in(finding.marked(&label.message)).next()?).to_owned())
        };
        // A label may only mark the name of a node. And if all nodes are at fault, it is the fault that they share.
        let text = |label: &Label| self.views.sources.text(label.span);
        let is_same_text = places
            .drawn
            .last()
            .zip(labels.first())
            .is_some_and(|((drawn, _), next)| text(drawn) == text(next));
        let are_all_wrong = finding.nodes.len() > 1 && finding.at_fault().count() == finding.nodes.len();
        if !is_same_text || are_all_wrong {
            return format!("the same applies at {}", self.places(labels));
        }

        let model = places.drawn.last().and_then(|(label, _)| node_of(label));
        match model
            .as_deref()
            .and_then(|model| Some((have(labels.iter().map(|label| node_of(label)), model)?, model)))
        {
            Some((others_have, model)) => {
                format!("{others_have} the same value as {} ({})", plain(model), self.places(labels))
            }
            None => format!("the same value is at {}", self.places(labels)),
        }
    }

    fn places(&self, labels: &[&Label]) -> String {
        list(labels.iter().map(|label| self.views.place(label.span)), MOST_AGREEING)
    }

    /// `path:line:column: what is to be seen there`
    fn seen(&self, finding: &Diagnostic, label: &Label, names: &ShortNames<'_>) -> String {
        let (place, text) = (self.views.place(label.span), about(finding, &label.message, names));
        if text.is_empty() { place } else { format!("{place}: {text}") }
    }

    /// The note on the other nodes or lines with the same fault: each place, with its key or value if that differs.
    fn others(&self, fault: &FindingGroup<'_>, names: &ShortNames<'_>) -> Option<String> {
        if fault.others.iter().all(|other| fault.is_on_same_client(other)) {
            return None;
        }

        let node_of = |finding: &Diagnostic| Some(names.in_sentence(finding.nodes.first()?).to_owned());
        let first_value = self.pen.value(fault.first);
        let place = |other: &&Diagnostic| {
            let (place, node) = (self.views.place(other.primary.span), node_of(other).unwrap_or_default());
            let is_new = |value: &String| {
                Some(value) != first_value.as_ref() && !node.trim_end_matches('`').ends_with(value)
            };
            let subject = self.members.own_subject(fault.first, other).map(|name| plain(&name).into_owned());
            match subject.or_else(|| self.pen.value(other).filter(is_new)) {
                Some(own) => format!("{place} ({own})"),
                None => place,
            }
        };
        // Nodes may share a line, as in an env file.
        let mut seen = HashSet::from_iter([self.views.place(fault.first.primary.span)]);
        let places =
            Vec::from_iter(fault.others.iter().map(place).filter(|place| seen.insert(place.clone())));
        let places = list(places.into_iter(), MOST_FAULTY);

        let nodes = fault.others.iter().map(|other| node_of(other));
        Some(match have(nodes, &node_of(fault.first).unwrap_or_default()) {
            Some(others_have) if places.is_empty() => format!("{others_have} the same problem"),
            None if places.is_empty() => return None,
            Some(others_have) => format!("{others_have} the same problem: {places}"),
            None => format!("the same problem occurs at {places}"),
        })
    }

    fn help(&self, fault: &FindingGroup<'_>, names: &ShortNames<'_>) -> Vec<String> {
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
                prose => shown.extend(with_commands(&HelpPart::join(&[prose]), self.width - MARGIN)),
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
fn about(finding: &Diagnostic, text: &str, names: &ShortNames<'_>) -> String {
    plain(&names.in_finding(finding, text)).into_owned()
}

/// `b and c have`; `None` unless each of `nodes` is known, and is another than the `first`.
fn have(nodes: impl Iterator<Item = Option<String>>, first: &str) -> Option<String> {
    let mut nodes: Vec<String> =
        nodes.map(|node| node.filter(|name| !name.is_empty() && name != first)).collect::<Option<_>>()?;
    nodes.dedup();
    Some(format!("{} {}", plain(&join_names(&nodes)), if nodes.len() == 1 { "has" } else { "have" }))
}

/// Such a label is a sentence about its node, and can stand by itself.
fn starts_with_mention(marked: &str) -> bool {
    renamed(marked, |_| Mention::default()).starts_with(' ')
}
