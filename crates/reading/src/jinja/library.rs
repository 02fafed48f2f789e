//! Delegates operators, filters, tests and methods to minijinja, and converts values in both directions.
//!
//! minijinja has no holes, so each function returns `None` if an input is not completely known, as well as if minijinja fails.

use std::sync::LazyLock;

use minijinja::machinery::ast::{BinOp, BinOpKind, Const, Expr, Spanned};
use minijinja::value::{Kwargs, ValueKind};
use minijinja::{Environment, State, Value as LibraryValue};

use super::arguments::JinjaArguments;
use super::value::JinjaValue;
use crate::hash::HashMap;
use crate::source::Span;

static ENVIRONMENT: LazyLock<Environment<'static>> = LazyLock::new(Environment::new);

/// The filters for which minijinja gives the same result as Jinja2.
const COMPATIBLE_FILTERS: [&str; 15] = [
    "abs",
    "capitalize",
    "float",
    "format",
    "length",
    "lower",
    "max",
    "min",
    "replace",
    "reverse",
    "sort",
    "sum",
    "title",
    "unique",
    "upper",
];

/// Applies a binary operator, such as `+` or `<`, to two known values.
pub(super) fn apply_operator(
    op: BinOpKind,
    left: &JinjaValue,
    right: &JinjaValue,
    place: Span,
) -> Option<JinjaValue> {
    // In Python, `'%s:%d' % (host, port)` formats a string.
    if let (BinOpKind::Rem, JinjaValue::Text(_)) = (op, left) {
        return apply_filter(
            "format",
            left,
            &JinjaArguments::from_positional(right.as_list().to_vec()),
            place,
        );
    }

    // minijinja computes the result by folding an expression with two constants.
    let operation = BinOp { op, left: constant_node(left)?, right: constant_node(right)? };
    let result = Expr::BinOp(Spanned::new(operation, Default::default())).as_const()?;
    convert_constant(&result, place)
}

fn constant_node(value: &JinjaValue) -> Option<Expr<'static>> {
    let value = Converter::default().export(value)?;
    Some(Expr::Const(Spanned::new(Const { value }, Default::default())))
}

/// Returns `value | name(arguments)`, if `name` is one of the [`COMPATIBLE_FILTERS`].
pub(super) fn apply_filter(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    if !COMPATIBLE_FILTERS.contains(&name) {
        return None;
    }
    call(value, arguments, place, |state, inputs| state.apply_filter(name, inputs).ok())
}

/// Returns the result of `value is name(arguments)`.
pub(super) fn apply_test(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<bool> {
    let result = call(value, arguments, place, |state, inputs| {
        state.perform_test(name, inputs).ok().map(LibraryValue::from)
    })?;
    result.truthiness()
}

/// Returns `value.name(arguments)` for a Python method, such as `split`.
pub(super) fn call_method(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    call(value, arguments, place, |state, inputs| {
        let (receiver, arguments) = inputs.split_first()?;
        minijinja_contrib::pycompat::unknown_method_callback(state, receiver, name, arguments).ok()
    })
}

/// Converts one of minijinja's values, such as a literal in a template, and gives all scalars in it `place`.
pub(super) fn convert_constant(constant: &LibraryValue, place: Span) -> Option<JinjaValue> {
    Converter::default().import(constant, place)
}

/// Calls `function` with `value` followed by `arguments`, and converts its result back.
fn call(
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
    function: impl FnOnce(&mut State<'_, '_>, &[LibraryValue]) -> Option<LibraryValue>,
) -> Option<JinjaValue> {
    let mut converter = Converter::default();
    let mut inputs = vec![converter.export(value)?];

    // Only the scalars in `value` get their places back, so each argument has a converter of its own.
    let export_argument = |argument| Converter::default().export(argument);
    for argument in &arguments.positional {
        inputs.push(export_argument(argument)?);
    }
    if !arguments.keywords.is_empty() {
        let keywords =
            arguments.keywords.iter().map(|(name, argument)| Some((*name, export_argument(argument)?)));
        inputs.push(keywords.collect::<Option<Kwargs>>()?.into());
    }

    let result = function(&mut ENVIRONMENT.empty_state(), &inputs)?;
    converter.import(&result, place)
}

/// Converts values to minijinja and back, and restores the places that minijinja's values cannot hold.
///
/// A scalar in the result gets the place of the exported scalar with the same text, so that `sort` or `upper` keeps the places.
#[derive(Default)]
struct Converter {
    /// The place of each exported scalar, by its text in lower case. It is `None` if that text has several places.
    places_by_text: HashMap<String, Option<Span>>,
}

impl Converter {
    /// Converts `value` for minijinja, and remembers the places of its scalars.
    fn export(&mut self, value: &JinjaValue) -> Option<LibraryValue> {
        let exported = match value {
            JinjaValue::Null => LibraryValue::from(()),
            JinjaValue::Bool(truth, _) => LibraryValue::from(*truth),
            JinjaValue::Integer(number, _) => LibraryValue::from(*number),
            JinjaValue::Float(number, _) => LibraryValue::from(*number),
            JinjaValue::Text(text) => LibraryValue::from(text.known()?),
            JinjaValue::List(_) => {
                let mut items = Vec::new();
                for item in value.as_list() {
                    items.push(self.export(item)?);
                }
                LibraryValue::from(items)
            }
            JinjaValue::Map(_) => {
                let mut entries = Vec::new();
                for (key, item) in value.entries() {
                    entries.push((self.export(key)?, self.export(item)?));
                }
                LibraryValue::from_pairs(entries)
            }
            _ => return None,
        };

        if let Some(place) = value.place() {
            let remembered = self.places_by_text.entry(lowercase_text(&exported)).or_insert(Some(place));
            if *remembered != Some(place) {
                *remembered = None;
            }
        }
        Some(exported)
    }

    /// Converts a result of minijinja. Scalars without a remembered place get `call_place`.
    fn import(&self, value: &LibraryValue, call_place: Span) -> Option<JinjaValue> {
        let place =
            || self.places_by_text.get(&lowercase_text(value)).copied().flatten().unwrap_or(call_place);
        Some(match value.kind() {
            ValueKind::None => JinjaValue::Null,
            ValueKind::Bool => JinjaValue::Bool(value.is_true(), place()),
            ValueKind::Number if value.is_integer() => JinjaValue::Integer(value.as_i64()?, place()),
            ValueKind::Number => JinjaValue::Float(f64::try_from(value.clone()).ok()?, place()),
            ValueKind::String => JinjaValue::string(value.as_str()?, place()),
            ValueKind::Seq | ValueKind::Iterable => {
                let mut items = Vec::new();
                for item in value.try_iter().ok()? {
                    items.push(self.import(&item, call_place)?);
                }
                JinjaValue::list(items)
            }
            ValueKind::Map => {
                let mut entries = Vec::new();
                for key in value.try_iter().ok()? {
                    let item = value.get_item(&key).ok()?;
                    entries.push((self.import(&key, call_place)?, self.import(&item, call_place)?));
                }
                JinjaValue::map(entries)
            }
            _ => return None,
        })
    }
}

fn lowercase_text(scalar: &LibraryValue) -> String {
    scalar.to_string().to_lowercase()
}
