//! KL903 for a release whose nodes are not known, or only in part.

use crate::base::prelude::*;
use crate::base::wording::supply::{FINISHED_FILE, OR_FINISHED_FILE};
use model::finished::Finished;
use model::{BitnamiRelease, Lack};

const PIN: &str = "Name the version where the chart is installed, as in `helm install --version 32.4.3`, and check that file together with the values.";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let finished = &Finished::of(cx.model).charts;
    let open = cx.model.bitnami_releases.iter().filter(|release| !finished.contains(&release.place));
    let mut seen = HashSet::default();
    out.extend(open.filter_map(finding).filter(|one| seen.insert(one.primary.span)));
}

fn finding(release: &BitnamiRelease) -> Option<Finding> {
    let (place, message, help) = match release.lack? {
        Lack::Version if release.folder.is_some() => (
            release.place,
            "the version of Bitnami's chart is not fixed, so what differs between its versions was not checked",
            PIN.to_owned(),
        ),
        Lack::Version => (
            release.place,
            "the version of Bitnami's chart is not fixed, and its versions make different nodes of these values",
            PIN.to_owned(),
        ),
        Lack::Knowledge => (
            release.place,
            "the values for this version of Bitnami's chart were not read",
            format!("kraftlint knows versions 22 to 32. {FINISHED_FILE}"),
        ),
        Lack::Values(place) => (
            place,
            "the nodes of Bitnami's chart were not checked, because they depend on values that are not known",
            format!(
                "If some of its values files are elsewhere, check them in the same run. {OR_FINISHED_FILE}"
            ),
        ),
    };
    Some(Finding::new(Code::KL903, place, message).label("not known").help(help).key("chart"))
}
