//! KL642: Kafka is downloaded from a server that only has the newest releases.
//!
//! Source: the download page of Kafka (apache/kafka-site#194, #624, #638 and #809).

use crate::base::prelude::*;
use model::Download;

const ARCHIVE: &str = "archive.apache.org/dist/kafka/";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    out.extend(cx.model.scripts.downloads.iter().filter_map(judge));
}

fn judge(Download { address, releases }: &Download) -> Option<Finding> {
    // Without a release, it may look up the newest one.
    let (release, _) = releases.first()?;
    // The last release for ZooKeeper is kept longer.
    let gone = VersionSet::before((4, 0, 1)).without(VersionSet::between((3, 9, 2), (4, 0, 0)));
    let is_gone = releases.iter().all(|(_, named)| named.early || named.versions.within(gone));
    let host = address.as_str().split('/').next()?;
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
    let finding = Finding::new(Code::KL642, address.span(), message)
        .label("only has the newest releases")
        .severity(severity)
        .help(format!("{effect} Replace {address} with {ARCHIVE}, which keeps all releases."))
        .replacing(address.slice(), ARCHIVE);
    Some(finding.related(*release, "the release"))
}
