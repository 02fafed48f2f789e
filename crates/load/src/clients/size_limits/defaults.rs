//! Producers in code that set no limit. They only matter if someone has put the limit on a broker instead.

use super::files;
use super::libraries;
use super::mention::{KEY, LimitMention};
use super::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::has_limit;
use crate::shared::search::source_code;
use kraftlint_model::clients::size_limits::DefaultProducer;

/// What creates a producer, or uses that of Spring.
const CALLS: [&str; 4] = ["Producer(", "KafkaTemplate<", "KafkaProducer<", "KafkaProducerFactory<"];

/// Signs of settings that come from elsewhere.
const MERGING: [&str; 8] =
    ["**", "...", ".update(", ".load(", "putAll(", "buildProducerProperties", ".read(", "loads("];

/// Opens the source files that may have one.
pub(super) fn open(reader: &mut Reader<'_>, model: &Model) -> Vec<FileId> {
    let has_producer_limit = |node: &Node| {
        node.settings.iter().any(|setting| setting.key().ends_with(KEY))
            || model.misplaced_producer_variable(node).is_some()
    };
    if !model.nodes.iter().any(has_producer_limit) {
        return Vec::new();
    }

    let mut opened = Vec::new();
    for name in reader.files.listed(&by_name::is_source) {
        if !files::is_of_program(reader, model, &name) {
            continue;
        }
        let Some(content) = source_code::with_sign(reader, &name) else { continue };
        if contains_any(content.as_str(), &CALLS) && !reader.files.is_ignored(&name) {
            opened.extend(reader.open(&name).ok());
        }
    }
    opened
}

/// The first producer of a file, with a mention that stands for the limit that it lacks.
pub(super) fn in_file(reader: &Reader<'_>, file: FileId) -> Option<(LimitMention, DefaultProducer)> {
    let code = reader.code(file);
    let text = code.as_str();
    if has_limit(text.as_bytes()) || !source_code::speaks_of_kafka(text) {
        return None;
    }

    let key = libraries::key_in(text, reader.sources.name(file))?;
    let (at, call) = CALLS.iter().filter_map(|call| Some((text.find(call)?, call))).min()?;
    let start = text.get(..at)?.trim_end_matches(char::is_alphanumeric).len();
    let place = Span::new(file, start..at + call.len() - 1);

    let clues = FileOutline::of(&code).common_clues();
    let is_whole = clues.names_brokers && !contains_any(text, &MERGING);
    let name = reader.names.below_root(reader.sources.name(file)).to_owned();
    let mention = LimitMention { clues: vec![clues], ..LimitMention::of_producer(KEY, place)? };
    Some((mention, DefaultProducer { name, place, key, is_whole }))
}
