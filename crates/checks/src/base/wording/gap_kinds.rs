//! Chooses the [`GapKind`] that explains why a check was skipped.
//!
//! A *gap* is input that kraftlint could not read, such as a missing env file. A *hole* is the unknown part that a gap
//! leaves in a value. The kind decides what the user is asked to supply.

use super::config_form::ConfigForm;
use crate::base::platform::operators::operator_chooses_image;
use crate::base::prelude::*;
use kraftlint_model::compose::projects::MissingEnvFile;
use kraftlint_model::{BitnamiRelease, MissingReleaseInput};
use kraftlint_reading::compose::ComposeProblem;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::jinja;

/// The end of a sentence that says why a setting is unknown.
pub(crate) const UNRESOLVED_PLACEHOLDER: &str = "due to a placeholder that kraftlint cannot resolve";

/// Returns `kind`, wrapped in [`GapKind::InPastedText`] if closing the gap takes more files and `place` is in a file
/// that the user supplied on its own, such as by pasting it.
pub(crate) fn adapt_to_partial_input(cx: &Context<'_>, place: Span, kind: GapKind) -> GapKind {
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
    if needs_files && cx.is_from_partial_input(place.file) {
        GapKind::InPastedText(Box::new(kind))
    } else {
        kind
    }
}

/// Returns the kind of gap for a `setting` whose value has a hole.
pub(crate) fn for_unknown_value(cx: &Context<'_>, node: &Node, setting: &Setting) -> GapKind {
    // The user has already saved the running node's `server.properties`, so asking for that file would not help.
    if node.is_completed_by_snapshot && node.operator_member.is_none() {
        let is_saved = cx.model.snapshots.files.contains(&setting.value.file());
        return if is_saved { GapKind::PlaceholderInSavedFile } else { GapKind::PlaceholderAboveSavedFile };
    }
    if let Some(variables) = for_unset_variables(cx, node, &setting.value) {
        return variables;
    }
    if let Some(release) = release_without_version(cx, node) {
        return for_unknown_chart_version(cx, release);
    }
    let kind =
        node_wide_kind(cx, node).unwrap_or_else(|| GapKind::Placeholder(Some(setting.key().to_owned())));
    adapt_to_partial_input(cx, node.anchor, kind)
}

/// Returns the release of Bitnami's chart that `node` belongs to, if the release does not pin the chart's version.
fn release_without_version<'m>(cx: &Context<'m>, node: &Node) -> Option<&'m BitnamiRelease> {
    if ConfigForm::for_node(cx, node) != ConfigForm::BitnamiValues {
        return None;
    }
    let file = cx.sources.origin(node.anchor).file;
    let mut releases = cx.model.bitnami_releases.iter();
    releases.find(|release| {
        release.missing_input == Some(MissingReleaseInput::UnpinnedVersion) && release.files.contains(&file)
    })
}

/// Returns the kind of gap for a node that may have more settings than the files show.
pub(crate) fn for_incomplete_settings(cx: &Context<'_>, node: &Node) -> GapKind {
    // A service without an image is usually an override for a compose file that was not read.
    if lacks_image(cx, node) && ConfigForm::for_node(cx, node) == ConfigForm::Compose {
        return GapKind::MissingBaseFile;
    }
    if node.unknown_image_span.is_some() && node.settings_gap.is_none() {
        return for_unknown_image(cx, node);
    }
    if let Some(mount) = missing_mount_gap(cx, node) {
        return for_input_gap(&mount);
    }

    let kind = match &node.settings_gap {
        // A script creates that file, or it is outside the folder.
        Some(InputGap { cause: GapCause::MissingMount(_), .. }) => GapKind::SettingsElsewhere,
        Some(gap) => for_input_gap(gap),
        None if node.is_written_by_script => GapKind::Placeholder(None),
        None => GapKind::SettingsElsewhere,
    };
    adapt_to_partial_input(cx, node.anchor, node_wide_kind(cx, node).unwrap_or(kind))
}

/// Returns the kind of gap for a node with an unknown image.
pub(crate) fn for_unknown_image(cx: &Context<'_>, node: &Node) -> GapKind {
    let name = cx.image_of(node).filter(|name| name.known_str().is_none());
    match name.and_then(|name| for_unset_variables(cx, node, name)) {
        Some(variables) => variables,
        None => adapt_to_partial_input(cx, node.anchor, for_container_image(cx, cx.process_of(node))),
    }
}

/// Returns the kind of gap for the unknown image of a `container`, which need not be a node.
///
/// If a Dockerfile among the files may build the image, the kind suggests linking the two in `kraftlint.toml`, if the
/// line for that is safe to print and to add.
pub(crate) fn for_container_image(cx: &Context<'_>, container: Option<&Process>) -> GapKind {
    let Some(container) = container.filter(|container| container.build.is_none()) else {
        return GapKind::UnknownImage(None);
    };
    let Some(name) = container.image.as_ref().and_then(Text::known_str) else {
        return GapKind::UnknownImage(None);
    };

    // The suggested line, `images.NAME = …`, would conflict with an existing TOML table `[images]`.
    let settings = cx.settings_of_file(container.name.file());
    let has_table = !settings.images.is_empty() || !settings.dockerfiles.is_empty();
    // A name that comes from a variable may reveal a secret.
    let is_literal = container.image.as_ref().is_some_and(|image| {
        image.slice().range(0..without_tag(name).len()).variable_references().next().is_none()
    });
    let is_inside_folder = |file: &str| !path::is_absolute(file) && !file.starts_with("../");
    match &cx.model.selection.unbuilt_dockerfile {
        Some(dockerfile) if is_literal && !has_table && is_inside_folder(dockerfile) => {
            GapKind::ImageWithDockerfile {
                image: without_tag(name).to_owned(),
                dockerfile: dockerfile.clone(),
            }
        }
        _ => GapKind::UnknownImage(Some(name.to_owned())),
    }
}

/// Returns `image` without its tag and digest: `hub:5000/kafka` for `hub:5000/kafka:2@sha256:…`.
fn without_tag(image: &str) -> &str {
    let name = image.split('@').next().unwrap_or(image);
    name.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).map_or(name, |(repository, _)| repository)
}

/// Returns the kind for a gap that was recorded while the files were read.
pub(crate) fn for_input_gap(gap: &InputGap) -> GapKind {
    match &gap.cause {
        GapCause::MissingEnvFile(path) | GapCause::MissingMount(path) => for_missing_file(path),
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

/// Returns the kind for a file that does not exist. An absolute path is on a host, so the user is not asked to add it.
pub(crate) fn for_missing_file(file: &str) -> GapKind {
    if path::is_absolute(file) { GapKind::SettingsElsewhere } else { GapKind::MissingFile(file.to_owned()) }
}

/// Returns the kind for an env file that has yet to be created from its example.
pub(crate) fn for_missing_env_file(file: &MissingEnvFile) -> GapKind {
    match path::file_name(&file.path) {
        ".env" => GapKind::MissingDotenv(file.example.clone()),
        _ => for_missing_file(&file.path),
    }
}

/// Returns the kind for a release of Bitnami's chart without an exact version.
pub(crate) fn for_unknown_chart_version(cx: &Context<'_>, release: &BitnamiRelease) -> GapKind {
    let kind =
        if release.is_installed_by_hand { GapKind::UnknownChartVersion } else { GapKind::UnpinnedChart };
    adapt_to_partial_input(cx, release.place, kind)
}

/// Returns the gap of a node that starts with a mounted script or property file that does not exist.
pub(crate) fn missing_mount_gap(cx: &Context<'_>, node: &Node) -> Option<InputGap> {
    let process = cx.process_of(node).filter(|_| !cx.is_from_partial_input(node.anchor.file))?;
    let settings_gap =
        node.settings_gap.as_ref().filter(|gap| matches!(gap.cause, GapCause::MissingMount(_)));
    for mount in &process.mounts {
        let Some(source) = mount.source_in_project() else { continue };
        let absent = cx.model.paths.missing_files.get(source);
        // The file exists at run time, so the user needs a copy from the running node, not a fix for the mount.
        if absent.is_some_and(|absent| absent.is_created_by_script || absent.is_outside_repository) {
            continue;
        }

        let place = mount.target.span();
        if let Some(gap) = settings_gap.filter(|gap| gap.span == place) {
            return Some(gap.clone());
        }
        if absent.is_some() && is_start_script(process, mount.target.as_str()) {
            return Some(InputGap::missing_mount(place, source));
        }
    }
    None
}

/// Returns `true` if `path` is a shell script that the container runs: its command mentions the script, or the script
/// is in a folder such as `/docker-entrypoint-initdb.d`, which entrypoints run by themselves.
fn is_start_script(process: &Process, path: &str) -> bool {
    by_name::has_sh_extension(path)
        && (path.starts_with("/docker-entrypoint") || process.actions().mentions(path))
}

/// Returns `true` if the node's container has neither `image` nor `build`. Returns `false` if an operator chooses the
/// image, or if the text was pasted and may be an excerpt.
pub(crate) fn lacks_image(cx: &Context<'_>, node: &Node) -> bool {
    !operator_chooses_image(node)
        && !cx.is_from_partial_input(node.anchor.file)
        && cx.process_of(node).is_some_and(|process| process.image.is_none() && process.build.is_none())
}

/// Returns `true` if a container gets its roles, its id and its listeners from a mounted property file.
pub(crate) fn has_mounted_settings(node: &Node) -> bool {
    let is_from_file =
        |key: &&str| node.settings.get(key).is_some_and(|setting| setting.origin == SettingOrigin::File);
    let needed = ["process.roles", "node.id", "listeners", "controller.listener.names"];
    node.process.is_some() && !node.mounted_files.is_empty() && needed.iter().all(is_from_file)
}

/// Returns the kind of gap for a container whose published ports are unknown. No saved property file can close it.
pub(crate) fn for_unknown_ports(cx: &Context<'_>, node: &Node) -> GapKind {
    let has_unset_variables =
        ConfigForm::for_node(cx, node) == ConfigForm::Compose && unset_variables(cx, node).next().is_some();
    if has_unset_variables { GapKind::UnsetVariables(Vec::new()) } else { GapKind::UnknownPorts }
}

/// Returns the kind that explains every gap of `node`, whichever setting is unknown, or `None` if there is no such
/// cause.
fn node_wide_kind(cx: &Context<'_>, node: &Node) -> Option<GapKind> {
    if is_unfilled_template(cx, node) {
        return Some(GapKind::UnfilledTemplate);
    }
    if node.operator_member.is_some()
        && node.gap_unless_installer().is_some()
        && !has_operator_defaults(cx, node)
    {
        return Some(GapKind::MadeByOperator);
    }
    let is_unknown_override =
        |setting: &Setting| setting.origin == SettingOrigin::Override && setting.value.known_str().is_none();
    node.settings.iter().any(is_unknown_override).then_some(GapKind::PlaceholderInOverride)
}

/// Returns `true` if `node` is only a template, such as `server.properties.j2`, that no container or host uses.
fn is_unfilled_template(cx: &Context<'_>, node: &Node) -> bool {
    let name = cx.sources.name(node.anchor.file);
    let has_placeholders =
        || node.settings_gap.as_ref().is_some_and(|gap| gap.cause == GapCause::UnfilledTemplate);
    node.process.is_none()
        && node.host.is_none()
        && (jinja::has_jinja_extension(name) || name.ends_with(".properties") && has_placeholders())
}

/// Returns the gap for `value` if each of its holes is a variable of Compose that has no value.
fn for_unset_variables(cx: &Context<'_>, node: &Node, value: &Text) -> Option<GapKind> {
    let mut names = Vec::new();
    for hole in hole_spans(value) {
        names.push(unset_variable_at(cx, node, hole)?.to_owned());
    }
    Some(GapKind::UnsetVariables(distinct(names)))
}

/// Returns the gap for the unset Compose variable at `place`, or `None` if there is no such variable.
pub(crate) fn for_unset_variable_at(cx: &Context<'_>, node: &Node, place: Span) -> Option<GapKind> {
    unset_variable_at(cx, node, place).map(|name| GapKind::UnsetVariables(vec![name.to_owned()]))
}

/// Returns `true` if Compose substitutes an empty string at `place`. With `${NAME:?}`, it would refuse to start
/// instead.
pub(crate) fn becomes_empty(cx: &Context<'_>, node: &Node, place: Span) -> bool {
    let is_at_place = |problem: &ComposeProblem| match problem {
        ComposeProblem::Unset { span, .. } => place.contains(*span) || span.contains(place),
        _ => false,
    };
    cx.model.deployment_of(node.process).is_some_and(|project| project.problems.iter().any(is_at_place))
}

/// Returns the name of the unset Compose variable that overlaps `place`.
pub(crate) fn unset_variable_at<'m>(cx: &Context<'m>, node: &Node, place: Span) -> Option<&'m str> {
    let overlaps = |span: Span| span.file == place.file && span.start < place.end && place.start < span.end;
    unset_variables(cx, node).find_map(|(span, name)| overlaps(span).then_some(name))
}

/// Returns the location and name of each use of an unset variable in the Compose project of `node`.
fn unset_variables<'m>(cx: &Context<'m>, node: &Node) -> impl Iterator<Item = (Span, &'m str)> + use<'m> {
    let problems = cx.model.deployment_of(node.process).map_or(&[][..], |deployment| &deployment.problems);
    problems.iter().filter_map(|problem| match problem {
        ComposeProblem::Unset { span, name, .. } | ComposeProblem::Required { span, name, .. } => {
            Some((*span, name.as_str()))
        }
        _ => None,
    })
}

/// Returns the locations of the unknown parts of `value`.
pub(crate) fn hole_spans(value: &Text) -> impl Iterator<Item = Span> {
    value.as_str().match_indices(HOLE).map(|(at, hole)| value.slice().range(at..at + hole.len()).span())
}

/// Returns `true` if an operator runs `node` and the user has not set `key`.
pub(crate) fn is_left_to_operator(node: &Node, key: &str) -> bool {
    node.operator_member.is_some()
        && node.settings.get(key).is_none_or(|setting| setting.origin == SettingOrigin::Image)
}

/// Returns `true` if the settings that the files do not show are defaults that Confluent's operator adds.
pub(crate) fn has_operator_defaults(cx: &Context<'_>, node: &Node) -> bool {
    ConfigForm::for_node(cx, node) == ConfigForm::ConfluentOperator
}

/// Returns `true` if `setting` is a voter list with all ids and ports, whose addresses are only known on the hosts
/// themselves, as with Ansible facts.
pub(crate) fn lacks_only_voter_hosts(node: &Node, setting: &Setting) -> bool {
    let Some((voter_setting, voters)) = node.voters() else { return false };
    let is_filled_in = node.host.as_ref().is_some_and(|host| host.place.is_some());
    is_filled_in
        && voter_setting.key() == setting.key()
        && !voters.may_have_more
        && voters.iter().all(|voter| voter.id.is_some() && voter.port().is_some())
}

/// Returns why all nodes are certain to have the same cluster id, if an operator or an installer assigns it.
pub(crate) fn shared_cluster_id_reason(cx: &Context<'_>, node: &Node) -> Option<&'static str> {
    match ConfigForm::for_node(cx, node) {
        ConfigForm::Strimzi | ConfigForm::ConfluentOperator => {
            Some("the operator gives all nodes the same id")
        }
        ConfigForm::BitnamiValues => Some("the chart gives all nodes the same id"),
        ConfigForm::CpAnsible => Some("cp-ansible gives all nodes the same id"),
        _ => None,
    }
}

/// Returns the location where a pod refers to a Secret for its cluster id, and the id in that Secret. Callers must not
/// print the id.
pub(crate) fn secret_cluster_id<'m>(cx: &Context<'m>, node: &'m Node) -> Option<(Span, &'m str)> {
    let (place, id) = cx.model.pod(node)?.secret_cluster_id.as_ref()?;
    Some((*place, id.as_str()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn registry_port_is_not_a_tag() {
        assert_eq!(without_tag("hub:5000/kafka"), "hub:5000/kafka");
        assert_eq!(without_tag("hub:5000/kafka:2@sha256:abc"), "hub:5000/kafka");
    }
}
