//! KL850, KL852, and KL505 and KL404 for `inter.broker.protocol.version`: the checks that Kafka up to 3.9 makes on nodes that use
//! ZooKeeper or migrate from it, and on an old protocol version.
//!
//! Source: `KafkaConfig.validateValues` of 3.0 … 3.9, with the real class run.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::accepted_values::version_rank;
use kraftlint_knowledge::kafka::role::Roles;

const FLAG: &str = "zookeeper.metadata.migration.enable";
const PROTOCOL: &str = "inter.broker.protocol.version";
const NAMES: &str = "controller.listener.names";

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let old = VersionSet::before((4, 0, 0));
    let node = cx.node;
    if !(node.is_complete() && node.versions.intersects(old)) {
        return;
    }
    let mut found = Vec::new();
    match node.roles() {
        Some(Roles { broker: false, controller: false }) => zookeeper_mode(node, &mut found),
        Some(_) => kraft_mode(node, &mut found),
        None => {}
    }
    protocol(node, &mut found);
    found.retain(|(refusing, _)| !refusing.is_empty());
    let found = found.into_iter().map(|(refusing, f)| (refusing.and(old), f));
    out.extend(found.filter_map(|(refusing, f)| refusal(node, refusing, RefusedBy::Config, f)));
}

type Found = Vec<(VersionSet, Finding)>;

/// The releases that can migrate from ZooKeeper.
fn migrating() -> VersionSet {
    VersionSet::between((3, 4, 0), (4, 0, 0))
}

fn flag(node: &Node) -> Option<&Setting> {
    let setting = node.settings.get(FLAG)?;
    setting.value.known_str()?.trim().eq_ignore_ascii_case("true").then_some(setting)
}

fn kraft_mode(node: &Node, out: &mut Found) {
    if let Some(flag) = flag(node)
        && node.settings.get("zookeeper.connect").is_none()
    {
        let message = format!("{node} is set to migrate from ZooKeeper, but has no zookeeper.connect");
        let finding = Finding::at(Code::KL850, flag.place(), message)
            .label("zookeeper.connect is not set")
            .help(
                "Kafka refuses to start. Copy zookeeper.connect from the brokers that migrate, or remove \
                 zookeeper.metadata.migration.enable if nothing is left to migrate.",
            )
            .keys([FLAG, "zookeeper.connect"]);
        out.push((migrating(), finding));
    }

    for key in ["create.topic.policy.class.name", "alter.config.policy.class.name"] {
        let Some(setting) = node.settings.get(key) else { continue };
        let finding =
            Finding::at(Code::KL505, setting.place(), format!("{node} sets {key}, which Kafka 3.0 does not support in KRaft mode"))
                .label("needs Kafka 3.1")
                .help("Kafka 3.0 refuses to start in KRaft mode with this setting. Upgrade to 3.1 or later, or remove it.")
                .key(key);
        out.push((VersionSet::before((3, 1, 0)), finding));
    }

    if let Some(setting) = node.settings.get(PROTOCOL) {
        let refusing = below(node, setting, "3.0-IV1").and(VersionSet::between((3, 3, 0), (4, 0, 0)));
        let text = setting.value.as_str().trim();
        let message = format!("{PROTOCOL} of {node} is {text}, which is too old for KRaft mode");
        let finding = Finding::at(Code::KL505, setting.place(), message)
            .label("must be at least 3.0-IV1")
            .help("Kafka refuses to start. Remove the setting: from 3.3 on, a KRaft cluster stores its own metadata.version instead.")
            .keys([PROTOCOL, "process.roles"]);
        out.push((refusing, finding));
    }
}

fn zookeeper_mode(node: &Node, out: &mut Found) {
    if node.settings.get("zookeeper.connect").is_none() {
        return;
    }
    let names = node.settings.get(NAMES);
    let filled = |s: &Setting| list::non_empty_elements(s.value.slice()).next().is_some();
    broker_id(node, out);
    if let Some(setting) = node.settings.get("group.coordinator.rebalance.protocols")
        && let Some(protocol) =
            list::non_empty_elements(setting.value.slice()).find(|p| p.as_str() == "consumer")
    {
        let message = format!(
            "{node} runs in ZooKeeper mode, which does not support the rebalance protocol `consumer`"
        );
        let finding = Finding::at(Code::KL505, protocol, message)
            .label("only for KRaft mode")
            .help("Kafka refuses to start. Remove `consumer` from the list until the cluster runs in KRaft mode.")
            .keys(["group.coordinator.rebalance.protocols", "process.roles"]);
        out.push((VersionSet::between((3, 8, 0), (4, 0, 0)), finding));
    }
    let flag = flag(node);
    if let Some(names) = names.filter(|s| filled(s)) {
        let message = format!("{node} has controller.listener.names, but no process.roles");
        let finding = Finding::at(Code::KL850, names.place(), message)
            .label("only for KRaft mode or a migration")
            .help(
                "Kafka refuses to start a ZooKeeper-mode broker with controller.listener.names, unless it \
                 migrates. Set process.roles if this node has no data from ZooKeeper mode, or \
                 zookeeper.metadata.migration.enable=true on every broker to migrate.",
            )
            .keys([NAMES, "process.roles"]);
        // Releases before 3.4 do not have the flag.
        out.push((
            VersionSet::between((3, 1, 0), if flag.is_some() { (3, 4, 0) } else { (4, 0, 0) }),
            finding,
        ));
    }
    let Some(flag) = flag else { return };
    let incomplete = |what: &str, key: &str| {
        let message = format!("{node} is set to migrate from ZooKeeper, but {what}");
        Finding::at(Code::KL850, flag.place(), message)
            .label(format!("{key} is missing"))
            .help(
                "Kafka refuses to start a migrating broker that does not know the new controllers. Set controller.quorum.voters and \
                 controller.listener.names to the same values as on the controllers.",
            )
            .key(FLAG)
            .key(key)
    };
    let set = |key: &str| node.settings.get(key).is_some_and(filled);
    if !set("controller.quorum.voters") {
        let all = migrating();
        let refusing = if set("controller.quorum.bootstrap.servers") {
            all.and(VersionSet::before((3, 9, 0)))
        } else {
            all
        };
        out.push((refusing, incomplete("has no controller.quorum.voters", "controller.quorum.voters")));
    }
    if !names.is_some_and(filled) {
        out.push((migrating(), incomplete("has no controller.listener.names", NAMES)));
    }
    unsupported(node, flag, out);
}

/// KL852.
fn unsupported(node: &Node, flag: &Setting, out: &mut Found) {
    if let Some(setting) = node.settings.get(PROTOCOL) {
        let message = format!("{PROTOCOL} of {node} is too old to migrate");
        let finding = Finding::at(Code::KL852, setting.place(), message)
        .label("must be at least 3.4")
        .related_value(flag.place(), "turns on the migration")
        .help(
            "Kafka refuses to start. Turn off the migration until you have set this version to 3.4 or later \
             on every broker and restarted them one by one.",
        )
        .keys([PROTOCOL, FLAG]);
        out.push((below(node, setting, "3.4-IV0").and(migrating()), finding));
    }
    if let Some(setting) = node.settings.get("authorizer.class.name") {
        let message = format!("{node} has an authorizer, which this release cannot migrate");
        let finding = Finding::at(Code::KL852, setting.place(), message)
            .label("needs Kafka 3.5.1")
            .related_value(flag.place(), "turns on the migration")
            .help("Kafka refuses to start. Upgrade to 3.5.1 or later before you migrate; these releases migrate ACLs too.")
            .keys(["authorizer.class.name", FLAG]);
        out.push((VersionSet::between((3, 4, 0), (3, 5, 1)), finding));
    }
    let directories = node.settings.log_dirs();
    if let Some(setting) = directories.filter(|s| list::non_empty_elements(s.value.slice()).count() > 1) {
        // Without the setting, the default of the release applies, which is high enough.
        let level = node.settings.get(PROTOCOL);
        let old = level.map_or(VersionSet::NONE, |s| {
            below(node, s, "3.7-IV2").and(VersionSet::between((3, 7, 0), (4, 0, 0)))
        });
        let refusing = VersionSet::between((3, 5, 2), (3, 7, 0)).or(old);
        let finding = Finding::at(Code::KL852, setting.place(), format!("{node} is set to migrate with several log directories"))
            .label("only one is supported here")
            .related_value(flag.place(), "turns on the migration")
            .help(
                "Kafka refuses to start. To migrate several directories, first upgrade all brokers to 3.7 or later, then set \
                 inter.broker.protocol.version to 3.7 or later.",
            )
            .keys([setting.key(), FLAG, PROTOCOL]);
        out.push((refusing, finding));
    }
}

/// KL102, KL404: the `broker.id` of a broker that may get one from ZooKeeper.
fn broker_id(node: &Node, out: &mut Found) {
    let number = |key: &str, default: i32| match node.settings.get(key) {
        Some(setting) => setting.value.number(),
        None => Some(default),
    };
    let known = |s: &Setting| s.value.known_str().and_then(|v| v.trim().parse::<i32>().ok());
    // 3.0 uses node.id if it is valid; later releases need both to be equal.
    let named = node.settings.get("node.id").filter(|s| known(s).is_none_or(|id| id >= 0));
    let id = named.or_else(|| node.settings.get("broker.id")).or_else(|| node.id_setting());
    let (Some(value), Some(most)) = (id.map_or(Some(-1), known), number("reserved.broker.max.id", 1000))
    else {
        return;
    };

    let generates = node
        .settings
        .get("broker.id.generation.enable")
        .is_none_or(|s| s.value.as_str().trim().eq_ignore_ascii_case("true"));
    let missing = |message: String, help: &'static str| {
        let finding = match id {
            Some(setting) => Finding::at(Code::KL102, setting.place(), message).label("not a valid id"),
            None => Finding::new(Code::KL102, node.anchor, message).label("broker.id is not set"),
        };
        finding.help(help).key("broker.id")
    };

    let all = VersionSet::before((4, 0, 0));
    if value < 0 && flag(node).is_some() {
        let message = format!("{node} is set to migrate from ZooKeeper, but has no fixed broker.id");
        let help = "Kafka 3.9 refuses to migrate a broker whose id was generated. Set broker.id to the number in the meta.properties of its \
                    log directory.";
        out.push((VersionSet::between((3, 9, 0), (4, 0, 0)), missing(message, help)));
    }
    if value < -1 || value < 0 && !generates {
        let help = "Kafka refuses to start. Set broker.id to a number from 0 up that no other broker has.";
        out.push((all, missing(format!("{node} has no valid broker.id"), help)));
    }
    if generates
        && value > most
        && let Some(setting) = id
    {
        let message =
            format!("the broker.id {value} of {node} is above reserved.broker.max.id, which is {most}");
        let finding = Finding::at(Code::KL404, setting.place(), message)
            .label(format!("must not be more than {most}"))
            .help(
                "Kafka reserves higher ids for brokers that get theirs from ZooKeeper, and refuses to start.",
            )
            .advise(SettingAssignments::one(node, "broker.id.generation.enable", false).advice())
            .keys([setting.key(), "reserved.broker.max.id"]);
        out.push((all, finding));
    }
}

/// Settings that an old `inter.broker.protocol.version` does not allow in either mode. It determines the record format.
fn protocol(node: &Node, out: &mut Found) {
    let Some(setting) = node.settings.get(PROTOCOL) else { return };
    // RecordVersion: 2 from 0.11.0-IV0 on, 1 from 0.10.0-IV0 on.
    let record = |setting: &Setting, version: u8| {
        let (v2, v1) = (below(node, setting, "0.11.0-IV0"), below(node, setting, "0.10.0-IV0"));
        match version {
            2 => VersionSet::all().without(v2),
            1 => v2.without(v1),
            _ => v1,
        }
    };
    let old = VersionSet::before((4, 0, 0));
    let mut clash = |refusing: VersionSet, other: &Setting| {
        let text = setting.value.as_str().trim();
        let message = match other.key() {
            PROTOCOL => format!("{PROTOCOL} {text} is too old for the messages that {node} writes"),
            key => format!("{key} {} needs a later {PROTOCOL} than {text}", other.value.as_str().trim()),
        };
        let finding = Finding::at(Code::KL404, other.place(), message)
            .label(if other.key() == PROTOCOL { "too old" } else { "needs a later protocol version" })
            .related_value(setting.place(), "the protocol version")
            .help(
                "Brokers with that protocol version could not read the messages, so Kafka refuses to start. Raise \
                 inter.broker.protocol.version, or remove it to use the default of the release.",
            )
            .keys([other.key(), PROTOCOL]);
        out.push((refusing.and(old), finding));
    };
    match node.settings.get("log.message.format.version") {
        Some(format) => {
            // From 3.0 on the message format follows the protocol.
            let asked = below(node, setting, "3.0-IV1");
            let newer =
                record(format, 2).without(record(setting, 2)).or(record(format, 1).and(record(setting, 0)));
            clash(asked.and(newer), format);
        }
        // The default is the format of 3.0.
        None => clash(below(node, setting, "0.11.0-IV0"), setting),
    }
    if let Some(codec) = node.settings.get("offsets.topic.compression.codec")
        && codec.value.as_str().trim() == "4"
    {
        clash(below(node, setting, "0.11.0-IV0"), codec);
    }
}

/// The releases in which the version that `setting` names is known, and older than `least`.
fn below(node: &Node, setting: &Setting, least: &str) -> VersionSet {
    let Some(value) = setting.value.known_str() else { return VersionSet::NONE };
    catalog::defs(ConfigScope::Server, setting.key())
        .iter()
        .filter(|def| VersionSet::from_bits(def.releases).intersects(node.versions))
        .filter(|def| match (version_rank(def, value), version_rank(def, least)) {
            (Some(is), Some(least)) => is < least,
            (Some(_), None) => true,
            _ => false,
        })
        .fold(VersionSet::NONE, |all, def| all.or(VersionSet::from_bits(def.releases)))
}
