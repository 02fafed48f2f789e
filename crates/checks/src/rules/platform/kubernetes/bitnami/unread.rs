//! KL903 for a release whose nodes are not known, or only in part.

use crate::base::prelude::*;
use crate::base::wording::gap_kinds;
use kraftlint_model::{BitnamiRelease, MissingReleaseInput};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let finished = &cx.model.snapshots.charts;
    let open = cx.model.bitnami_releases.iter().filter(|release| !finished.contains(&release.place));
    let mut seen = HashSet::default();
    out.extend(open.filter_map(|release| finding(cx, release)).filter(|one| seen.insert(one.primary.span)));
}

fn finding(cx: &Context<'_>, release: &BitnamiRelease) -> Option<Finding> {
    let (place, message, kind) = match release.missing_input? {
        MissingReleaseInput::UnpinnedVersion if release.folder.is_some() => (
            release.place,
            "the version of Bitnami's chart is not specified in these files, so settings that depend on it \
             were not checked",
            gap_kinds::chart_version(cx, release),
        ),
        MissingReleaseInput::UnpinnedVersion => (
            release.place,
            "the version of Bitnami's chart is not specified in these files, so its nodes are not known",
            gap_kinds::chart_version(cx, release),
        ),
        MissingReleaseInput::UnsupportedVersion => (
            release.place,
            "this version of Bitnami's chart was not checked: kraftlint only supports versions 22 to 32",
            GapKind::UnsupportedChart,
        ),
        MissingReleaseInput::UnreadableValues(place) => (
            place,
            "the nodes of Bitnami's chart were not checked, because kraftlint cannot read the values that \
             are passed to it here",
            GapKind::UnrenderedRelease,
        ),
    };
    Some(Finding::new(Code::KL903, place, message).label("not known").gap(kind).key("chart"))
}
