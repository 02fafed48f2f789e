//! KL820: programs beside the brokers that ask each other over HTTP at an address that does not lead there.

pub(crate) mod connect_not_shown;
mod listening;
mod request;
mod services;

use crate::base::prelude::*;
use kraftlint_knowledge::certificate;
use kraftlint_knowledge::neighbour::connect::CONNECT;
use kraftlint_knowledge::neighbour::library::is_outside_comment;
use kraftlint_knowledge::neighbour::login::is_true;
use kraftlint_knowledge::script::BrokerToolCall;
use kraftlint_knowledge::spelling::is_near;
use kraftlint_model::ScriptFile;
use listening::{deaf, never_healthy, never_ready, not_on_loopback, published_elsewhere};
use request::{astray, other_scheme, without_port};

/// How the names of images begin that call none of these programs.
const SERVERS: [&str; 14] = [
    "clickhouse",
    "cp-zookeeper",
    "elasticsearch",
    "grafana",
    "mariadb",
    "minio",
    "mongo",
    "mysql",
    "pgadmin",
    "postgres",
    "prometheus",
    "rabbitmq",
    "redis",
    "zookeeper",
];

/// Parts of names of variables whose address is for a browser, for others, or for the program itself.
const NOT_ASKED: [&str; 16] = [
    "PUBLIC",
    "EXTERNAL",
    "ADVERTISED",
    "BROWSER",
    "VITE",
    "REACT",
    "ORIGIN",
    "CORS",
    "LISTENER",
    "REDIRECT",
    "FRONTEND",
    "CALLBACK",
    "BASE_URL",
    "ROOT_URL",
    "HEALTH",
    "PROXY",
];

/// Pages that run in the browser, and the default of their variable PROXY. With it, their container asks the other program; otherwise the
/// browser does (`docker/run.sh` of each in lensesio).
const PAGES: [(&str, bool); 3] =
    [("schema-registry-ui", false), ("kafka-topics-ui", false), ("kafka-connect-ui", true)];

/// The setting by which console tools find Schema Registry.
const REGISTRY_URL: &str = "schema.registry.url";

/// The port of an agent for metrics, which many images have beside their program.
const JOLOKIA: u16 = 8778;

/// The ports of the proxy that Istio adds to a pod, for probes and metrics.
const OF_ISTIO: [u16; 3] = [15020, 15021, 15090];

/// A program with a web interface.
struct Web<'m> {
    neighbour: &'m Neighbour,
    at: ProcessRef,
    process: &'m Process,
    ports: Vec<u16>,
}

impl Web<'_> {
    /// Does the name of a host suggest this program?
    fn is_like(&self, host: &str) -> bool {
        let program = self.neighbour.program.name.to_lowercase();
        is_near(self.process.name.as_str(), host)
            || ["registry", "connect", "ksql"]
                .iter()
                .any(|word| host.contains(word) && program.contains(word))
    }

    /// How its URLs begin.
    fn scheme(&self) -> &'static str {
        let has_tls =
            port_setting(self.neighbour).is_some_and(|s| s.value.as_str().trim().starts_with("https"));
        if has_tls { "https" } else { "http" }
    }

    /// Can nothing in its container have this port: no variable names it, and there is no file or command that could?
    fn lacks(&self, port: u16) -> bool {
        let process = self.process;
        self.neighbour.is_complete
            && process.build.is_none()
            && process.mounts.iter().map(|mount| mount.target.as_str()).all(has_no_settings)
            && !process.has_command()
            && !self.ports.contains(&port)
            && port != JOLOKIA
            && !OF_ISTIO.contains(&port)
            && !process.mentions_number(port)
    }
}

/// Is this the path of something that neither configures a program nor adds to it?
fn has_no_settings(target: &str) -> bool {
    const PARTS: [&str; 6] = ["data", "localtime", "log", "logs", "secrets", "timezone"];
    certificate::is_certificate_path(target)
        || !target.contains('.') && target.split('/').any(|part| PARTS.contains(&part))
}

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let all: Vec<Web<'_>> = cx.model.neighbours.iter().filter_map(|n| web(cx, n)).collect();
    out.extend(all.iter().filter_map(|web| deaf(web).or_else(|| published_elsewhere(web))));
    out.extend(all.iter().filter_map(|web| {
        never_healthy(web).or_else(|| not_on_loopback(web)).or_else(|| never_ready(cx.model, web))
    }));
    out.extend(all.iter().filter_map(|web| services::leads_elsewhere(cx, web)));
    out.extend(cx.model.neighbours.iter().filter_map(listening::only_https));
    let mut tools: HashMap<ProcessRef, Vec<&BrokerToolCall>> = HashMap::default();
    for (at, tool) in cx.model.tools.iter().filter_map(|tool| Some((tool.process()?, tool))) {
        tools.entry(at).or_default().push(&tool.call);
    }
    let mut sent: HashMap<ProcessRef, Vec<(&str, &Text)>> = HashMap::default();
    for (at, name, url) in sent_urls(cx) {
        sent.entry(at).or_default().push((name, url));
    }
    for here in all.chunk_by(|a, b| a.at.deployment == b.at.deployment) {
        let Some(deployment) = here.first().map(|web| web.at.deployment) else { continue };
        let Some(p) = cx.model.deployments.get(deployment) else { continue };
        let here: Vec<&Web<'_>> = here.iter().collect();
        for (process, s) in p.processes.iter().enumerate() {
            let at = ProcessRef { deployment, process };
            if s.workload().is_template || !cx.model.has_own_container(at) || is_in_browser(s) {
                continue;
            }
            out.extend(tools.get(&at).into_iter().flatten().find_map(|call| of_tool(cx, &here, at, call)));
            let sent = sent.get(&at).into_iter().flatten();
            let sent = sent.flat_map(|(name, value)| urls(value).into_iter().map(|url| (*name, url)));
            // A file in a variable shows its URLs twice: as a part of the variable, and as settings.
            let mut seen = HashSet::default();
            let is_new = |(_, (_, url)): &(&str, Url<'_>)| {
                seen.insert((url.span().file, url.span().end, url.as_str().to_owned()))
            };
            for (name, (scheme, url)) in asked(cx, at, s).into_iter().chain(sent).filter(is_new) {
                if let Some(finding) = astray(cx, &here, at, name, url) {
                    out.push(finding);
                } else if let Some(finding) = other_scheme(&here, s, scheme, url) {
                    out.push(finding.key(name));
                } else if !p.platform.has_flat_network()
                    && let Some(finding) = without_port(&here, s, scheme, url)
                {
                    out.push(finding.key(name));
                }
            }
        }
    }
}

/// The URLs that a container asks, although they are not in its own settings: those of a worker's connectors, and those in its scripts or its image.
fn sent_urls<'m>(cx: &WholeRun<'m>) -> impl Iterator<Item = (ProcessRef, &'m str, &'m Text)> {
    let is_as_sent = |connector: &&Connector| {
        let mut parts = cx.sources.name(connector.class.file()).rsplitn(5, ['/', '.', '-', '_']).take(4);
        !parts.any(by_name::is_non_compose_environment)
    };
    let connectors: Vec<&Connector> = cx.model.connectors.iter().filter(is_as_sent).collect();
    let of_connectors = connectors.into_iter().flat_map(|connector| {
        // Kafka's own converters need no registry.
        let is_used = |converter: &str| {
            connector
                .settings
                .get(converter)
                .is_none_or(|class| !class.as_str().starts_with("org.apache.kafka."))
        };
        let urls =
            connector.settings.members.iter().filter(move |(key, _)| {
                key.as_str().strip_suffix(".schema.registry.url").is_some_and(is_used)
            });
        urls.filter_map(|(key, url)| Some((connector.worker?, key.as_str(), url)))
    });
    let model = cx.model;
    // A script that looks for this file also runs on the host.
    let is_for_both = |script: &ScriptFile| {
        script.actions.commands.iter().flat_map(|c| &c.words).any(|word| word.text.as_str() == "/.dockerenv")
    };
    let requests = cx
        .model
        .connector_requests()
        .filter(move |(_, request)| !model.scripts.get(request.url.file()).is_some_and(is_for_both));
    of_connectors.chain(requests.filter_map(|(at, request)| Some((at?, "command", &request.url)))).chain(
        cx.model.processes().flat_map(|(at, process)| {
            process.outgoing.registry_urls.iter().map(move |(key, url)| (at, key.as_str(), url))
        }),
    )
}

/// A console tool that runs in this container, and asks Schema Registry.
fn of_tool(cx: &WholeRun<'_>, here: &[&Web<'_>], at: ProcessRef, call: &BrokerToolCall) -> Option<Finding> {
    let url = call.registry.as_ref()?;
    let is_default = !call.other_arguments.contains(REGISTRY_URL);
    // The addresses in its own command are looked at anyway.
    let is_seen = !is_default
        && cx.model.process(at)?.actions().operands().any(|word| word.span().contains(url.span()));
    if is_seen {
        return None;
    }

    let (_, address) = urls(url).into_iter().next()?;
    let finding = astray(cx, here, at, REGISTRY_URL, address)?;
    if !is_default {
        return Some(finding);
    }
    let registry = here.iter().find(|web| web.neighbour.program.name.ends_with("Schema Registry"))?;
    let (name, port) = (registry.process.name.as_str(), registry.ports.first()?);
    let scheme = registry.scheme();
    let help =
        format!("The tool gets `Connection refused`. Add --property {REGISTRY_URL}={scheme}://{name}:{port}");
    Some(finding.label(format!("{REGISTRY_URL} is not set")).help(help))
}

fn web<'m>(cx: &WholeRun<'m>, neighbour: &'m Neighbour) -> Option<Web<'m>> {
    let default_port = neighbour.program.web_port?;
    let at = neighbour.process.filter(|at| cx.model.has_own_container(*at))?;
    let set = port_setting(neighbour);
    let mut ports: Vec<u16> = match set {
        Some(setting) => {
            let ends = setting.value.known_str()?.split(',').filter_map(|entry| {
                let end = entry.trim().trim_end_matches('/').rsplit(':').next()?;
                end.parse().ok()
            });
            ends.collect()
        }
        None => vec![default_port],
    };
    // It may be a release that no longer reads this key.
    if set.is_some_and(|s| s.key() == "rest.port")
        && (neighbour.release.is_empty() || neighbour.program.name != CONNECT.name)
    {
        ports.push(default_port);
    }

    Some(Web { neighbour, at, process: cx.model.process(at)?, ports })
}

/// Connect lost `rest.port` with Kafka 3.0, which is in Confluent's 7.0 (KAFKA-12482).
fn old_port(neighbour: &Neighbour) -> Option<&Setting> {
    let is_removed =
        neighbour.program.name == CONNECT.name && neighbour.release.first().is_some_and(|major| *major >= 7);
    if is_removed { neighbour.non_blank_setting("rest.port") } else { None }
}

fn port_setting(neighbour: &Neighbour) -> Option<&Setting> {
    if let Some(listeners) = neighbour.non_blank_setting("listeners") {
        return Some(listeners);
    }
    if let Some(port) = neighbour.non_blank_setting("rest.port")
        && old_port(neighbour).is_none()
    {
        return Some(port);
    }
    neighbour.non_blank_setting("port")
}

fn is_in_browser(process: &Process) -> bool {
    let name = process.image.as_ref().map_or("", |image| ImageReference::parse(image.as_str()).name);
    PAGES.iter().find(|(page, _)| *page == name).is_some_and(|(_, by_default)| {
        let proxy = process.variable("PROXY");
        !proxy.map_or(*by_default, |v| v.value.as_ref().and_then(Text::known_str).is_some_and(is_true))
    })
}

/// The URLs that a service may ask, each with the name of its setting: in variables, its command, and the files of a known program.
fn asked<'m>(cx: &WholeRun<'m>, at: ProcessRef, process: &'m Process) -> Vec<(&'m str, Url<'m>)> {
    // Several services often share an env file, and a database, say, reads nothing of it that is for Kafka.
    let image = process.image.as_ref().map_or("", |image| ImageReference::parse(image.as_str()).name);
    let is_bystander =
        process.build.is_none() && (cx.model.node_of(at).is_some() || starts_with_any(image, &SERVERS));
    // Only Confluent Server asks the registry.
    let is_plain = |node: &Node| node.is_image_known && node.image.family() != Family::ConfluentServer;
    // Kafka's own converters need no registry.
    let is_for_plain_converter = |name: &str| {
        let converter = name.strip_suffix("_SCHEMA_REGISTRY_URL").filter(|name| name.ends_with("_CONVERTER"));
        let class = process
            .environment
            .iter()
            .find(|v| Some(v.name.as_str()) == converter)
            .and_then(|v| v.value.as_ref());
        class.is_some_and(|class| class.as_str().starts_with("org.apache.kafka."))
    };
    let is_unread = |name: &str| {
        name.starts_with("KAFKA_CONFLUENT_") && cx.model.node_of(at).is_some_and(is_plain)
            || is_for_plain_converter(name)
    };
    let variables = process
        .environment
        .iter()
        .filter(|v| (!is_bystander || !v.is_from_env_file) && !is_unread(v.name.as_str()));
    // If another service needs another value, the one in the file is for the host.
    let is_for_host = |v: &Variable| {
        if !v.is_from_env_file || cx.model.neighbour_of(at).is_some() {
            return false;
        }

        let overrides = |s: &Process| {
            s.environment.iter().any(|own| !own.is_from_env_file && own.name.as_str() == v.name.as_str())
        };
        cx.model
            .deployment_of(at)
            .is_some_and(|p| p.processes.iter().any(overrides) && p.is_from_shared_env_file(v))
    };
    let has_url = |v: &&Variable| {
        v.value.as_ref().is_some_and(|value| value.as_str().contains("://")) && !is_for_host(v)
    };
    let variables = variables.filter(has_url).filter_map(|v| Some((v.name.as_str(), v.value.as_ref()?)));
    let neighbours = cx.model.neighbour_of(at).into_iter();
    let files = neighbours.flat_map(|n| n.settings.iter()).filter(|s| s.origin == SettingOrigin::File);
    // The program fills in `${NAME:-default}` from its variables.
    let files = files.filter(|s| !s.value.as_str().contains("${")).map(|s| (s.name.as_str(), &s.value));
    let words = process.actions().operands();
    let counts = |name: &str| {
        let name = name.to_ascii_uppercase();
        !contains_any(&name, &NOT_ASKED)
    };
    variables
        .chain(files)
        .filter(|(name, _)| counts(name))
        .chain(words.map(|word| ("command", word)))
        .flat_map(|(name, value)| urls(value).into_iter().map(move |url| (name, url)))
        .collect()
}

/// The scheme of a URL, and its `host:port` or host.
type Url<'t> = (&'t str, Slice<'t>);

fn urls<'t>(value: &'t Text) -> Vec<Url<'t>> {
    let text = value.as_str();

    let after = |(start, scheme): (usize, &'t str)| {
        let start = start + scheme.len();
        let rest = text.get(start..)?;
        let end = rest
            .find(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '.' | '-' | '_' | ':'))
            .unwrap_or(rest.len());
        // An unknown part behind the host may be its port.
        (rest.get(..end)?.contains(':') || rest.get(end..)?.is_empty())
            .then(|| (scheme, value.slice().range(start..start + end)))
    };
    text.match_indices("http://")
        .chain(text.match_indices("https://"))
        .filter(|(start, _)| is_outside_comment(text, *start))
        .filter_map(after)
        .collect()
}
