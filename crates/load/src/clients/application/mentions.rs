//! Programs that name a broker in a setting of their own, such as `SHOP_KAFKA_ADDR` or `--kafka.server`. They are found by the value: the
//! host and port of a Kafka listener, as the program's container sees it, or `localhost` and the port of a broker, which is right on the
//! host only.

use std::cell::OnceCell;

use super::broker_addresses::{
    asks_controller, asks_host_port, asks_zookeeper, is_on_other_network, just_misses, leads_to_broker,
    looks_at_itself,
};
use super::clients;
use super::mounted_settings::{in_build, in_files};
use super::proxies::passes_on;
use crate::shared::image::dockerfiles;
use crate::shared::prelude::*;
use crate::shared::search::addresses::{addresses, addresses_in_content, host_and_port, is_local};
use kraftlint_knowledge::kafka::hosted;
use kraftlint_knowledge::neighbour::WithoutVariable;
use kraftlint_knowledge::neighbour::variables::{bare, is_servers_option, names_servers};
use kraftlint_model::ResolvedHost;
use kraftlint_reading::comments;

/// Programs that only look whether a port is open, and never ask Kafka anything.
const PORT_PROBES: [&str; 17] = [
    "nc",
    "ncat",
    "netcat",
    "telnet",
    "nmap",
    "curl",
    "wget",
    "ping",
    "echo",
    "printf",
    "socat",
    "wait-for-it",
    "wait-for",
    "wait_for_it",
    "waitforit",
    "dockerize",
    "wait4ports",
];

/// Programs that only work on files, whatever addresses these have.
const PREPARING: [&str; 22] = [
    "[",
    "cat",
    "cd",
    "chmod",
    "chown",
    "cp",
    "echo",
    "envsubst",
    "exit",
    "grep",
    "kafka-storage",
    "keytool",
    "ls",
    "mkdir",
    "mv",
    "printf",
    "rm",
    "sed",
    "set",
    "tee",
    "test",
    "touch",
];

/// Parts of the names of settings with an address that others are given.
const FOR_OTHERS: [&str; 5] = ["ADVERTISE", "EXTERNAL", "PUBLIC", "OUTSIDE", "ORIGIN"];

/// A client for each of the `unknown` containers that names a broker.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model, unknown: &[(ProcessRef, String)]) -> Vec<Client> {
    let has_brokers = model.nodes.iter().any(Node::is_broker);
    let listed = OnceCell::new();
    // A container that creates topics is not an application.
    let tools: HashSet<ProcessRef> = model.topics.iter().filter_map(|t| t.process).collect();
    let mut servers = |at: ProcessRef| {
        if !has_brokers {
            return Some(of_known_program(model, at));
        }
        let process = model.process(at)?;
        if tools.contains(&at) || passes_on(reader, process) || only_prepares(process) {
            return None;
        }

        let neighbour = model.neighbour_of(at);
        // Such a program reads no other setting, whatever a variable is called.
        let only_has_options = neighbour.is_some_and(|n| n.is_complete && n.program.takes_options);
        if only_has_options && let Some(default) = by_default(model, at, process) {
            return Some(vec![default]);
        }
        let mut found = best_addresses(reader, model, at, &listed).unwrap_or_default();
        found.retain(|(_, address)| !neighbour.is_some_and(|n| n.ignores(address, process)));
        let is_hosted = |all: &Named| all.iter().all(|(_, servers)| hosted::is_only_hosted(servers.as_str()));
        if found.is_empty() { Some(of_known_program(model, at)).filter(is_hosted) } else { Some(found) }
    };
    unknown.iter().filter_map(|(at, name)| clients::of_process(model, *at, name, servers(*at)?)).collect()
}

/// Addresses, each with the name of its setting.
type Named = Vec<(Text, Text)>;

/// The addresses with the best sign that they are meant for a broker. The further one is from a broker, the more its name has to say.
fn best_addresses(
    reader: &mut Reader<'_>,
    model: &Model,
    at: ProcessRef,
    listed: &OnceCell<Vec<String>>,
) -> Option<Named> {
    let (deployment, process) = model.deployment_of(at).zip(model.process(at))?;
    let among = |named: &Named, fits: fn(&Model, ProcessRef, &Text) -> bool| {
        let found: Named = named.iter().filter(|(_, address)| fits(model, at, address)).cloned().collect();
        (!found.is_empty()).then_some(found)
    };
    let mut named = in_environment(deployment, process);
    named.extend(in_pairs(process));
    named.extend(in_command(process.actions()));
    let of_controllers = || {
        let is_for_brokers = |key: &str| is_for_messages(key) && !speaks_of_controllers(key);
        let for_brokers: Named =
            named.iter().filter(|(key, _)| is_for_brokers(key.as_str())).cloned().collect();
        let found = among(&for_brokers, asks_controller)?;

        // Monitors, proxies and admin tools connect to a controller's port on purpose.
        if process.actions().operands().any(|word| speaks_of_controllers(word.as_str())) {
            return None;
        }
        Some(found)
    };
    let is_of_broker =
        |model: &Model, at, a: &Text| leads_to_broker(model, at, a) || is_on_other_network(model, at, a);
    if let Some(found) = among(&named, is_of_broker).or_else(of_controllers) {
        return Some(found);
    }

    let mut in_files = in_files(reader, process, listed);
    if let Some(found) = among(&in_files, leads_to_broker) {
        return Some(found);
    }
    // An unknown program that also has another cluster may never use the entry for `localhost`.
    let mut all = named.iter().chain(&in_files);
    if model.neighbour_of(at).is_none() && all.any(|(_, address)| is_of_other_cluster(model, at, address)) {
        in_files.retain(|(_, address)| !is_local(address));
    }
    let certain = behind_bootstrap_key(reader, model, at, &named, &in_files);
    named
        .retain(|(key, address)| speaks_of_kafka(key.as_str()) || is_for_dependency(model, at, key, address));
    if !in_files.is_empty() && !may_override_files(process) {
        named.extend(in_files);
    }
    if let Some(found) =
        [looks_at_itself, asks_host_port, asks_zookeeper].into_iter().find_map(|fits| among(&named, fits))
    {
        return Some(found);
    }

    named.retain(|(key, _)| is_only_for_brokers(key.as_str()) || is_servers_option(key.as_str()));
    let known = model.neighbour_of(at).into_iter().filter(|n| n.is_complete).flat_map(Neighbour::servers);
    let known = known.filter(|(_, value)| !value.as_str().contains(['$', '{', '/', ','])).collect();
    if let Some(found) = [named, known, certain].iter().find_map(|named| among(named, just_misses)) {
        return Some(found);
    }

    if !process.variable_names().any(speaks_of_kafka) {
        let mut in_image = in_build(reader, process);
        let command = command_of_image(reader, process);
        if !command.is_empty() {
            in_image.extend(in_command(&script::parse_argv(&command).without_messages()));
        }
        if let Some(found) = among(&in_image, is_name_of_broker) {
            return Some(found);
        }
    }

    Some(vec![by_default(model, at, process)?])
}

/// Does its command only prepare files for another container?
fn only_prepares(process: &Process) -> bool {
    let script = process.actions();
    let mut programs =
        script.commands.iter().filter(|c| !c.delegates).filter_map(|c| c.words.first()).peekable();
    (programs.peek().is_some() || !script.messages.is_empty())
        && programs.all(|word| PREPARING.contains(&by_name::without_sh(path::file_name(word.text.as_str()))))
}

/// Without a broker to recognise an address by, only the settings of known programs count.
fn of_known_program(model: &Model, at: ProcessRef) -> Named {
    let links = model.neighbour_of(at).into_iter().filter(|n| n.is_complete).flat_map(Neighbour::links);
    let own = links.filter(|link| link.connection.who.is_none());
    own.map(|link| (link.servers.name.clone(), link.servers.value.clone())).collect()
}

/// The default address of a known program, if no address is set and a broker answers at the default.
fn by_default(model: &Model, at: ProcessRef, process: &Process) -> Option<(Text, Text)> {
    let neighbour = model.neighbour_of(at)?;
    if !neighbour.is_started_by_image || neighbour.links().next().is_some() {
        return None;
    }

    let place = process.name.span();
    for demand in neighbour.program.demands.iter() {
        if demand.releases.has(&neighbour.release) == Some(true)
            && let WithoutVariable::Asks(address) = demand.without
            && let Some(variable) = demand.variables.first()
        {
            let address = Text::decoded(address, place);
            if leads_to_broker(model, at, &address) {
                return Some((Text::decoded(*variable, place), address));
            }
        }
    }
    None
}

/// `localhost` in the file of an image may be replaced in some way, but nobody writes the name of a service there for any other use.
fn is_name_of_broker(model: &Model, at: ProcessRef, address: &Text) -> bool {
    is_of_node(model, at, address) && leads_to_broker(model, at, address)
}

/// Is it on another machine, with one of Kafka's usual ports, such as 9094 or 29092?
fn is_of_other_cluster(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let Some((host, port)) = host_and_port(address.as_str()) else { return false };
    let is_here = host == "0.0.0.0" || is_local(address) || is_of_node(model, at, address);
    !is_here && (9092..=9098).contains(&(port % 10_000))
}

fn is_of_node(model: &Model, at: ProcessRef, address: &Text) -> bool {
    let host = host_and_port(address.as_str()).map_or("", |(host, _)| host);
    matches!(model.resolve_from(Some(at), host), ResolvedHost::Node(_))
}

/// Is this the name of a setting with Kafka's address, and not with one that others are given?
fn speaks_of_kafka(name: &str) -> bool {
    let name = name.to_ascii_uppercase();
    (name.contains("KAFKA") || name.contains("BROKER") || is_only_for_brokers(&name))
        && !contains_any(&name, &FOR_OTHERS)
}

/// Does this name or word suggest that the address of a controller is meant?
fn speaks_of_controllers(name: &str) -> bool {
    let name = name.to_ascii_uppercase();
    contains_any(&name, &["CONTROLLER", "CTRL", "KRAFT", "QUORUM", "VOTER"])
}

/// Is this the name of a setting for a queue or similar?
fn is_for_messages(name: &str) -> bool {
    const LIKE_KAFKA: [&str; 8] = ["BOOTSTRAP", "BUS", "EVENT", "MESSAG", "MQ", "QUEUE", "STREAM", "TOPIC"];
    let name = name.to_ascii_uppercase();
    contains_any(&name, &LIKE_KAFKA) && !name.contains("UPSTREAM")
}

/// Does a variable for a queue or similar have nothing but an address, in a service that depends on a broker and does not publish this
/// port itself?
fn is_for_dependency(model: &Model, at: ProcessRef, key: &Text, address: &Text) -> bool {
    const OF_ITS_OWN: [&str; 4] = ["LISTEN", "BIND", "HTTP", "GRPC"];
    let name = key.as_str().to_ascii_uppercase();
    let has = |parts: &[&str]| parts.iter().any(|part| name.contains(part));
    if !is_for_messages(&name) || has(&OF_ITS_OWN) || has(&FOR_OTHERS) {
        return false;
    }
    let Some(process) = model.process(at) else { return false };
    let Some((_, port)) = host_and_port(address.as_str()) else { return false };

    let is_it = |v: &Variable| {
        !v.from_file
            && v.name.span() == key.span()
            && v.value.as_ref().is_some_and(|value| value.as_str() == address.as_str())
    };
    let is_broker = |name: &str| {
        model.process_named(at.deployment, name).and_then(|at| model.node_of(at)).is_some_and(Node::is_broker)
    };
    looks_at_itself(model, at, address)
        && process.instance.ports.iter().all(|p| !p.target.covers(port))
        && process.depends_on.iter().any(|on| is_broker(on.service.as_str()))
        && process.environment.iter().any(is_it)
}

/// The addresses in the values of its variables, each with the variable.
fn in_environment(deployment: &Deployment, process: &Process) -> Named {
    // Waiting for a port is not asking Kafka; the rest is about something else than a client's connection.
    const OTHER: [&str; 8] =
        ["WAIT", "PRECONDITION", "HEALTH", "PROBE", "PROXY", "JMX", "METRICS", "LISTENERS"];
    let mut out = Vec::new();
    for variable in &process.environment {
        let Some(value) = variable.value.as_ref().filter(|v| v.as_str().contains(':')) else { continue };
        let name = variable.name.as_str().to_ascii_uppercase();
        if contains_any(&name, &OTHER) {
            continue;
        }
        let mut found = addresses_in_content(comments::ANY_FORMAT, value).peekable();
        let file = variable.name.span().file;
        // Compose's own `.env` has everything, also for programs on the host.
        let is_shared = || {
            deployment.env_files.contains(&file) && process.build.is_none() && process.depends_on.is_empty()
                || deployment.shares(variable)
        };
        if found.peek().is_some() && variable.from_file && is_shared() {
            continue;
        }
        out.extend(found.map(|a| (variable.name.clone(), a.to_text())));
    }
    out
}

/// The addresses that two variables have together: `KAFKA_HOST` and `KAFKA_PORT`.
fn in_pairs(process: &Process) -> Named {
    let port_of = |name: &str| {
        let start = ["HOST", "HOSTNAME", "HOST_NAME"].into_iter().find_map(|end| name.strip_suffix(end))?;
        let port = process.environment.iter().find(|v| v.name.as_str() == format!("{start}PORT"))?;
        port.value.as_ref().filter(|port| port.as_str().trim().parse::<u16>().is_ok())
    };

    let mut pairs = Vec::new();
    for variable in &process.environment {
        if let Some(host) = &variable.value
            && speaks_of_kafka(variable.name.as_str())
            && let Some(port) = port_of(variable.name.as_str())
        {
            let mut address = Text::at(host.place());
            address.push_slice(host.slice().trim(), |encoding| encoding);
            address.push_decoded(":", host.place());
            address.push_slice(port.slice().trim(), |encoding| encoding);
            pairs.push((variable.name.clone(), address));
        }
    }
    pairs
}

/// The addresses in the words of its command, each with the option or program before it.
fn in_command(script: &Script) -> Named {
    let mut out = Vec::new();
    for command in &script.commands {
        let mut key: Option<&Text> = None;
        let mut probes = false;
        for word in command.own_words().chain(command.assignments.iter().map(|(_, value)| value)) {
            let text = word.as_str();
            let program = path::file_name(text);
            probes = match text {
                // `wait-for-it kafka:9092 -- program …`
                "--" => false,
                _ => probes || PORT_PROBES.contains(&by_name::without_sh(program)),
            };
            if !probes {
                let key = key.unwrap_or(word);
                out.extend(addresses(word.slice()).map(|a| (key.clone(), a.to_text())));
            }
            key = text.starts_with('-').then_some(word).or(key);
        }
    }
    out
}

/// The words of `ENTRYPOINT` and `CMD` in its Dockerfile, unless the service has its own.
fn command_of_image(reader: &mut Reader<'_>, process: &Process) -> Vec<Text> {
    let Some(build) = &process.build else { return Vec::new() };
    if process.has_command() {
        return Vec::new();
    }

    let Some((built, _)) = dockerfiles::read(reader, build) else { return Vec::new() };
    built.entrypoint.into_iter().chain(built.command).flat_map(|words| words.words).collect()
}

/// The addresses that a key inside a value or a mounted file says are those of brokers.
fn behind_bootstrap_key(
    reader: &Reader<'_>,
    model: &Model,
    at: ProcessRef,
    in_values: &[(Text, Text)],
    in_files: &[(Text, Text)],
) -> Named {
    // A variable with such a name would have made it a client already, if it ran one.
    let in_values = in_values.iter().filter(|(key, _)| !names_servers(key.as_str()));
    // A variable may override a file, which then keeps the address for the host.
    let is_final = model.process(at).is_some_and(|process| !may_override_files(process));
    let in_files = in_files.iter().filter(|(_, a)| is_of_node(model, at, a) || is_final && is_local(a));
    in_values
        .chain(in_files)
        .filter(|(_, address)| is_behind_bootstrap_key(reader, address))
        .cloned()
        .collect()
}

/// Does the address follow a key for the brokers inside a longer text, as in `{"bootstrap-servers": "kafka:9092"}`?
fn is_behind_bootstrap_key(reader: &Reader<'_>, address: &Text) -> bool {
    const KEY: &str = "bootstrapservers";
    let code = reader.code(address.span().file);
    let before = code.as_str().get(..address.span().start as usize).unwrap_or_default();
    let letters = before.bytes().rev().filter(u8::is_ascii_alphanumeric).take(KEY.len());
    letters.map(|letter| letter.to_ascii_lowercase()).eq(KEY.bytes().rev())
}

/// A variable for the brokers overrides the address in a file.
fn may_override_files(process: &Process) -> bool {
    process.environment_incomplete.is_some() || process.variable_names().any(is_for_brokers)
}

/// Does the name of a variable suggest that it has the brokers' address?
fn is_for_brokers(name: &str) -> bool {
    speaks_of_kafka(name) && ends_with_any(name, &["SERVER", "SERVERS", "BROKER", "BROKERS"])
}

/// Can a variable or option with this name hardly have anything else: `KAFKA_ADDR`, `--kafka.server=…`?
pub(super) fn is_only_for_brokers(name: &str) -> bool {
    const ENDS: [&str; 9] =
        ["addr", "address", "bootstrap", "bootstrapserver", "broker", "brokerurl", "host", "server", "url"];
    // Kpow has `BOOTSTRAP`, and `BOOTSTRAP_2` for a second cluster.
    if name.trim_end_matches(|c: char| c.is_ascii_digit() || c == '_') == "BOOTSTRAP" {
        return true;
    }
    let name = bare(name.split('=').next().unwrap_or(name));
    let end = name.rsplit_once("kafka").map_or("", |(_, end)| end);
    ENDS.contains(&end) || end.strip_suffix('s').is_some_and(|end| ENDS.contains(&end))
}
