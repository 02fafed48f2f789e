//! Handles a host folder or a volume that is mounted as the config folder of an image which ignores its variables if it finds a
//! `server.properties` there.
//!
//! Such a folder is usually empty at the first start, so the variables probably take effect.

use super::config_file::MountedFile;
use super::view::InspectedContainer;
use crate::shared::files::assumed::ProvisionalSettings;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::{ConfigFile, ImageFacts};

/// The suffixes of the variables without which a node does not start. If one is missing, the folder is meant to have a file.
const REQUIRED_SUFFIXES: [&str; 3] = ["_PROCESS_ROLES", "_CONTROLLER_LISTENER_NAMES", "_LISTENERS"];

/// Returns `true` if the `mounted` file may not exist, so that the container's variables define the node. `file` is what could be
/// read of it.
pub(super) fn may_lack_file(
    inspected: InspectedContainer<'_>,
    image: &ImageFacts,
    mounted: &MountedFile,
    file: &ConfigFile,
) -> bool {
    let MountedFile { mount, path } = mounted;
    // Nobody mounts an empty folder read-only, and a pod gets such a folder from a ConfigMap.
    let may_be_empty_folder =
        mount.path() != path && !mount.read_only && !inspected.deployment.is_kubernetes();

    let variables = &inspected.container.process.environment;
    let has_required_variables = REQUIRED_SUFFIXES
        .iter()
        .all(|suffix| variables.iter().any(|variable| variable.name.as_str().ends_with(suffix)));
    let uses_file_or_variables = image.file_replaces_variables && !image.is_file_only();

    uses_file_or_variables
        && has_required_variables
        && may_be_empty_folder
        && file.gap.is_some()
        && describe_folder(mount).is_some()
}

/// Records the assumption that the mounted folder has no file, which would replace the settings of `node`.
pub(super) fn assume_no_file(reader: &mut Reader<'_>, node: &mut Node, mount: &Mount) {
    let (Some(process), Some(folder)) = (node.process, describe_folder(mount)) else { return };
    let place = mount.target.span();
    node.settings_gap = Some(InputGap::new(
        place,
        GapCause::Elsewhere,
        format!("a server.properties in {folder} would replace its variables"),
    ));

    let assumption = format!(
        "kraftlint assumes that {folder} has no server.properties; with one, the image ignores these variables."
    );
    reader.assumed.provisional.insert(process, ProvisionalSettings { place, assumption });
}

/// Returns what messages call the source of `mount`, or `None` if it is neither a bind mount nor a named volume.
fn describe_folder(mount: &Mount) -> Option<String> {
    match &mount.source {
        MountSource::Bind(written, _) => Some(written.known_str().unwrap_or("its config folder").to_owned()),
        MountSource::Volume(name) => {
            Some(name.known_str().map_or("its config volume".to_owned(), |name| format!("the volume {name}")))
        }
        _ => None,
    }
}
