//! Builds a [`YamlTree`] from the parser's events. This file has the event loop and the handling of documents.

mod anchors;
mod collections;
mod errors;
mod scalars;

use granit_parser::{Event, Parser, ScanError, Span as ParserSpan, StrInput, YamlVersion};

use super::node::{IndexRange, NodeId, NodeProperties, NodePropertiesId, NodeShape, YamlNode};
use super::patches::{PatchedSource, SourcePatch};
use super::{YamlTree, check, syntax_errors};
use crate::hash::HashMap;
use crate::source::Span;
use anchors::AnchorTarget;
use collections::{CollectionKind, OpenCollection};

/// The input and options for one run of the parser over a file.
#[derive(Clone, Copy)]
pub(super) struct ParseAttempt<'t> {
    pub(super) input: &'t PatchedSource<'t>,
    pub(super) with_comments: bool,
    /// Whether another attempt may follow. If not, even an error that a patch would avoid is reported.
    pub(super) may_retry: bool,
}

pub(super) struct TreeBuilder<'s, 't> {
    /// The source without patches. Its offsets are the same as those of the parser's input.
    source: &'s str,
    attempt: ParseAttempt<'t>,
    tree: &'t mut YamlTree,
    /// The collections that have not ended yet, outermost first.
    open_collections: Vec<OpenCollection>,
    /// The finished nodes that have not been attached to a collection or document yet.
    pending_nodes: Vec<NodeId>,
    /// The latest anchor of each name. As in go-yaml, anchors stay valid in the later documents of a file.
    anchors: HashMap<&'s str, AnchorTarget>,
    /// The open collections that have an anchor, with its name.
    open_anchors: Vec<(NodeId, &'s str)>,
    /// The end of the last scalar, alias, bracket or document marker.
    parsed_end: u32,
    /// The number of nodes so far, if every alias were replaced by a copy of its target.
    expanded_nodes: u64,
    /// How many of the `expanded_nodes` come from such copies.
    aliased_nodes: u64,
    /// The `---` of the current document, or its start if it has none.
    document_start: Span,
    /// Whether text was skipped after a syntax error, and no document without `---` has started since.
    is_recovering: bool,
}

/// A document that the parser has finished.
struct EndedDocument {
    root: NodeId,
    /// The `---` of the document, or its start if it has none.
    start: Span,
}

impl<'s, 't> TreeBuilder<'s, 't> {
    pub(super) fn new(source: &'s str, attempt: ParseAttempt<'t>, tree: &'t mut YamlTree) -> Self {
        let document_start = Span { file: tree.file, start: 0, end: 0 };
        TreeBuilder {
            source,
            attempt,
            tree,
            open_collections: Vec::with_capacity(8),
            pending_nodes: Vec::with_capacity(64),
            anchors: HashMap::default(),
            open_anchors: Vec::new(),
            parsed_end: 0,
            expanded_nodes: 0,
            aliased_nodes: 0,
            document_start,
            is_recovering: false,
        }
    }

    /// Parses the input and fills the tree. Syntax errors become problems of the tree.
    ///
    /// # Errors
    /// Returns a patch if the parser stops at something that go-yaml accepts, and a retry is allowed. The tree is
    /// then incomplete.
    pub(super) fn build(mut self) -> Result<(), SourcePatch> {
        let mut parser = new_parser(self.attempt);
        // The root of a document is checked late, because a syntax error after its end may still belong to it.
        let mut unchecked_document = None;
        loop {
            // Events are large, so they are matched by reference.
            match &parser.next_event() {
                None => break,
                Some(Ok((Event::DocumentEnd, _))) => {
                    self.check_root(unchecked_document);
                    unchecked_document = self.end_document();
                }
                Some(Ok((event, span))) => self.handle_event(event, span),
                Some(Err(error)) => {
                    if let Some(patch) = self.patch_for_retry(error) {
                        return Err(patch);
                    }
                    self.abandon_document(error, unchecked_document.take());
                    if !matches!(parser.proceed_next_document(), Ok(true)) {
                        break;
                    }
                }
            }
        }

        self.check_root(unchecked_document);
        check::anchors::limit_alias_expansion(self.tree, self.expanded_nodes, self.aliased_nodes);
        check::tabs::check_leading_tabs(self.tree);
        check::tags::check_tagged_scalars(self.tree);
        Ok(())
    }

    fn handle_event(&mut self, event: &Event<'_>, span: &ParserSpan) {
        let range = byte_range(span);
        match event {
            Event::Scalar(value, style, _, tag) => {
                let tag = tag.as_ref().and_then(|_| tag_range(span));
                self.add_scalar(value, *style, range, tag);
            }
            Event::MappingStart(style, _, _) => {
                self.start_collection(CollectionKind::Mapping, *style, range, tag_range(span));
            }
            Event::SequenceStart(style, _, _) => {
                self.start_collection(CollectionKind::Sequence, *style, range, tag_range(span));
            }
            Event::MappingEnd | Event::SequenceEnd => self.end_collection(Some(range)),
            Event::Alias(_) | Event::UnresolvedAlias(_) => self.add_alias(range),
            Event::Anchor(..) => self.add_anchor(range),
            Event::Comment(..) => self.tree.comments.push(self.tree.span_of(range)),
            Event::DocumentStart(has_marker, version) => self.start_document(range, *has_marker, *version),
            _ => {}
        }
    }

    /// Appends a node to the tree. `tag` is the range of its tag, if it has one.
    #[inline(always)]
    fn push_node(&mut self, range: IndexRange, shape: NodeShape, tag: Option<IndexRange>) -> NodeId {
        let id = NodeId::from_index(self.tree.nodes.len());
        let properties = tag.and_then(|tag| self.store_tag(tag));
        self.tree.nodes.push(YamlNode { range, shape, properties });
        self.expanded_nodes = self.expanded_nodes.saturating_add(1);
        id
    }

    fn store_tag(&mut self, tag: IndexRange) -> Option<NodePropertiesId> {
        check::tags::check_tag_characters(self.tree, tag);
        self.tree.properties.push(NodeProperties { tag: Some(tag), anchor: None });
        NodePropertiesId::of_last(&self.tree.properties)
    }

    /// Records that the source has been parsed at least up to `offset`.
    #[inline]
    fn advance_to(&mut self, offset: u32) {
        self.parsed_end = self.parsed_end.max(offset);
    }

    /// Starts a document at `range`. `has_marker` says whether it starts with `---`, and `version` is that of its `%YAML` directive.
    fn start_document(&mut self, range: IndexRange, has_marker: bool, version: Option<YamlVersion>) {
        let preamble = IndexRange { start: self.parsed_end, end: range.start };
        self.document_start = self.tree.span_of(range);
        if let Some(version) = version {
            check::documents::check_version(self.tree, preamble, version);
        }

        if has_marker {
            self.advance_to(range.end);
        } else if std::mem::take(&mut self.is_recovering) {
            // After a syntax error, the parser has skipped ahead to a `...`.
            if let Some(marker) = preamble.substring(self.source).rfind("...") {
                self.parsed_end += u32::try_from(marker + "...".len()).unwrap_or(0);
            }
        } else if !self.tree.documents.is_empty() {
            check::documents::report_missing_start_marker(self.tree, range.start as usize);
        }
    }

    /// Closes all open collections and stores the root of the current document. Returns `None` if it has no root.
    fn end_document(&mut self) -> Option<EndedDocument> {
        while !self.open_collections.is_empty() {
            self.end_collection(None);
        }
        self.open_anchors.clear();

        let root = *self.pending_nodes.first()?;
        self.pending_nodes.clear();
        self.tree.documents.push(root);
        Some(EndedDocument { root, start: self.document_start })
    }

    /// Reports a syntax error, and ends the current document with what has been read of it.
    fn abandon_document(&mut self, error: &ScanError, previous_document: Option<EndedDocument>) {
        // Text that follows a root without a `---` belongs to the document that seemed to have ended.
        if !syntax_errors::may_follow_root(error.kind()) && self.open_collections.is_empty() {
            self.check_root(previous_document);
        }
        self.report_syntax_error(error);
        self.end_document();
        self.is_recovering = true;
    }

    fn check_root(&mut self, document: Option<EndedDocument>) {
        if let Some(EndedDocument { root, start }) = document {
            check::documents::check_root(self.tree, root, start);
        }
    }
}

#[inline]
fn new_parser(attempt: ParseAttempt<'_>) -> Parser<'_, StrInput<'_>> {
    let options = granit_parser::options! {
        emit_anchor_events: true,
        emit_unresolved_aliases: true,
        emit_comments: attempt.with_comments,
        // By default, the parser rejects a hundred lines of comments.
        max_buffered_comment_events: usize::MAX,
    };
    Parser::new_from_str_with_options(&attempt.input.text, options)
}

/// Returns the byte range of an event. Byte offsets are always available, because the parser reads a `str`.
fn byte_range(span: &ParserSpan) -> IndexRange {
    let Some(range) = span.byte_range() else { return IndexRange::default() };
    IndexRange::new(range.start, range.end.max(range.start))
}

/// Returns the byte range of the tag of an event, if it has one.
#[inline]
fn tag_range(span: &ParserSpan) -> Option<IndexRange> {
    span.tag_span().map(|tag| byte_range(&tag))
}
