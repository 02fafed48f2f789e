//! KL903: input that kraftlint could not see, so that checks were skipped.

pub(super) mod not_compared;
pub(crate) mod reported;
pub(super) mod saved_node;
pub(super) mod saved_output;
pub(super) mod set_aside;
mod values;

use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_knowledge::secret::is_secret_key;
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::source::ReadError;

const NO_IMAGE: &str = "`image` is missing, and the defaults depend on the image";

/// A node, its cluster, and the place to report.
type Place<'m> = (ClusterRef, &'m Node, Span);

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    // Unseen input only matters in projects with a node that depends on it, unless it may hide one.
    let open = cx.model.nodes.iter().filter(|node| !node.is_completed_by_snapshot);
    let open: HashSet<DeploymentRef> = open.filter_map(|node| node.process).map(|at| at.deployment).collect();
    let deployments =
        || cx.model.deployments.entries().filter(|(at, _)| open.contains(at)).map(|(_, one)| one);

    // KL009 already reports missing files, if only as a hint. With `--strict` they count here too.
    let problems = deployments().filter(|one| !one.is_fragment).flat_map(|one| &one.problems);
    let mut reported: HashSet<Span> = problems.filter_map(missing_file).collect();
    reported.retain(|place| !cx.settings_in(place.file).strict);

    check_nodes(cx, &mut reported, out);
    for (at, deployment) in cx.model.deployments.entries() {
        let problems =
            deployment.problems.iter().filter(|one| open.contains(&at) || may_hide_node(one, deployment));
        out.extend(problems.filter_map(|one| in_deployment(one, &reported)));
    }
    out.extend(cx.model.problems.iter().filter_map(|one| in_other_file(cx, one)));
}

/// May any service be in what was not read? A project of which nothing else is known may also get all from a remote file.
fn may_hide_node(problem: &ComposeProblem, deployment: &Deployment) -> bool {
    let ComposeProblem::UnreadInput(gap) = problem else { return false };
    gap.hides_compose_files() || deployment.processes.is_empty()
}

fn missing_file(problem: &ComposeProblem) -> Option<Span> {
    match problem {
        ComposeProblem::MissingReference { span, .. } => Some(*span),
        ComposeProblem::WindowsPath(path) => Some(path.span),
        _ => None,
    }
}

/// Adds the places of the gaps that it reports to `reported`.
fn check_nodes(cx: &WholeRun<'_>, reported: &mut HashSet<Span>, out: &mut Sink) {
    // One finding for each image, however many nodes and clusters with the same settings file run it.
    let (mut images, mut implied) = (Groups::default(), Groups::default());
    for (at, cluster) in cx.clusters() {
        for node in cx.nodes(cluster) {
            out.extend(values::unknown(cx, node).into_iter().map(|finding| finding.node(node).cluster(at)));
            let settings = std::ptr::from_ref(cx.settings_of(node));
            if let Some(image) = node.unknown_image_span {
                images.add((cx.sources.text(image), settings), (at, node, image));
            }

            let Some(gap) = node.gap_unless_installer() else { continue };
            if gap_kinds::has_operator_defaults(cx, node) || !reported.insert(gap.span) {
                continue;
            }
            if gap.span == node.anchor
                && let Some(process) = cx.process_of(node)
                && let Some(image) = &process.image
            {
                implied.add((&gap.reason, image.as_str(), settings), (at, node, gap.span));
                continue;
            }
            let why = if gap.span == node.anchor && gap_kinds::lacks_image(cx, node) {
                NO_IMAGE
            } else {
                &gap.reason
            };
            let exact =
                placeholder(cx, node, gap).map(|text| format!("a line contains the placeholder `{text}`"));
            let (name, kind) = (mention(cx.model.workload_name(node)), gap_kinds::settings(cx, node));
            let message = match gap_kinds::missing_mount(cx, node)
                .filter(|_| matches!(kind, GapKind::MissingFile(_)))
            {
                Some(InputGap { reason: missing, .. }) => {
                    format!("{missing}, so some settings of {name} are not known")
                }
                None => may_have_more(&name, exact.as_deref().unwrap_or(why)),
            };
            out.push(skipped(gap.span, message, kind).node(node).cluster(at));
        }
    }

    out.extend(images.into_values().filter_map(|nodes| unknown_image(cx, &nodes)));
    for ((why, ..), nodes) in implied {
        out.extend(of_nodes(cx, &nodes, gap_kinds::settings, |names| may_have_more(&names, why)));
    }
}

/// The placeholder at `gap`, if it is only a name in brackets. Anything more, such as a default, may be a secret.
fn placeholder(cx: &Context<'_>, node: &Node, gap: &InputGap) -> Option<String> {
    const LONGEST_NAME: usize = 60;
    if gap.cause != GapCause::UnfilledTemplate {
        return None;
    }
    let harmless = node.settings.iter().filter(|setting| !is_secret_key(setting.key()));
    let hole = harmless
        .flat_map(|setting| gap_kinds::holes(&setting.value))
        .find(|hole| gap.span.contains(*hole))?;

    let text = cx.sources.text(hole);
    let name = text.trim_matches(['<', '>', '$', '{', '}', '[', ']', '%', '@']);
    let has_default = text.starts_with('$') && name.contains('-');
    let is_name =
        name.len() <= LONGEST_NAME && name.chars().all(|c| c.is_alphanumeric() || "_-. ".contains(c));
    // This is what a pasted text gets in place of a placeholder that the engine would not know.
    let is_mask = name.bytes().all(|letter| letter == b'x');
    (is_name && !has_default && !is_mask).then(|| text.into_owned())
}

fn may_have_more(names: &str, why: &str) -> String {
    format!("some settings of {names} are not known: {why}")
}

fn in_deployment(problem: &ComposeProblem, reported: &HashSet<Span>) -> Option<Finding> {
    Some(match problem {
        ComposeProblem::UnreadInput(gap) if !reported.contains(&gap.span) => {
            skipped(gap.span, format!("not checked: {}", gap.reason), gap_kinds::of_gap(gap))
        }
        ComposeProblem::Unreadable {
            referenced_at: Some(span),
            path,
            reason: reason @ (ReadError::Outside | ReadError::NotRegular),
        } => skipped(*span, format!("{path} was not read: {reason}"), GapKind::SettingsElsewhere),
        ComposeProblem::MissingReference { span, path, referring_key: what } if !reported.contains(span) => {
            let message = format!("the {what} {path} does not exist, so its settings are unknown");
            skipped(*span, message, gap_kinds::missing_file(path))
        }
        _ => return None,
    })
}

/// Such a file may as well be for a client.
fn in_other_file(cx: &WholeRun<'_>, problem: &ComposeProblem) -> Option<Finding> {
    let start_of = |path| Some(Span::new(cx.sources.find(path)?, 0..0));
    Some(match problem {
        ComposeProblem::UnreadInput(gap) => {
            let kind = match gap.cause {
                GapCause::StartScript | GapCause::ClientOfPlaybook => gap_kinds::of_gap(gap),
                _ => GapKind::UnreadFile(gap.reason.clone()),
            };
            skipped(gap.span, format!("not checked: {}", gap.reason), kind)
        }
        ComposeProblem::Unreadable { path, reason: ReadError::Outside, .. } => {
            let message =
                "this file was not read: it is a symbolic link that points outside the folder being checked";
            skipped(start_of(path)?, message.to_owned(), GapKind::OutsideFolder)
        }
        ComposeProblem::Unreadable { path, reason: reason @ ReadError::NotRegular, .. } => {
            let message = format!("{path} was not read: {reason}");
            skipped(start_of(path)?, message.clone(), GapKind::UnreadFile(message))
        }
        _ => return None,
    })
}

/// The finding for a gap.
pub(crate) fn skipped(span: Span, message: String, kind: GapKind) -> Finding {
    Finding::new(Code::KL903, span, message)
        .label("not fully checked")
        .help("Some checks were skipped.")
        .gap(kind)
}

/// An unknown image, with the nodes that run it.
fn unknown_image(cx: &Context<'_>, nodes: &[Place<'_>]) -> Option<Finding> {
    let (_, first, _) = nodes.first()?;
    let read_as = match first.image.facts.name() {
        Some(style) => format!("it works like the {style} image"),
        None if gap_kinds::has_mounted_settings(first) => {
            "it uses the mounted property file as it is".to_owned()
        }
        None => "it converts KAFKA_* variables to Kafka settings in the usual way".to_owned(),
    };
    let name = match cx.process_of(first).is_some_and(|process| process.build.is_some()) {
        true => " (built from a Dockerfile)".to_owned(),
        false => {
            cx.image_of(first).and_then(Text::known_str).map(|name| format!(" ({name})")).unwrap_or_default()
        }
    };
    let message = |names: String| {
        format!("kraftlint does not know the image used by {names}{name}, and assumes that {read_as}")
    };
    let mut finding = of_nodes(cx, nodes, gap_kinds::image, message)?.label("unknown image");
    if matches!(finding.gap, Some(GapKind::UnsetVariables(_))) {
        finding = finding.needs(ProgramOption::Env);
    }
    Some(finding)
}

/// One finding about nodes with the same image: for each, its cluster and the place. `message` gets their names.
fn of_nodes(
    cx: &Context<'_>,
    nodes: &[Place<'_>],
    kind_of: fn(&Context<'_>, &Node) -> GapKind,
    message: impl Fn(String) -> String,
) -> Option<Finding> {
    let ((cluster, first, place), rest) = nodes.split_first()?;
    let names = match rest {
        [] => first.to_string(),
        [(_, other, _)] => format!("{first} and {other}"),
        _ => format!("{first} and {} more nodes", rest.len()),
    };
    let mut finding = skipped(*place, message(names), kind_of(cx, first)).node(first);
    for (_, node, place) in rest {
        finding = finding.related(*place, "also here").node(node);
    }
    let is_one = rest.iter().all(|(c, ..)| c == cluster);
    Some(if is_one { finding.cluster(*cluster) } else { finding })
}
