//! How each platform sets a key of Kafka.

use super::bitnami;
use super::config_form::ConfigForm;
use super::container::of_operator;
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::new_lines::{SampleEntry, name_beside, written};
use crate::base::advice::notation::EntryNotation;
use crate::base::advice::port_entries;
use crate::base::advice::yaml_lines::{YamlEntry, nested, quoted};
use crate::base::diagnostic::HelpPart;
use crate::base::english::{sentence, these_lines};
use crate::base::finding::advice::{MovedPort, NewValues};
use crate::base::prelude::*;

pub(super) fn word(cx: &Context<'_>, new: &NewValues) -> Vec<HelpPart> {
    let Some(node) = cx.model.node(new.node) else { return Vec::new() };
    if new.values.is_empty() {
        return Vec::new();
    }

    let is_written_out = new.values.iter().all(|(key, _)| own_line(cx, node, key).is_some());
    match ConfigForm::of(cx, node) {
        ConfigForm::BitnamiValues if !is_written_out => bitnami::word(cx, node, new),
        ConfigForm::CpAnsible => in_custom_properties(node, new),
        _ if new.values.iter().all(|(key, _)| is_written_by_sed(cx, node, key)) => in_sed(new),
        _ => in_own_file(cx, node, new),
    }
}

/// How a node's file writes one key.
pub(crate) struct KeySpelling {
    pub(crate) name: String,
    pub(crate) notation: EntryNotation,
}

impl KeySpelling {
    /// That of its line for `key`, or else that of its other settings.
    pub(crate) fn of(cx: &Context<'_>, node: &Node, key: &str) -> KeySpelling {
        if let Some(own) = own_line(cx, node, key) {
            return own;
        }

        let sample = SampleEntry::of_node(cx, node);
        let notation = match (&sample, of_operator(node)) {
            (Some(sample), _) => sample.notation,
            (None, _) if node.entrypoint.is_some() => cx.wording(node.process).notation,
            (None, Some(operator)) => operator.notation,
            (None, None) => EntryNotation::PROPERTY,
        };
        let name = name_beside(node, key, sample.as_ref()).unwrap_or_else(|| spelled(node, key));
        KeySpelling { name, notation }
    }

    pub(crate) fn line(&self, value: &str) -> String {
        self.notation.write(&self.name, value)
    }
}

fn own_line(cx: &Context<'_>, node: &Node, key: &str) -> Option<KeySpelling> {
    let setting = written(node, key)?;
    if let Some(name) = variable_behind(cx, node, setting) {
        return Some(KeySpelling {
            name: name.to_string(),
            notation: SampleEntry::of(cx, node, name, true)?.notation,
        });
    }
    let notation = SampleEntry::of_setting(cx, node, setting)?.notation;
    Some(KeySpelling { name: setting.name.as_str().to_owned(), notation })
}

/// The variable of its container that a script writes as the whole value: `LIMIT` for `message.max.bytes=$LIMIT`.
fn variable_behind<'m>(cx: &Context<'m>, node: &Node, setting: &Setting) -> Option<&'m Text> {
    let is_it =
        |value: &Text| value.span() == setting.value.span() && value.as_str() == setting.value.as_str();
    let mut variables =
        cx.process_of(node).filter(|_| setting.origin == SettingOrigin::File)?.environment.iter();
    Some(&variables.find(|variable| variable.value.as_ref().is_some_and(is_it))?.name)
}

fn in_own_file(cx: &Context<'_>, node: &Node, new: &NewValues) -> Vec<HelpPart> {
    let is_for_helm = ConfigForm::of(cx, node) == ConfigForm::BitnamiValues;
    let (mut lines, mut home) = (Vec::new(), "");
    for (key, value) in &new.values {
        let mut spelling = KeySpelling::of(cx, node, key);
        if let EntryNotation::Mapping { quotes_numbers } = &mut spelling.notation {
            *quotes_numbers |= is_for_helm;
        }
        lines.push(spelling.line(value));
        home = where_to_add(cx, node, key, &spelling);
    }

    let changed = new.values.iter().filter(|(key, _)| written(node, key).is_some()).count();
    let verb = match changed {
        0 => "add",
        _ if changed < lines.len() => "change or add",
        1 => "replace the setting with",
        _ => "replace the settings with",
    };
    let mut what = with_moved_port(cx, new, format!("{verb} {}", these_lines(&lines)));
    if let Some(operator) = of_operator(node) {
        what = format!("{what} under {}", operator.settings);
        if changed < lines.len() && SampleEntry::of_node(cx, node).is_some_and(|sample| sample.is_in_braces())
        {
            what.push_str(", inside its braces and with a comma between the entries");
        }
    } else if changed == 0 {
        what.push_str(home);
    }
    vec![HelpPart::Text(sentence(&new.lead, &format!("{what}:"))), HelpPart::Lines(lines)]
}

/// `what` to do with the lines of `new`, after what to do with its published port.
pub(crate) fn with_moved_port(cx: &Context<'_>, new: &NewValues, what: String) -> String {
    match moved_entries(cx, new) {
        Some((old, moved)) => format!("publish \"{moved}\" instead of \"{old}\", and {what}"),
        None => what,
    }
}

/// The entry of `ports` before and after the move.
fn moved_entries(cx: &Context<'_>, new: &NewValues) -> Option<(String, String)> {
    let MovedPort { published, from, to } = new.moved_port?;
    let ports = &cx.process_of(cx.model.node(new.node)?)?.instance.ports;
    let entry = ports.iter().find(|entry| entry.publishes(published) && entry.target.start == from)?;
    port_entries::leading_to(cx, entry, from).zip(port_entries::leading_to(cx, entry, to))
}

/// Empty where a line of this shape has only one place to go.
fn where_to_add(cx: &Context<'_>, node: &Node, key: &str, spelling: &KeySpelling) -> &'static str {
    match spelling.notation {
        EntryNotation::Object => " to the container's `env`",
        EntryNotation::PROPERTY if node.process.is_some() && spelling.name == key => {
            " to the node's properties file"
        }
        EntryNotation::Mapping { .. } if ConfigForm::of(cx, node) == ConfigForm::Manifests => {
            " to the ConfigMap or Secret with its other variables"
        }
        _ => "",
    }
}

fn is_written_by_sed(cx: &Context<'_>, node: &Node, key: &str) -> bool {
    if !node.is_written_by_script {
        return false;
    }
    let Some(setting) = written(node, key).filter(|setting| variable_behind(cx, node, setting).is_none())
    else {
        return false;
    };

    let place = setting.name.span();
    let mut commands =
        cx.model.scripts.get(place.file).into_iter().flat_map(|script| &script.actions.commands);
    commands.any(|command| command.program() == "sed" && command.span.contains(place))
}

/// A pasted line would replace the command.
fn in_sed(new: &NewValues) -> Vec<HelpPart> {
    let settings = Vec::from_iter(new.values.iter().map(|(key, value)| format!("{key}={value}")));
    vec![HelpPart::Text(sentence(&new.lead, &format!("make sed write {}.", settings.join(" and "))))]
}

/// cp-ansible writes these after its own settings.
fn in_custom_properties(node: &Node, new: &NewValues) -> Vec<HelpPart> {
    let group = if node.is_broker() { "kafka_broker" } else { "kafka_controller" };
    let variable = format!("{group}_custom_properties");
    let entry = |(key, value): &(String, String)| YamlEntry::new([variable.as_str(), key], quoted(value));

    vec![
        HelpPart::Text(sentence(&new.lead, "merge these lines into the variables of the inventory:")),
        HelpPart::Lines(nested(&Vec::from_iter(new.values.iter().map(entry)))),
    ]
}
