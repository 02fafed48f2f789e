//! KL903 for a sample, a backup or any other settings that may be a node after all.

use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::files::selection::{OverlookedReason, OverlookedSettings, SetAsideServerFile};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let of_files = check_files(cx);
    let named: HashSet<FileId> = of_files.iter().map(|finding| finding.primary.span.file).collect();
    out.extend(of_files);

    let others = cx.model.selection.overlooked.iter().filter(|one| !named.contains(&one.place.file));
    out.extend(others.map(|one| overlooked(cx, one)));
}

fn overlooked(
    cx: &Context<'_>,
    OverlookedSettings { place, reason: obstacle, process, .. }: &OverlookedSettings,
) -> Finding {
    let container = process.and_then(|at| cx.model.process(at));
    let (why, kind) = match obstacle {
        OverlookedReason::SetAside(what) => {
            let message =
                format!("the Kafka node in this file was not checked, because the file looks like {what}");
            return unused_file(*place, message);
        }
        OverlookedReason::UnknownBase => return overlay_without_base(*place, container),
        OverlookedReason::WindowsScript => return windows_script(*place),
        OverlookedReason::Command => ("its command does not seem to start Kafka", GapKind::StartScript),
        OverlookedReason::IgnoredByImage => ("its image does not read them", GapKind::FileInImage),
        OverlookedReason::UnknownImage => (
            "kraftlint cannot tell what its image does with them",
            gap_kinds::image_of_container(cx, container),
        ),
        OverlookedReason::UnknownUse => ("kraftlint cannot tell how they are used", GapKind::SkippedFile),
    };

    let owner = container.map_or("this file".to_owned(), ToString::to_string);
    let message = format!("{owner} has Kafka node settings that were not checked, because {why}");
    let finding = Finding::new(Code::KL903, *place, message)
        .label("not treated as a node")
        .gap(gap_kinds::at(cx, *place, kind));
    match container {
        Some(_) => finding.key("image"),
        None => finding.key("settings").needs(ProgramOption::Exclude),
    }
}

fn overlay_without_base(place: Span, service: Option<&Process>) -> Finding {
    let message =
        "this override file was not checked, because kraftlint cannot tell which compose file it overrides";
    let finding = Finding::new(Code::KL903, place, message)
        .label("same name as a Kafka node")
        .gap(GapKind::MissingBaseFile)
        .needs(ProgramOption::Exclude);

    // Another program may have a service of the same name, such as `broker`.
    let mut variables = service.into_iter().flat_map(|own| &own.environment).map(|one| one.name.as_str());
    let is_for_kafka = variables.any(|name| name.starts_with("KAFKA_") || name == "CLUSTER_ID");
    if is_for_kafka { finding } else { finding.tolerated() }
}

/// It does not fail `--strict`, which never asks for the cluster id.
fn windows_script(place: Span) -> Finding {
    let message = "this format command was not checked, because kraftlint does not read Windows scripts";
    Finding::new(Code::KL903, place, message)
        .label("its cluster id was not compared")
        .gap(GapKind::WindowsScript)
        .tolerated()
}

fn check_files(cx: &WholeRun<'_>) -> Vec<Finding> {
    let set_aside = &cx.model.selection.set_aside;
    if set_aside.is_empty() {
        return Vec::new();
    }
    let incomplete: HashSet<ClusterRef> =
        cx.clusters().filter(|(_, cluster)| lacks_controller(cx, cluster)).map(|(at, _)| at).collect();
    let lacks_voter = |node: &Node| {
        cx.cluster_of(node).is_some_and(|at| incomplete.contains(&at)) && node.quorum_addresses().is_some()
    };

    let mut out = Vec::new();
    let mut by_setup = HashMap::default();
    for file in set_aside {
        let setup = cx.model.setup(cx.sources.name(file.place.file));
        if *by_setup.entry(setup).or_insert_with(|| cx.nodes_near(file.place.file).any(lacks_voter)) {
            out.push(finding(
                file,
                format!(
                    "this file was not checked because it is {}, but it may define a voter that is missing \
                     from the cluster",
                    file.description
                ),
            ));
        } else if file.is_guess {
            out.push(finding(
                file,
                format!("this file was not checked, because it looks like {}", file.description),
            ));
        }
    }
    out
}

/// A controller with a wrong id also leaves its cluster incomplete, but then no file is missing.
fn lacks_controller<'m>(cx: &Context<'m>, cluster: &'m Cluster) -> bool {
    if cluster.is_complete {
        return false;
    }
    let controllers = cx.nodes(cluster).filter(|node| node.is_meant_as_controller()).count();
    cx.nodes(cluster).filter_map(Node::quorum_addresses).any(|voters| voters.len() > controllers)
}

fn finding(file: &SetAsideServerFile, message: String) -> Finding {
    unused_file(file.place, message).tolerated()
}

fn unused_file(place: Span, message: String) -> Finding {
    Finding::new(Code::KL903, place, message)
        .label("not treated as a node")
        .gap(GapKind::SetAsideFile)
        .needs(ProgramOption::File)
        .needs(ProgramOption::Exclude)
}
