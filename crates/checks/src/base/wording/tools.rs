//! Where a node has Kafka's tools, and which of its listeners they can use.
//!
//! Sources: the build files of the images; apache/kafka `bin/kafka-run-class.sh`.

use super::config_form::ConfigForm;
use crate::base::changes::view::NodePair;
use crate::base::finding::task::{CommandLocation, ToolRun};
use crate::base::lookups::inherited_ports::{VARIABLES, opener};
use crate::base::prelude::*;
use kraftlint_model::Operator;

const HEAP: &str = "KAFKA_HEAP_OPTS";

impl KafkaTools {
    /// The tools of `node`. It must be a broker, or they have no listener to ask.
    pub(crate) fn of(cx: &Context<'_>, node: &Node) -> KafkaTools {
        KafkaTools::in_revision(cx.model, node)
    }

    /// The tools of the first broker of a cluster, or else those of `node`.
    pub(crate) fn of_cluster(cx: &OneCluster<'_>, node: &Node) -> KafkaTools {
        KafkaTools::of(cx, cx.members().find(|member| member.is_broker()).unwrap_or(node))
    }

    /// The tools of a node of any revision.
    pub(crate) fn in_revision(model: &Model, node: &Node) -> KafkaTools {
        KafkaTools::with_listener(model, node, best_listener(node, |_| true))
    }

    /// The tools of a later node, with a listener that answers whether or not the node has been updated yet.
    /// Returns `None` if the change leaves no such listener.
    pub(super) fn in_both_revisions(
        before: &Model,
        model: &Model,
        NodePair { old, new }: NodePair<'_>,
    ) -> Option<KafkaTools> {
        let endpoint = |model: &Model, node: &Node, one: &AdvertisedListener<'_>| {
            (
                one.opened_listener.name.to_owned(),
                address_of(model, node, one),
                node.protocol_of(one.opened_listener.name),
            )
        };
        let earlier = Vec::from_iter(old.advertised_listeners().iter().map(|one| endpoint(before, old, one)));
        let is_kept = |one: &AdvertisedListener<'_>| {
            is_reachable_inside(new, one) && earlier.contains(&endpoint(model, new, one))
        };
        if let Some(listener) = best_listener(new, is_kept) {
            return Some(KafkaTools::with_listener(model, new, Some(listener)));
        }

        // One of the revisions may only have the default listener, or unknown ones.
        let (was, is) = (KafkaTools::in_revision(before, old), KafkaTools::in_revision(model, new));
        (was.address == is.address && was.protocol == is.protocol).then_some(is)
    }

    fn with_listener(model: &Model, node: &Node, listener: Option<AdvertisedListener<'_>>) -> KafkaTools {
        let form = ConfigForm::in_revision(model, node);
        let mut tools = KafkaTools {
            shell: shell(model, node),
            folder: folder(model, form, node).to_owned(),
            suffix: suffix(form, node),
            cleared: cleared(model, node),
            address: "HOST:PORT".to_owned(),
            protocol: None,
            operator: node.operator_member.as_ref().map(|member| member.operator),
        };

        if let Some(listener) = listener {
            tools.address = address_of(model, node, &listener);
            tools.protocol = node.protocol_of(listener.opened_listener.name);
        } else if node.is_complete() && node.lookup("listeners").is_unset() {
            "localhost:9092".clone_into(&mut tools.address);
            tools.protocol = node.protocol_of("PLAINTEXT");
        }
        tools
    }

    /// The advice to do `task` with them.
    pub(crate) fn run(&self, task: AdminTask) -> Advice {
        self.run_after("", task)
    }

    /// The same as the end of a sentence that starts with `lead`: `For each topic,`.
    pub(crate) fn run_after(&self, lead: &'static str, task: AdminTask) -> Advice {
        Advice::Run(Box::new(ToolRun { tools: self.clone(), lead, task }))
    }

    /// `/opt/kafka/bin/kafka-topics.sh` for `topics`.
    pub(crate) fn program(&self, tool: &str) -> String {
        format!("{}kafka-{tool}{}", self.folder, self.suffix)
    }
}

fn shell(model: &Model, node: &Node) -> CommandLocation {
    if node.image.facts.is_native {
        CommandLocation::Beside(node.to_string())
    } else if model.is_pod(node) {
        CommandLocation::Pod
    } else if node.process.is_some() {
        CommandLocation::Container(node.to_string())
    } else {
        CommandLocation::Host
    }
}

fn folder<'m>(model: &'m Model, form: ConfigForm, node: &'m Node) -> &'m str {
    if form == ConfigForm::Strimzi {
        return "/opt/kafka/bin/";
    }
    if let Some(folder) = node.image.facts.tools.folder {
        return folder;
    }
    if let Some(folder) = node.host.as_ref().and_then(|host| model.hosts.tool_folders.get(&host.folder)) {
        return folder;
    }

    match start_script(node) {
        Some((folder, _)) if folder.starts_with('/') && !folder.contains([HOLE, ' ']) => folder,
        _ => "",
    }
}

fn suffix(form: ConfigForm, node: &Node) -> &'static str {
    let is_confluents = matches!(form, ConfigForm::CpAnsible | ConfigForm::ConfluentOperator)
        || matches!(start_script(node), Some((_, "")));
    if is_confluents { "" } else { node.image.facts.tools.suffix }
}

/// The folder and the suffix of the script that starts Kafka. The tools have the same.
fn start_script(node: &Node) -> Option<(&str, &str)> {
    node.starts.first()?.program.as_str().rsplit_once("kafka-server-start")
}

/// A shell in a container has Kafka's variables. One on a host does not.
fn cleared(model: &Model, node: &Node) -> Vec<&'static str> {
    let Some(process) = model.process_of(node) else { return Vec::new() };
    let value = |name: &str| {
        let value = process.variable(name).and_then(|variable| variable.value.as_ref());
        value.map_or("", Text::as_str)
    };

    let mut names = Vec::from(VARIABLES);
    names.retain(|name| opener(name, value(name)).is_some());

    // The limit may have no room for a second heap of that size. Strimzi makes the variable of `jvmOptions`.
    let shares_heap = match ConfigForm::in_revision(model, node) {
        ConfigForm::Strimzi => process.memory.is_some() || node.variable(HEAP).is_some(),
        _ => process.memory.is_some() && !value(HEAP).is_empty(),
    };
    if shares_heap && !names.contains(&HEAP) {
        names.push(HEAP);
    }
    names
}

/// What a listener asks of a tool, the least first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Access {
    Open,
    NeedsSettings,
    /// It has no login, and an authorizer may refuse anonymous users.
    Anonymous,
}

fn best_listener(
    node: &Node,
    is_allowed: impl Fn(&AdvertisedListener<'_>) -> bool,
) -> Option<AdvertisedListener<'_>> {
    let mut listeners = node.advertised_listeners();
    listeners.retain(is_allowed);
    let inter_broker = node.inter_broker();
    let inter_broker = inter_broker.as_ref().map(kraftlint_model::InterBroker::name);

    match node.operator_member.as_ref().map(|member| member.operator) {
        // Only Strimzi's own components have a certificate for that listener.
        Some(Operator::Strimzi) => listeners.retain(|one| Some(one.opened_listener.name) != inter_broker),
        // What the others ask for depends on defaults that are not public.
        Some(Operator::Confluent) => listeners.retain(|one| one.opened_listener.name == "INTERNAL"),
        None => {}
    }

    listeners.into_iter().min_by_key(|one| {
        let is_inter_broker = Some(one.opened_listener.name) == inter_broker;
        (!is_reachable_inside(node, one), access(node, one.opened_listener.name), is_inter_broker)
    })
}

/// A tool goes on to the address that each broker advertises. In a container, one for the outside leads
/// nowhere.
fn is_reachable_inside(node: &Node, one: &AdvertisedListener<'_>) -> bool {
    let inter_broker = node.inter_broker();
    let inter_broker = inter_broker.as_ref().map(kraftlint_model::InterBroker::name);
    if Some(one.opened_listener.name) == inter_broker {
        return true;
    }

    let inner = node
        .advertised_listeners()
        .into_iter()
        .find(|other| Some(other.opened_listener.name) == inter_broker);
    let inner_host = inner.and_then(|inner| inner.listener.host());
    let is_for_docker_host = |host: &str| address::is_loopback(host) || host.ends_with(".docker.internal");
    let host = one.listener.host();

    one.listener.port() == one.opened_listener.port()
        && (host == inner_host
            || host.is_some_and(|host| !is_for_docker_host(host))
            || node.process.is_none())
}

/// Can a tool use this listener without client settings?
pub(super) fn is_open(node: &Node, listener: &str) -> bool {
    access(node, listener) == Access::Open
}

fn access(node: &Node, listener: &str) -> Access {
    if node.protocol_of(listener) != Some("PLAINTEXT") {
        return Access::NeedsSettings;
    }

    let value = |key: &str| node.settings.get(key).map_or("", |setting| setting.value.as_str().trim());
    let lets_everyone_in = value("authorizer.class.name").is_empty()
        || value("allow.everyone.if.no.acl.found").eq_ignore_ascii_case("true")
        || value("super.users").split(';').any(|user| user.trim() == "User:ANONYMOUS");
    if lets_everyone_in { Access::Open } else { Access::Anonymous }
}

fn address_of(model: &Model, node: &Node, one: &AdvertisedListener<'_>) -> String {
    if let Some(service) = strimzis_service(model, node, &one.opened_listener) {
        return service;
    }

    let is_any = |host: &str| host.is_empty() || address::is_wildcard(host);
    if let (Some(host), Some(port)) = (one.listener.host(), one.listener.port())
        && !is_any(host)
        && !is_made_up(model, node, host)
    {
        return if host.contains(':') { format!("[{host}]:{port}") } else { format!("{host}:{port}") };
    }

    // A certificate is rarely valid for localhost.
    let is_unencrypted =
        matches!(node.protocol_of(one.opened_listener.name), Some("PLAINTEXT" | "SASL_PLAINTEXT"));
    let host =
        if is_unencrypted && one.opened_listener.host().is_some_and(is_any) { "localhost" } else { "HOST" };
    match one.opened_listener.port() {
        Some(port) => format!("{host}:{port}"),
        None => format!("{host}:PORT"),
    }
}

/// The names of Strimzi's pods depend on ids that may be unknown, but its certificates also name this
/// Service.
fn strimzis_service(model: &Model, node: &Node, opened: &Listener<'_>) -> Option<String> {
    let cluster = model.strimzi_cluster(node)?;
    let listener = cluster.listeners.as_ref()?.iter().find(|one| Some(one.number) == opened.port())?;
    let name = cluster.name.known_str()?;
    if !listener.is_internal() || is_made_up(model, node, name) {
        return None;
    }
    Some(format!("{name}-kafka-bootstrap:{}", listener.number))
}

/// If the files do not name the release or the namespace, the names of pods have Helm's defaults in
/// their place.
pub(super) fn is_made_up(model: &Model, node: &Node, host: &str) -> bool {
    model.is_pod(node) && (host.contains("release-name") || host.contains(".default.svc"))
}
