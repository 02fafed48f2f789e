//! KL903 for a release whose nodes are not known, or only in part.

use crate::base::prelude::*;
use crate::base::wording::supply::{CHART_VERSION, FINISHED_FILE, or_finished_file};
use model::{BitnamiRelease, Lack};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let finished = &cx.model.finished.charts;
    let open = cx.model.bitnami_releases.iter().filter(|release| !finished.contains(&release.place));
    let mut seen = HashSet::default();
    out.extend(open.filter_map(finding).filter(|one| seen.insert(one.primary.span)));
}

fn finding(release: &BitnamiRelease) -> Option<Finding> {
    let (place, message, help) = match release.lack? {
        Lack::Version if release.folder.is_some() => (
            release.place,
            "the version of Bitnami's chart is not specified in these files, so settings that depend on it \
             were not checked",
            CHART_VERSION,
        ),
        Lack::Version => (
            release.place,
            "the version of Bitnami's chart is not specified in these files, so its nodes are not known",
            CHART_VERSION,
        ),
        Lack::Knowledge => (
            release.place,
            "this version of Bitnami's chart was not checked: kraftlint only supports versions 22 to 32",
            FINISHED_FILE,
        ),
        Lack::Values(place) => (
            place,
            "the nodes of Bitnami's chart were not checked, because kraftlint cannot read the values that \
             are passed to it here",
            or_finished_file(
                "If some of its values files are elsewhere, pass their folder to kraftlint too, or run `helm template CHART -f VALUES | kraftlint -`.",
            ),
        ),
    };
    Some(Finding::new(Code::KL903, place, message).label("not known").closed_by(help).key("chart"))
}
