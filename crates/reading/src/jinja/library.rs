//! What minijinja computes: operators, filters, tests and methods. They only get values that are completely known.

use std::sync::LazyLock;

use minijinja::machinery::ast::{BinOp, BinOpKind, Const, Expr, Spanned};
use minijinja::machinery::{self, Token};
use minijinja::syntax::SyntaxConfig;
use minijinja::value::{Kwargs, ValueKind};
use minijinja::{Environment, State, Value as Plain};

use super::value::JinjaValue;
use crate::hash::HashMap;
use crate::source::Span;

static ENVIRONMENT: LazyLock<Environment<'static>> = LazyLock::new(Environment::new);

/// It takes about as long to hand one item to minijinja as these steps do.
pub(super) const STEPS_OF_ITEM: usize = 2;

/// Those that give the same result as Jinja's own.
const FILTERS: [&str; 15] = [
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

/// The arguments of a call.
#[derive(Default, Clone)]
pub(super) struct JinjaArguments<'t> {
    pub(super) listed: Vec<JinjaValue>,
    pub(super) named: Vec<(&'t str, JinjaValue)>,
}

impl<'t> JinjaArguments<'t> {
    /// The one at this position, or with this name.
    pub(super) fn get(&self, position: usize, name: &str) -> Option<&JinjaValue> {
        self.listed.get(position).or_else(|| self.named(name))
    }

    pub(super) fn named(&self, name: &str) -> Option<&JinjaValue> {
        self.named.iter().find(|(own, _)| *own == name).map(|(_, value)| value)
    }

    /// Without the first `count` of the listed ones.
    pub(super) fn after(&self, count: usize) -> JinjaArguments<'t> {
        JinjaArguments {
            listed: self.listed.iter().skip(count).cloned().collect(),
            named: self.named.clone(),
        }
    }

    /// The [`JinjaValue::size`] of all of them.
    pub(super) fn size(&self) -> usize {
        self.listed.iter().chain(self.named.iter().map(|(_, value)| value)).map(JinjaValue::size).sum()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.listed.is_empty() && self.named.is_empty()
    }
}

/// `left + right`, `left < right` and so on.
pub(super) fn operator(
    op: BinOpKind,
    left: &JinjaValue,
    right: &JinjaValue,
    place: Span,
) -> Option<JinjaValue> {
    if let (BinOpKind::Rem, JinjaValue::Text(_)) = (op, left) {
        return filter(
            "format",
            left,
            &JinjaArguments { listed: right.listed().to_vec(), named: Vec::new() },
            place,
        );
    }
    let constant = |value| {
        let value = Places::default().plain(value)?;
        Some(Expr::Const(Spanned::new(Const { value }, Default::default())))
    };
    let operation = BinOp { op, left: constant(left)?, right: constant(right)? };
    Places::default().value(&Expr::BinOp(Spanned::new(operation, Default::default())).as_const()?, place)
}

pub(super) fn filter(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    if !FILTERS.contains(&name) {
        return None;
    }
    call(value, arguments, place, |state, all| state.apply_filter(name, all).ok())
}

pub(super) fn test(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<bool> {
    call(value, arguments, place, |state, all| state.perform_test(name, all).ok().map(Plain::from))?.truth()
}

pub(super) fn method(
    name: &str,
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
) -> Option<JinjaValue> {
    call(value, arguments, place, |state, all| {
        let (own, rest) = all.split_first()?;
        minijinja_contrib::pycompat::unknown_method_callback(state, own, name, rest).ok()
    })
}

fn call(
    value: &JinjaValue,
    arguments: &JinjaArguments<'_>,
    place: Span,
    run: impl FnOnce(&mut State<'_, '_>, &[Plain]) -> Option<Plain>,
) -> Option<JinjaValue> {
    let mut places = Places::default();
    let mut all = vec![places.plain(value)?];
    for argument in &arguments.listed {
        all.push(Places::default().plain(argument)?);
    }
    if !arguments.named.is_empty() {
        let named =
            arguments.named.iter().map(|(name, value)| Some((*name, Places::default().plain(value)?)));
        all.push(named.collect::<Option<Kwargs>>()?.into());
    }
    places.value(&run(&mut ENVIRONMENT.empty_state(), &all)?, place)
}

/// The places of the scalars that go into a call, by their text in lower case. One that comes out again gets its place back, unless
/// several have that text.
#[derive(Default)]
struct Places(HashMap<String, Option<Span>>);

impl Places {
    fn plain(&mut self, value: &JinjaValue) -> Option<Plain> {
        let plain = match value {
            JinjaValue::Null => Plain::from(()),
            JinjaValue::Bool(truth, _) => Plain::from(*truth),
            JinjaValue::Integer(number, _) => Plain::from(*number),
            JinjaValue::Float(number, _) => Plain::from(*number),
            JinjaValue::Text(text) => Plain::from(text.known()?),
            JinjaValue::List(_) => {
                value.listed().iter().map(|item| self.plain(item)).collect::<Option<Vec<_>>>()?.into()
            }
            JinjaValue::Map(_) => {
                let entries =
                    value.entries().map(|(key, value)| Some((self.plain(key)?, self.plain(value)?)));
                Plain::from_pairs(entries.collect::<Option<Vec<_>>>()?)
            }
            _ => return None,
        };
        if let Some(place) = value.place() {
            let known = self.0.entry(plain.to_string().to_lowercase()).or_insert(Some(place));
            *known = known.filter(|known| *known == place);
        }
        Some(plain)
    }

    fn value(&self, plain: &Plain, call: Span) -> Option<JinjaValue> {
        let place = || self.0.get(&plain.to_string().to_lowercase()).copied().flatten().unwrap_or(call);
        Some(match plain.kind() {
            ValueKind::None => JinjaValue::Null,
            ValueKind::Bool => JinjaValue::Bool(plain.is_true(), place()),
            ValueKind::Number if plain.is_integer() => JinjaValue::Integer(plain.as_i64()?, place()),
            ValueKind::Number => JinjaValue::Float(f64::try_from(plain.clone()).ok()?, place()),
            ValueKind::String => JinjaValue::string(plain.as_str()?, place()),
            ValueKind::Seq | ValueKind::Iterable => JinjaValue::list(
                plain.try_iter().ok()?.map(|item| self.value(&item, call)).collect::<Option<Vec<_>>>()?,
            ),
            ValueKind::Map => {
                let entry = |key: Plain| {
                    Some((self.value(&key, call)?, self.value(&plain.get_item(&key).ok()?, call)?))
                };
                JinjaValue::map(plain.try_iter().ok()?.map(entry).collect::<Option<Vec<_>>>()?)
            }
            _ => return None,
        })
    }
}

/// A number, a string or a truth value in a template.
pub(super) fn constant(plain: &Plain, place: Span) -> Option<JinjaValue> {
    Places::default().value(plain, place)
}

/// Can minijinja parse it without running out of stack? It has no limit of its own for chains such as `1 + 1 + …` and `elif`.
pub(super) fn is_shallow(source: &str, is_expression: bool, syntax: &SyntaxConfig) -> bool {
    const MAX_TOKENS_OF_TAG: usize = 1000;
    const MAX_BRANCHES: usize = 200;
    const MAX_BRACKETS: usize = 24;
    let (mut tokens, mut branches, mut brackets) = (0, 0, 0_usize);
    source.len() < 2 * MAX_BRACKETS
        || machinery::tokenize(source, is_expression, syntax.clone()).map_while(Result::ok).all(
            |(token, _)| {
                match token {
                    Token::VariableStart | Token::BlockStart => tokens = 0,
                    Token::Ident("elif") => branches += 1,
                    Token::ParenOpen | Token::BracketOpen | Token::BraceOpen => brackets += 1,
                    Token::ParenClose | Token::BracketClose | Token::BraceClose => {
                        brackets = brackets.saturating_sub(1)
                    }
                    _ => {}
                }
                tokens += 1;
                tokens <= MAX_TOKENS_OF_TAG && branches <= MAX_BRANCHES && brackets <= MAX_BRACKETS
            },
        )
}
