//! What baselines know a finding by, where that does not follow from its place and its nodes.

use super::Finding;
use kraftlint_model::NodeRef;
use kraftlint_reading::source::FileId;

/// The exceptions that go into a diagnostic's `BaselineIdentity`. The last three say how older entries describe the same finding.
#[derive(Debug, Clone, Default)]
pub(crate) struct IdentityOverrides {
    /// The file in the fingerprint, if that may not be the file of the primary label.
    pub(crate) fingerprint_file: Option<FileId>,
    /// The nodes at fault that a baseline's entry for the finding does not list.
    pub(crate) not_in_baselines: Vec<NodeRef>,
    /// The name and file of the other side of a disagreement, if older baselines identify the finding by those.
    pub(crate) former_owner: Option<(String, FileId)>,
    /// The nodes at fault that entries without an effect do not list.
    pub(crate) not_in_old_baselines: Vec<NodeRef>,
    /// Whether baselines that record no effects have this finding as a hint, although it may be a warning.
    pub(crate) is_hint_in_old_baselines: bool,
}

impl Finding {
    /// Sets the file by which baselines identify this finding, if that is not the file of its primary label.
    pub(crate) fn fingerprinted_in(mut self, file: FileId) -> Finding {
        self.identity.fingerprint_file = Some(file);
        self
    }
}
