//! Services with an image of Kafka that are only there for `docker compose run`, which replaces their command.

use crate::shared::prelude::*;
use kraftlint_knowledge::image::ImageFacts;

/// Is a service without the settings of a server such a toolbox? `up` does not start it, and nobody expects a broker there.
pub(crate) fn is_toolbox(deployment: &Deployment, process: &Process, image: &ImageFacts) -> bool {
    if process.workload().profiles.is_empty() || !process.instance.ports.is_empty() {
        return false;
    }
    let may_have_settings = process.has_command()
        || process.environment_incomplete.is_some()
        || image.config_files.iter().any(|file| process.mount_at(file).is_some());
    let mut awaited = deployment.processes.iter().flat_map(|other| &other.depends_on);
    !may_have_settings && !awaited.any(|one| one.service.as_str() == process.name.as_str())
}
