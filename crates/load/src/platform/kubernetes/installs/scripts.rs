//! `helm install` and `helm upgrade` in scripts, pipelines and task runners.

use super::super::commands::DeployToolCall;
use super::install::{ChartInstall, InstalledChart};
use super::tree::{self, scalar};
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;

/// The options that take no value. Any other does.
const SWITCHES: [&str; 22] = [
    "--atomic",
    "--cleanup-on-fail",
    "--create-namespace",
    "--debug",
    "--dependency-update",
    "--devel",
    "--dry-run",
    "--force",
    "--generate-name",
    "--hide-notes",
    "--insecure-skip-tls-verify",
    "--install",
    "--no-hooks",
    "--reset-then-reuse-values",
    "--reset-values",
    "--reuse-values",
    "--rollback-on-failure",
    "--skip-crds",
    "--wait",
    "--wait-for-jobs",
    "-g",
    "-i",
];

fn helm(command: &Command) -> Option<DeployToolCall<'_>> {
    DeployToolCall::with(command, &["helm", "helm3"], |option| !SWITCHES.contains(&option))
}

pub(super) fn find(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<ChartInstall> {
    let mut scripts = Vec::new();
    for (candidate, file) in candidates {
        // Many manifests have a label with `helm.sh`.
        let sign = if candidate.role == Role::Yaml { "helm " } else { "helm" };
        let found = reader.scripts_with(candidate.role, *file, &[sign]);
        scripts.extend(found.into_iter().map(|script| (path::parent(&candidate.path), script)));
    }
    let calls = || {
        scripts.iter().flat_map(|(folder, script)| {
            script.commands.iter().filter_map(move |command| Some((*folder, command, helm(command)?)))
        })
    };
    let mut repositories = HashMap::default();
    for (.., call) in calls() {
        if let ("repo", [_, alias, address]) = (call.verb, call.arguments.as_slice()) {
            repositories.insert(alias.as_str(), address.as_str());
        }
    }
    calls()
        .filter_map(|(folder, command, call)| install(reader, folder, command, &call, &repositories))
        .collect()
}

fn install(
    reader: &mut Reader<'_>,
    folder: &str,
    command: &Command,
    call: &DeployToolCall<'_>,
    repositories: &HashMap<&str, &str>,
) -> Option<ChartInstall> {
    let is_unnamed = call.all(&["--generate-name", "-g"]).next().is_some();
    let (name, chart, rest) = match call.arguments.as_slice() {
        [chart, rest @ ..] if is_unnamed => ("", chart, rest),
        [name, chart, rest @ ..] => (name.as_str(), chart, rest),
        _ => return None,
    };
    if !matches!(call.verb, "install" | "upgrade") {
        return None;
    }

    let which = match (call.all(&["--repo"]).last(), chart.as_str().split_once('/')) {
        (Some(address), _) => InstalledChart::remote(address.as_str(), chart.as_str())?,
        (None, Some((alias, name))) if repositories.contains_key(alias) => {
            InstalledChart::remote(repositories.get(alias)?, name)?
        }
        _ => InstalledChart::named("", chart.as_str())?,
    };
    let namespace = call.all(&["-n", "--namespace"]).last();
    let mut install =
        ChartInstall::new(which, chart.span(), folder).named(name, namespace.map_or("", Slice::as_str));
    install.version = call.all(&["--version"]).last().map(Slice::to_text);

    for file in call.all(&["-f", "--values"]).flat_map(|files| files.split(b',')) {
        match &command.input {
            Some(CommandInput::Text(text)) if file.as_str() == "-" => install.add(&scalar(text.clone())),
            _ => install.add_named(reader, folder, &file.to_text()),
        }
    }
    for pair in call.all(&["--set"]).flat_map(|pairs| tree::split(pairs, b',')) {
        match pair.split_once(b'=') {
            Some((key, value)) => install.set(key, value),
            None => install.hidden = Some(pair.span()),
        }
    }
    for pair in call.all(&["--set-string"]).flat_map(|pairs| tree::split(pairs, b',')) {
        match pair.split_once(b'=') {
            Some((key, value)) => install.set_text(key, value),
            None => install.hidden = Some(pair.span()),
        }
    }
    for (key, value) in
        call.all(&["--set-file", "--set-json", "--set-literal"]).filter_map(|pair| pair.split_once(b'='))
    {
        install.set(key, Text::hole(value.span()).slice());
    }

    // Unseen values may come from the running release, or from more options in a variable.
    let more = call.all(&["--reuse-values", "--reset-then-reuse-values"]).chain(rest.iter().copied()).next();
    install.open_end = more.map(Slice::span);
    Some(install)
}
