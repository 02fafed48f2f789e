//! What is inside an image: the user that Kafka runs as, the folders that this user can write to, and the tools that a health check can
//! call.
//!
//! Each image's file lists its contents, taken from the build files that it cites. A tool is missing if the build does not install it.

use super::reference::ImageReference;
use super::required_variables::FIRST;
use crate::kafka::version::{VersionNumbers, VersionSet};
use kraftlint_reading::source::path::is_below;

/// The user, folders and tools of an image.
#[derive(Debug)]
pub struct ImageContents {
    /// The uid that Kafka runs as.
    pub user: u32,
    /// The folders that this user can write to, with everything below them. Docker gives a new volume the owner of the image's folder at
    /// its path. A volume at any other path belongs to root (moby `daemon/create_unix.go`).
    // RENAME writable_folders
    pub(super) folders: &'static [&'static str],
    /// The user may be able to write to folders that are not in `folders`, but not to any below `/tmp`.
    pub(super) has_more_folders: bool,
    /// The folder for data that survives a new container, if the image provides one.
    // RENAME data_folder
    pub data: Option<&'static str>,
    /// The folders with Kafka's programs.
    // RENAME program_folders
    pub programs: &'static [&'static str],
    /// `/bin/sh` is bash, so it supports `/dev/tcp/…`.
    pub sh_is_bash: bool,
    /// Where the start script writes Kafka's configuration.
    // RENAME config_folder
    pub config: Option<ConfigFolder>,
    /// Tools that the image lacks, each list with the first Kafka release to which it applies.
    // RENAME missing_tools
    pub(super) missing: &'static [(VersionNumbers, &'static [&'static str])],
}

/// A folder for Kafka's configuration.
#[derive(Debug, Clone, Copy)]
pub struct ConfigFolder {
    pub folder: &'static str,
    /// The uid that owns the folder.
    pub(super) owner: u32,
    /// The group that can also write to the folder.
    pub(super) group: u32,
}

impl ConfigFolder {
    /// Returns `true` if a container that runs as `user` cannot write to the folder. Without a `group`, Docker uses group 0 for a user
    /// that the image does not have (moby `daemon/oci_linux.go`).
    // RENAME is_read_only_for
    pub fn denies(&self, user: u32, group: Option<u32>) -> bool {
        user != 0 && user != self.owner && group.unwrap_or(0) != self.group
    }
}

/// The defaults for the contents of an image.
// RENAME DEFAULT_CONTENTS
pub(super) const USUAL: ImageContents = ImageContents {
    user: 1000,
    folders: &["/tmp"],
    has_more_folders: false,
    data: None,
    programs: &["/opt/kafka"],
    sh_is_bash: false,
    config: None,
    missing: &[],
};

/// ozangunalp/kafka-native `Dockerfile.native-micro`, 0.6 to 0.13. Its own folders are not listed here.
const KAFKA_NATIVE: ImageContents =
    ImageContents { user: 1001, has_more_folders: true, programs: &[], sh_is_bash: true, ..USUAL };

/// The contents of an image whose entrypoint is unknown.
// RENAME of_unknown_image
pub(super) fn of_other(image: &ImageReference<'_>) -> Option<&'static ImageContents> {
    ((image.space, image.name) == ("ogunalp", "kafka-native")).then_some(&KAFKA_NATIVE)
}

/// A tool with which a health check can probe a port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProbeTool {
    /// `wget`
    Wget,
    /// `/dev/tcp/…` in `bash`
    Bash,
}

/// Returns a replacement for `tool` if `image`, a program that runs next to Kafka, certainly lacks that tool.
// RENAME replacement_for
pub fn instead_of(tool: &str, image: &ImageReference<'_>) -> Option<ProbeTool> {
    let is_since =
        |first: (u32, u32)| matches!(*image.numbers(), [major, minor, ..] if (major, minor) >= first);
    match (image.space, image.name) {
        // Alpine (kafbat/kafka-ui `api/Dockerfile`, whose history includes its predecessor) and busybox
        // (danielqsj/kafka_exporter `Dockerfile`).
        ("kafbat" | "provectuslabs", "kafka-ui") | ("danielqsj", "kafka-exporter") => {
            matches!(tool, "curl" | "bash").then_some(ProbeTool::Wget)
        }
        // These images have the same base as cp-kafka (confluentinc/schema-registry-images, confluentinc/kafka-images).
        ("confluentinc", "cp-schema-registry" | "cp-kafka-connect" | "cp-kafka-connect-base") => {
            let is_missing = match tool {
                "nc" | "wget" => is_since((8, 1)),
                "curl" => is_since((8, 3)),
                _ => false,
            };
            is_missing.then_some(ProbeTool::Bash)
        }
        _ => None,
    }
}

impl ImageContents {
    /// Returns whether Kafka can write to a new volume at `path`, or `None` if that is unknown.
    // RENAME can_write_to_new_volume
    pub fn gives_volume(&self, path: &str) -> Option<bool> {
        let is_listed = self.folders.contains(&path);
        (is_listed || !self.has_more_folders || is_below(path, "/tmp")).then_some(is_listed)
    }

    /// Returns `true` if Kafka certainly cannot create the folder `path` in the container's own file system.
    // RENAME cannot_create_folder
    pub fn denies_folder(&self, path: &str) -> bool {
        !self.has_more_folders && !self.folders.iter().any(|folder| is_below(path, folder))
    }

    /// Returns `true` if the image lacks `tool` in all of `versions`.
    // RENAME lacks_tool
    pub fn lacks(&self, tool: &str, versions: VersionSet) -> bool {
        let is_lacking = |(from, tools): &(VersionNumbers, &[&str])| {
            tools.contains(&tool) && (*from == FIRST || versions.within(VersionSet::since(*from)))
        };
        self.missing.iter().any(is_lacking)
    }
}
