//! Property files with the settings of a topic, and the commands that apply them.

use crate::shared::prelude::*;
use crate::shared::properties::owner::TOPIC_NAMES;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::{Topic, TopicFile};

const LIMIT: &str = "max.message.bytes";
const NOTE: &str = "the settings of a topic";

/// Words in the name of a file that do not name its topic.
const PLAIN_WORDS: [&str; 8] =
    ["kafka", "topics", "topic", "configs", "config", "settings", "defaults", "default"];

/// Adds a file. It gets its cluster later.
pub(super) fn add(reader: &mut Reader<'_>, model: &mut Model, file: FileId, parsed: &Properties) {
    let value = |key: &str| Some(&parsed.properties.iter().rfind(|line| line.key.as_str() == key)?.value);
    let path = reader.sources.name(file);

    let written = TOPIC_NAMES.into_iter().find_map(value).map(|name| name.as_str().trim());
    let name = written.or_else(|| name_in(path)).map(str::to_owned);
    let limit = value(LIMIT).cloned();

    reader.log.note(path, limit.is_some(), NOTE);
    model.topic_files.entry(None).or_default().push(TopicFile { file, name, limit });
}

/// `orders` for `orders.properties` and `topic-orders.properties`.
fn name_in(file: &str) -> Option<&str> {
    const SEPARATORS: [char; 3] = ['.', '-', '_'];

    let (mut name, _) = path::file_name(file).rsplit_once('.')?;
    while let Some((_, rest)) = name.split_once(SEPARATORS).filter(|(word, _)| PLAIN_WORDS.contains(word)) {
        name = rest;
    }
    while let Some((rest, _)) = name.rsplit_once(SEPARATORS).filter(|(_, word)| PLAIN_WORDS.contains(word)) {
        name = rest;
    }
    (!PLAIN_WORDS.contains(&name)).then_some(name)
}

/// Gives each `kafka-configs --add-config-file` the settings of its file, if that is here.
pub(super) fn give_to_commands(reader: &mut Reader<'_>, model: &mut Model) {
    let asked = model.topics.iter().filter_map(path_of_file);
    let names: HashSet<&str> = asked.map(path::file_name).collect();
    if names.is_empty() {
        return;
    }

    let mut namesakes = Namesakes::default();
    for file in reader.files.listed(&|name| names.contains(name)) {
        namesakes.entry(path::file_name(&file).to_owned()).or_default().push(file);
    }
    let found = Vec::from_iter(model.topics.iter().map(|topic| find(model, topic, &namesakes)));

    let mut applied = HashSet::default();
    for (topic, path) in model.topics.iter_mut().zip(found) {
        let Some(path) = path else { continue };
        let Ok((file, parsed)) = reader.properties(&path) else { continue };

        topic.configs.pop();
        for line in &parsed.properties {
            topic.configs.push((line.key.clone(), placeholder::unknown(&line.value)));
        }
        reader.log.note(&path, true, NOTE);
        applied.insert(file);
    }
    model.topic_files.entry(None).or_default().retain(|topic| !applied.contains(&topic.file));
}

/// The paths of the files with each name.
type Namesakes = HashMap<String, Vec<String>>;

fn path_of_file(topic: &Topic) -> Option<&str> {
    topic.unread_config_file().map(Text::as_str)
}

fn find(model: &Model, topic: &Topic, namesakes: &Namesakes) -> Option<String> {
    let written = path_of_file(topic)?;
    if let Some(process) = topic.process.and_then(|at| model.process(at)) {
        return process.file_at(written);
    }

    let all = namesakes.get(path::file_name(written))?;
    let beside = path::join(&topic.folder, written);
    if all.contains(&beside) {
        return Some(beside);
    }

    // The script may run in another folder, or on a host that gets a copy of the file.
    let home =
        if by_name::is_for_scripts(&topic.folder) { path::parent(&topic.folder) } else { &topic.folder };
    let mut near = all.iter().filter(|file| path::folders_above(file).any(|folder| folder == home));
    let only = near.next()?;
    if near.next().is_some() {
        return None;
    }
    Some(only.clone())
}
