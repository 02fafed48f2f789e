//! Overlays, values files and inventories: each makes a deployment of its own from files that others may share.

use std::collections::BTreeMap;

use kraftlint_reading::source::FileId;

/// The kind of file that defines a [`Variant`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VariantKind {
    /// An overlay of Kustomize.
    Overlay,
    /// The values for a chart that is in the files.
    Chart,
    /// The values for Bitnami's chart.
    BitnamiValues,
    /// An inventory for the user's own plays.
    Inventory,
    /// An inventory for cp-ansible.
    CpAnsible,
}

/// One way to deploy a base, a chart or a playbook.
#[derive(Debug, Clone)]
pub struct Variant {
    pub kind: VariantKind,
    /// The folder that represents the variant, such as `overlays/prod` or `chart/values-dev`.
    pub name: String,
    /// The kustomization, the last values file or the inventory.
    pub file: FileId,
    /// All files that the variant is made of.
    pub inputs: Vec<FileId>,
    /// The manifests that a tool has rendered for the variant.
    pub outputs: Vec<FileId>,
    /// Whether the last values are inside a resource or a command, so that new keys cannot be added at the top level of `file`.
    pub has_inline_values: bool,
}

impl Variant {
    /// Creates a variant without outputs.
    pub fn new(kind: VariantKind, name: &str, file: FileId, inputs: Vec<FileId>) -> Variant {
        Variant { kind, name: name.to_owned(), file, inputs, outputs: Vec::new(), has_inline_values: false }
    }
}

/// All variants, by name.
#[derive(Debug, Default)]
pub struct Variants {
    /// Overlays and releases of charts.
    pub generated: BTreeMap<String, Variant>,
    /// Ansible inventories.
    pub inventories: BTreeMap<String, Variant>,
}
