//! Parses image references, such as `docker.io/bitnami/kafka:3.6-debian-12`.

use super::IMAGES;
use crate::kafka::newer::NewerRelease;
use crate::kafka::version::{NamedReleases, VersionSet};
use crate::version_number;
use kraftlint_reading::source::path;
use kraftlint_reading::text::{HOLE, Holes as _};

/// The parts of `host/namespace/name:tag@digest`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ImageReference<'r> {
    /// Everything before the tag.
    pub repository: &'r str,
    /// The namespace: the segment before the name. Empty if there is none.
    pub namespace: &'r str,
    /// The last segment.
    pub name: &'r str,
    /// The part after the colon.
    pub tag: Option<&'r str>,
    /// True if there is a digest.
    pub has_digest: bool,
}

impl<'r> ImageReference<'r> {
    /// Parses `reference`. Unknown parts remain as [`HOLE`].
    pub fn parse(reference: &'r str) -> ImageReference<'r> {
        let trimmed = reference.trim();
        let at_sign = memchr::memchr(b'@', trimmed.as_bytes());
        let without_digest = at_sign.and_then(|at| trimmed.get(..at)).unwrap_or(trimmed);

        // The colon in `reg.corp:5000/kafka` starts a port, not a tag.
        let (repository, tag) = match without_digest.bytes().rposition(|b| matches!(b, b':' | b'/')) {
            Some(at) if without_digest.as_bytes().get(at) == Some(&b':') => {
                (without_digest.get(..at).unwrap_or(""), without_digest.get(at + 1..))
            }
            _ => (without_digest, None),
        };

        let name = path::file_name(repository);
        let parent = repository.get(..repository.len().saturating_sub(name.len() + 1)).unwrap_or("");
        let namespace = path::file_name(parent);
        ImageReference { repository, namespace, name, tag, has_digest: at_sign.is_some() }
    }

    /// Returns `true` for a repository of the image's vendor, or a mirror with the same name. Its entrypoint is then
    /// known, because people who build their own image give it a different name.
    pub fn is_official(&self) -> bool {
        IMAGES.iter().any(|image| image.official_repositories.contains(&(self.namespace, self.name)))
    }

    /// Returns `true` if the image is pulled from Docker Hub.
    pub fn is_from_docker_hub(&self) -> bool {
        let first = self.repository.split_once('/').map(|(first, _)| first);
        // The first segment is a registry if it looks like a host name, and otherwise a namespace on Docker Hub.
        let host = first.filter(|first| first.contains(['.', ':']) || *first == "localhost");
        host.is_none_or(|h| matches!(h, "docker.io" | "index.docker.io" | "registry-1.docker.io"))
    }

    /// Returns `true` if the tag starts with `latest`, or if there is neither a tag nor a digest.
    pub fn is_latest(&self) -> bool {
        // A digest alone does not show the release, so it need not be the newest.
        self.tag.map_or(!self.has_digest, |tag| tag.starts_with("latest"))
    }

    /// The number in the tag: `3.9.0` for `3.9.0-debian-12` and `0.45.0-kafka-3.9.0`. Empty if it is unknown.
    pub(super) fn version(&self) -> &'r str {
        let tag = self.tag.filter(|t| !t.has_hole()).unwrap_or("");
        // Most tags have no `k`, and that is faster to check than the substring.
        let tag =
            if tag.contains('k') { tag.rsplit_once("-kafka-").map_or(tag, |(_, rest)| rest) } else { tag };
        let end = tag.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(tag.len());
        tag.get(..end).unwrap_or("").trim_end_matches('.')
    }

    /// The Kafka release in the tag, for an image that uses Kafka's version numbers. The tags `3` and `4` name a whole major version.
    pub(super) fn kafka_release(&self) -> Option<NamedReleases> {
        match self.version() {
            major @ ("3" | "4") => Some(NamedReleases::of(VersionSet::parse(major))),
            number => NamedReleases::parse(number)
                .or_else(|| Some(NamedReleases::of(NewerRelease::parse(number)?.judged_as.into()))),
        }
    }

    /// The leading numbers of the tag: `[3, 6]` for `3.6-debian-12`. Empty if they are unknown.
    pub fn version_numbers(&self) -> Vec<u32> {
        let tag = self.tag.unwrap_or("");
        let tag = tag.strip_prefix('v').unwrap_or(tag);
        let end = tag.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(tag.len());
        let rest = tag.get(end..).unwrap_or("");
        // In `3.6${SUFFIX}`, the unknown part may continue the number.
        if rest.starts_with(HOLE) {
            return Vec::new();
        }
        version_number::leading_numbers(tag.get(..end).unwrap_or(""))
    }
}

/// Returns `true` if `image` is from `repository`, which may lack leading segments such as the registry host.
pub fn has_repository(image: &ImageReference<'_>, repository: &str) -> bool {
    image.repository.strip_suffix(repository).is_some_and(|before| before.is_empty() || before.ends_with('/'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_references() {
        for (reference, namespace, name, tag, digest) in [
            ("apache/kafka", "apache", "kafka", None, false),
            ("docker.io/bitnami/kafka:3.6-debian-12", "bitnami", "kafka", Some("3.6-debian-12"), false),
            ("reg.corp:5000/kafka:1", "reg.corp:5000", "kafka", Some("1"), false),
            ("confluentinc/cp-kafka@sha256:00", "confluentinc", "cp-kafka", None, true),
            ("kafka", "", "kafka", None, false),
        ] {
            let r = ImageReference::parse(reference);
            assert_eq!(
                (r.namespace, r.name, r.tag, r.has_digest),
                (namespace, name, tag, digest),
                "{reference}"
            );
        }
    }

    #[test]
    fn reads_the_numbers_of_a_tag() {
        assert_eq!(ImageReference::parse("a/b:3.6-x").version_numbers(), [3, 6]);
        assert!(ImageReference::parse("a/b:3.6\u{fdd0}").version_numbers().is_empty());
    }
}
