//! Fills in templates with the variables of one host, within limits.

use minijinja::machinery;
use minijinja::syntax::SyntaxConfig;

use super::failures::{JinjaFailures, UndefinedVariable};
use super::library;
use super::stand_in::StandIn;
use super::traced::TracedText;
use super::value::{BYTES_OF_UNIT, JinjaValue};
use crate::budget::{Budget, BudgetLimit};
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::{Slice, Text};

/// How deep statements, expressions and variables may be inside each other.
pub(super) const MAX_DEPTH: usize = 100;
const TOO_DEEP: BudgetLimit = "its expressions or values are nested beyond the limit of 100 levels";

/// The largest [`JinjaValue::size`]. A list that has another one twice costs nothing, until somebody prints it.
const MAX_SIZE: usize = 200_000;
const TOO_LARGE: BudgetLimit = "it has a value beyond the limit of 200,000 items or 3 MB";

const TOO_COMPLEX: BudgetLimit =
    "it has a template beyond the limit of 200 `elif`, or of 1,000 words or 24 open brackets in a tag";

/// It takes about as long to start the parser, and to parse one tag, as these steps do.
const STEPS_OF_PARSING: usize = 16;
const STEPS_OF_TAG: usize = 4;

/// Gives the variables as they are written.
pub trait JinjaScope {
    /// A variable of the task; with `host`, one in the `hostvars` of that host.
    fn variable(&self, host: Option<usize>, name: &str) -> JinjaValue;

    /// A new random value, if this scope has stand-ins for what is unknown.
    fn draw(&self) -> Option<StandIn> {
        None
    }

    /// Likewise, the value of a variable that no readable file sets.
    fn given(&self, _host: Option<usize>, _name: &str) -> Option<StandIn> {
        None
    }
}

/// The result of a template.
#[derive(Debug, Clone)]
pub struct RenderedTemplate {
    /// The text, with holes.
    pub text: TracedText,
    /// What statements with an unknown condition may have put in the place of their holes.
    pub uncertain: Vec<String>,
    /// The first filter that gave no result for a known value, with its place.
    pub unknown_filter: Option<(Span, String)>,
}

impl RenderedTemplate {
    /// About the memory that it takes.
    pub fn bytes(&self) -> usize {
        self.text.bytes() + self.uncertain.iter().map(String::len).sum::<usize>()
    }

    /// A text without statements.
    pub fn certain(text: TracedText) -> RenderedTemplate {
        RenderedTemplate { text, uncertain: Vec::new(), unknown_filter: None }
    }

    /// A file that is no template.
    pub fn verbatim(file: Slice<'_>) -> RenderedTemplate {
        let mut text = TracedText::new("", file.span());
        text.push_lines(file);
        RenderedTemplate::certain(text)
    }
}

/// Evaluates templates and variables in one scope. It works out each variable once.
pub struct JinjaEvaluator<'s> {
    pub(super) scope: &'s dyn JinjaScope,
    budget: &'s Budget,
    /// The bytes of the values that it has made. They are free again when it is done.
    held: usize,
    /// The last limit that made a value unknown.
    met: Option<BudgetLimit>,
    depth: usize,
    known: HashMap<(Option<usize>, String), JinjaValue>,
    /// What each of those variables lacks, if anything.
    lacks: HashMap<(Option<usize>, String), UndefinedVariable>,
    /// Where Ansible would have stopped.
    pub failures: JinjaFailures,
    pub(super) uncertain: Vec<String>,
    pub(super) unknown_filter: Option<(Span, String)>,
}

/// One pass over a template or an expression.
pub(super) struct EvaluationPass<'e, 's, 't> {
    pub(super) evaluator: &'e mut JinjaEvaluator<'s>,
    pub(super) source: Slice<'t>,
    /// Whose `hostvars` it belongs to.
    pub(super) host: Option<usize>,
    /// The template's own variables. Each loop adds a level.
    pub(super) locals: Vec<HashMap<&'t str, TemplateVariable>>,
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
pub(super) struct TemplateVariable {
    pub(super) value: JinjaValue,
    /// It was made here, so no other name leads to it.
    pub(super) is_own: bool,
}

impl<'s> JinjaEvaluator<'s> {
    /// One that has evaluated nothing yet.
    pub fn new(scope: &'s dyn JinjaScope, budget: &'s Budget) -> JinjaEvaluator<'s> {
        let (known, lacks, failures, uncertain, unknown_filter) = Default::default();
        JinjaEvaluator {
            scope,
            budget,
            held: 0,
            met: None,
            depth: 0,
            known,
            lacks,
            failures,
            uncertain,
            unknown_filter,
        }
    }

    /// What the module `template` makes of a file; `None` if it is not valid Jinja.
    pub fn file(&mut self, template: Slice<'_>) -> Option<RenderedTemplate> {
        let Some(output) = self.pass(template, None, false).template() else {
            // Without this file, a host may lack its node, and the others would seem to miss it.
            self.met.inspect(|limit| self.budget.stop(limit));
            return None;
        };
        let uncertain = std::mem::take(&mut self.uncertain);
        Some(RenderedTemplate {
            text: output.into_text(),
            uncertain,
            unknown_filter: self.unknown_filter.take(),
        })
    }

    /// A value with all templates in it filled in.
    pub fn value(&mut self, value: &JinjaValue) -> JinjaValue {
        self.resolve(value, None)
    }

    /// The value of a variable.
    pub fn variable(&mut self, name: &str) -> JinjaValue {
        self.variable_of(None, name)
    }

    /// The value of an expression without braces, as in `when`.
    pub fn expression(&mut self, source: &Text) -> JinjaValue {
        let text = source.as_str();
        let is_allowed = self.may_parse(text, true, &SyntaxConfig::default());
        match is_allowed.then(|| machinery::parse_expr(text)) {
            Some(Ok(parsed)) => self.pass(source.slice(), None, false).expression(&parsed),
            _ => JinjaValue::Unknown,
        }
    }

    pub(super) fn variable_of(&mut self, host: Option<usize>, name: &str) -> JinjaValue {
        let key = (host, name.to_owned());
        if let Some(known) = self.known.get(&key) {
            self.failures.miss(self.lacks.get(&key).cloned());
            return known.clone();
        }
        let written = self.scope.variable(host, name);
        // For a variable that refers to itself.
        self.known.insert(key.clone(), JinjaValue::Unknown);

        let before = self.failures.missing.len();
        if matches!(written, JinjaValue::Undefined) {
            self.failures.miss([UndefinedVariable { host, name: name.to_owned(), place: None }]);
        }
        let value = self.resolve(&written, host);
        if let Some(missing) = self.failures.missing.get(before) {
            self.lacks.insert(key.clone(), missing.clone());
        }
        self.known.insert(key, value.clone());
        value
    }

    fn resolve(&mut self, value: &JinjaValue, host: Option<usize>) -> JinjaValue {
        if !value.has_templates() {
            return self.admit(value.clone());
        }
        if !self.enter(value.size()) {
            return JinjaValue::Unknown;
        }
        let mut inner = |value: &JinjaValue| self.resolve(value, host);
        let resolved = match value {
            JinjaValue::List(_) => JinjaValue::list(value.listed().iter().map(inner)),
            JinjaValue::Template(text) => self
                .pass(text.slice(), host, true)
                .template()
                .map_or(JinjaValue::Unknown, |output| output.into_value()),
            _ => JinjaValue::map(value.entries().map(|(key, value)| (key.clone(), inner(value)))),
        };
        self.leave();
        self.admit(resolved)
    }

    fn pass<'e, 't>(
        &'e mut self,
        source: Slice<'t>,
        host: Option<usize>,
        is_variable: bool,
    ) -> EvaluationPass<'e, 's, 't> {
        let locals = vec![HashMap::default()];
        EvaluationPass {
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
        self.budget.spend(steps)
    }

    /// Takes the steps and the memory for something new of this size.
    pub(super) fn make(&mut self, size: usize) -> bool {
        let bytes = size.saturating_mul(BYTES_OF_UNIT);
        if !self.spend(size) || !self.budget.keep(bytes) {
            return false;
        }
        self.held += bytes;
        true
    }

    /// May a value have this size?
    pub(super) fn fits(&mut self, size: usize) -> bool {
        self.is_within(size <= MAX_SIZE, TOO_LARGE)
    }

    /// Pays for a result. Every result passes here, so nothing else has to fear a huge or deep value.
    pub(super) fn admit(&mut self, value: JinjaValue) -> JinjaValue {
        let is_paid = match value.is_new() {
            true => self.make(value.size()),
            // Most uses of a string search it for holes.
            false => self.spend(value.source().len() / 256),
        };
        if is_paid && self.fits(value.size()) && self.is_within(value.depth() <= MAX_DEPTH, TOO_DEEP) {
            return value;
        }
        JinjaValue::Unknown
    }

    /// Pays for parsing `source`, if the parser can cope with it.
    pub(super) fn may_parse(&mut self, source: &str, is_expression: bool, syntax: &SyntaxConfig) -> bool {
        let tags = source.matches('{').count();
        self.spend(STEPS_OF_PARSING + tags * STEPS_OF_TAG + source.len() / 16)
            && self.is_within(library::is_shallow(source, is_expression, syntax), TOO_COMPLEX)
    }

    /// Notes the `limit` unless `is_kept`.
    fn is_within(&mut self, is_kept: bool, limit: BudgetLimit) -> bool {
        if !is_kept {
            self.met = Some(limit);
            self.budget.note(limit);
        }
        is_kept
    }

    /// Goes one level deeper, if the limits allow that. Then [`JinjaEvaluator::leave`] must follow.
    pub(super) fn enter(&mut self, steps: usize) -> bool {
        let is_allowed = self.spend(steps) && self.is_within(self.depth < MAX_DEPTH, TOO_DEEP);
        self.depth += usize::from(is_allowed);
        is_allowed
    }

    pub(super) fn leave(&mut self) {
        self.depth -= 1;
    }
}

impl Drop for JinjaEvaluator<'_> {
    fn drop(&mut self) {
        self.budget.give_back(self.held);
    }
}

impl<'t> EvaluationPass<'_, '_, 't> {
    /// The text of a node of the syntax tree.
    pub(super) fn written(&self, span: machinery::Span) -> Slice<'t> {
        self.source.range(span.start_offset as usize..span.end_offset as usize)
    }

    pub(super) fn place(&self, span: machinery::Span) -> Span {
        self.written(span).span()
    }

    /// Ansible's syntax, as changed by a header such as `#jinja2:lstrip_blocks: True`. Removes the header from the source.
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

        // Any remaining option is unsupported.
        if !options.is_empty() {
            return None;
        }
        syntax.build().ok()
    }
}
