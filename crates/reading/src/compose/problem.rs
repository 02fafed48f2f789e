//! What is wrong with a project's files, and what could not be read.

use std::mem::discriminant;

use crate::dotenv::{self, Dotenv};
use crate::gap::InputGap;
use crate::hash::HashSet;
use crate::interpolate::{self, InterpolationProblemKind};
use crate::source::{ReadError, Sources, Span};
use crate::text::Text;

/// What is wrong with a project's files. Rules turn these into findings.
#[derive(Debug, Clone)]
pub enum ComposeProblem {
    /// A file that could not be read or is not text.
    Unreadable {
        /// The place that refers to it; `None` if discovery found it.
        asked: Option<Span>,
        /// Its path as shown.
        path: String,
        /// Why.
        reason: ReadError,
    },
    /// The bytes at `span` are not valid UTF-8.
    NotUtf8 {
        /// The first bad bytes.
        span: Span,
    },
    /// Not YAML, or YAML that Compose refuses.
    Syntax {
        /// The fault.
        span: Span,
        /// What is wrong.
        message: String,
        /// The construct that contains it.
        inside: Option<Span>,
    },
    /// A mapping key twice.
    DuplicateKey {
        /// The first one.
        first: Span,
        /// The second one.
        second: Span,
        /// The key.
        key: String,
    },
    /// `${…}` that Compose rejects.
    Interpolation {
        /// The faulty part.
        span: Span,
        /// The Compose path of the value (`services.kafka.environment.X`).
        path: String,
    },
    /// A variable without value and default. Compose takes it as empty.
    Unset {
        /// Its use.
        span: Span,
        /// Its name.
        name: String,
        /// The service it is used in.
        service: Option<String>,
        /// True when the project has a `.env` (or `--env-file`).
        has_env: bool,
    },
    /// `${X:?message}` without a value: Compose stops unless the process environment has it.
    Required {
        /// Its use.
        span: Span,
        /// Its name.
        name: String,
    },
    /// Anything else that Compose rejects: a value of the wrong form, an unknown field, a reference to
    /// something undeclared.
    Invalid {
        /// The fault.
        span: Span,
        /// What is wrong.
        message: String,
        /// The service it is in.
        service: Option<String>,
    },
    /// A volume, a network or a service that is used but not declared. Compose rejects the project.
    Undeclared {
        /// The place that refers to it.
        span: Span,
        /// What is wrong.
        message: String,
        /// The service that asks.
        service: String,
    },
    /// A fault in `.env` or an env file, by its grammar.
    Dotenv {
        /// The fault.
        span: Span,
        /// What is wrong.
        message: String,
    },
    /// Two services with one `container_name`. compose-go takes it, `docker compose` does not
    /// (`CheckContainerNameUnicity`).
    ContainerNameTwice {
        /// The second one.
        span: Span,
        /// The name.
        name: String,
        /// The service.
        service: String,
    },
    /// One name twice in a list-form environment: the last wins.
    DuplicateVariable {
        /// The entry that is lost.
        first: Span,
        /// The entry that wins.
        second: Span,
        /// The name.
        name: String,
        /// The service.
        service: String,
    },
    /// Quotes that become part of a list-form variable's value.
    QuotedValue {
        /// The value with its quotes.
        value: Text,
        /// The variable's name.
        name: String,
        /// The service.
        service: String,
    },
    /// A reference to a file that is not there.
    MissingReference {
        /// The place that refers to it.
        span: Span,
        /// The path.
        path: String,
        /// The kind of reference: `env_file`, `extends`, `include`.
        what: &'static str,
    },
    /// A path with backslashes. It leads to a file or folder, but only on Windows.
    WindowsPath(WindowsPath),
    /// Something that could not be followed, so the project was not read completely.
    NotSeen(InputGap),
}

/// A path that only leads to its file or folder on Windows.
#[derive(Debug, Clone)]
pub struct WindowsPath {
    /// Its place.
    pub span: Span,
    /// The path with its backslashes.
    pub written: String,
    /// It is the source of a mount. Otherwise Compose itself needs it.
    pub is_mounted: bool,
}

impl ComposeProblem {
    /// Why compose-go refuses the project for it, and where; `None` when it does not.
    pub fn refusal(&self, sources: &Sources) -> Option<(String, Option<Span>)> {
        Some(match self {
            ComposeProblem::Unreadable { asked, path, reason } => {
                let start = sources.find(path).map(|file| Span { file, start: 0, end: 0 });
                (format!("{path} cannot be read: {reason}"), asked.or(start))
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
            ComposeProblem::MissingReference { span, path, what } => {
                (format!("the {what} {path} does not exist"), Some(*span))
            }
            ComposeProblem::WindowsPath(path) => {
                (format!("{} only exists on Windows", path.written), Some(path.span))
            }
            ComposeProblem::Unset { .. }
            | ComposeProblem::ContainerNameTwice { .. }
            | ComposeProblem::DuplicateVariable { .. }
            | ComposeProblem::QuotedValue { .. }
            | ComposeProblem::NotSeen(_) => return None,
        })
    }
}

/// Problems, each place once.
#[derive(Debug, Clone, Default)]
pub(super) struct ComposeProblems {
    pub(super) list: Vec<ComposeProblem>,
    seen: HashSet<(std::mem::Discriminant<ComposeProblem>, Option<Span>)>,
}

impl ComposeProblems {
    /// Adds a problem at `span`, unless that place already has one of the same kind.
    pub(super) fn add(&mut self, span: Span, problem: ComposeProblem) {
        if self.seen.insert((discriminant(&problem), Some(span))) {
            self.list.push(problem);
        }
    }

    pub(super) fn add_gap(&mut self, gap: Option<InputGap>) {
        if let Some(gap) = gap {
            self.add(gap.span, ComposeProblem::NotSeen(gap));
        }
    }

    /// Adds something that Compose rejects.
    pub(super) fn refuse(&mut self, span: Span, service: Option<&str>, message: impl Into<String>) {
        let problem =
            ComposeProblem::Invalid { span, message: message.into(), service: service.map(str::to_owned) };
        self.add(span, problem);
    }

    /// Adds what is wrong with the variables in a value, by its path.
    pub(super) fn add_interpolation(
        &mut self,
        found: &[interpolate::InterpolationProblem],
        path: &str,
        service: Option<&str>,
        has_env: bool,
    ) {
        for interpolate::InterpolationProblem { span, kind } in found {
            let span = *span;
            let problem = match kind {
                InterpolationProblemKind::Invalid => {
                    ComposeProblem::Interpolation { span, path: path.to_owned() }
                }
                // The names of other projects' volumes and networks look like this.
                InterpolationProblemKind::Unset { name }
                    if ALWAYS_SET.contains(&name.as_str())
                        || ["volumes.", "networks."].iter().any(|s| path.starts_with(s)) =>
                {
                    continue;
                }
                InterpolationProblemKind::Unset { name } => ComposeProblem::Unset {
                    span,
                    name: name.clone(),
                    service: service.map(str::to_owned),
                    has_env,
                },
                InterpolationProblemKind::Required { name, .. } => {
                    ComposeProblem::Required { span, name: name.clone() }
                }
            };
            self.add(span, problem);
        }
    }

    /// Adds the faulty lines of a `.env` or an env file.
    pub(super) fn add_dotenv(&mut self, dotenv: &Dotenv) {
        for problem in &dotenv.problems {
            let message = match &problem.kind {
                dotenv::DotenvProblemKind::BadCharacter(c) => {
                    format!("the character {c:?} is not allowed in a variable name")
                }
                dotenv::DotenvProblemKind::BlankInKey { key } => {
                    format!("the variable name `{key}` has a space in it")
                }
                dotenv::DotenvProblemKind::Unterminated { key } => {
                    format!("the quote in the value of `{key}` is never closed")
                }
                dotenv::DotenvProblemKind::NoName => "a line has no variable name".to_owned(),
                dotenv::DotenvProblemKind::NotUtf8 => "this is not UTF-8 text".to_owned(),
                dotenv::DotenvProblemKind::Utf16 => "this is UTF-16 text, but it must be UTF-8".to_owned(),
                // Harmless: a name on its own that Compose misreads because there is no newline after it.
                dotenv::DotenvProblemKind::NoLineEnd { .. } => continue,
            };
            self.add(problem.span, ComposeProblem::Dotenv { span: problem.span, message });
        }
    }
}

/// Variables that every shell passes to Compose. `HOSTNAME` and `UID` are missing because bash does not export
/// them.
const ALWAYS_SET: [&str; 6] = ["HOME", "LOGNAME", "PATH", "PWD", "SHELL", "USER"];
