//! Templates that ask the cluster before they print anything. `helm template` has no cluster to ask.

use std::collections::BTreeSet;

use super::super::charts::deploy_kafka;
use super::package::ChartPackage;
use super::template::{self, TemplatePart};
use super::values::ChartValues;
use crate::shared::prelude::*;

/// How the APIs of the operators for Kafka begin.
const GROUPS: [&str; 3] = ["kafka.strimzi.io", "core.strimzi.io", "platform.confluent.io"];

const QUESTIONS: [&str; 2] = [".Capabilities", "lookup "];

/// The APIs of operators that the templates ask for. Whoever installs the chart for its Kafka has them.
pub(super) fn api_versions(sources: &Sources, package: &ChartPackage) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    for text in package.templates().map(|file| template::whole(sources, file)) {
        if text.as_str().contains("apabilities") {
            let words = text.as_str().split(|c: char| !c.is_ascii_alphanumeric() && !"./".contains(c));
            found.extend(words.filter(|word| is_of_operator(word)).map(str::to_owned));
        }
    }
    found
}

fn is_of_operator(api: &str) -> bool {
    api.split_once('/').is_some_and(|(group, _)| GROUPS.contains(&group))
}

/// The conditions that still hide a server. `printed` has the templates that gave one.
pub(super) fn unanswered(
    reader: &Reader<'_>,
    package: &ChartPackage,
    printed: &HashSet<FileId>,
) -> Vec<Span> {
    let asking = package.templates().filter(|file| reader.mentions(*file, &QUESTIONS));
    let mut questions = Vec::from(QUESTIONS.map(str::to_owned));
    for text in asking.map(|file| template::whole(&reader.sources, file)) {
        let lines = template::lines(text.file(), text.as_str());
        for (name, body) in template::definitions(&lines) {
            let asks = body.iter().flatten().any(|part| contains_any(part.text, &QUESTIONS));
            questions.extend(asks.then(|| format!("\"{name}\"")));
        }
    }

    let (defaults, mut found) = (package.defaults(reader), Vec::new());
    for (keys, place) in &package.charts {
        let values = ChartValues::new(keys.iter().fold(&defaults, |values, key| values.get(key)));
        for (name, file) in package.files_at(format!("{place}/templates/")) {
            let is_manifest = !path::file_name(name).starts_with('_') && name != "NOTES.txt";
            if is_manifest && !printed.contains(&file) && deploy_kafka(reader, &[file]) {
                found.extend(question(&template::whole(&reader.sources, file), &questions, &values));
            }
        }
    }
    found
}

/// The first action that asks one of the `questions`, unless the values turn the template off anyway.
fn question(text: &Text, questions: &[String], values: &ChartValues<'_>) -> Option<Span> {
    let is_off = |part: &TemplatePart<'_>| {
        let needs_all = part.word() == "if" && !part.text.contains("or ") && !part.text.contains("not ");
        needs_all && part.paths().any(|path| path.ends_with("nabled") && values.truth(path) == Some(false))
    };
    let parts = template::lines(text.file(), text.as_str()).into_iter().flatten();
    let conditions =
        parts.filter(|part| matches!(part.word(), "if" | "else" | "with") || part.text.contains(":="));
    let mut reached = conditions.take_while(|part| !is_off(part));
    Some(reached.find(|part| questions.iter().any(|one| part.text.contains(one)))?.span)
}
