//! Whether the disk of a pod is a real disk, or only a folder of the machine.

use crate::rules::prelude::*;
use model::PodVolume;

/// Does this storage class, by its name, provide folders of the machine or of a file server? Everybody may write to them.
pub(crate) fn is_local_folder(class: &str) -> bool {
    ["local-path", "hostpath", "host-path", "nfs"].iter().any(|kind| class.contains(kind))
}

/// How likely a fault of a new disk is. On a developer's machine, the default class of Kubernetes provides folders instead.
pub(crate) fn severity_on(cx: &Context<'_>, node: &Node, disk: &PodVolume) -> Severity {
    let is_local = cx.model.resources_of(node).is_some_and(|resources| resources.is_local);
    let is_default = disk.class().is_none_or(|class| class == "standard");
    let is_by_hand = disk.claim.as_ref().is_some_and(|claim| claim.is_by_hand);
    if is_by_hand || is_default && is_local { Severity::Info } else { Severity::Warning }
}
