//! The parts of one task: its module, its options, its conditions and its loop.

use super::followed;
pub(super) use super::followed::{AnsibleModule, FREE_FORM};
use super::words::{self, LineSyntax};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// A condition with one of these words tells hosts apart by a fact, as in `ansible_hostname == "kafka1"`.
const HOST_IDENTITY_FACTS: [&str; 6] =
    ["ansible_hostname", "'hostname'", ".hostname", "fqdn", "nodename", "ipv4"];

/// How certain it is that a task runs on a host, from the least to the most certain.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TaskCertainty {
    Never,
    /// The task is in a handler, or in a play for unknown hosts. It adds nothing to a host, and what it changes becomes unknown.
    Unfollowed,
    /// The task depends on the name or the address of the machine.
    OnSomeHosts,
    /// The task depends on something else that is unknown, such as the state of the machine.
    Perhaps,
    Always,
}

impl TaskCertainty {
    /// Returns `true` if the task always runs, or has unknown conditions that do not depend on the name or address of the machine.
    pub(super) fn is_likely(self) -> bool {
        matches!(self, TaskCertainty::Perhaps | TaskCertainty::Always)
    }

    /// Returns `true` if the task may run, and the simulation records what it adds to a host.
    pub(super) fn is_followed(self) -> bool {
        !matches!(self, TaskCertainty::Never | TaskCertainty::Unfollowed)
    }

    /// Returns how certain it is that the task does not run.
    pub(super) fn opposite(self) -> TaskCertainty {
        match self {
            TaskCertainty::Never => TaskCertainty::Always,
            TaskCertainty::Always => TaskCertainty::Never,
            TaskCertainty::OnSomeHosts => TaskCertainty::OnSomeHosts,
            TaskCertainty::Unfollowed | TaskCertainty::Perhaps => TaskCertainty::Perhaps,
        }
    }
}

/// An enum of the modules that one part of the simulation tells apart.
pub(super) trait ModuleKind: Copy {
    /// Returns `true` if the module's string argument is a command line, so that a word such as `a=b` in it is not an option.
    fn takes_command_line(self) -> bool;
}

impl ModuleKind for AnsibleModule {
    fn takes_command_line(self) -> bool {
        self == AnsibleModule::Command
    }
}

/// A task whose module is one of those in `M`.
pub(super) struct AnsibleTask<'t, M = AnsibleModule> {
    pub(super) module: M,
    /// The key that names the module, such as `ansible.builtin.template`.
    pub(super) module_key: &'t JinjaValue,
    /// The options as a dictionary. A free-form argument, such as the file in `include_tasks: kafka.yml`, has the key [`FREE_FORM`].
    pub(super) options: JinjaValue,
}

impl<'t> AnsibleTask<'t> {
    /// Parses a task, or returns `None` if its module is not simulated.
    pub(super) fn parse(task_yaml: &'t JinjaValue) -> Option<AnsibleTask<'t>> {
        AnsibleTask::parse_with(task_yaml, followed::parse_module)
    }

    /// Returns `true` if every option and keyword of the task is either simulated or harmless.
    pub(super) fn is_fully_supported(&self, task_yaml: &JinjaValue) -> bool {
        let mut keywords =
            task_yaml.entries().filter(|(key, _)| key.raw_text() != self.module_key.raw_text());
        self.module.supports_options(&self.options)
            && keywords.all(|(key, value)| {
                followed::keyword_support(key.raw_text(), value, Some(self.module)) == Some(true)
            })
    }
}

impl<'t, M: ModuleKind> AnsibleTask<'t, M> {
    /// Parses a task, or returns `None` if `recognise_module` accepts none of its keys with their values.
    pub(super) fn parse_with(
        task_yaml: &'t JinjaValue,
        recognise_module: impl Fn(&str, &JinjaValue) -> Option<M>,
    ) -> Option<Self> {
        let (module, key, arguments) = task_yaml
            .entries()
            .find_map(|(key, value)| Some((recognise_module(key.as_str()?, value)?, key, value)))?;

        let mut options = parse_options(module, key, arguments);
        if let Some(args) = task_yaml.get("args") {
            options = args.combine(&options, false);
        }
        Some(AnsibleTask { module, module_key: key, options })
    }

    /// Returns the unevaluated value of the first of the options `names` that is set and not null.
    pub(super) fn option(&self, names: &[&str]) -> Option<&JinjaValue> {
        names
            .iter()
            .find_map(|name| self.options.get(name).filter(|value| !matches!(value, JinjaValue::Null)))
    }

    /// Returns the unevaluated command of a `command` or `shell` task.
    pub(super) fn command(&self) -> Option<&JinjaValue> {
        self.option(&[FREE_FORM, "cmd", "argv"])
    }
}

/// Converts the value of the key that names a module to a dictionary of options.
fn parse_options(module: impl ModuleKind, module_key: &JinjaValue, arguments: &JinjaValue) -> JinjaValue {
    if matches!(arguments, JinjaValue::Map(_)) {
        return arguments.clone();
    }
    match as_text(arguments) {
        // The short form is `template: src=a.j2 dest=/etc/a`.
        Some(line) if !module.takes_command_line() => {
            let words = words::split(line.slice(), LineSyntax::Task);
            JinjaValue::map(words.into_iter().filter_map(|word| parse_short_option(module_key, word)))
        }
        _ => JinjaValue::map(free_form_option(module_key, arguments.clone())),
    }
}

/// Returns the name and the value of a word such as `dest=/etc/kafka`. Any other word is a free-form argument.
fn parse_short_option(module_key: &JinjaValue, word: Slice<'_>) -> Option<(JinjaValue, JinjaValue)> {
    let value =
        |text: Slice<'_>| JinjaValue::string_or_template(words::unquoted(text).unwrap_or(text).to_text());
    match word.split_once(b'=') {
        // The `=` in `{{ a == b }}` does not end a name.
        Some((name, text)) if !name.as_str().contains('{') => {
            Some((JinjaValue::string(name.as_str(), name.span()), value(text)))
        }
        _ => free_form_option(module_key, value(word)),
    }
}

fn free_form_option(module_key: &JinjaValue, value: JinjaValue) -> Option<(JinjaValue, JinjaValue)> {
    Some((JinjaValue::string(FREE_FORM, module_key.place()?), value))
}

fn as_text(value: &JinjaValue) -> Option<Text> {
    match value {
        JinjaValue::Template(text) => Some(Text::clone(text)),
        JinjaValue::Text(text) => Some(Text::decoded(text.as_str(), text.place())),
        _ => None,
    }
}

/// Returns how certain it is that all of the `when` conditions hold.
pub(super) fn evaluate_conditions(
    conditions: &[JinjaValue],
    evaluator: &mut JinjaEvaluator<'_>,
) -> TaskCertainty {
    let mut certainty = TaskCertainty::Always;
    for condition in conditions {
        let result = match (condition, as_text(condition)) {
            (JinjaValue::Text(_), Some(text)) => evaluator.evaluate_expression(&text),
            _ => evaluator.render_value(condition),
        };

        // Whether a string such as "false" is true depends on the release of Ansible.
        let truth = if result.raw_text().is_empty() { result.truthiness() } else { None };
        match truth {
            Some(true) => {}
            Some(false) => return TaskCertainty::Never,
            None if HOST_IDENTITY_FACTS.iter().any(|fact| condition.raw_text().contains(fact)) => {
                certainty = certainty.min(TaskCertainty::OnSomeHosts);
            }
            None => certainty = certainty.min(TaskCertainty::Perhaps),
        }
    }
    certainty
}

/// Returns the keyword of a task's loop, such as `loop` or `with_items`, and its value.
pub(super) fn loop_of(task_yaml: &JinjaValue) -> Option<&(JinjaValue, JinjaValue)> {
    task_yaml.entries().find(|(key, _)| key.raw_text() == "loop" || key.raw_text().starts_with("with_"))
}
