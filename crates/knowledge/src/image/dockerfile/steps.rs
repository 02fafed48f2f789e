//! What a plan needs of a whole Dockerfile, with all of its stages.

use super::grammar::{Instruction, escape_sign, instructions, list};
use super::variables::Variables;
use crate::script;
use reading::source::FileId;
use reading::text::Text;

/// The instructions that decide what a container does. `is_idle` says that its start does nothing with a variable.
pub fn effective_steps(bytes: &[u8], is_idle: &dyn Fn(&str) -> bool) -> Vec<String> {
    let text = script::text_of(FileId(0), bytes);
    let escape = escape_sign(text.as_str());
    let is_unused = |(name, _): &(Text, Text)| {
        is_idle(name.as_str()) && text.as_str().matches(name.as_str()).count() == 1
    };

    let mut steps = Vec::new();
    for instruction in instructions(text.slice(), escape) {
        let Instruction { name, rest, documents } = &instruction;
        let arguments = match (name.as_str(), list(rest.slice())) {
            ("EXPOSE" | "LABEL" | "MAINTAINER", _) => continue,
            ("ENV", _) if Variables::new(escape).set(rest.slice()).iter().all(is_unused) => continue,
            ("CMD" | "ENTRYPOINT" | "RUN", Some(words)) => {
                format!("{:?}", Vec::from_iter(words.iter().map(script::effective_code)))
            }
            ("CMD" | "ENTRYPOINT" | "RUN", None) if documents.is_empty() => script::effective_code(rest),
            _ => rest.as_str().to_owned(),
        };
        if name != "RUN" || !arguments.is_empty() {
            steps.push(format!("{name} {arguments}"));
            steps.extend(documents.iter().map(|document| document.text.as_str().to_owned()));
        }
    }
    steps
}

/// The images and stages after `FROM` and `--from`, as they are written.
pub fn named_images(file: FileId, bytes: &[u8]) -> Vec<Text> {
    let text = script::text_of(file, bytes);
    let mut found = Vec::new();
    for instruction in instructions(text.slice(), escape_sign(text.as_str())) {
        let mut words = instruction.rest.slice().split(b' ');
        let image = match instruction.name.as_str() {
            "FROM" => words.find(|word| !word.as_str().starts_with("--")),
            "COPY" => words
                .find(|word| word.as_str().starts_with("--from="))
                .and_then(|word| Some(word.split_once(b'=')?.1)),
            _ => None,
        };
        found.extend(image.map(|image| image.to_text()));
    }
    found
}
