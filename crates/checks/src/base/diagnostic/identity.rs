//! How baselines recognize a finding, and tell whether it has become worse.

use std::collections::BTreeSet;

use kraftlint_reading::source::{FileId, Span};

/// What a baseline knows a finding by, besides its rule, nodes, keys and fingerprint.
///
/// The format of stored baselines has varied, so the last fields say how older entries describe the same finding.
#[derive(Debug, Clone, Default)]
pub(crate) struct BaselineIdentity {
    /// The file in the fingerprint, if that may not be the file of the primary label.
    pub(crate) fingerprint_file: Option<FileId>,
    /// Where the rule had the primary label, if that has moved to the line to change.
    pub(crate) found_at: Option<Span>,
    /// Whether the fingerprint and the entry leave out the finding's nodes.
    pub(crate) has_no_owner: bool,
    /// For a finding about topics or clients: a fingerprint for which only their own findings are numbered.
    pub(crate) series: Option<u64>,
    /// The nodes at fault that the entry does not list.
    pub(crate) not_in_baselines: Vec<String>,
    /// For a finding about replicas: the number of brokers in its cluster.
    pub(crate) brokers: usize,
    /// The stages or variants that have the finding. Empty for a Compose project with one way to start, and `None` on other platforms.
    pub(crate) stages: Option<BTreeSet<String>>,
    /// A script or the user runs the plain start that is among those stages, so it is no mere guess.
    pub(crate) is_in_proven_plain_start: bool,
    pub(crate) added_stages: AddedStages,

    /// Another fingerprint under which a stored entry may have the finding: one with another key or owner, or that of a finding with
    /// which it shares an entry.
    pub(crate) former_fingerprint: Option<u64>,
    /// The node and the file that older entries name.
    pub(crate) former_owner: Option<(String, FileId)>,
    /// The first key as older entries have it. It may be a part of a secret.
    pub(crate) former_key: Option<String>,
    /// The fingerprint of the older entry that covers this finding together with those of other topics or clients.
    pub(crate) split_from: Option<u64>,
    /// The nodes at fault that entries without an effect do not list.
    pub(crate) not_in_old_baselines: Vec<String>,
    /// Entries without an effect have this finding as a hint, although it may be a warning.
    pub(crate) is_hint_in_old_baselines: bool,
    /// For KL001 about a file that is not UTF-8, or is full of NUL bytes: its path. Older entries have this fault under other rules and owners.
    pub(crate) misencoded_file: Option<String>,
}

impl BaselineIdentity {
    /// Takes over the stages of a finding that is printed as part of this one.
    pub(super) fn absorb(&mut self, other: &mut BaselineIdentity) {
        self.is_in_proven_plain_start |= other.is_in_proven_plain_start;
        self.added_stages.absorb(&mut other.added_stages);
        if let Some(stages) = other.stages.take() {
            self.stages.get_or_insert_default().extend(stages);
        }
    }
}

/// How a finding relates to the stages that an entry without `all_stages_checked` may not cover.
#[derive(Debug, Clone, Default)]
pub(crate) struct AddedStages {
    /// The stored names of those that have the finding.
    pub(crate) names: BTreeSet<String>,
    /// One of those is [assumed](kraftlint_model::compose::stage::StageKind::Assumed).
    pub(crate) is_in_assumed: bool,
    /// Its project has such a stage, whether or not that stage has the finding.
    pub(crate) has_any: bool,
    /// Its project has an assumed stage.
    pub(crate) has_assumed: bool,
}

impl AddedStages {
    fn absorb(&mut self, other: &mut AddedStages) {
        self.names.append(&mut other.names);
        self.is_in_assumed |= other.is_in_assumed;
        self.has_any |= other.has_any;
        self.has_assumed |= other.has_assumed;
    }
}
