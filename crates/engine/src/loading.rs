//! Passes the settings on to the loader, which builds the model.

use crate::declared::Declarations;
use kraftlint_checks::settings::Settings;
use kraftlint_model::LoadedModel;
use kraftlint_model::diff::change::RevisionModel;
use kraftlint_reading::source::Files;

/// Reads everything below `roots` and builds the model.
pub fn load(files: &dyn Files, roots: &[String], settings: &Settings) -> LoadedModel {
    load_since(None, files, roots, settings)
}

/// Like [`load`], for files that are deployed on top of an `earlier` revision, if there is one.
pub(crate) fn load_since(
    earlier: Option<RevisionModel<'_>>,
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> LoadedModel {
    let Declarations { clusters, projects, releases } = Declarations::collect(settings);
    let mut compose = kraftlint_reading::compose::Options { projects, ..settings.compose.clone() };
    let records_node_inputs = settings.run.is_for_plan || settings.run.needs_restarts;
    compose.run.keeps_other_options = records_node_inputs;
    compose.run.is_compared = settings.run.is_compared;
    let history = &settings.run.history;
    let options = kraftlint_load::LoadOptions {
        top_level: folder_options(settings),
        nested: &settings.run.folders.map(|folder| folder_options(&folder.settings)),
        homes_with_own_release: if earlier.is_some() {
            &history.later_releases
        } else {
            &history.earlier_releases
        },
        partial_input: &settings.run.partial_input,
        unchanged: &settings.run.unchanged,
        compose: &compose,
        is_for_plan: settings.run.is_for_plan,
        records_node_inputs,
        assumes_plain_starts: settings.run.assumes_plain_starts,
        clusters: &clusters,
        one_cluster: settings.one_cluster,
        renderer: settings.renderer.as_deref(),
        releases: &releases,
        earlier,
        states: &settings.run.states,
        is_compared: settings.run.is_compared,
        is_strict: settings.self_and_nested().any(|settings| settings.strict),
    };
    let mut loaded = kraftlint_load::load(files, roots, &options);
    // The comments that accept an edit of a script are stored in the model, so they have to be removed here. All other
    // ignore comments are read by the checks, which look at this setting themselves.
    if settings.disregards_comments {
        loaded.model.applied.lines_in_other_files.values_mut().for_each(|file| file.reviews.clear());
    }
    loaded
}

/// Returns the options that may differ between folders with their own `kraftlint.toml`.
fn folder_options(settings: &Settings) -> kraftlint_load::FolderOptions<'_> {
    kraftlint_load::FolderOptions {
        kafka_version: settings.kafka_version,
        images: &settings.images,
        dockerfiles: &settings.dockerfiles,
        has_declared_projects: !settings.compose.projects.is_empty(),
    }
}
