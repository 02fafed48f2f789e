//! The users and passwords that Bitnami's scripts get, from variables or from the values of the chart.
//!
//! Sources: `kafka_kraft_storage_initialize` in the image's `libkafka.sh`; the chart's `templates/secrets.yaml`.

use super::bitnami_release::{key, release_of};
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart::ChartVersion;

/// Two lists that the scripts pair by position.
pub(crate) struct BitnamiLogins {
    names: &'static str,
    default_name: &'static str,
    names_in_chart: &'static str,
    default_name_in_chart: &'static str,
    passwords: &'static str,
    /// The format step creates the users for each SCRAM mechanism in this setting.
    pub(crate) mechanisms: &'static str,
}

pub(crate) const OF_CLIENTS: BitnamiLogins = BitnamiLogins {
    names: "KAFKA_CLIENT_USERS",
    default_name: "user",
    names_in_chart: "sasl.client.users",
    default_name_in_chart: "user1",
    passwords: "KAFKA_CLIENT_PASSWORDS",
    mechanisms: "sasl.enabled.mechanisms",
};

pub(crate) const OF_BROKERS: BitnamiLogins = BitnamiLogins {
    names: "KAFKA_INTER_BROKER_USER",
    default_name: "user",
    names_in_chart: "sasl.interbroker.user",
    default_name_in_chart: "inter_broker_user",
    passwords: "KAFKA_INTER_BROKER_PASSWORD",
    mechanisms: "sasl.mechanism.inter.broker.protocol",
};

pub(crate) const OF_CONTROLLERS: BitnamiLogins = BitnamiLogins {
    names: "KAFKA_CONTROLLER_USER",
    default_name: "controller_user",
    names_in_chart: "sasl.controller.user",
    default_name_in_chart: "controller_user",
    passwords: "KAFKA_CONTROLLER_PASSWORD",
    mechanisms: "sasl.mechanism.controller.protocol",
};

/// Names or passwords, and where they are set.
pub(crate) struct LoginList<'m> {
    pub(crate) key: &'static str,
    pub(crate) place: Span,
    /// `None` is unknown.
    pub(crate) words: Vec<Option<&'m str>>,
}

impl<'m> LoginList<'m> {
    pub(crate) fn at(&self, position: usize) -> Option<&'m str> {
        *self.words.get(position)?
    }
}

impl BitnamiLogins {
    pub(crate) fn names<'m>(&self, model: &'m Model, node: &'m Node) -> LoginList<'m> {
        let release = match release_of(model, node) {
            Some(release) if node.variable(self.names).is_none() => release,
            _ => return in_variable(node, self.names, self.default_name),
        };

        let key = self.names_in_chart;
        let Some(own) = release.get(key) else {
            let default = release.has_all_values().then_some(self.default_name_in_chart);
            return LoginList { key, place: node.anchor, words: vec![default] };
        };
        LoginList {
            key,
            place: own.key,
            words: own.items.iter().chain(&own.value).map(Text::known_str).collect(),
        }
    }

    pub(crate) fn passwords<'m>(&self, node: &'m Node) -> LoginList<'m> {
        in_variable(node, self.passwords, "bitnami")
    }
}

/// Do the scripts start this node, and may it have a listener with SASL?
pub(crate) fn are_used(node: &Node) -> bool {
    if node.image.family() != Family::Bitnami || node.is_plaintext() {
        return false;
    }
    let Some((_, listeners)) = node.listeners() else { return true };
    listeners
        .iter()
        .any(|one| node.protocol_of(one.name).is_none_or(|protocol| protocol.starts_with("SASL_")))
}

/// Does the chart make up the passwords of the clients?
pub(crate) fn are_generated(model: &Model, node: &Node) -> bool {
    let Some(release) = release_of(model, node) else { return false };
    let is_set = |path: &str| {
        release
            .get(path)
            .is_some_and(|own| own.items.iter().chain(&own.value).any(|text| !text.as_str().is_empty()))
    };
    release.has_all_values() && !is_set("sasl.existingSecret") && !is_set("sasl.client.passwords")
}

fn in_variable<'m>(node: &'m Node, key: &'static str, default: &'static str) -> LoginList<'m> {
    if let Some((_, file)) = node.variable(&format!("{key}_FILE")) {
        return LoginList { key, place: file.span(), words: vec![None] };
    }
    let Some((_, value)) = node.variable(key) else {
        return LoginList { key, place: node.anchor, words: vec![Some(default)] };
    };

    let words = value.as_str().split([',', ';', ' ']).filter(|word| !word.is_empty());
    LoginList {
        key,
        place: value.span(),
        words: words.map(|word| (!word.contains(HOLE)).then_some(word)).collect(),
    }
}

/// If the node is formatted with `--add-scram` for its enabled mechanisms: what the user edits to choose them.
///
/// Sources: `KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS` in the chart's templates and in `libkafka.sh`.
pub(crate) fn source_of_mechanisms(cx: &Context<'_>, node: &Node) -> Option<String> {
    if let Some(release) = release_of(cx.model, node) {
        let has_sasl = node.settings.get("listener.security.protocol.map")?.value.as_str().contains(":SASL_");
        let creates_users = has_sasl && *release.versions.first()? >= ChartVersion::WITH_ROLES;
        return creates_users.then(|| key(release, "sasl.enabledMechanisms"));
    }

    let (_, switch) = node.variable("KAFKA_KRAFT_BOOTSTRAP_SCRAM_USERS")?;
    matches!(switch.as_str(), "true" | "yes").then(|| "sasl.enabled.mechanisms".to_owned())
}
