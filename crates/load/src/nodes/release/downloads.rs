//! Downloads of Kafka in scripts and Dockerfiles.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention::{self, ReleaseMention};
use kraftlint_model::KafkaDownload;

/// They only have the newest releases.
const SERVERS: [&str; 3] =
    ["downloads.apache.org/kafka/", "dlcdn.apache.org/kafka/", "www.apache.org/dist/kafka/"];

pub(crate) fn downloads(reader: &Reader<'_>, model: &Model) -> Vec<KafkaDownload> {
    let sources = &reader.sources;
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let built = processes.filter_map(|process| sources.find(&process.build.as_ref()?.file()?));
    let others = sources
        .ids()
        .filter(|file| by_name::dockerfile_variant(path::file_name(sources.name(*file))).is_some());
    let files = distinct(built.chain(others).chain(model.scripts.files()));
    files
        .into_iter()
        .filter(|file| reader.mentions(*file, &SERVERS))
        .filter_map(|file| in_file(reader, model, file))
        .collect()
}

/// All code counts, and not only the commands: the model has none of the earlier stages of a Dockerfile.
fn in_file(reader: &Reader<'_>, model: &Model, file: FileId) -> Option<KafkaDownload> {
    let code = Some(reader.code(file)).filter(|code| !code.as_str().contains("archive.apache.org"))?;
    let lines = || code.slice().split(b'\n');
    let address = SERVERS.iter().find_map(|server| {
        lines().find_map(|line| {
            let (before, after) = line.as_str().split_once(server)?;
            // Without a release, it is the list of all of them, or the keys.
            let is_download = after.starts_with(|c: char| c.is_ascii_digit() || c == '$');
            is_download.then(|| line.range(before.len()..before.len() + server.len()).to_text())
        })
    })?;
    // In the Dockerfile of a node, Compose may give an `ARG` another value.
    let mut images = model.nodes_near(reader.sources.name(file)).filter_map(|node| node.built.as_ref());
    let texts = images.find(|built| built.base.file() == file).into_iter().flat_map(|built| &built.releases);
    let of_build: Vec<_> = texts
        .flat_map(|text| {
            mention::releases(text.as_str()).into_iter().map(|one| (number(text, &one), one.named))
        })
        .collect();
    Some(KafkaDownload {
        address,
        releases: if of_build.is_empty() { reader.releases(file) } else { of_build },
    })
}

/// The place of the number in a mention. The name before it may be in another file.
fn number(text: &Text, mention: &ReleaseMention) -> Span {
    let whole = text.slice().range(mention.range.clone());
    let name = whole.as_str().trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    whole.range(name.len()..whole.as_str().len()).span()
}
