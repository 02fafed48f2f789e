//! The words of KL216, and which of the two listeners should move.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::key_spelling::spelled;
use crate::base::advice::new_lines::removal;
use crate::base::prelude::*;
use kraftlint_model::InterBroker;

const INTER_BROKER_NAME: &str = "inter.broker.listener.name";
const CONTROLLER_NAMES: &str = "controller.listener.names";
const ROLES: &str = "process.roles";

/// For a broker, which may be a controller, too.
pub(super) fn on_broker(
    cx: &OneCluster<'_>,
    node: &Node,
    inter_broker: &InterBroker<'_>,
    name: Slice<'_>,
) -> Finding {
    let message = format!("{node} uses {name} as both its controller listener and its inter-broker listener");

    let finding = match inter_broker {
        InterBroker::Named(setting, _) => {
            at_setting(setting, name, message).label("the inter-broker listener")
        }
        InterBroker::ByProtocol(setting, _) => {
            at_setting(setting, name, message).label(format!("makes {name} the inter-broker listener"))
        }
        InterBroker::Default => Finding::at(Code::KL216, name, message)
            .label("PLAINTEXT is also the default inter-broker listener")
            .keys([CONTROLLER_NAMES, INTER_BROKER_NAME, ROLES]),
    };

    let why = "Kafka refuses to start unless these are two different listeners.";
    let fix = match (inter_broker, listeners_for_brokers(cx, node).as_slice()) {
        (InterBroker::ByProtocol(..), _) => None,
        (InterBroker::Named(setting, _), [only]) => {
            let edit = setting.value.edit_at_source(setting.value.slice().trim().bounds(), only);
            Fix::of(format!("make {only} the inter-broker listener"), edit)
        }
        (InterBroker::Default, [only]) => SettingAssignments::one(node, INTER_BROKER_NAME, only).fix(cx),
        _ => None,
    };
    finding.help(why).advise(advice(cx, node, inter_broker)).fix_if(fix)
}

/// For a node that is only a controller.
pub(super) fn on_controller(cx: &Context<'_>, node: &Node, setting: &Setting, name: Slice<'_>) -> Finding {
    let message =
        format!("{node} is a controller-only node, but sets {INTER_BROKER_NAME} to its controller listener");
    let finding = at_setting(setting, name, message)
        .label("not allowed on a controller")
        .help("From Kafka 4.0 on, a controller-only node refuses to start with this setting.")
        .advise("Remove the setting. If a tool generates it for all nodes, rename the inter-broker listener in that tool.");

    // If its listeners only suggest the role, the node may need the setting after all.
    let fix = if node.is_controller() { removal(cx, node, setting) } else { None };
    finding.fix_if(fix)
}

fn at_setting(setting: &Setting, controller_name: Slice<'_>, message: String) -> Finding {
    Finding::at(Code::KL216, setting.place(), message)
        .related_value(controller_name, "the controller listener")
        .keys([setting.key(), CONTROLLER_NAMES, ROLES])
}

/// Either the controllers or the brokers have to move to another listener.
fn advice(cx: &OneCluster<'_>, node: &Node, inter_broker: &InterBroker<'_>) -> Advice {
    // A node that is only a broker opens no listener for controllers, so this one is meant for brokers.
    let is_opened = node.controller_listeners().is_some_and(|listeners| !listeners.is_empty());
    if is_opened && node.is_broker() && !node.is_controller() && node.advertised_listeners().is_empty() {
        let key = spelled(node, CONTROLLER_NAMES);
        return format!(
            "Set {key} to the name of the listener that the controllers use. It must differ from the \
             inter-broker listener."
        )
        .into();
    }

    if node.broker_listeners().is_some_and(|listeners| listeners.is_empty()) {
        let listeners = spelled(node, "listeners");
        return format!(
            "The node needs two entries in {listeners}: a controller listener on the port in the voter \
             list, and a broker listener. List only the first in {}, and make the second the inter-broker \
             listener.",
            spelled(node, CONTROLLER_NAMES)
        )
        .into();
    }

    move_brokers(cx, node, inter_broker)
}

fn move_brokers(cx: &OneCluster<'_>, node: &Node, inter_broker: &InterBroker<'_>) -> Advice {
    let candidates = listeners_for_brokers(cx, node);
    let choice = if candidates.is_empty() {
        "another listener, on which the brokers can reach each other".to_owned()
    } else {
        candidates.join(" or ")
    };
    let key = spelled(node, INTER_BROKER_NAME);

    match (inter_broker, candidates.as_slice()) {
        // Kafka refuses both settings together.
        (InterBroker::ByProtocol(setting, _), _) => {
            format!("Remove {}, and set {key} to {choice}.", setting.name).into()
        }
        // The finding points at a variable, where a whole setting does not fit.
        (InterBroker::Named(setting, _), _) if is_filled_in(cx, setting) => {
            format!("Change the value to {choice}.").into()
        }
        (_, [only]) => SettingAssignments::one(node, INTER_BROKER_NAME, only).advice(),
        _ => format!("Set {key} to {choice}.").into(),
    }
}

/// Is its value written in another file than its name, such as an env file or an inventory?
fn is_filled_in(cx: &Context<'_>, setting: &Setting) -> bool {
    cx.sources.origin(setting.place().span()).file != cx.sources.origin(setting.name.span()).file
}

/// The advertised listeners that other brokers can use without further settings.
fn listeners_for_brokers<'n>(cx: &OneCluster<'_>, node: &'n Node) -> Vec<&'n str> {
    let can_log_in = node.settings.get("sasl.mechanism.inter.broker.protocol").is_some();

    let (mut names, mut local) = (Vec::new(), Vec::new());
    for AdvertisedListener { listener, opened_listener: opened, .. } in node.advertised_listeners() {
        let protocol = node.protocol_of(listener.name).unwrap_or(listener.name);
        let needs_login = matches!(protocol, "SASL_PLAINTEXT" | "SASL_SSL");
        if listener.name.has_hole() || needs_login && !can_log_in {
            continue;
        }
        if !listener.host().is_some_and(address::is_loopback) {
            names.push(listener.name);
        } else if listener.port() == opened.port() {
            local.push(listener.name);
        }
    }
    if names.is_empty() && is_only_broker(cx, node) { local } else { names }
}

/// Such a broker only has to reach itself.
fn is_only_broker(cx: &OneCluster<'_>, node: &Node) -> bool {
    cx.cluster.is_complete
        && cx.model.instance_count(node) == Some(1)
        && cx.members().all(|other| other == node || !other.is_broker())
}
