//! Reads Dockerfiles.

use super::reader::Reader;
use crate::shared::prelude::*;
use knowledge::image::dockerfile::{self, Built};
use reading::compose::Build;

/// The image that `build` describes, and the Dockerfile if it is a separate file.
pub(crate) fn read(reader: &mut Reader<'_>, build: &Build) -> Option<(Built, Option<FileId>)> {
    let files = reader.files;
    let is_folder = |path: &str| files.kind(path) == Kind::Directory;
    if let Some(text) = &build.inline {
        return Some((dockerfile::read(text.slice(), build, &is_folder)?, None));
    }
    let file = reader.open(&existing_name(files, build.file()?)).ok()?;
    let source = reader.sources.file(file);
    if source.may_have_directive() {
        reader.log.comments.extend(script::comment_lines(file, source.as_str()));
    }
    Some((dockerfile::read_file(file, source.as_str(), build, &is_folder)?, Some(file)))
}

/// The path `name` of a Dockerfile, or its other spelling if only that exists: Docker also takes `dockerfile`, and Podman `Containerfile`.
pub(crate) fn existing_name(files: &dyn Files, name: String) -> String {
    if path::file_name(&name) != by_name::DOCKERFILE {
        return name;
    }
    by_name::find_in(files, path::parent(&name), &by_name::DOCKERFILES).unwrap_or(name)
}

/// `Dockerfile.dev` and the like are variants of another one.
pub(crate) fn is_dockerfile(name: &str) -> bool {
    by_name::dockerfile_variant(name).is_some_and(|variant| matches!(variant, "" | "kafka"))
}

/// Does a Dockerfile install or start Kafka? Many others copy a whole repository, and with it files that only a Kafka server reads.
pub(crate) fn installs_kafka(reader: &Reader<'_>, dockerfile: FileId) -> bool {
    const SIGNS: [&str; 8] = [
        "kafka_2.",
        "kafka_$",
        "kafka.tgz",
        "kafka_home",
        "kafka_version",
        "kafka-server-start",
        "dist/kafka/",
        "kafka.apache.org",
    ];
    // librdkafka is a library for clients.
    let text = reader.code(dockerfile).as_str().to_ascii_lowercase().replace("rdkafka", "");
    contains_any(&text, &SIGNS)
}
