//! Input that kraftlint could not read or follow, so that there may be more settings than the files show.

use crate::source::{ReadError, Span};

/// Something that kraftlint could not read.
#[derive(Debug, Clone)]
pub struct InputGap {
    /// The place that refers to it.
    pub span: Span,
    /// What is in the way. Code decides by this, and never by `why`.
    pub cause: GapCause,
    /// The details for a hint and for JSON, as a clause: `env file a.env could not be read: it does not exist`.
    pub why: String,
}

/// Why there is a [`InputGap`].
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub enum GapCause {
    /// An env file was not read.
    UnreadEnvFile,
    /// An env file is outside the folder being checked.
    OutsideEnvFile,
    /// A source in `envFrom` is not among the files.
    UnreadEnvFrom,
    /// The env file at this path does not exist.
    MissingEnvFile(String),
    /// The mounted file at this path does not exist.
    MissingMount(String),
    /// Nothing in the files fills in a template.
    UnfilledTemplate,
    /// Whole lines of an Ansible template depend on a value that is only known when Ansible runs.
    UnknownLines,
    /// A name or a line is only filled in later.
    Placeholder,
    /// A command or a script may change the settings.
    StartScript,
    /// Kafka starts with a file that is inside the image.
    FileInImage,
    /// A playbook gives a client settings that are only known when it runs.
    ClientOfPlaybook,
    /// cp-ansible adds settings of its own.
    CpAnsible,
    /// The file only has a part of the node's configuration.
    PartialFile,
    /// Some settings come from another place outside the files.
    Elsewhere,
    /// `include` or `extends` names a file outside the folder being checked.
    OutsideFolder,
    /// The compose file at this path may include the project, but is outside the folder being checked.
    UnreadIncluder(String),
    /// Compose files are beyond a limit on `include` or `extends`.
    TooManyFiles,
    /// A compose file is started in more ways than the budget allows.
    TooManyStarts,
    /// The input is beyond any other limit.
    OverLimit,
}

impl GapCause {
    /// Returns the cause for a file that a compose file names, and that could not be read for this `reason`.
    pub(crate) fn of_unreadable(reason: &ReadError) -> GapCause {
        if *reason == ReadError::Outside { GapCause::OutsideFolder } else { GapCause::Elsewhere }
    }
}

impl InputGap {
    /// Creates a gap at `span`.
    pub fn new(span: Span, cause: GapCause, why: impl Into<String>) -> InputGap {
        InputGap { span, cause, why: why.into() }
    }

    /// Creates the gap for a template that nothing fills in.
    pub fn unfilled_template(span: Span) -> InputGap {
        let why = "kraftlint could not fill in the placeholders of this template";
        InputGap::new(span, GapCause::UnfilledTemplate, why)
    }

    /// Creates the gap for a mount of the file `source`, which does not exist.
    pub fn missing_mount(span: Span, source: &str) -> InputGap {
        let why = format!("the container mounts {source}, which does not exist");
        InputGap::new(span, GapCause::MissingMount(source.to_owned()), why)
    }

    /// Returns `true` for an env file or its like in Kubernetes, which has variables, but no mounts, ports or services.
    pub fn only_hides_variables(&self) -> bool {
        matches!(
            self.cause,
            GapCause::UnreadEnvFile
                | GapCause::OutsideEnvFile
                | GapCause::MissingEnvFile(_)
                | GapCause::UnreadEnvFrom
        )
    }

    /// Returns `true` if whole compose files were not read. Any service may be in those.
    pub fn hides_compose_files(&self) -> bool {
        matches!(self.cause, GapCause::OutsideFolder | GapCause::TooManyFiles | GapCause::TooManyStarts)
    }
}
