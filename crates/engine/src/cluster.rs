//! Re-exports the types of the model, and provides [`load()`], which builds the model from files and settings.

use crate::declared::Declared;
use checks::nested;
use checks::settings::Settings;
use reading::source::Files;

pub use knowledge::image::MissingId;
pub use knowledge::image::scripts::start_scripts;
pub use knowledge::kafka::cluster_id::{ClusterId, IdSource, IdValue};
pub use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
pub use knowledge::kubernetes::{POD_LABELS, is_dropped};
pub use knowledge::neighbour::connect::has_own_clients;
pub use knowledge::neighbour::proxy::may_be_proxy;
pub use model::{
    DeploymentRef as ProjectRef, Invisible as Unseen, ProcessRef as ServiceRef,
    StrimziClient as OperatedClient, StrimziCluster as Operated, StrimziConnector as OperatedConnector,
    StrimziListener as OperatedListener, StrimziMirror as OperatedMirror, StrimziWorker as OperatedWorker,
    TopicOrUser as Managed, VolumeClaim as Claim, *,
};
pub use reading::by_name::names_host;

/// Reads everything below `roots` and builds the model.
pub fn load(files: &dyn Files, roots: &[String], settings: &Settings) -> Loaded {
    load_since(None, files, roots, settings)
}

/// The same for files that are applied on top of an `earlier` revision.
pub(crate) fn load_since(
    earlier: Option<change::Side<'_>>,
    files: &dyn Files,
    roots: &[String],
    settings: &Settings,
) -> Loaded {
    let Declared { clusters, projects, releases } = Declared::by(settings);
    let compose = reading::compose::Options {
        keeps_other_options: settings.is_for_plan,
        is_compared: settings.is_compared,
        projects,
        ..settings.compose.clone()
    };
    let history = checks::settings::history(settings);
    let options = ::load::Options {
        top: local(settings),
        nested: &nested::folders(settings).map(|folder| local(&folder.settings)),
        own_releases: if earlier.is_some() { &history.later_releases } else { &history.earlier_releases },
        caveats: checks::settings::caveats(settings),
        unchanged: checks::settings::unchanged(settings),
        compose: &compose,
        is_for_plan: settings.is_for_plan,
        assumes_plain_starts: checks::settings::assumes_plain_starts(settings),
        clusters: &clusters,
        one_cluster: settings.one_cluster,
        renderer: settings.renderer.as_deref(),
        releases: &releases,
        earlier,
        states: &settings.states,
        is_compared: settings.is_compared,
        is_strict: nested::all(settings).any(|own| own.strict),
    };
    let mut loaded = ::load::load(files, roots, &options);
    // The comments that accept an edit of a script are part of the model. The checks disregard the others.
    if settings.disregards_comments() {
        loaded.model.applied.searched.values_mut().for_each(|file| file.reviews.clear());
    }
    loaded
}

fn local(settings: &Settings) -> ::load::Local<'_> {
    ::load::Local {
        kafka_version: settings.kafka_version,
        images: &settings.images,
        dockerfiles: &settings.dockerfiles,
        has_projects: !settings.compose.projects.is_empty(),
    }
}
