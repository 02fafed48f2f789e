//! Tracks the position of the value that is being validated, and says how Compose merges values at that position.

use smallvec::SmallVec;

use super::SchemaViolation;
use super::table::{CastRow, CastTime, LIST_ITEM, casts_in_field};
use crate::compose::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::yaml::NodeId;

/// The lists from which Compose removes duplicates before it validates them (`override/uncity.go`).
const DEDUPLICATED_LISTS: [&str; 24] = [
    "annotations",
    "build.additional_contexts",
    "build.args",
    "build.labels",
    "build.tags",
    "cap_add",
    "cap_drop",
    "configs",
    "deploy.labels",
    "devices",
    "dns",
    "dns_opt",
    "dns_search",
    "environment",
    "env_file",
    "expose",
    "labels",
    "links",
    "ports",
    "profiles",
    "secrets",
    "sysctls",
    "tmpfs",
    "volumes",
];

/// The kind of item that a value belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaOwner {
    Service,
    /// An entry of a service's `pre_start`.
    Hook,
    Job,
    Network,
    Secret,
    /// A top-level item that needs no special treatment, such as a volume.
    OtherResource,
}

impl SchemaOwner {
    pub(super) fn from_resource_kind(kind: &str) -> SchemaOwner {
        match kind {
            "job" => SchemaOwner::Job,
            "network" => SchemaOwner::Network,
            "secret" => SchemaOwner::Secret,
            _ => SchemaOwner::OtherResource,
        }
    }
}

type HasKey<'v> = &'v dyn Fn(&[&str], &str) -> bool;
type OverridesLater<'v> = &'v dyn Fn(&[&str], Option<NodeId>) -> bool;

/// What the other layers contain: the values for the same field in other documents and in extended services.
pub(in crate::compose) struct OtherLayers<'v> {
    /// Says whether a layer that is merged with this one before validation has a key in the mapping at a path.
    pub(in crate::compose) has_key: HasKey<'v>,
    /// Says whether a later layer overrides the value at a path, or the given item of the field's list.
    pub(in crate::compose) overrides_later: OverridesLater<'v>,
    /// The list items that are overridden, and so are not validated.
    pub(in crate::compose) overridden_items: Option<&'v HashSet<NodeId>>,
    /// Says whether an earlier layer has a value at a path.
    pub(in crate::compose) has_earlier_value: &'v dyn Fn(&[&str]) -> bool,
}

impl<'v> OtherLayers<'v> {
    /// Returns the answers for a layer that is checked on its own.
    pub(super) fn none() -> OtherLayers<'v> {
        OtherLayers {
            has_key: &|_, _| false,
            overrides_later: &|_, _| false,
            overridden_items: None,
            has_earlier_value: &|_| false,
        }
    }
}

/// A position within one layer of a service or of another top-level item.
pub(super) struct SchemaCursor<'v> {
    pub(super) values: &'v InterpolatedFile,
    pub(super) owner: SchemaOwner,
    pub(super) other_layers: OtherLayers<'v>,
    /// The casts that Compose makes up to this moment are checked, and later ones are not.
    pub(super) casts_until: CastTime,
    /// The keys from the owner to the value, with [`LIST_ITEM`] for each list, such as `["ports", "[]", "target"]`.
    pub(super) path: SmallVec<[&'v str; 8]>,
    /// If the field is a list, the item that contains the value.
    pub(super) field_item: Option<NodeId>,
    /// The casts within the field, which is the first key of `path`.
    pub(super) field_casts: &'static [CastRow],
}

impl<'v> SchemaCursor<'v> {
    /// Creates a cursor at the owner itself, with an empty path.
    pub(super) fn new(
        values: &'v InterpolatedFile,
        owner: SchemaOwner,
        other_layers: OtherLayers<'v>,
        casts_until: CastTime,
    ) -> SchemaCursor<'v> {
        SchemaCursor {
            values,
            owner,
            other_layers,
            casts_until,
            path: SmallVec::new(),
            field_item: None,
            field_casts: &[],
        }
    }

    /// Appends `key` to the path. If it is the first key, the casts of that field are looked up.
    pub(super) fn enter_key(&mut self, key: &'v str) {
        if self.path.is_empty() {
            self.field_casts = casts_in_field(key);
        }
        self.path.push(key);
    }

    /// Formats the path for messages, as in `ports[].target`.
    pub(super) fn display_path(&self) -> String {
        self.path.join(".").replace(".[]", "[]")
    }

    /// Returns a violation whose message is the path followed by `complaint`, such as "is negative".
    pub(super) fn violation(&self, node: NodeId, complaint: &str) -> SchemaViolation {
        (node, format!("`{}` {complaint}", self.display_path()))
    }

    pub(super) fn is_inside_list(&self) -> bool {
        self.path.contains(&LIST_ITEM)
    }

    /// Returns `true` if the checks of the fully merged project apply to the value, because no later layer overrides it.
    pub(super) fn is_final_value(&self) -> bool {
        let overrides_later = self.other_layers.overrides_later;
        if self.casts_until != CastTime::Late || overrides_later(&self.path, self.field_item) {
            return false;
        }
        // Any later layer of a mapping such as `labels` turns all of its entries into strings.
        match self.path.split_last() {
            Some((_, parent)) if self.becomes_list_when_merged(parent) => !overrides_later(parent, None),
            _ => true,
        }
    }

    /// Returns `true` if another layer has a value at the same path, and is merged with this one before validation.
    pub(super) fn is_set_in_other_layer(&self) -> bool {
        self.path.split_last().is_some_and(|(key, parent)| (self.other_layers.has_key)(parent, key))
    }

    /// Returns `true` if merging with another layer turns the value into a list of strings.
    pub(super) fn is_merged_into_list(&self) -> bool {
        self.becomes_list_when_merged(&self.path) && self.is_set_in_other_layer()
    }

    /// Returns `true` if a mapping at `path` is merged as a list of `key=value` (`override/merge.go`, `mergeKeyValueSequence`).
    fn becomes_list_when_merged(&self, path: &[&str]) -> bool {
        match path {
            ["labels"] => !matches!(self.owner, SchemaOwner::Job | SchemaOwner::Hook),
            ["annotations" | "sysctls"]
            | ["build", "additional_contexts" | "args" | "labels"]
            | ["deploy", "labels"] => self.owner == SchemaOwner::Service,
            _ => false,
        }
    }

    /// Returns `true` if Compose removes duplicates from the list at the cursor before it validates the list.
    pub(super) fn is_deduplicated_list(&self) -> bool {
        if !matches!(self.owner, SchemaOwner::Service | SchemaOwner::Network) {
            return false;
        }
        DEDUPLICATED_LISTS.contains(&self.path.join(".").as_str())
            || matches!(self.path.as_slice(), ["networks", _, "aliases" | "link_local_ips"])
    }
}
