//! The data by which a baseline recognises a finding, and tells whether it has become worse.
//!
//! An *entry* is the record of a finding in a baseline file. A *stage* is one of several ways to start the same nodes,
//! such as a compose file with or without an overlay.

use std::collections::BTreeSet;

use kraftlint_reading::source::{FileId, Span};

/// What identifies a finding in a baseline, besides its rule, nodes, keys and fingerprint.
///
/// The fields from `former_fingerprint` on keep the baselines working that older releases of kraftlint wrote.
#[derive(Debug, Clone, Default)]
pub(crate) struct BaselineIdentity {
    /// The file in the fingerprint. `None` means the file in which the rule put the primary label.
    pub(crate) fingerprint_file: Option<FileId>,
    /// Where the rule put the primary label, if that label has since moved to the line to change.
    pub(crate) original_span: Option<Span>,
    /// Whether the fingerprint and the entry leave out the finding's nodes.
    pub(crate) has_no_owner: bool,
    /// For a finding about topics or clients: a fingerprint that is not affected by findings about other ones.
    pub(crate) series: Option<u64>,
    /// The nodes at fault that the entry does not list.
    pub(crate) unrecorded_nodes: Vec<String>,
    /// The number of brokers in the cluster for a finding about replicas, and 0 for other findings.
    pub(crate) brokers: usize,
    /// The stages, overlays, values files or inventories that have the finding. Empty for a Compose project with only
    /// one way to start, and `None` where there are no such alternatives.
    pub(crate) stages: Option<BTreeSet<String>>,
    /// Whether `stages` includes a plain `docker compose up` that a script or the user is known to run.
    pub(crate) is_in_proven_plain_start: bool,
    pub(crate) added_stages: AddedStages,

    /// Another fingerprint that an entry for the finding may have: one with `former_key` or `former_owner`, or that of
    /// another finding with which it shares an entry.
    pub(crate) former_fingerprint: Option<u64>,
    /// The node and the file that older entries name.
    pub(crate) former_owner: Option<(String, FileId)>,
    /// The [former stages](kraftlint_model::compose::stage::Stages::former_stages) of the finding's Compose project.
    pub(crate) former_stages: Vec<String>,
    /// The first key as older entries have it. It may be a part of a secret.
    pub(crate) former_key: Option<String>,
    /// The fingerprint of the older entry that covers this finding together with those of other topics or clients.
    pub(crate) split_from: Option<u64>,
    /// The nodes at fault that older entries, which have no `effect` field, do not list.
    pub(crate) unrecorded_in_old_baselines: Vec<String>,
    /// Whether older entries, which have no `effect` field, record this finding as a hint although it may be a warning.
    pub(crate) is_hint_in_old_baselines: bool,
    /// The path of the file, for a finding of KL001 about a file that is not UTF-8 or is full of NUL bytes. Older
    /// entries record this problem under other rules and nodes.
    pub(crate) misencoded_file: Option<String>,
}

impl BaselineIdentity {
    /// Moves the stages of `other` into this identity, when two findings are merged.
    pub(super) fn absorb(&mut self, other: &mut BaselineIdentity) {
        self.is_in_proven_plain_start |= other.is_in_proven_plain_start;
        self.added_stages.absorb(&mut other.added_stages);
        self.former_stages.append(&mut other.former_stages);
        if let Some(stages) = other.stages.take() {
            self.stages.get_or_insert_default().extend(stages);
        }
    }
}

/// How a finding relates to the *added stages*: the stages that older releases of kraftlint did not check, and that an
/// entry without `all_stages_checked` may therefore lack.
#[derive(Debug, Clone, Default)]
pub(crate) struct AddedStages {
    /// The added stages that have the finding, by the names that entries use.
    pub(crate) names: BTreeSet<String>,
    /// Whether one of the stages in `names` is [assumed](kraftlint_model::compose::stage::StageKind::Assumed).
    pub(crate) is_in_assumed: bool,
    /// Whether the Compose project has an added stage, even if that stage does not have the finding.
    pub(crate) project_has_any: bool,
    /// Whether the Compose project has an assumed stage.
    pub(crate) project_has_assumed: bool,
}

impl AddedStages {
    fn absorb(&mut self, other: &mut AddedStages) {
        self.names.append(&mut other.names);
        self.is_in_assumed |= other.is_in_assumed;
        self.project_has_any |= other.project_has_any;
        self.project_has_assumed |= other.project_has_assumed;
    }
}
