//! KL012: two lines of a template that Ansible writes as one.
//!
//! Source: the module `template` turns on Jinja's `trim_blocks`, which drops the line break after `%}` and
//! `#}`. A minus at either end of a tag drops all white space on that side.

use std::ops::Range;

use super::known_keys::is_known;
use crate::base::finding::GarbledPart;
use crate::base::prelude::*;
use kraftlint_model::PropertyFileKind;
use kraftlint_reading::source::File;

/// No key is longer than this.
const LONGEST_KEY: usize = 200;

pub(crate) fn check(cx: &OneFile<'_>, out: &mut Sink) {
    let file = cx.sources.file(cx.document.file);
    let node = cx.document.node.and_then(|at| cx.model.node(at));
    let Some(rendering) = file.rendering() else { return };
    if node.is_none_or(|node| node.host.is_none()) {
        return;
    }

    let mut starts = Vec::from_iter(rendering.origins.iter().map(|part| part.rendered.start));
    starts.dedup();

    let mut previous: Option<Entry> = None;
    for entry in starts.into_iter().filter_map(|start| Entry::at(cx, start)) {
        let Some(first) = previous.as_ref().filter(|first| first.line == entry.line) else {
            previous = Some(entry);
            continue;
        };
        if let Some(finding) = joined(cx, first, &entry) {
            out.push(finding);
            previous = Some(entry);
        }
    }
}

/// The start of a setting or a comment in the rendered file.
struct Entry {
    /// `None` for a comment.
    key: Option<String>,
    /// The key, or the sign of the comment.
    span: Span,
    line: usize,
    /// The text or the expression that prints it.
    in_template: Span,
    /// The same for what is printed before it.
    before: Option<Span>,
}

impl Entry {
    fn at(cx: &OneFile<'_>, offset: u32) -> Option<Entry> {
        let file = cx.sources.file(cx.document.file);
        let text = file.text(offset as usize..file.bytes().len().min(offset as usize + LONGEST_KEY));
        let rest = text.trim_start_matches([' ', '\t']);
        let key = if rest.starts_with('#') { None } else { Some(key_of(rest)?) };

        let start = offset as usize + text.len() - rest.len();
        Some(Entry {
            key: key.map(str::to_owned),
            span: Span::new(cx.document.file, start..start + key.map_or(1, str::len)),
            line: file.line_of(offset),
            in_template: printed_by(cx, start)?,
            before: printed_by(cx, (offset as usize).saturating_sub(1)),
        })
    }
}

/// The place in the template for a byte of the rendered file.
fn printed_by(cx: &OneFile<'_>, offset: usize) -> Option<Span> {
    let byte = Span::new(cx.document.file, offset..offset + 1);
    let origin = cx.sources.file(byte.file).rendering()?.origin_at(byte)?;
    Some(origin.use_in_template.unwrap_or_else(|| cx.sources.origin(byte)))
}

/// The key with which `text` starts. The options of a login are none: people join those on purpose.
fn key_of(text: &str) -> Option<&str> {
    let (key, value) = text.split_once('=')?;
    let key = key.trim_end_matches(' ');
    let is_name = key.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    let is_option = key.starts_with("user_") || value.starts_with('"');
    (is_known(PropertyFileKind::Server, key) || (is_name && key.contains('.') && !is_option)).then_some(key)
}

fn joined(cx: &OneFile<'_>, first: &Entry, second: &Entry) -> Option<Finding> {
    let result = match (&first.key, &second.key) {
        (Some(first), Some(second)) => format!("{second} becomes part of the value of {first}"),
        (Some(first), None) => format!("a comment becomes part of the value of {first}"),
        // A lone `#` turns the setting off on purpose.
        (None, Some(key)) if second.span.start > first.span.end + 1 => {
            format!("{key} becomes part of a comment")
        }
        (None, _) => return None,
    };
    let id = first.in_template.file;
    if second.in_template.file != id {
        return None;
    }

    let template = cx.sources.file(id);
    let line = last_line(template, first, second)?;
    let cause = Cause::after(template, line)?;
    let message = format!("Ansible removes the line break {} this tag, so {result}", cause.side);

    let mut finding = Finding::new(Code::KL012, Span::new(id, cause.tag), message)
        .label("joins two lines")
        .related(second.span, "ends up on the line before it")
        .help(cause.help);
    finding.keys.extend(first.key.iter().chain(&second.key).cloned());
    finding.impact.garbles = Some(GarbledPart::Line(second.span));
    Some(finding)
}

/// The line of the template after which `first` should end. A loop inside its value may have
/// several lines, which must stay joined.
fn last_line(template: &File, first: &Entry, second: &Entry) -> Option<usize> {
    let end_of_value = template.line_of(second.before?.start);
    let (first, second) = (first.in_template.start, second.in_template.start);
    let (own, next) = (template.line_of(first), template.line_of(second));
    // Two entries from one line only lack a line break if a loop repeats that whole line.
    if own == next {
        let is_repeated = first == second && Line::start(template, own)? == first as usize;
        return is_repeated.then_some(own);
    }

    let mut open_blocks = 0;
    for number in own..template.lines().len() {
        let line = Line::of(template, number)?;
        let text = line.text.get((first as usize).saturating_sub(line.start)..)?;
        for tag in text.split("{%").skip(1) {
            match tag.split(|c: char| !c.is_ascii_alphabetic()).find(|word| !word.is_empty()) {
                Some("if" | "for") => open_blocks += 1,
                Some("endif" | "endfor") => open_blocks -= 1,
                _ => {}
            }
        }
        if (open_blocks <= 0 && number >= end_of_value) || number + 1 == next {
            return Some(number);
        }
    }
    None
}

/// The tag that drops a line break.
struct Cause {
    tag: Range<usize>,
    /// Where the line break is, seen from the tag.
    side: &'static str,
    help: String,
}

impl Cause {
    fn after(template: &File, number: usize) -> Option<Cause> {
        let line = Line::of(template, number)?;
        let mut below = (number + 1..).map_while(|number| Line::of(template, number));
        let next = below.find(|line| !line.text.is_empty())?;

        let ends_with_block = line.text.ends_with("%}") || line.text.ends_with("#}");
        let own_minus = ["-%}", "-#}", "-}}"].into_iter().find(|end| line.text.ends_with(end));
        let next_minus = ["{%-", "{#-", "{{-"].into_iter().find(|start| next.text.starts_with(start));

        let remove = match (own_minus, next_minus) {
            (Some(own), Some(next)) => format!("Remove the minus from `{own}` and from the next `{next}`"),
            (None, Some(next)) if ends_with_block => format!("Remove the minus from the next `{next}`"),
            (Some(sign), None) | (None, Some(sign)) => format!("Remove the minus from `{sign}`"),
            (None, None) if ends_with_block => {
                let help = "Add an empty line directly below the marked tag. When a line ends with a tag, Ansible \
                     removes the line break, so Kafka reads two lines as one.";
                return Some(Cause { tag: line.last_tag()?, side: "after", help: help.to_owned() });
            }
            (None, None) => return None,
        };
        let add = if ends_with_block { ", and add an empty line after this tag" } else { "" };
        let help = format!(
            "{remove}{add}. A minus sign in a tag strips the line breaks next to it, so Kafka reads two \
             lines as one."
        );

        if ends_with_block || own_minus.is_some() {
            return Some(Cause { tag: line.last_tag()?, side: "after", help });
        }
        Some(Cause { tag: next.first_tag()?, side: "before", help })
    }
}

/// A line of a template, without the white space around it.
struct Line {
    start: usize,
    text: String,
}

impl Line {
    /// Where its text starts, after the indentation.
    fn start(template: &File, number: usize) -> Option<usize> {
        let start = *template.lines().get(number)? as usize;
        Some(start + template.bytes().get(start..)?.iter().position(|byte| !b" \t".contains(byte))?)
    }

    fn of(template: &File, number: usize) -> Option<Line> {
        let start = Line::start(template, number)?;
        let end = template.lines().get(number + 1).map_or(template.bytes().len(), |end| *end as usize);
        let text = std::str::from_utf8(template.bytes().get(start..end)?).ok()?;
        Some(Line { start, text: text.trim_end().to_owned() })
    }

    fn first_tag(&self) -> Option<Range<usize>> {
        let end = ["%}", "#}", "}}"].iter().filter_map(|end| self.text.find(end)).min()?;
        Some(self.start..self.start + end + 2)
    }

    fn last_tag(&self) -> Option<Range<usize>> {
        let start = ["{%", "{#", "{{"].iter().filter_map(|start| self.text.rfind(start)).max()?;
        Some(self.start + start..self.start + self.text.len())
    }
}
