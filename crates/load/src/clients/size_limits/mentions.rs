//! Finds the places that name a size limit which the model does not already have.

use std::cell::LazyCell;

use super::files;
use super::known::KnownLimitLines;
use super::mention::{LimitMention, MentionedSize};
use super::outline::FileOutline;
use super::owner::{self, LimitOwner};
use super::topics;
use super::value::{self, FileSyntax, LimitValue};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{self, LimitName};
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_knowledge::neighbour::variables::relaxed_name;

/// Returns the open files that contain names of limits, each with those names, sorted by path. Files that were set aside, and
/// third-party or generated code, are skipped.
pub(super) fn names_by_file(reader: &Reader<'_>, model: &Model) -> Vec<(FileId, Vec<LimitName>)> {
    let set_aside: HashSet<FileId> = model.selection.set_aside.iter().map(|entry| entry.place.file).collect();
    let mut by_file = Vec::new();
    for file in reader.sources.ids().filter(|file| !set_aside.contains(file)) {
        let names = limit_names::find_all(reader.sources.file(file).bytes());
        if names.is_empty() {
            continue;
        }
        let path = reader.sources.name(file);
        if by_name::is_source_code_or_sql(path) && files::is_vendored_or_built(reader, model, path) {
            continue;
        }
        by_file.push((file, names));
    }
    by_file.order_by_key(|(file, _)| reader.sources.name(*file));
    by_file
}

/// Returns the mentions for those `names` in `file` that may take effect and that the model does not cover.
pub(super) fn find_in_file(
    search: &NameSearch<'_>,
    known_lines: &KnownLimitLines<'_>,
    file: FileId,
    mut names: Vec<LimitName>,
) -> Vec<LimitMention> {
    names.retain(|name| !known_lines.covers(file, name));
    if names.is_empty() {
        return Vec::new();
    }

    let (path, code) = (search.reader.sources.name(file), search.reader.code(file));
    names.retain(|name| is_in_code(name, &code));
    let outline = FileOutline::new(&code);
    // Rust keeps its tests in the same file as the code.
    names.retain(|name| !outline.headings(name.range.start).any(|heading| heading.contains("mod test")));
    let keys_in_file = LazyCell::new(|| outline.full_keys());

    let mut mentions = Vec::new();
    for name in names {
        let Some(mut mention) = read(name, &code, &outline, path) else { continue };
        if !search.is_in_effect(mention.place) && !is_key_in_custom_yaml(&mention, &code, &outline, path) {
            continue;
        }

        // The default in `${app.size:1000}` does not apply if the same file sets `app.size`.
        if !by_name::is_source_code_or_sql(path)
            && let Some(variable) = mention.default_of.as_deref().map(relaxed_name)
            && variable != mention.full_key
            && keys_in_file.contains(&variable)
        {
            mention.size = None;
        }
        if !known_lines.is_unused_in_compose(&mention, &outline) {
            mentions.extend(known_lines.resolve(mention));
        }
    }
    mentions
}

/// Returns `true` unless the name is in a comment or a printed message, both of which are blank in `code`.
pub(super) fn is_in_code(name: &LimitName, code: &Text) -> bool {
    code.as_str().get(name.range.clone()).is_some_and(|text| text.ends_with(&name.written))
}

/// Reads the owner and the value of the limit at `name`. Returns `None` if the name sets no limit for a producer, topic or broker.
pub(super) fn read(
    name: LimitName,
    code: &Text,
    outline: &FileOutline<'_>,
    path: &str,
) -> Option<LimitMention> {
    let offset = name.range.start;
    let owner = owner::infer(&name, outline, path);
    if owner == LimitOwner::Unrelated
        || is_getter(&name, code.as_str())
        || is_ignored_by_connector(&name, code, outline)
    {
        return None;
    }

    let (mut size, mut default_of, mut refers_to) = (None, None, None);
    match read_value(&name, owner, code, outline, path) {
        LimitValue::Number(number) => {
            let bytes = number.amount.saturating_mul(name.unit?);
            size = Some(MentionedSize { bytes, written: code.slice().range(number.range).to_text() });
            default_of = number.variable;
        }
        _ if !may_set_limit_without_number(&name, owner, outline, path) => return None,
        LimitValue::Reference(referenced) => refers_to = Some(referenced),
        LimitValue::Unknown => {}
        // Without a value, a name such as `message.max.bytes` does not show whose limit it is.
        LimitValue::Absent if name.has_shared_stem() => return None,
        // Prose only talks about a limit.
        LimitValue::Absent
            if !by_name::is_source_code_or_sql(path) && is_between_words(&name, code.as_str()) =>
        {
            return None;
        }
        LimitValue::Absent => refers_to = Some(name.clone()),
    }

    let place = Span::new(code.file(), name.range.clone());
    let may_create_topic = owner == LimitOwner::Cluster && by_name::is_source_code(path);
    let full_key = outline.key_prefix(offset) + &relaxed_name(&name.written);
    Some(LimitMention {
        compresses: compresses_by_default(&full_key, outline, offset),
        full_key,
        profile: profile_or_stage(&name, outline),
        clues: vec![outline.clues_at(offset), outline.common_clues()],
        topic: if may_create_topic { topics::created_at(code, offset, outline.constants()) } else { None },
        size,
        default_of,
        refers_to,
        ..LimitMention::new(name, place, owner)
    })
}

/// Reads the value after `name`. In source code, the file's constants are filled in.
fn read_value(
    name: &LimitName,
    owner: LimitOwner,
    code: &Text,
    outline: &FileOutline<'_>,
    path: &str,
) -> LimitValue {
    let syntax = if by_name::is_source_code_or_sql(path) { FileSyntax::Code } else { FileSyntax::Settings };
    let value = value::read(code.as_str(), name, syntax);
    let needs_constants = match &value {
        LimitValue::Unknown => true,
        // A referenced constant that is named like a limit is a mention of its own, and is only evaluated here for a cluster's limit.
        LimitValue::Reference(referenced) => owner == LimitOwner::Cluster || referenced.unit.is_none(),
        LimitValue::Number(_) | LimitValue::Absent => false,
    };
    if !needs_constants || !by_name::is_source_code(path) {
        return value;
    }
    value::evaluate_with_constants(code.as_str(), name, outline.constants()).map_or(value, LimitValue::Number)
}

/// Returns `true` if a name that is not followed by a number may still set a limit for Kafka.
fn may_set_limit_without_number(
    name: &LimitName,
    owner: LimitOwner,
    outline: &FileOutline<'_>,
    path: &str,
) -> bool {
    if name.unit.is_none() || !files::may_compute_values(path) {
        return false;
    }
    let is_unclear_in_code = owner == LimitOwner::Unclear && by_name::is_source_code_or_sql(path);
    !is_unclear_in_code || outline.clues_at(name.range.start).mentions_kafka
}

/// Returns `true` for the Kafka output of Filebeat and the other Beats, which uses gzip unless `compression` is set.
///
/// `full_key` is in lower case and has no separators.
fn compresses_by_default(full_key: &str, outline: &FileOutline<'_>, offset: usize) -> bool {
    full_key.ends_with("outputkafkamaxmessagebytes")
        && !outline.has_sibling(offset, &["compression", "outputkafkacompression"])
}

/// Returns `true` for a key in a connector's configuration that Connect does not pass to the producer.
///
/// The text is searched because the model may lack a connector whose worker is not in these files.
fn is_ignored_by_connector(name: &LimitName, code: &Text, outline: &FileOutline<'_>) -> bool {
    let mut classes =
        code.as_str().split("connector.class").skip(1).filter_map(|rest| rest.split([',', '\n']).next());
    owner::IGNORED_IN_CONNECTOR.contains(&name.written.as_str())
        && outline.has_sibling(name.range.start, &["connectorclass"])
        && !classes.any(connect::has_own_clients)
}

/// Returns `true` if the name is in a sentence, such as `raise max.request.size first`.
fn is_between_words(name: &LimitName, text: &str) -> bool {
    let before = text.get(..name.range.start).and_then(|before| before.strip_suffix(' '));
    let after = text.get(name.range.end..).and_then(|after| after.strip_prefix(' '));
    before.is_some_and(|word| word.ends_with(char::is_lowercase))
        && after.is_some_and(|word| word.starts_with(char::is_lowercase))
}

/// Returns `true` for a call such as `getMaxRequestSize()`, which sets nothing.
fn is_getter(name: &LimitName, code: &str) -> bool {
    code.get(name.range.end..).is_some_and(|rest| rest.starts_with("()"))
}

/// Returns the profile in Quarkus's `%prod.key`, or else the stage in the heading of an enclosing block, such as `production:`.
fn profile_or_stage(name: &LimitName, outline: &FileOutline<'_>) -> Option<String> {
    if outline.text_before(name.range.start).trim() == "%" {
        return name.written.split('.').next().map(str::to_owned);
    }
    for heading in outline.headings(name.range.start) {
        let key = heading.trim_matches(|c: char| !c.is_alphanumeric());
        if let Some(stage) = key.split('.').find(|word| by_name::is_stage(word)) {
            return Some(stage.to_ascii_lowercase());
        }
    }
    None
}

/// Returns `true` if the mention looks like a setting in a YAML format that kraftlint does not know, such as that of topicctl or JulieOps.
fn is_key_in_custom_yaml(mention: &LimitMention, code: &Text, outline: &FileOutline<'_>, path: &str) -> bool {
    let before = outline.text_before(mention.name.range.start).trim_end_matches([' ', '"', '\'', '-']);
    let is_key = before.is_empty() || before.ends_with(['{', ',']);

    // In `'name=9000000': …`, the number is only a part of the key.
    let rest = code.as_str().get(mention.name.range.end..).unwrap_or_default();
    let after_number = rest.strip_prefix('=').unwrap_or_default().trim_start_matches(char::is_numeric);
    if after_number.trim_start_matches(['"', '\'']).starts_with(':') {
        return false;
    }

    // An unclear owner is accepted in a file such as `topics.yaml`.
    let is_for_kafka = mention.owner != LimitOwner::Unclear || path.contains("topic");
    is_key && is_for_kafka && mention.size.is_some()
}
