//! Handles an error of the parser: finds a patch that avoids the error, or reports it with the construct around it.

use granit_parser::ScanError;

use super::TreeBuilder;
use crate::source::Span;
use crate::yaml::node::IndexRange;
use crate::yaml::patches::SourcePatch;
use crate::yaml::problem::YamlProblem;
use crate::yaml::syntax_errors;

impl TreeBuilder<'_, '_> {
    /// Returns the patch with which another attempt gets past `error`. Returns `None` if no retry is allowed, if go-yaml
    /// has the same error, or if the patch has already been tried.
    pub(super) fn patch_for_retry(&self, error: &ScanError) -> Option<SourcePatch> {
        if !self.attempt.may_retry {
            return None;
        }
        let outermost_flow = self.open_collections.iter().find(|open| open.is_flow);
        let outermost_bracket = outermost_flow.map(|open| self.tree.span(open.id).start as usize);
        let patch = SourcePatch::for_error(error, self.source, self.parsed_end as usize, outermost_bracket)?;
        if self.attempt.input.patches.contains(&patch) { None } else { Some(patch) }
    }

    pub(super) fn report_syntax_error(&mut self, error: &ScanError) {
        let problem = self.syntax_problem(error);
        self.tree.problems.push(problem);
    }

    fn syntax_problem(&self, error: &ScanError) -> YamlProblem {
        let file = self.tree.file;
        let offset = error.marker().byte_offset().unwrap_or(self.source.len());
        // A no-break space in the indentation causes errors whose own message would be misleading.
        if !self.tree.is_ascii
            && let Some((range, message)) = syntax_errors::explain_invisible_character(self.source, offset)
        {
            return YamlProblem::Syntax {
                span: Span::new(file, range),
                message,
                inside: None,
                stops_libyaml: true,
            };
        }

        let parsed_end = self.parsed_end as usize;
        let explained = syntax_errors::explain(
            error.kind(),
            self.source,
            offset,
            parsed_end,
            self.last_plain_scalar_start(),
        );
        let span = Span::new(file, explained.range);
        let inside = match explained.open_delimiter.map(|start| Span::new(file, start..start + 1)) {
            Some(delimiter) if delimiter != span => Some(delimiter),
            _ => self.enclosing_construct(span),
        };
        YamlProblem::Syntax {
            span,
            message: explained.message,
            inside,
            stops_libyaml: explained.stops_libyaml,
        }
    }

    /// Returns the start of the last node, if it is a plain scalar and nothing has been parsed after it.
    fn last_plain_scalar_start(&self) -> Option<usize> {
        let node = self.tree.nodes.last()?;
        (node.is_plain_scalar() && node.range.end == self.parsed_end).then_some(node.range.start as usize)
    }

    /// Returns the innermost construct around the syntax error at `error`: a key whose value is being read, or an open
    /// bracket other than the error itself. If there is neither, returns the key whose value was read last.
    fn enclosing_construct(&self, error: Span) -> Option<Span> {
        let mut children_end = self.pending_nodes.len();
        for collection in self.open_collections.iter().rev() {
            if collection.expects_value(children_end) {
                return self.pending_node_span(children_end.checked_sub(1)?);
            }
            let start = self.tree.span(collection.id).start;
            let bracket = self.tree.span_of(IndexRange { start, end: start + 1 });
            if collection.is_flow && bracket != error {
                return Some(bracket);
            }
            children_end = collection.first_child;
        }
        // In a mapping, the last two nodes are now a key and its value.
        self.pending_node_span(self.pending_nodes.len().checked_sub(2)?)
    }

    fn pending_node_span(&self, index: usize) -> Option<Span> {
        self.pending_nodes.get(index).map(|id| self.tree.span(*id))
    }
}
