//! The parts of one task: its module, its options, its conditions and its loop.

pub(super) use super::followed::AnsibleModule;
use super::{followed, words};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// Whether something happens on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum TaskCertainty {
    Never,
    /// It is in a handler, or in a play for unknown hosts. It adds nothing, and what it changes is unknown.
    Unfollowed,
    /// It depends on the name or the address that the machine has.
    OnSomeHosts,
    /// It depends on something else that is unknown, such as the state of the machine.
    Perhaps,
    Always,
}

impl TaskCertainty {
    /// That it does not happen.
    pub(super) fn opposite(self) -> TaskCertainty {
        match self {
            TaskCertainty::Never => TaskCertainty::Always,
            TaskCertainty::Always => TaskCertainty::Never,
            TaskCertainty::OnSomeHosts => TaskCertainty::OnSomeHosts,
            TaskCertainty::Unfollowed | TaskCertainty::Perhaps => TaskCertainty::Perhaps,
        }
    }
}

/// A task with a module that is followed.
pub(super) struct AnsibleTask<'t> {
    pub(super) module: AnsibleModule,
    /// The key that names the module.
    pub(super) name: &'t JinjaValue,
    /// A dictionary. What has no name in the short form is under `""`.
    pub(super) options: JinjaValue,
}

impl<'t> AnsibleTask<'t> {
    pub(super) fn of(task: &'t JinjaValue) -> Option<AnsibleTask<'t>> {
        AnsibleTask::with(task, followed::module)
    }

    /// The same for the modules that `module` recognises.
    pub(super) fn with(
        task: &'t JinjaValue,
        module: impl Fn(&str, &JinjaValue) -> Option<AnsibleModule>,
    ) -> Option<AnsibleTask<'t>> {
        let (module, name, written) = task
            .entries()
            .find_map(|(name, written)| Some((module(name.as_str()?, written)?, name, written)))?;
        let unnamed = |value: JinjaValue| Some((JinjaValue::string("", name.place()?), value));
        let own = match as_text(written) {
            _ if matches!(written, JinjaValue::Map(_)) => written.clone(),
            Some(line) if module != AnsibleModule::Command => {
                JinjaValue::map(words::split(line.slice(), true).into_iter().filter_map(|word| {
                    let value = |text: Slice<'_>| {
                        JinjaValue::written(words::unquoted(text).unwrap_or(text).to_text())
                    };
                    match word.split_once(b'=').filter(|(key, _)| !key.as_str().contains('{')) {
                        Some((key, text)) => {
                            Some((JinjaValue::string(key.as_str(), key.span()), value(text)))
                        }
                        None => unnamed(value(word)),
                    }
                }))
            }
            _ => JinjaValue::map(unnamed(written.clone())),
        };
        Some(AnsibleTask {
            module,
            name,
            options: task.get("args").map_or_else(|| own.clone(), |more| more.combine(&own, false)),
        })
    }

    /// Are all keywords of the task as it is `written`, and all of its options, followed?
    pub(super) fn is_followed(&self, written: &JinjaValue) -> bool {
        let mut keywords = written.entries().filter(|(key, _)| key.source() != self.name.source());
        self.module.follows(&self.options)
            && keywords
                .all(|(key, value)| followed::keyword(key.source(), value, Some(self.module)) == Some(true))
    }

    /// The first of these options that it has, as it is written.
    pub(super) fn option(&self, names: &[&str]) -> Option<&JinjaValue> {
        names
            .iter()
            .find_map(|name| self.options.get(name).filter(|value| !matches!(value, JinjaValue::Null)))
    }
}

fn as_text(value: &JinjaValue) -> Option<Text> {
    match value {
        JinjaValue::Template(text) => Some(Text::clone(text)),
        JinjaValue::Text(text) => Some(Text::decoded(text.as_str(), text.place())),
        _ => None,
    }
}

/// Whether all `conditions` hold.
pub(super) fn chance(conditions: &[JinjaValue], evaluator: &mut JinjaEvaluator<'_>) -> TaskCertainty {
    let mut chance = TaskCertainty::Always;
    for condition in conditions {
        let result = match (condition, as_text(condition)) {
            (JinjaValue::Text(_), Some(text)) => evaluator.expression(&text),
            _ => evaluator.value(condition),
        };

        // What a string means depends on the release of Ansible.
        let truth = if result.source().is_empty() { result.truth() } else { None };
        match truth {
            Some(true) => {}
            Some(false) => return TaskCertainty::Never,
            None => {
                let facts = ["ansible_hostname", "'hostname'", ".hostname", "fqdn", "nodename", "ipv4"];
                let names_host = facts.iter().any(|fact| condition.source().contains(fact));
                chance =
                    chance.min(if names_host { TaskCertainty::OnSomeHosts } else { TaskCertainty::Perhaps });
            }
        }
    }
    chance
}

/// The key and the value of a task's loop.
pub(super) fn loop_of(task: &JinjaValue) -> Option<&(JinjaValue, JinjaValue)> {
    task.entries().find(|(key, _)| key.source() == "loop" || key.source().starts_with("with_"))
}

/// The variables of each round of a task's loop, and whether these are all rounds. `None` if it has no loop.
pub(super) fn rounds(
    task: &JinjaValue,
    evaluator: &mut JinjaEvaluator<'_>,
) -> Option<(Vec<JinjaValue>, bool)> {
    let (key, written) = loop_of(task)?;
    let (place, all) = (key.place()?, evaluator.value(written));
    let is_open = |item: &JinjaValue| item.is_defined() != Some(true);
    let items: Option<Vec<JinjaValue>> = match (key.source(), &all) {
        ("loop" | "with_list", JinjaValue::List(_)) => Some(all.listed().to_vec()),
        ("with_items", JinjaValue::List(_)) if !all.listed().iter().any(is_open) => {
            Some(all.listed().iter().flat_map(JinjaValue::listed).cloned().collect())
        }
        ("with_dict", JinjaValue::Map(_)) => {
            let item = |(key, value): &(JinjaValue, JinjaValue)| {
                JinjaValue::map(
                    [("key", key), ("value", value)]
                        .map(|(name, part)| (JinjaValue::string(name, place), part.clone())),
                )
            };
            Some(all.entries().map(item).collect())
        }
        _ => None,
    };
    let control = |name: &str| task.get("loop_control")?.get(name).cloned();
    let (item_name, index_name) =
        (control("loop_var").unwrap_or_else(|| JinjaValue::string("item", place)), control("index_var"));
    let round = |item: JinjaValue, index: JinjaValue| {
        JinjaValue::map(
            [(item_name.clone(), item)].into_iter().chain(index_name.clone().map(|name| (name, index))),
        )
    };
    Some(match items {
        Some(items) => (
            items
                .into_iter()
                .enumerate()
                .map(|(at, item)| round(item, JinjaValue::count(at, place)))
                .collect(),
            true,
        ),
        None => (vec![round(JinjaValue::Unknown, JinjaValue::Unknown)], false),
    })
}
