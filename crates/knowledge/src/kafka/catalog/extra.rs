//! Keys that a server may have although Kafka's own lists do not include them (`catalog/extra.tsv`).

use super::{EXTRA_KEYS, EXTRA_PREFIXES, EXTRA_SUFFIXES, EXTRA_WHYS};

/// Returns `true` for a SASL setting with a mechanism in front, such as `plain.sasl.jaas.config`. A listener prefix must be
/// removed first, with [`strip_listener_prefix`].
pub fn has_mechanism_prefix(key: &str) -> bool {
    EXTRA_SUFFIXES.iter().any(|suffix| {
        key.strip_suffix(suffix).is_some_and(|mechanism| !mechanism.is_empty() && !mechanism.contains('.'))
    })
}

/// Returns `true` if a server may have this key although its `ConfigDef` does not include it: a plugin reads the key,
/// it can only be set dynamically, or it overrides a setting for one listener or SASL mechanism.
///
/// All listener overrides are allowed here. To check what they override, remove the prefix with [`strip_listener_prefix`] first.
pub fn is_extra(key: &str) -> bool {
    EXTRA_KEYS.binary_search(&key).is_ok() || matching_prefix(key).is_some() || has_mechanism_prefix(key)
}

/// Returns the explanation in `catalog/extra.tsv` for a key that [`is_extra`] accepts.
pub fn why_extra(key: &str) -> Option<&'static str> {
    let matched = matching_pattern(key)?;
    EXTRA_WHYS.iter().find(|(pattern, _)| *pattern == matched).map(|(_, why)| *why)
}

/// Returns the key, prefix or suffix in `catalog/extra.tsv` that matches `key`, in that order of precedence.
fn matching_pattern(key: &str) -> Option<&'static str> {
    if let Some(exact) = EXTRA_KEYS.iter().find(|extra| **extra == key) {
        return Some(exact);
    }
    if let Some(prefix) = matching_prefix(key) {
        return Some(prefix);
    }
    if !has_mechanism_prefix(key) {
        return None;
    }
    EXTRA_SUFFIXES.iter().copied().find(|suffix| key.ends_with(suffix))
}

fn matching_prefix(key: &str) -> Option<&'static str> {
    EXTRA_PREFIXES.iter().copied().find(|prefix| key.len() > prefix.len() && key.starts_with(prefix))
}

/// Splits `listener.name.<listener>.<key>` into the listener and the key. The listener's name ends at the first dot.
pub fn strip_listener_prefix(key: &str) -> Option<(&str, &str)> {
    let (listener, rest) = key.strip_prefix("listener.name.")?.split_once('.')?;
    (!listener.is_empty() && !rest.is_empty()).then_some((listener, rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn extra_keys() {
        for key in [
            "super.users",
            "leader.replication.throttled.rate",
            "listener.name.internal.ssl.keystore.location",
            "rsm.config.fetch.chunk.cache.size",
            "config.providers.env.class",
            "confluent.balancer.enable",
            "metrics.recording.level.x",
            "plain.sasl.jaas.config",
            "scram-sha-512.sasl.jaas.config",
            "oauthbearer.sasl.server.callback.handler.class",
            "ssl.keystore.filename",
        ] {
            assert!(is_extra(key), "{key}");
        }
        // The underscores of KAFKA_SCRAM_SHA_512_… become dots, so the mechanism is not found.
        for key in [
            "",
            "node.id",
            "rsm.config.",
            "super.user",
            ".sasl.jaas.config",
            "scram.sha.512.sasl.jaas.config",
            "metricsx",
        ] {
            assert!(!is_extra(key), "{key}");
        }
    }

    #[test]
    fn listener_prefix() {
        assert_eq!(strip_listener_prefix("listener.name.a.ssl.client.auth"), Some(("a", "ssl.client.auth")));
        assert_eq!(
            strip_listener_prefix("listener.name.sasl_ssl.plain.sasl.jaas.config"),
            Some(("sasl_ssl", "plain.sasl.jaas.config"))
        );
        for key in
            ["listener.name.a", "listener.name.a.", "listener.name..b", "listener.names.a.b", "node.id"]
        {
            assert_eq!(strip_listener_prefix(key), None, "{key}");
        }
    }
}
