//! Works out the names under which objects and pods exist in the cluster, and by which they are matched across revisions.

use super::canonical::{canonical_text, or_default};
use super::groups::ObjectGroup;
use super::objects::KubernetesObject;
use super::substitution::is_literal;
use crate::shared::prelude::*;
use kraftlint_model::ObjectName;

/// Returns the name and namespace that `object` has in the cluster. If an overlay may rename it, the name ends in a hole.
///
/// The namespace is `None` if it is missing, has a placeholder, or depends on which overlay is applied.
pub(super) fn object_identity(group: &ObjectGroup<'_>, object: &KubernetesObject) -> ObjectName {
    let overlays = group.context.overlays.including_object(object);
    let mut name = canonical_text(object.root.lookup("metadata.name"), &object.kind);
    if overlays.iter().any(|overlay| overlay.renaming_entry.is_some()) {
        name.push_hole(name.span());
    }

    let mut with_namespace =
        overlays.iter().filter_map(|overlay| Some((overlay, overlay.namespace.as_ref()?)));
    let namespace = match (with_namespace.next(), with_namespace.next()) {
        (None, _) => object.root.text("metadata.namespace"),
        // The kustomization in the object's own folder overrides the object's namespace.
        (Some((overlay, namespace)), None) if overlay.is_in_folder(group.folder) => {
            Some(Text::decoded(namespace, name.span()))
        }
        // Any other overlay is only one of the ways to apply the object.
        _ => None,
    };
    let namespace =
        namespace.filter(|namespace| is_literal(namespace.as_str()) && !namespace.as_str().is_empty());
    ObjectName { name, namespace }
}

/// Returns the name of the first pod of a StatefulSet, such as `kafka-0`.
pub(super) fn first_pod_name(identity: &ObjectName, stateful_set: &KubernetesObject) -> String {
    let ordinal =
        or_default(canonical_text(stateful_set.root.lookup("spec.ordinals.start"), &identity.name), "0");
    format!("{}-{}", identity.name.as_str(), ordinal.as_str())
}
