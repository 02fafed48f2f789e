//! What an entrypoint changes in its environment, read back from the settings that [`start`] gives.

use std::borrow::Cow;

use super::defaults;
use super::family::start;
use crate::image::{ConfigFile, Container, Environment, Family, Started, of_family};
use crate::kafka::setting::Origin;
use crate::kafka::version::VersionSet;
use reading::container::Variable;
use reading::sort::Order as _;
use reading::source::Span;
use reading::text::Text;

/// A variable that the entrypoint sets or unsets.
#[derive(Debug)]
pub struct Change {
    /// The variable.
    pub name: &'static str,
    /// Its new value; `None` unsets it.
    pub value: Option<Text>,
}

/// The variables that entrypoints read or change, apart from their defaults. The caller cannot list its own.
const NAMES: &str = "\
    BROKER_ID BROKER_ID_COMMAND CLUSTER_ID NODE_ID NODE_ROLE ZOOKEEPER_CONNECT KAFKA_ADVERTISED_HOST_NAME \
    KAFKA_ADVERTISED_LISTENERS KAFKA_ADVERTISED_PORT KAFKA_BROKER_ID KAFKA_BROKER_ID_COMMAND KAFKA_CFG_BROKER_ID \
    KAFKA_CFG_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS KAFKA_CFG_CONTROLLER_QUORUM_VOTERS KAFKA_CFG_NODE_ID \
    KAFKA_CFG_SASL_ENABLED_MECHANISMS_FILE KAFKA_CONTROLLER_QUORUM_VOTERS_COMMAND KAFKA_DATA KAFKA_HOST_NAME \
    KAFKA_LISTENERS KAFKA_LISTENER_SECURITY_PROTOCOL_MAP KAFKA_LOG_DIRS KAFKA_NODE_ID KAFKA_NODE_ID_COMMAND \
    KAFKA_PORT KAFKA_PROCESS_ROLES KAFKA_SSL_CLIENT_AUTH KAFKA_SSL_KEYSTORE_CREDENTIALS \
    KAFKA_SSL_KEYSTORE_FILENAME KAFKA_SSL_KEYSTORE_LOCATION KAFKA_SSL_KEYSTORE_PASSWORD KAFKA_SSL_KEY_CREDENTIALS \
    KAFKA_SSL_KEY_PASSWORD KAFKA_SSL_TRUSTSTORE_CREDENTIALS KAFKA_SSL_TRUSTSTORE_FILENAME \
    KAFKA_SSL_TRUSTSTORE_LOCATION KAFKA_SSL_TRUSTSTORE_PASSWORD KAFKA_ZOOKEEPER_CONNECT";

/// The changes, by name. `get` gives a variable of the container, and `anchor` is the place of values that are in no
/// file.
pub fn changes<'t>(
    family: Family,
    versions: VersionSet,
    anchor: Span,
    get: impl Fn(&str) -> Option<&'t Text>,
) -> Vec<Change> {
    let mut names: Vec<_> = NAMES.split(' ').collect();
    names.extend(defaults::variables(family).iter().map(|(name, _)| *name));
    names.order();
    names.dedup();

    let received = |name: &&str| {
        let value = get(name)?.clone();
        Some(Cow::Owned(Variable::new(Text::decoded(name, anchor), Some(value))))
    };
    let started = start(Container {
        family,
        versions,
        anchor,
        environment: &Environment::new(names.iter().filter_map(received)),
        more_variables: None,
        // Without a file, apache/kafka would fall back to its default one.
        file: matches!(family, Family::Apache | Family::ApacheNative).then(ConfigFile::default),
        overrides: &[],
    });

    names.into_iter().filter_map(|name| change(name, family, versions, &started)).collect()
}

fn change(name: &'static str, family: Family, versions: VersionSet, started: &Started) -> Option<Change> {
    if started.unused.iter().any(|unused| unused.name.as_str() == name && unused.value.is_none()) {
        return Some(Change { name, value: None });
    }

    let key = of_family(family).property(name, versions)?;
    let is_alias = of_family(family).variable(&key, versions)? != name;
    let setting = started.settings.get(&key)?;
    if is_alias || setting.origin != Origin::Image {
        return None;
    }
    Some(Change { name, value: Some(setting.value.clone()) })
}
