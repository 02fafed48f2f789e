//! How each platform runs one of Kafka's tools, or changes a topic.
//!
//! An operator reverts what a tool does to a topic or a user that has a resource, so there the resource
//! changes.
//!
//! Real clusters have followed the commands that reassign, unregister, format and add a controller; see
//! `testcases/harness/oracles/procedures.rs`. The others are from Kafka's manual: "Modifying topics" in
//! `operations/basic-kafka-operations`, and the examples in `security/authorization-and-acls`.

use super::command::{argument, explained};
use super::save_state::preamble::is_name;
use crate::base::english::capitalized;
use crate::base::finding::task::{AdminTask, CommandLocation, KafkaTools, ToolRun};
use crate::base::shell_word::quoted;
use kraftlint_model::Operator;
use kraftlint_reading::source::path;

pub(super) fn word(ToolRun { tools, lead, task }: &ToolRun) -> String {
    let words = match tools.operator {
        Some(Operator::Strimzi) => with_strimzi(tools, task),
        Some(Operator::Confluent) => with_confluents_operator(tools, task),
        None => with_tools(tools, task),
    };
    if lead.is_empty() { capitalized(&words) } else { format!("{lead} {words}") }
}

fn with_strimzi(tools: &KafkaTools, task: &AdminTask) -> String {
    let in_topic = |line: String, parent: &str| {
        format!(
            "set `{line}` under {parent} of its KafkaTopic, apply only that, and wait until it is Ready. If \
             a topic has no KafkaTopic, write one with its current partitions, replicas and config."
        )
    };
    match task {
        AdminTask::SetTopic { key, value } => in_topic(format!("{key}: {value}"), "spec.config"),
        AdminTask::SetPartitions(count) => in_topic(format!("partitions: {count}"), "spec"),
        AdminTask::SetReplicas(count) => {
            format!(
                "{} If a topic has a KafkaTopic, then set `replicas: {count}` there.",
                with_tools(tools, task)
            )
        }
        AdminTask::GrantRights { user } if user != "ANONYMOUS" => {
            "list the topics and groups under spec.authorization.acls of its KafkaUser.".to_owned()
        }
        _ => with_tools(tools, task),
    }
}

fn with_confluents_operator(tools: &KafkaTools, task: &AdminTask) -> String {
    let by_hand = with_tools(tools, task);
    match task {
        AdminTask::SetTopic { key, value } => format!(
            "set `{key}: \"{value}\"` under spec.configs of its KafkaTopic, and apply only that. If it has \
             no KafkaTopic, {by_hand}"
        ),
        _ => by_hand,
    }
}

fn with_tools(tools: &KafkaTools, task: &AdminTask) -> String {
    match task {
        AdminTask::Command { tool, arguments } => ask_broker(tools, tool, arguments),
        AdminTask::SetTopic { key, value } => {
            let value = quoted(value);
            let arguments =
                format!("--alter --entity-type topics --entity-name TOPIC --add-config {key}={value}");
            ask_broker(tools, "configs", &arguments)
        }
        AdminTask::SetPartitions(count) => {
            ask_broker(tools, "topics", &format!("--alter --topic TOPIC --partitions {count}"))
        }
        AdminTask::SetReplicas(1) => reassign(tools, "with 1 replica for each partition"),
        AdminTask::SetReplicas(count) => {
            reassign(tools, &format!("with {count} replicas for each partition"))
        }
        AdminTask::Reassign { plan } => reassign(tools, plan),
        AdminTask::GrantRights { user } => {
            let user = argument(user, "USER");
            let rights = "--producer --consumer --topic TOPIC --group GROUP";
            ask_broker(tools, "acls", &format!("--add --allow-principal User:{user} {rights}"))
        }
        // This tool takes its action first, and 4.1 still refuses `--command-config` for it.
        AdminTask::Unregister { id } => {
            run(tools, "cluster", &format!("unregister {} --id {id}", connection(tools, "--config")))
        }
        AdminTask::AddController => add_controller(tools),
        AdminTask::Format { option, cluster_id } => explained(format_storage(
            tools,
            option,
            &argument(cluster_id.as_deref().unwrap_or(""), "CLUSTER_ID"),
        )),
    }
}

fn reassign(tools: &KafkaTools, plan: &str) -> String {
    let run = ask_broker(tools, "reassign-partitions", "--reassignment-json-file /tmp/plan.json --execute");
    format!(
        "write a reassignment plan, /tmp/plan.json, {plan}, and {run} Repeat it with `--verify` in place of `--execute` until it is complete."
    )
}

/// The tool reads the id and the directory of the controller from the file that also has the login.
/// It times out if the listener there has no host.
fn add_controller(tools: &KafkaTools) -> String {
    // A broker is not at the controller's localhost.
    let address = match tools.address.strip_prefix("localhost:") {
        Some(port) => format!("BROKER:{port}"),
        None => bootstrap_server(tools),
    };
    let file = match secure_protocol(tools) {
        Some(protocol) => format!("its server.properties and an admin's client settings for {protocol}"),
        None => "its server.properties".to_owned(),
    };

    let program = program(tools, "metadata-quorum");
    explained(format!(
        "run `{program} --bootstrap-server {address} --command-config FILE add-controller` on that \
         controller, with {file} in FILE. The controller listener in FILE must have its host name."
    ))
}

pub(super) fn format_storage(tools: &KafkaTools, option: &str, cluster_id: &str) -> String {
    let place = match tools.shell {
        CommandLocation::Host => "on its host, as Kafka's user",
        CommandLocation::Container(_) => "in a temporary container with its image and volumes",
        CommandLocation::Pod => "in a temporary pod with its image and volumes",
        CommandLocation::Beside(_) => "in a temporary container of apache/kafka with its volumes",
    };
    let program = path_of(tools, "storage");
    format!(
        "run `{program} format {option} -t {cluster_id} -c FILE` {place}. FILE has the node's new settings."
    )
}

fn ask_broker(tools: &KafkaTools, tool: &str, arguments: &str) -> String {
    run(tools, tool, &format!("{} {arguments}", connection(tools, "--command-config")))
}

/// The options that lead a tool to the cluster.
fn connection(tools: &KafkaTools, file_option: &str) -> String {
    match tools.protocol {
        Some("PLAINTEXT") => format!("--bootstrap-server {}", bootstrap_server(tools)),
        _ => format!("--bootstrap-server {} {file_option} FILE", bootstrap_server(tools)),
    }
}

fn run(tools: &KafkaTools, tool: &str, arguments: &str) -> String {
    let place = match &tools.shell {
        CommandLocation::Host => "on a broker's host".to_owned(),
        CommandLocation::Container(node) => format!("in the container of {node}"),
        CommandLocation::Pod => "in a broker's pod".to_owned(),
        CommandLocation::Beside(node) => {
            format!("in a container of apache/kafka that shares the network of {node}")
        }
    };
    let file = match tools.protocol {
        Some("PLAINTEXT") => String::new(),
        Some(protocol) => format!(", with an admin's client settings for {protocol} in FILE"),
        None => ", with the client settings for that listener, if any, in FILE".to_owned(),
    };
    let sentence = format!("run `{} {arguments}` {place}{file}.", program(tools, tool));
    // Its step goes on to say where both ids are.
    if arguments.contains("DIRECTORY_ID") && !tools.address.contains("HOST") {
        sentence
    } else {
        explained(sentence)
    }
}

/// `JMX_PORT= kafka-topics.sh`
fn program(tools: &KafkaTools, tool: &str) -> String {
    let mut words: Vec<String> = tools.cleared.iter().map(|name| format!("{name}=")).collect();
    words.push(path_of(tools, tool));
    words.join(" ")
}

/// Only its name, if its folder cannot be printed.
fn path_of(tools: &KafkaTools, tool: &str) -> String {
    let program = tools.program(tool);
    argument(&program, path::file_name(&program)).into_owned()
}

/// What is not a plain address may have a login in it.
fn bootstrap_server(tools: &KafkaTools) -> String {
    if is_name(&tools.address) { quoted(&tools.address).into_owned() } else { "HOST:PORT".to_owned() }
}

fn secure_protocol(tools: &KafkaTools) -> Option<&str> {
    tools.protocol.filter(|protocol| *protocol != "PLAINTEXT")
}
