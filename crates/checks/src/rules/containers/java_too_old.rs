//! KL623: Kafka 4 with a Java release that cannot run it.
//!
//! Source: the upgrade notes of 4.0: brokers and tools need Java 17 (KIP-1013).

use crate::diagnostic::{Code, Diagnostic};
use crate::rules::{Sink, WholeRun};
use knowledge::kafka::mention;
use knowledge::kafka::version::VersionSet;
use reading::source::Span;

const NEEDED: u32 = 17;

pub(in crate::rules) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let four = VersionSet::since((4, 0, 0));
    for script in cx.model.scripts.for_kafka() {
        let source = cx.sources.file(script.file);
        let Ok(text) = std::str::from_utf8(source.bytes()) else { continue };
        let releases = mention::releases(text);
        let is_four =
            !releases.is_empty() && releases.iter().all(|m| !m.named.early && m.named.versions.within(four));
        let is_removed = |at: usize| {
            let line = text.get(..at).and_then(|before| before.rsplit('\n').next()).unwrap_or("");
            line.trim_start().starts_with('#')
                || [" purge ", " remove "]
                    .iter()
                    .any(|verb| line.rsplit(['&', ';']).next().unwrap_or("").contains(verb))
        };
        let found: Vec<_> = javas(text).into_iter().filter(|(_, at, _)| !is_removed(*at)).collect();
        // With several, any of them may run Kafka.
        let Some((version, at, length)) = found.first().filter(|_| found.iter().all(|(v, ..)| *v < NEEDED))
        else {
            continue;
        };
        if !is_four {
            continue;
        }
        let message = format!("Kafka 4 does not run with Java {version}");
        let mut finding = Diagnostic::new(Code::KL623, Span::new(script.file, *at..at + length), message)
            .label("too old")
            .help("It stops with UnsupportedClassVersionError. Brokers and tools need Java 17 or later.");
        if let Some(release) = releases.first() {
            finding = finding
                .related(Span::new(script.file, release.range.start..release.range.end), "this release");
        }
        cx.started_by(script.file).into_iter().for_each(|node| cx.about(node, &mut finding));
        out.push(finding);
    }
}

/// The Java releases in names such as `openjdk-11-jre` and `/usr/lib/jvm/java-11-openjdk`: number, place and length.
fn javas(text: &str) -> Vec<(u32, usize, usize)> {
    const NAMES: [&str; 4] = ["openjdk-", "/java-", " java-", "temurin-"];
    let mut out: Vec<(u32, usize, usize)> = Vec::new();
    for name in NAMES {
        for (at, _) in text.match_indices(name) {
            let rest = text.get(at + name.len()..).unwrap_or("");
            // `java-1.8.0-openjdk`
            let (skipped, rest) = rest.strip_prefix("1.").map_or((0, rest), |rest| (2, rest));
            let digits = rest.len() - rest.trim_start_matches(|c: char| c.is_ascii_digit()).len();
            let number = rest.get(..digits).and_then(|n| n.parse().ok()).filter(|n| (6..100).contains(n));
            let lead = usize::from(name.starts_with(['/', ' ']));
            out.extend(number.map(|n| (n, at + lead, name.len() - lead + skipped + digits)));
        }
    }
    out.sort_by_key(|(_, at, _)| *at);
    out
}

#[cfg(test)]
mod tests {
    use super::javas;

    #[test]
    fn reads_names() {
        let numbers = |text| javas(text).iter().map(|(n, ..)| *n).collect::<Vec<_>>();
        assert_eq!(numbers("apt-get install -y openjdk-11-jre-headless"), [11]);
        assert_eq!(numbers("JAVA_HOME=/usr/lib/jvm/java-1.8.0-openjdk"), [8]);
        assert_eq!(numbers("/usr/lib/jvm/java-17-openjdk-amd64"), [17]);
        assert!(numbers("jmx_java-agent").is_empty());
    }
}
