//! The parts of one task: its module, its options, its conditions and its loop.

pub(super) use super::followed::Module;
use super::{followed, words};
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{Evaluator, Value};

/// Whether something happens on a host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Chance {
    Never,
    /// It is in a handler, or in a play for unknown hosts. It adds nothing, and what it changes is unknown.
    Unfollowed,
    /// It depends on the name or the address that the machine has.
    OnSomeHosts,
    /// It depends on something else that is unknown, such as the state of the machine.
    Perhaps,
    Always,
}

impl Chance {
    /// That it does not happen.
    pub(super) fn opposite(self) -> Chance {
        match self {
            Chance::Never => Chance::Always,
            Chance::Always => Chance::Never,
            Chance::OnSomeHosts => Chance::OnSomeHosts,
            Chance::Unfollowed | Chance::Perhaps => Chance::Perhaps,
        }
    }
}

/// A task with a module that is followed.
pub(super) struct Task<'t> {
    pub(super) module: Module,
    /// The key that names the module.
    pub(super) name: &'t Value,
    /// A dictionary. What has no name in the short form is under `""`.
    pub(super) options: Value,
}

impl<'t> Task<'t> {
    pub(super) fn of(task: &'t Value) -> Option<Task<'t>> {
        Task::with(task, followed::module)
    }

    /// The same for the modules that `module` recognises.
    pub(super) fn with(task: &'t Value, module: impl Fn(&str, &Value) -> Option<Module>) -> Option<Task<'t>> {
        let (module, name, written) = task
            .entries()
            .find_map(|(name, written)| Some((module(name.as_str()?, written)?, name, written)))?;
        let unnamed = |value: Value| Some((Value::string("", name.place()?), value));
        let own = match as_text(written) {
            _ if matches!(written, Value::Map(_)) => written.clone(),
            Some(line) if module != Module::Command => {
                Value::map(words::split(line.slice(), true).into_iter().filter_map(|word| {
                    let value =
                        |text: Slice<'_>| Value::written(words::unquoted(text).unwrap_or(text).to_text());
                    match word.split_once(b'=').filter(|(key, _)| !key.as_str().contains('{')) {
                        Some((key, text)) => Some((Value::string(key.as_str(), key.span()), value(text))),
                        None => unnamed(value(word)),
                    }
                }))
            }
            _ => Value::map(unnamed(written.clone())),
        };
        Some(Task {
            module,
            name,
            options: task.get("args").map_or_else(|| own.clone(), |more| more.combine(&own, false)),
        })
    }

    /// Are all keywords of the task as it is `written`, and all of its options, followed?
    pub(super) fn is_followed(&self, written: &Value) -> bool {
        let mut keywords = written.entries().filter(|(key, _)| key.source() != self.name.source());
        self.module.follows(&self.options)
            && keywords
                .all(|(key, value)| followed::keyword(key.source(), value, Some(self.module)) == Some(true))
    }

    /// The first of these options that it has, as it is written.
    pub(super) fn option(&self, names: &[&str]) -> Option<&Value> {
        names.iter().find_map(|name| self.options.get(name).filter(|value| !matches!(value, Value::Null)))
    }
}

fn as_text(value: &Value) -> Option<Text> {
    match value {
        Value::Template(text) => Some(Text::clone(text)),
        Value::Text(text) => Some(Text::decoded(text.as_str(), text.place())),
        _ => None,
    }
}

/// Whether all `conditions` hold.
pub(super) fn chance(conditions: &[Value], evaluator: &mut Evaluator<'_>) -> Chance {
    let mut chance = Chance::Always;
    for condition in conditions {
        let result = match (condition, as_text(condition)) {
            (Value::Text(_), Some(text)) => evaluator.expression(&text),
            _ => evaluator.value(condition),
        };

        // What a string means depends on the release of Ansible.
        let truth = if result.source().is_empty() { result.truth() } else { None };
        match truth {
            Some(true) => {}
            Some(false) => return Chance::Never,
            None => {
                let facts = ["ansible_hostname", "'hostname'", ".hostname", "fqdn", "nodename", "ipv4"];
                let names_host = facts.iter().any(|fact| condition.source().contains(fact));
                chance = chance.min(if names_host { Chance::OnSomeHosts } else { Chance::Perhaps });
            }
        }
    }
    chance
}

/// The key and the value of a task's loop.
pub(super) fn loop_of(task: &Value) -> Option<&(Value, Value)> {
    task.entries().find(|(key, _)| key.source() == "loop" || key.source().starts_with("with_"))
}

/// The variables of each round of a task's loop, and whether these are all rounds. `None` if it has no loop.
pub(super) fn rounds(task: &Value, evaluator: &mut Evaluator<'_>) -> Option<(Vec<Value>, bool)> {
    let (key, written) = loop_of(task)?;
    let (place, all) = (key.place()?, evaluator.value(written));
    let is_open = |item: &Value| item.is_defined() != Some(true);
    let items: Option<Vec<Value>> = match (key.source(), &all) {
        ("loop" | "with_list", Value::List(_)) => Some(all.listed().to_vec()),
        ("with_items", Value::List(_)) if !all.listed().iter().any(is_open) => {
            Some(all.listed().iter().flat_map(Value::listed).cloned().collect())
        }
        ("with_dict", Value::Map(_)) => {
            let item = |(key, value): &(Value, Value)| {
                Value::map(
                    [("key", key), ("value", value)]
                        .map(|(name, part)| (Value::string(name, place), part.clone())),
                )
            };
            Some(all.entries().map(item).collect())
        }
        _ => None,
    };
    let control = |name: &str| task.get("loop_control")?.get(name).cloned();
    let (item_name, index_name) =
        (control("loop_var").unwrap_or_else(|| Value::string("item", place)), control("index_var"));
    let round = |item: Value, index: Value| {
        Value::map(
            [(item_name.clone(), item)].into_iter().chain(index_name.clone().map(|name| (name, index))),
        )
    };
    Some(match items {
        Some(items) => (
            items.into_iter().enumerate().map(|(at, item)| round(item, Value::count(at, place))).collect(),
            true,
        ),
        None => (vec![round(Value::Unknown, Value::Unknown)], false),
    })
}
