//! Finds a `server.properties` in a container whose image generates its own file from variables. Kafka never reads such a file, so it
//! is not a node.

use super::process::Process;
use crate::kafka::node::Node;
use crate::model::Model;
use kraftlint_reading::by_name;
use kraftlint_reading::container::{Mount, MountSource};
use kraftlint_reading::source::path;

impl Model {
    /// The mount, or the `COPY` in the node's Dockerfile, that provides a `server.properties` which the node's image ignores.
    pub fn ignored_properties_mount<'m>(&'m self, node: &'m Node) -> Option<&'m Mount> {
        let entrypoint = node.entrypoint.as_ref()?;
        let generates_own_file = entrypoint.is_unmodified && entrypoint.mounted_config.is_none();
        if !generates_own_file || !node.image.facts.ignores_other_files {
            return None;
        }

        let process = self.process(node.process?)?;
        // A custom image may read the file.
        self.stock_image(node)?;

        let mut files = process.mounts.iter().chain(node.copied_files());
        files.find(|mount| {
            is_server_config(mount)
                && !is_mentioned(process, mount)
                && !is_used_to_format(node, process, mount)
        })
    }
}

/// Returns `true` if the mount is a single file in one of Kafka's folders, with a name that only a server's configuration has.
fn is_server_config(mount: &Mount) -> bool {
    // The empty prefix matches `server.properties` itself.
    const NAME_PREFIXES: [&str; 6] = ["", "custom", "kafka", "kraft", "sasl", "ssl"];
    const KAFKA_FOLDERS: [&str; 4] = ["/etc/kafka", "/opt/kafka", "/etc/confluent", "/mnt/shared"];

    let target = mount.target.as_str();
    let name = path::file_name(target);
    let is_in_kafka_folder = KAFKA_FOLDERS.iter().any(|folder| path::is_below(target, folder));
    if !is_in_kafka_folder || !matches!(mount.source, MountSource::Bind(..) | MountSource::Content(_)) {
        return false;
    }
    // `server.properties` may have a prefix, as in `kraft-server.properties`.
    let prefix = name.strip_suffix("server.properties");
    prefix.is_some_and(|prefix| NAME_PREFIXES.contains(&prefix.trim_end_matches(['-', '_', '.'])))
        || by_name::NODE_FILES.contains(&name)
}

/// Returns `true` if the command, the health check or a variable of the service mentions the mounted file.
fn is_mentioned(process: &Process, mount: &Mount) -> bool {
    let target = mount.target.as_str();
    process.actions().mentions(target)
        || process.health_script().is_some_and(|script| script.mentions(target))
        || process.variable_values().any(|value| value.as_str().contains(target))
}

/// Returns `true` if the container's command formats the storage with the mounted file.
fn is_used_to_format(node: &Node, process: &Process, mount: &Mount) -> bool {
    let mut files = node.format_calls.iter().flat_map(|format| &format.config);
    process.has_command() && files.any(|file| file.as_str() == mount.path())
}
