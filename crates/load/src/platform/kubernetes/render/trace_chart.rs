//! Which line of a template has printed a rendered line, and which value is in it.
//!
//! The blocks of the template are lined up with the document, as a diff does. Where two ways to do that are equally good, a line has no
//! origin: the name of a file is better than a wrong line.

use super::template::{NamedTemplates, TemplateBlock, TemplatePart};
use super::trace_helper;
use super::values::{ChartValues, ValuesLeaf};
use crate::shared::prelude::*;
use crate::shared::yaml::value::YamlValue;
use kraftlint_reading::source::render::RenderedOrigin;

/// The most pairs of a line and a block that are compared for one document.
const MOST_PAIRS: usize = 1 << 20;

/// A rendered document.
pub(super) struct RenderedDocument<'d> {
    /// Each with its indentation, and without it.
    lines: Vec<(usize, Slice<'d>)>,
    root: &'d YamlValue,
    values: &'d ChartValues<'d>,
    definitions: &'d NamedTemplates<'d, 'd>,
}

/// For each rendered line, its block and its line there.
type Alignment = Vec<Option<(usize, usize)>>;

impl<'d> RenderedDocument<'d> {
    pub(super) fn new(
        text: &'d Text,
        root: &'d YamlValue,
        values: &'d ChartValues<'d>,
        definitions: &'d NamedTemplates<'d, 'd>,
    ) -> RenderedDocument<'d> {
        let lines = text
            .slice()
            .split(b'\n')
            .map(|line| (line.as_str().len() - line.as_str().trim_start().len(), line.trim()));
        let is_printed =
            |(_, line): &(usize, Slice<'_>)| !line.is_empty() && !line.as_str().starts_with("# Source: ");
        RenderedDocument { lines: lines.filter(is_printed).collect(), root, values, definitions }
    }

    /// `outline` has the blocks of each document of its template.
    pub(super) fn origins(&self, outline: &[Vec<TemplateBlock<'_>>]) -> Vec<RenderedOrigin> {
        let mut all: Vec<_> =
            outline.iter().filter_map(|blocks| Some((self.align(blocks)?, blocks))).collect();
        all.order_by_key(|((score, _), _)| *score);
        let Some(((score, alignment), blocks)) = all.pop() else { return Vec::new() };
        if all.last().is_some_and(|((other, _), _)| *other == score) {
            return Vec::new();
        }
        let (mut origins, mut at) = (Vec::new(), 0);
        for run in alignment.chunk_by(|a, b| a.is_none() && b.is_none()) {
            if let [Some((block, line))] = run {
                blocks
                    .get(*block)
                    .into_iter()
                    .for_each(|block| self.printed(at, block, *line, blocks, &mut origins));
            } else {
                // The blocks that may have printed these lines.
                let block = |line: Option<usize>| Some(alignment.get(line?).copied()??.0);
                let from = block(at.checked_sub(1)).map_or(0, |block| block + 1);
                let between =
                    blocks.get(from..block(Some(at + run.len())).unwrap_or(blocks.len())).unwrap_or_default();
                (at..at + run.len()).for_each(|at| self.inserted(at, between, &mut origins));
            }
            at += run.len();
        }
        origins
    }

    /// How much of the lines from `at` on a block explains, if it may have printed them.
    fn weight(&self, at: usize, block: &TemplateBlock<'_>) -> Option<usize> {
        let rendered = self.lines.get(at..at + block.lines.len())?;

        let mut weight = 0;
        for (line, (indent, text)) in block.lines.iter().zip(rendered) {
            if line.indent.is_some_and(|own| own != *indent) {
                return None;
            }
            for (part, text) in line.parts.iter().zip(line.split(*text)?) {
                let is_known = !part.is_action
                    || part.paths().any(|path| self.values.root.str(path) == unquoted(text).as_str());
                if is_known {
                    weight += text.as_str().len();
                }
            }
        }

        if weight > 0 { Some(weight) } else { None }
    }

    /// The best score, and the pairs of line and block on which the best alignments agree.
    fn align(&self, blocks: &[TemplateBlock<'_>]) -> Option<(usize, Alignment)> {
        let (rows, width) = (self.lines.len(), blocks.len() + 1);
        if rows * width > MOST_PAIRS {
            return None;
        }

        // The cell for a line and a block holds the best score from there on, and the score if the two are paired.
        let mut table = vec![(0, 0); (rows + 1) * width];
        let cell = |table: &[(usize, usize)], line: usize, block: usize| {
            table.get(line * width + block).copied().unwrap_or_default()
        };
        for line in (0..rows).rev() {
            for (at, block) in blocks.iter().enumerate().rev() {
                let paired = self
                    .weight(line, block)
                    .map_or(0, |weight| weight + cell(&table, line + block.lines.len(), block.next).0);
                let best = paired.max(cell(&table, line + 1, at).0).max(cell(&table, line, at + 1).0);
                *table.get_mut(line * width + at)? = (best, paired);
            }
        }

        let walk = |skips_lines: bool| {
            let (mut found, mut at): (Alignment, _) = (Vec::new(), 0);
            while found.len() < rows
                && let Some(block) = blocks.get(at)
            {
                let line = found.len();
                let (best, paired) = cell(&table, line, at);
                let (without_line, without_block) =
                    (cell(&table, line + 1, at).0 == best, cell(&table, line, at + 1).0 == best);
                if paired == best && !if skips_lines { without_line } else { without_block } {
                    found.extend((0..block.lines.len()).map(|line| Some((at, line))));
                    at = block.next;
                } else if without_line && (skips_lines || !without_block) {
                    found.push(None);
                } else {
                    at += 1;
                }
            }
            found.resize(rows, None);
            found
        };

        let both = walk(true).into_iter().zip(walk(false));
        let agreed = both.map(|(one, other)| if one == other { one } else { None });
        Some((cell(&table, 0, 0).0, agreed.collect()))
    }

    /// The origins in a line of a block.
    fn printed(
        &self,
        at: usize,
        block: &TemplateBlock<'_>,
        line: usize,
        all: &[TemplateBlock<'_>],
        origins: &mut Vec<RenderedOrigin>,
    ) {
        let (Some((_, rendered)), Some(line)) = (self.lines.get(at), block.lines.get(line)) else { return };
        let mut found = vec![RenderedOrigin { rendered: rendered.span(), source: line.span, through: None }];
        for (part, text) in line.parts.iter().zip(line.split(*rendered).unwrap_or_default()) {
            found.push(RenderedOrigin { rendered: text.span(), source: part.span, through: None });
            if part.is_action {
                found.extend(trace_helper::origins(part, unquoted(text), self.definitions, self.values));
                found.extend(self.taken(at, part, unquoted(text), block));
            }
        }
        // A loop also fits the lines that an action beside it has printed.
        let before = origins.len();
        let is_guess = !block.scopes.is_empty() && found.iter().all(|one| one.through.is_none());
        if is_guess && line.parts.iter().any(|part| part.is_action) {
            origins.extend(self.copied(at, all));
        }
        if origins.len() == before {
            origins.extend(found.into_iter().filter(|one| !one.rendered.is_empty()));
        }
    }

    /// The values that an action has printed as `text`.
    fn taken(
        &self,
        at: usize,
        action: &TemplatePart<'_>,
        text: Slice<'_>,
        block: &TemplateBlock<'_>,
    ) -> Vec<RenderedOrigin> {
        let origin = |text: Slice<'_>, source: Span| RenderedOrigin {
            rendered: text.span(),
            source,
            through: Some(action.span),
        };
        let paths: Vec<&str> = action.paths().collect();
        let is_local = action.text.starts_with(['.', '$'])
            && paths.is_empty()
            && !action.text.contains(".Release")
            && !action.text.contains(".Chart");
        let subject = action.text.split_whitespace().next().unwrap_or("");
        let field = subject.rsplit_once('.').map(|(_, field)| field).filter(|field| !field.is_empty());
        let is_it = |leaf: &ValuesLeaf<'_>| {
            let fits = || match field {
                // With a default, an item may have no such field.
                Some(field) => {
                    leaf.key.is_some_and(|key| key.as_str() == field)
                        && (leaf.item.is_some() || !action.text.contains("default"))
                }
                None => self.names_key(at, leaf),
            };
            paths.iter().any(|path| leaf.is_at(path))
                || is_local
                    && block.scopes.iter().any(|scope| {
                        leaf.is_at(scope)
                            || leaf.is_below(scope) && fits() && self.names_item(text.span(), leaf)
                    })
        };
        if let Some(leaf) = only(self.values.equal_to(text.as_str()).iter().filter(|leaf| is_it(leaf))) {
            return vec![origin(text, leaf.text.span())];
        }

        // A variable may stand for any section of the values, as in `$pool.replicas`.
        let has_field = |leaf: &&ValuesLeaf<'_>| leaf.key.is_some_and(|key| Some(key.as_str()) == field);
        if is_local
            && block.scopes.is_empty()
            && !action.text.contains("default")
            && let Some(leaf) = only(self.values.equal_to(text.as_str()).iter().filter(has_field))
        {
            return vec![origin(text, leaf.text.span())];
        }

        // The items of a list that is joined, or the key of a loop.
        let items = text.split(b',').filter_map(|item| {
            let leaves = self.values.equal_to(item.as_str()).iter();
            let leaf = only(
                leaves.filter(|leaf| leaf.key.is_none() && paths.iter().any(|path| leaf.is_below(path))),
            )?;
            Some(origin(item, leaf.text.span()))
        });
        let key = if is_local && field.is_none() {
            let keys = block.scopes.iter().flat_map(|scope| self.values.root.at(scope).entries());
            let word = letters(text.as_str());
            only(keys.filter(|(key, _)| letters(key.as_str()) == word))
        } else {
            None
        };

        let mut found: Vec<RenderedOrigin> = items.collect();
        if let [path] = paths.as_slice()
            && found.len() > 1
            && found.len() == text.split(b',').count()
        {
            let (above, last) = path
                .rsplit_once('.')
                .map_or((self.values.root, *path), |(above, last)| (self.values.root.at(above), last));
            let keys = above.entries().iter().filter(|(key, _)| key.as_str() == last);
            found.extend(keys.map(|(key, _)| origin(text, key.span())));
        }
        if let (Some((key, _)), Some((_, line))) = (key, self.lines.get(at)) {
            // With `KAFKA_` before it, the name still comes from this key.
            let printed = match pair(*line) {
                Some((own, _)) if own.span().contains(text.span()) => own,
                Some((_, value)) => value,
                None => text,
            };
            found.push(origin(printed, key.span()));
        }
        found
    }

    /// The origins in a line that none of the template's lines has printed.
    fn inserted(&self, at: usize, between: &[TemplateBlock<'_>], origins: &mut Vec<RenderedOrigin>) {
        let copied = self.copied(at, between);
        if let ([], [TemplateBlock { open: Some(action), .. }], Some((_, line))) =
            (copied.as_slice(), between, self.lines.get(at))
        {
            origins.push(RenderedOrigin { rendered: line.span(), source: action.span, through: None });
        }
        origins.extend(copied);
    }

    /// The line, or its key and its value, in the values that one of these blocks prints as a whole.
    fn copied(&self, at: usize, blocks: &[TemplateBlock<'_>]) -> Vec<RenderedOrigin> {
        let Some((_, line)) = self.lines.get(at).copied() else { return Vec::new() };
        let (key, value) = pair(line).map_or((None, unquoted(item(line))), |(key, value)| (Some(key), value));
        let mut found = Vec::new();
        for (action, block) in blocks.iter().filter_map(|block| Some((block.open.as_ref()?, block))) {
            let origin = |rendered: Slice<'_>, source: Span| RenderedOrigin {
                rendered: rendered.span(),
                source,
                through: Some(action.span),
            };
            let paths: Vec<&str> = action.paths().chain(block.scopes.iter().copied()).collect();
            let lines = paths
                .iter()
                .flat_map(|path| self.values.texts(path))
                .flat_map(|text| text.slice().split(b'\n'));
            found.extend(
                lines
                    .map(Slice::trim)
                    .filter(|own| own.as_str() == line.as_str())
                    .map(|own| vec![origin(line, own.span())]),
            );
            let is_it = |leaf: &&ValuesLeaf<'_>| {
                leaf.key.map(Text::as_str) == key.map(Slice::as_str)
                    && paths.iter().any(|path| leaf.is_below(path))
                    && self.names_item(value.span(), leaf)
            };
            for leaf in self.values.equal_to(value.as_str()).iter().filter(is_it) {
                let whole = origin(line, leaf.key.unwrap_or(leaf.text).span());
                found.push(vec![whole, origin(value, leaf.text.span())]);
            }
        }
        only(found.into_iter()).unwrap_or_default()
    }

    /// Does the line name the key of a value? A variable has its name on the line before.
    fn names_key(&self, at: usize, leaf: &ValuesLeaf<'_>) -> bool {
        let line = |at: usize| self.lines.get(at).map_or("", |(_, line)| line.as_str());
        let name = if line(at).starts_with("value:") {
            line(at.saturating_sub(1))
        } else {
            line(at).split([':', '=']).next().unwrap_or("")
        };
        leaf.key.is_none_or(|key| letters(name).ends_with(&letters(key.as_str())))
    }

    /// Whether `place` is inside something named after the list item that holds `leaf`. True without such an item.
    fn names_item(&self, place: Span, leaf: &ValuesLeaf<'_>) -> bool {
        if !leaf.is_in_list {
            return true;
        }
        let Some(item) = leaf.item else { return true };

        let around = std::iter::successors(Some(self.root), |value: &&YamlValue| {
            let below = value.list().iter().chain(value.entries().iter().map(|(_, value)| value));
            below.take_while(|one| one.place().is_some_and(|own| own.start <= place.start)).last()
        });
        let mut names = around
            .flat_map(|value| [value.str("name"), value.str("metadata.name"), value.str("spec.topicName")]);
        names.any(|name| name.strip_suffix(item).is_some_and(|start| !start.ends_with(char::is_alphanumeric)))
    }
}

fn only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    let first = all.next()?;
    if all.next().is_some() {
        return None;
    }
    Some(first)
}

/// The same for `log.dirs` and `LOG_DIRS`.
fn letters(text: &str) -> String {
    text.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

fn unquoted(text: Slice<'_>) -> Slice<'_> {
    let (text, all) = (text.trim(), text.trim().as_str());
    let is_quoted =
        all.len() > 1 && ['"', '\''].iter().any(|quote| all.starts_with(*quote) && all.ends_with(*quote));
    if is_quoted { text.range(1..all.len() - 1) } else { text }
}

/// A line without the dash of a list.
fn item(line: Slice<'_>) -> Slice<'_> {
    if line.as_str().starts_with("- ") { line.range(2..line.as_str().len()) } else { line }
}

/// The two sides of `key: value` or `key=value`.
fn pair(line: Slice<'_>) -> Option<(Slice<'_>, Slice<'_>)> {
    let line = item(line);
    let at = [": ", "="].iter().filter_map(|sign| line.as_str().find(sign)).min()?;
    Some((unquoted(line.range(0..at)), unquoted(line.range(at + 1..line.as_str().len()))))
}
