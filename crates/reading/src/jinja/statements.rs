//! The statements of a template: what they print, and which variables they set.

use minijinja::machinery::{
    self,
    ast::{Expr, ForLoop, IfCond, Spanned, Stmt},
};

use super::evaluator::{EvaluationPass, TemplateVariable};
use super::syntax_errors;
use super::traced::{ANY_LINES, TracedText};
use super::value::JinjaValue;
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::Slice;

/// It takes about as long to make the variable `loop` as these steps do.
const STEPS_OF_ROUND: usize = 16;

/// What a template has printed.
pub(super) struct TemplateOutput {
    text: TracedText,
    /// How many expressions and texts that were.
    count: usize,
    /// The value of the last expression.
    last: Option<JinjaValue>,
    has_undefined: bool,
}

impl TemplateOutput {
    fn new(place: Span) -> TemplateOutput {
        TemplateOutput { text: TracedText::new("", place), count: 0, last: None, has_undefined: false }
    }

    pub(super) fn into_text(self) -> TracedText {
        self.text
    }

    /// A template that prints one expression and nothing else has the type of that expression.
    pub(super) fn into_value(self) -> JinjaValue {
        let text = self.text.as_str().trim();
        let ends = text.chars().next().zip(text.chars().next_back());
        match self.last {
            Some(JinjaValue::Omitted) => self.text.into(),
            Some(JinjaValue::Text(only)) if self.count == 1 && only.as_str() == self.text.as_str() => {
                JinjaValue::Text(only)
            }
            Some(only) if self.count == 1 && !matches!(only, JinjaValue::Text(_)) => only,
            _ if self.has_undefined => JinjaValue::Undefined,
            // Up to 2.18, Ansible makes a list or a dictionary of it.
            _ if matches!(ends, Some(('[', ']') | ('{', '}'))) => JinjaValue::Unknown,
            _ => self.text.into(),
        }
    }

    fn lines(&mut self, text: Slice<'_>) {
        self.count += usize::from(!text.is_empty());
        self.text.push_lines(text);
    }

    fn print(&mut self, value: JinjaValue, place: Span) {
        if !matches!(value, JinjaValue::Null) {
            self.text.push(&value.text(place), Some(place));
        }
        self.count += 1;
        self.has_undefined |= matches!(value, JinjaValue::Undefined);
        self.last = Some(value);
    }
}

impl<'t> EvaluationPass<'_, '_, 't> {
    /// Runs the whole template; `None` if it is not valid, or beyond a limit.
    pub(super) fn template(&mut self) -> Option<TemplateOutput> {
        let header = self.source.as_str().strip_prefix("#jinja2:").and_then(|rest| rest.lines().next());
        let (mut out, syntax) = (TemplateOutput::new(self.source.span()), self.take_syntax()?);
        let source = self.source.as_str();
        if !self.evaluator.may_parse(source, false, &syntax) {
            return None;
        }

        let Ok(Stmt::Template(parsed)) = machinery::parse(source, "", syntax) else {
            // Other marks, and Ansible's own rules for backslashes in variables, change where a tag ends.
            let has_own_marks = header.is_some_and(|line| line.contains("_string"));
            let has_raw_strings = self.is_variable && source.contains('\\');
            if !has_own_marks
                && !has_raw_strings
                && let Some(fault) = syntax_errors::first(source)
            {
                let place = self.source.range(fault.range).span();
                self.evaluator.failures.syntax.get_or_insert((place, fault.why));
            }
            return None;
        };
        self.statements(&parsed.children, &mut out)?;

        // Ansible puts back the line ends that Jinja has taken from the end.
        let ends = |text: &str| {
            text.bytes().rev().filter(|byte| *byte != b'\r').take_while(|byte| *byte == b'\n').count()
        };
        out.text.push_str(&"\n".repeat(ends(source).saturating_sub(ends(out.text.as_str()))));
        Some(out)
    }

    /// `None` if the rest of the template cannot be followed.
    fn statements(&mut self, all: &[Stmt<'t>], out: &mut TemplateOutput) -> Option<()> {
        if !self.evaluator.enter(1 + all.len()) {
            return None;
        }

        let result = all.iter().try_for_each(|one| self.statement(one, out));
        self.evaluator.leave();
        result
    }

    fn statement(&mut self, statement: &Stmt<'t>, out: &mut TemplateOutput) -> Option<()> {
        match statement {
            Stmt::EmitRaw(raw) => {
                let start = raw.raw.as_ptr().addr().checked_sub(self.source.as_str().as_ptr().addr())?;
                self.evaluator.make(raw.raw.len() / 16 + raw.raw.matches('\n').count());
                out.lines(self.source.range(start..start + raw.raw.len()));
            }
            Stmt::EmitExpr(print) => {
                self.has_raw_strings = self.is_variable;
                let value = self.printed(&print.expr);
                self.has_raw_strings = false;
                if !self.evaluator.make(value.size()) {
                    return None;
                }
                out.print(value, self.tag(&print.expr));
            }
            Stmt::IfCond(choice) => self.choose(choice, out)?,
            Stmt::ForLoop(each) if !each.recursive => self.repeat(each, out)?,
            Stmt::Set(set) => {
                let value = self.put_aside(&set.expr);
                self.assign(&set.target, value, makes_value(&set.expr));
            }
            Stmt::SetBlock(set) => {
                let mut inner = TemplateOutput::new(self.place(set.span()));
                self.statements(&set.body, &mut inner)?;
                self.assign(
                    &set.target,
                    if set.filter.is_none() { inner.text.into() } else { JinjaValue::Unknown },
                    true,
                );
            }
            Stmt::Do(call) => _ = self.call(&call.call, self.place(call.span())),
            // Its calls are unknown.
            Stmt::Macro(_) | Stmt::Import(_) | Stmt::FromImport(_) => {}
            Stmt::Include(include) => {
                out.print(
                    JinjaValue::string([ANY_LINES, "\n"].concat(), self.place(include.span())),
                    self.place(include.span()),
                );
            }
            _ => return None,
        }

        if self.evaluator.fits(out.text.size()) { Some(()) } else { None }
    }

    /// The place of the `{{ … }}` around an expression.
    fn tag(&self, expression: &Expr<'t>) -> Span {
        let span = self.bounds(expression);
        let rest = self.source.as_str().get(span.end_offset as usize..).unwrap_or_default();
        let after = rest.trim_start_matches([' ', '-', ')']).strip_prefix("}}").unwrap_or(rest);
        let before = self.source.as_str().get(..span.start_offset as usize).unwrap_or_default();
        let start = before.trim_end_matches([' ', '-', '(']).strip_suffix("{{").unwrap_or(before).len();
        self.source.range(start..self.source.as_str().len() - after.len()).span()
    }

    fn choose(&mut self, choice: &Spanned<IfCond<'t>>, out: &mut TemplateOutput) -> Option<()> {
        match self.expression(&choice.expr).truth() {
            Some(true) => self.statements(&choice.true_body, out),
            Some(false) => self.statements(&choice.false_body, out),
            None => self.perhaps([&choice.true_body, &choice.false_body], self.extent(&choice.expr), out),
        }
    }

    /// Tries two `bodies`, of which it is unknown which one runs, because of the expression at `place`.
    fn perhaps(&mut self, bodies: [&[Stmt<'t>]; 2], place: Span, out: &mut TemplateOutput) -> Option<()> {
        let was_uncertain = std::mem::replace(&mut self.is_uncertain, true);
        let mut texts = Vec::new();
        for body in bodies {
            let mut inner = TemplateOutput::new(place);
            self.statements(body, &mut inner)?;
            texts.extend(Some(inner.text.as_str().to_owned()).filter(|text| !text.is_empty()));
        }
        self.is_uncertain = was_uncertain;
        if !texts.is_empty() {
            let end = if texts.iter().any(|text| text.ends_with('\n')) { "\n" } else { "" };
            out.print(JinjaValue::string([ANY_LINES, end].concat(), place), place);
        }
        self.evaluator.uncertain.extend(texts);
        Some(())
    }

    fn repeat(&mut self, each: &Spanned<ForLoop<'t>>, out: &mut TemplateOutput) -> Option<()> {
        let written = self.written(each.span()).as_str();
        self.evaluator.spend(written.len() / 256);
        let may_test = ["default", "defined", "d("].iter().any(|guard| written.contains(guard));
        let all = if may_test { self.put_aside(&each.iter) } else { self.expression(&each.iter) };
        let place = self.extent(&each.iter);
        self.locals.push(HashMap::default());
        match all.items().and_then(|items| self.chosen(each, &items)) {
            Some(items) if items.is_empty() => self.statements(&each.else_body, out)?,
            Some(items) => {
                for (index, item) in items.iter().enumerate() {
                    self.evaluator.spend(STEPS_OF_ROUND);
                    self.begin_round(&each.target, item.clone(), position(&items, index, place));
                    self.statements(&each.body, out)?;
                }
            }
            None => {
                self.begin_round(&each.target, JinjaValue::Unknown, JinjaValue::Unknown);
                self.perhaps([&each.body, &each.else_body], place, out)?;
            }
        }
        self.locals.pop();
        Some(())
    }

    /// The items for which the condition of a loop holds, if that is known.
    fn chosen(&mut self, each: &ForLoop<'t>, items: &[JinjaValue]) -> Option<Vec<JinjaValue>> {
        if !self.evaluator.spend(items.len()) {
            return None;
        }
        let Some(condition) = &each.filter_expr else { return Some(items.to_vec()) };

        let mut kept = Vec::new();
        for item in items {
            self.begin_round(&each.target, item.clone(), JinjaValue::Unknown);
            if self.expression(condition).truth()? {
                kept.push(item.clone());
            }
        }
        Some(kept)
    }

    /// What one round of a loop sets is gone in the next.
    fn begin_round(&mut self, target: &Expr<'t>, item: JinjaValue, position: JinjaValue) {
        if let Some(own) = self.locals.last_mut() {
            own.clear();
            own.insert("loop", TemplateVariable { value: position, is_own: false });
        }
        // Even if the loop may not run, this is what it gets if it does.
        let was_uncertain = std::mem::take(&mut self.is_uncertain);
        self.assign(target, item, false);
        self.is_uncertain = was_uncertain;
    }

    fn assign(&mut self, target: &Expr<'t>, value: JinjaValue, is_own: bool) {
        let parts = match target {
            Expr::Var(name) => {
                let value = if self.is_uncertain { JinjaValue::Unknown } else { value };
                return self.locals.last_mut().into_iter().for_each(|own| {
                    own.insert(name.id, TemplateVariable { value: value.clone(), is_own });
                });
            }
            Expr::List(list) => &list.items,
            Expr::Tuple(tuple) => &tuple.items,
            // An attribute of a namespace.
            other => return self.change(other, value),
        };
        self.evaluator.spend(value.entries().count());
        let items = value.items().filter(|items| items.len() == parts.len());
        for (at, part) in parts.iter().enumerate() {
            self.assign(
                part,
                items.as_ref().and_then(|items| items.get(at)).cloned().unwrap_or(JinjaValue::Unknown),
                false,
            );
        }
    }
}

/// Is the result a new list or dictionary?
fn makes_value(expression: &Expr<'_>) -> bool {
    match expression {
        Expr::List(_) | Expr::Map(_) => true,
        Expr::Call(call) => matches!(&call.expr, Expr::Var(name) if matches!(name.id, "namespace" | "dict")),
        _ => false,
    }
}

/// The variable `loop`.
fn position(items: &[JinjaValue], index: usize, place: Span) -> JinjaValue {
    let left = items.len() - index;
    let numbers = [
        ("index0", index),
        ("index", index + 1),
        ("revindex0", left - 1),
        ("revindex", left),
        ("length", items.len()),
    ];
    let numbers = numbers.map(|(name, number)| (name, JinjaValue::count(number, place)));
    let ends = [("first", index == 0), ("last", left == 1)]
        .map(|(name, is_it)| (name, JinjaValue::Bool(is_it, place)));
    let others = [("previtem", index.checked_sub(1)), ("nextitem", Some(index + 1))];
    let others = others.into_iter().filter_map(|(name, at)| Some((name, items.get(at?)?.clone())));
    JinjaValue::map(
        numbers
            .into_iter()
            .chain(ends)
            .chain(others)
            .map(|(name, value)| (JinjaValue::string(name, place), value)),
    )
}
