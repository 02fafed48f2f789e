//! Input that kraftlint could not read or follow, so that there may be more settings than the files show.

use crate::source::{ReadError, Span};

/// A piece of input that kraftlint could not read, such as a missing env file.
#[derive(Debug, Clone)]
pub struct InputGap {
    /// The location that refers to the unread input.
    pub span: Span,
    /// Why the input was not read. Code must branch on this field, never on `reason`.
    pub cause: GapCause,
    /// A clause for hints and JSON output, such as `env file a.env could not be read: it does not exist`.
    pub reason: String,
}

impl InputGap {
    /// Creates a gap at `span`.
    pub fn new(span: Span, cause: GapCause, reason: impl Into<String>) -> InputGap {
        InputGap { span, cause, reason: reason.into() }
    }

    /// Creates the gap for a template that nothing fills in.
    pub fn unfilled_template(span: Span) -> InputGap {
        let reason = "kraftlint could not fill in the placeholders of this template";
        InputGap::new(span, GapCause::UnfilledTemplate, reason)
    }

    /// Creates the gap for a mount of the file `source`, which does not exist.
    pub fn missing_mount(span: Span, source: &str) -> InputGap {
        let reason = format!("the container mounts {source}, which does not exist");
        InputGap::new(span, GapCause::MissingMount(source.to_owned()), reason)
    }

    /// Returns `true` if the unread input is an env file or an `envFrom` source, which can only contain variables.
    pub fn only_hides_variables(&self) -> bool {
        matches!(
            self.cause,
            GapCause::UnreadEnvFile
                | GapCause::OutsideEnvFile
                | GapCause::MissingEnvFile(_)
                | GapCause::UnreadEnvFrom
        )
    }

    /// Returns `true` if whole compose files were not read. Those files may define any service.
    pub fn hides_compose_files(&self) -> bool {
        matches!(self.cause, GapCause::OutsideFolder | GapCause::TooManyFiles | GapCause::TooManyStarts)
    }
}

/// The cause of an [`InputGap`].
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
    /// Some settings come from a source that no other variant covers, such as the defaults of an operator.
    Elsewhere,
    /// `include` or `extends` names a file outside the folder being checked.
    OutsideFolder,
    /// The compose file at this path may include the project, but is outside the folder being checked.
    UnreadIncluder(String),
    /// The Compose files exceed a limit on `include` or `extends`.
    TooManyFiles,
    /// A compose file is started in more ways than the budget allows.
    TooManyStarts,
    /// The input exceeds any other limit.
    OverLimit,
}

impl GapCause {
    /// Returns the cause for a file that a compose file refers to, and whose reading failed with `error`.
    pub(crate) fn from_read_error(error: &ReadError) -> GapCause {
        if *error == ReadError::Outside { GapCause::OutsideFolder } else { GapCause::Elsewhere }
    }
}
