//! Recognises the files of servers, producers and topics by their content, if their names do not end in `.properties` or `.yml`.
//!
//! Examples are `kafka1.conf`, `server.properties.2` and `compose.yml.oslo`.

use crate::shared::files::reader::contains_any_word;
use crate::shared::prelude::*;
use crate::shared::properties::owner;
use crate::shared::properties::owner::PropertyFileOwner;
use crate::shared::search::kafka_signs;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::properties;
use kraftlint_reading::source::{FileContent, role_of, role_of_named_file};

/// The keys that identify a node and its place in a cluster.
const NODE_KEYS: [&str; 7] = [
    "process.roles",
    "node.id",
    "broker.id",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "advertised.listeners",
];

/// A file may have one line that is no setting for each this many lines, such as the `EOF` from a tutorial's here-document.
const LINES_PER_STRAY_LINE: usize = 5;

/// The fewest [`NODE_KEYS`] that a skipped file must have for kraftlint to say why it was skipped.
const MIN_NODE_KEYS_TO_REPORT: usize = 2;

/// Returns `true` if the name gives a file no role, but its content may show that it is a script or has settings.
pub(crate) fn needs_content_check(name: &str) -> bool {
    let is_plausible = by_name::may_be_shell_script(name)
        || by_name::has_generic_extension(name)
        || by_name::split_after_extension(name).is_some();
    is_plausible && role_of(name).is_none()
}

/// Returns how to read a file that configures a server or sets a message size limit, and `None` for any other file.
///
/// An unfinished server file gets [`Role::Lookalike`].
pub(super) fn detect_role(path: &str, content: &FileContent) -> Option<Role> {
    let text = content.bytes();
    if has_size_limit(path, content) {
        return Some(Role::Properties);
    }
    if by_name::is_template(path)
        || !(contains_any_word(text, &NODE_KEYS) || kafka_signs::has_id_variable(text))
    {
        return None;
    }

    match role_of_named_file(path, text) {
        Role::Yaml if by_name::split_after_extension(path).is_some() => {
            kafka_signs::may_be_compose_with_node(text).then_some(Role::Yaml)
        }
        Role::Properties => server_settings_role(path, &properties::parse_file(FileId(0), content)),
        _ => None,
    }
}

/// Returns `true` for the settings of a topic or a client that include a message size limit, such as `orders.conf`.
fn has_size_limit(path: &str, content: &FileContent) -> bool {
    let is_in_use = by_name::has_generic_extension(path) && !by_name::is_sample(path);
    if !is_in_use || !contains_any_word(content.bytes(), &["max.message.bytes", "max.request.size"]) {
        return false;
    }

    let file = properties::parse_file(FileId(0), content);
    // Notes and logs quote these keys too, but also have lines that are no settings.
    let is_setting = |line: kafka_signs::StrippedLine<'_>| {
        line.text.contains('=') && !line.text.ends_with("= null") && !is_kafka_configs_output(line.text)
    };
    kafka_signs::lines(content.bytes()).all(is_setting)
        && matches!(
            owner::detect_owner(path, &file),
            Some(PropertyFileOwner::Topic | PropertyFileOwner::Client(_))
        )
}

/// Returns the role of a file that has a server's settings, or `None` if they are only quoted in notes or a log.
///
/// A file with placeholders or a repeated id is only a [`Role::Lookalike`].
fn server_settings_role(path: &str, file: &Properties) -> Option<Role> {
    let settings = || file.properties.iter().map(|line| (line.key.as_str(), line.value.as_str().trim()));
    let is_setting_key =
        |key: &str| key == "listeners" || key == "port" || key.trim_matches('.').contains('.');
    let is_repeated = |id: &str| settings().filter(|(key, _)| *key == id).count() > 1;

    // A `.txt` file is more likely a note, so each of its lines has to be a setting.
    let max_stray_lines =
        if path.ends_with(".txt") { 0 } else { file.properties.len() / LINES_PER_STRAY_LINE };
    let is_prose = settings().filter(|(key, _)| !is_setting_key(key)).count() > max_stray_lines;
    // Kafka's log prints `null` for each setting without a value.
    let is_output = settings().any(|(_, value)| value == "null" || is_kafka_configs_output(value));
    if !owner::is_server(file) || is_prose || is_output {
        return None;
    }

    let has_placeholder = settings().any(|(key, value)| {
        (NODE_KEYS.contains(&key) || key == "listeners") && placeholder::has_placeholder(value)
    });
    // A file that sets its id twice may hold the settings of several nodes.
    let is_unfinished = has_placeholder || is_repeated("node.id") || is_repeated("broker.id");
    Some(if is_unfinished { Role::Lookalike } else { Role::Properties })
}

/// Returns `true` for a line that `kafka-configs --describe` prints.
fn is_kafka_configs_output(value: &str) -> bool {
    value.contains(" synonyms={")
}

/// Gives each [`Role::Lookalike`] that is a finished configuration file its real role, so that the later phases read it.
pub(super) fn resolve_lookalikes(reader: &mut Reader<'_>, candidates: &mut [(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter_mut().filter(|(candidate, _)| candidate.role == Role::Lookalike)
    {
        match detect_role(&candidate.path, reader.sources.file(*file).content()) {
            None | Some(Role::Lookalike) => report_skipped_lookalike(reader, &candidate.path, *file),
            Some(role) => candidate.role = role,
        }
    }
}

/// Records why a file with a server's settings is not read. Skipping it silently would make a cluster look smaller than it is.
fn report_skipped_lookalike(reader: &mut Reader<'_>, path: &str, file: FileId) {
    let lines = properties::parse_file(file, reader.sources.file(file).content()).properties;
    let keys = NODE_KEYS.iter().filter(|key| lines.iter().any(|line| line.key.as_str() == **key));
    if keys.count() < MIN_NODE_KEYS_TO_REPORT {
        return;
    }

    if lines.iter().any(|line| is_kafka_configs_output(line.value.as_str())) {
        reader.log.note(path, false, "the output of kafka-configs; --state reads it");
    } else if by_name::is_template(path) || by_name::parse_copy_name(path).is_some_and(|copy| copy.is_backup)
    {
        reader.log.note(path, false, "a copy or template of a Kafka server's settings, based on its name");
    } else {
        let reason = "this file has the settings of a Kafka server, but also placeholders or other text";
        reader.log.note(path, false, reason);
        reader.log.problems.push(ComposeProblem::UnreadInput(InputGap::new(
            Span { file, start: 0, end: 0 },
            GapCause::Placeholder,
            reason,
        )));
    }
}
