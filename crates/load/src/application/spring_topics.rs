//! Topics in the code of Spring applications, which Spring creates at their start.

use super::code;
use crate::shared::reader::Reader;
use knowledge::neighbour::SPRING;
use model::{Model, TopicMaker};
use reading::source::{FileId, path};
use reading::text::Text;

pub(crate) fn find(reader: &mut Reader<'_>, model: &mut Model) {
    let springs = model.neighbours.iter().filter(|n| n.program.name == SPRING && n.process.is_none());
    let mut springs: Vec<FileId> = springs.map(|n| n.anchor.file).collect();
    springs.dedup();
    if springs.is_empty() {
        return;
    }
    let files = reader.files.listed(&|name| name.ends_with(".java") || name.ends_with(".kt"));
    let files = code::about_kafka(reader, files);
    let texts = files.iter().filter_map(|name| Some((name, code::read(reader, name)?)));
    let code: Vec<(&String, Text)> = texts.filter(|(_, text)| text.as_str().contains("NewTopic")).collect();
    let maker = |settings: FileId| {
        let name = reader.sources.name(settings);
        let top = name.split("src/main/").next().unwrap_or(name);
        let mut own =
            code.iter().filter(|(file, _)| path::is_below(file, top.trim_end_matches('/'))).peekable();
        own.peek()?;
        let main = format!("{top}src/main");
        let replicas =
            own.filter(|(file, _)| path::is_below(file, &main)).flat_map(|(_, text)| replicas(text));
        Some(TopicMaker { settings, replicas: replicas.collect() })
    };
    model.topic_makers = springs.into_iter().filter_map(maker).collect();
}

/// `TopicBuilder.name("a").replicas(3)` and `new NewTopic("a", 6, (short) 3)`.
fn replicas(code: &Text) -> Vec<Text> {
    let all = code.as_str();
    let is_bean = all.match_indices("@Bean").any(|(start, _)| is_code(all, start));
    if !is_bean || ["@Profile", "@Conditional", "if (", "if(", " ? "].iter().any(|word| all.contains(word)) {
        return Vec::new();
    }
    let is_in_topic = |start: &usize| {
        all.get(..*start)
            .and_then(|before| before.rsplit(';').next())
            .is_some_and(|statement| statement.contains("new NewTopic("))
    };
    let of_builder = all.match_indices(".replicas(").map(|(start, sign)| start + sign.len());
    let of_class = all.match_indices("(short)").map(|(start, sign)| start + sign.len()).filter(is_in_topic);
    let number = |start: usize| {
        let length = all.get(start..)?.bytes().take(8).position(|byte| byte == b')')?;
        let number = code.slice().range(start..start + length).trim();
        (number.as_str().parse::<u32>().is_ok() && is_code(all, start)).then(|| number.to_text())
    };
    of_builder.chain(of_class).filter_map(number).collect()
}

/// Is this place outside of comments?
fn is_code(all: &str, at: usize) -> bool {
    let before = all.get(..at).unwrap_or_default();
    before.rfind("/*") <= before.rfind("*/")
        && !before.rsplit('\n').next().is_some_and(|line| line.contains("//"))
}
