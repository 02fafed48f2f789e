//! Fills in templates with the variables of one host, within limits.

use std::cell::Cell;

use minijinja::machinery;
use minijinja::syntax::SyntaxConfig;

use super::library;
use super::traced::Traced;
use super::value::Value;
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::{Slice, Text};

/// How deep statements, expressions and variables may be inside each other.
pub(super) const MAX_DEPTH: usize = 100;

/// The steps of one [`Evaluator`], so that one template cannot use up those of all.
const MAX_STEPS: usize = 250_000;

/// The steps of all evaluators together.
const MAX_STEPS_OF_RUN: usize = 20_000_000;

/// Gives the variables as they are written.
pub trait Scope {
    /// A variable of the task; with `host`, one in the `hostvars` of that host.
    fn variable(&self, host: Option<usize>, name: &str) -> Value;
}

/// The steps that are left for a run. After the last one, everything is unknown.
#[derive(Debug)]
pub struct Budget(Cell<usize>);

impl Default for Budget {
    fn default() -> Budget {
        Budget(Cell::new(MAX_STEPS_OF_RUN))
    }
}

impl Budget {
    /// Takes some steps, and says whether there were enough.
    pub fn spend(&self, steps: usize) -> bool {
        self.0.set(self.0.get().saturating_sub(steps));
        self.0.get() > 0
    }
}

/// The result of a template.
#[derive(Debug, Clone)]
pub struct Filled {
    /// The text, with holes.
    pub text: Traced,
    /// What statements with an unknown condition may have put in the place of their holes.
    pub uncertain: Vec<String>,
}

impl Filled {
    /// A file that is no template.
    pub fn verbatim(file: Slice<'_>) -> Filled {
        let mut text = Traced::new("", file.span());
        text.push_lines(file);
        Filled { text, uncertain: Vec::new() }
    }
}

/// Evaluates templates and variables in one scope. It works out each variable once.
pub struct Evaluator<'s> {
    scope: &'s dyn Scope,
    budget: &'s Budget,
    steps: usize,
    depth: usize,
    known: HashMap<(Option<usize>, String), Value>,
    pub(super) uncertain: Vec<String>,
}

/// One pass over a template or an expression.
pub(super) struct Pass<'e, 's, 't> {
    pub(super) evaluator: &'e mut Evaluator<'s>,
    pub(super) source: Slice<'t>,
    /// Whose `hostvars` it belongs to.
    pub(super) host: Option<usize>,
    /// The template's own variables. Each loop adds a level.
    pub(super) locals: Vec<HashMap<&'t str, Local>>,
    /// It is unknown whether the current statement runs.
    pub(super) is_uncertain: bool,
    /// A value was changed that may have other names, so every variable may be out of date.
    pub(super) is_lost: bool,
    /// It is the value of a variable, and not a file.
    pub(super) is_variable: bool,
    /// Backslashes in strings stand for themselves, as they do in `{{ … }}` in a variable.
    pub(super) has_raw_strings: bool,
}

/// A variable of a template.
pub(super) struct Local {
    pub(super) value: Value,
    /// It was made here, so no other name leads to it.
    pub(super) is_own: bool,
}

impl<'s> Evaluator<'s> {
    /// One that has evaluated nothing yet.
    pub fn new(scope: &'s dyn Scope, budget: &'s Budget) -> Evaluator<'s> {
        Evaluator { scope, budget, steps: 0, depth: 0, known: HashMap::default(), uncertain: Vec::new() }
    }

    /// What the module `template` makes of a file; `None` if it is not valid Jinja.
    pub fn file(&mut self, template: Slice<'_>) -> Option<Filled> {
        let text = self.pass(template, None, false).template()?.into_text();
        Some(Filled { text, uncertain: std::mem::take(&mut self.uncertain) })
    }

    /// A value with all templates in it filled in.
    pub fn value(&mut self, value: &Value) -> Value {
        self.resolve(value, None)
    }

    /// The value of a variable.
    pub fn variable(&mut self, name: &str) -> Value {
        self.variable_of(None, name)
    }

    /// The value of an expression without braces, as in `when`.
    pub fn expression(&mut self, source: &Text) -> Value {
        let text = source.as_str();
        let is_allowed =
            self.spend(1 + text.len() / 16) && library::is_shallow(text, true, &SyntaxConfig::default());
        match is_allowed.then(|| machinery::parse_expr(text)) {
            Some(Ok(parsed)) => self.pass(source.slice(), None, false).expression(&parsed),
            _ => Value::Unknown,
        }
    }

    pub(super) fn variable_of(&mut self, host: Option<usize>, name: &str) -> Value {
        let key = (host, name.to_owned());
        if let Some(known) = self.known.get(&key) {
            return known.clone();
        }
        let written = self.scope.variable(host, name);
        // For a variable that refers to itself.
        self.known.insert(key.clone(), Value::Unknown);
        let value = self.resolve(&written, host);
        self.known.insert(key, value.clone());
        value
    }

    fn resolve(&mut self, value: &Value, host: Option<usize>) -> Value {
        if !value.has_templates() {
            return value.clone();
        }
        if !self.enter(value.size()) {
            return Value::Unknown;
        }
        let mut inner = |value: &Value| self.resolve(value, host);
        let resolved = match value {
            Value::List(_) => Value::list(value.listed().iter().map(inner)),
            Value::Template(text) => self
                .pass(text.slice(), host, true)
                .template()
                .map_or(Value::Unknown, |output| output.into_value()),
            _ => Value::map(value.entries().map(|(key, value)| (key.clone(), inner(value)))),
        };
        self.leave();
        resolved
    }

    fn pass<'e, 't>(
        &'e mut self,
        source: Slice<'t>,
        host: Option<usize>,
        is_variable: bool,
    ) -> Pass<'e, 's, 't> {
        let locals = vec![HashMap::default()];
        Pass {
            evaluator: self,
            source,
            host,
            locals,
            is_uncertain: false,
            is_lost: false,
            is_variable,
            has_raw_strings: false,
        }
    }

    /// Takes some steps, and says whether there were enough.
    pub(super) fn spend(&mut self, steps: usize) -> bool {
        self.steps += steps;
        self.steps <= MAX_STEPS && self.budget.spend(steps)
    }

    /// Goes one level deeper, if the limits allow that. Then [`Evaluator::leave`] must follow.
    pub(super) fn enter(&mut self, steps: usize) -> bool {
        let is_allowed = self.spend(steps) && self.depth < MAX_DEPTH;
        self.depth += usize::from(is_allowed);
        is_allowed
    }

    pub(super) fn leave(&mut self) {
        self.depth -= 1;
    }
}

impl<'t> Pass<'_, '_, 't> {
    /// The text of a node of the syntax tree.
    pub(super) fn written(&self, span: machinery::Span) -> Slice<'t> {
        self.source.range(span.start_offset as usize..span.end_offset as usize)
    }

    pub(super) fn place(&self, span: machinery::Span) -> Span {
        self.written(span).span()
    }

    /// Ansible's syntax, with what a first line such as `#jinja2:lstrip_blocks: True` changes. That line is no part of the template.
    pub(super) fn take_syntax(&mut self) -> Option<SyntaxConfig> {
        let mut options: HashMap<&str, &str> = HashMap::default();
        if let Some((line, rest)) = self.source.split_once(b'\n')
            && let Some(header) = line.as_str().strip_prefix("#jinja2:")
        {
            for (name, value) in header.split(',').filter_map(|option| option.split_once(':')) {
                options.insert(name.trim(), value.trim().trim_matches(['"', '\'']));
            }
            self.source = rest;
        }
        let mut take = |name: &str, usual: &str| options.remove(name).unwrap_or(usual).to_owned();
        let mut syntax = SyntaxConfig::builder();
        syntax.trim_blocks(take("trim_blocks", "True") == "True");
        syntax.lstrip_blocks(take("lstrip_blocks", "False") == "True");
        syntax.variable_delimiters(take("variable_start_string", "{{"), take("variable_end_string", "}}"));
        syntax.block_delimiters(take("block_start_string", "{%"), take("block_end_string", "%}"));
        syntax.comment_delimiters(take("comment_start_string", "{#"), take("comment_end_string", "#}"));
        syntax.build().ok().filter(|_| options.is_empty())
    }
}
