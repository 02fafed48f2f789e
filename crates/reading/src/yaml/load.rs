//! From the parser's events to a [`YamlTree`].

use crate::hash::HashMap;
use std::borrow::Cow;
use std::ops::Range;

use granit_parser::{Event, Parser, ScalarStyle, Span as Mark, StrInput, StructureStyle, YamlVersion};

use super::resolve::untagged;
use super::syntax_errors::{self, Leniency};
use super::{
    NO_LINES, Node, NodeId, Properties, Shape, Stretch, YamlProblem, YamlStyle, YamlTree, check, decode,
};
use crate::source::Span;

/// `source` as the parser should see it. Like YAML 1.1, go-yaml treats three more characters as line ends, and
/// the control characters from U+007F to U+009F as letters.
pub(super) fn odd_characters(source: &str, is_ascii: bool) -> Cow<'_, str> {
    let has_delete = || memchr::memchr(DELETE as u8, source.as_bytes()).is_some();
    if is_ascii && !has_delete() || !source.contains(is_odd) {
        return Cow::Borrowed(source);
    }
    let mut seen = String::with_capacity(source.len());
    for c in source.chars() {
        match c {
            '\u{85}' => seen.push_str("\r\n"),
            '\u{2028}' | '\u{2029}' => seen.push_str("\r\n\n"),
            DELETE => seen.push('x'),
            c if is_odd(c) => seen.push('\u{e9}'),
            c => seen.push(c),
        }
    }
    Cow::Owned(seen)
}

const DELETE: char = '\u{7f}';

fn is_odd(c: char) -> bool {
    matches!(c, DELETE..='\u{9f}' | '\u{2028}' | '\u{2029}')
}

/// A part of the source that is hidden from the parser.
pub(super) struct HiddenSource {
    pub(super) range: Range<usize>,
    pub(super) what: HiddenKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum HiddenKind {
    /// The line breaks of a quoted scalar, whose lines need no indentation.
    Breaks,
    /// `\'` in a double-quoted scalar.
    Escapes,
    /// Tabs that indent lines inside brackets.
    Tabs,
    /// A comment directly after a quote or bracket.
    Comment,
}

impl HiddenSource {
    pub(super) fn hide(&self, bytes: &mut [u8]) {
        let (mut fresh, mut escaped) = (false, false);
        for byte in bytes {
            let (is_break, is_blank) = (matches!(byte, b'\r' | b'\n'), matches!(byte, b' ' | b'\t'));
            fresh = is_break || fresh && is_blank;
            match self.what {
                HiddenKind::Comment => *byte = b' ',
                HiddenKind::Breaks if is_break => *byte = b' ',
                HiddenKind::Tabs if fresh && *byte == b'\t' => *byte = b' ',
                HiddenKind::Escapes if escaped && *byte == b'\'' => *byte = b'"',
                _ => {}
            }
            escaped = *byte == b'\\' && !escaped;
        }
    }
}

/// A collection that has not ended yet.
struct Open {
    id: NodeId,
    /// Where its children start in [`TreeBuilder::pending`].
    first: usize,
    is_mapping: bool,
    /// It is in brackets.
    is_flow: bool,
    /// [`TreeBuilder::expanded`] at its start.
    expanded: u64,
}

/// The target of an anchor.
struct Anchored {
    id: NodeId,
    /// The number of nodes in it when all aliases are followed.
    size: u64,
}

pub(super) struct TreeBuilder<'s, 't> {
    source: &'s str,
    is_ascii: bool,
    /// The file has [`odd_characters`].
    has_odd: bool,
    hidden: &'t [HiddenSource],
    tree: &'t mut YamlTree,
    open: Vec<Open>,
    /// Finished nodes whose parent is still open.
    pending: Vec<NodeId>,
    /// Anchors remain valid through all documents of a file, as in go-yaml; the latest one counts.
    anchors: HashMap<&'s str, Anchored>,
    /// The names of anchored collections that are still open.
    open_anchors: Vec<(NodeId, &'s str)>,
    /// The end of the last node.
    content_end: u32,
    /// The number of nodes so far with all aliases followed, and how many of them came from aliases.
    expanded: u64,
    aliased: u64,
    /// The `---` of the document, or its start.
    document: Span,
    /// Something before the document was skipped.
    recovers: bool,
}

impl<'s, 't> TreeBuilder<'s, 't> {
    pub(super) fn new(
        source: &'s str,
        is_ascii: bool,
        has_odd: bool,
        hidden: &'t [HiddenSource],
        tree: &'t mut YamlTree,
    ) -> Self {
        let document = Span { file: tree.file, start: 0, end: 0 };
        TreeBuilder {
            source,
            is_ascii,
            has_odd,
            hidden,
            tree,
            open: Vec::with_capacity(8),
            pending: Vec::with_capacity(64),
            anchors: HashMap::default(),
            open_anchors: Vec::new(),
            content_end: 0,
            expanded: 0,
            aliased: 0,
            document,
            recovers: false,
        }
    }

    /// Parses `seen`, which corresponds to the source byte by byte. Returns what to hide before the next try,
    /// if that helps and `may_stop` is set.
    pub(super) fn run(mut self, seen: &str, with_comments: bool, may_stop: bool) -> Option<HiddenSource> {
        let options = granit_parser::options! {
            emit_anchor_events: true,
            emit_unresolved_aliases: true,
            emit_comments: with_comments,
            // By default, the parser rejects a hundred lines of comments.
            max_buffered_comment_events: usize::MAX,
        };
        let mut parser: Parser<'_, StrInput<'_>> = Parser::new_from_str_with_options(seen, options);
        // The root of the last document, if it has no errors so far.
        let mut ended: Option<(NodeId, Span)> = None;
        loop {
            // Borrowed, because events are large.
            match &parser.next_event() {
                None => break,
                Some(Ok((Event::DocumentEnd, _))) => {
                    check::root(self.tree, self.source, ended);
                    ended = self.end_document();
                }
                Some(Ok((event, mark))) => self.event(event, mark),
                Some(Err(error)) => {
                    if let Some(hidden) = may_stop.then(|| self.hide(error)).flatten() {
                        return Some(hidden);
                    }
                    // Something that follows the root without a `---` breaks the document that seemed to have
                    // ended.
                    let spoilt = syntax_errors::is_behind_root(error.kind()) || !self.open.is_empty();
                    if !spoilt {
                        check::root(self.tree, self.source, ended);
                    }
                    ended = None;
                    self.syntax_error(error);
                    self.end_document();
                    self.recovers = true;
                    if !matches!(parser.proceed_next_document(), Ok(true)) {
                        break;
                    }
                }
            }
        }
        check::root(self.tree, self.source, ended);
        check::expansion(self.tree, self.source, self.expanded, self.aliased);
        check::line_tabs(self.tree, self.source);
        check::tags(self.tree, self.source);
        None
    }

    /// What to hide from the parser when it stops at something that go-yaml accepts.
    fn hide(&self, error: &granit_parser::ScanError) -> Option<HiddenSource> {
        let at = error.marker().byte_offset()?;
        let from = self.content_end as usize;
        let (range, what) = match syntax_errors::leniency(error.kind())? {
            Leniency::Comment => {
                let rest = self.source.get(at..).filter(|rest| rest.starts_with('#'))?;
                (at..at + rest.find(['\r', '\n']).unwrap_or(rest.len()), HiddenKind::Comment)
            }
            Leniency::Escape => {
                (syntax_errors::quoted_with_apostrophes(self.source, at)?, HiddenKind::Escapes)
            }
            Leniency::Indentation | Leniency::Tab
                if syntax_errors::quoted(self.source, from, at).is_some() =>
            {
                (syntax_errors::quoted(self.source, from, at)?, HiddenKind::Breaks)
            }
            Leniency::Indentation => return None,
            Leniency::Tab => {
                let open = self.open.iter().find(|open| open.is_flow);
                let open = open.map(|open| self.tree.span(open.id).start as usize);
                let bracket = open.or_else(|| syntax_errors::open_bracket(self.source, from, at))?;
                (bracket..syntax_errors::behind_bracket(self.source, bracket), HiddenKind::Tabs)
            }
        };
        let known = self.hidden.iter().any(|h| h.range == range && h.what == what);
        (!known).then_some(HiddenSource { range, what })
    }

    fn span(&self, run: Stretch) -> Span {
        self.tree.span_of(run)
    }

    #[inline(always)]
    fn push(&mut self, run: Stretch, shape: Shape, tag: Option<Mark>) -> NodeId {
        let id = NodeId(u32::try_from(self.tree.nodes.len()).unwrap_or(u32::MAX));
        let properties = tag.map_or(0, |tag| self.tag(bytes(&tag)));
        self.tree.nodes.push(Node { start: run.start, end: run.end, shape, properties });
        self.expanded = self.expanded.saturating_add(1);
        id
    }

    /// Checks and stores the tag at `run`. Returns the value for [`Node::properties`].
    fn tag(&mut self, run: Stretch) -> u32 {
        let text = self.source.get(run.start as usize..run.end as usize).unwrap_or_default();
        if self.has_odd && text.contains(DELETE) {
            check::refuse(self.tree, self.source, self.span(run), "there is a control character in a tag");
        }

        let behind = self.source.as_bytes().get(run.end as usize);
        let is_odd = |c: &char| c.is_ascii() && !(c.is_ascii_alphanumeric() || TAG_MARKS.contains(*c));
        let odd = if text.starts_with("!<") { None } else { text.chars().find(is_odd) };
        // go-yaml only ends a tag at white space.
        let next = behind.filter(|b| !b.is_ascii_whitespace() && b.is_ascii()).map(|b| char::from(*b));
        if let Some(odd) = odd.or(next) {
            let message =
                format!("there is no space between a tag and `{odd}`, so Compose reads both as the tag");
            check::refuse(self.tree, self.source, self.span(run), message);
        }

        self.tree.properties.push(Properties { tag: Some(run), anchor: None });
        u32::try_from(self.tree.properties.len()).unwrap_or(0)
    }

    fn event(&mut self, event: &Event<'_>, mark: &Mark) {
        let run = bytes(mark);
        match event {
            Event::Scalar(value, style, _, tag) => {
                let tag = tag.as_ref().and_then(|_| mark.tag_span());
                self.scalar(value, *style, run, tag);
            }
            Event::MappingStart(style, _, _) => self.start(true, *style, run, mark.tag_span()),
            Event::SequenceStart(style, _, _) => self.start(false, *style, run, mark.tag_span()),
            Event::MappingEnd | Event::SequenceEnd => self.end(Some(run)),
            Event::Alias(_) | Event::UnresolvedAlias(_) => self.alias(run),
            Event::Anchor(..) => self.anchor(run),
            Event::Comment(..) => self.tree.comments.push(self.tree.span_of(run)),
            Event::DocumentStart(explicit, version) => {
                let from = self.content_end;
                self.document = self.span(run);
                if let Some(version) = version.filter(|v| *v != YamlVersion::new(1, 1)) {
                    check::version(
                        self.tree,
                        self.source,
                        from as usize..run.start as usize,
                        (version.major, version.minor),
                    );
                }
                if *explicit {
                    self.content_end = self.content_end.max(run.end);
                } else if std::mem::take(&mut self.recovers) {
                    // It follows a `...`.
                    let before = self.source.get(from as usize..run.start as usize).unwrap_or_default();
                    let behind = before.rfind("...").map_or(0, |i| u32::try_from(i + 3).unwrap_or(0));
                    self.content_end = from + behind;
                } else if !self.tree.documents.is_empty() {
                    let message = "a document after `...` must start with `---`".to_owned();
                    let rest = self.source.get(run.start as usize..).unwrap_or_default();
                    let first = rest.chars().next().map_or(0, char::len_utf8);
                    let span = self.span(Stretch::new(run.start as usize, run.start as usize + first));
                    self.tree.problems.push(YamlProblem::Syntax {
                        span,
                        message,
                        inside: None,
                        stops_libyaml: true,
                    });
                }
            }
            _ => {}
        }
    }

    fn scalar(&mut self, value: &str, style: ScalarStyle, run: Stretch, tag: Option<Mark>) {
        let (mut run, mut value) = (run, value);
        let (mut indent, mut at_end) = (0, false);
        let style = match style {
            ScalarStyle::Plain => YamlStyle::Plain,
            ScalarStyle::SingleQuoted => YamlStyle::Single,
            ScalarStyle::DoubleQuoted => YamlStyle::Double,
            ScalarStyle::Literal => YamlStyle::Literal,
            ScalarStyle::Folded => YamlStyle::Folded,
        };
        let text = match style {
            YamlStyle::Plain => {
                if run.start == run.end {
                    // The parser returns `~` for a missing value.
                    value = "";
                    run = self.behind_colon(run);
                }
                run
            }
            YamlStyle::Single | YamlStyle::Double => {
                Stretch { start: run.start + 1, end: run.end.saturating_sub(1) }
            }
            YamlStyle::Literal | YamlStyle::Folded => {
                at_end = run.end as usize == self.source.len() && !self.source.ends_with(['\n', '\r']);
                (run, indent) = self.block(run, style == YamlStyle::Folded);
                Stretch::default()
            }
        };
        let own;
        // At the end of the file, the parser adds a line break; go-yaml does not.
        let odd = |c| is_odd(c) && c != '\u{85}';
        // A block scalar also includes line breaks after its last line.
        let is_block = matches!(style, YamlStyle::Literal | YamlStyle::Folded);
        let within = || self.source.get(run.start as usize..run.end as usize);
        let has_odd = self.has_odd && (is_block || within().is_some_and(|text| text.contains(odd)));
        if at_end || has_odd || self.hidden.iter().any(|h| h.range.start == run.start as usize) {
            own = decode::string(self.source, run.start as usize..run.end as usize, style, indent);
            value = &own;
        }
        let (text, decoded) = if !is_block && text.of(self.source.as_bytes()) == value.as_bytes() {
            (text, false)
        } else {
            let start = self.tree.decoded.len();
            self.tree.decoded.push_str(value);
            (Stretch::new(start, self.tree.decoded.len()), true)
        };
        let untagged = untagged(style, value);
        let id = self.push(run, Shape::Scalar { style, untagged, decoded, indent, text }, tag);
        self.content_end = self.content_end.max(run.end);
        self.pending.push(id);
    }

    /// True if the next node is the value of a key.
    fn is_value(&self) -> bool {
        let children = |open: &Open| self.pending.len() - open.first;
        self.open.last().is_some_and(|open| open.is_mapping && children(open) % 2 == 1)
    }

    /// The parser puts a missing value before the `:`.
    fn behind_colon(&self, run: Stretch) -> Stretch {
        let rest = self.source.as_bytes().get(run.start as usize..).unwrap_or_default();
        let blanks = rest.iter().take_while(|b| matches!(b, b' ' | b'\t')).count();
        if !self.is_value() || rest.get(blanks) != Some(&b':') {
            return run;
        }
        let at = run.start as usize + blanks + 1;
        Stretch::new(at, at)
    }

    /// The parser's mark of a block scalar goes from the first character of its content to the next token.
    /// Returns the range from its header to the end of its content, and its indentation.
    fn block(&self, run: Stretch, folded: bool) -> (Stretch, u16) {
        let source = self.source.as_bytes();
        let header =
            find(source, self.content_end as usize, run.start as usize, |b| matches!(b, b'|' | b'>'));
        let start = run.start as usize;
        let indent = if start <= header || run.start >= run.end {
            NO_LINES
        } else {
            let before = source.get(..start).unwrap_or_default();
            let spaces = before.iter().rev().take_while(|b| **b == b' ').count();
            u16::try_from(spaces).unwrap_or(NO_LINES)
        };
        let limit = (run.end as usize).max(header + 1).min(source.len());
        let end = decode::block(source, header, limit, indent, folded, |_| {});
        (Stretch::new(header, end), indent)
    }

    fn start(&mut self, is_mapping: bool, style: StructureStyle, run: Stretch, tag: Option<Mark>) {
        let expanded = self.expanded;
        let shape = if is_mapping {
            Shape::Mapping { has_merge: false, has_duplicate: false, pairs: Stretch::default() }
        } else {
            Shape::Sequence(Stretch::default())
        };
        let is_flow = style == StructureStyle::Flow;
        let mut run = run;
        if !is_mapping && !is_flow && self.is_value() {
            // For the parser, a list without indentation starts at its first entry.
            let source = self.source.as_bytes();
            let dash = find(source, self.content_end as usize, run.start as usize, |b| b == b'-');
            run = Stretch::new(dash, dash);
        }
        let id = self.push(run, shape, tag);
        if is_flow {
            self.content_end = self.content_end.max(run.end);
        }
        self.open.push(Open { id, first: self.pending.len(), is_mapping, is_flow, expanded });
    }

    /// Closes the innermost collection. `mark` is the parser's, if it got that far.
    fn end(&mut self, mark: Option<Stretch>) {
        let Some(open) = self.open.pop() else { return };
        if let Some(bracket) = mark.filter(|m| open.is_flow && m.start < m.end) {
            self.content_end = self.content_end.max(bracket.end);
        }
        let children = self.pending.get(open.first..).unwrap_or_default();
        let shape = if open.is_mapping {
            let first = self.tree.pairs.len();
            // A last key without a value is dropped, because the document broke there.
            let (pairs, _) = children.as_chunks();
            self.tree.pairs.extend(pairs.iter().map(|&[key, value]| (key, value)));
            Shape::Mapping {
                has_merge: false,
                has_duplicate: false,
                pairs: Stretch::new(first, self.tree.pairs.len()),
            }
        } else {
            let first = self.tree.items.len();
            self.tree.items.extend_from_slice(children);
            Shape::Sequence(Stretch::new(first, self.tree.items.len()))
        };
        self.pending.truncate(open.first);
        self.pending.push(open.id);
        let size = self.expanded.saturating_sub(open.expanded);
        if let Some(i) = self.open_anchors.iter().rposition(|(id, _)| *id == open.id) {
            let (_, name) = self.open_anchors.swap_remove(i);
            if let Some(anchored) = self.anchors.get_mut(name).filter(|a| a.id == open.id) {
                anchored.size = size;
            }
        }
        if let Some(node) = self.tree.nodes.get_mut(open.id.0 as usize) {
            // If a document breaks, only the start of a collection may have been read.
            self.content_end = self.content_end.max(node.start);
            node.end = self.content_end;
            node.shape = shape;
        }
        // Compose only allows known names at the top level and in a service.
        if !self.is_ascii && open.is_mapping && self.open.len() < 3 {
            check::invisible(self.tree, self.source, shape);
        }
        match shape {
            Shape::Mapping { pairs, .. } => check::mapping(self.tree, self.source, open.id, pairs),
            Shape::Sequence(items) if !open.is_flow => check::entry_tabs(self.tree, self.source, items),
            _ => {}
        }
    }

    fn alias(&mut self, run: Stretch) {
        let name = self.source.get(run.start as usize + 1..run.end as usize).unwrap_or_default();
        let anchored = self.anchors.get(name).map(|a| (a.id, a.size));
        let cyclic = anchored.is_some_and(|(id, _)| self.open.iter().any(|o| o.id == id));
        let target = if cyclic { None } else { anchored.map(|(id, _)| id) };

        let id = self.push(run, Shape::Alias(target), None);
        self.content_end = self.content_end.max(run.end);
        self.pending.push(id);

        match anchored {
            None => self.tree.problems.push(YamlProblem::UnknownAlias { alias: id }),
            Some((target, _)) if cyclic => {
                self.tree.problems.push(YamlProblem::CyclicAlias { alias: id, target })
            }
            Some((_, size)) => {
                self.expanded = self.expanded.saturating_add(size);
                self.aliased = self.aliased.saturating_add(size);
            }
        }
    }

    /// The anchor of the last node.
    fn anchor(&mut self, run: Stretch) {
        let Some(index) = self.tree.nodes.len().checked_sub(1) else { return };
        let id = NodeId(u32::try_from(index).unwrap_or(u32::MAX));
        let name = self.source.get(run.start as usize + 1..run.end as usize).unwrap_or_default();
        if !name.is_ascii() || name.contains([':', DELETE]) {
            let span = self.span(run);
            check::refuse(
                self.tree,
                self.source,
                span,
                "the name of an anchor may only have printable ASCII characters other than `:`",
            );
        }
        self.anchors.insert(name, Anchored { id, size: 1 });
        if self.open.last().is_some_and(|open| open.id == id) {
            self.open_anchors.push((id, name));
        }
        let Some(node) = self.tree.nodes.get_mut(index) else { return };
        if node.properties == 0 {
            self.tree.properties.push(Properties::default());
            node.properties = u32::try_from(self.tree.properties.len()).unwrap_or(0);
        }
        let properties = self.tree.properties.get_mut((node.properties as usize).wrapping_sub(1));
        if let Some(properties) = properties {
            properties.anchor = Some(run);
        }
    }

    /// Closes what is open and stores the root, if there is one. Returns it with the `---` before it.
    fn end_document(&mut self) -> Option<(NodeId, Span)> {
        while !self.open.is_empty() {
            self.end(None);
        }
        self.open_anchors.clear();
        let root = self.pending.first().copied();
        self.pending.clear();
        self.tree.documents.extend(root);
        root.map(|root| (root, self.document))
    }

    fn syntax_error(&mut self, error: &granit_parser::ScanError) {
        let at = error.marker().byte_offset().unwrap_or(self.source.len());
        let from = self.content_end as usize;
        if let Some((range, message)) =
            (!self.is_ascii).then(|| syntax_errors::invisible(self.source, at)).flatten()
        {
            let span = Span::new(self.tree.file, range);
            self.tree.problems.push(YamlProblem::Syntax { span, message, inside: None, stops_libyaml: true });
            return;
        }
        let fault = syntax_errors::explain(error.kind(), self.source, at, from, self.last_scalar());
        let span = Span::new(self.tree.file, fault.range);
        let opened = fault.opened.map(|at| Span::new(self.tree.file, at..at + 1));
        let inside = opened.filter(|opened| *opened != span).or_else(|| self.inside(span));
        self.tree.problems.push(YamlProblem::Syntax {
            span,
            message: fault.message,
            inside,
            stops_libyaml: fault.stops_libyaml,
        });
    }

    /// The start of the plain scalar that ends with the last node.
    fn last_scalar(&self) -> Option<usize> {
        let node = self.tree.nodes.last()?;
        let is_plain = matches!(node.shape, Shape::Scalar { style: YamlStyle::Plain, .. });
        (is_plain && node.end == self.content_end).then_some(node.start as usize)
    }

    /// The construct that is open: the innermost bracket, other than `fault` itself, or a nearer key whose
    /// value is being read or was read last.
    fn inside(&self, fault: Span) -> Option<Span> {
        let mut behind = self.pending.len();
        for open in self.open.iter().rev() {
            let children = behind - open.first;
            let key = behind.checked_sub(1).and_then(|i| self.pending.get(i));
            if open.is_mapping && children % 2 == 1 {
                return key.map(|key| self.tree.span(*key));
            }
            let start = self.tree.span(open.id).start;
            let bracket = self.span(Stretch { start, end: start + 1 });
            if open.is_flow && bracket != fault {
                return Some(bracket);
            }
            behind = open.first;
        }
        let key = self.pending.len().checked_sub(2).and_then(|i| self.pending.get(i))?;
        Some(self.tree.span(*key))
    }
}

/// The byte range of a mark. Byte offsets are always available, because the parser reads a `str`.
fn bytes(mark: &Mark) -> Stretch {
    mark.byte_range()
        .map_or_else(Stretch::default, |range| Stretch::new(range.start, range.end.max(range.start)))
}

/// The characters that a tag may have besides letters and digits.
const TAG_MARKS: &str = "-_;/?:@&=+$.!~*'()%";

/// The first such byte between `from` and `to`, outside comments, anchors, tags and directives; otherwise `to`.
fn find(source: &[u8], from: usize, to: usize, wanted: fn(u8) -> bool) -> usize {
    let mut i = from;
    let skip = |i: usize, stop: fn(&[u8]) -> bool| {
        (i..to).find(|at| source.get(*at..).is_some_and(stop)).unwrap_or(to)
    };
    // U+0085, U+2028 and U+2029 also end lines.
    let ends_line =
        |rest: &[u8]| matches!(rest, [b'\r' | b'\n', ..] | [0xc2, 0x85, ..] | [0xe2, 0x80, 0xa8 | 0xa9, ..]);
    while i < to {
        match source.get(i) {
            Some(b) if wanted(*b) => return i,
            Some(b'#' | b'%') => i = skip(i, ends_line),
            Some(b'&' | b'!') => i = skip(i, |rest| rest.first().is_some_and(u8::is_ascii_whitespace)),
            _ => i += 1,
        }
    }
    to
}
