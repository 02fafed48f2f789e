//! KL642: Kafka is downloaded from a server that only has the newest releases.
//!
//! Source: the download page of Kafka (apache/kafka-site#194, #624, #638 and #809).

use std::ops::Range;

use crate::diagnostic::{Code, Diagnostic, Severity};
use crate::rules::{Sink, WholeRun};
use knowledge::image::dockerfile;
use knowledge::kafka::mention;
use knowledge::kafka::version::{Named, VersionSet};
use reading::source::{Content, FileId, Span, path};

const SERVERS: [&str; 3] =
    ["downloads.apache.org/kafka/", "dlcdn.apache.org/kafka/", "www.apache.org/dist/kafka/"];

const ARCHIVE: &str = "archive.apache.org/dist/kafka/";

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let builds = cx
        .model
        .deployments
        .iter()
        .flat_map(|deployment| &deployment.processes)
        .filter_map(|s| s.build.as_ref());
    let named = builds.filter_map(|build| cx.sources.find(&build.file()?));
    let is_dockerfile =
        |file: &FileId| dockerfile::variant(path::file_name(cx.sources.name(*file))).is_some();
    let of_others = cx.sources.ids().filter(is_dockerfile);
    let mut files: Vec<FileId> = named.chain(of_others).chain(cx.model.scripts.files()).collect();
    files.sort();
    files.dedup();
    out.extend(files.into_iter().filter_map(|file| judge(cx, file)));
}

fn judge(cx: &WholeRun<'_>, file: FileId) -> Option<Diagnostic> {
    let Content::Text(text) = cx.sources.file(file).content() else { return None };
    let is_download = |(start, server): &(usize, &str)| {
        let line = text.get(..*start).and_then(|before| before.rsplit('\n').next()).unwrap_or_default();
        let rest = text.get(start + server.len()..).unwrap_or_default();
        // Without a release, it is the list of all of them, or the keys.
        !line.contains('#')
            && !line.contains("echo ")
            && rest.starts_with(|c: char| c.is_ascii_digit() || c == '$')
    };
    let (start, server) = SERVERS.iter().find_map(|server| text.match_indices(server).find(is_download))?;
    let named = releases(cx, file, text);
    // It may try the archive next, or look up the newest release.
    if text.contains("archive.apache.org") || named.is_empty() {
        return None;
    }
    // The last release for ZooKeeper is kept longer.
    let gone = VersionSet::before((4, 0, 1)).without(VersionSet::between((3, 9, 2), (4, 0, 0)));
    let is_gone = named.iter().all(|(_, named)| named.early || named.versions.within(gone));
    let host = server.split('/').next()?;
    let (message, effect, severity) = match is_gone {
        true => (
            format!("{host} no longer has this release of Kafka"),
            "The download fails with 404 Not Found.",
            Severity::Warning,
        ),
        false => (
            format!("{host} only has this release of Kafka until newer ones come out"),
            "The download will then fail.",
            Severity::Info,
        ),
    };
    let finding = Diagnostic::new(Code::KL642, Span::new(file, start..start + server.len()), message)
        .label("only has the newest releases")
        .severity(severity)
        .help(format!("{effect} Write {ARCHIVE} instead, which keeps all releases."));
    Some(finding.related(named.first()?.0, "the release"))
}

/// The releases that the file names. In the Dockerfile of a node, Compose may give an `ARG` another value.
fn releases(cx: &WholeRun<'_>, file: FileId, text: &str) -> Vec<(Span, Named)> {
    let built = cx.nodes_near(file).filter_map(|node| node.built.as_ref()).find(|b| b.base.file() == file);
    let of_build = built.into_iter().flat_map(|built| &built.releases).flat_map(|text| {
        // The name and the number may be in different files.
        let number = |Range { start, end }| {
            let name = text
                .as_str()
                .get(start..end)
                .unwrap_or_default()
                .trim_end_matches(|c: char| c.is_ascii_digit() || c == '.');
            text.slice().range(start + name.len()..end).span()
        };
        mention::releases(text.as_str()).into_iter().map(move |m| (number(m.range), m.named))
    });
    let found: Vec<(Span, Named)> = of_build.collect();
    let in_file = mention::releases(text).into_iter().map(|m| (Span::new(file, m.range), m.named));
    if found.is_empty() { in_file.collect() } else { found }
}
