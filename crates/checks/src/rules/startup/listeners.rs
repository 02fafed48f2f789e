//! The findings about listeners, one function each. `endpoints` decides when to report them.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::listener_plan::{ListenerPlan, meant_for_controllers, own_voter_port};
use crate::base::advice::protocols;
use crate::base::lookups::voter_lists::is_listed_as_controller;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::{PROTOCOLS, ProtocolMap};
use kraftlint_model::InterBroker;

/// Findings, each with the releases that refuse the setting.
pub(super) type ListenerRefusals = Vec<(VersionSet, Finding)>;

const LISTENERS: &str = "listeners";
const ADVERTISED: &str = "advertised.listeners";
const CONTROLLERS: &str = "controller.listener.names";
const ROLES: &str = "process.roles";
const MAP: &str = "listener.security.protocol.map";

/// KL201.
pub(super) fn no_listener(key: &str, fault: Slice<'_>) -> Finding {
    let text = fault.as_str();
    let label = if text.contains(';') {
        "separate listeners by commas, not semicolons"
    } else if !text.contains("://") {
        "NAME:// is missing"
    } else {
        "not NAME://host:port"
    };
    Finding::at(Code::KL201, fault, format!("`{text}` is not a valid listener"))
        .label(label)
        .help(
            "Kafka refuses to start. Write each listener as NAME://host:port, with nothing after the port, \
             or as NAME://:port for all interfaces.",
        )
        .key(key)
}

/// KL207.
pub(super) fn no_port(key: &str, listener: &Listener<'_>, by: RefusedBy) -> Finding {
    let port = listener.port_text.as_str();
    let mut finding = Finding::at(Code::KL207, listener.port_text, format!("{port} is not a valid port"))
        .label(if port.starts_with('-') { "less than 0" } else { "above 65535" })
        .help("Kafka cannot use this port.")
        .advise("Use a port from 1 to 65535. With 0, the system chooses a free one.")
        .key(key);
    finding.impact.refused_by = Some(by);
    finding
}

/// KL203.
pub(super) fn same_name(key: &str, listener: &Listener<'_>, first: &Listener<'_>) -> Finding {
    let finding =
        Finding::at(Code::KL203, listener.entry, format!("{key} has two listeners called {}", listener.name))
            .label("the same name")
            .related_value(first.entry, "the first one")
            .help("Kafka refuses to start if two listeners have the same name; letter case does not matter.")
            .key(key);

    if listener.entry.as_str().eq_ignore_ascii_case(first.entry.as_str()) {
        return finding.advise("Remove the second one.").fix_if(removal(listener.entry));
    }
    // Under another name, it would need a port of its own, too.
    if listener.port_text.as_str() == first.port_text.as_str() {
        return finding
            .advise("Remove one of them: each address needs a listener with its own name and port.");
    }
    finding.advise("Rename one of them, and add its new name to listener.security.protocol.map.")
}

/// Removes an entry of a list, with the comma before it.
fn removal(entry: Slice<'_>) -> Option<Fix> {
    let (list, bounds) = (entry.text(), entry.bounds());
    let comma = list.as_str().get(..bounds.start)?.rfind(',')?;
    Fix::of(format!("remove the second {entry}"), list.edit(comma..bounds.end, ""))
}

/// KL204.
pub(super) fn same_port(port: i32, listener: &Listener<'_>, first: &Listener<'_>) -> Finding {
    Finding::at(Code::KL204, listener.entry, format!("two listeners use port {port}"))
        .label("the same port")
        .related_value(first.entry, "the first one")
        .help("Kafka refuses to start if two listeners use the same port.")
        .advise("Give each listener its own port.")
        .key(LISTENERS)
}

/// Adds the protocol map, if it is set, as evidence.
fn with_map(finding: Finding, node: &Node) -> Finding {
    finding.related_if(node.settings.get(MAP), "the protocol map")
}

/// KL205.
pub(super) fn unmapped(cx: &Context<'_>, node: &Node, key: &str, listener: &Listener<'_>) -> Finding {
    let message = format!("the listener {} has no security protocol", listener.name);
    let finding = Finding::at(Code::KL205, listener.entry, message)
        .label("not in listener.security.protocol.map")
        .help("Kafka refuses to start if it does not know the protocol of a listener.")
        .advise(protocols::advice(cx, node, listener.name))
        .key(key)
        .key(MAP);
    with_map(finding, node)
}

/// KL205: the listener that Kafka opens by default.
pub(super) fn unmapped_default(node: &Node) -> Finding {
    let message =
        format!("{node} opens the listener PLAINTEXT by default, but the protocol map does not have it");
    let place = node.settings.get(MAP).map_or(node.anchor, |s| s.place().span());
    Finding::new(Code::KL205, place, message)
        .label("PLAINTEXT is missing")
        .related(node.anchor, "listeners is not set: Kafka opens PLAINTEXT://:9092")
        .help("Kafka refuses to start if it does not know the protocol of a listener.")
        .advise(format!(
            "Set {}, or add PLAINTEXT:PLAINTEXT to {}.",
            spelled(node, LISTENERS),
            spelled(node, MAP)
        ))
        .keys([MAP, LISTENERS])
}

/// KL215.
pub(super) fn unmapped_controller(cx: &Context<'_>, node: &Node, name: Slice<'_>) -> Finding {
    if name.is_empty()
        && let Some(setting) = node.settings.get(CONTROLLERS)
    {
        return with_map(empty_name(Code::KL215, node, setting).keys([MAP, ROLES]), node);
    }

    let message = format!("the controller listener {name} has no security protocol on {node}");
    let finding = Finding::at(Code::KL215, name, message)
        .label("not in listener.security.protocol.map")
        .help("A broker does not open the controller listener, but must know its protocol to connect to it.")
        .advise(protocols::advice(cx, node, name.as_str()))
        .keys([CONTROLLERS, MAP, ROLES]);
    with_map(finding, node)
}

/// KL211, KL215: an empty element of `controller.listener.names`.
fn empty_name(code: Code, node: &Node, setting: &Setting) -> Finding {
    let message = format!("controller.listener.names of {node} has an empty element");
    Finding::at(code, setting.place(), message)
        .label("has an extra comma")
        .help("Kafka looks for a listener with an empty name, and refuses to start.")
        .advise("Remove the extra comma.")
        .key(CONTROLLERS)
}

/// KL230: an inter-broker listener that is not in the protocol map.
pub(super) fn unmapped_inter_broker(node: &Node, setting: &Setting, name: &str) -> Finding {
    let message = if name.is_empty() {
        format!("inter.broker.listener.name of {node} is empty")
    } else {
        format!("the inter-broker listener {name} of {node} has no security protocol")
    };
    let (why, advice) = if node.is_broker() {
        (
            "Kafka refuses to start.",
            "Set inter.broker.listener.name to the listener on which the brokers talk to each other, and add \
             that listener to listener.security.protocol.map.",
        )
    } else {
        (
            "Kafka checks this setting on controllers too, and refuses to start.",
            "Remove it, or, during a migration from ZooKeeper, add the listener to \
             listener.security.protocol.map.",
        )
    };
    Finding::at(Code::KL230, setting.place(), message)
        .label(if name.is_empty() { "names no listener" } else { "not in listener.security.protocol.map" })
        .help(why)
        .advise(advice)
        .keys(["inter.broker.listener.name", MAP])
}

/// KL210.
pub(super) fn no_controller_names(cx: &Context<'_>, node: &Node) -> Finding {
    let finding = match node.settings.get(CONTROLLERS) {
        Some(setting) => {
            let message = format!("controller.listener.names of {node} is empty");
            Finding::at(Code::KL210, setting.place(), message).label("lists no listener")
        }
        None => {
            let message = format!("{node} has no controller.listener.names");
            Finding::new(Code::KL210, node.anchor, message).label("controller.listener.names is not set")
        }
    };
    let new = naming(cx, node);
    finding
        .help("Kafka refuses to start a node that does not know which listener the controllers use.")
        .advise(new.advice())
        .fix_if(new.fix(cx))
        .keys([CONTROLLERS, ROLES])
}

/// How `node` names the controller listener, with what else it needs for that.
fn naming<'m>(cx: &Context<'m>, node: &'m Node) -> SettingAssignments<'m> {
    let name = meant_for_controllers(cx, node);
    let mut new = SettingAssignments::one(node, CONTROLLERS, &name);

    let is_opened = node.listeners().is_some_and(|(_, all)| all.named(&name).is_some());
    if node.is_controller()
        && !is_opened
        && let Some(mut plan) = ListenerPlan::of(cx, node)
    {
        plan.open_controller(&name, own_voter_port(cx, node));
        plan.assign(&mut new);
    } else if node.protocols().is_some() || !node.is_plaintext() {
        protocols::assign(cx, node, &[&name], &mut new);
    }
    new
}

/// Adds the listeners that the node opens as evidence.
fn with_opened(finding: Finding, node: &Node) -> Finding {
    match node.settings.get(LISTENERS) {
        Some(setting) => finding.related_value(setting.place(), "the listeners that it opens"),
        None => finding.related(node.anchor, "listeners is not set: Kafka opens PLAINTEXT://:9092 only"),
    }
}

/// KL211.
pub(super) fn not_opened(cx: &Context<'_>, node: &Node, name: Slice<'_>) -> Finding {
    let name = name.trim();
    if name.is_empty()
        && let Some(setting) = node.settings.get(CONTROLLERS)
    {
        return with_opened(empty_name(Code::KL211, node, setting).keys([LISTENERS, ROLES]), node);
    }

    let message = format!("{node} does not open the controller listener {name}");
    let (advice, fix) = opening(cx, node, name.as_str()).unwrap_or_else(|| {
        (
            format!("Add {name}://:<port> to {}, with its port in the voter list.", spelled(node, LISTENERS))
                .into(),
            None,
        )
    });
    let finding = Finding::at(Code::KL211, name, message)
        .label("not in listeners")
        .help("Kafka refuses to start a controller that does not open every listener in controller.listener.names.")
        .advise(advice)
        .keys([CONTROLLERS, LISTENERS, ROLES])
        .fix_if(fix);
    with_opened(finding, node)
}

/// How `node` opens the controller listener `name`.
fn opening(cx: &Context<'_>, node: &Node, name: &str) -> Option<(Advice, Option<Fix>)> {
    let mut plan = ListenerPlan::of(cx, node)?;
    let mut all = SettingAssignments::of(node);
    let is_first = node.controller_names()?.1.iter().next()?.as_str() == name;
    let upper = name.to_ascii_uppercase();
    let wanted = if is_first { own_voter_port(cx, node) } else { None };
    let port = plan.open_controller(&upper, wanted);
    plan.assign(&mut all);
    if upper != name {
        all.set(CONTROLLERS, node.settings.get(CONTROLLERS)?.value.as_str().trim().to_ascii_uppercase());
    }

    Some(match wanted.filter(|old| *old != port) {
        None => (all.advice(), all.fix(cx)),
        Some(old) => {
            let voters = format!(
                "Port {old} is taken, so give this voter port {port} in controller.quorum.voters on every node."
            );
            (Advice::from(voters).then(all.advice()), None)
        }
    })
}

/// KL214.
pub(super) fn not_as_compared(name: Slice<'_>, listener: &Listener<'_>) -> Finding {
    let text = name.as_str();
    let blank = text.trim() == listener.name;
    let message = format!("controller.listener.names has `{text}`, but the listener is {}", listener.name);
    let (label, help) = if blank {
        (
            "has a space around the name".to_owned(),
            "Up to Kafka 4.0, spaces in controller.listener.names are part of the name, so Kafka does not find the listener and refuses \
             to start. Remove them.",
        )
    } else {
        (
            format!("write {}", listener.name),
            "Kafka converts the names in listeners to upper case, but not those in controller.listener.names, so the two do not match. \
             Write the name in upper case.",
        )
    };
    Finding::at(Code::KL214, name, message)
        .label(label)
        .related_value(
            listener.entry,
            if blank { "the listener, without spaces" } else { "Kafka converts this name to upper case" },
        )
        .help(help)
        .keys([CONTROLLERS, LISTENERS, ROLES])
        .fix_if(Fix::replace(name, listener.name).map(Fix::safe))
}

/// The fix that takes `listener` out of its list, if that has others.
fn without(listener: &Listener<'_>) -> Option<Fix> {
    let whole = listener.entry.text().slice().trim();
    let others = Vec::from_iter(
        list::non_empty_elements(whole)
            .filter(|entry| entry.bounds() != listener.entry.bounds())
            .map(Slice::as_str),
    );
    if others.is_empty() {
        return None;
    }

    let fix = Fix::replace(whole, others.join(","))?;
    Some(Fix { message: format!("remove {}", listener.entry), ..fix.safe() })
}

/// KL212.
pub(super) fn opens_controllers(cx: &Context<'_>, node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} is only a broker, but opens the controller listener {}", listener.name);
    let finding = Finding::at(Code::KL212, listener.entry, message)
        .label("only for controllers")
        .related_if(node.settings.get(CONTROLLERS), "the controller listener")
        .help("Kafka refuses to start a broker that opens a controller listener.")
        .keys([LISTENERS, CONTROLLERS, ROLES]);
    if is_listed_as_controller(cx.model, node) {
        return finding.related_if(node.settings.get(ROLES), "lacks the role controller").advise(
            "This node is listed as a controller, so keep the listener, and make the node a controller.",
        );
    }

    let is_advertised = node.advertised().is_some_and(|(_, all)| all.named(listener.name).is_some());
    finding
        .advise(
            "Remove it from listeners, but keep controller.listener.names: the broker needs it to \
             reach the controllers.",
        )
        .fix_if(if is_advertised { None } else { without(listener) })
}

/// KL213.
pub(super) fn foreign_listener(node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} is only a controller, but opens the broker listener {}", listener.name);
    Finding::at(Code::KL213, listener.entry, message)
        .label("not in controller.listener.names")
        .related_if(node.settings.get(CONTROLLERS), "the controller listeners")
        .help("Kafka refuses to start a controller that opens other listeners.")
        .advise(
            "Remove this one from listeners, or make the node a broker too \
             (process.roles=broker,controller).",
        )
        .keys([LISTENERS, CONTROLLERS, ROLES])
}

/// KL211: one name twice on a node that is only a controller.
pub(super) fn name_twice(node: &Node, name: Slice<'_>) -> Finding {
    let message = format!("controller.listener.names of {node} has more names than there are listeners");
    let finding = Finding::at(Code::KL211, name.trim(), message)
        .label("listed more than once")
        .help(
            "Kafka 3.9 to 4.1 counts repeated names separately, finds too few listeners, and refuses \
             to start.",
        )
        .advise("List each name once.")
        .keys([CONTROLLERS, LISTENERS, ROLES]);
    with_opened(finding, node)
}

/// KL223.
pub(super) fn advertises_controllers(node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} advertises the controller listener {}", listener.name);
    Finding::at(Code::KL223, listener.entry, message)
        .label("not for clients")
        .help(
            "Up to 3.8, Kafka refuses to start if a broker advertises this listener, because clients \
             must not use it.",
        )
        .advise("Remove the entry.")
        .keys([ADVERTISED, CONTROLLERS, ROLES])
        .fix_if(without(listener))
}

/// KL224.
pub(super) fn advertises_unopened(node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} advertises the listener {}, which it does not open", listener.name);
    let finding = Finding::at(Code::KL224, listener.entry, message)
        .label("missing from listeners")
        .help("Kafka refuses to start if it advertises a listener that it does not open.")
        .advise("Add it to listeners, or remove it here.")
        .keys([ADVERTISED, LISTENERS]);
    with_opened(finding, node)
}

/// KL220: it says so.
pub(super) fn advertises_wildcard(node: &Node, listener: &Listener<'_>) -> Finding {
    unroutable(node, listener, format!("{node} advertises 0.0.0.0"), ADVERTISED)
}

/// KL220: it opens it.
pub(super) fn inherits_wildcard(node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} advertises 0.0.0.0, because advertised.listeners is not set");
    unroutable(node, listener, message, LISTENERS).key(ADVERTISED)
}

/// KL220: 3.9.0 takes the address of a controller listener for an advertised one.
pub(super) fn inherits_wildcard_of_controller(node: &Node, listener: &Listener<'_>) -> Finding {
    let message = format!("{node} advertises 0.0.0.0 for its controller listener {}", listener.name);
    unroutable(node, listener, message, LISTENERS)
        .key(ADVERTISED)
        .help(format!(
            "Kafka 3.9.0 treats this address as an advertised one, and refuses to start (KAFKA-18281). \
             Leave the host empty, as in {}://:{}, or run 3.9.1 or later.",
            listener.name, listener.port_text
        ))
        .replacing(listener.entry, format!("{}://:{}", listener.name, listener.port_text))
}

fn unroutable(node: &Node, listener: &Listener<'_>, message: String, key: &str) -> Finding {
    Finding::at(Code::KL220, listener.entry, message)
        .label("not an address that others can connect to")
        .help("0.0.0.0 means every interface, so Kafka refuses to start.")
        .advise(format!(
            "Set {} to the address at which clients and other brokers reach this one.",
            spelled(node, ADVERTISED)
        ))
        .key(key)
}

/// KL230: the broker advertises only controller listeners, or none.
pub(super) fn no_broker_listener(node: &Node) -> Finding {
    let setting = node.settings.get(ADVERTISED).or_else(|| node.settings.get(LISTENERS));
    let opens = setting.is_none_or(|s| s.key() == LISTENERS);
    let what = if opens { "opens" } else { "advertises" };
    let message = format!("{node} is a broker, but {what} no listener for brokers and clients");
    let finding = match setting {
        Some(setting) => {
            let empty = setting.value.as_str().trim().is_empty();
            Finding::at(Code::KL230, setting.place(), message)
                .label(if empty { "lists no listener" } else { "has only controller listeners" })
                .key(setting.key())
        }
        None => Finding::new(Code::KL230, node.anchor, message)
            .label("listeners is not set, and the default, PLAINTEXT, is the controller listener")
            .key(LISTENERS),
    };
    finding
        .help("Kafka refuses to start a broker without a listener for clients and other brokers.")
        .advise(
            "Add one to listeners, as in PLAINTEXT://:9092, and set advertised.listeners to the \
             address where they reach it.",
        )
        .keys([CONTROLLERS, "inter.broker.listener.name", ROLES])
}

/// How to make one of the `offered` listeners that between brokers.
fn choose_inter_broker(node: &Node, inter: &InterBroker<'_>, offered: &[&str]) -> Advice {
    const KEY: &str = "inter.broker.listener.name";
    const WHICH: &str = "an advertised listener that the other brokers can reach";
    let name = spelled(node, KEY);
    match (inter, offered) {
        // Kafka refuses both settings together.
        (InterBroker::ByProtocol(old, _), _) => {
            format!("Replace {} with {name}, and set that to {WHICH}.", old.name).into()
        }
        // Any other protocol needs a login or a trust store too.
        (_, [only]) if node.protocol_of(only) == Some("PLAINTEXT") => {
            SettingAssignments::one(node, KEY, only).advice()
        }
        _ => format!("Set {name} to {WHICH}.").into(),
    }
}

/// KL230: the inter-broker listener is not in `offered`, the listeners for brokers and clients.
pub(super) fn no_inter_broker(node: &Node, inter: &InterBroker<'_>, offered: &[&str]) -> Finding {
    let advertised = node.settings.get(ADVERTISED);
    let verb = if advertised.is_some() { "advertises" } else { "opens" };
    let message = match inter {
        InterBroker::Default => format!(
            "the inter-broker listener defaults to PLAINTEXT, but {node} only {verb} {}",
            join_names(offered)
        ),
        _ => format!(
            "the inter-broker listener of {node} is {}, but it only {verb} {}",
            inter.name(),
            join_names(offered)
        ),
    };

    let (finding, key) = match (inter, advertised.or_else(|| node.settings.get(LISTENERS))) {
        (InterBroker::Named(s, _), _) => (
            Finding::at(Code::KL230, s.place(), message).label("no broker listener has this name"),
            "inter.broker.listener.name",
        ),
        (InterBroker::ByProtocol(s, _), _) => (
            Finding::at(Code::KL230, s.place(), message)
                .label("no broker listener is named after this protocol"),
            "security.inter.broker.protocol",
        ),
        (InterBroker::Default, Some(s)) => {
            (Finding::at(Code::KL230, s.place(), message).label("none of these is named PLAINTEXT"), s.key())
        }
        (InterBroker::Default, None) => (Finding::new(Code::KL230, node.anchor, message), LISTENERS),
    };

    let finding = finding
        .help("Kafka refuses to start if a broker does not advertise its inter-broker listener.")
        .advise(choose_inter_broker(node, inter, offered))
        .key(key);
    let other = if advertised.is_some() { ADVERTISED } else { LISTENERS };
    let finding =
        ["inter.broker.listener.name", other].into_iter().filter(|k| *k != key).fold(finding, Finding::key);
    if matches!(inter, InterBroker::Default) {
        return finding;
    }
    finding.related_if(advertised, "the advertised listeners")
}

/// KL234.
pub(super) fn early_start(node: &Node, name: Slice<'_>) -> Finding {
    let message = format!("early.start.listeners of {node} has {name}, but the node has no such listener");
    Finding::at(Code::KL234, name, message)
        .label("not in listeners")
        .help("Kafka refuses to start. List only names from listeners, in upper case.")
        .keys(["early.start.listeners", LISTENERS])
}

/// KL234.
pub(super) fn control_plane(node: &Node, setting: &Setting) -> Finding {
    let kraft = node.is_kraft();
    let message = if kraft {
        format!("{node} sets control.plane.listener.name, which KRaft mode does not support")
    } else {
        format!(
            "the control plane listener of {node} must be an advertised listener other than the inter-broker listener"
        )
    };
    Finding::at(Code::KL234, setting.place(), message)
        .label(if kraft { "only for ZooKeeper mode" } else { "not a usable listener" })
        .help(if kraft {
            "Kafka refuses to start with this setting. Remove it: in KRaft mode, controller.listener.names takes its place."
        } else {
            "Kafka refuses to start. Add this listener to listeners, advertised.listeners and \
             listener.security.protocol.map, and use a different one as the inter-broker listener."
        })
        .key("control.plane.listener.name")
}

/// KL231.
pub(super) fn both_inter_broker(name: &Setting, protocol: &Setting) -> Finding {
    let message = "inter.broker.listener.name and security.inter.broker.protocol are both set";
    Finding::at(Code::KL231, protocol.place(), message)
        .label("remove this one")
        .related_value(name.place(), "the value of inter.broker.listener.name")
        .help(
            "Kafka refuses to start if both are set. Remove security.inter.broker.protocol: the protocol of the listener is in \
             listener.security.protocol.map.",
        )
        .keys(["security.inter.broker.protocol", "inter.broker.listener.name"])
}

const MAP_FORM: &str = "Kafka refuses to start. Write listener.security.protocol.map as a list of NAME:PROTOCOL, separated by commas, as \
                        in PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT.";

/// KL206.
pub(super) fn protocol_map(setting: &Setting, map: &ProtocolMap<'_>, out: &mut ListenerRefusals) {
    for fault in map.invalid_entries.iter() {
        let value = if fault.is_empty() { setting.value.slice().trim() } else { fault };
        let message = if fault.is_empty() {
            "the protocol map has an empty entry".to_owned()
        } else {
            format!("`{fault}` is not a valid entry of the protocol map: it has no colon")
        };
        let finding =
            Finding::at(Code::KL206, value, message).label("not NAME:PROTOCOL").help(MAP_FORM).key(MAP);
        out.push((VersionSet::all(), finding));
    }
    for (i, mapping) in map.iter().enumerate() {
        let Some(protocol) = mapping.protocol.known_str() else { continue };
        let raw =
            |e: Slice<'_>| e.rsplit_once(b':').map_or(String::new(), |(n, _)| n.trim().as_str().to_owned());
        // If a name is repeated, the last entry counts.
        let mut later = map.iter().skip(i + 1);
        if later.any(|m| m.name == mapping.name && raw(m.entry) == raw(mapping.entry)) {
            continue;
        }
        if !PROTOCOLS.iter().any(|p| p.eq_ignore_ascii_case(protocol)) {
            let value = if mapping.protocol.is_empty() { mapping.entry } else { mapping.protocol };
            let finding = Finding::at(Code::KL206, value, format!("`{protocol}` is not a security protocol"))
                .label(format!("for listener {}", mapping.name))
                .help("Kafka refuses to start. Use PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.")
                .key(MAP);
            out.push((VersionSet::all(), finding));
        }
        // `ListenerName.normalised` refuses it from 3.6 on.
        if mapping.name.is_empty() {
            let finding = Finding::at(Code::KL206, mapping.entry, "an entry of the protocol map has no name")
                .label("not NAME:PROTOCOL")
                .help(MAP_FORM)
                .key(MAP);
            out.push((VersionSet::since((3, 6, 0)), finding));
        }
        // Names that differ only in letter case: 4.1 and later stop, earlier releases accept them.
        let twin = map.iter().take(i).find(|m| m.name == mapping.name && raw(m.entry) != raw(mapping.entry));
        if let Some(twin) = twin {
            let message = format!("listener {} is mapped twice, in different letter case", mapping.name);
            let finding = Finding::at(Code::KL206, mapping.entry, message)
                .label("the same name")
                .related_value(twin.entry, "the first entry")
                .help("Kafka 4.1 and later refuse to start. Keep one entry for each listener.")
                .key(MAP);
            out.push((VersionSet::since((4, 1, 0)), finding));
        }
    }
}
