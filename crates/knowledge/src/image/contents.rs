//! What is inside an image: the user that Kafka runs as, the folders that this user can write to, and the tools that a health check can
//! call. For some programs that run next to Kafka, it also tells which tool can replace a missing one.
//!
//! Each image's file lists its contents, taken from the build files that it cites. A tool is missing if the build does not install it.

use super::reference::ImageReference;
use super::required_variables::FIRST_RELEASE;
use crate::kafka::version::{VersionNumbers, VersionSet};
use kraftlint_reading::source::path::is_below;

/// The user, folders and tools of an image.
#[derive(Debug)]
pub struct ImageContents {
    /// The uid that Kafka runs as.
    pub user: u32,
    /// The folders that this user can write to, with everything below them. Docker gives a new volume the owner of the image's folder at
    /// its path. A volume at any other path belongs to root (moby `daemon/create_unix.go`).
    pub(super) writable_folders: &'static [&'static str],
    /// The user may be able to write to folders that are not in `writable_folders`, but not to any below `/tmp`.
    pub(super) has_unlisted_folders: bool,
    /// The folder for data that survives a new container, if the image provides one.
    pub data_folder: Option<&'static str>,
    /// The folders with Kafka's programs.
    pub program_folders: &'static [&'static str],
    /// `/bin/sh` is bash, so it supports `/dev/tcp/…`.
    pub sh_is_bash: bool,
    /// Where the start script writes Kafka's configuration.
    pub config_folder: Option<ConfigFolder>,
    /// Tools that the image lacks, each list with the first Kafka release to which it applies.
    pub(super) missing_tools: &'static [(VersionNumbers, &'static [&'static str])],
}

impl ImageContents {
    /// Returns whether Kafka can write to a new volume at `path`, or `None` if that is unknown.
    pub fn can_write_to_new_volume(&self, path: &str) -> Option<bool> {
        if self.writable_folders.contains(&path) {
            return Some(true);
        }
        if self.has_unlisted_folders && !is_below(path, "/tmp") {
            return None;
        }
        Some(false)
    }

    /// Returns `true` if Kafka certainly cannot create the folder `path` in the container's own file system.
    pub fn cannot_create_folder(&self, path: &str) -> bool {
        !self.has_unlisted_folders && !self.writable_folders.iter().any(|folder| is_below(path, folder))
    }

    /// Returns `true` if the image lacks `tool` in all of `versions`.
    pub fn lacks_tool(&self, tool: &str, versions: VersionSet) -> bool {
        let applies =
            |from: VersionNumbers| from == FIRST_RELEASE || versions.is_subset_of(VersionSet::since(from));
        self.missing_tools.iter().any(|(from, tools)| tools.contains(&tool) && applies(*from))
    }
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
    pub fn is_read_only_for(&self, user: u32, group: Option<u32>) -> bool {
        user != 0 && user != self.owner && group.unwrap_or(0) != self.group
    }
}

/// The defaults for the contents of an image.
pub(super) const DEFAULT_CONTENTS: ImageContents = ImageContents {
    user: 1000,
    writable_folders: &["/tmp"],
    has_unlisted_folders: false,
    data_folder: None,
    program_folders: &["/opt/kafka"],
    sh_is_bash: false,
    config_folder: None,
    missing_tools: &[],
};

/// ozangunalp/kafka-native `Dockerfile.native-micro`, 0.6 to 0.13. Its own folders are not listed here.
const KAFKA_NATIVE: ImageContents = ImageContents {
    user: 1001,
    has_unlisted_folders: true,
    program_folders: &[],
    sh_is_bash: true,
    ..DEFAULT_CONTENTS
};

/// The contents of an image whose entrypoint is unknown.
pub(super) fn of_unknown_image(image: &ImageReference<'_>) -> Option<&'static ImageContents> {
    ((image.namespace, image.name) == ("ogunalp", "kafka-native")).then_some(&KAFKA_NATIVE)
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
pub fn replacement_for(tool: &str, image: &ImageReference<'_>) -> Option<ProbeTool> {
    let is_since =
        |first: (u32, u32)| matches!(*image.version_numbers(), [major, minor, ..] if (major, minor) >= first);
    match (image.namespace, image.name) {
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
