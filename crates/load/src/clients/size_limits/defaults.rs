//! Finds producers in source code that keep their library's default size limit.
//!
//! Such a producer only matters if someone has set the producer's limit on a broker instead, where it has no effect.

use std::ops::Range;

use super::files;
use super::libraries;
use super::mention::{LimitMention, MAX_REQUEST_SIZE};
use super::outline::FileOutline;
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::contains_limit_name;
use crate::shared::search::source_code;
use kraftlint_model::clients::size_limits::DefaultProducer;

/// Code that creates a producer or uses Spring's.
const PRODUCER_PATTERNS: [&str; 4] =
    ["Producer(", "KafkaTemplate<", "KafkaProducer<", "KafkaProducerFactory<"];

/// Code that may bring in settings from elsewhere, as in `Producer(**config)`.
const EXTERNAL_SETTINGS_PATTERNS: [&str; 8] =
    ["**", "...", ".update(", ".load(", "putAll(", "buildProducerProperties", ".read(", "loads("];

/// Opens and returns the application's source files that may create a producer. Opens nothing unless a node has a producer's limit.
pub(super) fn open_producer_files(reader: &mut Reader<'_>, model: &Model) -> Vec<FileId> {
    let has_producer_limit = |node: &Node| {
        node.settings.iter().any(|setting| setting.key().ends_with(MAX_REQUEST_SIZE))
            || model.misplaced_producer_variable(node).is_some()
    };
    if !model.nodes.iter().any(has_producer_limit) {
        return Vec::new();
    }

    let mut opened = Vec::new();
    for name in reader.files.listed(&by_name::is_source_code) {
        if !files::belongs_to_application(reader, model, &name) {
            continue;
        }
        let Some(content) = source_code::content_if_relevant(reader, &name) else { continue };
        if contains_any(content.as_str(), &PRODUCER_PATTERNS) && !reader.files.is_ignored(&name) {
            opened.extend(reader.open(&name).ok());
        }
    }
    opened
}

/// Returns the first producer in `file`, unless the file names a limit, or its library is unknown or has no limit.
///
/// The mention stands in for the missing limit, so that the producer can be matched with clusters like any other.
pub(super) fn find_producer(reader: &Reader<'_>, file: FileId) -> Option<(LimitMention, DefaultProducer)> {
    let code = reader.code(file);
    let text = code.as_str();
    if contains_limit_name(text.as_bytes()) || !source_code::has_client_keyword(text) {
        return None;
    }

    let key = libraries::limit_key(text, reader.sources.name(file))?;
    let place = Span::new(file, first_producer_name(text)?);

    let clues = FileOutline::new(&code).common_clues();
    // Code that does not name the brokers gets at least that setting from elsewhere.
    let has_all_settings = clues.names_brokers && !contains_any(text, &EXTERNAL_SETTINGS_PATTERNS);
    let name = reader.names.below_root(reader.sources.name(file)).to_owned();
    let mention = LimitMention { clues: vec![clues], ..LimitMention::for_producer(MAX_REQUEST_SIZE, place)? };
    Some((mention, DefaultProducer { name, place, key, has_all_settings }))
}

/// Returns the range of the first producer's class name, such as `AIOKafkaProducer` in `AIOKafkaProducer(…)`.
fn first_producer_name(code: &str) -> Option<Range<usize>> {
    let (offset, pattern) =
        PRODUCER_PATTERNS.iter().filter_map(|pattern| Some((code.find(pattern)?, pattern))).min()?;
    let start = code.get(..offset)?.trim_end_matches(char::is_alphanumeric).len();
    // Each pattern ends with a bracket, which is not part of the name.
    Some(start..offset + pattern.len() - 1)
}
