//! Parses a template and runs its statements. Loops and assignments have their own modules.

use minijinja::machinery::{
    self,
    ast::{Expr, IfCond, Stmt},
};

use super::evaluator::EvaluationPass;
use super::header::{JinjaHeader, has_custom_delimiters};
use super::output::TemplateOutput;
use super::parser_input::JinjaSourceKind;
use super::syntax_errors::find_syntax_error;
use super::traced::{ANY_LINES, TEXT_BYTES_PER_UNIT};
use super::value::JinjaValue;
use crate::source::Span;

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Runs the whole template. Returns `None` if it is invalid, unsupported or beyond a limit.
    pub(super) fn run_template(&mut self) -> Option<TemplateOutput> {
        let with_header = self.source;
        let (header, body) = JinjaHeader::split_off(with_header);
        // The offsets in the syntax tree are relative to the text below the header.
        self.source = body;

        let syntax = header.syntax()?;
        if !self.evaluator.limits.pay_for_parsing(body.as_str(), self.source_kind, &syntax) {
            return None;
        }
        let Ok(Stmt::Template(parsed)) = machinery::parse(body.as_str(), "", syntax) else {
            // The search for syntax errors only knows the default delimiters.
            if !has_custom_delimiters(with_header.as_str()) {
                self.record_syntax_error();
            }
            return None;
        };

        let mut output = TemplateOutput::new(with_header.span());
        self.run_block(&parsed.children, &mut output)?;

        // Ansible restores the trailing newlines that Jinja has removed.
        let removed_newlines = count_trailing_newlines(body.as_str())
            .saturating_sub(count_trailing_newlines(output.text.as_str()));
        output.text.push_str(&"\n".repeat(removed_newlines));
        Some(output)
    }

    /// Records the first syntax error in the source, if Jinja2 would certainly reject it too.
    fn record_syntax_error(&mut self) {
        let source = self.source.as_str();
        // Ansible escapes the backslashes in a variable before parsing it, which can change where a string ends.
        if self.source_kind == JinjaSourceKind::Variable && source.contains('\\') {
            return;
        }
        if let Some(error) = find_syntax_error(source) {
            let place = self.source.range(error.range).span();
            self.evaluator.failures.syntax_error.get_or_insert((place, error.message));
        }
    }

    /// Runs `statements` in order. Returns `None` if one is unsupported or beyond a limit, which ends the whole template.
    pub(super) fn run_block(&mut self, statements: &[Stmt<'t>], output: &mut TemplateOutput) -> Option<()> {
        if !self.evaluator.limits.enter(1 + statements.len()) {
            return None;
        }

        let result = statements.iter().try_for_each(|statement| self.run_statement(statement, output));
        self.evaluator.limits.leave();
        result
    }

    fn run_statement(&mut self, statement: &Stmt<'t>, output: &mut TemplateOutput) -> Option<()> {
        match statement {
            Stmt::EmitRaw(emit) => self.print_literal(emit.raw, output)?,
            Stmt::EmitExpr(emit) => self.print_expression(&emit.expr, output)?,
            Stmt::IfCond(conditional) => self.run_if(conditional, output)?,
            Stmt::ForLoop(for_loop) if !for_loop.recursive => self.run_loop(for_loop, output)?,
            Stmt::Set(set) => self.run_set(set),
            Stmt::SetBlock(set) => self.run_set_block(set)?,
            Stmt::Do(call) => _ = self.evaluate_call(&call.call, self.node_place(call.span())),
            // Definitions print nothing, and the calls of macros evaluate to unknown values.
            Stmt::Macro(_) | Stmt::Import(_) | Stmt::FromImport(_) => {}
            // The included file is not read, so it may print any lines.
            Stmt::Include(include) => {
                let place = self.node_place(include.span());
                output.print_value(JinjaValue::string([ANY_LINES, "\n"].concat(), place), place);
            }
            _ => return None,
        }

        if self.evaluator.limits.check_size(output.text.size()) { Some(()) } else { None }
    }

    /// Prints the text between two tags.
    fn print_literal(&mut self, literal: &str, output: &mut TemplateOutput) -> Option<()> {
        // The parser borrows `literal` from the source, so its address gives its offset.
        let start = literal.as_ptr().addr().checked_sub(self.source.as_str().as_ptr().addr())?;
        self.evaluator.limits.allocate(literal.len() / TEXT_BYTES_PER_UNIT + literal.matches('\n').count());
        output.print_literal(self.source.range(start..start + literal.len()));
        Some(())
    }

    /// Prints the value of `{{ expression }}`.
    fn print_expression(&mut self, expression: &Expr<'t>, output: &mut TemplateOutput) -> Option<()> {
        self.has_raw_strings = self.source_kind == JinjaSourceKind::Variable;
        let value = self.evaluate_for_printing(expression);
        self.has_raw_strings = false;

        if !self.evaluator.limits.allocate(value.size()) {
            return None;
        }
        output.print_value(value, self.tag_place(expression));
        Some(())
    }

    fn run_if(&mut self, conditional: &IfCond<'t>, output: &mut TemplateOutput) -> Option<()> {
        match self.evaluate(&conditional.expr).truthiness() {
            Some(true) => self.run_block(&conditional.true_body, output),
            Some(false) => self.run_block(&conditional.false_body, output),
            None => {
                let place = self.expression_place(&conditional.expr);
                self.run_both_branches([&conditional.true_body, &conditional.false_body], place, output)
            }
        }
    }

    /// Runs both `branches` of a statement whose outcome depends on the unknown expression at `place`.
    ///
    /// If either branch prints something, `output` gets [`ANY_LINES`], and the printed texts are kept as conditional texts.
    pub(super) fn run_both_branches(
        &mut self,
        branches: [&[Stmt<'t>]; 2],
        place: Span,
        output: &mut TemplateOutput,
    ) -> Option<()> {
        let was_conditional = std::mem::replace(&mut self.is_conditional, true);
        let mut texts = Vec::new();
        for branch in branches {
            let mut branch_output = TemplateOutput::new(place);
            self.run_block(branch, &mut branch_output)?;
            let text = branch_output.text.as_str();
            if !text.is_empty() {
                texts.push(text.to_owned());
            }
        }
        self.is_conditional = was_conditional;

        if !texts.is_empty() {
            let line_end = if texts.iter().any(|text| text.ends_with('\n')) { "\n" } else { "" };
            output.print_value(JinjaValue::string([ANY_LINES, line_end].concat(), place), place);
        }
        self.evaluator.conditional_texts.extend(texts);
        Some(())
    }
}

/// Counts the newlines at the end of `text`, ignoring carriage returns.
fn count_trailing_newlines(text: &str) -> usize {
    text.bytes().rev().filter(|byte| *byte != b'\r').take_while(|byte| *byte == b'\n').count()
}
