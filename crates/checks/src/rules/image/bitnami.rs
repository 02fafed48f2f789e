//! KL602, KL603, KL612: what the scripts of Bitnami's image check before they start Kafka, and what they cannot read.
//!
//! Source: `kafka_validate` in `libkafka.sh` of bitnami/containers, `bitnami/kafka`. Which revisions need which variables is in its
//! README under "Notable changes".

use super::bitnami_2023;
use super::node_settings::{has, is_blank};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::version::VersionNumbers;
use kraftlint_model::ImageEntrypoint;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    // The scripts check nothing if a server.properties is mounted.
    let is_plain = |e: &&ImageEntrypoint| e.is_unmodified && e.mounted_config.is_none();
    let Some(entry) = node.entrypoint.as_deref().filter(is_plain) else { return };
    if node.image.family() != Family::Bitnami || node.image.is_before_3_0 {
        return;
    }
    let strict = VersionSet::since((3, 5, 1));
    let refused = [low_port(cx, node), store_type(node), passwords(node, entry)];
    let mut found: Vec<(VersionSet, Finding)> =
        refused.into_iter().flatten().map(|finding| (strict, finding)).collect();
    if entry.has_all_variables {
        found.extend(mechanism(node).map(|finding| (strict, finding)));
        found.extend(both_modes(node).map(|finding| (strict.and(VersionSet::before((4, 0, 0))), finding)));
        found.extend(plaintext(node));
        found.extend(old_id(node));
        out.extend(initial_controllers(cx, node));
        out.extend(bitnami_2023::missing(cx, node));
    }
    out.extend(found.into_iter().filter_map(|(by, finding)| refusal(node, by, RefusedBy::Image, finding)));
    out.extend(secret_file(node));
    out.extend(underscore(node));
}

/// The address of ZooKeeper is left, and there is no migration.
fn both_modes(node: &Node) -> Option<Finding> {
    let filled = |key: &str| {
        node.settings.get(key).filter(|s| {
            s.origin != SettingOrigin::Image && s.value.known_str().is_some_and(|v| !v.trim().is_empty())
        })
    };
    let (zookeeper, roles) = filled("zookeeper.connect").zip(filled("process.roles"))?;
    let migration = node.settings.get("zookeeper.metadata.migration.enable");
    let name = zookeeper.name.as_str();
    migration.is_none_or(|s| s.value.known_str() == Some("false")).then(|| {
        let message = format!("the Bitnami image rejects {name} of {node}, which runs in KRaft mode");
        Finding::at(Code::KL612, zookeeper.place(), message)
            .label("only for ZooKeeper mode")
            .related_value(roles.place(), "turns on KRaft mode")
            .help(format!(
                "The start script exits with \"Both KRaft mode and Zookeeper modes are configured\". \
                 Remove {name}. If the broker has data from ZooKeeper mode, keep that mode until you have \
                 migrated it."
            ))
            .key(zookeeper.key())
    })
}

/// Only root may use ports below 1024.
fn low_port(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let process = cx.process_of(node)?;
    let is_own_user = process.user.as_ref().is_none_or(|u| u.known_str().is_some_and(|u| !is_root(u)));
    if !is_own_user {
        return None;
    }

    let (setting, listeners) = node.listeners()?;
    let low = listeners.iter().find(|l| l.port().is_some_and(|port| (1..1024).contains(&port)))?;
    let message = format!("the Bitnami image rejects port {} of {node}", low.port()?);
    let finding = Finding::at(Code::KL612, low.entry, message)
        .label("only root may use ports below 1024")
        .help(
            "The start script exits with \"An invalid port was specified\". Use a port above 1023 \
                 here, and publish it as the lower port on the host.",
        )
        .key(setting.key());
    Some(finding)
}

pub(crate) fn is_root(user: &str) -> bool {
    matches!(user.trim().split(':').next(), Some("0" | "root"))
}

fn store_type(node: &Node) -> Option<Finding> {
    let (name, value) = node.variable("KAFKA_TLS_TYPE")?;
    let kind = value.known_str().map(str::trim).filter(|kind| !kind.is_empty())?;
    (!["JKS", "PEM"].iter().any(|known| kind.eq_ignore_ascii_case(known))).then(|| {
        let message = format!("the Bitnami image does not support KAFKA_TLS_TYPE {kind} of {node}");
        Finding::at(Code::KL612, value.slice(), message)
            .label("neither JKS nor PEM")
            .help(
                "The start script exits with \"The allowed values for KAFKA_TLS_TYPE are: JKS PEM\". \
                 Convert the key store to one of these.",
            )
            .key(name.as_str())
    })
}

/// Both lists are split at commas, semicolons and spaces, and must have the same length.
fn passwords(node: &Node, entry: &ImageEntrypoint) -> Option<Finding> {
    const LISTS: [&str; 2] = ["KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS"];
    const OTHERS: [&str; 4] = [
        "KAFKA_BROKER_USER",
        "KAFKA_BROKER_PASSWORD",
        "KAFKA_CLIENT_USERS_FILE",
        "KAFKA_CLIENT_PASSWORDS_FILE",
    ];
    if OTHERS.iter().any(|name| node.variable(name).is_some()) {
        return None;
    }

    let [users, passwords] = LISTS.map(|name| node.variable(name).filter(|(_, value)| !is_blank(value)));
    // Without a value, there is one user with one password.
    let count = |list: Option<(&Text, &Text)>| match list {
        Some((_, value)) => Some(
            value.known_str()?.split([',', ';', ' ', '\t', '\n']).filter(|word| !word.is_empty()).count(),
        ),
        None => entry.has_all_variables.then_some(1),
    };
    let (names, words) = (count(users)?, count(passwords)?);
    if names == words {
        return None;
    }

    let (_, place) = passwords.or(users)?;
    let message = format!(
        "the Bitnami image reads {} and {} for {node}",
        crate::base::english::count(names, "user"),
        crate::base::english::count(words, "password")
    );
    let mut finding = Finding::at(Code::KL612, place.slice(), message)
        .label(if passwords.is_some() {
            "KAFKA_CLIENT_PASSWORDS"
        } else {
            "KAFKA_CLIENT_PASSWORDS is not set"
        })
        .help(
            "The start script splits both lists at commas, semicolons and spaces, and exits if their \
             lengths differ. Give each user in KAFKA_CLIENT_USERS one password, without these characters.",
        )
        .key("KAFKA_CLIENT_PASSWORDS");
    if let (Some((_, users)), Some(_)) = (users, passwords) {
        finding = finding.related_text(users, "the users");
    }
    Some(finding)
}

/// The mechanism for a listener with SASL between nodes has no default.
fn mechanism(node: &Node) -> Option<Finding> {
    let map = node.settings.get("listener.security.protocol.map")?;
    let or = |key: &str, default: &'static str| match node.settings.get(key) {
        Some(setting) => setting.value.known_str().map(str::to_owned),
        None => Some(default.to_owned()),
    };
    let between = or("inter.broker.listener.name", "INTERNAL")?;
    let controllers = or("controller.listener.names", "CONTROLLER")?;
    let entries = map.value.known_str()?.split(',').filter_map(|entry| entry.trim().split_once(':'));
    let (who, key, variable) =
        entries.filter(|(_, protocol)| protocol.starts_with("SASL_")).find_map(|(name, _)| {
            let row = if name == between {
                (
                    "brokers",
                    "sasl.mechanism.inter.broker.protocol",
                    "KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL",
                )
            } else if controllers.split(',').any(|c| c.trim() == name) {
                (
                    "controllers",
                    "sasl.mechanism.controller.protocol",
                    "KAFKA_CFG_SASL_MECHANISM_CONTROLLER_PROTOCOL",
                )
            } else {
                return None;
            };
            (!has(node, row.1)).then_some(row)
        })?;
    let message = format!("{node} has no value for {variable}, which the Bitnami image needs to start");
    let finding = Finding::at(Code::KL603, map.value.slice(), message)
        .label(format!("SASL between {who}"))
        .help(format!(
            "The image's start script exits, because this listener has no SASL mechanism. Set \
                 {variable}, for example to PLAIN."
        ))
        .key(key);
    Some(finding)
}

/// Revisions before August 2023 only start without TLS and SASL if this is allowed.
fn plaintext(node: &Node) -> Option<(VersionSet, Finding)> {
    const NAME: &str = "ALLOW_PLAINTEXT_LISTENER";
    // Of each minor release, the last patch release also has later revisions.
    let old =
        [((3, 0, 0), (3, 2, 3)), ((3, 3, 0), (3, 3, 2)), ((3, 4, 0), (3, 4, 1)), ((3, 5, 0), (3, 5, 1))];
    let old = union(&old);
    let is_secured = ["listeners", "listener.security.protocol.map"].iter().any(|key| {
        let value = node.settings.get(key).map_or("", |s| s.value.as_str());
        value.contains("SSL") || value.contains("SASL") || value.contains(kraftlint_reading::text::HOLE)
    });
    if !node.versions.is_subset_of(old)
        || is_secured
        || node.variable(NAME).is_some_and(|(_, v)| !is_blank(v))
    {
        return None;
    }
    let message = format!("{node} has no value for {NAME}, which this Bitnami image needs to start");
    let finding = Finding::new(Code::KL603, node.anchor, message)
        .label("no listener has TLS or SASL")
        .help(format!(
            "Images before August 2023 exit with \"does not configure a secure listener\". Set {NAME} to \
             \"yes\", or use a later image."
        ))
        .key(NAME);
    Some((old, finding))
}

/// Images before 2023 take the id of a KRaft node from another variable.
fn old_id(node: &Node) -> Option<(VersionSet, Finding)> {
    let old = union(&[((3, 1, 0), (3, 2, 3)), ((3, 3, 0), (3, 3, 2))]);
    let is_kraft = node.variable("KAFKA_ENABLE_KRAFT").is_some_and(|(_, v)| is_yes(v));
    let names = ["KAFKA_CFG_BROKER_ID", "KAFKA_BROKER_ID", "BROKER_ID_COMMAND", "KAFKA_BROKER_ID_COMMAND"];
    if !node.versions.is_subset_of(old) || !is_kraft || names.iter().any(|name| node.variable(name).is_some())
    {
        return None;
    }
    let message =
        format!("{node} has no value for KAFKA_CFG_BROKER_ID, which this Bitnami image needs to start");
    let mut finding = Finding::new(Code::KL603, node.anchor, message)
        .label("KAFKA_CFG_BROKER_ID is not set")
        .help(
            "Images before 2023 exit with \"KRaft requires KAFKA_CFG_BROKER_ID to be set\". Set it to the \
             node's id.",
        )
        .key("broker.id");
    if let Some((name, _)) = node.variable("KAFKA_CFG_NODE_ID") {
        finding = finding.related_text(name, "only later images read this");
    }
    Some((old, finding))
}

/// The releases from the first of each pair until before the second.
fn union(ranges: &[(VersionNumbers, VersionNumbers)]) -> VersionSet {
    ranges.iter().fold(VersionSet::NONE, |all, (from, until)| all.or(VersionSet::between(*from, *until)))
}

fn is_yes(value: &Text) -> bool {
    matches!(value.as_str().trim().to_ascii_lowercase().as_str(), "yes" | "true" | "1")
}

/// From 4.1 on, the scripts format each controller as the only voter, unless they get the list of the first controllers.
fn initial_controllers(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    const NAME: &str = "KAFKA_INITIAL_CONTROLLERS";
    let image = cx.process_of(node)?.image.as_ref()?;
    let image = ImageReference::parse(image.as_str());
    let is_new = node.versions.is_subset_of(VersionSet::since((4, 1, 0)))
        || image.namespace == "bitnamisecure" && image.is_latest();
    let is_set = |name: &str| node.variable(name).is_some();
    let skips =
        ["KAFKA_INITIAL_CONTROLLERS_FILE", "KAFKA_SKIP_KRAFT_STORAGE_INIT"].iter().any(|name| is_set(name));
    if !is_new || !node.is_controller() || is_set(NAME) || skips {
        return None;
    }
    let others = ["controller.quorum.bootstrap.servers", "controller.quorum.voters"];
    let list =
        others.iter().filter_map(|key| node.settings.get(key)).find(|s| s.value.as_str().contains(','))?;
    let message = format!("{node} forms a quorum of its own, because {NAME} is not set");
    let finding = Finding::at(Code::KL603, list.value.slice(), message)
        .label("names several controllers")
        .help(
            "From 4.1 on, this image either formats each controller with --standalone, so that the others \
             never join it, or exits. Set KAFKA_INITIAL_CONTROLLERS to <id>@<host>:<port>:<directory id> \
             of each controller, with the same value on every node.",
        )
        .severity(Severity::Warning)
        .key(NAME);
    Some(finding)
}

/// The contents of files only replace a fixed list of variables, which has no secrets among the settings of Kafka.
fn secret_file(node: &Node) -> Option<Finding> {
    let is_secret = |name: &str| {
        let setting = name.strip_prefix("KAFKA_CFG_").and_then(|rest| rest.strip_suffix("_FILE"));
        setting.is_some_and(|s| s.ends_with("JAAS_CONFIG") || s.ends_with("_PASSWORD"))
    };
    let name = node
        .settings
        .iter()
        .filter(|s| s.mapped_key.is_some())
        .map(|s| &s.name)
        .find(|n| is_secret(n.as_str()))?;
    let message = format!("{name} has no effect: the Bitnami image does not read this setting from a file");
    let finding = Finding::at(Code::KL602, name.slice(), message)
            .label("becomes an unknown setting")
            .help(
                "The image reads only its own variables from files, such as KAFKA_CLIENT_PASSWORDS_FILE. Use one of these, or mount a complete \
                 server.properties.",
            )
            .key(name.as_str());
    Some(finding)
}

/// Other images turn `__` into an underscore. This one makes two dots of it.
fn underscore(node: &Node) -> Option<Finding> {
    let is_lost = |name: &str| name.starts_with("KAFKA_CFG_LISTENER_NAME_") && name.contains("__");
    let name = node
        .settings
        .iter()
        .filter(|s| s.mapped_key.is_some())
        .map(|s| &s.name)
        .find(|n| is_lost(n.as_str()))?;
    let message =
        format!("{name} has no effect: the Bitnami image cannot put an underscore into a setting's name");
    let finding = Finding::at(Code::KL602, name.slice(), message)
            .label("`__` becomes `..`")
            .help("No listener has such a name. Give the listener a name without an underscore, here and in the other settings.")
            .key(name.as_str());
    Some(finding)
}
