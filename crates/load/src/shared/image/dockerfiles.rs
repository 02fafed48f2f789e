//! Reads Dockerfiles.

use crate::shared::files::reader::Reader;
use crate::shared::prelude::*;
use kraftlint_knowledge::image::dockerfile::{self, BuiltImage};
use kraftlint_reading::compose::ServiceBuild;

/// The image that `build` describes, and the Dockerfile if it is a separate file.
pub(crate) fn read(reader: &mut Reader<'_>, build: &ServiceBuild) -> Option<(BuiltImage, Option<FileId>)> {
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
    has_kafka_installation(reader.code(dockerfile).as_str())
}

/// Returns the path of the only Dockerfile that installs Kafka or extends a Kafka image, if no service builds it.
pub(crate) fn only_unbuilt_for_kafka(reader: &Reader<'_>, model: &Model) -> Option<String> {
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let built = HashSet::from_iter(processes.filter_map(|process| process.build.as_ref()?.file()));
    let is_for_kafka = |name: &String| {
        let Ok(content) = reader.files.content(name) else { return false };
        let extends_kafka = |line: &str| line.starts_with("FROM ") && line.contains("kafka");
        has_kafka_installation(content.body()) || content.body().lines().any(extends_kafka)
    };

    let mut names = reader.files.listed(&is_dockerfile);
    names.retain(|name| !built.contains(name) && is_for_kafka(name));
    if names.len() == 1 { names.pop() } else { None }
}

fn has_kafka_installation(dockerfile: &str) -> bool {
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
    let text = dockerfile.to_ascii_lowercase().replace("rdkafka", "");
    contains_any(&text, &SIGNS)
}
