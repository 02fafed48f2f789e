//! A volume that the earlier files have used is not new. KL955 says who can write to it.

use crate::base::context::revision::Revision;
use crate::base::prelude::*;
use kraftlint_model::storage::disks::Disk;

/// Drops what KL306 says about the owner that Docker gives a new volume.
pub(crate) fn forget_owners(found: &mut Sink, before: &Revision, model: &Model) {
    if !found.iter().any(|finding| finding.code == Code::KL306) {
        return;
    }

    let mut used = HashSet::default();
    for old in before.model.nodes.iter().filter(|old| !before.health.has_any(old.node_ref, &[Code::KL306])) {
        used.extend(before.model.data_dirs(old).into_iter().map(|dir| dir.disk));
    }
    used.retain(|disk| matches!(disk, Disk::Volume(_)));

    let is_kept = |finding: &Finding, at: &NodeRef| {
        let is_about_owner = |mount: &Mount| {
            !mount.read_only && finding.labels().any(|(label, _)| label.span == mount.target.span())
        };
        let dirs = model.node(*at).map(|node| model.data_dirs(node)).unwrap_or_default();
        dirs.iter().any(|dir| used.contains(&dir.disk) && dir.mount.is_some_and(is_about_owner))
    };
    found.retain(|finding| {
        finding.code != Code::KL306
            || finding.nodes.is_empty()
            || !finding.nodes.iter().all(|at| is_kept(finding, at))
    });
}
