//! The effective settings and variables that differ. Another spelling, order or unit of the same value is not a difference.

use std::collections::BTreeMap;

use super::difference::{Difference, Kind, Pair, Shown, Side};
use crate::upgrade::{NewDefault, new_defaults};
use engine::cluster::{Lookup, Ref as _};
use engine::effective::Value;
use engine::kafka::catalog::{self, Scope, Type};
use engine::kafka::data_keys::{Stake, stake};
use engine::kafka::synonyms;
use engine::kafka::version::VersionSet;
use reading::source::path;

/// The lists in which the order does not count.
const SETS: [&str; 8] = [
    "advertised.listeners",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "listener.security.protocol.map",
    "listeners",
    "log.cleanup.policy",
    "process.roles",
    "sasl.enabled.mechanisms",
];

/// Keys that set the same thing, each with its unit.
type Group = &'static [(&'static str, i64)];

pub(super) fn compare(pair: &mut Pair<'_, '_>) {
    let (old, new) = (pair.old, pair.new);
    let [Some(was), Some(is)] = [old, new].map(|side| side.state.programs.get(side.node.at.position()))
    else {
        return;
    };
    let mut values = was.beside(is);
    // They are compared with the container, where they have their addresses.
    values.remove("ports");
    synonyms::GROUPS.into_iter().for_each(|group| unite(&mut values, group, old, new));
    for (key, (was, is)) in &values {
        let is_variable = key.starts_with(|c: char| !c.is_ascii_lowercase())
            && [old, new].iter().all(|side| side.node.settings.get(key).is_none());
        let kind = if is_variable { Kind::Variable } else { Kind::Setting };
        pair.compare(kind, key, (was, is), |text| usual(key, text));
    }
    if let Some((was, is)) = release(old).zip(release(new)).filter(|(was, is)| was.and(*is).is_empty()) {
        pair.add(
            Kind::Runtime,
            "Kafka release",
            Some((Shown::Set(was.describe()), Shown::Set(is.describe()))),
        );
        pair.differences.extend(new_defaults(old.node, new.node).map(
            |NewDefault { key, was, is, why, .. }| {
                let [was, is] = [was, is].map(|value| value.map_or(Shown::Unset, Shown::Default));
                Difference { kind: Kind::Default, key: key.to_owned(), values: Some((was, is)), why }
            },
        ));
    }
}

/// The releases of a node, unless they are only a guess from its keys.
fn release(side: Side<'_, '_>) -> Option<VersionSet> {
    Some(side.node.versions).filter(|versions| side.node.is_release_told() && *versions != VersionSet::all())
}

/// Replaces the keys of `group` by the one that counts. If that is another one now, by the first, which has the smallest unit.
fn unite(values: &mut BTreeMap<&str, (Value, Value)>, group: Group, old: Side<'_, '_>, new: Side<'_, '_>) {
    let found = group
        .iter()
        .filter_map(|synonym| values.remove(synonym.0).map(|(was, is)| ((synonym, was), (synonym, is))));
    let (was, is): (Vec<_>, Vec<_>) = found.unzip();
    let (Some(first), Some(last), false) = (group.first(), group.last(), was.is_empty()) else { return };
    let [(old_key, was), (new_key, is)] = [(was, old), (is, new)].map(|(all, side)| {
        all.into_iter().find(|(_, value)| matches!(value, Value::Set(..))).unwrap_or(
            match side.node.lookup(last.0) {
                Lookup::Default(value) => (last, Value::Default(value)),
                _ => (last, Value::Unknown),
            },
        )
    });
    let in_first_unit = |value: Value, unit: i64, side: Side<'_, '_>| {
        let number = value.text().and_then(|text| text.parse::<i64>().ok()).filter(|_| unit > 0);
        let place = if let Value::Set(_, span) = value { span } else { side.node.anchor };
        number.map_or(value, |number| Value::Set(number.saturating_mul(unit).max(-1).to_string(), place))
    };
    if old_key == new_key {
        values.insert(old_key.0, (was, is));
    } else {
        values.insert(first.0, (in_first_unit(was, old_key.1, old), in_first_unit(is, new_key.1, new)));
    }
}

/// One spelling for all that Kafka reads as the same value.
fn usual(key: &str, text: &str) -> String {
    let key = catalog::strip_listener_prefix(key).map_or(key, |(_, own)| own);
    let mut elements: Vec<&str> = text.split(',').map(str::trim).collect();
    let as_written = || text.to_owned();
    match catalog::defs(Scope::Server, key).last().map(|def| def.ty) {
        _ if stake(key) == Some(Stake::Directory) => {
            Vec::from_iter(elements.into_iter().map(path::normalise)).join(",")
        }
        _ if SETS.contains(&key) => {
            elements.sort_unstable();
            elements.join(",")
        }
        Some(Type::List) => elements.join(","),
        Some(Type::Boolean) => text.to_ascii_lowercase(),
        Some(Type::Int | Type::Short | Type::Long) => {
            text.parse().map_or_else(|_| as_written(), |n: i64| n.to_string())
        }
        Some(Type::Double) => text.parse().map_or_else(|_| as_written(), |n: f64| n.to_string()),
        _ => as_written(),
    }
}
