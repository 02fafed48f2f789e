//! What reaches a node on a machine: from Ansible, or from the files around its own.

pub(super) mod ansible;
pub(super) mod host_files;
mod starts;

use crate::shared::files::ansible_delivery::SecretDigest;
use crate::shared::prelude::*;
use kraftlint_model::diff::node_inputs::{InputContent, InputPart, InputParts, TakesEffect};
use kraftlint_model::diff::subject::{FileRoute, InputSubject};

/// Adds a value to those of a subject.
fn add_value(parts: &mut InputParts, subject: InputSubject, value: &Text, takes: TakesEffect) {
    let empty = InputPart::new(InputContent::Values(Vec::new()), takes);
    let part = parts.entry(subject.to_string()).or_insert(subject.attach(empty));
    if let InputContent::Values(values) = &mut part.content {
        values.push(value.clone());
    }
}

/// The same for marks. Each becomes a line, so that a plan finds the place of the first one that differs.
fn add_marks(parts: &mut InputParts, subject: InputSubject, marks: &[SecretDigest], takes: TakesEffect) {
    let Some(first) = marks.first() else { return };
    // One module may have tasks that take a restart, and others that do not.
    let title = match (&subject, takes) {
        (
            InputSubject::Task(..) | InputSubject::TaskForFile(_) | InputSubject::ValueIn(_),
            TakesEffect::NoRestart,
        ) => {
            format!("{subject} on the host")
        }
        _ => subject.to_string(),
    };
    let empty = InputPart::new(InputContent::Text(Text::at(first.place)), takes);
    let part = parts.entry(title).or_insert(subject.attach(empty));
    if let InputContent::Text(lines) = &mut part.content {
        marks.iter().for_each(|mark| lines.push_decoded(&format!("{:x}\n", mark.digest), mark.place));
    }
}

/// Adds a file. If several may get to one path, each of them counts, under its own name.
fn add_file(parts: &mut InputParts, path: &str, part: InputPart) {
    let subject = InputSubject::File(FileRoute::Host, path.to_owned());
    let mut name = subject.to_string();
    match (parts.get(&name).map(|known| &known.content), &part.content) {
        (None, _) => {}
        (Some(InputContent::File(known)), InputContent::File(file)) if known.name == file.name => return,
        (Some(_), InputContent::File(file)) => name = format!("file {}", file.name),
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
