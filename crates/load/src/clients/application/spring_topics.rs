//! Topics in the code of Spring applications, which Spring creates at their start.

use super::code;
use crate::shared::prelude::*;
use kraftlint_knowledge::neighbour::SPRING;

/// For each neighbour: the numbers of replicas in its code, if it is the file of an application that defines topics.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<Option<Vec<Text>>> {
    let is_spring = |n: &Neighbour| n.program.name == SPRING && n.process.is_none();
    let files = model.neighbours.iter().any(is_spring).then(|| reader.files.listed(&by_name::is_for_jvm));
    let files = code::about_kafka(reader, files.unwrap_or_default());
    let texts = files.iter().filter_map(|name| Some((name, code::read(reader, name)?)));
    let code: Vec<(&String, Text)> = texts.filter(|(_, text)| text.as_str().contains("NewTopic")).collect();
    let of_application = |spring: &Neighbour| {
        if !is_spring(spring) {
            return None;
        }
        let (top, _) = reader.sources.name(spring.anchor.file).split_once("src/main/")?;
        if !code.iter().any(|(file, _)| file.starts_with(top)) {
            return None;
        }

        let main = format!("{top}src/main/");
        let own_code = code.iter().filter(|(file, _)| file.starts_with(&main));
        Some(own_code.flat_map(|(_, text)| replicas(text)).collect())
    };
    model.neighbours.iter().map(of_application).collect()
}

/// `TopicBuilder.name("a").replicas(3)` and `new NewTopic("a", 6, (short) 3)`.
fn replicas(code: &Text) -> Vec<Text> {
    let all = code.as_str();
    if !all.contains("@Bean") || contains_any(all, &["@Profile", "@Conditional", "if (", "if(", " ? "]) {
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
        number.as_str().parse::<u32>().is_ok().then(|| number.to_text())
    };
    of_builder.chain(of_class).filter_map(number).collect()
}
