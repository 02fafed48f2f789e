//! The value that a policy judges: what Kafka works with, even if another key sets it.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::to_upper_case;
use kraftlint_knowledge::kafka::synonyms;
use kraftlint_model::InterBroker;

/// A known value.
pub(super) struct PolicyValue<'m> {
    pub(super) text: String,
    /// What to change; `None` for a default.
    pub(super) place: Option<Slice<'m>>,
    /// How it comes about, unless it is simply written there.
    pub(super) origin: Option<String>,
}

impl<'m> PolicyValue<'m> {
    pub(super) fn written(place: Slice<'m>) -> Option<PolicyValue<'m>> {
        Some(PolicyValue { text: place.known_str()?.trim().to_owned(), place: Some(place), origin: None })
    }

    /// Without a default, a key that is not set is empty.
    pub(super) fn of(key: &str, found: SettingLookup<'m>) -> Option<PolicyValue<'m>> {
        let (text, origin) = match found {
            SettingLookup::Set(_) => (found.known()?, None),
            SettingLookup::Default(value) => (value, Some(format!("{key} is not set, so it is {value}"))),
            SettingLookup::Unset => ("", Some(format!("{key} is not set"))),
            SettingLookup::Unknown(_) => return None,
        };
        Some(PolicyValue { text: text.to_owned(), place: found.set().map(|setting| setting.place()), origin })
    }
}

/// The value of `key`, in its own unit. `None` if it is unknown.
pub(super) fn effective<'m>(
    node: &'m Node,
    key: &str,
    lookup: &dyn Fn(&str) -> SettingLookup<'m>,
) -> Option<PolicyValue<'m>> {
    let from = |other: PolicyValue<'m>, text: String| {
        let origin = match other.place {
            Some(_) => format!("this makes {key} {text}"),
            None => format!("{key} is not set, so it is {text}"),
        };
        PolicyValue { text, place: other.place, origin: Some(origin) }
    };
    let same_as = |other: PolicyValue<'m>| {
        let text = other.text.clone();
        from(other, text)
    };
    if let Some((group, unit)) = synonyms::group_of(key) {
        // If `key` itself is set, it is judged even though unseen input may overrule it.
        let is_set = |key: &str| lookup(key).set().is_some();
        let set = group
            .iter()
            .find(|(other, _)| if is_set(key) { is_set(other) } else { !lookup(other).is_unset() });
        let (winner, its_unit) = set.or(group.last())?;
        let value = PolicyValue::of(winner, lookup(winner))?;
        return Some(match unit {
            _ if *winner == key => value,
            0 => same_as(value),
            _ => {
                let time = value.text.parse::<f64>().ok()? * *its_unit as f64 / unit as f64;
                from(value, if time < 0.0 { "-1".to_owned() } else { time.to_string() })
            }
        });
    }
    let own = lookup(key);
    match (key, node.inter_broker()) {
        _ if !own.is_unset() => PolicyValue::of(key, own),
        ("node.id" | "broker.id", _) if node.id_setting().is_some() => {
            PolicyValue::written(node.id_setting()?.place()).map(same_as)
        }
        ("metadata.log.dir", _) => {
            let dirs = effective(node, "log.dirs", lookup)?;
            let first = dirs.text.split(',').next()?.trim().to_owned();
            Some(from(dirs, first))
        }
        ("security.inter.broker.protocol", Some(InterBroker::Named(setting, name))) => {
            Some(from(PolicyValue::written(setting.place())?, node.protocol_of(&name)?.to_owned()))
        }
        ("inter.broker.listener.name", _) => {
            effective(node, "security.inter.broker.protocol", lookup).map(same_as)
        }
        ("advertised.listeners", _) => effective(node, "listeners", lookup).map(same_as),
        _ => PolicyValue::of(key, own),
    }
}

/// The known protocols of the listeners that `key` is about; `None` for other keys. Of the map, only the entries in use count.
pub(super) fn protocols<'m>(node: &'m Node, key: &str) -> Option<Vec<PolicyValue<'m>>> {
    let is_map = key == "listener.security.protocol.map";
    let listeners = match key {
        "advertised.listeners" if !node.lookup(key).is_unset() => node.advertised(),
        "advertised.listeners" | "listeners" => node.listeners(),
        _ if is_map => node.listeners(),
        _ => return None,
    };

    let mut used: Vec<_> =
        listeners.iter().flat_map(|(_, all)| all.iter()).map(|l| (l.name, Some(l.entry))).collect();
    if listeners.is_none() && node.lookup("listeners").is_unset() {
        used.push(("PLAINTEXT", None));
    }
    if is_map && let Some((_, names)) = node.controller_names() {
        used.extend(names.iter().map(|name| (name.as_str(), Some(name))));
    }

    let value = |(name, place): (&str, Option<Slice<'m>>)| {
        let name = to_upper_case(name);
        let protocol = node.protocol_of(&name)?;
        let mapped = if is_map { node.protocols().and_then(|(_, map)| map.get(&name)) } else { None };
        let origin = Some(format!("the protocol of the listener {name} is {protocol}"));
        Some(PolicyValue {
            text: protocol.to_owned(),
            place: mapped.map(|entry| entry.entry).or(place),
            origin,
        })
    };
    Some(used.into_iter().filter_map(value).collect())
}
