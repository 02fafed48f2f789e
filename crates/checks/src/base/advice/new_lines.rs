//! The lines that fixes add or remove: a setting of a node, a variable or a port of its container.

use crate::base::advice::key_spelling::for_own_script;
use crate::base::advice::notation::EntryNotation;
use crate::base::platform::containers::only_takes_strings;
use crate::base::prelude::*;
use kraftlint_knowledge::image::style;
use kraftlint_reading::source::{DIRECTIVE_PREFIX, File};

const QUOTES: [char; 2] = ['"', '\''];

/// An entry that the user has written. New ones look the same, and go before it.
pub(crate) struct SampleEntry<'s> {
    pub(crate) notation: EntryNotation,
    pub(crate) is_variable: bool,
    file: &'s File,
    /// Its name, with the quote before it.
    start: Span,
    pub(crate) name: Span,
    line: Line,
}

impl<'s> SampleEntry<'s> {
    /// Where `node` gets new settings: in its property file if it has one, and beside its id, which it shares with no other node.
    pub(crate) fn of_node(cx: &Context<'s>, node: &Node) -> Option<SampleEntry<'s>> {
        let all = || node.id_setting().into_iter().chain(node.settings.iter());
        let in_file = all().filter(|s| s.origin == SettingOrigin::File && s.mapped_key.is_none());
        let variables = all().filter(|s| {
            matches!(s.origin, SettingOrigin::Environment | SettingOrigin::EnvFile)
                || s.origin == SettingOrigin::File && s.mapped_key.is_some()
        });
        let sample = in_file.chain(variables).find_map(|setting| SampleEntry::of_setting(cx, node, setting));
        sample.or_else(|| SampleEntry::of_container(cx, node).filter(|_| !starts_with_sample(node)))
    }

    pub(crate) fn of_setting(cx: &Context<'s>, node: &Node, setting: &Setting) -> Option<SampleEntry<'s>> {
        SampleEntry::of(cx, node, &setting.name, setting.mapped_key.is_some())
    }

    /// The first variable of its container. Services may share it, so several nodes may need the same edit.
    pub(crate) fn of_container(cx: &Context<'s>, node: &Node) -> Option<SampleEntry<'s>> {
        let process = cx.process_of(node)?;
        let first =
            process.environment.iter().min_by_key(|v| (v.is_from_env_file, v.name.file() != process.file))?;
        SampleEntry::of(cx, node, &first.name, true)
    }

    /// `None` if the name is not written out, as in a sample file that a script only names.
    pub(crate) fn of(
        cx: &Context<'s>,
        node: &Node,
        name: &Text,
        is_variable: bool,
    ) -> Option<SampleEntry<'s>> {
        let (span, file) = (name.span(), cx.sources.file(name.file()));
        if file.text(span.range()) != name.as_str() {
            return None;
        }
        let mut line = Line::of(file, span);
        let quote = line.before.chars().next_back().filter(|c| QUOTES.contains(c));
        line.before.truncate(line.before.len() - usize::from(quote.is_some()));
        let rest = file.text(span.range().end..line.end(file).max(span.range().end));
        let notation = if line.before.trim_end().ends_with("name:") {
            EntryNotation::Object
        } else if rest.trim_start_matches(QUOTES).starts_with(':') {
            let id = node.id_setting().map(|id| id.value.place());
            let is_quoted = |place: Span| cx.sources.text(place).starts_with(QUOTES);
            EntryNotation::Mapping {
                quotes_numbers: is_variable
                    && (only_takes_strings(cx.model, node) || id.is_some_and(is_quoted)),
            }
        } else {
            EntryNotation::assignment(&line.before, quote)
        };
        let at = span.range().start - usize::from(quote.is_some());
        Some(SampleEntry {
            notation,
            is_variable,
            file,
            start: Span::new(span.file, at..at),
            name: span,
            line,
        })
    }

    /// Is it in a mapping such as `{a: 1, b: 2}`?
    pub(crate) fn is_in_braces(&self) -> bool {
        matches!(self.notation, EntryNotation::Mapping { .. }) && self.line.before.contains(": {")
    }

    /// Does its block have a line for `name` that does not reach the node? A second one would not either.
    fn has_beside(&self, indent: &str, name: &str) -> bool {
        let (starts, own) = (self.file.lines(), self.file.line_of(self.start.start));
        let text = |at: usize| {
            let end = starts.get(at + 1).map_or(self.file.bytes().len(), |end| *end as usize);
            Some(self.file.text(*starts.get(at)? as usize..end)).filter(|line| line.starts_with(indent))
        };
        let (above, below) = ((0..own).rev().map_while(text), (own..starts.len()).map_while(text));
        let sets = |line: &str| {
            line.trim_start_matches([' ', '-', '"', '\''])
                .strip_prefix(name)
                .is_some_and(|rest| rest.starts_with([':', '=']))
        };
        above.chain(below).any(|line| sets(&line))
    }

    /// Adds these names and values: each on a line of its own, unless all entries are on one line.
    pub(crate) fn insert(&self, entries: &[(String, &str)]) -> Option<Edit> {
        let (before, word) = (&self.line.before, self.line.before.trim_start());
        let indent = before.strip_suffix(word)?;
        if entries.iter().any(|(name, _)| self.has_beside(indent, name)) {
            return None;
        }
        let each = |write: &dyn Fn(&str, &str) -> String| {
            entries.iter().map(|(name, value)| write(name, value)).collect()
        };
        let lines = |write: &dyn Fn(&str, &str) -> String| {
            Some(insert(self.start.file, self.line.start_with_directives(self.file), each(write)))
        };
        let in_line =
            |write: &dyn Fn(&str, &str) -> String| Some(Edit { span: self.start, replacement: each(write) });
        let end = if self.line.is_continued(self.file) { " \\\n" } else { "\n" };
        let as_sample =
            |name: &str, value: &str| format!("{indent}{}{end}", self.notation.write(name, value));
        match self.notation {
            EntryNotation::Object if word == "- name: " => {
                lines(&|name, value| format!("{before}{name}\n{indent}  value: \"{value}\"\n"))
            }
            EntryNotation::Object if word.replace(' ', "") == "-{name:" => lines(&as_sample),
            EntryNotation::Mapping { .. } if word.is_empty() => lines(&as_sample),
            EntryNotation::Assignment { after, .. } if word == after => lines(&as_sample),
            EntryNotation::Mapping { .. } if word.contains('{') => {
                in_line(&|name, value| format!("{name}: \"{value}\", "))
            }
            EntryNotation::Assignment { .. }
                if word.contains('[') && word.trim_end().ends_with(['[', ',']) =>
            {
                in_line(&|name, value| format!("\"{name}={value}\", "))
            }
            _ => None,
        }
    }
}

/// Does a command start it with Kafka's sample file? Then no script turns variables into settings.
pub(super) fn starts_with_sample(node: &Node) -> bool {
    node.entrypoint.is_none() && node.sample.is_some()
}

/// The setting of `node` for `key`, unless it comes from its image.
pub(crate) fn written<'n>(node: &'n Node, key: &str) -> Option<&'n Setting> {
    node.settings.get(key).filter(|setting| setting.origin != SettingOrigin::Image)
}

/// The name under which `node` gets `key` in the place of `sample`.
pub(crate) fn name_beside(node: &Node, key: &str, sample: Option<&SampleEntry<'_>>) -> Option<String> {
    if sample.map_or(node.entrypoint.is_none(), |sample| !sample.is_variable) {
        return Some(key.to_owned());
    }
    if let Some(variable) = for_own_script(node, key) {
        return Some(variable);
    }
    let names = node.settings.iter().filter(|s| s.mapped_key.is_some()).map(|s| s.name.as_str());
    style::of_container(node.image.facts, names)?.variable_for_key(key, node.versions)
}

/// Gives the container of `node` a variable that it does not have.
pub(crate) fn variable(cx: &Context<'_>, node: &Node, name: &str, value: &str) -> Option<Edit> {
    SampleEntry::of_container(cx, node)?.insert(&[(name.to_owned(), value)])
}

/// The line with `new` in place of `part`, if that is all that a variable has: `PORT=9093`.
pub(crate) fn variable_line(cx: &Context<'_>, part: Slice<'_>, new: &str) -> Option<String> {
    let span = cx.sources.origin(part.span());
    let file = cx.sources.file(span.file);
    let line = file.line_of(span.start);
    let end = file.lines().get(line + 1).map_or(file.bytes().len(), |end| *end as usize);
    let before = file.text(*file.lines().get(line)? as usize..span.range().start);
    let after = file.text(span.range().end.min(end)..end);

    let name = before.trim().trim_end_matches(['"', '\'', ' ']).strip_suffix(['=', ':'])?;
    let is_alone = name.chars().all(|sign| sign.is_ascii_alphanumeric() || "_.".contains(sign))
        && after.trim().trim_matches(['"', '\'']).is_empty()
        && cx.sources.text(span) == part.as_str();
    is_alone.then(|| format!("{}{new}{}", before.trim_start(), after.trim()))
}

/// A value as its file has it, with its variables and without its quotes. `None` if it has spaces or several lines.
pub(crate) fn as_written(cx: &Context<'_>, value: &Text) -> Option<String> {
    let written = cx.sources.text(value.place());
    let bare = written.trim_matches(QUOTES);
    (!bare.contains(char::is_whitespace)).then(|| bare.to_owned())
}

/// The other nodes that get `setting` from the same line, through an anchor or an env file.
pub(crate) fn sharing<'m>(
    cx: &Context<'m>,
    node: &Node,
    setting: &Setting,
) -> impl Iterator<Item = &'m Node> {
    let all = node.process.into_iter().flat_map(|at| cx.model.nodes_of(at.deployment));
    let shares = |other: &Node| {
        other.settings.get(setting.key()).is_some_and(|s| s.name.span() == setting.name.span())
    };
    all.filter(move |other| *other != node && shares(other))
}

/// The fix that removes the line of a setting. There is none if a node with other roles needs it, or if an overridden value would count then.
pub(crate) fn removal(cx: &Context<'_>, node: &Node, setting: &Setting) -> Option<Fix> {
    let SampleEntry { notation, file, line, .. } = SampleEntry::of_setting(cx, node, setting)?;
    let end = line.end(file);
    let is_alone = notation != EntryNotation::Object
        && !line.is_shared()
        && !line.is_continued(file)
        && setting.value.file() == setting.name.file()
        && (line.start..=end).contains(&setting.value.place().range().end)
        && !file.text(line.start..end).ends_with(['\\', ',']);
    let has_same_roles =
        |other: &Node| other.is_broker() == node.is_broker() && other.is_controller() == node.is_controller();
    if !is_alone || !setting.overridden.is_empty() || !sharing(cx, node, setting).all(has_same_roles) {
        return None;
    }
    let next =
        file.lines().get(file.line_of(setting.name.span().start) + 1).map_or(end, |start| *start as usize);
    let edit = Edit { span: Span::new(setting.name.file(), line.start..next), replacement: String::new() };
    Some(Fix { safety: Safety::Safe, message: format!("remove {}", setting.name), edits: vec![edit] })
}

/// Publishes `target` of the container as `published`.
pub(crate) fn port(cx: &Context<'_>, process: &Process, text: &str) -> Option<Edit> {
    let Some(last) = process.instance.ports.last() else { return first_port(cx, process, text) };
    let place = last.text.place();
    let file = cx.sources.file(place.file);
    if last.long_form.is_some() {
        return None;
    }
    let line = Line::of(file, place);
    let end = line.end(file);
    let behind = file.text(place.range().end..end);
    if line.is_shared() {
        let before = line.before.trim_end_matches(QUOTES).trim_end_matches([' ', '=']);
        if let Some(rest) = before.strip_suffix("-p").or(before.strip_suffix("--publish")) {
            return Some(insert(place.file, line.start + rest.len(), format!("-p {text} ")));
        }
        let is_list = before.ends_with(['[', ',']);
        return is_list.then(|| insert(place.file, place.range().end, format!(", \"{text}\"")));
    }
    if !behind.trim().is_empty() && !behind.trim_start().starts_with('#') {
        return None;
    }
    let quote = file.text(place.range()).chars().next().filter(|c| QUOTES.contains(c)).map(String::from);
    let quote = quote.unwrap_or_default();
    Some(insert(place.file, end, format!("\n{}{quote}{text}{quote}", line.before)))
}

/// A `ports` list above the image of a service that publishes nothing.
fn first_port(cx: &Context<'_>, process: &Process, text: &str) -> Option<Edit> {
    let image = process.image.as_ref()?.place();
    let file = cx.sources.file(image.file);
    let line = Line::of(file, image);
    let indent = line.before.strip_suffix("image: ").filter(|indent| indent.trim().is_empty())?;
    // Otherwise the image is in a block that other services share, too.
    let own = file.text(process.name.place().range().end..line.start);
    let is_inner = |l: &str| l.trim().is_empty() || l.starts_with(indent);
    let is_own = process.file == image.file && own.lines().skip(1).all(is_inner) && !own.is_empty();

    // A second key beside `ports: []` would break the file.
    let below = file.text(line.start..file.bytes().len());
    let mut lines = own.lines().chain(below.lines().take_while(|l| is_inner(l)));
    let has_key = lines.any(|l| l.strip_prefix(indent).is_some_and(|rest| rest.starts_with("ports:")));
    (is_own && !has_key)
        .then(|| insert(image.file, line.start, format!("{indent}ports:\n{indent}  - \"{text}\"\n")))
}

fn insert(file: kraftlint_reading::source::FileId, at: usize, replacement: String) -> Edit {
    Edit { span: Span::new(file, at..at), replacement }
}

/// The line in which an entry starts.
struct Line {
    start: usize,
    /// What is on it before the entry.
    before: String,
}

impl Line {
    fn of(file: &File, place: Span) -> Line {
        let start = file.line_start(file.line_of(place.start));
        Line { start, before: file.text(start..place.range().start).into_owned() }
    }

    /// Where new lines go, so that they do not part it from a comment that ignores its finding.
    fn start_with_directives(&self, file: &File) -> usize {
        let above = file.bytes().get(..self.start).unwrap_or_default();
        let (mut at, mut start) = (self.start, self.start);
        for line in above.split_inclusive(|byte| *byte == b'\n').rev() {
            let Some(comment) = line.trim_ascii_start().strip_prefix(b"#") else { break };
            at -= line.len();
            if comment.trim_ascii_start().starts_with(DIRECTIVE_PREFIX.as_bytes()) {
                start = at;
            }
        }
        start
    }

    /// Is there more before the entry than its indentation and the dash of a list?
    fn is_shared(&self) -> bool {
        !matches!(self.before.trim_end_matches(QUOTES).trim(), "" | "-")
    }

    /// Does the line above end with a backslash?
    fn is_continued(&self, file: &File) -> bool {
        let above = file.bytes().get(..self.start).unwrap_or_default();
        above.ends_with(b"\\\n") || above.ends_with(b"\\\r\n")
    }

    /// Where it ends, before the line break.
    fn end(&self, file: &File) -> usize {
        let rest = file.bytes().get(self.start..).unwrap_or_default();
        self.start + rest.iter().position(|b| matches!(b, b'\n' | b'\r')).unwrap_or(rest.len())
    }
}
