//! Identifies the image of a container that may run a Kafka server.

use super::config_file;
use super::run::ContainerPurpose;
use super::view::{ContainerView, InspectedContainer, VariableClaim};
use crate::shared::prelude::*;
use crate::shared::properties::identity_keys::{IdentityKey, hosts_and_ports};
use kraftlint_knowledge::image::reference::ImageReference;
use kraftlint_knowledge::image::{self, Family, RecognisedImage};

/// Identifies the container's image by its name.
///
/// The name of a tool's image is weaker evidence than server settings or a command that starts a server. With those, the image is
/// treated as unknown.
pub(super) fn recognise(reader: &mut Reader<'_>, inspected: InspectedContainer<'_>) -> RecognisedImage {
    let InspectedContainer { container, run, .. } = inspected;
    let recognised = container.recognise_image(reader.options_of_process(container.process).images);
    let Some(reference) = container.image_reference() else { return recognised };
    if recognised.facts.family != Family::Tool {
        return recognised;
    }

    let is_server = container.claim == VariableClaim::Own
        || run.purpose == ContainerPurpose::Server
        || mounts_own_server_file(reader, container);
    if !is_server {
        return recognised;
    }
    let repository = ImageReference::parse(reference.as_str()).repository.to_owned();
    image::recognise(reference, &[(repository, Family::Unknown)])
}

/// Guesses the family of an unknown image from the container's mounts and, unless the user builds the image, from its variables.
pub(super) fn guess_family(inspected: InspectedContainer<'_>) -> Option<Family> {
    let mount_targets = inspected.container.mounts().map(|mount| mount.target.as_str());
    if inspected.container.process.build.is_some() {
        return image::guess_family(mount_targets, std::iter::empty());
    }
    image::guess_family(mount_targets, inspected.environment.iter().map(|variable| variable.name.as_str()))
}

/// Returns `true` if the container has a mount where only Kafka's images look, or mounts a server's property file that has the
/// container's host name. Any other server file proves nothing, because a tool may read it too.
fn mounts_own_server_file(reader: &mut Reader<'_>, container: &ContainerView<'_>) -> bool {
    if image::guess_family(container.mounts().map(|mount| mount.target.as_str()), std::iter::empty())
        .is_some()
    {
        return true;
    }
    let Some(mounted) = config_file::find_by_content(reader, container) else { return false };
    let Some(file) = mounted.mount.source_in_project().and_then(|source| reader.sources.find(source)) else {
        return false;
    };

    let parsed = reader.parse_properties(file);
    let identity_lines =
        parsed.properties.iter().filter(|line| IdentityKey::from_name(line.key.as_str()).is_some());
    let mut hosts =
        identity_lines.flat_map(|line| hosts_and_ports(line.value.as_str())).map(|(host, _)| host);
    hosts.any(|host| container.process.endpoints().iter().any(|endpoint| endpoint.host.as_str() == host))
}
