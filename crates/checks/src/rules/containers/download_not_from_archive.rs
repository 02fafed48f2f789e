//! KL642: Kafka is downloaded from a server that only has the newest releases.
//!
//! Source: the download page of Kafka (apache/kafka-site#194, #624, #638 and #809).

use crate::base::prelude::*;
use kraftlint_model::KafkaDownload;

const ARCHIVE: &str = "archive.apache.org/dist/kafka/";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.scripts.downloads.iter().filter_map(judge));
}

fn judge(KafkaDownload { address, releases }: &KafkaDownload) -> Option<Finding> {
    // Without a release, it may look up the newest one.
    let (release, _) = releases.first()?;
    // The last release for ZooKeeper is kept longer.
    let gone = VersionSet::before((4, 0, 1)).without(VersionSet::between((3, 9, 2), (4, 0, 0)));
    let is_gone =
        releases.iter().all(|(_, named)| named.is_before_catalog || named.versions.is_subset_of(gone));
    let host = address.as_str().split('/').next()?;
    let (message, effect, severity) = match is_gone {
        true => (
            format!("this Kafka release can no longer be downloaded from {host}"),
            "The current URL returns 404 Not Found.",
            Severity::Warning,
        ),
        false => (
            format!("{host} will remove this Kafka release once newer ones come out"),
            "The current URL will stop working.",
            Severity::Info,
        ),
    };
    let finding = Finding::new(Code::KL642, address.span(), message)
        .label("only hosts the latest releases")
        .severity(severity)
        .help(format!("Replace {address} with {ARCHIVE}, which keeps all releases. {effect}"))
        .replacing(address.slice(), ARCHIVE);
    Some(finding.related(*release, "the requested release"))
}
