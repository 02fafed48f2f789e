//! The files of servers, producers and topics under other names than `*.properties` and `*.yml`: `kafka1.conf`, `server.properties.2`, `compose.yml.oslo`.

use crate::shared::files::reader::has_any;
use crate::shared::prelude::*;
use crate::shared::properties::owner;
use crate::shared::properties::owner::PropertyFileOwner;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::properties;
use kraftlint_reading::source::{FileContent, role_of, role_of_named};

/// The keys that say which node a file is for.
const OF_NODE: [&str; 7] = [
    "process.roles",
    "node.id",
    "broker.id",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "advertised.listeners",
];

/// Is a file of this name worth a look, although discovery has passed it by?
pub(crate) fn is_worth_a_look(name: &str) -> bool {
    let is_plausible = by_name::may_be_shell(name)
        || by_name::has_plain_extension(name)
        || by_name::split_at_suffix(name).is_some();
    is_plausible && role_of(name).is_none()
}

/// How to read the file, if it is that of a server, or has a size limit. An unfinished one is only a lookalike.
pub(super) fn role(path: &str, content: &FileContent) -> Option<Role> {
    let text = content.bytes();
    if has_size_limit(path, content) {
        return Some(Role::Properties);
    }
    if by_name::is_template(path) || !(has_any(text, &OF_NODE) || kafka_signs::has_id_variable(text)) {
        return None;
    }

    match role_of_named(path, text) {
        Role::Yaml if by_name::split_at_suffix(path).is_some() => {
            kafka_signs::may_be_compose_with_node(text).then_some(Role::Yaml)
        }
        Role::Properties => role_of_settings(path, &properties::parse_file(FileId(0), content)),
        _ => None,
    }
}

/// Is it the file of a topic or a producer, such as `orders.conf`?
fn has_size_limit(path: &str, content: &FileContent) -> bool {
    let is_in_use = by_name::has_plain_extension(path) && !by_name::is_sample(path);
    if !is_in_use || !has_any(content.bytes(), &["max.message.bytes", "max.request.size"]) {
        return false;
    }

    // Notes and logs have other lines, too.
    let file = properties::parse_file(FileId(0), content);
    let is_setting = |line: kafka_signs::BareLine<'_>| {
        line.text.contains('=') && !line.text.ends_with("= null") && !is_output_of_tool(line.text)
    };
    kafka_signs::lines(content.bytes()).all(is_setting)
        && matches!(owner::of(path, &file), Some(PropertyFileOwner::Topic | PropertyFileOwner::Client(_)))
}

/// Notes, logs and templates have such settings, too.
fn role_of_settings(path: &str, file: &Properties) -> Option<Role> {
    let lines = || file.properties.iter().map(|line| (line.key.as_str(), line.value.as_str().trim()));
    let is_key = |key: &str| key == "listeners" || key == "port" || key.trim_matches('.').contains('.');
    let is_repeated = |id: &str| lines().filter(|(key, _)| *key == id).count() > 1;

    // A real file may have a stray line, such as the `EOF` of a tutorial.
    let most_stray_lines = if path.ends_with(".txt") { 0 } else { file.properties.len() / 5 };
    let is_prose = lines().filter(|(key, _)| !is_key(key)).count() > most_stray_lines;
    let is_output = lines().any(|(_, value)| value == "null" || is_output_of_tool(value));
    if !owner::is_server(file) || is_prose || is_output {
        return None;
    }

    let is_to_fill = lines()
        .any(|(key, value)| (OF_NODE.contains(&key) || key == "listeners") && placeholder::is_in(value));
    let is_unfinished = is_to_fill || is_repeated("node.id") || is_repeated("broker.id");
    Some(if is_unfinished { Role::Lookalike } else { Role::Properties })
}

fn is_output_of_tool(value: &str) -> bool {
    value.contains(" synonyms={")
}

/// Lets the later phases read the lookalikes that are finished files, and says why the others are not read.
pub(super) fn give_roles(reader: &mut Reader<'_>, candidates: &mut [(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter_mut().filter(|(candidate, _)| candidate.role == Role::Lookalike)
    {
        match role(&candidate.path, reader.sources.file(*file).content()) {
            None | Some(Role::Lookalike) => note_unfinished(reader, &candidate.path, *file),
            Some(role) => candidate.role = role,
        }
    }
}

/// Skipping it silently would make a cluster look smaller than it is.
fn note_unfinished(reader: &mut Reader<'_>, path: &str, file: FileId) {
    let lines = properties::parse_file(file, reader.sources.file(file).content()).properties;
    let keys = OF_NODE.iter().filter(|key| lines.iter().any(|line| line.key.as_str() == **key));
    if keys.count() < 2 {
        return;
    }

    if lines.iter().any(|line| is_output_of_tool(line.value.as_str())) {
        reader.log.note(path, false, "the output of kafka-configs; --state reads it");
    } else if by_name::is_template(path) || by_name::copy(path).is_some_and(|copy| copy.is_backup) {
        reader.log.note(path, false, "a copy or template of a Kafka server's settings, based on its name");
    } else {
        let why = "this file has the settings of a Kafka server, but also placeholders or other text";
        reader.log.note(path, false, why);
        reader.log.problems.push(ComposeProblem::NotSeen(InputGap::new(
            Span { file, start: 0, end: 0 },
            GapCause::Placeholder,
            why,
        )));
    }
}
