//! Finds and reads Dockerfiles, and recognises those that install Kafka.

use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_reading::compose::ServiceBuild;

/// Reads the image that `build` describes. Also returns the id of the Dockerfile, unless it is written inline.
///
/// The comments of the Dockerfile are logged if one of them may be a directive for kraftlint.
pub(crate) fn read(reader: &mut Reader<'_>, build: &ServiceBuild) -> Option<(BuiltImage, Option<FileId>)> {
    let files = reader.files;
    let is_folder = |path: &str| files.kind(path) == Kind::Directory;
    if let Some(text) = &build.inline {
        return Some((dockerfile::read(text.slice(), build, &is_folder)?, None));
    }

    let file = reader.open(&resolve_spelling(files, build.dockerfile_path()?)).ok()?;
    let source = reader.sources.file(file);
    if source.may_have_directive() {
        reader.log.comments.extend(script::comment_lines(file, source.as_str()));
    }
    Some((dockerfile::read_file(file, source.as_str(), build, &is_folder)?, Some(file)))
}

/// Returns the Dockerfile path `name`, or an alternative spelling if only that exists.
///
/// In place of `Dockerfile`, Docker also accepts `dockerfile`, and Podman accepts `Containerfile`.
pub(crate) fn resolve_spelling(files: &dyn Files, name: String) -> String {
    if path::file_name(&name) != by_name::DOCKERFILE {
        return name;
    }
    by_name::find_in(files, path::parent(&name), &by_name::DOCKERFILES).unwrap_or(name)
}

/// Returns `true` for `Dockerfile`, `app.Dockerfile` and `Dockerfile.kafka`, but not for other variants, such as `Dockerfile.dev`.
pub(crate) fn is_main_dockerfile(name: &str) -> bool {
    by_name::dockerfile_variant(name).is_some_and(|variant| matches!(variant, "" | "kafka"))
}

/// Returns `true` if a Dockerfile installs or starts Kafka.
///
/// Copying a server's files does not show that, since many Dockerfiles copy the whole repository.
pub(crate) fn installs_kafka(reader: &Reader<'_>, dockerfile: FileId) -> bool {
    has_kafka_installation(reader.code(dockerfile).as_str())
}

/// Returns the path of a Dockerfile for Kafka that no service builds, if there is exactly one such file.
pub(crate) fn sole_unbuilt_kafka_dockerfile(reader: &Reader<'_>, model: &Model) -> Option<String> {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let built = HashSet::from_iter(processes.filter_map(|process| process.build.as_ref()?.dockerfile_path()));

    let mut names = reader.files.listed(&is_main_dockerfile);
    names.retain(|name| !built.contains(name) && installs_or_extends_kafka(reader.files, name));
    if names.len() == 1 { names.pop() } else { None }
}

fn installs_or_extends_kafka(files: &dyn Files, dockerfile_path: &str) -> bool {
    let Ok(content) = files.content(dockerfile_path) else { return false };
    let extends_kafka = |line: &str| line.starts_with("FROM ") && line.contains("kafka");
    has_kafka_installation(content.body()) || content.body().lines().any(extends_kafka)
}

fn has_kafka_installation(dockerfile: &str) -> bool {
    const KEYWORDS: [&str; 8] = [
        "kafka_2.",
        "kafka_$",
        "kafka.tgz",
        "kafka_home",
        "kafka_version",
        "kafka-server-start",
        "dist/kafka/",
        "kafka.apache.org",
    ];
    // `LIBRDKAFKA_VERSION` would match, but librdkafka is a client library.
    let text = dockerfile.to_ascii_lowercase().replace("rdkafka", "");
    contains_any(&text, &KEYWORDS)
}
