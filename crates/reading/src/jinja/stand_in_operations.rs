//! The filters, lookups and comparisons that create or accept a [`StandIn`], which is a symbol for an unknown string.
//!
//! They cover the ways in which playbooks generate and check a cluster id. Each function returns `None` if the result is unknown.

use minijinja::machinery::ast::BinOpKind;

use super::arguments::JinjaArguments;
use super::stand_in::{StandIn, StandInKind, prints_random_string};
use super::value::JinjaValue;
use crate::source::Span;
use crate::text::Holes as _;

/// The length of a cluster id, which is assumed for every stand-in because playbooks check `cluster_id | length == 22`.
const CLUSTER_ID_LENGTH: usize = 22;

/// The smallest `n` for which `n | random` is treated as unique. In a smaller range, two hosts may well get the same number.
const MIN_RANDOM_RANGE: i64 = 1000;

/// Returns the result of a filter or method that cannot be computed. `new_random` must be a stand-in that was not used before.
pub(super) fn apply_filter(
    qualified_name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    new_random: StandIn,
    place: Span,
) -> Option<JinjaValue> {
    let name = qualified_name.rsplit('.').next()?;
    let is_stand_in = || StandIn::for_whole_text(value.raw_text()).is_some();
    match name {
        "random" if value.as_integer()? >= MIN_RANDOM_RANGE => match arguments.keyword("seed") {
            Some(seed) => hash(name, seed, arguments, place),
            None => Some(new_random.to_value(place)),
        },
        "to_uuid" | "hash" | "md5" | "sha1" | "checksum" => hash(name, value, arguments, place),
        "length" if is_stand_in() => Some(JinjaValue::from_count(CLUSTER_ID_LENGTH, place)),
        "quote" | "strip" | "rstrip" if is_stand_in() => Some(value.clone()),
        "b64encode" | "b64decode" | "lower" | "upper" | "replace" | "regex_replace" | "truncate" => {
            transform(value)
        }
        _ => None,
    }
}

/// Returns the stand-in for a deterministic `filter`, such as `to_uuid`. Equal inputs give equal stand-ins.
fn hash(filter: &str, value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> Option<JinjaValue> {
    let inputs = serialize_inputs(value, arguments, place);
    let mut kind = StandInKind::Hashed;
    // The hash of a random or external value is itself random or external.
    if inputs.has_hole() {
        kind = kind.max(StandIn::for_whole_text(&inputs)?.kind);
    }
    Some(StandIn::new(kind, (filter, inputs)).to_value(place))
}

/// Returns `value` and the values of `arguments` as a JSON array.
fn serialize_inputs(value: &JinjaValue, arguments: &JinjaArguments<'_>, place: Span) -> String {
    let inputs = std::iter::once(value).chain(arguments.values());
    JinjaValue::list(inputs.cloned()).to_json(place).as_str().to_owned()
}

/// Returns the stand-in for a slice or another encoding of `value`, as in `id[:22]`. That is treated as being as unique as `value`.
pub(super) fn transform(value: &JinjaValue) -> Option<JinjaValue> {
    let stand_in = StandIn::for_whole_text(value.raw_text())?;
    // A slice of a host name, or of a stand-in with other text around it, may leave only a part that all hosts share.
    if stand_in.kind == StandInKind::Fact || !value.raw_text().starts_with(&stand_in.to_string()) {
        return Some(StandIn::new(StandInKind::Given, stand_in).to_value(value.place()?));
    }
    Some(value.clone())
}

/// Returns the result of Ansible's `lookup(plugin, term, …)`. `new_random` must be a stand-in that was not used before.
pub(super) fn lookup(arguments: &JinjaArguments<'_>, new_random: StandIn, place: Span) -> Option<JinjaValue> {
    let plugin = arguments.positional.first()?.as_str()?.rsplit('.').next()?;
    let term = arguments.positional.get(1).map_or("", JinjaValue::raw_text);
    let inputs = serialize_inputs(&JinjaValue::Null, arguments, place);

    // With a seed, as in `lookup('password', '/dev/null seed=kafka')`, the result is not random.
    if inputs.contains("seed") || arguments.keyword("seed").is_some() {
        return None;
    }
    if is_random_lookup(plugin, term) {
        return Some(new_random.to_value(place));
    }

    let has_unknown_input = inputs.has_hole() && StandIn::for_whole_text(&inputs).is_none();
    let reads_stored_value =
        matches!(plugin, "password" | "env" | "file" | "ini" | "hashi_vault" | "aws_ssm" | "aws_secret");
    if has_unknown_input || !reads_stored_value {
        return None;
    }
    Some(StandIn::new(StandInKind::Given, inputs).to_value(place))
}

/// Returns `true` if a lookup gives a new random value each time that it runs.
fn is_random_lookup(plugin: &str, term: &str) -> bool {
    match plugin {
        "random_string" => true,
        // A command such as `cat id || uuidgen` may print a value that was saved earlier.
        "pipe" => prints_random_string(term) && !term.contains(['>', ';', '&']) && !term.contains("||"),
        // With any other path, `password` saves its result and reuses it.
        "password" => term.starts_with("/dev/null"),
        _ => false,
    }
}

/// Returns the result of `stand_in == ''` or `stand_in != ''`, since a stand-in is assumed not to be empty.
pub(super) fn compare_with_empty_string(
    op: BinOpKind,
    left: &JinjaValue,
    right: &JinjaValue,
    place: Span,
) -> Option<JinjaValue> {
    let result = match op {
        BinOpKind::Eq => false,
        BinOpKind::Ne => true,
        _ => return None,
    };
    if right.as_str() != Some("") || StandIn::for_whole_text(left.raw_text()).is_none() {
        return None;
    }
    Some(JinjaValue::Bool(result, place))
}
