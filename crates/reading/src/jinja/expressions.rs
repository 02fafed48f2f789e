//! The value of an expression. Whatever only moves values keeps their holes and places; whatever looks at a hole is unknown.

use minijinja::machinery;
use minijinja::machinery::ast::{
    BinOp, BinOpKind, Call, CallArg, CompareOpKind, Const, Expr, IfExpr, Slice, Spanned, UnaryOpKind,
};

use super::evaluator::{EvaluationPass, MAX_DEPTH};
use super::library::{self, JinjaArguments};
use super::stand_in;
use super::traced::{ANY_LINES, TracedText};
use super::value::JinjaValue;
use super::{failures, growth};
use crate::source::Span;

/// The methods that change their list or dictionary.
const CHANGING: [&str; 11] = [
    "append",
    "extend",
    "update",
    "insert",
    "pop",
    "popitem",
    "remove",
    "clear",
    "setdefault",
    "sort",
    "reverse",
];

impl<'t> EvaluationPass<'_, '_, 't> {
    pub(super) fn expression(&mut self, expression: &Expr<'t>) -> JinjaValue {
        if !self.evaluator.enter(1) {
            return JinjaValue::Unknown;
        }
        let (place, before) = (self.extent(expression), self.evaluator.failures.missing.len());
        let value = self.compute(expression, place).unwrap_or(JinjaValue::Unknown);
        self.evaluator.leave();

        let missing = &mut self.evaluator.failures.missing;
        if missing.len() > before && (self.is_uncertain || !failures::passes_on(expression, &value)) {
            missing.truncate(before);
        }
        for new in missing.iter_mut().skip(before) {
            new.place.get_or_insert(place);
        }
        self.evaluator.admit(value)
    }

    /// The same for a value that is only put aside, and may be tested before it is used.
    pub(super) fn put_aside(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let before = self.evaluator.failures.missing.len();
        let value = self.expression(expression);
        if value.has_undefined() {
            self.evaluator.failures.missing.truncate(before);
        }
        value
    }

    pub(super) fn extent(&self, expression: &Expr<'t>) -> Span {
        self.place(self.bounds(expression))
    }

    /// Where a whole expression is in the source. A node such as a filter only starts at its own name.
    pub(super) fn bounds(&self, expression: &Expr<'t>) -> machinery::Span {
        let first = std::iter::successors(Some(expression), |outer| match outer {
            Expr::Filter(filter) => filter.expr.as_ref(),
            Expr::Test(test) => Some(&test.expr),
            Expr::GetAttr(get) => Some(&get.expr),
            Expr::GetItem(get) => Some(&get.expr),
            Expr::Slice(slice) => Some(&slice.expr),
            Expr::Call(call) => Some(&call.expr),
            Expr::BinOp(binary) => Some(&binary.left),
            Expr::IfExpr(choice) => Some(&choice.true_expr),
            _ => None,
        });
        let start_offset = first.take(MAX_DEPTH).last().unwrap_or(expression).span().start_offset;
        machinery::Span { start_offset, ..expression.span() }
    }

    fn compute(&mut self, expression: &Expr<'t>, place: Span) -> Option<JinjaValue> {
        match expression {
            Expr::Var(name) => self.variable(name.id),
            Expr::Const(constant) => self.constant(constant, place),
            Expr::List(list) => Some(self.list(&list.items)),
            Expr::Tuple(tuple) => Some(self.list(&tuple.items)),
            Expr::Map(map) => {
                let entries = map.keys.iter().zip(&map.values);
                Some(JinjaValue::map(
                    entries.map(|(key, value)| (self.expression(key), self.expression(value))),
                ))
            }
            Expr::GetAttr(get) => {
                let outer = self.expression(&get.expr);
                Some(self.attribute(&outer, get.name))
            }
            Expr::GetItem(get) => {
                let (outer, key) = (self.expression(&get.expr), self.expression(&get.subscript_expr));
                Some(self.item(&outer, &key))
            }
            Expr::Slice(slice) => self.slice(slice, place),
            Expr::UnaryOp(unary) => match (&unary.op, self.expression(&unary.expr)) {
                (UnaryOpKind::Not, value) => Some(JinjaValue::Bool(!value.truth()?, place)),
                (UnaryOpKind::Neg, value) => {
                    library::operator(BinOpKind::Sub, &JinjaValue::Integer(0, place), &value, place)
                }
            },
            Expr::BinOp(binary) => self.binary(binary, place),
            Expr::Compare(chain) => {
                let mut left = self.expression(&chain.expr);
                for link in &chain.ops {
                    let right = self.expression(&link.expr);
                    let (op, wanted) = comparison(&link.op);
                    if self.operator(op, &left, &right, place)?.truth()? != wanted {
                        return Some(JinjaValue::Bool(false, place));
                    }
                    left = right;
                }
                Some(JinjaValue::Bool(true, place))
            }
            Expr::IfExpr(choice) => Some(self.choice(choice, place)),
            Expr::Filter(filter) => {
                let (value, arguments) =
                    (self.expression(filter.expr.as_ref()?), self.arguments(&filter.args)?);
                let result = self
                    .filter(filter.name, &value, &arguments, place)
                    .or_else(|| self.stand_in(filter.name, &value, &arguments, place));
                if result.is_none() && value.is_defined() == Some(true) && !value.is_all_hole() {
                    self.evaluator.unknown_filter.get_or_insert_with(|| (place, filter.name.to_owned()));
                }
                result
            }
            Expr::Test(test) => {
                let (value, arguments) = (self.expression(&test.expr), self.arguments(&test.args)?);
                Some(JinjaValue::of_truth(self.test(test.name, &value, &arguments, place), place))
            }
            Expr::Call(call) => self.call(call, place),
        }
    }

    fn stand_in(
        &self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        stand_in::filter(name, value, arguments, self.evaluator.scope.draw()?, place)
    }

    /// A variable that is printed must come from somewhere, such as the command line.
    pub(super) fn printed(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let value = self.expression(expression);
        let (JinjaValue::Undefined, Expr::Var(name)) = (&value, expression) else { return value };
        self.evaluator
            .scope
            .given(self.host, name.id)
            .map_or(value, |given| given.at(self.extent(expression)))
    }

    fn variable(&mut self, name: &str) -> Option<JinjaValue> {
        let local =
            self.locals.iter().rev().find_map(|level| level.get(name)).map(|local| local.value.clone());
        (!self.is_lost).then(|| local.unwrap_or_else(|| self.evaluator.variable_of(self.host, name)))
    }

    fn constant(&self, constant: &Spanned<Const>, place: Span) -> Option<JinjaValue> {
        let written = self.written(constant.span());
        let inside = written.range(1..written.as_str().len().saturating_sub(1));
        match constant.value.as_str() {
            Some(_) if self.has_raw_strings && inside.as_str().contains('\\') => {
                Some(JinjaValue::string(inside.as_str(), inside.span()))
            }
            Some(string) if !string.is_empty() => Some(JinjaValue::string(string, inside.span())),
            _ => library::constant(&constant.value, place),
        }
    }

    fn list(&mut self, items: &[Expr<'t>]) -> JinjaValue {
        JinjaValue::list(items.iter().map(|item| self.expression(item)))
    }

    fn arguments(&mut self, all: &[CallArg<'t>]) -> Option<JinjaArguments<'t>> {
        let mut found = JinjaArguments::default();
        for argument in all {
            match argument {
                CallArg::Pos(value) => found.listed.push(self.expression(value)),
                CallArg::Kwarg(name, value) => found.named.push((name, self.expression(value))),
                CallArg::PosSplat(_) | CallArg::KwargSplat(_) => return None,
            }
        }
        Some(found)
    }

    /// `outer.name`
    pub(super) fn attribute(&mut self, outer: &JinjaValue, name: &str) -> JinjaValue {
        match outer {
            JinjaValue::Map(_) => outer.get(name).cloned().unwrap_or(JinjaValue::Undefined),
            JinjaValue::Host(host) => self.evaluator.variable_of(Some(*host), name),
            JinjaValue::Undefined | JinjaValue::Omitted | JinjaValue::Null => JinjaValue::Undefined,
            _ => JinjaValue::Unknown,
        }
    }

    /// `outer[key]`
    pub(super) fn item(&mut self, outer: &JinjaValue, key: &JinjaValue) -> JinjaValue {
        if !self.evaluator.spend((outer.source().len() + key.source().len()) / 64) {
            return JinjaValue::Unknown;
        }
        match (outer, key) {
            (JinjaValue::List(_), JinjaValue::Integer(index, _)) => {
                let items = outer.listed();
                from_start(*index, items.len())
                    .and_then(|at| items.get(at))
                    .cloned()
                    .unwrap_or(JinjaValue::Undefined)
            }
            (JinjaValue::Text(text), JinjaValue::Integer(index, _)) => {
                let sign =
                    text.known().and_then(|text| text.chars().nth(from_start(*index, text.chars().count())?));
                sign.map_or(JinjaValue::Unknown, |sign| JinjaValue::string(sign, text.place()))
            }
            _ => key.key().map_or(JinjaValue::Unknown, |name| self.attribute(outer, &name)),
        }
    }

    /// `whole[start:stop]`
    fn slice(&mut self, slice: &Slice<'t>, place: Span) -> Option<JinjaValue> {
        let whole = self.expression(&slice.expr);
        if let Some(part) = stand_in::reshaped(&whole) {
            return Some(part);
        }
        let length =
            whole.items().map(|items| items.len()).or(whole.as_str().map(|text| text.chars().count()))?;
        let mut end = |end: &Option<Expr<'t>>, usual: usize| match end {
            Some(end) => {
                Some(from_start(self.expression(end).as_integer()?, length).unwrap_or(0).min(length))
            }
            None => Some(usual),
        };
        let (start, stop) = (end(&slice.start, 0)?, end(&slice.stop, length)?);
        (slice.step.is_none() && self.evaluator.spend(whole.size())).then(|| match whole.as_str() {
            Some(text) => JinjaValue::string(String::from_iter(text.chars().take(stop).skip(start)), place),
            None => JinjaValue::list(whole.listed().iter().take(stop).skip(start).cloned()),
        })
    }

    /// Evaluates an expression of which it is unknown whether it is reached.
    fn if_reached(&mut self, expression: &Expr<'t>) -> JinjaValue {
        let was_uncertain = std::mem::replace(&mut self.is_uncertain, true);
        let value = self.expression(expression);
        self.is_uncertain = was_uncertain;
        value
    }

    fn choice(&mut self, choice: &IfExpr<'t>, place: Span) -> JinjaValue {
        match (self.expression(&choice.test_expr).truth(), &choice.false_expr) {
            (Some(true), _) => self.expression(&choice.true_expr),
            (Some(false), Some(other)) => self.expression(other),
            (Some(false), None) => JinjaValue::Omitted,
            (None, other) => {
                let both = Vec::from_iter(
                    [&choice.true_expr].into_iter().chain(other).map(|one| self.if_reached(one)),
                );
                match both.iter().any(|one| one.source().contains([',', '\n'])) {
                    true => JinjaValue::string(ANY_LINES, place),
                    false => JinjaValue::Unknown,
                }
            }
        }
    }

    fn binary(&mut self, binary: &BinOp<'t>, place: Span) -> Option<JinjaValue> {
        let left = self.expression(&binary.left);
        let deciding = match binary.op {
            BinOpKind::ScAnd => false,
            BinOpKind::ScOr => true,
            // An unknown part gets its own place.
            BinOpKind::Concat => {
                let both = [(left, &binary.left), (self.expression(&binary.right), &binary.right)];
                let [left, right] = both.map(|(value, written)| match value {
                    JinjaValue::Unknown => TracedText::hole(self.extent(written)).into(),
                    known => known,
                });
                return self.operator(binary.op, &left, &right, place);
            }
            op => {
                let right = self.expression(&binary.right);
                return self.operator(op, &left, &right, place);
            }
        };
        match left.truth() {
            Some(truth) if truth == deciding => Some(left),
            Some(_) => Some(self.expression(&binary.right)),
            // `unknown and false` is false, as long as the left side is a truth value.
            None => Some(self.if_reached(&binary.right)).filter(|right| {
                matches!(right, JinjaValue::Bool(truth, _) if *truth == deciding)
                    && is_condition(&binary.left)
            }),
        }
    }

    pub(super) fn operator(
        &mut self,
        op: BinOpKind,
        left: &JinjaValue,
        right: &JinjaValue,
        place: Span,
    ) -> Option<JinjaValue> {
        if let (BinOpKind::In, JinjaValue::Map(_)) = (op, right) {
            return Some(JinjaValue::Bool(right.get(&left.key()?).is_some(), place));
        }
        if !self.evaluator.spend((left.size() + right.size()) / 4) {
            return None;
        }

        match (op, left, right) {
            (BinOpKind::Concat | BinOpKind::Add, JinjaValue::Undefined, _)
            | (BinOpKind::Concat | BinOpKind::Add, _, JinjaValue::Undefined) => Some(JinjaValue::Undefined),
            (BinOpKind::Concat, ..)
            | (BinOpKind::Add, JinjaValue::Text(_), JinjaValue::Text(_) | JinjaValue::Unknown)
            | (BinOpKind::Add, JinjaValue::Unknown, JinjaValue::Text(_)) => {
                let mut both = TracedText::new("", place);
                [left, right].into_iter().for_each(|one| both.push(&one.text(place), None));
                Some(both.into())
            }
            (BinOpKind::Add, JinjaValue::List(_), JinjaValue::List(_)) => {
                Some(JinjaValue::list(left.listed().iter().chain(right.listed()).cloned()))
            }
            (BinOpKind::In, _, JinjaValue::List(_)) => {
                Some(JinjaValue::Bool(self.find(right, left, place)?.is_some(), place))
            }
            (BinOpKind::In, _, JinjaValue::Host(_)) => {
                Some(JinjaValue::Bool(self.item(right, left).is_defined()?, place))
            }
            _ => {
                let size = left.size() + right.size();
                if !self.may_call_library(size, growth::of_operator(op, left, right)) {
                    return None;
                }
                library::operator(op, left, right, place)
                    .or_else(|| stand_in::comparison(op, left, right, place))
            }
        }
    }

    /// Pays for handing values of this `size` to minijinja, unless the result may be too large.
    pub(super) fn may_call_library(&mut self, size: usize, largest_result: usize) -> bool {
        self.evaluator.fits(largest_result) && self.evaluator.spend(size * library::STEPS_OF_ITEM)
    }

    /// The position of `wanted` in a list, or that it has none; `None` if that is unknown.
    fn find(&mut self, list: &JinjaValue, wanted: &JinjaValue, place: Span) -> Option<Option<usize>> {
        let name = wanted.as_str();
        for (at, item) in list.listed().iter().enumerate() {
            let is_it = match item.as_str().zip(name) {
                Some((own, name)) => own == name,
                None => self.operator(BinOpKind::Eq, item, wanted, place)?.truth()?,
            };
            if is_it {
                return Some(Some(at));
            }
        }
        Some(None)
    }

    pub(super) fn call(&mut self, call: &Call<'t>, place: Span) -> Option<JinjaValue> {
        let arguments = self.arguments(&call.args);
        match &call.expr {
            Expr::GetAttr(method) if CHANGING.contains(&method.name) => {
                let old = self.expression(&method.expr);
                self.evaluator.spend(old.size() / 16 + old.entries().count());
                self.evaluator.make(arguments.as_ref().map_or(0, JinjaArguments::size));
                let new = arguments.and_then(|arguments| changed(method.name, &old, &arguments));
                let result = new.is_some().then_some(JinjaValue::Null);
                self.change(&method.expr, new.unwrap_or(JinjaValue::Unknown));
                result
            }
            Expr::GetAttr(method) => {
                let (value, arguments) = (self.expression(&method.expr), arguments?);
                self.method(method.name, &value, &arguments, place)
                    .or_else(|| self.stand_in(method.name, &value, &arguments, place))
            }
            Expr::Var(name) => self.function(name.id, &arguments?, place),
            _ => None,
        }
    }

    fn function(&mut self, name: &str, arguments: &JinjaArguments<'t>, place: Span) -> Option<JinjaValue> {
        match (name, arguments.listed.as_slice()) {
            ("namespace" | "dict", []) => Some(JinjaValue::map(
                arguments.named.iter().map(|(name, value)| (JinjaValue::string(*name, place), value.clone())),
            )),
            ("range", [start @ .., stop]) if start.len() < 2 => {
                let numbers = start.first().map_or(Some(0), JinjaValue::as_integer)?..stop.as_integer()?;
                let count = numbers.size_hint().0;
                self.evaluator
                    .fits(count)
                    .then(|| JinjaValue::list(numbers.map(|number| JinjaValue::Integer(number, place))))
            }
            ("lookup", _) => stand_in::lookup(arguments, self.evaluator.scope.draw()?, place),
            // A macro may print anything.
            _ if !matches!(name, "query" | "q" | "now" | "range" | "dict") => {
                Some(JinjaValue::string(ANY_LINES, place))
            }
            _ => None,
        }
    }

    fn method(
        &mut self,
        name: &str,
        value: &JinjaValue,
        arguments: &JinjaArguments<'t>,
        place: Span,
    ) -> Option<JinjaValue> {
        if let ("get", JinjaValue::Map(_) | JinjaValue::Host(_), [key, other @ ..]) =
            (name, value, arguments.listed.as_slice())
        {
            let found = self.item(value, key);
            return Some(if found.is_defined()? {
                found
            } else {
                other.first().cloned().unwrap_or(JinjaValue::Null)
            });
        }
        if !self.evaluator.spend(value.size() / 4) {
            return None;
        }

        match (name, value, arguments.listed.as_slice()) {
            ("keys", JinjaValue::Map(_), []) => {
                Some(JinjaValue::list(value.entries().map(|(key, _)| key.clone())))
            }
            ("values", JinjaValue::Map(_), []) => {
                Some(JinjaValue::list(value.entries().map(|(_, value)| value.clone())))
            }
            ("items", JinjaValue::Map(_), []) => Some(JinjaValue::list(
                value.entries().map(|(key, value)| JinjaValue::list([key.clone(), value.clone()])),
            )),
            ("index", JinjaValue::List(_), [wanted]) => {
                Some(JinjaValue::count(self.find(value, wanted, place)??, place))
            }
            ("join", JinjaValue::Text(_), [items]) => self.filter(
                "join",
                items,
                &JinjaArguments { listed: vec![value.clone()], named: Vec::new() },
                place,
            ),
            _ => {
                let size = value.size() + arguments.size();
                if !self.may_call_library(size, growth::of_call(name, value, arguments)) {
                    return None;
                }
                library::method(name, value, arguments, place)
            }
        }
    }

    /// Gives `target` a new value. It is a variable, or a part of one.
    pub(super) fn change(&mut self, target: &Expr<'t>, new: JinjaValue) {
        let new = if self.is_uncertain { JinjaValue::Unknown } else { new };
        let (outer, key) = match target {
            Expr::Var(name) => {
                match self.locals.iter_mut().rev().find_map(|level| level.get_mut(name.id)) {
                    Some(local) if local.is_own => local.value = new,
                    _ => self.is_lost = true,
                }
                return;
            }
            Expr::GetAttr(get) => (&get.expr, JinjaValue::string(get.name, self.place(get.span()))),
            Expr::GetItem(get) => (&get.expr, self.expression(&get.subscript_expr)),
            _ => return self.is_lost = true,
        };
        let whole = self.expression(outer);
        if !self.evaluator.enter(whole.size() / 16 + whole.entries().count()) {
            return self.is_lost = true;
        }
        // The other parts stay as they are.
        let was_uncertain = std::mem::take(&mut self.is_uncertain);
        self.change(outer, whole.combine(&JinjaValue::map([(key, new)]), false));
        self.is_uncertain = was_uncertain;
        self.evaluator.leave();
    }
}

/// What a method makes of its list or dictionary.
fn changed(method: &str, old: &JinjaValue, arguments: &JinjaArguments<'_>) -> Option<JinjaValue> {
    match (method, old, arguments.listed.as_slice()) {
        ("append", JinjaValue::List(_), [item]) => {
            Some(JinjaValue::list(old.listed().iter().chain([item]).cloned()))
        }
        ("extend", JinjaValue::List(_), [more]) => {
            Some(JinjaValue::list(old.listed().iter().chain(&*more.items()?).cloned()))
        }
        ("update", JinjaValue::Map(_), [more]) if arguments.named.is_empty() => {
            Some(old.combine(more, false))
        }
        _ => None,
    }
}

/// A negative index counts from the end.
fn from_start(index: i64, length: usize) -> Option<usize> {
    let distance = usize::try_from(index.unsigned_abs()).ok()?;
    if index < 0 { length.checked_sub(distance) } else { Some(distance) }
}

/// The operator, and the result with which the comparison holds.
fn comparison(op: &CompareOpKind) -> (BinOpKind, bool) {
    match op {
        CompareOpKind::Eq => (BinOpKind::Eq, true),
        CompareOpKind::Ne => (BinOpKind::Eq, false),
        CompareOpKind::Lt => (BinOpKind::Lt, true),
        CompareOpKind::Lte => (BinOpKind::Lte, true),
        CompareOpKind::Gt => (BinOpKind::Gt, true),
        CompareOpKind::Gte => (BinOpKind::Gte, true),
        CompareOpKind::In => (BinOpKind::In, true),
        CompareOpKind::NotIn => (BinOpKind::In, false),
    }
}

/// Is its value `true` or `false`, whatever the variables are?
fn is_condition(expression: &Expr<'_>) -> bool {
    use BinOpKind::{Eq, Gt, Gte, In, Lt, Lte, Ne};
    match expression {
        Expr::Test(_) | Expr::Compare(_) => true,
        Expr::UnaryOp(unary) => matches!(unary.op, UnaryOpKind::Not),
        Expr::BinOp(binary) => matches!(binary.op, Eq | Ne | Lt | Lte | Gt | Gte | In),
        Expr::Filter(filter) => filter.name == "bool",
        _ => false,
    }
}
