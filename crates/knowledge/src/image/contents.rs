//! What is inside an image: the user that Kafka runs as, the folders that this user can write to, and the tools that a health check can
//! call.
//!
//! Each image's file has its table, from the build files that it names. A tool is missing if the build does not install it.

use super::reference::ImageReference;
use super::required_variables::FIRST;
use crate::kafka::version::{VersionNumbers, VersionSet};
use kraftlint_reading::source::path::is_below;

/// The inside of an image.
#[derive(Debug)]
pub struct ImageContents {
    /// The uid that Kafka runs as.
    pub user: u32,
    /// The folders that this user can write to, with everything below them. Docker gives a new volume the owner of the image's folder at
    /// its path. A volume at any other path belongs to root (moby `daemon/create_unix.go`).
    pub(super) folders: &'static [&'static str],
    /// There may be more such folders, but none below `/tmp`.
    pub(super) has_more_folders: bool,
    /// The folder for data that survives a new container, if the image provides one.
    pub data: Option<&'static str>,
    /// The folders with Kafka's programs.
    pub programs: &'static [&'static str],
    /// `/bin/sh` is bash, the only shell here that has `/dev/tcp/…`.
    pub sh_is_bash: bool,
    /// Where its start script writes Kafka's configuration.
    pub config: Option<ConfigFolder>,
    /// Tools that it lacks from this Kafka release on.
    pub(super) missing: &'static [(VersionNumbers, &'static [&'static str])],
}

/// A folder for Kafka's configuration.
#[derive(Debug, Clone, Copy)]
pub struct ConfigFolder {
    /// The folder.
    pub folder: &'static str,
    /// The user that it belongs to.
    pub(super) owner: u32,
    /// The group that can write to it, too.
    pub(super) group: u32,
}

impl ConfigFolder {
    /// Is a container with this `user` unable to write to the folder? Without a `group`, Docker takes group 0 for a user that the image does
    /// not have (moby `daemon/oci_linux.go`).
    pub fn denies(&self, user: u32, group: Option<u32>) -> bool {
        user != 0 && user != self.owner && group.unwrap_or(0) != self.group
    }
}

/// What holds for an image unless its table says otherwise.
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

/// The inside of an image whose entrypoint is unknown.
pub(super) fn of_other(image: &ImageReference<'_>) -> Option<&'static ImageContents> {
    ((image.space, image.name) == ("ogunalp", "kafka-native")).then_some(&KAFKA_NATIVE)
}

/// A tool with which a health check can ask a port.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProbeTool {
    /// `wget`
    Wget,
    /// `/dev/tcp/…` in `bash`
    Bash,
}

/// What the image of a program beside Kafka has instead of `tool`, if it certainly lacks that.
pub fn instead_of(tool: &str, image: &ImageReference<'_>) -> Option<ProbeTool> {
    let is_since =
        |minor: u32| matches!(image.numbers().as_slice(), [major, own, ..] if (*major, *own) >= (8, minor));
    match (image.space, image.name) {
        // Alpine (kafbat/kafka-ui `api/Dockerfile`, with the history of its predecessor) and busybox (danielqsj/kafka_exporter `Dockerfile`).
        ("kafbat" | "provectuslabs", "kafka-ui") | ("danielqsj", "kafka-exporter") => {
            matches!(tool, "curl" | "bash").then_some(ProbeTool::Wget)
        }
        // The same base as cp-kafka (confluentinc/schema-registry-images, confluentinc/kafka-images).
        ("confluentinc", "cp-schema-registry" | "cp-kafka-connect" | "cp-kafka-connect-base") => {
            (matches!(tool, "nc" | "wget") && is_since(1) || tool == "curl" && is_since(3))
                .then_some(ProbeTool::Bash)
        }
        _ => None,
    }
}

impl ImageContents {
    /// Can Kafka write to a new volume at `path`? `None` if that is unknown.
    pub fn gives_volume(&self, path: &str) -> Option<bool> {
        let is_listed = self.folders.contains(&path);
        (is_listed || !self.has_more_folders || is_below(path, "/tmp")).then_some(is_listed)
    }

    /// Is Kafka unable to create the folder `path` in the container itself?
    pub fn denies_folder(&self, path: &str) -> bool {
        !self.has_more_folders && !self.folders.iter().any(|folder| is_below(path, folder))
    }

    /// Does the image lack `tool` in all of these Kafka releases?
    pub fn lacks(&self, tool: &str, versions: VersionSet) -> bool {
        let is_lacking = |(from, tools): &(VersionNumbers, &[&str])| {
            tools.contains(&tool) && (*from == FIRST || versions.within(VersionSet::since(*from)))
        };
        self.missing.iter().any(is_lacking)
    }
}
