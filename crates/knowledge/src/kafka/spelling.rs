//! Different ways to write the same value of a server's key.

use std::str::FromStr;

use super::catalog::{self, ConfigScope, ConfigType};
use super::data_keys::{DataAtStake, data_at_stake};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::path;

/// The lists in which the order does not matter.
const UNORDERED_LISTS: [&str; 8] = [
    "advertised.listeners",
    "controller.quorum.bootstrap.servers",
    "controller.quorum.voters",
    "listener.security.protocol.map",
    "listeners",
    "log.cleanup.policy",
    "process.roles",
    "sasl.enabled.mechanisms",
];

/// Returns a canonical spelling of `text`, a value of `key`, so that equivalent values compare equal.
pub fn normalise(key: &str, text: &str) -> String {
    let key = catalog::strip_listener_prefix(key).map_or(key, |(_, plain)| plain);
    let mut elements: Vec<&str> = text.split(',').map(str::trim).collect();

    if data_at_stake(key) == Some(DataAtStake::Directory) {
        return Vec::from_iter(elements.into_iter().map(path::normalise)).join(",");
    }
    if UNORDERED_LISTS.contains(&key) {
        elements.order();
        return elements.join(",");
    }

    match catalog::defs(ConfigScope::Server, key).last().map(|definition| definition.ty) {
        Some(ConfigType::List) => elements.join(","),
        Some(ConfigType::Boolean) => text.to_ascii_lowercase(),
        Some(ConfigType::Int | ConfigType::Short | ConfigType::Long) => normalise_number::<i64>(text),
        Some(ConfigType::Double) => normalise_number::<f64>(text),
        _ => text.to_owned(),
    }
}

fn normalise_number<N: FromStr + ToString>(text: &str) -> String {
    match text.parse::<N>() {
        Ok(number) => number.to_string(),
        Err(_) => text.to_owned(),
    }
}
