//! KL828: a topic that a program uses, but that nothing creates.

use crate::base::lookups::cluster_programs::beside;
use crate::base::prelude::*;
use crate::base::wording::command::argument;

const AUTOMATIC: &str = "auto.create.topics.enable";

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let mut brokers = cx.members().filter(|node| node.is_broker()).peekable();
    let Some(first) = brokers.peek().copied() else { return };
    let is_off = |lookup: SettingLookup<'_>| match lookup {
        SettingLookup::Set(setting) => {
            setting.value.known_str().is_some_and(|v| v.trim().eq_ignore_ascii_case("false"))
        }
        _ => false,
    };
    if !brokers.all(|node| is_off(node.lookup(AUTOMATIC))) || cx.is_in_doubt(DoubtAspect::Topics, None) {
        return;
    }
    if cx.cluster.topics.is_empty()
        && !cx.model.topics.iter().any(|topic| cx.concerns(topic.span.file, first))
    {
        out.extend(of_connectors(cx, first));
        out.extend(of_tool(cx, first));
    }
    let own = cx.topics();
    let created: HashSet<&str> = own.map(|topic| topic.name.as_str()).collect();
    let used = cx.clients();
    let used = used.filter_map(|client| Some((client, cx.model.process(client.process?)?)));
    // A program that is known creates its own topics.
    let used = used.filter(|(client, _)| !cx.model.neighbours.iter().any(|n| n.process == client.process));
    for (client, process) in used {
        let deployment = cx.model.deployment_of(client.process);
        let mut named: Vec<(&Variable, Slice<'_>)> = process.environment.iter().flat_map(topics).collect();
        named.retain(|(variable, _)| {
            !deployment.is_some_and(|deployment| deployment.is_from_shared_env_file(variable))
        });
        // Programs may also create their topics themselves; those that the commands create show that this one does not.
        if !named.iter().any(|(_, topic)| created.contains(topic.as_str())) {
            continue;
        }
        let Some((variable, topic)) = named.iter().find(|(_, topic)| !created.contains(topic.as_str()))
        else {
            continue;
        };
        let message = format!("{} uses the topic {topic}, which nothing creates", mention(&client.name));
        let finding = Finding::at(Code::KL828, *topic, message)
            .label("no command creates it")
            .help(format!(
                "Brokers with {AUTOMATIC}=false do not create it either, so the client fails with \
                 UNKNOWN_TOPIC_OR_PARTITION. Add it to the commands that create the other topics."
            ))
            .key(variable.name.as_str())
            .related_if(first.settings.get(AUTOMATIC), "topics are not created automatically")
            .related_if(
                cx.cluster.topics.iter().find_map(|i| cx.model.topics.get(*i)).map(|other| other.span),
                "creates other topics",
            );
        out.push(finding);
    }
}

/// Source connectors that do not create their topics (KIP-158), where nothing else creates any.
fn of_connectors(cx: &OneCluster<'_>, broker: &Node) -> Vec<Finding> {
    let workers = beside(cx).filter(|worker| worker.process.is_some());
    let connectors = workers.flat_map(|w| cx.model.connectors.iter().filter(move |c| c.worker == w.process));
    let without = connectors.filter(|c| c.is_source() && c.settings.lacks_key_with_prefix("topic.creation."));
    let Some(setting) = broker.settings.get(AUTOMATIC) else {
        return Vec::new();
    };
    let finding = |connector: &Connector| {
        Finding::at(Code::KL828, connector.class.slice(), "nothing creates the topics of this connector")
            .label("has no topic.creation settings")
            .related_value(setting.place(), "topics are not created automatically")
            .help(
                "The connector looks healthy, but only logs UNKNOWN_TOPIC_OR_PARTITION. Set topic.creation.default.partitions and \
                 topic.creation.default.replication.factor in it; -1 takes the brokers' default.",
            )
            .key("connector.class")
    };
    without.map(finding).collect()
}

/// A console producer or consumer in a container, where no command creates any topic, and no program could.
fn of_tool(cx: &OneCluster<'_>, broker: &Node) -> Option<Finding> {
    let tools = cx.cluster.tools.iter().filter_map(|i| cx.model.tools.get(*i));
    let mut used = tools.filter_map(|tool| Some((tool, tool.process()?, tool.call.topic.as_ref()?)));
    let (tool, at, topic) =
        used.find(|(.., topic)| topic.known_str().is_some_and(|name| !name.starts_with('_')))?;
    let mut clients = cx.clients();
    if clients.any(|client| client.process != Some(at)) {
        return None;
    }
    let create = format!("--create --topic {}", argument(topic.as_str(), "TOPIC"));
    let message = format!("{} uses the topic {topic}, which nothing creates", cx.model.runner_name(tool));
    let finding = Finding::at(Code::KL828, topic.slice(), message)
        .label("no command creates it")
        .related_value(broker.settings.get(AUTOMATIC)?.place(), "topics are not created automatically")
        .help(format!("Brokers with {AUTOMATIC}=false do not create it either."))
        .advise(KafkaTools::of(cx, broker).run_after("First", AdminTask::command("topics", create)))
        .key("--topic")
        .topic(topic);
    Some(finding)
}

/// The topics that a variable names.
fn topics(variable: &Variable) -> impl Iterator<Item = (&Variable, Slice<'_>)> {
    const OTHER: [&str; 24] = [
        "REPLICA",
        "PARTITION",
        "FACTOR",
        "RETENTION",
        "PREFIX",
        "SUFFIX",
        "PATTERN",
        "CREATE",
        "CONFIG",
        "COUNT",
        "SIZE",
        "ENABLE",
        "POLICY",
        "STRATEGY",
        "TYPE",
        "SEPARATOR",
        "DELIMITER",
        // Topics of other systems.
        "MQTT",
        "SNS",
        "PUBSUB",
        "NTFY",
        "FCM",
        "RABBIT",
        "PULSAR",
    ];
    let name = variable.name.as_str().to_ascii_uppercase();
    let counts = name.contains("TOPIC") && !contains_any(&name, &OTHER);
    let value = if counts { variable.value.as_ref() } else { None };

    let names = value.into_iter().flat_map(|value| value.slice().split(b','));
    let names = names.map(|name| name.trim()).filter(|name| {
        let is_name =
            |name: &str| name.chars().all(is_of_topic) && name.contains(|c: char| c.is_ascii_alphabetic());
        name.known_str()
            .is_some_and(|name| name.len() > 2 && is_name(name) && !matches!(name, "true" | "false"))
    });
    names.map(move |name| (variable, name))
}

fn is_of_topic(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-')
}
