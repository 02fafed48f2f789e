//! A piece of evidence for the Kafka release of a node, and the kinds of evidence. `load/src/nodes/release/` finds and ranks them.

use kraftlint_knowledge::kafka::version::NamedReleases;
use kraftlint_reading::source::Span;

/// The kind of evidence, strongest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum ReleaseEvidenceKind {
    /// `--kafka-version`, or the setting with the same name.
    Option,
    /// The tag of the image.
    Tag,
    /// The Dockerfile that the image is built from.
    Dockerfile,
    /// A path, a download or a variable in a script.
    Path,
    /// The image, if its tag does not name a release.
    Image,
    /// A key, or its value.
    Setting,
    /// Another node of the cluster.
    Cluster,
}

impl ReleaseEvidenceKind {
    /// Returns `true` if evidence of this kind names a release directly. From the other kinds, the release is inferred.
    pub(super) fn names_release(self) -> bool {
        match self {
            Self::Option | Self::Tag | Self::Dockerfile | Self::Path => true,
            Self::Image | Self::Setting | Self::Cluster => false,
        }
    }

    /// The name used in JSON.
    pub fn name(self) -> &'static str {
        match self {
            ReleaseEvidenceKind::Option => "option",
            ReleaseEvidenceKind::Tag => "tag",
            ReleaseEvidenceKind::Dockerfile => "dockerfile",
            ReleaseEvidenceKind::Path => "path",
            ReleaseEvidenceKind::Image => "image",
            ReleaseEvidenceKind::Setting => "setting",
            ReleaseEvidenceKind::Cluster => "cluster",
        }
    }
}

/// A piece of evidence for the release.
#[derive(Debug, Clone)]
pub struct ReleaseEvidence {
    pub kind: ReleaseEvidenceKind,
    /// The text that indicates the release: a tag, a path or a key.
    pub text: String,
    /// The location of the evidence; `None` for the command line and for the name of a jar.
    pub span: Option<Span>,
    /// The releases that are consistent with the evidence.
    pub named: NamedReleases,
}
