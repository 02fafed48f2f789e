//! Links to keys in Kafka's documentation.

use super::catalog::{self, ConfigScope};
use super::version::VersionSet;

/// Returns the URL of a key in Kafka's documentation, for the newest of `releases` that documents the key.
///
/// The anchors come from `ConfigDef.toHtml`, with prefixes from its callers (`KafkaConfig.main`, `AdminClientConfig.main` and so on).
pub fn documentation_url(scope: ConfigScope, key: &str, releases: VersionSet) -> Option<String> {
    let public = catalog::defs(scope, key).iter().filter(|def| !def.internal);
    let releases = VersionSet::from_bits(public.fold(0, |all, def| all | def.releases)).and(releases);
    let (major, minor, _) = releases.newest()?.parts();
    let (page, anchor) = match scope {
        ConfigScope::Server => ("broker", "broker"),
        ConfigScope::Topic => ("topic", "topic"),
        ConfigScope::Producer => ("producer", "producer"),
        ConfigScope::Consumer => ("consumer", "consumer"),
        ConfigScope::Admin => ("admin", "adminclient"),
    };
    Some(format!(
        "https://kafka.apache.org/{major}{minor}/configuration/{page}-configs/#{anchor}configs_{key}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn documentation_is_that_of_the_newest_release() {
        let link = |scope, key| documentation_url(scope, key, VersionSet::all());
        assert_eq!(
            link(ConfigScope::Server, "log.message.format.version").as_deref(),
            Some(
                "https://kafka.apache.org/39/configuration/broker-configs/#brokerconfigs_log.message.format.version"
            )
        );
        assert_eq!(link(ConfigScope::Server, "group.coordinator.new.enable"), None);
    }
}
