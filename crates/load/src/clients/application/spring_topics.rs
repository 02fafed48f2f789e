//! Finds the replication factors of the `NewTopic` beans in Spring applications. Spring creates these topics at startup.

use super::code_files::{files_worth_reading, read_code};
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;

/// A source file that mentions `NewTopic`.
struct TopicSource {
    path: String,
    code: Text,
}

/// Returns, for each of the model's neighbours, the replication factors in its code. The entry is `None` unless the neighbour is
/// a configuration file of a Spring application that defines topics.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Option<Vec<Text>>> {
    let has_spring_files = model.neighbours.iter().any(is_spring_file);
    let topic_sources = if has_spring_files { read_topic_sources(reader) } else { Vec::new() };
    model.neighbours.iter().map(|neighbour| application_factors(reader, neighbour, &topic_sources)).collect()
}

fn is_spring_file(neighbour: &Neighbour) -> bool {
    neighbour.program.name == SPRING && neighbour.process.is_none()
}

fn read_topic_sources(reader: &mut Reader<'_>) -> Vec<TopicSource> {
    let mut topic_sources = Vec::new();
    for path in files_worth_reading(reader, reader.files.listed(&by_name::is_java_or_kotlin)) {
        if let Some(code) = read_code(reader, &path)
            && code.as_str().contains("NewTopic")
        {
            topic_sources.push(TopicSource { path, code });
        }
    }
    topic_sources
}

/// Returns the replication factors below the `src/main` folder that has the Spring configuration file `neighbour`.
fn application_factors(
    reader: &Reader<'_>,
    neighbour: &Neighbour,
    topic_sources: &[TopicSource],
) -> Option<Vec<Text>> {
    if !is_spring_file(neighbour) {
        return None;
    }
    let (module, _) = reader.sources.name(neighbour.anchor.file).split_once("src/main/")?;
    if !topic_sources.iter().any(|source| source.path.starts_with(module)) {
        return None;
    }

    let main_folder = format!("{module}src/main/");
    let own_sources = topic_sources.iter().filter(|source| source.path.starts_with(&main_folder));
    Some(own_sources.flat_map(|source| replication_factors(&source.code)).collect())
}

/// Returns the number in each `TopicBuilder.name("a").replicas(3)` and `new NewTopic("a", 6, (short) 3)`. The list is empty if the file
/// defines no bean, or has a profile or condition on which the topics may depend.
fn replication_factors(code: &Text) -> Vec<Text> {
    let text = code.as_str();
    if !text.contains("@Bean") || contains_any(text, &["@Profile", "@Conditional", "if (", "if(", " ? "]) {
        return Vec::new();
    }

    let offsets_after =
        |marker: &'static str| text.match_indices(marker).map(move |(start, _)| start + marker.len());
    let in_builders = offsets_after(".replicas(");
    let in_constructors = offsets_after("(short)").filter(|offset| is_in_topic_constructor(text, *offset));
    in_builders.chain(in_constructors).filter_map(|offset| number_before_parenthesis(code, offset)).collect()
}

/// Returns `true` if the statement at the byte `offset` has `new NewTopic(` before that offset.
fn is_in_topic_constructor(text: &str, offset: usize) -> bool {
    let statement = text.get(..offset).and_then(|before| before.rsplit(';').next());
    statement.is_some_and(|statement| statement.contains("new NewTopic("))
}

/// Returns the number between the byte `start` and the next `)`, if there is nothing else.
fn number_before_parenthesis(code: &Text, start: usize) -> Option<Text> {
    // A replication factor is short, so a more distant parenthesis belongs to something else.
    const MAX_BYTES_TO_SEARCH: usize = 8;

    let length =
        code.as_str().get(start..)?.bytes().take(MAX_BYTES_TO_SEARCH).position(|byte| byte == b')')?;
    let number = code.slice().range(start..start + length).trim();
    number.as_str().parse::<u32>().is_ok().then(|| number.to_text())
}
