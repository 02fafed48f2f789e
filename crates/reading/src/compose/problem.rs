//! The problems that loading finds in a project's files, including the parts that could not be read.

use std::mem::{Discriminant, discriminant};

use crate::dotenv::{Dotenv, DotenvProblemKind};
use crate::gap::InputGap;
use crate::hash::HashSet;
use crate::interpolate::{InterpolationProblem, InterpolationProblemKind};
use crate::source::{ReadError, Sources, Span};
use crate::text::Text;

/// A problem in a project's files. Rules turn these into findings.
#[derive(Debug, Clone)]
pub enum ComposeProblem {
    /// A file that could not be read or is not text.
    Unreadable {
        /// The location of the `include` or other entry that refers to the file, if there is one.
        referenced_at: Option<Span>,
        /// The path of the file, as shown to the user.
        path: String,
        /// Why the file could not be read.
        reason: ReadError,
    },
    /// A file that is not valid UTF-8.
    NotUtf8 {
        /// The first invalid bytes.
        span: Span,
    },
    /// Invalid YAML, or YAML that Compose rejects.
    Syntax {
        /// The location of the problem.
        span: Span,
        /// The description of the problem.
        message: String,
        /// The YAML construct that contains the problem.
        enclosing_span: Option<Span>,
    },
    /// A key that appears twice in one mapping.
    DuplicateKey {
        /// The first occurrence.
        first: Span,
        /// The second occurrence.
        second: Span,
        /// The repeated key.
        key: String,
    },
    /// A `${…}` expression that Compose rejects.
    Interpolation {
        /// The invalid part of the value.
        span: Span,
        /// The Compose path of the value (`services.kafka.environment.X`).
        path: String,
    },
    /// A variable with neither a value nor a default. Compose replaces it with an empty string.
    Unset {
        /// Where the variable is used.
        span: Span,
        /// The name of the variable.
        name: String,
        /// The service that uses the variable.
        service: Option<String>,
        /// Whether the project has a `.env` or an `--env-file`.
        has_env_file: bool,
    },
    /// A `${X:?message}` whose variable has no value. Compose fails unless the shell sets it.
    Required {
        /// Where the variable is used.
        span: Span,
        /// The name of the variable.
        name: String,
    },
    /// Anything else that Compose rejects, such as a value of the wrong type or an unknown field.
    Invalid {
        /// The location of the problem.
        span: Span,
        /// The description of the problem.
        message: String,
        /// The service that has the problem.
        service: Option<String>,
    },
    /// A volume, a network or a service that is used but not declared. Compose rejects the project.
    Undeclared {
        /// The location of the reference.
        span: Span,
        /// The description of the problem.
        message: String,
        /// The service that has the reference.
        service: String,
    },
    /// A syntax error in `.env` or another env file.
    Dotenv {
        /// The location of the problem.
        span: Span,
        /// The description of the problem.
        message: String,
    },
    /// Two services with the same `container_name`. compose-go accepts this, but `docker compose` does not
    /// (`CheckContainerNameUnicity`).
    DuplicateContainerName {
        /// The `container_name` of the second service.
        span: Span,
        /// The name of the container.
        name: String,
        /// The name of the second service.
        service: String,
    },
    /// A variable that is set twice in an `environment` list. The last entry wins.
    DuplicateVariable {
        /// The entry that is overridden.
        first: Span,
        /// The entry that wins.
        second: Span,
        /// The name of the variable.
        name: String,
        /// The service that sets the variable.
        service: String,
    },
    /// Quotes that become part of a value in an `environment` list, as in `- KEY="value"`.
    QuotedValue {
        /// The value with its quotes.
        value: Text,
        /// The variable's name.
        name: String,
        /// The service that sets the variable.
        service: String,
    },
    /// A reference to a file that does not exist.
    MissingReference {
        /// The location of the reference.
        span: Span,
        /// The path of the missing file.
        path: String,
        /// The key that refers to the file, such as `env_file`, `extends` or `include`.
        referring_key: &'static str,
    },
    /// A path with backslashes, which only leads to its file or folder on Windows.
    WindowsPath(WindowsPath),
    /// Input that could not be read, such as a remote `include`, so that the project is incomplete.
    UnreadInput(InputGap),
}

/// A path that only leads to its file or folder on Windows.
#[derive(Debug, Clone)]
pub struct WindowsPath {
    /// The location of the path.
    pub span: Span,
    /// The path with its backslashes.
    pub written: String,
    /// Whether the path is the source of a mount. Otherwise, Compose itself reads the file.
    pub is_mounted: bool,
}

impl ComposeProblem {
    /// Returns the message and the location with which compose-go rejects the project, or `None` if it tolerates this problem.
    pub fn refusal(&self, sources: &Sources) -> Option<(String, Option<Span>)> {
        Some(match self {
            ComposeProblem::Unreadable { referenced_at, path, reason } => {
                let file_start = sources.find(path).map(|file| Span { file, start: 0, end: 0 });
                (format!("{path} cannot be read: {reason}"), referenced_at.or(file_start))
            }
            ComposeProblem::NotUtf8 { span } => ("the file is not UTF-8".to_owned(), Some(*span)),
            ComposeProblem::Syntax { span, message, .. } => (message.clone(), Some(*span)),
            ComposeProblem::DuplicateKey { second, key, .. } => {
                (format!("the key `{key}` is repeated in one mapping"), Some(*second))
            }
            ComposeProblem::Interpolation { span, path } => {
                (format!("{path} cannot be interpolated"), Some(*span))
            }
            ComposeProblem::Required { span, name } => {
                (format!("the variable {name} must be set"), Some(*span))
            }
            ComposeProblem::Invalid { span, message, .. }
            | ComposeProblem::Undeclared { span, message, .. }
            | ComposeProblem::Dotenv { span, message } => (message.clone(), Some(*span)),
            ComposeProblem::MissingReference { span, path, referring_key } => {
                (format!("the {referring_key} {path} does not exist"), Some(*span))
            }
            ComposeProblem::WindowsPath(path) => {
                (format!("{} only exists on Windows", path.written), Some(path.span))
            }
            ComposeProblem::Unset { .. }
            | ComposeProblem::DuplicateContainerName { .. }
            | ComposeProblem::DuplicateVariable { .. }
            | ComposeProblem::QuotedValue { .. }
            | ComposeProblem::UnreadInput(_) => return None,
        })
    }
}

/// The problems of a project. A value that several services share, for example through an anchor, is only reported once.
#[derive(Debug, Clone, Default)]
pub(super) struct ComposeProblems {
    pub(super) list: Vec<ComposeProblem>,
    /// The kind and the location of each problem that was added with [`ComposeProblems::add`].
    reported: HashSet<(Discriminant<ComposeProblem>, Span)>,
}

impl ComposeProblems {
    /// Adds a problem at `span`, unless that location already has one of the same kind.
    pub(super) fn add(&mut self, span: Span, problem: ComposeProblem) {
        if self.reported.insert((discriminant(&problem), span)) {
            self.list.push(problem);
        }
    }

    pub(super) fn add_gap(&mut self, gap: Option<InputGap>) {
        if let Some(gap) = gap {
            self.add(gap.span, ComposeProblem::UnreadInput(gap));
        }
    }

    /// Adds a [`ComposeProblem::Invalid`], for something that Compose rejects.
    pub(super) fn refuse(&mut self, span: Span, service: Option<&str>, message: impl Into<String>) {
        let problem =
            ComposeProblem::Invalid { span, message: message.into(), service: service.map(str::to_owned) };
        self.add(span, problem);
    }

    /// Adds the `problems` from interpolating the value at the Compose path `path`, such as `services.kafka.image`.
    pub(super) fn add_interpolation(
        &mut self,
        problems: &[InterpolationProblem],
        path: &str,
        service: Option<&str>,
        has_env_file: bool,
    ) {
        for problem in problems {
            let span = problem.span;
            let problem = match &problem.kind {
                InterpolationProblemKind::Invalid => {
                    ComposeProblem::Interpolation { span, path: path.to_owned() }
                }
                InterpolationProblemKind::Unset { name } if is_probably_set_elsewhere(name, path) => continue,
                InterpolationProblemKind::Unset { name } => ComposeProblem::Unset {
                    span,
                    name: name.clone(),
                    service: service.map(str::to_owned),
                    has_env_file,
                },
                InterpolationProblemKind::Required { name, .. } => {
                    ComposeProblem::Required { span, name: name.clone() }
                }
            };
            self.add(span, problem);
        }
    }

    /// Adds the syntax errors of a `.env` or another env file.
    pub(super) fn add_dotenv(&mut self, dotenv: &Dotenv) {
        for problem in &dotenv.problems {
            let message = match &problem.kind {
                DotenvProblemKind::BadCharacter(c) => {
                    format!("the character {c:?} is not allowed in a variable name")
                }
                DotenvProblemKind::BlankInKey { key } => {
                    format!("the variable name `{key}` has a space in it")
                }
                DotenvProblemKind::Unterminated { key } => {
                    format!("the quote in the value of `{key}` is never closed")
                }
                DotenvProblemKind::NoName => "a line has no variable name".to_owned(),
                DotenvProblemKind::NotUtf8 => "this is not UTF-8 text".to_owned(),
                DotenvProblemKind::Utf16 => "this is UTF-16 text, but it must be UTF-8".to_owned(),
                // Compose misreads a last line that only has a name and no newline, but that does no harm.
                DotenvProblemKind::NoLineEnd { .. } => continue,
            };
            self.add(problem.span, ComposeProblem::Dotenv { span: problem.span, message });
        }
    }
}

/// Returns `true` if `variable`, which is used at the Compose path `path` and is not set in any file, should not be reported.
fn is_probably_set_elsewhere(variable: &str, path: &str) -> bool {
    // `HOSTNAME` and `UID` are not listed, because bash does not export them.
    const EXPORTED_BY_EVERY_SHELL: [&str; 6] = ["HOME", "LOGNAME", "PATH", "PWD", "SHELL", "USER"];

    // The volumes and networks of other projects are often named with a variable, as in `name: ${STACK}_default`.
    let is_in_volume_or_network = path.starts_with("volumes.") || path.starts_with("networks.");
    EXPORTED_BY_EVERY_SHELL.contains(&variable) || is_in_volume_or_network
}
