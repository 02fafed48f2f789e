//! Resolves the name by which a user asks for a Kafka setting: the key itself, or an image's environment variable for it.

use crate::output::key;
use kraftlint_knowledge::image::{Family, of_family, style};
use kraftlint_knowledge::kafka::catalog::{self, ChangeKind, ConfigScope};
use kraftlint_knowledge::kafka::version::VersionSet;

/// The key that `name` means: itself, or what an image makes of it as a variable.
pub(crate) fn one_key(name: &str) -> Option<String> {
    let name = name.trim();
    if is_known(name) {
        return Some(name.to_owned());
    }

    let others =
        [Family::Confluent, Family::ConfluentServer, Family::Bitnami, Family::Wurstmeister].map(of_family);
    let images = [style::of_variable(name)].into_iter().chain(others);
    images.filter_map(|image| image.key_for_variable(name, VersionSet::all())).find(|key| is_known(key))
}

fn is_known(name: &str) -> bool {
    let (_, key) = key::without_prefix(name);
    ConfigScope::ALL.into_iter().any(|scope| {
        !catalog::defs(scope, key).is_empty()
            || catalog::key_changes(scope, key)
                .any(|change| change.kind == ChangeKind::Gone && change.key == key)
    }) || catalog::is_extra(key)
}

#[cfg(test)]
mod tests {
    use super::one_key;

    #[test]
    fn keys_go_by_name_and_variable() {
        for (name, key) in [
            ("log.dirs", "log.dirs"),
            ("KAFKA_LOG_DIRS", "log.dirs"),
            ("KAFKA_CFG_LOG_DIRS", "log.dirs"),
            ("linger.ms", "linger.ms"),
            ("super.users", "super.users"),
            ("advertised.host.name", "advertised.host.name"),
            ("listener.name.internal.ssl.keystore.location", "listener.name.internal.ssl.keystore.location"),
            ("KAFKA_ADVERTISED_PORT", "advertised.port"),
        ] {
            assert_eq!(one_key(name).as_deref(), Some(key), "{name}");
        }
        assert_eq!(one_key("listener.name.internal.log.dirz"), None);
    }
}
