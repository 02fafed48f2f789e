//! A folder of the host, or a volume, as the config folder of an image that ignores its variables if it finds a `server.properties`.
//!
//! Such a folder is empty at the first start, so the variables probably count.

use crate::shared::files::assumed::ProvisionalSettings;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::{ConfigFile, ImageFacts};

/// A node does not start without these variables. If one is missing, the folder is meant to have a file.
const REQUIRED: [&str; 3] = ["_PROCESS_ROLES", "_CONTROLLER_LISTENER_NAMES", "_LISTENERS"];

/// Whether the mount may have no file at `path`, so that the variables of the container define the node.
pub(super) fn may_lack_file(
    deployment: &Deployment,
    process: &Process,
    image: &ImageFacts,
    (mount, path): (&Mount, &str),
    file: &ConfigFile,
) -> bool {
    // Nobody mounts an empty folder read-only, and a pod gets such a folder from a ConfigMap.
    let is_open_folder = mount.path() != path && !mount.read_only && !deployment.is_kubernetes();
    let has_variable = |end: &&str| process.environment.iter().any(|one| one.name.as_str().ends_with(end));
    let is_whole_node = REQUIRED.iter().all(has_variable);
    let has_choice = image.file_replaces_variables && !image.is_file_only();
    has_choice && is_whole_node && is_open_folder && file.incomplete.is_some() && folder_of(mount).is_some()
}

/// Records that a file in the folder may replace the settings of the node.
pub(super) fn assume_no_file(reader: &mut Reader<'_>, node: &mut Node, mount: &Mount) {
    let (Some(process), Some(folder)) = (node.process, folder_of(mount)) else { return };
    let place = mount.target.span();
    node.incomplete = Some(InputGap::new(
        place,
        GapCause::Elsewhere,
        format!("a server.properties in {folder} would replace its variables"),
    ));

    let assumption = format!(
        "kraftlint assumes that {folder} has no server.properties; with one, the image ignores these variables."
    );
    reader.assumed.provisional.entry(process).or_default().push(ProvisionalSettings {
        file: None,
        place,
        assumption,
    });
}

fn folder_of(mount: &Mount) -> Option<String> {
    match &mount.source {
        MountSource::Bind(written, _) => Some(written.known().unwrap_or("its config folder").to_owned()),
        MountSource::Volume(name) => {
            Some(name.known().map_or("its config volume".to_owned(), |name| format!("the volume {name}")))
        }
        _ => None,
    }
}
