//! One thing that differs between the two revisions of a node.

use std::fmt;

use kraftlint_model::diff::subject::InputSubject;
use kraftlint_reading::source::{Sources, Span};

/// A setting, a variable or a part of the container that differs.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PlanDifference {
    pub(crate) kind: DifferenceKind,
    /// A key of Kafka, a variable, or a word such as `image`.
    pub(crate) key: String,
    /// `None` if one of the values may be a secret.
    pub(crate) values: Option<BeforeAndAfter>,
    /// What a new default does, if that is known.
    pub(crate) why: Vec<&'static str>,
    /// Where it is written, unless kraftlint knows what it means.
    pub(crate) place: Option<PlanLocation>,
    pub(crate) needs_restart: bool,
    /// Unlike the key, it is not masked, so it stays in this module.
    pub(super) subject: InputSubject,
}

impl PlanDifference {
    pub(super) fn new(
        kind: DifferenceKind,
        subject: InputSubject,
        values: Option<BeforeAndAfter>,
    ) -> PlanDifference {
        let (key, needs_restart) = (subject.to_string(), kind != DifferenceKind::Count);
        PlanDifference { kind, key, values, why: Vec::new(), place: None, needs_restart, subject }
    }

    /// Is `other` the same change, perhaps in another file?
    pub(super) fn is_same_edit(&self, other: &PlanDifference) -> bool {
        let is_removal = |one: &PlanDifference| one.place.as_ref().map(|place| place.is_earlier);
        is_removal(self) == is_removal(other)
            && *self == PlanDifference { place: self.place.clone(), ..other.clone() }
    }
}

/// A place in the user's files.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PlanLocation {
    pub(crate) file: String,
    /// From 1; `None` for a file as a whole.
    pub(crate) line: Option<usize>,
    /// It is in the earlier revision, because what was there is gone.
    pub(crate) is_earlier: bool,
}

impl PlanLocation {
    pub(super) fn of(sources: &Sources, span: Span) -> PlanLocation {
        let span = sources.origin(span);
        let line = (!sources.is_whole_file(span)).then(|| sources.line(span).1 + 1);
        PlanLocation { file: sources.name(span.file).to_owned(), line, is_earlier: false }
    }

    pub(super) fn earlier(self) -> PlanLocation {
        PlanLocation { is_earlier: true, ..self }
    }
}

/// `kafka.yaml:12`
impl fmt::Display for PlanLocation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.file)?;
        self.line.map_or(Ok(()), |line| write!(f, ":{line}"))
    }
}

/// What kind of thing differs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DifferenceKind {
    /// How many copies of a node run.
    Count,
    /// The release, or a part of the container: image, mounts, ports.
    Runtime,
    Setting,
    /// A variable that does not become a setting.
    Variable,
    /// A setting that is not set, and has another default in the new release.
    Default,
}

/// The value before and after the change.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct BeforeAndAfter {
    pub(crate) old: PrintableValue,
    pub(crate) new: PrintableValue,
}

/// A value that is safe to print.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PrintableValue {
    /// It may have holes.
    Set(String),
    Default(&'static str),
    Unset,
    Unknown,
}
