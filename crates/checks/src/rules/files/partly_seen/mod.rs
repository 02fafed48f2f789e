//! KL903: input that kraftlint could not see, so that checks were skipped.

pub(super) mod not_compared;
pub(super) mod saved_output;
pub(super) mod set_aside;

use crate::rules::platform::wording::supply;
use crate::rules::prelude::*;
use knowledge::secret::is_secret_key;
use reading::compose::Problem;
use reading::source::ReadError;

/// A node, its cluster, and the place to report.
type Place<'m> = (ClusterRef, &'m Node, Span);

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    // KL009 already reports the missing files of projects with nodes, if only as a hint; with `--strict` they count here too.
    let kafka: HashSet<DeploymentRef> =
        cx.model.nodes.iter().filter_map(|n| n.process).map(|s| s.deployment).collect();
    let with_nodes = || cx.model.deployments.entries().filter(|(i, p)| kafka.contains(i) && !p.fragment);
    let missing = with_nodes().flat_map(|(_, p)| &p.problems).filter_map(|p| match p {
        Problem::MissingReference { span, .. } => Some(*span),
        _ => None,
    });
    let mut reported: HashSet<Span> = missing.filter(|_| !cx.settings.strict).collect();
    // One finding for each image, however many nodes and clusters run it.
    let mut images = Groups::default();
    let mut implied = Groups::default();
    for (c, cluster) in cx.clusters() {
        for node in cx.nodes(cluster) {
            let unknown = left_to_script(node).or_else(|| unknown_values(cx, node));
            out.extend(unknown.map(|finding| finding.node(node).cluster(c)));
            if let Some(image) = node.unknown_image {
                images.add(cx.sources.text(image), (c, node, image));
            }
            let Some(gap) = node.owners_gap().filter(|gap| !reported.contains(&gap.span)) else {
                continue;
            };
            if supply::has_operator_defaults(cx, node) {
                continue;
            }
            reported.insert(gap.span);
            let process = node.process.and_then(|at| cx.model.deployment_of(at)?.processes.get(at.process));
            if let Some(image) = process.and_then(|s| s.image.as_ref()).filter(|_| gap.span == node.anchor) {
                implied.add((&gap.why, image.as_str()), (c, node, gap.span));
                continue;
            }
            out.push(
                finding(
                    gap.span,
                    format!(
                        "some settings of {} may be missing here: {}",
                        cx.model.workload_name(node),
                        gap.why
                    ),
                )
                .help(FINISHED)
                .node(node)
                .cluster(c),
            );
        }
    }
    out.extend(images.into_values().filter_map(|nodes| unknown_image(&nodes)));
    for ((why, _), nodes) in implied {
        let message = |names: String| format!("some settings of {names} may be missing here: {why}");
        out.extend(of_nodes(&nodes, message).map(|f| f.label("not seen").help(FINISHED)));
    }
    // Unseen input only matters in projects with nodes.
    let deployments = cx.model.deployments.entries().filter(|(i, _)| kafka.contains(i));
    for problem in deployments.flat_map(|(_, p)| &p.problems) {
        match problem {
            Problem::NotSeen(gap) if !reported.contains(&gap.span) => {
                out.push(finding(gap.span, format!("not checked: {}", gap.why)))
            }
            Problem::Unreadable {
                asked: Some(span),
                path,
                reason: reason @ (ReadError::Outside | ReadError::NotRegular),
            } => {
                out.push(finding(*span, format!("{path} is not read: {reason}")));
            }
            Problem::MissingReference { span, path, what } if !reported.contains(span) => {
                out.push(finding(
                    *span,
                    format!("the {what} {path} does not exist, so its settings are unknown"),
                ));
            }
            _ => {}
        }
    }
    for problem in &cx.model.problems {
        if let Problem::NotSeen(gap) = problem {
            out.push(finding(gap.span, format!("not checked: {}", gap.why)));
        }
        let Problem::Unreadable { path, reason, .. } = problem else { continue };
        if let (Some(file), ReadError::Outside | ReadError::NotRegular) = (cx.sources.find(path), reason) {
            let span = Span { file, start: 0, end: 0 };
            out.push(finding(span, format!("{path} is not read: {reason}")));
        }
    }
}

/// The nodes of a cluster cannot be compared without these.
const COMPARED: [&str; 7] = [
    "node.id",
    "process.roles",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "inter.broker.listener.name",
    "message.max.bytes",
];

/// A node that has all of its settings, but not all of the values that matter most.
fn unknown_values(cx: &WholeRun<'_>, node: &Node) -> Option<Finding> {
    let keys = COMPARED.iter().filter(|key| !supply::is_left_to_operator(node, key));
    let settings = keys.filter_map(|key| node.settings.get(key));
    let unknown: Vec<_> = settings.filter(|setting| setting.value.known().is_none()).collect();
    let first = unknown.first().filter(|_| node.owners_gap().is_none())?;
    let keys: Vec<&str> = unknown.iter().map(|setting| setting.key()).collect();
    let are = if keys.len() == 1 { "is" } else { "are" };
    let deployment = cx.model.deployment_of(node.process);
    let is_unset = |problem: &Problem| matches!(problem, Problem::Unset { .. });
    let is_rendered = node.host.is_some() && cx.sources.file(node.anchor.file).rendering().is_some();
    let help = match deployment.is_some_and(|deployment| deployment.problems.iter().any(is_unset)) {
        true => "Some checks were skipped. To run them, set the variables with --env or --env-file.",
        false if is_rendered => {
            "It depends on a fact, a secret, the result of a task, or a variable that these files do not set for this host. Some checks \
             were skipped. To run them, set it in the inventory."
        }
        false => FINISHED,
    };
    let message = format!("{} of {node} {are} not known", join_names(&keys));
    let hole = first
        .value
        .as_str()
        .find(HOLE)
        .filter(|_| is_rendered)
        .map(|at| first.value.slice().range(at..at + HOLE.len_utf8()));
    let mut finding =
        finding(hole.map_or(first.name.span(), Slice::span), message).label("not known").help(help);
    finding.is_tolerated = unknown.iter().all(|setting| supply::lacks_only_facts(node, setting));
    Some(finding)
}

const SKIPPED: &str = "Checks that depend on it were skipped. To run them, check the finished file, too.";
const FINISHED: &str =
    "Some checks were skipped. To run them, check the property file that each node starts with.";

fn finding(span: Span, message: String) -> Finding {
    Finding::new(Code::KL903, span, message).label("not seen").help(SKIPPED)
}

/// The unknown values in a file that a script writes. Secrets are meant to come from elsewhere.
fn left_to_script(node: &Node) -> Option<Finding> {
    (node.is_written_by_script && node.incomplete.is_none()).then_some(())?;
    let own = node.settings.iter().filter(|s| s.origin == Origin::File && !is_secret_key(s.key()));
    let mut unknown = own.filter_map(|s| Some((s, s.value.as_str().find(HOLE)?)));
    let (first, at) = unknown.next()?;
    let what = match unknown.next() {
        None => format!("{} of {node} is", first.key()),
        Some(_) => format!("{} and other settings of {node} are", first.key()),
    };
    let place = first.value.slice().range(at..at + HOLE.len_utf8()).span();
    let mut finding = finding(place, format!("{what} only known when the script runs")).help(FINISHED);

    // A script is the usual way to give a node the address or the rack of its machine.
    let is_of_machine = |key| matches!(key, "advertised.listeners" | "listeners" | "broker.rack");
    let mut unknown = node.settings.iter().filter(|s| s.value.slice().has_hole() && !is_secret_key(s.key()));
    finding.is_tolerated = unknown.all(|setting| is_of_machine(setting.key()));
    Some(finding)
}

/// An unknown image, with the nodes that run it.
fn unknown_image(nodes: &[Place<'_>]) -> Option<Finding> {
    let (_, first, _) = nodes.first()?;
    let read_as = match image_facts(first).name() {
        Some(style) => format!("as the {style} image does"),
        None => "as settings of the same name".to_owned(),
    };
    let message =
        |names: String| format!("the image of {names} is unknown; kraftlint reads its variables {read_as}");
    let finding = of_nodes(nodes, message)?.label("unknown image");
    Some(finding.help("Checks that depend on the image were skipped. To run them, name the image that it is based on under [images] in kraftlint.toml."))
}

/// One finding about nodes with the same image: for each, its cluster and the place. `message` gets their names.
fn of_nodes(nodes: &[Place<'_>], message: impl Fn(String) -> String) -> Option<Finding> {
    let ((cluster, first, place), rest) = nodes.split_first()?;
    let names = match rest {
        [] => first.name.clone(),
        [(_, other, _)] => format!("{} and {}", first.name, other.name),
        _ => format!("{} and {} more nodes", first.name, rest.len()),
    };
    let mut finding = Finding::new(Code::KL903, *place, message(names)).node(first);
    for (_, node, place) in rest {
        finding = finding.related(*place, "here too").node(node);
    }
    let is_one = rest.iter().all(|(c, ..)| c == cluster);
    Some(if is_one { finding.cluster(*cluster) } else { finding })
}
