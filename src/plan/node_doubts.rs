//! Asks for a review if a change may alter settings of a node that kraftlint cannot see.
//!
//! An unknown setting alone is no reason for a review. It becomes one when the image, script or template that it
//! comes from has changed.

use std::collections::BTreeSet;

use super::difference::PlanDifference;
use super::document::ComparedDocument;
use super::meaning::is_start_script;
use super::node_differences::NodeDifferences;
use super::parts::PartComparison;
use super::revision::NodeInRevision;
use kraftlint_checks::diagnostic::mask;
use kraftlint_knowledge::kafka::setting::SettingOrigin;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::diff::node_inputs::InputFile;
use kraftlint_model::diff::subject::InputSubject;
use kraftlint_model::kubernetes::deployer;
use kraftlint_model::network::node_links::link_address::{LinkAddress, readable_quorum_entries};
use kraftlint_model::{Node, ResolvedHost};
use kraftlint_reading::by_name;
use kraftlint_reading::source::{FileId, Role, role_of};

/// Adds the doubts about the node as a whole to `pair`. Call this after all of its differences are recorded.
pub(super) fn add(pair: &mut NodeDifferences<'_, '_>, comparison: &PartComparison<'_, '_>) {
    add_unknown_settings(pair);

    // An edit that shows up in no difference may still affect what is unknown.
    if pair.differences.is_empty() {
        pair.doubts.extend(doubt_about_namespace(pair.old, pair.new));
        add_edited_scripts(pair, comparison);
    }
}

/// Adds the reason why the node has unknown settings, if the change may affect those settings.
fn add_unknown_settings(pair: &mut NodeDifferences<'_, '_>) {
    let (old_reason, new_reason) = (why_settings_are_unknown(pair.old), why_settings_are_unknown(pair.new));
    let subjects = || pair.differences.iter().map(|difference| &difference.subject);

    // Nearly any volume of a pod may hold settings, so adding or removing one changes the reason.
    let changes_pod_volume =
        pair.new.is_in_kubernetes() && subjects().any(|subject| matches!(subject, InputSubject::Mount(_)));
    let changes_unknown_image =
        !pair.new.node.is_image_known && subjects().any(|subject| subject.field_path() == Some("image"));
    if (old_reason != new_reason && !changes_pod_volume)
        || changes_unknown_image
        || pair.differences.iter().any(|difference| changes_startup(pair, difference))
    {
        pair.doubts.extend(new_reason.or(old_reason));
    }
}

/// Returns why the node may have settings that the files do not show, or `None` if all settings are known.
fn why_settings_are_unknown(side: NodeInRevision<'_, '_>) -> Option<String> {
    match &side.node.settings_gap {
        Some(gap) => Some(mask::mask_message(&gap.reason).into_owned()),
        None if !side.node.is_image_known => Some("an unknown image may add settings".to_owned()),
        None => None,
    }
}

/// Returns `true` if `difference` changes the code that starts the node, or where the node imports variables from.
fn changes_startup(pair: &NodeDifferences<'_, '_>, difference: &PlanDifference) -> bool {
    let (old, new) = (&pair.old.node.deploy_effects, &pair.new.node.deploy_effects);
    // The digests ignore comments and messages, so a reworded `echo` is the same code.
    let runs_other_code = (old.code_digest, old.commands_digest) != (new.code_digest, new.commands_digest);
    let is_followed_script = || pair.parts.get(difference).is_some_and(|part| is_start_script(pair, part));

    match &difference.subject {
        InputSubject::Command => runs_other_code,
        InputSubject::File(..) if is_followed_script() => runs_other_code,
        InputSubject::File(_, path) => by_name::has_sh_extension(path),
        InputSubject::Field(path) => path.contains(".envFrom["),
        _ => false,
    }
}

/// Returns a doubt if the `new` node looks for controllers at new addresses that no node of its cluster has. They may
/// be on a network of their own, but a wrong address ends the quorum during the restart.
pub(super) fn doubt_about_moved_voters(
    cluster: &ClusterChange<'_>,
    old: &Node,
    new: NodeInRevision<'_, '_>,
) -> Option<String> {
    let (old_entries, new_entries) = (readable_quorum_entries(old), readable_quorum_entries(new.node));
    let was_listed = |entry: &LinkAddress<'_>| {
        old_entries
            .iter()
            .any(|old| old.address.host.as_str().eq_ignore_ascii_case(entry.address.host.as_str()))
    };
    let is_moved = |entry: &&LinkAddress<'_>| match entry.id {
        // KL956 evaluates a voter that is added to a static list.
        Some(id) => !was_listed(entry) && old.voter_ids().is_none_or(|ids| ids.contains(&id)),
        // One bootstrap server is enough to find the quorum.
        None => !new_entries.iter().any(was_listed),
    };
    let matches_no_node = |host: &str| {
        matches!(new.model().resolve(new.node, host), ResolvedHost::Outside(_) | ResolvedHost::OtherService)
            && !cluster.nodes.iter().filter_map(|node| node.after).any(|node| node.has_address(host))
    };
    let entry =
        new_entries.iter().filter(is_moved).find(|entry| entry.host().is_some_and(matches_no_node))?;
    Some(format!(
        "{} has a new address that no node of this cluster advertises, so check that it leads to a controller",
        entry.setting.key()
    ))
}

/// Returns a doubt if the node moves to another Kubernetes namespace.
fn doubt_about_namespace(old: NodeInRevision<'_, '_>, new: NodeInRevision<'_, '_>) -> Option<String> {
    let moved = deployer::find_namespace_move(
        old.model().placement_of(old.node)?,
        new.model().placement_of(new.node)?,
    )?;
    Some(format!("the steps do not cover the move from the namespace {} to {}", moved.from, moved.to))
}

/// Adds a doubt for each edited script or template that gives the node an unknown value.
fn add_edited_scripts(pair: &mut NodeDifferences<'_, '_>, comparison: &PartComparison<'_, '_>) {
    let (before, after) = (pair.old.sources(), pair.new.sources());
    for file in scripts_with_unknown_values(pair.new) {
        let Some(earlier) = before.find(after.name(file)) else { continue };
        let (old, new) = (InputFile::from_sources(before, earlier), InputFile::from_sources(after, file));
        let (old, new) = (ComparedDocument::file(before, &old), ComparedDocument::file(after, &new));
        if let Some(place) = comparison.compare_documents(old, new) {
            pair.doubts.insert(format!("{place} has changed, and not all settings from that file are known"));
        }
    }
}

/// Returns the scripts and templates that give the node an unknown value. Any of their lines may decide that value.
fn scripts_with_unknown_values(side: NodeInRevision<'_, '_>) -> BTreeSet<FileId> {
    let sources = side.sources();
    let gap_file = side.node.settings_gap.as_ref().map(|gap| gap.span.file);
    // A manifest is compared field by field, which only misses statements such as `{{ if … }}` in a template.
    if side.is_in_kubernetes() {
        return gap_file.into_iter().filter(|file| side.is_unrendered_template(*file)).collect();
    }

    let user_settings = side.node.settings.iter().filter(|setting| setting.origin != SettingOrigin::Image);
    let container_values =
        side.process().into_iter().flat_map(|process| process.variable_values().chain(&process.image));
    let values = user_settings.map(|setting| &setting.value).chain(container_values);
    let unknown_values = values.filter(|text| text.known_str().is_none());

    let mut files: BTreeSet<FileId> = unknown_values
        .map(|text| text.file())
        .chain(gap_file)
        .map(|file| sources.template_of(file))
        .collect();
    // Data files have no logic, and their values are compared one by one.
    files.retain(|file| {
        !matches!(role_of(sources.name(*file)), Some(Role::Yaml | Role::Dotenv | Role::Properties))
    });
    files
}
