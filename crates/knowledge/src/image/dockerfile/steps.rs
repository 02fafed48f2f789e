//! Lists the normalised steps of a Dockerfile and the images that it names, across all stages, so that two revisions can be compared.

use super::grammar::{Instruction, escape_character, instructions, json_list};
use super::variables::DockerfileVariables;
use crate::script;
use kraftlint_reading::source::{FileId, path};
use kraftlint_reading::text::Text;

/// The images whose tags begin with the version of Java.
const JAVA_IMAGES: [&str; 6] =
    ["amazoncorretto", "eclipse-temurin", "openjdk", "sapmachine", "zulu-openjdk", "zulu-openjdk-alpine"];

/// Returns the instructions that decide what a container does, in a normalised form.
///
/// `EXPOSE`, `LABEL`, `MAINTAINER` and a `RUN` without effective code are left out.
/// An `ENV` is left out if `is_tracked_elsewhere` accepts its variables and no other line uses them.
pub fn effective_steps(source: &str, is_tracked_elsewhere: &dyn Fn(&str) -> bool) -> Vec<String> {
    let text = script::text_of(FileId(0), source);
    let escape = escape_character(text.as_str());
    let is_unused = |(name, _): &(Text, Text)| {
        is_tracked_elsewhere(name.as_str()) && text.as_str().matches(name.as_str()).count() == 1
    };

    let mut steps = Vec::new();
    for instruction in instructions(text.slice(), escape) {
        let Instruction { name, arguments, documents } = &instruction;
        let normalised = match (name.as_str(), json_list(arguments.slice())) {
            ("EXPOSE" | "LABEL" | "MAINTAINER", _) => continue,
            ("ENV", _)
                if DockerfileVariables::new(escape).apply_env(arguments.slice()).iter().all(is_unused) =>
            {
                continue;
            }
            ("CMD" | "ENTRYPOINT" | "RUN", Some(words)) => {
                format!("{:?}", Vec::from_iter(words.iter().map(script::effective_code)))
            }
            ("CMD" | "ENTRYPOINT" | "RUN", None) if documents.is_empty() => script::effective_code(arguments),
            ("FROM", _) => Vec::from_iter(arguments.as_str().split(' ').map(without_java_update)).join(" "),
            _ => arguments.as_str().to_owned(),
        };
        let runs_nothing = name == "RUN" && normalised.is_empty();
        if runs_nothing {
            continue;
        }
        steps.push(format!("{name} {normalised}"));
        steps.extend(documents.iter().map(|document| document.text.as_str().to_owned()));
    }
    steps
}

/// Drops the part of a Java image's version that makes no difference to Kafka: `eclipse-temurin:11.0.26_4-jre` becomes
/// `eclipse-temurin:11-jre`.
fn without_java_update(image: &str) -> String {
    let Some((name, tag)) =
        image.split_once(':').filter(|(name, _)| JAVA_IMAGES.contains(&path::file_name(name)))
    else {
        return image.to_owned();
    };
    let (version, variant) = tag.split_at(tag.find(['-', '@']).unwrap_or(tag.len()));
    let major = match version.split(['.', '_', 'u']).next().unwrap_or(version) {
        // Each Kafka release with KRaft runs on both Java 17 and 21.
        "17" | "21" => "17",
        other => other,
    };
    format!("{name}:{major}{variant}")
}

/// The images and stages after `FROM` and `--from`, as they are written.
pub fn named_images(file: FileId, source: &str) -> Vec<Text> {
    let text = script::text_of(file, source);
    let mut images = Vec::new();
    for instruction in instructions(text.slice(), escape_character(text.as_str())) {
        let mut words = instruction.arguments.slice().split(b' ');
        let image = match instruction.name.as_str() {
            "FROM" => words.find(|word| !word.as_str().starts_with("--")),
            "COPY" => words
                .find(|word| word.as_str().starts_with("--from="))
                .and_then(|word| Some(word.split_once(b'=')?.1)),
            _ => None,
        };
        images.extend(image.map(|image| image.to_text()));
    }
    images
}
