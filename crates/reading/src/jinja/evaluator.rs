//! Renders templates and evaluates variables for one host, as Ansible does.
//!
//! [`JinjaEvaluator`] is the entry point. It starts an [`EvaluationPass`] for each template or expression; the methods with which
//! a pass walks the syntax tree are in the sibling modules, starting with `statements` and `expressions`.

use minijinja::machinery;
use minijinja::syntax::SyntaxConfig;

use super::failures::{JinjaFailures, UndefinedVariable};
use super::limits::EvaluationLimits;
use super::output::RenderedTemplate;
use super::parser_input::JinjaSourceKind;
use super::scope::JinjaScope;
use super::value::JinjaValue;
use crate::budget::Budget;
use crate::hash::HashMap;
use crate::source::Span;
use crate::text::{Slice, Text};

/// Evaluates templates and variables in one scope. Each variable is evaluated once and then cached.
pub struct JinjaEvaluator<'s> {
    pub(super) scope: &'s dyn JinjaScope,
    pub(super) limits: EvaluationLimits<'s>,
    cached_values: HashMap<VariableKey, JinjaValue>,
    /// For each cached variable that depends on undefined variables, the first of them. It is reported again on each use.
    cached_failures: HashMap<VariableKey, UndefinedVariable>,
    /// The errors at which Ansible would have stopped.
    pub failures: JinjaFailures,
    /// Collects [`RenderedTemplate::conditional_texts`] for the next rendered file.
    pub(super) conditional_texts: Vec<String>,
    /// Collects [`RenderedTemplate::unknown_filter`] for the next rendered file.
    pub(super) unknown_filter: Option<(Span, String)>,
}

#[derive(Clone, PartialEq, Eq, Hash)]
struct VariableKey {
    /// The host whose `hostvars` have the variable, or `None` for a variable of the task.
    host: Option<usize>,
    name: String,
}

impl<'s> JinjaEvaluator<'s> {
    /// Creates an evaluator that looks up variables in `scope`, and charges its work to `budget`.
    pub fn new(scope: &'s dyn JinjaScope, budget: &'s Budget) -> JinjaEvaluator<'s> {
        JinjaEvaluator {
            scope,
            limits: EvaluationLimits::new(budget),
            cached_values: HashMap::default(),
            cached_failures: HashMap::default(),
            failures: JinjaFailures::default(),
            conditional_texts: Vec::new(),
            unknown_filter: None,
        }
    }

    /// Renders a file as Ansible's `template` module does. Returns `None` if the file is invalid, unsupported or beyond a limit.
    pub fn render_file(&mut self, template: Slice<'_>) -> Option<RenderedTemplate> {
        let Some(output) = EvaluationPass::new(self, template, None, JinjaSourceKind::File).run_template()
        else {
            // The file may define a node. If a limit silently dropped it, the rest of the cluster would get false findings.
            self.limits.stop_if_exceeded();
            return None;
        };
        Some(RenderedTemplate {
            text: output.text,
            conditional_texts: std::mem::take(&mut self.conditional_texts),
            unknown_filter: self.unknown_filter.take(),
        })
    }

    /// Returns `value` with all templates in it rendered.
    pub fn render_value(&mut self, value: &JinjaValue) -> JinjaValue {
        self.render_for_host(value, None)
    }

    /// Returns the rendered value of the task's variable `name`.
    pub fn evaluate_variable(&mut self, name: &str) -> JinjaValue {
        self.evaluate_host_variable(None, name)
    }

    /// Returns the value of an expression without braces, as in `when`.
    pub fn evaluate_expression(&mut self, source: &Text) -> JinjaValue {
        let kind = JinjaSourceKind::Expression;
        if !self.limits.pay_for_parsing(source.as_str(), kind, &SyntaxConfig::default()) {
            return JinjaValue::Unknown;
        }
        match machinery::parse_expr(source.as_str()) {
            Ok(parsed) => EvaluationPass::new(self, source.slice(), None, kind).evaluate(&parsed),
            Err(_) => JinjaValue::Unknown,
        }
    }

    /// Returns the rendered value of a variable in the `hostvars` of `host`, or of the task's variable if `host` is `None`.
    pub(super) fn evaluate_host_variable(&mut self, host: Option<usize>, name: &str) -> JinjaValue {
        let key = VariableKey { host, name: name.to_owned() };
        if let Some(cached) = self.cached_values.get(&key) {
            self.failures.record_undefined(self.cached_failures.get(&key).cloned());
            return cached.clone();
        }

        let written = self.scope.variable(host, name);
        // This entry ends the recursion for a variable that refers to itself, such as `port: "{{ port }}"`.
        self.cached_values.insert(key.clone(), JinjaValue::Unknown);

        let earlier_failures = self.failures.undefined_variables.len();
        if matches!(written, JinjaValue::Undefined) {
            self.failures.record_undefined([UndefinedVariable { host, name: name.to_owned(), place: None }]);
        }
        let value = self.render_for_host(&written, host);

        if let Some(undefined) = self.failures.undefined_variables.get(earlier_failures) {
            self.cached_failures.insert(key.clone(), undefined.clone());
        }
        self.cached_values.insert(key, value.clone());
        value
    }

    /// Renders all templates in `value` with the variables of `host`, or with those of the task if `host` is `None`.
    fn render_for_host(&mut self, value: &JinjaValue, host: Option<usize>) -> JinjaValue {
        if !value.has_templates() {
            return self.limits.admit(value.clone());
        }
        if !self.limits.enter(value.size()) {
            return JinjaValue::Unknown;
        }

        let rendered = match value {
            JinjaValue::Template(text) => {
                EvaluationPass::new(self, text.slice(), host, JinjaSourceKind::Variable)
                    .run_template()
                    .map_or(JinjaValue::Unknown, |output| output.into_value())
            }
            JinjaValue::List(_) => {
                JinjaValue::list(value.as_list().iter().map(|item| self.render_for_host(item, host)))
            }
            // The only other value that can contain templates is a dictionary.
            _ => JinjaValue::map(
                value.entries().map(|(key, item)| (key.clone(), self.render_for_host(item, host))),
            ),
        };
        self.limits.leave();
        self.limits.admit(rendered)
    }
}

/// The state of one walk over a template or an expression.
pub(super) struct EvaluationPass<'e, 's, 't> {
    pub(super) evaluator: &'e mut JinjaEvaluator<'s>,
    pub(super) source: Slice<'t>,
    pub(super) source_kind: JinjaSourceKind,
    /// The host whose `hostvars` contain the source, or `None` if the source belongs to the task.
    pub(super) host: Option<usize>,
    /// The variables that the template sets, with the innermost scope last. Each loop adds a scope.
    pub(super) local_scopes: Vec<HashMap<&'t str, TemplateVariable>>,
    /// Whether the current code is under an unknown condition, so that it may not run.
    pub(super) is_conditional: bool,
    /// Whether a change to a value could not be tracked, which makes every variable unknown from then on.
    pub(super) has_untracked_change: bool,
    /// Whether backslashes in string literals stand for themselves, as they do inside `{{ … }}` in a variable.
    pub(super) has_raw_strings: bool,
}

impl<'e, 's, 't> EvaluationPass<'e, 's, 't> {
    fn new(
        evaluator: &'e mut JinjaEvaluator<'s>,
        source: Slice<'t>,
        host: Option<usize>,
        source_kind: JinjaSourceKind,
    ) -> EvaluationPass<'e, 's, 't> {
        EvaluationPass {
            evaluator,
            source,
            source_kind,
            host,
            local_scopes: vec![HashMap::default()],
            is_conditional: false,
            has_untracked_change: false,
            has_raw_strings: false,
        }
    }
}

/// A variable that a template sets with `set` or `for`.
pub(super) struct TemplateVariable {
    pub(super) value: JinjaValue,
    pub(super) aliasing: ValueAliasing,
}

/// Whether other names may refer to the value of a variable, so that they would see a change such as `append`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueAliasing {
    /// The value was created for this variable, as in `{% set voters = [] %}`.
    Unique,
    /// The value comes from elsewhere, as in `{% set voters = groups.kafka %}`.
    MayBeShared,
}
