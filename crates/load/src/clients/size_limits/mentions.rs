//! The places that name a limit which no check knows from the model.

use std::cell::LazyCell;

use super::files;
use super::known::KnownLimitLines;
use super::mention::{LimitMention, MentionedSize};
use super::outline::FileOutline;
use super::owner::{self, LimitOwner};
use super::topics;
use super::value::{self, LimitValue};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::{self, LimitName};
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::neighbour::connect;
use kraftlint_knowledge::neighbour::variables::bare;

/// The names of limits in each file that has any, in the order of the paths.
pub(super) fn names_by_file(reader: &Reader<'_>, model: &Model) -> Vec<(FileId, Vec<LimitName>)> {
    let set_aside: HashSet<FileId> = model.selection.set_aside.iter().map(|one| one.place.file).collect();
    let mut found = Vec::new();
    for file in reader.sources.ids().filter(|file| !set_aside.contains(file)) {
        let (path, names) = (reader.sources.name(file), limit_names::all(reader.sources.file(file).bytes()));
        if !names.is_empty() && (!by_name::is_program(path) || !files::is_of_others(reader, model, path)) {
            found.push((file, names));
        }
    }
    found.order_by_key(|(file, _)| reader.sources.name(*file));
    found
}

pub(super) fn in_file(
    search: &NameSearch<'_>,
    known: &KnownLimitLines<'_>,
    file: FileId,
    mut names: Vec<LimitName>,
) -> Vec<LimitMention> {
    names.retain(|name| !known.covers(file, name));
    if names.is_empty() {
        return Vec::new();
    }

    let (path, code) = (search.reader.sources.name(file), search.reader.code(file));
    names.retain(|name| is_in_code(name, &code));
    let outline = FileOutline::of(&code);
    // Rust keeps its tests in the file of the code.
    names.retain(|name| !outline.headings(name.range.start).any(|heading| heading.contains("mod test")));
    let keys = LazyCell::new(|| outline.all_keys());

    let mut found = Vec::new();
    for name in names {
        let Some(mut mention) = read(name, &code, &outline, path) else { continue };
        if !search.is_in_effect(mention.place) && !is_in_own_yaml(&mention, &code, &outline, path) {
            continue;
        }

        // The file may set the variable itself.
        let variable = mention.default_of.as_deref().map(bare);
        if !by_name::is_program(path)
            && variable.is_some_and(|own| own != mention.whole_key && keys.contains(&own))
        {
            mention.size = None;
        }
        if !known.is_left_out(&mention, &outline) {
            found.extend(known.complete(mention));
        }
    }
    found
}

/// False for a name in a comment or a message.
pub(super) fn is_in_code(name: &LimitName, code: &Text) -> bool {
    code.as_str().get(name.range.clone()).is_some_and(|own| own.ends_with(&name.written))
}

pub(super) fn read(
    name: LimitName,
    code: &Text,
    outline: &FileOutline<'_>,
    path: &str,
) -> Option<LimitMention> {
    let at = name.range.start;
    let owner = owner::of(&name, outline, path);
    if owner == LimitOwner::Other
        || is_getter(&name, code.as_str())
        || is_ignored_by_connector(&name, code, outline)
    {
        return None;
    }

    let (mut size, mut default_of, mut refers_to) = (None, None, None);
    match value_of(&name, owner, code, outline, path) {
        LimitValue::Number(number) => {
            let bytes = number.amount.saturating_mul(name.unit?);
            size = Some(MentionedSize { bytes, written: code.slice().range(number.range).to_text() });
            default_of = number.variable;
        }
        _ if name.unit.is_none() || !files::may_compute_values(path) => return None,
        _ if owner == LimitOwner::Unclear && by_name::is_program(path) && !outline.clues(at).says_kafka => {
            return None;
        }
        LimitValue::Named(other) => refers_to = Some(other),
        LimitValue::Unknown => {}
        LimitValue::Absent if name.is_shared() => return None,
        LimitValue::Absent if !by_name::is_program(path) && is_between_words(&name, code.as_str()) => {
            return None;
        }
        LimitValue::Absent => refers_to = Some(name.clone()),
    }

    let place = Span::new(code.file(), name.range.clone());
    let creates_topic = owner == LimitOwner::Cluster && by_name::is_source(path);
    let whole_key = outline.path(at) + &bare(&name.written);
    // Filebeat and the other Beats use gzip by default.
    let compresses = whole_key.ends_with("outputkafkamaxmessagebytes")
        && !outline.has_sibling(at, &["compression", "outputkafkacompression"]);
    Some(LimitMention {
        whole_key,
        compresses,
        profile: profile(&name, outline),
        clues: vec![outline.clues(at), outline.common_clues()],
        topic: if creates_topic { topics::created_at(code, at, outline.constants()) } else { None },
        size,
        default_of,
        refers_to,
        ..LimitMention::new(name, place, owner)
    })
}

fn value_of(
    name: &LimitName,
    owner: LimitOwner,
    code: &Text,
    outline: &FileOutline<'_>,
    path: &str,
) -> LimitValue {
    let value = value::after(code.as_str(), name, by_name::is_program(path));
    let may_be_constant = match &value {
        LimitValue::Unknown => true,
        // Otherwise, the constant is a mention of its own.
        LimitValue::Named(other) => owner == LimitOwner::Cluster || other.unit.is_none(),
        LimitValue::Number(_) | LimitValue::Absent => false,
    };
    if !may_be_constant || !by_name::is_source(path) {
        return value;
    }
    value::with_constants(code.as_str(), name, outline.constants()).map_or(value, LimitValue::Number)
}

/// The model may lack a connector whose worker is not in these files.
fn is_ignored_by_connector(name: &LimitName, code: &Text, outline: &FileOutline<'_>) -> bool {
    let mut classes =
        code.as_str().split("connector.class").skip(1).filter_map(|rest| rest.split([',', '\n']).next());
    owner::IGNORED_IN_CONNECTOR.contains(&name.written.as_str())
        && outline.has_sibling(name.range.start, &["connectorclass"])
        && !classes.any(connect::has_own_clients)
}

fn is_between_words(name: &LimitName, text: &str) -> bool {
    let before = text.get(..name.range.start).and_then(|before| before.strip_suffix(' '));
    let after = text.get(name.range.end..).and_then(|after| after.strip_prefix(' '));
    before.is_some_and(|word| word.ends_with(char::is_lowercase))
        && after.is_some_and(|word| word.starts_with(char::is_lowercase))
}

/// `getMaxRequestSize()` sets nothing. Where its result goes to a producer, the name of that setting counts.
fn is_getter(name: &LimitName, code: &str) -> bool {
    code.get(name.range.end..).is_some_and(|rest| rest.starts_with("()"))
}

/// Quarkus has `%prod.key`, and other programs a block for each stage.
fn profile(name: &LimitName, outline: &FileOutline<'_>) -> Option<String> {
    if outline.before(name.range.start).trim() == "%" {
        return name.written.split('.').next().map(str::to_owned);
    }
    let mut keys = outline
        .headings(name.range.start)
        .map(|heading| heading.trim_matches(|c: char| !c.is_alphanumeric()));
    keys.find_map(|key| key.split('.').find(|word| by_name::is_stage(word))).map(str::to_ascii_lowercase)
}

/// Programs, and tools such as topicctl and JulieOps, have YAML of their own.
fn is_in_own_yaml(mention: &LimitMention, code: &Text, outline: &FileOutline<'_>, path: &str) -> bool {
    let before = outline.before(mention.name.range.start).trim_end_matches([' ', '"', '\'', '-']);
    let is_key = before.is_empty() || before.ends_with(['{', ',']);

    // In `'name=9000000': …`, the number is only a part of the key.
    let rest = code.as_str().get(mention.name.range.end..).unwrap_or_default();
    let after_number = rest.strip_prefix('=').unwrap_or_default().trim_start_matches(char::is_numeric);
    if after_number.trim_start_matches(['"', '\'']).starts_with(':') {
        return false;
    }

    let is_meant = mention.owner != LimitOwner::Unclear || path.contains("topic");
    is_key && is_meant && mention.size.is_some()
}
