//! KL009: a file that Compose or a container should read but that does not exist.

pub(super) mod windows_path;

use std::cell::LazyCell;

use crate::base::lookups::jaas_file::needed_jaas_file;
use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::{MissingFileFacts, Table};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::container::MountKind;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut nodes: Table<DeploymentRef, Vec<&Node>> =
        cx.model.deployments.iter().map(|_| Vec::new()).collect();
    for node in &cx.model.nodes {
        if let Some(all) = node.process.and_then(|at| nodes.get_mut(at.deployment)) {
            all.push(node);
        }
    }
    let programs: HashSet<ProcessRef> = cx.model.kafka_programs_with_mounts().map(|(at, _)| at).collect();
    for ((at, deployment), nodes) in cx.model.deployments.entries().zip(&nodes) {
        // A fragment's paths may be relative to another folder, and projects without Kafka are out of scope.
        if deployment.is_fragment || nodes.is_empty() {
            continue;
        }
        let first = nodes.first().and_then(|n| cx.cluster_of(n));
        let cluster = first.filter(|c| nodes.iter().all(|n| cx.cluster_of(n) == Some(*c)));
        let mut found: Vec<Finding> = Vec::new();
        let mut index: HashMap<(&str, &str), usize> = HashMap::default();
        let ours = nodes.iter().filter_map(|n| deployment.processes.get(n.process?.process));
        let needed = LazyCell::new(|| deployment.with_dependencies(ours.map(|s| s.name.as_str())));
        for problem in &deployment.problems {
            let ComposeProblem::MissingReference { span, path, referring_key: what } = problem else {
                continue;
            };
            if cx
                .model
                .paths
                .missing_files
                .get(path)
                .is_some_and(|a| a.is_created_by_script || a.is_started_from_that_folder)
            {
                continue;
            }
            // Env files often exist on one machine only. Only those of services that Kafka needs are in scope.
            let mut asking = asking(deployment, *span);
            if asking.clone().next().is_some() && !asking.any(|s| needed.contains(s.name.as_str())) {
                continue;
            }
            let mut finding = reference(cx, deployment, *span, path, what);
            finding.cluster = cluster;
            finding.nodes = nodes.iter().map(|n| n.node_ref).collect();
            put(&mut found, &mut index, (path, what), finding);
        }
        for node in nodes {
            let Some(process) = node.process.and_then(|at| deployment.processes.get(at.process)) else {
                continue;
            };
            let read = node.settings_gap.as_ref().map(|gap| gap.span);
            for (source, mut finding) in mounts(cx, process, read, needed_jaas_file(node, process)) {
                cx.blame(node, &mut finding);
                put(&mut found, &mut index, (source, "mount"), finding);
            }
        }
        // The programs beside the brokers.
        let is_program = |process: usize| programs.contains(&ProcessRef { deployment: at, process });
        for (_, process) in deployment.processes.iter().enumerate().filter(|(s, _)| is_program(*s)) {
            for (source, mut finding) in mounts(cx, process, None, None) {
                finding.cluster = cluster;
                put(&mut found, &mut index, (source, "mount"), finding);
            }
        }
        out.append(&mut found);
    }
}

/// Reports a missing file once, with every place that refers to it, and with the severity of the worst.
fn put<'m>(
    found: &mut Vec<Finding>,
    index: &mut HashMap<(&'m str, &'m str), usize>,
    file: (&'m str, &'m str),
    finding: Finding,
) {
    let known = index.get(&file).and_then(|i| found.get_mut(*i));
    let Some(known) = known else {
        index.insert(file, found.len());
        found.push(finding);
        return;
    };
    let mut one = known.clone().related(finding.primary.span, "also used here");
    for node in &finding.nodes {
        one.add_node(*node);
    }
    if finding.current_severity() > one.current_severity() {
        one.raise(finding.current_severity());
        one = one.effect(finding.impact.effect, finding.impact.refused_by);
    }
    *known = one;
}

fn reference(cx: &WholeRun<'_>, deployment: &Deployment, span: Span, path: &str, what: &str) -> Finding {
    let absent = cx.model.paths.missing_files.get(path).cloned().unwrap_or_default();
    let env_file = what == "env_file";
    let message = format!("the {what} {path} does not exist");
    let advice = match &absent.resolves_from {
        Some((_, right)) if absent.sample.is_none() => {
            format!("Paths are relative to the folder of the compose file. Did you mean {right}?")
        }
        _ => advice(&absent, path, env_file),
    };
    let mut finding = Finding::new(Code::KL009, span, message)
        .label("file not found")
        .help("Compose rejects the whole project, so no service starts.")
        .advise(advice.to_string());
    let asks = asking(deployment, span);
    let switched =
        env_file && asks.clone().next().is_some() && asks.clone().all(|s| !s.workload().profiles.is_empty());
    if switched {
        finding = finding
            .severity(Severity::Info)
            .help("If the service's profile is active, Compose rejects the whole project.")
            .advise(advice);
    } else if is_local(&absent)
        || env_file && (!absent.is_in_repository || path::file_name(path).starts_with(".env"))
    {
        finding = finding.severity(Severity::Info);
    }
    // The file may well exist on the user's machine, so its settings are unknown rather than wrong.
    if finding.current_severity() == Severity::Info {
        finding.gap = Some(match absent.sample {
            Some(example) if path::file_name(path) == ".env" => GapKind::MissingDotenv(example),
            _ => gap_kinds::at(cx, span, gap_kinds::missing_file(path)),
        });
    }
    finding
}

/// The services whose env file is named at `span`.
fn asking(deployment: &Deployment, span: Span) -> impl Iterator<Item = &Process> + Clone {
    deployment.processes.iter().filter(move |s| s.environment_gap.as_ref().is_some_and(|o| o.span == span))
}

/// True for a file that is kept out of the repository on purpose, so that every user has to create it.
fn is_local(absent: &MissingFileFacts) -> bool {
    absent.is_git_ignored || absent.sample.is_some()
}

fn advice(absent: &MissingFileFacts, file: &str, env_file: bool) -> String {
    match (&absent.sample, absent.is_git_ignored) {
        (Some(sample), _) => {
            format!("Copy {} to {} and fill it in.", path::file_name(sample), path::file_name(file))
        }
        (None, true) => format!(
            "A .gitignore keeps it out of the repository, so create {file} in each checkout. Commit an example next to it."
        ),
        (None, false) if !env_file => format!("Add {file}, or remove the reference."),
        (None, false) => {
            format!("Add {file}, or remove the reference. If the file is optional, write `required: false`.")
        }
    }
}

/// Missing files that are mounted one by one. Docker creates a folder in place of a missing file, but no container for a config without its
/// file (docker compose `pkg/compose/create.go`: `buildContainerConfigMounts` binds without creating the source).
/// `read`: the place of a mount whose file certainly has the settings. A node does not start without its `jaas_file` either.
fn mounts<'m>(
    cx: &WholeRun<'m>,
    process: &'m Process,
    read: Option<Span>,
    jaas_file: Option<&str>,
) -> Vec<(&'m str, Finding)> {
    let mut found = Vec::new();
    for mount in &process.mounts {
        let MountSource::Bind(written, Some(source)) = &mount.source else { continue };
        let Some(absent) = cx.model.paths.missing_files.get(source).filter(|a| !a.is_created_by_script)
        else {
            continue;
        };
        let target = mount.target.as_str();
        // The command looks whether the file is there.
        let looks = |command: &Command| {
            kraftlint_knowledge::script::is_test_command(command)
                && command.texts().skip(1).take(2).eq(["-f", target])
        };
        if process.actions().commands.iter().any(looks) {
            continue;
        }
        let read = read.is_some_and(|place| place == mount.target.span()) || jaas_file == Some(target);
        let then = match (&absent.sample, absent.is_git_ignored) {
            (Some(sample), _) => {
                format!(
                    "Before you start the project, copy {} to {source} and fill it in.",
                    path::file_name(sample)
                )
            }
            (None, _) if absent.namesake.is_some() => {
                format!(
                    "There is a file with this name at {}. If that is the right file, mount it instead.",
                    absent.namesake.as_deref().unwrap_or_default()
                )
            }
            (None, true) => {
                "A .gitignore keeps it out of the repository, so create it before you start the project."
                    .to_owned()
            }
            (None, false) => "Add the file, or remove the mount.".to_owned(),
        };
        let is_config = mount.kind == MountKind::Config;
        let effect = if is_config {
            (Effect::RefusesStart, Some(RefusedBy::Compose))
        } else if read {
            (Effect::RefusesStart, Some(RefusedBy::Broker))
        } else {
            (Effect::Misbehaves, None)
        };
        let fails = if is_config {
            "Docker cannot create the container: `bind source path does not exist`.".to_owned()
        } else {
            format!(
                "Docker creates an empty directory instead, on the host and at {target}, so anything that \
                 reads the file fails."
            )
        };
        let severity = match is_config {
            _ if is_local(absent) || absent.is_outside_repository => Severity::Info,
            // Only the server of Kerberos can make one.
            _ if source.ends_with(".keytab") => Severity::Info,
            true if absent.is_in_repository => Severity::Error,
            _ => Severity::Warning,
        };
        let message = format!("{source} does not exist, but is mounted as a file at {target}");
        let finding = Finding::at(Code::KL009, written.slice(), message)
            .label("file not found")
            .help(fails)
            .advise(then)
            .severity(severity)
            .effect(effect.0, effect.1);
        found.push((source.as_str(), finding));
    }
    found
}
