//! `kraftlint show`: what the files say, without findings.

use std::io::{self, IsTerminal as _};

use std::collections::HashSet;

use super::args::{RuleArgs, ShowArgs, ShowFormat};
use super::check::{nothing_found, options};
use super::{CommandError, Outcome, note, print, read, saved_state};
use crate::input::RunInput;
use crate::names::ShortNames;
use crate::output;
use crate::output::show::ShowRequest;
use kraftlint_checks::join_names;
use kraftlint_checks::report::{Node, Report};
use kraftlint_checks::settings::Detail;
use kraftlint_model::Model;
use kraftlint_reading::compose;
use kraftlint_reading::source::{Glob, Sources};

pub(super) fn run(args: &ShowArgs) -> Result<Outcome, CommandError> {
    if args.compose {
        return show_compose(
            args,
            &read::top(&args.reading, &RuleArgs::default(), read::GitRequest::default())?,
        );
    }
    let mut input = read::input(&args.reading, &RuleArgs::default())?;
    input.notes.iter().for_each(|line| note(&output::plain(&format!("note: {line}"))));
    input.settings.detail = if args.all { Detail::Defaults } else { Detail::Settings };
    saved_state::read(&mut input, &args.state)?;
    let (mut report, model) = input.lint();
    saved_state::require_use(&input, &model, &report)?;
    for flaw in model.states.iter().flat_map(|saved| &saved.state.flaws) {
        note(&output::plain(&format!("note: {} {}", report.sources.name(flaw.span.file), flaw.description)));
    }
    let chosen = args.node.as_ref().map(|name| meant_by(name, &report, &model)).transpose()?;
    // The text begins with the checklist of the whole cluster.
    if let Some(chosen) = chosen.as_ref().filter(|_| !matches!(args.format, ShowFormat::Text)) {
        keep(chosen, &mut report);
    }
    if matches!(args.format, ShowFormat::Properties) && report.node_count() > 1 {
        return Err(CommandError(format!("choose one with --node: {}", names(&report))));
    }
    print(|out| match args.format {
        ShowFormat::Json => output::show_json(&report, args.all, out),
        ShowFormat::Text => {
            let wanted = ShowRequest {
                defaults: args.all,
                nodes: chosen.as_ref(),
                folds_rows: io::stdout().is_terminal(),
            };
            output::show::write_part(&report, wanted, &options(args.color.wanted(), false), out)
        }
        ShowFormat::Properties => {
            report.nodes().try_for_each(|node| output::properties::write(node, &report, &model, out))
        }
    })?;
    if report.node_count() + report.client_count() == 0 {
        return Ok(nothing_found(&input, &report));
    }
    Ok(Outcome::Clean)
}

/// The nodes that `name` means: the one of that name, or else those with that short name, the pods of that workload and all
/// that match it as a pattern.
fn meant_by(name: &str, report: &Report, model: &Model) -> Result<HashSet<String>, CommandError> {
    let glob = Glob::new(name).map_err(|why| CommandError(format!("--node: `{name}`: {why}")))?;
    let nodes = || report.nodes();
    let is_name = nodes().any(|n| n.name == name);
    let has_plain_name =
        |node: &str| model.compose.stages.name_without_stage(node).is_some_and(|plain| glob.matches(&plain));
    let pods =
        model.nodes.iter().filter(|node| model.workload_name(node) == name || has_plain_name(&node.name));
    let mut others: HashSet<String> = pods.map(|node| node.name.clone()).collect();
    for cluster in report.clusters.iter() {
        let short = ShortNames::of(cluster);
        others.extend(
            cluster.nodes.iter().map(|node| node.name.clone()).filter(|long| short.get(long) == name),
        );
    }
    let is_meant = |n: &Node| {
        if is_name {
            n.name == name || model.compose.stages.name_without_stage(&n.name).as_deref() == Some(name)
        } else {
            glob.matches(&n.name) || others.contains(&n.name)
        }
    };
    if report.node_count() > 0 && !nodes().any(is_meant) {
        return Err(CommandError(format!("--node: there is no node `{name}`, only {}", names(report))));
    }
    Ok(nodes().filter(|node| is_meant(node)).map(|node| node.name.clone()).collect())
}

fn keep(nodes: &HashSet<String>, report: &mut Report) {
    for cluster in report.clusters.iter_mut() {
        cluster.nodes.retain(|node| nodes.contains(&node.name));
        cluster.clients.clear();
        cluster.tools.clear();
    }
    let clusters = std::mem::take(&mut report.clusters);
    report.clusters = clusters.iter().filter(|c| !c.nodes.is_empty()).cloned().collect();
}

fn names(report: &Report) -> String {
    let nodes = report.nodes();
    join_names(&nodes.map(|n| n.name.as_str()).collect::<Vec<_>>())
}

/// `kraftlint show --compose`: exit code 1 when Compose refuses the project.
fn show_compose(args: &ShowArgs, input: &RunInput) -> Result<Outcome, CommandError> {
    let [at] = input.roots.as_slice() else {
        return Err(CommandError("--compose shows one project; name one PATH".to_owned()));
    };
    let (mut sources, disk) = (Sources::default(), input.disk());
    let Some(resolved) = compose::resolve_project(&disk, &mut sources, at, &input.settings.compose) else {
        note(&output::plain(&format!("kraftlint: no compose file in {at} or above it")));
        return Ok(Outcome::NothingFound);
    };
    kraftlint_checks::hide_secrets_of(&resolved.project, &mut sources);
    let write = match args.format {
        ShowFormat::Properties => return Err(CommandError("--compose prints text or json".to_owned())),
        ShowFormat::Json => output::compose::json,
        ShowFormat::Text => output::compose::text,
    };
    print(|out| write(&resolved, &sources, &input.settings.path_base, out))?;
    Ok(if resolved.refused.is_some() { Outcome::Findings } else { Outcome::Clean })
}
