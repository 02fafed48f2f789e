//! New lines that fixes add beside existing ones: a setting of a node, a variable or a port of its container.

use super::prelude::*;
use knowledge::image::variable;
use reading::source::File;

const QUOTES: [char; 2] = ['"', '\''];

/// Gives `node` a setting that it does not have, where its other settings are.
pub(super) fn setting(cx: &Context<'_>, node: &Node, key: &str, value: &str) -> Option<Edit> {
    if let Some(first) = node.settings.iter().find(|s| s.origin == Origin::File && s.mapped.is_none()) {
        return before(
            cx.sources.file(first.name.file()),
            first.name.place(),
            &format!("{key}={value}"),
            true,
        );
    }
    let names = node.settings.iter().filter(|s| s.mapped.is_some()).map(|s| s.name.as_str());
    let style = variable::style(node.image.family, names).unwrap_or(Family::Apache);
    self::variable(cx, node, &variable::variable(style, key, node.versions)?, value)
}

/// Gives the container of `node` a variable that it does not have. Services may share the lines, so several nodes may need the same edit.
pub(super) fn variable(cx: &Context<'_>, node: &Node, name: &str, value: &str) -> Option<Edit> {
    let process = cx.model.process(node.process?)?;
    let first = process.environment.iter().min_by_key(|v| (v.from_file, v.name.file() != process.file))?;
    let is_assignment = first.listed || first.from_file;
    let text = if is_assignment { format!("{name}={value}") } else { format!("{name}: {value}") };
    before(cx.sources.file(first.name.file()), first.name.place(), &text, is_assignment)
}

/// Publishes `target` of the container as `published`.
pub(super) fn port(cx: &Context<'_>, process: &Process, published: u16, target: u16) -> Option<Edit> {
    let text = format!("{published}:{target}");
    let Some(last) = process.instance.ports.last() else { return first_port(cx, process, &text) };
    let place = last.text.place();
    let file = cx.sources.file(place.file);
    if last.long.is_some() {
        return None;
    }
    let line = Line::of(file, place);
    let end = line.end(file);
    let behind = file.text(place.range().end..end);
    if line.is_shared() {
        return Some(insert(place.file, place.range().end, format!(", \"{text}\"")));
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
    is_own.then(|| insert(image.file, line.start, format!("{indent}ports:\n{indent}  - \"{text}\"\n")))
}

/// `text` before the entry at `place`: on a line of its own, unless all entries are on one line.
fn before(file: &File, place: Span, text: &str, is_scalar: bool) -> Option<Edit> {
    let line = Line::of(file, place);
    if line.is_shared() {
        // In a file without structure, that is a broken line.
        let is_flow = line.before.contains(['{', '[']);
        let text = if is_scalar { format!("\"{text}\", ") } else { format!("{text}, ") };
        return is_flow.then(|| insert(place.file, place.range().start, text));
    }
    // The quotes of `- "KEY=value"`.
    let quote = line.before.get(line.before.trim_end_matches(QUOTES).len()..).unwrap_or("");
    Some(insert(place.file, line.start, format!("{}{text}{quote}\n", line.before)))
}

fn insert(file: reading::source::FileId, at: usize, replacement: String) -> Edit {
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
        let start = file.lines().get(file.line_of(place.start)).map_or(0, |start| *start as usize);
        let start = if start == 0 && file.bytes().starts_with(b"\xef\xbb\xbf") { 3 } else { start };
        Line { start, before: file.text(start..place.range().start).into_owned() }
    }

    /// Is there more before the entry than its indentation and the dash of a list?
    fn is_shared(&self) -> bool {
        !matches!(self.before.trim_end_matches(QUOTES).trim(), "" | "-")
    }

    /// Where it ends, before the line break.
    fn end(&self, file: &File) -> usize {
        let rest = file.bytes().get(self.start..).unwrap_or_default();
        self.start + rest.iter().position(|b| matches!(b, b'\n' | b'\r')).unwrap_or(rest.len())
    }
}
