//! The files whose other users a run must know before it prints its findings.

use super::needs::{clusters_of_finding, need_of_mark};
use super::usage::LineUsages;
use super::users::{VariantsByFile, is_for_ansible};
use crate::base::prelude::*;
use crate::base::survey::EditedFiles;

/// Whether a finding tells the user to change a line.
pub(crate) fn asks_for_edit(finding: &Finding) -> bool {
    !finding.code.is_about_change() && finding.code != Code::KL903
}

/// The files of the clusters and variants that have these `findings`.
pub(crate) fn edited_files(cx: &Context<'_>, findings: &[&Finding]) -> EditedFiles {
    let (usages, users) = (LineUsages::new(cx), VariantsByFile::new(cx.model));
    let mut edited = EditedFiles::default();

    let clusters = distinct(findings.iter().flat_map(|finding| clusters_of_finding(cx, finding)));
    for at in clusters {
        edited.files.extend(cx.cluster_at(at).into_iter().flat_map(|cluster| usages.files(at, cluster)));
    }

    let mut seen = HashSet::default();
    for finding in findings {
        let edits = finding.fixes.iter().flat_map(|fix| &fix.edits).map(|edit| edit.span);
        let places = edits.chain([need_of_mark(finding).place]);
        edited.files.extend(places.map(|place| cx.sources.origin(place).file));

        for variant in users.of_finding(cx, finding).into_iter().filter(|variant| seen.insert(&variant.name))
        {
            edited.files.extend(&variant.inputs);
            edited.has_ansible |= is_for_ansible(variant);
        }
    }
    edited.files = distinct(edited.files);
    edited
}
