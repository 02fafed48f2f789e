//! Whether the disk of a pod is a real disk, or only a folder of the machine.

use crate::diagnostic::Severity;
use crate::rules::Context;
use model::PodVolume;

/// Does this storage class, by its name, provide folders of the machine or of a file server? Everybody may write to them.
pub(in crate::rules) fn is_local_folder(class: &str) -> bool {
    ["local-path", "hostpath", "host-path", "nfs"].iter().any(|kind| class.contains(kind))
}

/// How likely a fault of a new disk is. On a developer's machine, the default class of Kubernetes provides folders instead.
pub(in crate::rules) fn severity_on(cx: &Context<'_>, disk: &PodVolume) -> Severity {
    const LOCAL: [&str; 11] = [
        "imagePullPolicy: Never",
        "minikube",
        "Minikube",
        "kind create cluster",
        "kind.x-k8s.io",
        "k3d cluster",
        "docker-desktop",
        "Docker Desktop",
        "kind load ",
        "k3s",
        "K3s",
    ];
    let is_default = disk.class().is_none_or(|class| class == "standard");
    // Without a provisioner, somebody has prepared the volumes by hand.
    let is_by_hand = !is_default && cx.is_mentioned(&["kubernetes.io/no-provisioner"]);
    if is_by_hand || is_default && cx.is_mentioned(&LOCAL) { Severity::Info } else { Severity::Warning }
}
