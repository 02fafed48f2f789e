//! Compares a node's Compose project, above all its name.
//!
//! Compose prefixes volume names with the project name, so a renamed project starts with empty volumes. If the files
//! do not state the name, kraftlint guesses it from the folder.

use super::difference::DifferenceKind;
use super::node_differences::NodeDifferences;
use kraftlint_model::Model;
use kraftlint_model::compose::project_name::ProjectName;
use kraftlint_model::diff::change::ClusterChange;
use kraftlint_model::diff::effective::EffectiveValue;
use kraftlint_model::diff::subject::InputSubject;

const PROJECT_MAY_CHANGE: &str = "the Compose project's name may change, in which case a node may start without \
    its data; check the name with `docker compose ls` on each host";
const VOLUME_MAY_CHANGE: &str = "the data volume's name may change, in which case a node starts without its \
    data; check the name with `docker volume ls` on each host";

const FIRST_IN_PRODUCTION: &str = "it counts as a new cluster, because each earlier command adds another overlay \
    to the base; if the base already runs on the production host, check that the new overlay keeps its volumes, \
    node ids, cluster id and retention";

/// Returns a doubt if the cluster comes from a first production overlay, which was not compared with its base.
pub(super) fn doubt_about_first_production_overlay(
    change: &ClusterChange<'_>,
    model: &Model,
) -> Option<String> {
    let mut processes = change.nodes.iter().filter_map(|node| node.after?.process);
    let is_first =
        processes.any(|process| model.compose.stages.first_in_production.contains(&process.deployment));
    is_first.then(|| FIRST_IN_PRODUCTION.to_owned())
}

/// Records a changed project name in `pair`, and adds a doubt if only a guess says that the data keeps its place.
pub(super) fn compare(pair: &mut NodeDifferences<'_, '_>) {
    let [Some(old), Some(new)] = [pair.old, pair.new].map(|side| side.model().project_name(side.node)) else {
        return;
    };
    let is_guess = old.is_guess() || new.is_guess();
    let [old_folder, new_folder] =
        [pair.old, pair.new].map(|side| side.deployment().map(|project| &project.folder));

    // Moving the folder in the repository changes a guessed name, but the folder on the host may stay the same.
    if let (Some(old_name), Some(new_name)) = (&old.name, &new.name)
        && (old_folder == new_folder || !is_guess)
    {
        let (old_name, new_name) = (
            EffectiveValue::Set(old_name.clone(), pair.old.node.anchor),
            EffectiveValue::Set(new_name.clone(), pair.new.node.anchor),
        );
        pair.compare(
            DifferenceKind::Runtime,
            InputSubject::field("project"),
            &old_name,
            &new_name,
            str::to_owned,
        );
    }

    let name_origin =
        |project: &ProjectName| (project.source, project.may_be_replaced, project.name.is_some());
    if is_guess && name_origin(old) != name_origin(new) {
        pair.doubts.insert(PROJECT_MAY_CHANGE.to_owned());
    } else if keeps_volume_by_guess(pair) {
        pair.doubts.insert(VOLUME_MAY_CHANGE.to_owned());
    }
}

/// Returns `true` if one revision states the name of a data volume, and the other only has a guess for it.
fn keeps_volume_by_guess(&NodeDifferences { old, new, .. }: &NodeDifferences<'_, '_>) -> bool {
    let new_dirs = new.model().data_dirs(new.node);
    for old_dir in &old.model().data_dirs(old.node) {
        let was_guessed = old.model().has_guessed_name(old.node, old_dir);
        let mut kept_dirs =
            new_dirs.iter().filter(|new_dir| old_dir.holds_same_files(new_dir) != Some(false));
        if kept_dirs.any(|new_dir| new.model().has_guessed_name(new.node, new_dir) != was_guessed) {
            return true;
        }
    }
    false
}
