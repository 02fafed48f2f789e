//! Recognises services that use a Kafka image only for `docker compose run`, which replaces their command.

use crate::shared::prelude::*;
use kraftlint_knowledge::image::ImageFacts;

/// Returns `true` if a service without server settings only exists to run command-line tools.
///
/// Such a service has a profile, so a plain `up` does not start it. It publishes no ports, and no other service depends on it.
/// It also has no command, unread variables or mounted configuration file, any of which could configure a server.
pub(crate) fn is_toolbox(deployment: &Deployment, process: &Process, image: &ImageFacts) -> bool {
    if process.workload().profiles.is_empty() || !process.instance.ports.is_empty() {
        return false;
    }

    let may_have_settings = process.has_command()
        || process.environment_gap.is_some()
        || image.config_files.iter().any(|file| process.mount_at(file).is_some());
    if may_have_settings {
        return false;
    }

    let mut dependencies = deployment.processes.iter().flat_map(|other| &other.depends_on);
    !dependencies.any(|dependency| dependency.service.as_str() == process.name.as_str())
}
