//! KL001, KL002, KL003, KL005, KL007, KL008, KL010, KL014: turns the problems that the `reading` package found into findings.

use std::collections::BTreeMap;

use super::unfilled_names::unfilled_names;
use super::{list_entries, nul_bytes, properties, unset_variable, variable_uses};
use crate::base::lookups::projects::is_only_for_scripts;
use crate::base::lookups::{ignored_setting_cost, jvm};
use crate::base::prelude::*;
use kraftlint_knowledge::image::style;
use kraftlint_knowledge::neighbour::PropertiesParser;
use kraftlint_model::Table;
use kraftlint_reading::comments;
use kraftlint_reading::compose::{ComposeProblem, ComposeStarts};
use kraftlint_reading::source::{FileEncoding, ReadError};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut found = Sink::new();
    find(cx, &mut found);
    nul_bytes::find(cx, &mut found);
    keep_cluster_ids_equal(&mut found);
    out.append(&mut found);
}

/// If several nodes have the quotes, the fix for one of them would give it another cluster id than the others.
fn keep_cluster_ids_equal(found: &mut [Finding]) {
    let is_quoted_id = |finding: &&mut Finding| {
        finding.code == Code::KL014 && finding.keys.iter().any(|key| key.ends_with("CLUSTER_ID"))
    };
    let mut by_file = Groups::default();
    for finding in found.iter_mut().filter(is_quoted_id) {
        by_file.add(finding.primary.span.file, finding);
    }

    for finding in by_file.into_iter().filter(|(_, all)| all.len() > 1).flat_map(|(_, all)| all) {
        finding.fixes.clear();
        finding.advice.push("Do that on all nodes at once.".into());
    }
}

fn find(cx: &WholeRun<'_>, out: &mut Sink) {
    for problem in &cx.model.problems {
        // No other file refers to a file that the search found, so the finding points at the file itself.
        if let ComposeProblem::Unreadable { referenced_at: asked, path, reason } = problem {
            if let Some(span) = asked {
                out.push(unreadable(*span, path, reason));
                continue;
            }
            let Some(file) = cx.sources.find(path) else { continue };
            if !matches!(reason, ReadError::Outside | ReadError::NotRegular) {
                out.push(unreadable(Span { file, start: 0, end: 0 }, path, reason));
            }
        }
    }
    let members = Members::by_project(cx);
    for (p, deployment) in cx.model.deployments.entries() {
        if deployment.problems.is_empty() {
            continue;
        }
        let Some(Members { nodes, processes, tools, clusters }) = members.get(p) else { continue };
        // If a file cannot be parsed, its services are unknown: then its text decides whether it has to do with Kafka.
        let broken = deployment
            .problems
            .iter()
            .any(|p| matches!(p, ComposeProblem::Syntax { .. } | ComposeProblem::NotUtf8 { .. }));
        let may_hide = broken || deployment.processes.is_empty();
        if processes.is_empty() && !(may_hide && deployment.files.iter().any(|f| speaks_of_kafka(cx, *f))) {
            continue;
        }
        let ours: HashSet<&str> =
            processes.iter().filter_map(|s| deployment.processes.get(*s)).map(|s| s.name.as_str()).collect();
        let runs_tool = |name: &str| {
            tools.iter().filter_map(|s| deployment.processes.get(*s)).any(|s| s.name.as_str() == name)
        };
        // An application's own variables have little to do with a Kafka that runs elsewhere.
        let is_program = |name: &str| {
            let program = cx.model.process_named(p, name).and_then(|at| cx.model.neighbour_of(at));
            ours.contains(name) && program.is_some_and(|n| n.program.parser != PropertiesParser::Framework)
        };
        let cluster = if let [only] = clusters.as_slice() { Some(*only) } else { None };
        let start = out.len();
        let mut unset: BTreeMap<&str, Vec<Span>> = BTreeMap::new();
        let mut lacking: BTreeMap<&str, Vec<(Span, &str)>> = BTreeMap::new();
        let undeclared_at: HashSet<Span> = deployment
            .problems
            .iter()
            .filter_map(|p| if let ComposeProblem::Undeclared { span, .. } = p { Some(*span) } else { None })
            .collect();
        let mut malformed: HashSet<Span> = HashSet::default();
        let mut quoted: HashSet<Span> = HashSet::default();
        let has_raw_env_files =
            cx.model.compose.stages.starts.get(&p).is_some_and(ComposeStarts::has_raw_env_files);
        let names = if broken { None } else { unfilled_names(cx, &deployment.problems) };
        let unfilled =
            HashSet::from_iter(names.iter().flat_map(Finding::labels).map(|(label, _)| label.span));
        out.extend(names);
        for problem in &deployment.problems {
            match problem {
                ComposeProblem::Invalid { span, .. } | ComposeProblem::Undeclared { span, .. }
                    if unfilled.contains(span) => {}
                // A name that does not exist may also have a form that Compose rejects. Report it once.
                ComposeProblem::Invalid { span, .. } if undeclared_at.contains(span) => {
                    malformed.insert(*span);
                }
                // These may only follow from the YAML error.
                ComposeProblem::Invalid { .. }
                | ComposeProblem::Undeclared { .. }
                | ComposeProblem::DuplicateContainerName { .. }
                    if broken => {}
                ComposeProblem::Undeclared { span, message, service } => {
                    lacking.entry(message).or_default().push((*span, service));
                }
                ComposeProblem::Unset { span, name, service, .. } => {
                    let matters = service.as_ref().is_none_or(|s| ours.contains(s.as_str()) || runs_tool(s));
                    if matters && !nodes.is_empty() || service.as_deref().is_some_and(is_program) {
                        unset.entry(name).or_default().push(*span);
                    }
                }
                // Several services may share the env file with the quotes.
                ComposeProblem::QuotedValue { value, service, .. }
                    if ours.contains(service.as_str()) && !quoted.insert(value.span()) => {}
                ComposeProblem::Dotenv { span, message }
                    if has_raw_env_files && !deployment.env_files.contains(&span.file) =>
                {
                    out.push(invalid_env_file_of_stack(*span, message));
                }
                _ => one(cx, deployment, problem, &ours, out),
            }
        }
        if !lacking.is_empty() {
            let needed = deployment.with_dependencies(ours.iter().copied());
            let stops_nodes = |name: &str| {
                let service = cx.model.process_named(p, name).and_then(|at| cx.model.process(at));
                !nodes.is_empty() && service.is_some_and(|service| service.workload().profiles.is_empty())
            };
            out.extend(
                lacking.iter().filter_map(|(message, asked)| {
                    undeclared(message, asked, &needed, &malformed, stops_nodes)
                }),
            );
        }
        // Logins for a Kafka elsewhere usually come from the shell, so hints would only be noise.
        let mut unset = unset_variable::findings(cx, p, unset);
        variable_uses::narrow(cx, p, deployment, &mut unset);
        out.extend(
            unset
                .into_iter()
                .filter(|finding| !nodes.is_empty() || finding.current_severity() != Severity::Info),
        );
        for finding in out.iter_mut().skip(start) {
            finding.cluster = cluster;
            // If Compose rejects the project, no node of it starts.
            if finding.impact.effect == Effect::RefusesStart {
                finding.nodes.clone_from(nodes);
            }
        }
    }
}

/// Does the variable stand for a setting that only tunes Kafka?
fn is_tuning(name: &str) -> bool {
    style::of_variable(name)
        .key_for_variable(name, VersionSet::all())
        .is_some_and(|key| ignored_setting_cost::is_tuning(&key))
}

/// The parts of a project that belong to Kafka.
#[derive(Default)]
struct Members {
    /// Its nodes.
    nodes: Vec<NodeRef>,
    /// Its services that are nodes or clients.
    processes: Vec<usize>,
    /// Its services that run a tool against a broker.
    tools: Vec<usize>,
    /// The clusters that have nodes in it.
    clusters: Vec<ClusterRef>,
}

impl Members {
    fn by_project(cx: &WholeRun<'_>) -> Table<DeploymentRef, Members> {
        let mut all: Table<DeploymentRef, Members> =
            cx.model.deployments.iter().map(|_| Members::default()).collect();
        for node in &cx.model.nodes {
            let Some(at) = node.process else { continue };
            let Some(members) = all.get_mut(at.deployment) else { continue };
            members.nodes.push(node.node_ref);
            members.processes.push(at.process);
        }
        for at in cx.model.clients.iter().filter_map(|c| c.process) {
            if let Some(members) = all.get_mut(at.deployment) {
                members.processes.push(at.process);
            }
        }
        for at in cx.model.tools.iter().filter_map(|tool| tool.process()) {
            if let Some(members) = all.get_mut(at.deployment).filter(|m| m.tools.last() != Some(&at.process))
            {
                members.tools.push(at.process);
            }
        }
        for (c, cluster) in cx.clusters() {
            for at in cx.nodes(cluster).filter_map(|n| n.process) {
                if let Some(members) = all.get_mut(at.deployment)
                    && members.clusters.last() != Some(&c)
                {
                    members.clusters.push(c);
                }
            }
        }
        all
    }
}

/// True when a file mentions Kafka, so that its unreadable part may be a node or a client; also for a file that is not text at all.
fn speaks_of_kafka(cx: &WholeRun<'_>, file: FileId) -> bool {
    let file = cx.sources.file(file);
    let code = comments::blank_comments(file.name(), &file.as_str().replace('\0', "")).to_ascii_lowercase();
    let is_undecodable = file.encoding() == FileEncoding::InvalidUtf8 && file.name().contains("compose");
    code.contains("kafka") || is_undecodable && !code.contains("image")
}

/// Names that services use but the project does not declare. If no service that Kafka needs uses them, they only matter if
/// Compose loads that service together with nodes. Compose checks the form of a name in `malformed` in any case.
fn undeclared(
    message: &str,
    asked: &[(Span, &str)],
    needed: &HashSet<&str>,
    malformed: &HashSet<Span>,
    stops_nodes: impl Fn(&str) -> bool,
) -> Option<Finding> {
    let is_needed = |(span, service): &&(Span, &str)| needed.contains(service) || malformed.contains(span);
    let first = asked.iter().find(is_needed).or(asked.first())?;
    let mut finding = Finding::new(Code::KL010, first.0, format!("Compose rejects the file: {message}"))
        .label("here")
        .help(
            "Correct the name, or define it. No service in the project can start until this is fixed. If \
             another compose file defines the name, list both files in a [[project]] in kraftlint.toml.",
        );
    for (span, _) in asked.iter().filter(|a| a.0 != first.0) {
        finding = finding.related(*span, "and here");
    }
    let otherwise = if asked.iter().any(|(_, service)| stops_nodes(service)) {
        Severity::Warning
    } else {
        Severity::Info
    };
    Some(if is_needed(&first) { finding } else { finding.severity(otherwise) })
}

/// Usually all nodes have the quotes. KL130 reports cluster ids that differ, and KL132 one that is refused.
fn is_label(variable: &str) -> bool {
    ends_with_any(variable, &["BROKER_RACK", "CLIENT_RACK", "CLIENT_ID", "CLUSTER_ID"])
}

const NOTHING_STARTS: &str = "No service in the project can start until this is fixed.";

fn unreadable(span: Span, path: &str, reason: &ReadError) -> Finding {
    Finding::new(Code::KL001, span, format!("{path} cannot be read: {reason}"))
        .help(match reason {
            ReadError::TooLarge(_) => {
                "kraftlint does not read files this large. Check that it is the right file: configuration is much smaller."
            }
            _ => "Compose and Kafka will probably fail in the same way. Check the path and its permissions.",
        })
        .effect(Effect::RefusesStart, Some(RefusedBy::Compose))
}

fn is_from_env_file(project: &Deployment, service: &str, name: &str) -> bool {
    let process = project.processes.iter().find(|process| process.name.as_str() == service);
    process.and_then(|process| process.variable(name)).is_some_and(|variable| variable.is_from_env_file)
}

fn invalid_env_file_of_stack(span: Span, message: &str) -> Finding {
    Finding::new(Code::KL010, span, format!("docker stack deploy cannot read this env file: {message}"))
        .label("here")
        .help("Write each line as NAME=value, without `export` and without spaces before the `=`. The command deploys nothing until then.")
}

fn one(
    cx: &WholeRun<'_>,
    project: &Deployment,
    problem: &ComposeProblem,
    ours: &HashSet<&str>,
    out: &mut Sink,
) {
    match problem {
        ComposeProblem::Unreadable { referenced_at: asked, path, reason } => {
            if let Some(span) = *asked
                && !matches!(reason, ReadError::Outside | ReadError::NotRegular)
            {
                out.push(unreadable(span, path, reason));
            }
        }
        ComposeProblem::NotUtf8 { span } => out.push(
            Finding::new(Code::KL001, *span, "this file is not UTF-8 text")
                .label("not a valid UTF-8 character")
                .help("Compose rejects files that are not UTF-8. Save this one as UTF-8."),
        ),
        ComposeProblem::Syntax { span, message, enclosing_span: inside } => {
            let mut finding = Finding::new(Code::KL002, *span, format!("Compose cannot parse this YAML: {message}"))
                .label("here")
                .help("Compose rejects the whole file, so no service can start until this is fixed.");
            if let Some(inside) = inside {
                finding = finding.related(*inside, "in the block that starts here");
            }
            out.push(finding);
        }
        ComposeProblem::DuplicateKey { first, second, key } => out.push(
            Finding::new(Code::KL003, *second, format!("the key `{key}` appears twice in the same mapping"))
                .label("defined again here")
                .related(*first, "first defined here")
                .help("Keep only one of the two. Compose rejects a file with a duplicate key.")
                .key(key.clone()),
        ),
        ComposeProblem::Interpolation { span, path } => out.push(
            Finding::new(Code::KL007, *span, format!("Compose cannot interpolate the value of {path}"))
                .label("not a valid ${…}")
                .help(
                    "Compose stops with \"invalid interpolation format\". Use only letters, digits and \
                     underscores in the name, or write $$ if Kafka or a shell should see the dollar sign.",
                ),
        ),
        ComposeProblem::Dotenv { span, message } => out.push(
            Finding::new(Code::KL010, *span, format!("Compose cannot read this env file: {message}"))
                .label("here")
                .help(
                    "Compose rejects the whole project. Write each line as NAME=value, with no space in the name and with every \
                     quote closed.",
                ),
        ),
        ComposeProblem::Invalid { span, message, .. } => {
            let finding = Finding::new(Code::KL010, *span, format!("Compose rejects the file: {message}"));
            out.push(list_entries::advise(cx, finding.label("here").help(NOTHING_STARTS)));
        }
        ComposeProblem::DuplicateContainerName { span, name, .. } => {
            let message = format!("Compose rejects the file: two services have the `container_name` {name}");
            out.push(Finding::new(Code::KL010, *span, message).label("here").help(NOTHING_STARTS));
        }
        ComposeProblem::DuplicateVariable { first, second, name, service } if ours.contains(service.as_str()) => {
            // With an unset variable, the places end before the value.
            let written = |span: &Span| {
                let file = cx.sources.file(span.file);
                let rest = file.bytes().get(span.range().start..).unwrap_or_default();
                rest.split(|b| *b == b'\n').next().unwrap_or_default().trim_ascii()
            };
            let same = cx.sources.text(*first) == cx.sources.text(*second) || written(first) == written(second);
            let mut finding =
                Finding::new(Code::KL005, *second, format!("{name} is set twice for {service}; the last one wins"))
                    .severity(ignored_setting_cost::severity(!is_tuning(name)))
                    .label(if same { "repeats the same value" } else { "overrides the earlier value" })
                    .related(*first, if same { "first defined here" } else { "this value is ignored" })
                    .help("Keep the entry that you want, and remove the other. Compose silently uses the last \
                         entry in the list.")
                    .key(name.clone());
            if same {
                finding = finding.severity(Severity::Info).effect(Effect::Hygiene, None);
            }
            out.push(finding);
        }
        ComposeProblem::QuotedValue { value, name, service } if ours.contains(service.as_str()) => {
            let is_raw = is_from_env_file(project, service, name);
            if is_raw && is_only_for_scripts(cx, name, value) {
                return;
            }
            let help = if is_raw && value.as_str().contains(' ') {
                "Move the variable to `environment` in the compose file, or remove the quotes if no script sources this file. \
                 Unlike Compose, `docker stack deploy` takes each line of an env file as it is."
            } else if is_raw {
                "Remove the quotes. Unlike Compose, `docker stack deploy` takes each line of an env file as it is."
            } else {
                "In list form (- NAME=value), YAML does not remove these quotes. Remove them, or quote the whole entry: - 'NAME=value'."
            };
            let finding =
                Finding::at(Code::KL014, value.slice(), format!("the quotes are part of the value of {name}"))
                    .label("the container gets the quotes too")
                    .help(help)
                    .key(name.clone());
            let finding = properties::without_quotes(finding, value.slice());
            let is_option = jvm::VARIABLES.contains(&name.as_str())
                && value.as_str().trim_start_matches(['"', '\'']).starts_with('-');
            out.push(if is_option {
                finding
                    .severity(Severity::Error)
                    .effect(Effect::RefusesStart, Some(RefusedBy::Image))
                    .help("Java treats the quoted text as a class name: `Could not find or load main class`. \
                         Remove the quotes.")
            } else if matches!(name.trim_start_matches("CONNECT_"), "KEY_CONVERTER" | "VALUE_CONVERTER") {
                finding.severity(Severity::Error).help("Remove the quotes. The worker treats them as part of the class name, and exits.")
            } else {
                finding.idle_if(is_label(name), "the value is only compared with others of its kind")
            });
        }
        ComposeProblem::DuplicateVariable { .. }
        | ComposeProblem::QuotedValue { .. }
        | ComposeProblem::Undeclared { .. }
        | ComposeProblem::Unset { .. }
        | ComposeProblem::Required { .. }
        | ComposeProblem::MissingReference { .. }
        | ComposeProblem::WindowsPath(_)
        | ComposeProblem::UnreadInput(_) => {}
    }
}
