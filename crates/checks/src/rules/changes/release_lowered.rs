//! KL960: a node goes back to an earlier minor release, which may not know the cluster's metadata.version.

use super::advice::tools_before;
use super::together::{Found, once_per_value};
use super::view::Pair;
use crate::rules::platform::wording::downgrade;
use crate::rules::prelude::*;
use reading::state::{State, Value};

#[derive(PartialEq, PartialOrd)]
struct MinorRelease {
    major: u32,
    minor: u32,
}

impl MinorRelease {
    /// Reads `3.9` or `3.9-IV0`.
    fn parse(version: &str) -> Option<MinorRelease> {
        let mut numbers = version.split(['.', '-']);
        Some(MinorRelease { major: numbers.next()?.parse().ok()?, minor: numbers.next()?.parse().ok()? })
    }
}

pub(crate) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    out.extend(once_per_value(cx.pairs_with_data(), |pair| judge(cx, pair)));

    let added = cx.nodes.iter().filter(|node| node.before.is_none()).filter_map(|node| node.after);
    out.extend(added.filter_map(|new| Some(too_old(cx, new)?.node(new))));
}

fn judge(cx: &OneChange<'_>, pair: Pair<'_>) -> Option<Found<String>> {
    let Pair { old, new } = pair;
    if old.versions != new.versions
        && let Some(finding) = too_old(cx, new)
    {
        return Some(Found { was: new.versions.describe(), finding });
    }

    let release = minor_release(new)?;
    if release >= minor_release(old)? || !pair.is_kraft() || !keeps_disk(cx, pair) {
        return None;
    }
    let pinned = downgrade::pinned_metadata_version(&cx.before.model, old).and_then(MinorRelease::parse);
    if pinned.is_some_and(|pinned| pinned <= release) {
        return None;
    }

    let MinorRelease { major, minor } = release;
    let describe = tools_before(cx, old).run(Task::command("features", "describe"));
    let decide = format!(
        "Go back only if the finalized metadata.version is {major}.{minor} or lower. It can rarely be \
         lowered."
    );

    let (was, is) = (old.versions.describe(), new.versions.describe());
    let message = format!("the release changes from Kafka {was} to the older {is}");
    let finding = Finding::new(Code::KL960, place_of_release(new), message)
        .label(format!("was {was}"))
        .help(downgrade::outcome(cx.model, new))
        .advise(Advice::Steps(vec![describe, decide.into()]))
        .key("metadata.version");
    let finding = match cx.state().and_then(|state| fitting_version(state, &release)) {
        Some(version) => finding.severity(Severity::Info).related(version.span, "the older release has this"),
        None => finding,
    };
    Some(Found { was, finding })
}

/// The saved state has a `metadata.version` from after the release of this node.
fn too_old(cx: &OneChange<'_>, new: &Node) -> Option<Finding> {
    let saved = cx.state()?.features.get("metadata.version")?;
    let version = saved.known()?;
    let needed = MinorRelease::parse(version)?;
    if needed <= minor_release(new)? || !new.is_kraft() {
        return None;
    }

    let message = format!(
        "Kafka {} does not know the metadata.version {version} of this cluster",
        new.versions.describe()
    );
    let finding = Finding::new(Code::KL960, place_of_release(new), message)
        .label("too old")
        .related(saved.span, "in the running cluster")
        .help("A node cannot run with that release.")
        .advise(format!(
            "Use Kafka {}.{} or later: that version can rarely be lowered.",
            needed.major, needed.minor
        ));
    Some(finding.key("metadata.version"))
}

/// The saved `metadata.version`, if the release has it, and also all other features that are switched on.
fn fitting_version<'s>(state: &'s State, release: &MinorRelease) -> Option<&'s Value> {
    for (feature, level) in &state.features {
        let first_release = match (feature.as_str(), level.known()?) {
            (_, "0") => continue,
            ("metadata.version", version) => version,
            ("kraft.version", "1") => "3.9",
            ("group.version" | "eligible.leader.replicas.version", "1")
            | ("transaction.version", "1" | "2") => "4.0",
            ("share.version" | "streams.version", "1") => "4.2",
            _ => return None,
        };
        if MinorRelease::parse(first_release)? > *release {
            return None;
        }
    }
    state.features.get("metadata.version")
}

fn place_of_release(node: &Node) -> Span {
    node.evidence.iter().find_map(|evidence| evidence.span).unwrap_or(node.anchor)
}

/// The claims that an operator makes are not in the files, so it is enough that none is known to be lost.
fn keeps_disk(cx: &OneChange<'_>, pair: Pair<'_>) -> bool {
    cx.kept_dir(pair).is_some() || (cx.model.keeps_data(pair.new) && cx.changed_dirs(pair).lost.is_empty())
}

/// `None` for a tag such as `latest`, which does not say what the cluster has run.
fn minor_release(node: &Node) -> Option<MinorRelease> {
    let (major, minor, _) = node.versions.oldest()?.parts();
    node.versions.within(VersionSet::minor(major, minor)).then_some(MinorRelease { major, minor })
}
