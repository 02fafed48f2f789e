//! KL603: a variable that the image's entrypoint requires.

use super::node_settings::{has, is_blank};
use super::whole_node;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::listener_plan::{ListenerPlan, own_voter_port};
use crate::base::prelude::*;
use kraftlint_knowledge::image::required_variables::{RequiredVariable, RequiredWhen};
use kraftlint_model::ImageEntrypoint;

/// What Confluent's images need in KRaft mode.
const KRAFT: &str = "KAFKA_PROCESS_ROLES, KAFKA_NODE_ID, KAFKA_CONTROLLER_QUORUM_VOTERS, KAFKA_CONTROLLER_LISTENER_NAMES, \
                     KAFKA_LISTENERS and CLUSTER_ID";

const DERIVED: &str = "Without KAFKA_LISTENERS, images from 8.1 on derive an invalid value from KAFKA_ADVERTISED_LISTENERS, \
     and Kafka fails to start.";

type Why = Option<(Span, &'static str)>;

struct Missing<'d> {
    demands: Vec<&'d RequiredVariable>,
    why: Why,
    versions: VersionSet,
}

pub(crate) fn check(cx: &OneNode<'_>, out: &mut Sink) {
    let node = cx.node;
    out.extend(program_logs(cx, node));
    let Some(entry) = node.entrypoint.as_deref() else { return };
    if !entry.is_unmodified || !entry.has_all_variables {
        return;
    }
    let bitnami = node.image.family() == Family::Bitnami;
    // Its scripts skip all checks when a server.properties is mounted.
    if bitnami && entry.mounted_config.is_some() {
        return;
    }
    if bitnami && cx.process_of(node).and_then(|s| s.image.as_ref()).is_some_and(is_first_revision) {
        return;
    }
    // Variables that are required for the same reason share one finding.
    let mut told: Vec<Missing<'_>> = Vec::new();
    for demand in node.image.facts.required_variables() {
        let versions = demand.versions();
        if !node.versions.intersects(versions) || is_given(node, entry, demand) {
            continue;
        }
        let Some(why) = applies(node, demand.when) else { continue };
        match told.iter_mut().find(|m| m.why.is_some() && m.why == why && m.versions == versions) {
            Some(missing) => missing.demands.push(demand),
            None => told.push(Missing { demands: vec![demand], why, versions }),
        }
    }
    for missing in &told {
        let found = refusal(node, missing.versions, RefusedBy::Image, finding(cx, missing));
        out.extend(found);
    }
}

/// The first revisions of 3.5.1 still had defaults for all variables (bitnami/containers#43120).
fn is_first_revision(image: &Text) -> bool {
    let revision = image.as_str().split_once(":3.5.1-debian-11-r").map(|(_, revision)| revision);
    revision.is_some_and(|r| r.len() == 1 && r < "7")
}

/// Strimzi's image leaves the folder for the logs of the program at `/opt/kafka/logs`, where its user may not write
/// (strimzi-kafka-operator `docker-images`, apache/kafka `bin/kafka-run-class.sh`).
fn program_logs(cx: &OneNode<'_>, node: &Node) -> Option<Finding> {
    let process = cx.process_of(node).filter(|s| s.build.is_none() && s.user.is_none())?;
    let image = process.image.as_ref()?;
    if node.image.family() != Family::FileOnly || !image.as_str().contains("strimzi/kafka") {
        return None;
    }
    let sets = |text: &str| contains_any(text, &["LOG_DIR", "KAFKA_GC_LOG_OPTS", "EXTRA_ARGS"]);

    let is_set = process.variable_names().any(sets)
        || process.actions().operands().map(Text::as_str).any(sets)
        || process.environment_gap.is_some()
        || process.mounts.iter().any(|m| m.target.as_str().starts_with("/opt/kafka"));
    if is_set {
        return None;
    }
    let message = format!("{node} cannot write its own log files, because LOG_DIR is not set");
    let finding = Finding::at(Code::KL603, image.slice(), message)
        .label("the image's user cannot write to /opt/kafka/logs")
        .help(
            "Set LOG_DIR to /tmp/logs. Otherwise, Java exits with \"Invalid -Xlog option\" before Kafka \
             starts.",
        )
        .effect(Effect::RefusesStart, Some(RefusedBy::Broker))
        .severity(Severity::Warning)
        .key("LOG_DIR");
    Some(finding)
}

fn is_given(node: &Node, entry: &ImageEntrypoint, demand: &RequiredVariable) -> bool {
    let given = |name: &str| match node.variable(name) {
        // Confluent's newer tool only checks that the variable exists. For apache/kafka, this is not certain.
        Some((_, value)) => {
            !is_blank(value)
                || node.image.family() != Family::Bitnami
                    && node.versions.intersects(VersionSet::since((4, 1, 0)))
        }
        None => false,
    };
    let from_file = |name: &str| {
        entry.unused_variables.iter().any(|v| v.name.as_str().strip_suffix("_FILE") == Some(name))
    };
    std::iter::once(&demand.variable).chain(demand.alternatives).any(|name| given(name) || from_file(name))
}

/// Where the condition is met, and why the variable is required.
fn applies(node: &Node, when: RequiredWhen) -> Option<Why> {
    let roles = || node.settings.get("process.roles").filter(|s| !is_blank(&s.value));
    let advertised = || node.variable("KAFKA_ADVERTISED_LISTENERS");
    match when {
        RequiredWhen::Always => Some(None),
        RequiredWhen::Roles => roles().map(|s| Some((s.value.span(), "KRaft mode is selected here"))),
        RequiredWhen::Controller => {
            let roles = roles().filter(|s| s.value.as_str().contains("controller"))?;
            Some(Some((roles.value.span(), "this node is a controller")))
        }
        RequiredWhen::NotController => {
            let roles = roles()?.value.known_str().filter(|r| *r != "controller")?;
            (roles.contains("broker") || has(node, "listeners")).then_some(None)
        }
        RequiredWhen::Ssl => {
            let (_, value) = advertised().filter(|(_, v)| v.as_str().contains("SSL://"))?;
            Some(Some((value.span(), "an SSL listener is advertised here")))
        }
        RequiredWhen::SslClients => {
            let (_, value) = advertised().filter(|(_, v)| v.as_str().contains("SSL://"))?;
            let (_, auth) = node.variable("KAFKA_SSL_CLIENT_AUTH")?;
            let asks = auth.as_str().contains("required") || auth.as_str().contains("requested");
            asks.then_some(Some((value.span(), "an SSL listener is advertised here")))
        }
        RequiredWhen::ControllerSsl => {
            let (_, map) = node.variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP")?;
            let is_secured = contains_any(map.as_str(), &["CONTROLLER:SSL", "CONTROLLER:SASL_SSL"]);
            let is_told = advertised().is_some_and(|(_, v)| v.as_str().contains("SSL://"));
            (is_secured && !is_told && roles().is_some())
                .then_some(Some((map.span(), "the CONTROLLER listener uses TLS")))
        }
        RequiredWhen::Sasl => {
            let (_, value) = advertised()?;
            // The script's pattern: SASL_, and :// anywhere after it.
            let sasl = value.as_str().split_once("SASL_").is_some_and(|(_, rest)| rest.contains("://"));
            sasl.then_some(Some((value.span(), "a SASL listener is advertised here")))
        }
    }
}

fn finding(cx: &OneNode<'_>, missing: &Missing<'_>) -> Finding {
    let node = cx.node;
    let names: Vec<&str> = missing.demands.iter().map(|d| d.variable).collect();
    let image = node.image.facts.title;
    let listed = join_names(&names);
    let label = match names.len() {
        1 => format!("{listed} is not set"),
        n => format!("{n} variables are not set"),
    };

    let zookeeper = |demand: &RequiredVariable| {
        let is_lost =
            demand.key == "process.roles" && demand.alternatives.iter().all(|o| !o.contains("ZOOKEEPER"));
        if is_lost { node.settings.get("zookeeper.connect") } else { None }
    };
    let mut finding = match missing.demands.iter().find_map(|demand| zookeeper(demand)) {
        Some(connect) => {
            let message = format!("{node} is set up for ZooKeeper, which Kafka 4 no longer supports");
            Finding::new(Code::KL603, node.anchor, message)
                .label(format!("sets {}, but not {listed}", connect.name))
                .related_if(cx.image_of(node).map(Text::slice), "this image contains Kafka 4")
        }
        None => {
            let message = format!("{node} is missing {listed}, which {image} needs to start");
            Finding::new(Code::KL603, node.anchor, message).label(label)
        }
    };
    for demand in &missing.demands {
        let help = match zookeeper(demand) {
            Some(_) => no_zookeeper(node.image.family()).into(),
            _ if demand.key == "process.roles" && has_no_mode(node) => choose_mode(cx),
            _ if demand.variable == "KAFKA_LISTENERS" => match listeners(cx) {
                Some(all) => {
                    finding = finding.fix_if(all.fix(cx));
                    Advice::from(DERIVED).then(all.advice())
                }
                None => format!(
                    "{DERIVED} Set KAFKA_LISTENERS to the advertised listeners and the controller listener, without hosts."
                ).into(),
            },
            _ => help(demand).into(),
        };
        finding = finding.help(help).key(demand.key);
        if let Some((given, _)) = node.variable(demand.variable) {
            finding = finding.related(given.span(), "set, but empty");
        }
    }
    if let Some((span, what)) = missing.why {
        finding = finding.related(span, what);
    }
    finding
}

/// Confluent's image without any setting of KRaft mode, where the roles alone would not be enough.
fn has_no_mode(node: &Node) -> bool {
    matches!(node.image.family(), Family::Confluent | Family::ConfluentServer)
        && ["node.id", "controller.quorum.voters", "controller.listener.names"]
            .iter()
            .all(|key| !has(node, key))
}

/// A listener for each advertised one, and that of the controller.
fn listeners<'m>(cx: &OneNode<'m>) -> Option<SettingAssignments<'m>> {
    let node = cx.node;
    let mut plan = ListenerPlan::of(cx, node)?;
    if node.is_controller() {
        let name = node.controller_names()?.1.iter().next()?.known_str()?;
        let wanted = own_voter_port(cx, node);
        let port = plan.open_controller(name, wanted);
        if wanted.is_some_and(|wanted| wanted != port) {
            return None;
        }
    }

    let mut all = SettingAssignments::of(node);
    plan.assign(&mut all);
    Some(all)
}

fn choose_mode(cx: &OneNode<'_>) -> Advice {
    let node = cx.node;
    let why = match node.versions.is_subset_of(VersionSet::before((4, 0, 0))) {
        true => {
            "The image's start script exits unless it gets either the KRaft settings or \
             KAFKA_ZOOKEEPER_CONNECT."
        }
        false => "The image has no default configuration, so its start script exits.",
    };
    let advice = match whole_node::settings(cx, node) {
        Some(all) => {
            let id = if node.variable("CLUSTER_ID").is_none() {
                " set CLUSTER_ID to the output of `kafka-storage random-uuid`, and"
            } else {
                ""
            };
            all.advice_after(format!("To run {node} as a single node,{id}"))
        }
        None => format!("Set {KRAFT}.").into(),
    };
    Advice::from(why).then(advice)
}

/// For a ZooKeeper-mode broker on an image that only has KRaft mode.
fn no_zookeeper(family: Family) -> String {
    let older = if family == Family::Bitnami { "bitnamilegacy/kafka:3.9.0" } else { "the tag 7.9.0" };
    format!(
        "The container exits on startup. To keep ZooKeeper, use an image with Kafka 3.9, such as {older}. \
         To use Kafka 4, switch to KRaft mode. If the broker has data, read `kraftlint explain KL603` \
         before switching: without a migration, it loses all topics."
    )
}

fn help(demand: &RequiredVariable) -> &'static str {
    match demand.when {
        _ if demand.variable == "KAFKA_CFG_PROCESS_ROLES" => {
            "Set KAFKA_CFG_PROCESS_ROLES to the node's roles, such as controller,broker. Also set \
             KAFKA_CFG_NODE_ID, KAFKA_CFG_CONTROLLER_QUORUM_VOTERS, KAFKA_CFG_CONTROLLER_LISTENER_NAMES \
             and KAFKA_CFG_LISTENERS."
        }
        _ if demand.variable.ends_with("_NODE_ID") => {
            "Set the variable to this node's id; for a controller, use its id from the voter list. A node \
             that has data must keep the id that is in its meta.properties."
        }
        _ if demand.variable.ends_with("_CONTROLLER_QUORUM_VOTERS") => {
            "Set the variable to the id, host and controller port of each controller, such as 1@kafka:9093."
        }
        RequiredWhen::Ssl | RequiredWhen::SslClients => {
            "Set each missing variable to the name of a file in /etc/kafka/secrets. The image's start \
             script requires these variables when KAFKA_ADVERTISED_LISTENERS contains SSL://, even if you \
             set Kafka's ssl.* settings yourself."
        }
        RequiredWhen::ControllerSsl => {
            "Set each missing variable to the name of a file in /etc/kafka/secrets. The image's start \
             script requires these variables when the CONTROLLER listener uses TLS, even if you set \
             Kafka's ssl.* settings yourself."
        }
        RequiredWhen::Sasl => {
            "Set KAFKA_OPTS to -Djava.security.auth.login.config=<file>. If the credentials are \
             configured elsewhere, any harmless option will do, such as -Djava.awt.headless=true. The \
             image's start script requires KAFKA_OPTS when KAFKA_ADVERTISED_LISTENERS contains SASL_."
        }
        _ => {
            "Set the variable. The image's start script checks for it before starting Kafka, and exits if \
             it is missing."
        }
    }
}
