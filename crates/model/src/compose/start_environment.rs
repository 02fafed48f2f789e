//! The variables and profiles that a `docker compose up` passes to a project. A command that kraftlint prints must pass the same ones.

use std::ops::Range;
use std::sync::Arc;

use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// The variables and profiles of one `docker compose up`.
#[derive(Debug, Default)]
pub struct StartEnvironment {
    /// The variables that Compose uses for the project. A variable that several branches set is listed once for each branch.
    pub variables: Vec<StartVariable>,
    /// The files and programs from which the shell may get further variables.
    pub sources: Vec<VariableSource>,
    /// The profiles from `--profile` or `COMPOSE_PROFILES`. Their names may be partly unknown.
    pub profiles: Vec<String>,
    /// The services of the project that the command names. If empty, the command starts all services.
    pub services: Vec<String>,
}

/// A variable that a start gives to Compose.
#[derive(Debug)]
pub struct StartVariable {
    pub name: String,
    /// `None` unless the shell sets it to a known text. The values of make and of pipelines are not read.
    pub value: Option<Text>,
    /// Where the variable is set.
    pub place: Span,
    /// False if the start may also run without the variable.
    pub is_certain: bool,
    /// Where the files of the project use the variable.
    pub uses: Arc<[VariableUse]>,
}

/// A place where Compose fills in a variable.
#[derive(Debug)]
pub struct VariableUse {
    /// The line that uses the variable. If that line has no key, the line above is included.
    pub context: Arc<str>,
    /// The range of `$NAME` or `${NAME:-default}` in `context`.
    pub reference: Range<usize>,
}

impl VariableUse {
    /// Returns `context` with the reference replaced by `value`.
    pub fn filled_in(&self, value: &str) -> String {
        let before = self.context.get(..self.reference.start).unwrap_or_default();
        let after = self.context.get(self.reference.end..).unwrap_or_default();
        format!("{before}{value}{after}")
    }
}

/// A command such as `source prod.env`, which may set any variable.
#[derive(Debug)]
pub struct VariableSource {
    /// The file that the command reads, if known.
    pub file: Option<String>,
    /// The command.
    pub place: Span,
    /// False if the start may also run without the command.
    pub is_certain: bool,
}
