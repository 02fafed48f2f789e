//! Finds the scripts and Dockerfiles that download Kafka from a server which only keeps the newest releases.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention::{self, ReleaseMention};
use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_model::KafkaDownload;

/// The download locations from which Apache removes older releases.
const CURRENT_RELEASE_URLS: [&str; 3] =
    ["downloads.apache.org/kafka/", "dlcdn.apache.org/kafka/", "www.apache.org/dist/kafka/"];

/// Returns at most one download for each script and Dockerfile.
pub(crate) fn find_downloads(reader: &Reader<'_>, model: &Model) -> Vec<KafkaDownload> {
    let sources = &reader.sources;
    let processes = model.deployments.iter().flat_map(|deployment| &deployment.processes);
    let built_dockerfiles =
        processes.filter_map(|process| sources.find(&process.build.as_ref()?.dockerfile_path()?));
    let named_dockerfiles = sources
        .ids()
        .filter(|file| by_name::dockerfile_variant(path::file_name(sources.name(*file))).is_some());

    distinct(built_dockerfiles.chain(named_dockerfiles).chain(model.scripts.files()))
        .into_iter()
        .filter(|file| reader.mentions(*file, &CURRENT_RELEASE_URLS))
        .filter_map(|file| download_in_file(reader, model, file))
        .collect()
}

/// Returns the download in `file`, unless the file also mentions Apache's archive.
///
/// The text is searched instead of the commands, because the model lacks the earlier stages of a Dockerfile.
fn download_in_file(reader: &Reader<'_>, model: &Model, file: FileId) -> Option<KafkaDownload> {
    let code = reader.code(file);
    // The file probably falls back to the archive, which keeps all releases.
    if code.as_str().contains("archive.apache.org") {
        return None;
    }
    let address = CURRENT_RELEASE_URLS.iter().find_map(|url| find_download_url(code.slice(), url))?;

    let built_releases = releases_in_node_image(reader, model, file);
    let releases = if built_releases.is_empty() { reader.mentioned_releases(file) } else { built_releases };
    Some(KafkaDownload { address, releases })
}

/// Returns the first `url` in `code` that is followed by a version or a variable, looking only at the first occurrence on each line.
/// Other uses fetch the list of releases, or `KEYS`.
fn find_download_url(code: Slice<'_>, url: &str) -> Option<Text> {
    for line in code.split(b'\n') {
        if let Some((before, after)) = line.as_str().split_once(url)
            && after.starts_with(|c: char| c.is_ascii_digit() || c == '$')
        {
            return Some(line.range(before.len()..before.len() + url.len()).to_text());
        }
    }
    None
}

/// Returns the releases that `dockerfile` names when it is built for a node. Compose may give an `ARG` another value than the file has.
fn releases_in_node_image(
    reader: &Reader<'_>,
    model: &Model,
    dockerfile: FileId,
) -> Vec<(Span, NamedReleases)> {
    let mut images =
        model.nodes_near(reader.sources.name(dockerfile)).filter_map(|node| node.built_image.as_ref());
    let Some(image) = images.find(|image| image.base.file() == dockerfile) else { return Vec::new() };

    let mut releases = Vec::new();
    for text in &image.release_mentions {
        for mention in mention::find_releases(text.as_str()) {
            releases.push((version_span(text, &mention), mention.named));
        }
    }
    releases
}

/// Returns the span of the version number at the end of `mention`. The text before the number may come from another file.
fn version_span(text: &Text, mention: &ReleaseMention) -> Span {
    let whole = text.slice().range(mention.range.clone());
    let prefix = whole.as_str().trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
    whole.range(prefix.len()..whole.as_str().len()).span()
}
