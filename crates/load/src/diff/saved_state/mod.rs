//! Reads the saved output of Kafka's tools (`--state`), and attaches each state to its cluster.
//!
//! A node is matched to a broker by its advertised listeners, then by its id or its Strimzi pool. A dedicated controller may be
//! missing even with `--strict`, because the tools cannot always ask it. A list that is cut exactly between two topics is only
//! noticed if their settings were saved too.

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

/// `earlier` is the revision that runs, if there are two. It has been given the same `folders`.
pub(crate) fn add(
    loaded: &mut LoadedModel,
    folders: &[StateFolder],
    root_name: &str,
    earlier: Option<RevisionModel<'_>>,
) {
    for (number, folder) in folders.iter().enumerate() {
        let files = folder.files.iter().map(|(name, content)| loaded.sources.share(name, content.clone()));
        let files = Vec::from_iter(files);
        let mut state = state::parse(&loaded.sources, &files);

        loaded.notes.retain(|note| folder.files.binary_search_by(|(name, _)| name.cmp(&note.path)).is_err());
        loaded.notes.extend(files.iter().map(|file| note(*file, &state, &loaded.sources)));

        let now = RevisionModel { model: &loaded.model, clusters: &loaded.clusters };
        let inherited = earlier.and_then(|earlier| heir(number, earlier, now));
        let mut owner =
            inherited.unwrap_or_else(|| owner::find(&state, folder.cluster.as_deref(), root_name, now));

        let models = earlier.iter().chain([&now]).map(|side| side.model);
        secrets::hide(&mut state, models.flat_map(|model| model.nodes.iter()), &mut loaded.sources);

        let earlier_owner = earlier.and_then(|side| Some((side, &side.model.states.get(number)?.owner)));
        if let (side, StateOwner::Cluster(at)) = earlier_owner.unwrap_or((now, &owner))
            && let Some(cluster) = side.clusters.get(*at)
        {
            limits::add(&mut state, cluster.nodes.iter().filter_map(|at| side.model.node(*at)));
        }

        let state = Arc::new(state);
        if let StateOwner::Cluster(at) = owner
            && let Some(cluster) = loaded.clusters.get_mut(at)
            && cluster.state.replace(Arc::clone(&state)).is_some()
        {
            owner = StateOwner::Taken;
        }
        loaded.model.states.push(SavedState { folder: folder.path.clone(), state, owner });
    }
}

/// What the change makes of the cluster that had this state.
fn heir(number: usize, earlier: RevisionModel<'_>, now: RevisionModel<'_>) -> Option<StateOwner> {
    let StateOwner::Cluster(old) = earlier.model.states.get(number)?.owner else { return None };
    let successors = compare(earlier, now).into_iter().filter(|change| change.before == Some(old));
    let largest = successors.max_by_key(|change| change.nodes.len())?;
    Some(largest.after.map_or(StateOwner::Removed, StateOwner::Cluster))
}

fn note(file: FileId, state: &ClusterState, sources: &Sources) -> FileNote {
    let flaw = state.flaws.iter().find(|flaw| flaw.span.file == file);
    let what = flaw.map_or("saved state".to_owned(), |flaw| format!("it {}", flaw.what));
    FileNote { path: sources.name(file).to_owned(), used: flaw.is_none(), what }
}
