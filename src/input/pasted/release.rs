//! The Kafka release that a text is about.
//!
//! An archive that it downloads comes first. Otherwise "Kafka 3.9.1" counts if the text names no other release. "Since Kafka 3.3"
//! and "3.3 or later" do not count, but such words are only known in a few languages.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::piece::PastedPiece;
use super::shape::LineShape;
use kraftlint_knowledge::kafka::mention;
use kraftlint_knowledge::kafka::version::{NamedReleases, VersionSet, with_kraft};
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// A longer line is an embedded image or a dump.
const LONGEST_LINE: usize = 2000;

pub(super) fn assign(lines: &[PastedLine<'_>], setups: &mut [Vec<PastedPiece<'_>>]) {
    let Some(release) = find(lines) else { return };
    // A migration from ZooKeeper comes before the upgrade to Kafka 4.
    let is_upgrade = release.named.versions.is_subset_of(VersionSet::since((4, 0, 0)))
        && setups.iter().flatten().any(|piece| piece.has("zookeeper.metadata.migration.enable"));
    for piece in setups.iter_mut().flatten().filter(|piece| !(is_upgrade && piece.has("zookeeper.connect"))) {
        piece.caveat.release = Some(release.clone());
    }
}

/// That of the archive which it downloads, or else the only one that it names.
fn find(lines: &[PastedLine<'_>]) -> Option<ReleaseEvidence> {
    // A log may be that of a client.
    let telling = lines.iter().filter(|line| line.shape != LineShape::Log && line.text.len() <= LONGEST_LINE);
    let telling = Vec::from_iter(telling);
    downloaded(&telling).or_else(|| only_named(&telling))
}

/// With several archives, a node may run any of them.
fn downloaded(lines: &[&PastedLine<'_>]) -> Option<ReleaseEvidence> {
    static ARCHIVE: LazyPattern = LazyPattern::new(r"([\w.-]+\.(?:tgz|tar\.gz|zip))");
    let archives = lines.iter().flat_map(|line| ARCHIVE.groups(line.text));
    archives
        .flat_map(in_paths)
        .chain(in_variable(lines))
        .filter(|found| !found.named.is_before_catalog)
        .reduce(|first, other| ReleaseEvidence {
            named: NamedReleases::of(first.named.versions.or(other.named.versions)),
            ..first
        })
}

/// `kafka_2.13-$VERSION.tgz`
fn in_variable(lines: &[&PastedLine<'_>]) -> Option<ReleaseEvidence> {
    static USE: LazyPattern = LazyPattern::new(r"kafka_[^\s/]+-\$\{?(\w+)");
    static VALUE: LazyPattern = LazyPattern::new(r#"(\w+)=["']?(\d+\.\d+\.\d+)"#);
    let used = lines.iter().find_map(|line| USE.group(line.text))?;
    let mut values =
        lines.iter().flat_map(|line| VALUE.captures_iter(line.text)).map(|found| found.extract());
    let (_, [_, number]) = values.find(|(_, [name, _])| *name == used)?;
    Some(evidence(&format!("{used}={number}"), NamedReleases::parse(number)?))
}

fn only_named(lines: &[&PastedLine<'_>]) -> Option<ReleaseEvidence> {
    let all = Vec::from_iter(lines.iter().flat_map(|line| in_paths(line.text).chain(in_words(line.text))));
    let exact = all.iter().min_by_key(|found| found.named.versions.iter().count())?;

    let prose = lines.iter().filter(|line| line.shape == LineShape::Prose || line.is_sentence());
    let numbers = prose.flat_map(|line| bare_numbers(line.text));
    let mut others = all.iter().map(|found| found.named.versions).chain(numbers);
    let versions = exact.named.versions;
    (versions.is_subset_of(with_kraft()) && others.all(|other| versions.is_subset_of(other)))
        .then(|| exact.clone())
}

fn in_paths(text: &str) -> impl Iterator<Item = ReleaseEvidence> {
    mention::find_releases(text)
        .into_iter()
        .filter_map(|found| Some(evidence(text.get(found.range)?, found.named)))
}

/// `Kafka 3.9.1`, unless the sentence is about a range of releases, their history or a library.
fn in_words(text: &str) -> impl Iterator<Item = ReleaseEvidence> {
    static RELEASE: LazyPattern =
        LazyPattern::new(r"(?i-u)\bkafka[ *`(:]*(?:version(?: is)?|v)?[ *`:]*(\d+(?:\.\d+)+)");
    static BEFORE: LazyPattern = LazyPattern::new(
        r"(?:\b(?:since|from|before|after|until|least|as of|prior to|(?:starting|\w+ed) (?:with|in)|spring(?: for)?|seit|ab|depuis|desde) |[从自] ?|\w-)(?:apache )?$",
    );
    static AFTER: LazyPattern = LazyPattern::new(
        r"^[ *`]*(?:\+|(?:or|and) (?:later|newer|higher|above|up)|onward|introduc|remove|drop|added|(?:版本)?(?:及?以|之|开始|起)|부터|이상)",
    );
    RELEASE.captures_iter(text).filter_map(|found| {
        let (words, number) = (found.get(0)?, found.get(1)?.as_str());
        let (before, after) = (text.get(..words.start())?.to_lowercase(), text.get(words.end()..)?);
        let named =
            NamedReleases::parse(number).filter(|_| !BEFORE.is_match(&before) && !AFTER.is_match(after))?;
        Some(evidence(words.as_str(), named))
    })
}

/// The second release of an upgrade often has no name before it.
fn bare_numbers(text: &str) -> impl Iterator<Item = VersionSet> {
    static NUMBER: LazyPattern = LazyPattern::new(r"[^\d.](\d+(?:\.\d+)+)");
    NUMBER.groups(text).map(VersionSet::parse).filter(|versions| !versions.is_empty())
}

fn evidence(words: &str, named: NamedReleases) -> ReleaseEvidence {
    ReleaseEvidence { kind: ReleaseEvidenceKind::Path, text: words.to_owned(), span: None, named }
}
