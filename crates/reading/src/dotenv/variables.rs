//! Replaces the variable references in the values of a parsed env file.

use std::cell::Cell;

use super::document::{Dotenv, DotenvQuote, RawValue};
use crate::gap::{GapCause, InputGap};
use crate::hash::HashMap;
use crate::interpolate::{
    InterpolationProblem, InterpolationProblemKind, UnsetReplacement, VariableValue, interpolate,
};
use crate::text::{Text, VariableReference};

/// About how many bytes the references in one file may insert. Repeating `A=$A$A` would otherwise grow a value exponentially.
const MAX_INSERTED_BYTES: usize = 1 << 20;
const VALUE_TOO_LONG: &str =
    "this value is too long: kraftlint inserts about 1 MiB for the variables of an env file";

/// The variables of an env file, with the references in their values replaced.
#[derive(Debug, Clone, Default)]
pub struct DotenvVariables {
    /// The names and values, in file order. If a name has several values, the last one takes effect.
    ///
    /// The value is `None` for a name on its own that the environment does not set. Such an entry keeps any earlier value.
    pub variables: Vec<(Text, Option<Text>)>,
    /// The problems with references in the values.
    pub problems: Vec<InterpolationProblem>,
}

impl DotenvVariables {
    /// Returns `true` if Compose rejects one of the values, provided that they were resolved with [`UnsetReplacement::Empty`].
    pub fn is_refused(&self) -> bool {
        self.problems.iter().any(|problem| !matches!(problem.kind, InterpolationProblemKind::Unset { .. }))
    }
}

/// Replaces the variables in the values of `dotenv`, line by line, as Compose does.
///
/// A variable is looked up in `environment`, then in the lines above, and then in `earlier_files`, which are the env files that were
/// read before this one. A name on its own is only looked up in `environment`.
///
/// For `.env`, the environment is the shell's. For `env_file`, it is the project's environment, followed by the service's own.
pub fn resolve<'v>(
    dotenv: &Dotenv,
    environment: &dyn Fn(&str) -> VariableValue<'v>,
    earlier_files: &dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
) -> DotenvVariables {
    let (variables, _gap) = resolve_within_limit(dotenv, environment, earlier_files, unset);
    variables
}

/// Like [`resolve`], but also returns a gap for the first value that exceeds the limit on inserted text.
pub(crate) fn resolve_within_limit<'v>(
    dotenv: &Dotenv,
    environment: &dyn Fn(&str) -> VariableValue<'v>,
    earlier_files: &dyn Fn(&str) -> VariableValue<'v>,
    unset: UnsetReplacement,
) -> (DotenvVariables, Option<InputGap>) {
    let mut resolved = DotenvVariables::default();
    let mut index_of_latest_value: HashMap<&str, usize> = HashMap::default();
    let limit = InsertionLimit::default();
    let mut gap = None;

    for entry in &dotenv.entries {
        let value = match &entry.value {
            None => value_from_environment(&entry.key, environment),
            Some(RawValue { text, quote: DotenvQuote::Single | DotenvQuote::Raw }) => Some(text.clone()),
            Some(RawValue { text, quote: DotenvQuote::Plain | DotenvQuote::Double }) => {
                let value_above =
                    |name: &str| resolved.variables.get(*index_of_latest_value.get(name)?)?.1.as_ref();
                let lookup = |name: &str| match environment(name) {
                    VariableValue::Unset => {
                        value_above(name).map_or_else(|| earlier_files(name), VariableValue::Set)
                    }
                    value => value,
                };
                let interpolated = interpolate(text.slice(), &|name| limit.charge(lookup(name)), unset);

                if limit.is_exceeded() && gap.is_none() {
                    gap = Some(InputGap::new(entry.key.span(), GapCause::OverLimit, VALUE_TOO_LONG));
                }
                resolved.problems.extend(interpolated.problems);
                Some(interpolated.text)
            }
        };

        if value.is_some() {
            index_of_latest_value.insert(entry.key.as_str(), resolved.variables.len());
        }
        resolved.variables.push((entry.key.clone(), value));
    }
    (resolved, gap)
}

/// Returns the value for a line that only has a `name`, or `None` if the environment does not set that variable.
fn value_from_environment<'v>(name: &Text, environment: &dyn Fn(&str) -> VariableValue<'v>) -> Option<Text> {
    match environment(name.as_str()) {
        VariableValue::Unset => None,
        VariableValue::Unknown => Some(Text::hole(name.span())),
        VariableValue::Set(text) => {
            let mut value = Text::empty_at(name.span());
            value.push_variable_value(
                text.slice(),
                VariableReference { span: name.span(), name: name.as_str().into() },
            );
            Some(value)
        }
    }
}

/// Counts the inserted text of one file against [`MAX_INSERTED_BYTES`].
#[derive(Default)]
struct InsertionLimit {
    inserted_bytes: Cell<usize>,
}

impl InsertionLimit {
    /// Counts `value` and returns it, or returns [`VariableValue::Unknown`] in place of a set value once the limit is exceeded.
    fn charge<'v>(&self, value: VariableValue<'v>) -> VariableValue<'v> {
        let VariableValue::Set(text) = value else { return value };
        self.inserted_bytes.set(self.inserted_bytes.get().saturating_add(text.memory_size()));
        if self.is_exceeded() { VariableValue::Unknown } else { value }
    }

    fn is_exceeded(&self) -> bool {
        self.inserted_bytes.get() > MAX_INSERTED_BYTES
    }
}
