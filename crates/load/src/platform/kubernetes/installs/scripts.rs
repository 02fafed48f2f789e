//! Finds `helm install` and `helm upgrade` in scripts, pipelines and task runners.

use super::super::commands::DeployToolCall;
use super::install::ChartInstall;
use super::installed_chart::InstalledChart;
use super::set_syntax;
use super::tree::scalar;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::CommandInput;

/// The options of Helm that take no value. All others are assumed to take one.
const FLAGS: [&str; 22] = [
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

/// A command that runs Helm.
struct HelmCall<'s> {
    /// The folder of the file that contains the command.
    folder: &'s str,
    command: &'s Command,
    parsed: DeployToolCall<'s>,
}

/// The address of each repository, by the alias that `helm repo add` gives it.
type Repositories<'s> = HashMap<&'s str, &'s str>;

/// A method that sets the value at a path, such as [`ChartInstall::set`].
type ValueSetter = fn(&mut ChartInstall, Slice<'_>, Slice<'_>);

/// Returns the installations that the commands in `candidates` make.
pub(super) fn find(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) -> Vec<ChartInstall> {
    let mut scripts = Vec::new();
    for (candidate, file) in candidates {
        // The space keeps out the many manifests that have a label with `helm.sh`.
        let keyword = if candidate.role == Role::Yaml { "helm " } else { "helm" };
        for script in reader.scripts_mentioning(candidate.role, *file, &[keyword]) {
            scripts.push((path::parent(&candidate.path), script));
        }
    }

    let mut calls = Vec::new();
    let mut repositories = Repositories::default();
    for (folder, script) in &scripts {
        for command in &script.commands {
            let Some(parsed) = parse_helm_command(command) else { continue };
            // `helm repo add ALIAS ADDRESS`
            if let ("repo", [_, alias, address]) = (parsed.verb, parsed.arguments.as_slice()) {
                repositories.insert(alias.as_str(), address.as_str());
            }
            calls.push(HelmCall { folder, command, parsed });
        }
    }
    calls.iter().filter_map(|call| read_install(reader, call, &repositories)).collect()
}

fn parse_helm_command(command: &Command) -> Option<DeployToolCall<'_>> {
    DeployToolCall::parse_with_options(command, &["helm", "helm3"], |option| !FLAGS.contains(&option))
}

/// Reads `helm install NAME CHART` or `helm upgrade NAME CHART`. Returns `None` for other commands, and for irrelevant charts.
fn read_install(
    reader: &mut Reader<'_>,
    call: &HelmCall<'_>,
    repositories: &Repositories<'_>,
) -> Option<ChartInstall> {
    let parsed = &call.parsed;
    if !matches!(parsed.verb, "install" | "upgrade") {
        return None;
    }
    let has_generated_name = parsed.option_values(&["--generate-name", "-g"]).next().is_some();
    let (name, reference, extra_arguments) = match parsed.arguments.as_slice() {
        [chart, rest @ ..] if has_generated_name => ("", chart, rest),
        [name, chart, rest @ ..] => (name.as_str(), chart, rest),
        _ => return None,
    };

    let chart = resolve_chart(parsed, reference.as_str(), repositories)?;
    let namespace = parsed.option_values(&["-n", "--namespace"]).last().map_or("", Slice::as_str);
    let mut install =
        ChartInstall::new(chart, reference.span(), call.folder).with_release_name(name, namespace);
    install.version = parsed.option_values(&["--version"]).last().map(Slice::to_text);
    add_values_files(reader, &mut install, call);
    apply_set_options(&mut install, parsed);

    // Further values may come from the running release, or from options in a variable.
    let reuse_flag = parsed.option_values(&["--reuse-values", "--reset-then-reuse-values"]).next();
    install.possible_extra_values = reuse_flag.or(extra_arguments.first().copied()).map(Slice::span);
    Some(install)
}

/// Resolves the chart argument of `call`, such as `bitnami/kafka`, `./chart`, or `kafka` with `--repo`.
fn resolve_chart(
    call: &DeployToolCall<'_>,
    reference: &str,
    repositories: &Repositories<'_>,
) -> Option<InstalledChart> {
    if let Some(address) = call.option_values(&["--repo"]).last() {
        return InstalledChart::from_repository(address.as_str(), reference);
    }
    if let Some((alias, name)) = reference.split_once('/')
        && let Some(address) = repositories.get(alias)
    {
        return InstalledChart::from_repository(address, name);
    }
    InstalledChart::resolve("", reference)
}

/// Adds the values of each `-f` or `--values` option, which names comma-separated files, or standard input with `-`.
fn add_values_files(reader: &mut Reader<'_>, install: &mut ChartInstall, call: &HelmCall<'_>) {
    for file in call.parsed.option_values(&["-f", "--values"]).flat_map(|files| files.split(b',')) {
        match &call.command.input {
            // `helm install -f - <<EOF`
            Some(CommandInput::Text(text)) if file.as_str() == "-" => {
                install.add_values(&scalar(text.clone()))
            }
            _ => install.add_file_by_path(reader, call.folder, &file.to_text()),
        }
    }
}

/// Applies `--set` and its variants. The values of `--set-file`, `--set-json` and `--set-literal` are left unknown.
fn apply_set_options(install: &mut ChartInstall, call: &DeployToolCall<'_>) {
    let setters: [(&'static [&str], ValueSetter); 2] =
        [(&["--set"], ChartInstall::set), (&["--set-string"], ChartInstall::set_string)];
    for (option, set) in setters {
        for pair in call.option_values(option).flat_map(|pairs| set_syntax::split(pairs, b',')) {
            match pair.split_once(b'=') {
                Some((key, value)) => set(install, key, value),
                // In `--set $OVERRIDES`, the key is unknown.
                None => install.unreadable_values = Some(pair.span()),
            }
        }
    }

    for pair in call.option_values(&["--set-file", "--set-json", "--set-literal"]) {
        if let Some((key, value)) = pair.split_once(b'=') {
            install.set(key, Text::hole(value.span()).slice());
        }
    }
}
