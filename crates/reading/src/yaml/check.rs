//! What go-yaml rejects although it is readable YAML, and duplicate keys.

use std::ops::Range;

use super::{Node, NodeId, ScalarType, Shape, Stretch, YamlProblem, YamlStyle, YamlTree, plain};
use crate::invisible;
use crate::sort::StableSort as _;
use crate::source::Span;
use crate::source::without_mark;

/// With more keys than this, a mapping gets a sorted index; below that, a linear search is faster.
const SMALL: usize = 48;

/// go-yaml's limit for aliases: up to the first number of nodes, nearly all may come from aliases, above the
/// second only a tenth.
const ALIAS_RANGE: (u64, u64) = (400_000, 4_000_000);

/// Adds something that go-yaml rejects. An empty span is replaced by the character before it.
pub(super) fn refuse(tree: &mut YamlTree, source: &str, span: Span, message: impl Into<String>) {
    let span = if span.is_empty() { before(source, span) } else { span };
    tree.problems.push(YamlProblem::Refused { span, message: message.into(), is_tab: false });
}

fn refuse_tab(tree: &mut YamlTree, source: &str, span: Span, message: &str) {
    let span = if span.is_empty() { before(source, span) } else { span };
    tree.problems.push(YamlProblem::Refused { span, message: message.to_owned(), is_tab: true });
}

/// Rejects a `...`, which ends a document, before the first document has started.
pub(super) fn leading_end(tree: &mut YamlTree, source: &str) {
    let body = without_mark(source);
    let mut start = source.len() - body.len();
    for line in body.split_inclusive(['\r', '\n']) {
        let text = line.trim_start_matches([' ', '\t']).trim_end_matches(['\r', '\n']);
        if !text.is_empty() && !text.starts_with('#') {
            let behind = line.strip_prefix("...").map(|rest| rest.chars().next());
            if behind.is_some_and(|next| next.is_none_or(|c| matches!(c, ' ' | '\t' | '\r' | '\n'))) {
                let span = Span::new(tree.file, start..start + 3);
                let message = "there is nothing before this `...`, which ends a document".to_owned();
                tree.problems.push(YamlProblem::Syntax { span, message, inside: None, stops_libyaml: true });
            }
            return;
        }
        start += line.len();
    }
}

/// Rejects keys with invisible characters, and removes these characters as the author would.
pub(super) fn invisible(tree: &mut YamlTree, source: &str, mapping: Shape) {
    let Shape::Mapping { pairs, .. } = mapping else { return };
    let keys = pairs.of(&tree.pairs).iter().map(|pair| pair.0);
    let odd: Vec<_> = keys.filter_map(|key| Some((key, invisible::meant(tree.str(key)?)?))).collect();
    for (key, (meant, character)) in odd {
        let span = tree.span(key);
        // If it broke the document, it has already been reported.
        if !tree
            .problems
            .iter()
            .any(|p| matches!(p, YamlProblem::Syntax { span: at, .. } if span.contains(*at)))
        {
            let message = format!(
                "there is an invisible {} in the key `{meant}`; Compose reads it as part of the key",
                invisible::describe(character)
            );
            refuse(tree, source, span, message);
        }
        let start = tree.decoded.len();
        tree.decoded.push_str(&meant);
        let run = Stretch::new(start, tree.decoded.len());
        if let Some(Node { shape: Shape::Scalar { decoded, text, .. }, .. }) =
            tree.nodes.get_mut(key.0 as usize)
        {
            (*decoded, *text) = (true, run);
        }
    }
}

/// The character before an empty span.
fn before(source: &str, span: Span) -> Span {
    let before = source.get(..span.start as usize).unwrap_or_default();
    let width = before.chars().next_back().map_or(0, char::len_utf8);
    Span::new(span.file, before.len() - width..before.len())
}

/// Duplicate keys, merge keys, and keys that are not strings.
pub(super) fn mapping(tree: &mut YamlTree, source: &str, id: NodeId, run: Stretch) {
    let pairs = run.of(&tree.pairs);
    let mut found: Vec<YamlProblem> = Vec::new();
    let mut merge = None;
    for (key, value) in pairs {
        let Some(target) = tree.resolve(*key) else { continue };
        let Some(name) = tree.bytes(target) else {
            let span = first_line(source, tree.span(*key));
            found.push(YamlProblem::NoValue { span, message: "a key must be a string".into() });
            continue;
        };

        // Nearly all keys start with a letter that only strings can start with.
        let suspicious = match name.first() {
            Some(b) => matches!(b, b'0'..=b'9' | b'+' | b'-' | b'.' | b'~' | b'<') || b"nNtTfF".contains(b),
            None => true,
        };
        if !suspicious && tree.node(target).properties == 0 {
            continue;
        }

        let kind = match tree.plain(target) {
            Some(ScalarType::Merge) if target == *key => {
                if merge.is_some() {
                    let message = "there is a second `<<` in one mapping; write `<<: [*a, *b]` instead";
                    found.push(YamlProblem::NoValue { span: tree.span(*key), message: message.into() });
                } else if !tree.can_be_merged(*value) {
                    let span = first_line(source, tree.span(*value));
                    let span = if span.is_empty() { tree.span(*key) } else { span };
                    let message = "the value of `<<` must be a mapping or a list of mappings";
                    found.push(YamlProblem::NoValue { span, message: message.into() });
                }
                merge = Some(*key);
                continue;
            }
            Some(ScalarType::Null) => "null",
            Some(ScalarType::Bool) => "a boolean",
            Some(ScalarType::Integer | ScalarType::Float) => "a number",
            Some(ScalarType::Timestamp) => "a date",
            _ => continue,
        };
        let mut span = tree.span(*key);
        if span.is_empty() {
            // For a missing key, mark the `:` after it.
            span.end += u32::from(source.as_bytes().get(span.start as usize) == Some(&b':'));
        }
        let message = format!("this key is {kind}, not a string; put it in quotes");
        found.push(YamlProblem::NoValue { span, message });
    }

    let has_merge = merge.is_some();
    let has_duplicate = if pairs.len() > SMALL {
        let (sorted, repeated) = sort(tree, pairs, &mut found);
        tree.sorted.insert(id, sorted);
        repeated
    } else {
        find_repeated(tree, pairs, &mut found)
    };

    for problem in &mut found {
        if let YamlProblem::NoValue { span, .. } = problem {
            *span = if span.is_empty() { before(source, *span) } else { *span };
        }
    }
    tree.problems.append(&mut found);

    if (has_merge || has_duplicate)
        && let Some(node) = tree.nodes.get_mut(id.0 as usize)
    {
        node.shape = Shape::Mapping { has_merge, has_duplicate, pairs: run };
    }
}

fn line_start(source: &[u8], i: usize) -> usize {
    let before = source.get(..i).unwrap_or_default();
    before.iter().rposition(|b| matches!(b, b'\r' | b'\n')).map_or(0, |at| at + 1)
}

/// True if the tab at `tab` may come before a comment: with nothing above it, below another comment (which
/// includes this one), or after a plain scalar, which might continue that far to the right. Elsewhere, go-yaml
/// expects a token there.
fn may_indent_comment(tree: &YamlTree, source: &[u8], line: usize, tab: usize) -> bool {
    let text_above = source.get(..line).unwrap_or_default().trim_ascii_end();
    let above = source.get(line_start(source, text_above.len())..).unwrap_or_default();
    if text_above.is_empty() || above.trim_ascii_start().first() == Some(&b'#') {
        return true;
    }
    let last = tree.nodes.partition_point(|node| (node.start as usize) < line).checked_sub(1);
    let Some(node) = last.and_then(|i| tree.nodes.get(i)) else { return true };
    let (start, end) = (node.start as usize, node.end as usize);
    let is_plain = matches!(node.shape, Shape::Scalar { style: YamlStyle::Plain, .. }) && start < end;
    let gap = source.get(end..line).unwrap_or_default();
    if !is_plain || !gap.iter().all(u8::is_ascii_whitespace) {
        return false;
    }
    // The start of the mapping or list that contains the scalar.
    let first = line_start(source, start);
    let blank = |i: usize| matches!(source.get(i), Some(b' ' | b'\t'));
    let mut at = (first..start).find(|i| !blank(*i)).unwrap_or(start);
    let mut indent = at;
    while source.get(at) == Some(&b'-') && blank(at + 1) && at < start {
        indent = at;
        at = (at + 1..start).find(|i| !blank(*i)).unwrap_or(start);
    }
    indent = if at < start { at } else { indent };
    tab - line > indent - first
}

/// Lines that start with a tab, outside quotes, block scalars and brackets: go-yaml cannot read them, except
/// for most comments.
pub(super) fn line_tabs(tree: &mut YamlTree, text: &str) {
    let source = text.as_bytes();
    if memchr::memchr(b'\t', source).is_none() {
        return;
    }
    let mut inner: Vec<Span> = Vec::new();
    for (id, node) in (0u32..).zip(&tree.nodes) {
        let is_text = matches!(node.shape, Shape::Scalar { style, .. } if style != YamlStyle::Plain);
        if (is_text || tree.is_flow(NodeId(id))) && inner.last().is_none_or(|last| last.end <= node.start) {
            inner.push(tree.span(NodeId(id)));
        }
    }
    let mut found = Vec::new();
    // The start of the line, and whether it only has spaces so far.
    let (mut line, mut is_blank, mut first_tabs) = (0, true, Vec::new());
    for (i, byte) in source.iter().enumerate() {
        match byte {
            b'\r' | b'\n' => (line, is_blank) = (i + 1, true),
            b' ' => {}
            b'\t' if is_blank => {
                is_blank = false;
                first_tabs.push((line, i));
            }
            _ => is_blank = false,
        }
    }
    for (line, i) in first_tabs {
        let rest = source.get(i..).unwrap_or_default().iter().find(|b| !matches!(b, b' ' | b'\t'));
        let place = Span::new(tree.file, i..i + 1);
        let before = inner.partition_point(|span| span.start <= place.start).checked_sub(1);
        let is_inside = before.and_then(|i| inner.get(i)).is_some_and(|span| span.contains(place));
        let is_comment = rest == Some(&b'#');
        if is_inside || !is_comment && i > line {
            continue;
        }
        if !is_comment || !may_indent_comment(tree, source, line, i) {
            found.push(place);
        }
    }
    if !tree.problems.iter().any(|p| matches!(p, YamlProblem::Syntax { .. })) {
        for span in found {
            refuse_tab(tree, text, span, "there is a tab at the start of a line; use spaces");
        }
    }
}

/// A tab after the `-` of a list entry, which go-yaml cannot read.
pub(super) fn entry_tabs(tree: &mut YamlTree, text: &str, items: Stretch) {
    let source = text.as_bytes();
    let mut found = Vec::new();
    for item in items.of(&tree.items) {
        let node = tree.node(*item);
        let properties = tree.properties(*item);
        let starts = [properties.tag, properties.anchor];
        let start = starts.iter().flatten().map(|run| run.start).fold(node.start, u32::min) as usize;
        // An empty entry directly follows its `-`.
        let blanks = |i: &usize| matches!(source.get(*i), Some(b' ' | b'\t'));
        let first = (0..start).rev().take_while(blanks).last().unwrap_or(start);
        let last = if node.start == node.end {
            (start..).take_while(blanks).last().map_or(start, |i| i + 1)
        } else {
            start
        };
        if first.checked_sub(1).and_then(|i| source.get(i)) != Some(&b'-') {
            continue;
        }
        let gap = source.get(first..last).unwrap_or_default();
        if let Some(i) = gap.iter().position(|b| *b == b'\t') {
            found.push(Span::new(tree.file, first + i..first + i + 1));
        }
    }
    for span in found {
        refuse_tab(tree, text, span, "there is a tab after the `-`; use a space");
    }
}

/// Scalars that do not match their tag.
pub(super) fn tags(tree: &mut YamlTree, source: &str) {
    if tree.properties.is_empty() {
        return;
    }
    let mut found = Vec::new();
    for (id, node) in (0u32..).zip(&tree.nodes) {
        if node.properties == 0 || !matches!(node.shape, Shape::Scalar { .. }) {
            continue;
        }
        let id = NodeId(id);
        let (Some((tag, _)), Some(text)) = (tree.tag(id), tree.str(id)) else { continue };
        // go-yaml resolves the text as if it had no quotes.
        let own = plain(text);
        let (fits, what) = match tag {
            "!!bool" => (own == ScalarType::Bool, "boolean"),
            "!!int" => (own == ScalarType::Integer, "whole number"),
            "!!float" => (matches!(own, ScalarType::Float | ScalarType::Integer), "number"),
            "!!null" => (own == ScalarType::Null, "null"),
            "!!timestamp" => (own == ScalarType::Timestamp, "date"),
            _ => continue,
        };
        if !fits {
            found.push((tree.span(id), format!("`{text}` is not a {what}, although its tag says so")));
        }
    }
    for (span, message) in found {
        let span = if span.is_empty() { before(source, span) } else { span };
        tree.problems.push(YamlProblem::NoValue { span, message });
    }
}

/// Compose requires a mapping in every document. `mark` is the `---` before it, if there is one.
pub(super) fn root(tree: &mut YamlTree, source: &str, document: Option<(NodeId, Span)>) {
    let Some((root, mark)) = document else { return };
    if tree.resolve(root).is_none_or(|id| tree.is_mapping(id)) {
        return;
    }
    if tree.is_empty_value(root) {
        refuse(tree, source, mark, "the document is empty; every `---` must be followed by a mapping");
    } else {
        let span = first_line(source, tree.span(root));
        refuse(tree, source, span, "the document is not a mapping");
    }
}

/// A `%YAML` directive in `header` with a version that go-yaml does not accept.
pub(super) fn version(tree: &mut YamlTree, source: &str, header: Range<usize>, version: (u32, u32)) {
    let before = source.get(header.clone()).unwrap_or_default();
    let directive = before.rfind("%YAML").and_then(|i| before.get(i..)).unwrap_or_default();
    let line = directive.split(['\r', '\n', '#']).next().unwrap_or_default();
    let at = header.end - directive.len();
    let message =
        format!("the file declares YAML {}.{}, but Compose only reads YAML 1.1", version.0, version.1);
    refuse(tree, source, Span::new(tree.file, at..at + line.trim_end().len()), message);
}

/// Aliases that expand to too many nodes. go-yaml rejects the file, and nothing should follow them.
pub(super) fn expansion(tree: &mut YamlTree, source: &str, expanded: u64, aliased: u64) {
    let (low, high) = ALIAS_RANGE;
    let allowed = match expanded {
        n if n <= low => 99,
        n if n >= high => 10,
        n => 99 - 89 * (n - low) / (high - low),
    };
    let share = u128::from(aliased) * 100 / u128::from(expanded.max(1));
    if aliased <= 100 || expanded <= 1000 || share <= u128::from(allowed) {
        return;
    }
    let mut last = None;
    for node in &mut tree.nodes {
        if let Shape::Alias(target @ Some(_)) = &mut node.shape {
            *target = None;
            last = Some(Stretch { start: node.start, end: node.end });
        }
    }
    if let Some(run) = last {
        let message = format!(
            "aliases expand {} nodes to {expanded}, which is more than Compose allows; no alias in this file was followed",
            tree.nodes.len()
        );
        refuse(tree, source, tree.span_of(run), message);
    }
}
/// The part of `span` on its first line.
fn first_line(source: &str, span: Span) -> Span {
    let text = source.get(span.range()).unwrap_or_default();
    let line = text.find(['\r', '\n']).map_or(text, |i| text.get(..i).unwrap_or_default());
    Span { end: span.start + u32::try_from(line.trim_end_matches([' ', '\t']).len()).unwrap_or(0), ..span }
}

fn key_bytes(tree: &YamlTree, key: NodeId) -> Option<&[u8]> {
    tree.resolve(key).and_then(|id| tree.bytes(id))
}

/// Reports a duplicate key. Duplicate merge keys have already been reported, and go-yaml allows an alias to the
/// name of another key.
fn repeated(tree: &YamlTree, first: NodeId, second: NodeId, found: &mut Vec<YamlProblem>) {
    let is_alias = |id| tree.resolve(id) != Some(id);
    let is_merge = tree.is_merge_key(first) && tree.is_merge_key(second);
    if !is_merge && is_alias(first) == is_alias(second) {
        found.push(YamlProblem::DuplicateKey { first, second });
    }
}

/// Compares each key with those before it. Returns true if there is a duplicate.
fn find_repeated(tree: &YamlTree, pairs: &[(NodeId, NodeId)], found: &mut Vec<YamlProblem>) -> bool {
    // A number for each key that others rarely share, so one comparison usually shows that a key is new.
    let mut marks = [0; SMALL];
    let mut any = false;
    for (i, (key, _)) in pairs.iter().enumerate() {
        let Some(name) = key_bytes(tree, *key) else { continue };
        let mark = mark(name);
        let before = marks.get(..i).unwrap_or_default();
        if before.contains(&mark)
            && let Some((first, _)) = pairs.iter().take(i).find(|p| key_bytes(tree, p.0) == Some(name))
        {
            any = true;
            repeated(tree, *first, *key, found);
        }
        if let Some(slot) = marks.get_mut(i) {
            *slot = mark;
        }
    }
    any
}

/// A number for a key, never 0: equal keys have equal numbers.
fn mark(name: &[u8]) -> u32 {
    let at = |i: usize| name.get(i).map_or(0, |b| u32::from(*b));
    let length = u32::try_from(name.len()).unwrap_or(0);
    let (middle, last) = (at(name.len() / 2), at(name.len().wrapping_sub(1)));
    1 | ((length << 25) ^ (middle << 17) ^ (last << 9) ^ (at(name.len() / 4) << 1))
}

/// The pairs with scalar keys, sorted by key, and whether there is a duplicate.
fn sort(tree: &YamlTree, pairs: &[(NodeId, NodeId)], found: &mut Vec<YamlProblem>) -> (Box<[u32]>, bool) {
    let mut keys: Vec<(&[u8], u32)> = Vec::with_capacity(pairs.len());
    for (i, (key, _)) in (0u32..).zip(pairs) {
        keys.extend(key_bytes(tree, *key).map(|name| (name, i)));
    }
    keys.order();
    let mut any = false;
    for same in keys.chunk_by(|a, b| a.0 == b.0).filter(|same| same.len() > 1) {
        any = true;
        let key = |(_, i): &(&[u8], u32)| pairs.get(*i as usize).map(|p| p.0);
        let mut same = same.iter().filter_map(key);
        if let Some(first) = same.next() {
            same.for_each(|second| repeated(tree, first, second, found));
        }
    }
    (keys.iter().map(|(_, i)| *i).collect(), any)
}
