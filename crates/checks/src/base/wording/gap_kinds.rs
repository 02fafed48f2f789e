//! Chooses the kind of gap for a value that kraftlint does not know, and says when supplying it is not up to the owner.

use super::config_form::ConfigForm;
use crate::base::platform::operators::operator_chooses_image;
use crate::base::prelude::*;
use kraftlint_model::{BitnamiRelease, MissingReleaseInput};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::jinja;

/// Why a setting is not known.
pub(crate) const HAS_HOLE: &str = "due to a placeholder that kraftlint cannot resolve";

/// Adapts `kind` to a `place` in a pasted text, where the user can add no files.
pub(crate) fn at(cx: &Context<'_>, place: Span, kind: GapKind) -> GapKind {
    let needs_files = kind.needs_running_nodes()
        || matches!(
            kind,
            GapKind::NoFormatCommand
                | GapKind::IgnoredClusterId
                | GapKind::UnfilledTemplate
                | GapKind::UnknownChartVersion
                | GapKind::MissingFile(_)
                | GapKind::MissingNodes
                | GapKind::PartialFile
                | GapKind::SkippedFile
        );
    if needs_files && cx.is_picked(place.file) { GapKind::InPastedText(Box::new(kind)) } else { kind }
}

/// The kind of gap for a setting with a hole.
pub(crate) fn value(cx: &Context<'_>, node: &Node, setting: &Setting) -> GapKind {
    if node.is_completed_by_snapshot && node.operator_member.is_none() {
        let is_saved = cx.model.snapshots.files.contains(&setting.value.file());
        return if is_saved { GapKind::PlaceholderInSavedFile } else { GapKind::PlaceholderAboveSavedFile };
    }
    if let Some(variables) = only_variables(cx, node, &setting.value) {
        return variables;
    }
    if let Some(release) = release_without_version(cx, node) {
        return chart_version(cx, release);
    }
    let kind =
        of_whole_node(cx, node).unwrap_or_else(|| GapKind::Placeholder(Some(setting.key().to_owned())));
    at(cx, node.anchor, kind)
}

fn release_without_version<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m BitnamiRelease> {
    if ConfigForm::of(cx, node) != ConfigForm::BitnamiValues {
        return None;
    }
    let file = cx.sources.origin(node.anchor).file;
    let mut releases = cx.model.bitnami_releases.iter();
    releases.find(|release| {
        release.missing_input == Some(MissingReleaseInput::UnpinnedVersion) && release.files.contains(&file)
    })
}

/// The kind of gap for a node that may have more settings than the files show.
pub(crate) fn settings(cx: &Context<'_>, node: &Node) -> GapKind {
    if lacks_image(cx, node) && ConfigForm::of(cx, node) == ConfigForm::Compose {
        return GapKind::MissingBaseFile;
    }
    if node.unknown_image_span.is_some() && node.settings_gap.is_none() {
        return image(cx, node);
    }
    if let Some(mount) = missing_mount(cx, node) {
        return of_gap(&mount);
    }

    let own = match &node.settings_gap {
        // A script creates that file, or it is outside the folder.
        Some(InputGap { cause: GapCause::MissingMount(_), .. }) => GapKind::SettingsElsewhere,
        Some(gap) => of_gap(gap),
        None if node.is_written_by_script => GapKind::Placeholder(None),
        None => GapKind::SettingsElsewhere,
    };
    at(cx, node.anchor, of_whole_node(cx, node).unwrap_or(own))
}

/// The kind of gap for a node with an unknown image.
pub(crate) fn image(cx: &Context<'_>, node: &Node) -> GapKind {
    let name = cx.image_of(node).filter(|name| name.known_str().is_none());
    match name.and_then(|name| only_variables(cx, node, name)) {
        Some(variables) => variables,
        None => at(cx, node.anchor, image_of_container(cx, cx.process_of(node))),
    }
}

/// The kind of gap for the unknown image of a `container`, which need not be a node.
pub(crate) fn image_of_container(cx: &Context<'_>, container: Option<&Process>) -> GapKind {
    let pulled = container.filter(|container| container.build.is_none());
    let Some((container, name)) = pulled.and_then(|own| Some((own, own.image.as_ref()?.known_str()?))) else {
        return GapKind::UnknownImage(None);
    };

    // In TOML, `images.NAME = …` conflicts with an existing table `[images]`.
    let settings = cx.settings_in(container.name.file());
    let has_table = !settings.images.is_empty() || !settings.dockerfiles.is_empty();
    // A name that comes from a variable may show a secret.
    let is_literal = container.image.as_ref().is_some_and(|image| {
        image.slice().range(0..without_tag(name).len()).variable_references().next().is_none()
    });
    match &cx.model.selection.unbuilt_dockerfile {
        Some(dockerfile)
            if is_literal
                && !has_table
                && !path::is_absolute(dockerfile)
                && !dockerfile.starts_with("../") =>
        {
            GapKind::ImageWithDockerfile {
                image: without_tag(name).to_owned(),
                dockerfile: dockerfile.clone(),
            }
        }
        _ => GapKind::UnknownImage(Some(name.to_owned())),
    }
}

/// `hub:5000/kafka` for `hub:5000/kafka:2@sha256:…`.
fn without_tag(image: &str) -> &str {
    let name = image.split('@').next().unwrap_or(image);
    name.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).map_or(name, |(repository, _)| repository)
}

/// The kind for what a reader could not read.
pub(crate) fn of_gap(gap: &InputGap) -> GapKind {
    match &gap.cause {
        GapCause::MissingEnvFile(path) | GapCause::MissingMount(path) => missing_file(path),
        GapCause::UnfilledTemplate | GapCause::UnknownLines | GapCause::Placeholder => {
            GapKind::Placeholder(None)
        }
        GapCause::StartScript => GapKind::StartScript,
        GapCause::FileInImage => GapKind::FileInImage,
        GapCause::ClientOfPlaybook => GapKind::ClientOfPlaybook,
        GapCause::CpAnsible => GapKind::AddedByCpAnsible,
        GapCause::PartialFile => GapKind::PartialFile,
        GapCause::UnreadEnvFile | GapCause::Elsewhere => GapKind::SettingsElsewhere,
        GapCause::UnreadEnvFrom => GapKind::UnreadEnvFrom,
        GapCause::OutsideFolder | GapCause::OutsideEnvFile => GapKind::OutsideFolder,
        GapCause::UnreadIncluder(file) => GapKind::UnreadIncluder(file.clone()),
        GapCause::TooManyStarts => GapKind::TooManyStarts,
        GapCause::TooManyFiles | GapCause::OverLimit => GapKind::OverLimit(gap.reason.clone()),
    }
}

/// The kind for a file that does not exist. An absolute path is on a host, so the user cannot add it here.
pub(crate) fn missing_file(file: &str) -> GapKind {
    if path::is_absolute(file) { GapKind::SettingsElsewhere } else { GapKind::MissingFile(file.to_owned()) }
}

/// The kind for a release of Bitnami's chart without an exact version.
pub(crate) fn chart_version(cx: &Context<'_>, release: &BitnamiRelease) -> GapKind {
    let kind =
        if release.is_installed_by_hand { GapKind::UnknownChartVersion } else { GapKind::UnpinnedChart };
    at(cx, release.place, kind)
}

/// Returns the gap of a node that starts with a mounted script or property file that does not exist.
pub(crate) fn missing_mount(cx: &Context<'_>, node: &Node) -> Option<InputGap> {
    let process = cx.process_of(node).filter(|_| !cx.is_picked(node.anchor.file))?;
    let of_settings = node.settings_gap.as_ref().filter(|gap| matches!(gap.cause, GapCause::MissingMount(_)));
    for mount in &process.mounts {
        let Some(source) = mount.source_in_project() else { continue };
        let absent = cx.model.paths.missing_files.get(source);
        // Such a file is only missing here, so a copy from the running node is the way to see it.
        if absent.is_some_and(|absent| absent.is_created_by_script || absent.is_outside_repository) {
            continue;
        }

        let place = mount.target.span();
        if let Some(gap) = of_settings.filter(|gap| gap.span == place) {
            return Some(gap.clone());
        }
        if absent.is_some() && is_start_script(process, mount.target.as_str()) {
            return Some(InputGap::missing_mount(place, source));
        }
    }
    None
}

/// The entrypoints of images run what is in `/docker-entrypoint-initdb.d`.
fn is_start_script(process: &Process, path: &str) -> bool {
    by_name::has_sh_extension(path)
        && (path.starts_with("/docker-entrypoint") || process.actions().mentions(path))
}

/// Has a container neither `image` nor `build`? A pasted text may just not show it.
pub(crate) fn lacks_image(cx: &Context<'_>, node: &Node) -> bool {
    !operator_chooses_image(node)
        && !cx.is_picked(node.anchor.file)
        && cx.process_of(node).is_some_and(|process| process.image.is_none() && process.build.is_none())
}

/// Whether a container gets its roles, its id and its listeners from a mounted property file.
pub(crate) fn has_mounted_settings(node: &Node) -> bool {
    let is_from_file =
        |key: &&str| node.settings.get(key).is_some_and(|setting| setting.origin == SettingOrigin::File);
    let needed = ["process.roles", "node.id", "listeners", "controller.listener.names"];
    node.process.is_some() && !node.mounted_files.is_empty() && needed.iter().all(is_from_file)
}

/// The kind of gap for the ports that a container publishes, which are in no property file.
pub(crate) fn ports(cx: &Context<'_>, node: &Node) -> GapKind {
    let has_variables =
        ConfigForm::of(cx, node) == ConfigForm::Compose && unset_variables(cx, node).next().is_some();
    if has_variables { GapKind::UnsetVariables(Vec::new()) } else { GapKind::UnknownPorts }
}

/// The kind that all gaps of this node have, whichever setting they hide.
fn of_whole_node(cx: &Context<'_>, node: &Node) -> Option<GapKind> {
    if is_template(cx, node) {
        return Some(GapKind::UnfilledTemplate);
    }
    if node.operator_member.is_some()
        && node.gap_unless_installer().is_some()
        && !has_operator_defaults(cx, node)
    {
        return Some(GapKind::MadeByOperator);
    }
    let is_open = |own: &Setting| own.origin == SettingOrigin::Override && own.value.known_str().is_none();
    node.settings.iter().any(is_open).then_some(GapKind::PlaceholderInOverride)
}

/// Is the node only a file that nothing here is known to fill in?
fn is_template(cx: &Context<'_>, node: &Node) -> bool {
    let name = cx.sources.name(node.anchor.file);
    let has_placeholders =
        || node.settings_gap.as_ref().is_some_and(|gap| gap.cause == GapCause::UnfilledTemplate);
    node.process.is_none()
        && node.host.is_none()
        && (jinja::has_jinja_extension(name) || name.ends_with(".properties") && has_placeholders())
}

/// Returns the gap for `value` if each of its holes is a variable of Compose that has no value.
fn only_variables(cx: &Context<'_>, node: &Node, value: &Text) -> Option<GapKind> {
    let mut names = Vec::new();
    for hole in holes(value) {
        names.push(unset_variable_at(cx, node, hole)?.to_owned());
    }
    Some(GapKind::UnsetVariables(distinct(names)))
}

/// Returns the gap for the variable of Compose that lacks a value at `place`.
pub(crate) fn variable_at(cx: &Context<'_>, node: &Node, place: Span) -> Option<GapKind> {
    unset_variable_at(cx, node, place).map(|name| GapKind::UnsetVariables(vec![name.to_owned()]))
}

/// Whether Compose fills in nothing there. With `${NAME:?}`, it would refuse to start instead.
pub(crate) fn becomes_empty(cx: &Context<'_>, node: &Node, place: Span) -> bool {
    let is_there = |problem: &ComposeProblem| matches!(problem, ComposeProblem::Unset { span, .. } if place.contains(*span) || span.contains(place));
    cx.model.deployment_of(node.process).is_some_and(|project| project.problems.iter().any(is_there))
}

/// The name of the variable of Compose that lacks a value there.
pub(crate) fn unset_variable_at<'m>(cx: &Context<'m>, node: &Node, place: Span) -> Option<&'m str> {
    let overlaps = |own: Span| own.file == place.file && own.start < place.end && place.start < own.end;
    unset_variables(cx, node).find_map(|(own, name)| overlaps(own).then_some(name))
}

fn unset_variables<'m>(cx: &Context<'m>, node: &Node) -> impl Iterator<Item = (Span, &'m str)> + use<'m> {
    let problems = cx.model.deployment_of(node.process).map_or(&[][..], |deployment| &deployment.problems);
    problems.iter().filter_map(|problem| match problem {
        ComposeProblem::Unset { span, name, .. } | ComposeProblem::Required { span, name, .. } => {
            Some((*span, name.as_str()))
        }
        _ => None,
    })
}

/// The places of the unknown parts of a value.
pub(crate) fn holes(value: &Text) -> impl Iterator<Item = Span> {
    value.as_str().match_indices(HOLE).map(|(at, hole)| value.slice().range(at..at + hole.len()).span())
}

pub(crate) fn is_left_to_operator(node: &Node, key: &str) -> bool {
    node.operator_member.is_some()
        && node.settings.get(key).is_none_or(|setting| setting.origin == SettingOrigin::Image)
}

/// Are the settings that the files do not show those that its operator adds?
pub(crate) fn has_operator_defaults(cx: &Context<'_>, node: &Node) -> bool {
    ConfigForm::of(cx, node) == ConfigForm::ConfluentOperator
}

/// Is this a voter list with all ids and ports, whose addresses only the hosts themselves know?
pub(crate) fn lacks_only_facts(node: &Node, setting: &Setting) -> bool {
    let Some((own, voters)) = node.voters() else { return false };
    let is_filled_in = node.host.as_ref().is_some_and(|host| host.place.is_some());
    is_filled_in
        && own.key() == setting.key()
        && !voters.may_have_more
        && voters.iter().all(|voter| voter.id.is_some() && voter.port().is_some())
}

/// Says so if something else than the user gives all nodes one cluster id.
pub(crate) fn cluster_id(cx: &Context<'_>, node: &Node) -> Option<&'static str> {
    match ConfigForm::of(cx, node) {
        ConfigForm::Strimzi | ConfigForm::ConfluentOperator => {
            Some("the operator gives all nodes the same id")
        }
        ConfigForm::BitnamiValues => Some("the chart gives all nodes the same id"),
        ConfigForm::CpAnsible => Some("cp-ansible gives all nodes the same id"),
        _ => None,
    }
}

/// Where a node names a Secret among the files, and the cluster id in it. That must not be printed.
pub(crate) fn secret_cluster_id<'m>(cx: &Context<'m>, node: &'m Node) -> Option<(Span, &'m str)> {
    let (place, id) = cx.model.pod(node)?.secret_cluster_id.as_ref()?;
    Some((*place, id.as_str()))
}
