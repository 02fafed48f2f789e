//! `kraftlint show`: prints the clusters, the effective settings of their nodes, or a resolved Compose project.

use std::collections::HashSet;
use std::io::{self, IsTerminal as _};

use super::args::{RuleArgs, ShowArgs, ShowFormat};
use super::nothing_found::report_nothing_found;
use super::{CommandError, Outcome, print_note, print_output, read, saved_state, terminal};
use crate::input::RunInput;
use crate::names::ShortNames;
use crate::output;
use crate::output::show::ShowRequest;
use kraftlint_checks::join_names;
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Detail;
use kraftlint_model::compose::stage::{BASE_ONLY_STAGE, StageKind, name_in_stage};
use kraftlint_model::{Model, Node};
use kraftlint_reading::compose;
use kraftlint_reading::source::{Glob, Sources};

pub(super) fn run(args: &ShowArgs) -> Result<Outcome, CommandError> {
    if args.compose {
        let input = read::top_level_input(&args.reading, &RuleArgs::default(), read::GitRequest::default())?;
        return show_compose(args, &input);
    }
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.notes.iter().for_each(|line| print_note(&output::plain(&format!("note: {line}"))));
    input.settings.detail = if args.all { Detail::Defaults } else { Detail::Settings };
    saved_state::read(&mut input, &args.state)?;
    let (mut report, model) = input.lint();
    saved_state::ensure_all_used(&input, &model, &report)?;
    for flaw in model.states.iter().flat_map(|saved| &saved.state.flaws) {
        print_note(&output::plain(&format!(
            "note: {} {}",
            report.sources.name(flaw.span.file),
            flaw.description
        )));
    }

    let selected =
        args.node.as_ref().map(|name| select_nodes(name, args.format, &report, &model)).transpose()?;
    // The text format starts with the checks of the whole cluster, so it needs all nodes and filters them itself.
    if let Some(selected) = &selected
        && args.format != ShowFormat::Text
    {
        retain_nodes(selected, &mut report);
    }
    if args.format == ShowFormat::Properties && report.node_count() > 1 {
        return Err(CommandError(format!("choose one with --node: {}", list_nodes(&report))));
    }
    print_output(|out| match args.format {
        ShowFormat::Json => output::show_json(&report, args.all, out),
        ShowFormat::Text => {
            let request = ShowRequest {
                includes_defaults: args.all,
                nodes: selected.as_ref(),
                wraps_rows: io::stdout().is_terminal(),
            };
            output::show::write_part(&report, request, &terminal::stdout_options(args.color), out)
        }
        ShowFormat::Properties => {
            report.nodes().try_for_each(|node| output::properties::write(node, &report, &model, out))
        }
    })?;
    if report.node_count() + report.client_count() == 0 {
        return Ok(report_nothing_found(&input, &report));
    }
    Ok(Outcome::Clean)
}

/// Returns the long names of the nodes that `--node NAME` selects. Fails if there are nodes but none matches.
///
/// An exact long name takes precedence. Otherwise `name` may be a pattern, a short name or the name of a workload.
fn select_nodes(
    name: &str,
    format: ShowFormat,
    report: &Report,
    model: &Model,
) -> Result<HashSet<String>, CommandError> {
    let glob = Glob::new(name).map_err(|reason| CommandError(format!("--node: `{name}`: {reason}")))?;
    let is_long_name = report.nodes().any(|node| node.name == name);
    let alias_matches = nodes_with_matching_alias(name, &glob, report, model);

    let mut selected = HashSet::new();
    for node in report.nodes() {
        let is_match = if is_long_name {
            // `mq/kafka1` also selects `mq/prod/kafka1`, which is the same service started with another override file.
            // A property file only holds one node, though.
            let is_in_other_stage =
                model.compose.stages.name_without_stage(&node.name).as_deref() == Some(name);
            node.name == name || (is_in_other_stage && format != ShowFormat::Properties)
        } else {
            glob.matches(&node.name) || alias_matches.contains(node.name.as_str())
        };
        if is_match {
            selected.insert(node.name.clone());
        }
    }
    if selected.is_empty() && report.node_count() > 0 {
        return Err(CommandError(format!("--node: there is no node `{name}`, only {}", list_nodes(report))));
    }
    Ok(selected)
}

/// Returns the long names of the nodes whose workload, short name or former name is `name`, or whose name without its stage
/// (`mq/kafka1` for `mq/prod/kafka1`) matches `glob`.
fn nodes_with_matching_alias<'a>(
    name: &str,
    glob: &Glob,
    report: &'a Report,
    model: &'a Model,
) -> HashSet<&'a str> {
    let mut matches = HashSet::new();
    for node in &model.nodes {
        if model.workload_name(node) == name
            || former_name(node, model).as_deref() == Some(name)
            || model.compose.stages.name_without_stage(&node.name).is_some_and(|alias| glob.matches(&alias))
        {
            matches.insert(node.name.as_str());
        }
    }
    for cluster in report.clusters.iter() {
        let short_names = ShortNames::for_cluster(cluster);
        let long_names = cluster.nodes.iter().map(|node| node.name.as_str());
        matches.extend(long_names.filter(|long_name| short_names.get(long_name) == name));
    }
    matches
}

/// Returns the name that another release of kraftlint gave the node, such as `base/kafka1` in a base without its overlay.
fn former_name(node: &Node, model: &Model) -> Option<String> {
    let is_assumed = model.stage_of(node.process).is_some_and(|stage| stage.kind == StageKind::Assumed);
    let stage = if is_assumed {
        BASE_ONLY_STAGE
    } else {
        model.compose.stages.former_stages_of(node.process).first()?
    };
    Some(name_in_stage(&node.name, stage))
}

/// Reduces `report` to `nodes`: removes the other nodes, all clients and tools, and the clusters that become empty.
fn retain_nodes(nodes: &HashSet<String>, report: &mut Report) {
    for cluster in report.clusters.iter_mut() {
        cluster.nodes.retain(|node| nodes.contains(&node.name));
        cluster.clients.clear();
        cluster.tools.clear();
    }
    let clusters = std::mem::take(&mut report.clusters);
    report.clusters = clusters.iter().filter(|cluster| !cluster.nodes.is_empty()).cloned().collect();
}

/// Returns the long names of the nodes as a list for an error message.
fn list_nodes(report: &Report) -> String {
    join_names(&Vec::from_iter(report.nodes().map(|node| node.name.as_str())))
}

/// Prints the resolved Compose project with its secrets masked. Returns [`Outcome::Findings`] if Compose rejects it.
fn show_compose(args: &ShowArgs, input: &RunInput) -> Result<Outcome, CommandError> {
    let [path] = input.roots.as_slice() else {
        return Err(CommandError("--compose shows one project; name one PATH".to_owned()));
    };
    let (mut sources, disk) = (Sources::default(), input.disk());
    let Some(resolved) = compose::resolve_project(&disk, &mut sources, path, &input.settings.compose) else {
        print_note(&output::plain(&format!("kraftlint: no compose file in {path} or above it")));
        return Ok(Outcome::NothingFound);
    };
    kraftlint_checks::hide_secrets_of(&resolved.project, &mut sources);
    let write = match args.format {
        ShowFormat::Properties => return Err(CommandError("--compose prints text or json".to_owned())),
        ShowFormat::Json => output::compose::json,
        ShowFormat::Text => output::compose::write_yaml,
    };
    print_output(|out| write(&resolved, &sources, &input.settings.path_base, out))?;
    Ok(if resolved.refused.is_some() { Outcome::Findings } else { Outcome::Clean })
}
