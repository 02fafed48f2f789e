//! Reads the saved output of Kafka's tools (`--state`), and attaches each state to its cluster.
//!
//! A state may be incomplete. A dedicated controller may be missing even with `--strict`, because the tools cannot always query it. A
//! list that is cut off exactly between two topics is only noticed if the settings of the topics were saved too.

mod limits;
mod owner;
mod secrets;

use std::sync::Arc;

use kraftlint_model::LoadedModel;
use kraftlint_model::diff::change::{RevisionModel, compare};
use kraftlint_model::files::note::FileNote;
use kraftlint_model::snapshots::cluster_state::{SavedState, StateOwner};
use kraftlint_reading::source::{FileId, Sources, StateFolder};
use kraftlint_reading::state::{self, ClusterState};

/// Adds a state to the model for each of the `folders`, attaches it to its cluster, and masks its secrets in the sources.
///
/// `root_name` is the name of a cluster whose nodes share no folder below the root.
/// `earlier` is the deployed revision, if two revisions are compared. It must have been loaded with the same `folders`.
pub(crate) fn add(
    loaded: &mut LoadedModel,
    folders: &[StateFolder],
    root_name: &str,
    earlier: Option<RevisionModel<'_>>,
) {
    for (state_index, folder) in folders.iter().enumerate() {
        let mut state = read_state(loaded, folder);

        let current = RevisionModel { model: &loaded.model, clusters: &loaded.clusters };
        let owner = earlier
            .and_then(|earlier| owner_after_change(state_index, earlier, current))
            .unwrap_or_else(|| owner::find_owner(&state, folder.cluster.as_deref(), root_name, current));

        let revisions = earlier.iter().chain([&current]);
        let nodes = revisions.flat_map(|revision| revision.model.nodes.iter());
        secrets::hide_provided_values(&mut state, nodes, &mut loaded.sources);

        // The state describes the cluster as it runs, which is the earlier revision if there is one.
        let earlier_owner =
            earlier.and_then(|revision| Some((revision, &revision.model.states.get(state_index)?.owner)));
        if let (deployed, StateOwner::Cluster(cluster_ref)) = earlier_owner.unwrap_or((current, &owner))
            && let Some(cluster) = deployed.clusters.get(*cluster_ref)
        {
            let deployed_nodes = cluster.nodes.iter().filter_map(|node| deployed.model.node(*node));
            limits::add_inherited_limits(&mut state, deployed_nodes);
        }

        attach_state(loaded, folder, state, owner);
    }
}

/// Parses the files of a state folder, and replaces the notes that earlier phases have made on them.
fn read_state(loaded: &mut LoadedModel, folder: &StateFolder) -> ClusterState {
    let files = folder.files.iter().map(|(name, content)| loaded.sources.share(name, content.clone()));
    let files = Vec::from_iter(files);
    let state = state::parse(&loaded.sources, &files);

    loaded.notes.retain(|note| folder.files.binary_search_by(|(name, _)| name.cmp(&note.path)).is_err());
    loaded.notes.extend(files.iter().map(|file| file_note(*file, &state, &loaded.sources)));
    state
}

/// Returns the note that says whether a file of the state was used, and if not, why.
fn file_note(file: FileId, state: &ClusterState, sources: &Sources) -> FileNote {
    let flaw = state.flaws.iter().find(|flaw| flaw.span.file == file);
    let description = flaw.map_or("saved state".to_owned(), |flaw| format!("it {}", flaw.description));
    FileNote { path: sources.name(file).to_owned(), is_used: flaw.is_none(), description }
}

/// Returns the successor of the cluster that owned a state in the `earlier` revision, or `None` if no cluster owned it.
///
/// If the change splits that cluster, the largest part gets the state.
fn owner_after_change(
    state_index: usize,
    earlier: RevisionModel<'_>,
    current: RevisionModel<'_>,
) -> Option<StateOwner> {
    let StateOwner::Cluster(old_cluster) = earlier.model.states.get(state_index)?.owner else { return None };
    let successors =
        compare(earlier, current).into_iter().filter(|change| change.before == Some(old_cluster));
    let largest = successors.max_by_key(|change| change.nodes.len())?;
    Some(largest.after.map_or(StateOwner::Removed, StateOwner::Cluster))
}

/// Stores a state in the model and in the cluster that owns it. A second state for one cluster is marked [`StateOwner::ClusterHasState`].
fn attach_state(loaded: &mut LoadedModel, folder: &StateFolder, state: ClusterState, mut owner: StateOwner) {
    let state = Arc::new(state);
    if let StateOwner::Cluster(cluster_ref) = owner
        && let Some(cluster) = loaded.clusters.get_mut(cluster_ref)
    {
        let previous_state = cluster.state.replace(Arc::clone(&state));
        if previous_state.is_some() {
            owner = StateOwner::ClusterHasState;
        }
    }
    loaded.model.states.push(SavedState { folder: folder.path.clone(), state, owner });
}
