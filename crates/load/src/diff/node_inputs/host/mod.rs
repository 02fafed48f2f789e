//! What reaches a node on a machine: from Ansible, or from the files around its own.

pub(super) mod ansible;
pub(super) mod disk;
mod starts;

use crate::shared::files::ansible_delivery::Mark;
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{Content, Part, Parts, Takes};
use kraftlint_model::diff::subject::{Route, Subject};

/// Adds a value to those of a subject.
fn add_value(parts: &mut Parts, subject: Subject, value: &Text, takes: Takes) {
    let empty = Part::new(Content::Values(Vec::new()), takes);
    let part = parts.entry(subject.to_string()).or_insert(subject.attach(empty));
    if let Content::Values(values) = &mut part.content {
        values.push(value.clone());
    }
}

/// The same for marks. Each becomes a line, so that a plan finds the place of the first one that differs.
fn add_marks(parts: &mut Parts, subject: Subject, marks: &[Mark], takes: Takes) {
    let Some(first) = marks.first() else { return };
    // One module may have tasks that take a restart, and others that do not.
    let title = match (&subject, takes) {
        (Subject::Task(..) | Subject::TaskForFile(_) | Subject::ValueIn(_), Takes::NoRestart) => {
            format!("{subject} on the host")
        }
        _ => subject.to_string(),
    };
    let empty = Part::new(Content::Text(Text::at(first.place)), takes);
    let part = parts.entry(title).or_insert(subject.attach(empty));
    if let Content::Text(lines) = &mut part.content {
        marks.iter().for_each(|mark| lines.push_decoded(&format!("{:x}\n", mark.digest), mark.place));
    }
}

/// Adds a file. If several may get to one path, each of them counts, under its own name.
fn add_file(parts: &mut Parts, path: &str, part: Part) {
    let subject = Subject::File(Route::Host, path.to_owned());
    let mut name = subject.to_string();
    match (parts.get(&name).map(|known| &known.content), &part.content) {
        (None, _) => {}
        (Some(Content::File(known)), Content::File(file)) if known.name == file.name => return,
        (Some(_), Content::File(file)) => name = format!("file {}", file.name),
        (Some(_), _) => name = format!("another {name}"),
    }
    parts.insert(name, subject.attach(part));
}

/// The words of a text that may be paths.
fn paths_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && !"./-_@".contains(c))
        .filter(|word| word.contains(['.', '/']))
}

/// Those in the settings of a node, also in the references to a config provider.
fn paths_of(node: &Node) -> impl Iterator<Item = &str> {
    node.settings.iter().chain(&node.provided).flat_map(|setting| paths_in(setting.value.as_str()))
}

/// Does its name say that a file is for people, clients or tools?
fn is_for_others(file: &str) -> bool {
    const WORDS: [&str; 8] =
        ["admin", "client", "connect", "consumer", "md", "producer", "tools", "zookeeper"];
    path::file_name(file).split(['.', '-', '_']).any(|word| WORDS.contains(&word))
}
