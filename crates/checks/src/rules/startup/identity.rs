//! KL102, KL103, KL104, KL105, KL110, KL123, KL125: a node's id, roles and quorum.
//!
//! Sources: `KafkaConfig`, `KRaftConfigs`, `AbstractKafkaConfig.populateSynonyms`, `QuorumConfig`, with the real class run on
//! 3.0 … 4.4.

use crate::base::advice::key_spelling::spelled;
use crate::base::advice::new_lines;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::voter::VoterList;

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    // KL505 says how to take the number from the name.
    if let Some(finding) = id(cx)
        && !cx.model.has_name_as_id(node)
    {
        out.push(finding);
    }
    for judge in [roles, missing_roles, two_ids, quorum] {
        out.extend(judge(node));
    }
    out.extend(auto_join(cx));
    out.extend(bootstrap(node));
}

fn refused(node: &Node, refusing: VersionSet, finding: Finding) -> Option<Finding> {
    refusal(node, refusing, RefusedBy::Config, finding)
}

/// KL105.
fn roles(node: &Node) -> Option<Finding> {
    const KEY: &str = "process.roles";
    let setting = node.settings.get(KEY)?;
    let elements: Vec<_> = list::elements(setting.value.slice()).collect();
    if elements.iter().any(|e| e.has_hole()) {
        return None;
    }
    let finding = |value, message: String| {
        Finding::at(Code::KL105, value, message)
            .help(
                "Kafka only knows the roles broker and controller, in lower case. Set process.roles to broker, controller or \
                 broker,controller.",
            )
            .key(KEY)
    };
    if elements.is_empty() {
        // 4.0 and 4.1 accept it and start neither role; up to 3.9 the node runs in ZooKeeper mode.
        let refusing = match node.settings.get("zookeeper.connect") {
            Some(_) => VersionSet::since((4, 2, 0)),
            None => VersionSet::before((4, 0, 0)).or(VersionSet::since((4, 2, 0))),
        };
        let empty = finding(setting.place(), format!("process.roles of {node} is empty"));
        return refused(node, refusing, empty.label("no role").key("zookeeper.connect"));
    }
    if elements.iter().any(|e| e.is_empty()) {
        let all = finding(setting.place(), "process.roles has an empty element".to_owned());
        return refused(node, VersionSet::all(), all.label("remove the extra comma"));
    }
    if let Some(wrong) = elements.iter().find(|e| !matches!(e.as_str(), "broker" | "controller")) {
        let text = wrong.as_str();
        let lower = text.to_ascii_lowercase();
        let hint = if matches!(lower.as_str(), "broker" | "controller") {
            format!("did you mean {lower}?")
        } else {
            "neither broker nor controller".to_owned()
        };
        let message = format!("`{text}` is not a valid role");
        return refused(node, VersionSet::all(), finding(*wrong, message).label(hint));
    }
    for (i, element) in elements.iter().enumerate() {
        if let Some(first) = elements.iter().take(i).find(|e| e.as_str() == element.as_str()) {
            let twice = finding(*element, format!("process.roles lists {element} twice"))
                .label("listed again")
                .related_value(*first, "the first one");
            return refused(node, VersionSet::before((4, 2, 0)), twice);
        }
    }
    None
}

/// A file such as `broker.default.properties`, to which a script adds the id and the roles.
fn only_has_defaults(node: &Node) -> bool {
    let mut words = path::file_name(&node.name).split(['.', '-', '_']);
    node.process.is_none()
        && node.id().is_none()
        && words.any(|word| matches!(word, "default" | "defaults" | "base" | "common"))
}

/// A file that nothing starts, and that has no id, data or quorum: lines to paste into another one.
fn is_excerpt(node: &Node) -> bool {
    const OF_WHOLE_FILES: [&str; 5] = ["node.id", "broker.id", "log.dir", "zookeeper.", "controller."];
    let shows_whole = |setting: &Setting| starts_with_any(setting.key(), &OF_WHOLE_FILES);
    let is_started = node.process.is_some() || node.host.is_some() || !node.starts.is_empty();
    !is_started && !node.settings.iter().any(shows_whole)
}

/// KL104.
fn missing_roles(node: &Node) -> Option<Finding> {
    const FOR_KRAFT: [&str; 5] =
        ["process.roles", "node.id", "controller.quorum.voters", "controller.listener.names", "listeners"];
    // Kafka 2.x has no roles.
    if node.settings.get("process.roles").is_some()
        || !node.is_complete()
        || node.is_before_3_0()
        || only_has_defaults(node)
        || is_excerpt(node)
    {
        return None;
    }
    let zookeeper = node.settings.get("zookeeper.connect");
    let refusing = if zookeeper.is_some() { VersionSet::since((4, 0, 0)) } else { VersionSet::all() };
    let roles = spelled(node, "process.roles");
    let help = match zookeeper {
        Some(setting) => format!(
            "Kafka 4.0 and later have no ZooKeeper mode. If this broker still belongs to a ZooKeeper cluster, migrate it with Kafka 3.9 first. \
             Otherwise replace {} with the settings of KRaft mode: {}.",
            setting.name,
            join_names(&FOR_KRAFT.map(|key| spelled(node, key)))
        ),
        None => format!(
            "Without process.roles, Kafka up to 3.9 looks for ZooKeeper, and later releases refuse to start. Set {roles} to broker, \
             controller or broker,controller."
        ),
    };
    let finding = Finding::new(Code::KL104, node.anchor, format!("{node} has no process.roles"))
        .label(format!("{roles} is not set"))
        .help(help)
        .keys(["process.roles", "zookeeper.connect"])
        .related_if(zookeeper.map(|setting| setting.value.slice().trim()), "the ZooKeeper setting");
    refused(node, refusing, finding)
}

/// Whether the node certainly runs in KRaft mode.
fn is_kraft(node: &Node) -> bool {
    node.roles().is_some_and(|r| r.broker || r.controller)
}

/// The id that a node without a valid one should get.
fn wanted_id(cx: &OneNode<'_>) -> String {
    let node = cx.node;
    let Some((_, voters)) = node.voters().filter(|_| node.is_controller()) else {
        return "a small whole number that no other broker or controller of the cluster has".to_owned();
    };
    match own_voter(cx, &voters) {
        Some(id) => format!("{id}, the id that the voter list has for this node"),
        None => "the id that the voter list has for this node".to_owned(),
    }
}

/// The id of the one entry whose host is this node. Replicas share their settings, so no number fits them all.
fn own_voter(cx: &OneNode<'_>, voters: &VoterList<'_>) -> Option<i32> {
    let advertised = cx.node.advertised_listeners();
    let is_own = |host: &str| match cx.model.resolve(cx.node, host) {
        ResolvedHost::OwnStack => true,
        ResolvedHost::Outside(_) => advertised.iter().any(|one| one.listener.host() == Some(host)),
        _ => false,
    };
    let mut own = voters.iter().filter(|voter| voter.host().is_some_and(is_own));
    let id = own.next()?.id?;
    let is_alone = own.next().is_none() && cx.node.host.is_none() && cx.model.siblings(cx.node).len() == 1;
    (is_alone && cx.cluster_around(cx.node).iter().all(|other| other.id() != Some(id))).then_some(id)
}

/// KL102.
fn id(cx: &OneNode<'_>) -> Option<Finding> {
    let node = cx.node;
    let finding = |d: Finding, key: &str| {
        d.help("Kafka refuses to start without a valid id.").advise(format!(
            "Set {} to {}.",
            spelled(node, key),
            wanted_id(cx)
        ))
    };
    // A broken `broker.id` beside a `node.id` stops Kafka too: all values are parsed before any is used.
    let broken = |s: &&Setting| s.value.known_str().is_some_and(|v| v.trim().parse::<i32>().is_err());
    let both = [node.settings.get("node.id"), node.settings.get("broker.id")];
    let Some(setting) = both.into_iter().flatten().find(broken).or_else(|| node.id_setting()) else {
        if !node.is_complete() || !is_kraft(node) && node.settings.get("process.roles").is_none() {
            return None;
        }
        // From 4.0 on it is required even if `process.roles` is empty.
        let refusing = if is_kraft(node) { VersionSet::all() } else { VersionSet::since((4, 0, 0)) };
        let missing = Finding::new(Code::KL102, node.anchor, format!("{node} has no node.id"));
        return refused(
            node,
            refusing,
            finding(missing.label("node.id is not set"), "node.id").key("node.id"),
        );
    };
    let text = setting.value.known_str()?.trim();
    let number: Option<i32> = text.parse().ok();
    let wrong = match number {
        Some(n) if n >= 0 => return None,
        Some(n) => format!("the node id {n} of {node} is negative"),
        None if text.is_empty() => format!("{} of {node} is empty", setting.key()),
        None if text.bytes().all(|byte| byte.is_ascii_digit()) => {
            format!("the node id `{text}` of {node} is too large: the limit is {}", i32::MAX)
        }
        None => format!("the node id `{text}` of {node} is not a whole number"),
    };
    // Up to 3.9 a node without a role may have a negative id: it then gets one from ZooKeeper.
    let refusing =
        if number.is_some() && !is_kraft(node) { VersionSet::since((4, 0, 0)) } else { VersionSet::all() };
    // 3.0 then uses `broker.id` (`KafkaConfig.brokerId`).
    let broker_id = node.settings.get("broker.id").and_then(|s| s.value.number::<i32>());
    // That id must be a voter's if the node is a controller, and must not be otherwise.
    let fits = |id: i32| {
        let Some((_, voters)) = node.voters() else { return true };
        node.roles().is_none_or(|r| r.controller == voters.get(id).is_some())
    };
    let other = broker_id.filter(|id| *id >= 0 && number.is_some() && setting.key() == "node.id");
    let is_taken = other.is_some_and(|id| !is_kraft(node) || fits(id));
    let refusing = if is_taken { refusing.and(VersionSet::since((3, 1, 0))) } else { refusing };
    let mut found =
        finding(Finding::at(Code::KL102, setting.place(), wrong).label("not a valid id"), setting.key())
            .key(setting.key())
            .key(if setting.key() == "node.id" { "broker.id" } else { "node.id" });
    if other.is_some() && !is_taken {
        found = found.key("controller.quorum.voters");
    }
    refused(node, refusing, found)
}

/// KL103.
fn two_ids(node: &Node) -> Option<Finding> {
    let (node_id, broker_id) = (node.settings.get("node.id")?, node.settings.get("broker.id")?);
    let number = |s: &Setting| s.value.known_str().and_then(|v| v.trim().parse::<i32>().ok());
    let (a, b) = (number(node_id)?, number(broker_id)?);
    if a == b {
        return None;
    }
    let message = format!("{node} has node.id {a} and broker.id {b}");
    let finding = Finding::at(Code::KL103, broker_id.value.slice().trim(), message)
        .label("a different id")
        .related_value(node_id.value.slice().trim(), "node.id")
        .help("Both are names for the same setting, and Kafka refuses to start if they differ.")
        .advise("Remove broker.id, and set node.id to the id that this node should have.")
        .keys(["broker.id", "node.id"]);
    refused(node, VersionSet::since((3, 1, 0)), finding)
}

/// KL110.
fn quorum(node: &Node) -> Option<Finding> {
    if !is_kraft(node) {
        return None;
    }

    let set = |key: &str| match node.lookup(key) {
        SettingLookup::Set(s) => {
            Some(list::non_empty_elements(s.value.slice()).next().is_some() || s.value.slice().has_hole())
        }
        _ if !node.is_complete() => None,
        _ => Some(false),
    };
    if set("controller.quorum.voters")? {
        return None;
    }

    let servers = set("controller.quorum.bootstrap.servers")?;
    let refusing = if servers { VersionSet::before((3, 9, 0)) } else { VersionSet::all() };
    let mut finding = match node.settings.get("controller.quorum.voters") {
        Some(setting) => {
            let message = format!("controller.quorum.voters of {node} is empty");
            Finding::at(Code::KL110, setting.place(), message).label("lists no voter")
        }
        None => {
            let message = format!("{node} has no controller.quorum.voters");
            Finding::new(Code::KL110, node.anchor, message).label("controller.quorum.voters is not set")
        }
    };
    if servers && let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
        finding = finding.related_value(setting.value.slice().trim(), "only Kafka 3.9 and later read this");
    }

    let help = format!(
        "Kafka refuses to start if it does not know the controllers. List them all in {} as \
         <id>@<host>:<port>, or set {} for a dynamic quorum (Kafka 3.9 and later).",
        spelled(node, "controller.quorum.voters"),
        spelled(node, "controller.quorum.bootstrap.servers")
    );
    refused(node, refusing, finding.help(help).key("controller.quorum.voters"))
}

/// KL123.
fn bootstrap(node: &Node) -> Vec<Finding> {
    const KEY: &str = "controller.quorum.bootstrap.servers";
    let mut out: Vec<Finding> = Vec::new();
    let Some(setting) = node.settings.get(KEY) else { return out };
    for entry in list::elements(setting.value.slice()) {
        if entry.has_hole() {
            continue;
        }
        let text = entry.as_str();
        let address = address::parse_host_port(entry);
        let mut refusing = VersionSet::since((3, 8, 0));
        let (message, label) = match &address {
            _ if text.is_empty() => (format!("{KEY} has an empty entry"), "remove the extra comma"),
            None => (format!("`{text}` is not a valid address of the form host:port"), "needs host:port"),
            Some(found) if found.port().is_none() => {
                (format!("`{text}` is not a valid address: its port is above 65535"), "port above 65535")
            }
            // Some releases ignore what comes before the host.
            Some(found) if found.skipped_prefix.is_some() => {
                refusing = refusing.without(address::lax_releases());
                let label = if text.contains('@') { "remove the id and the @" } else { "needs host:port" };
                (format!("`{text}` is not a valid address of the form host:port"), label)
            }
            Some(_) => continue,
        };
        let value = list::place_of(entry, setting.value.slice());
        let finding = Finding::at(Code::KL123, value, message)
            .label(label)
            .help("Kafka 3.8 and later refuse to start with such an entry.")
            .advise("List one or more controllers as host:port, without ids and separated by commas.")
            .key(KEY);
        out.extend(refused(node, refusing, finding));
        // One finding is enough, unless some releases accept the entry.
        if node.versions.is_subset_of(refusing) {
            break;
        }
    }
    out
}

/// KL125.
fn auto_join(cx: &OneNode<'_>) -> Option<Finding> {
    let node = cx.node;
    let setting = node.settings.get("controller.quorum.auto.join.enable")?;
    let roles = node.roles().filter(|r| r.broker && !r.controller);
    if roles.is_none() || !setting.value.known_str()?.trim().eq_ignore_ascii_case("true") {
        return None;
    }
    let message = format!("{node} is only a broker, but is set to join the quorum automatically");
    let finding = Finding::at(Code::KL125, setting.value.slice().trim(), message)
    .label("only for controllers")
    .help("Kafka 4.2 and later refuse to start a broker with this setting. Remove it from nodes that are only brokers.")
    .keys(["controller.quorum.auto.join.enable", "process.roles"])
    .fix_if(new_lines::removal(cx, node, setting));
    refused(node, VersionSet::since((4, 2, 0)), finding)
}
