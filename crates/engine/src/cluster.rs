//! The model, and the function that loads it.

use checks::settings::Settings;
use reading::compose;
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
    let compose = compose::Options { keeps_other_options: settings.is_for_plan, ..settings.compose.clone() };
    let options = ::load::Options {
        kafka_version: settings.kafka_version,
        images: &settings.images,
        compose: &compose,
        is_for_plan: settings.is_for_plan,
        clusters: &settings.clusters,
        one_cluster: settings.one_cluster,
        renderer: settings.renderer.as_deref(),
        releases: &settings.releases,
        earlier,
        states: &settings.states,
        is_compared: settings.is_compared,
    };
    ::load::load(files, roots, &options)
}
