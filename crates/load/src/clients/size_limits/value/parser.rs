//! Evaluates the integer expression at the start of a text, in any language: `2 * 1024 ** 2`, `"${SIZE:-2MiB}"` or `String.valueOf(9)`.

use std::ops::Range;

use crate::clients::size_limits::constants::Constants;
use crate::shared::programs::limit_names::is_name_character;
use kraftlint_reading::words::{contains_any, starts_with_any};

/// The most bytes that are read for one value. This also bounds the recursion for nested brackets.
const MAX_VALUE_LENGTH: usize = 240;

/// The most levels of constants that are followed, as in `LARGEST = 8 * MB`.
const MAX_CONSTANT_DEPTH: usize = 3;

/// The characters that may surround a string, including the backslash of an escaped quote.
pub(super) const QUOTES: [char; 4] = ['"', '\'', '`', '\\'];

/// Functions that only change the type of a number.
const CONVERSIONS: [&str; 12] = [
    "int", "int32", "int64", "str", "String", "Number", "Integer", "valueOf", "toString", "parseInt", "Itoa",
    "Some",
];

/// The result of an expression.
pub(crate) struct LimitNumber {
    pub(crate) amount: i64,
    /// The range in the file from the first literal to the last.
    pub(crate) range: Range<usize>,
    /// The variable for which the number is only the default.
    pub(crate) variable: Option<String>,
}

/// A part of a file that is at most [`MAX_VALUE_LENGTH`] bytes long.
pub(super) struct CodeWindow<'t> {
    pub(super) text: &'t str,
    /// The offset in the file at which `text` ends.
    pub(super) end: usize,
}

impl<'t> CodeWindow<'t> {
    pub(super) fn new(code: &'t str, start: usize) -> CodeWindow<'t> {
        let limit = code.len().min(start + MAX_VALUE_LENGTH);
        let end = (0..=limit).rfind(|offset| code.is_char_boundary(*offset)).unwrap_or_default();
        CodeWindow { text: code.get(start..end).unwrap_or_default(), end }
    }
}

/// The file in which constants are looked up.
#[derive(Clone, Copy)]
struct ConstantScope<'t> {
    code: &'t str,
    constants: &'t Constants<'t>,
    remaining_depth: usize,
}

/// A recursive descent parser that evaluates as it goes. Each rule returns `None` for unsupported syntax and on overflow.
pub(super) struct NumberParser<'t> {
    /// The text that has not been consumed yet.
    rest: &'t str,
    /// The offset in the file at which `rest` ends.
    end: usize,
    /// The range in the file from the first literal to the last one so far.
    literals: Option<Range<usize>>,
    /// The variable whose default was last used in place of its value.
    variable: Option<&'t str>,
    scope: Option<ConstantScope<'t>>,
    /// The first constant in the expression. It supplies the range if the expression has no literal.
    first_constant: Option<LimitNumber>,
}

impl<'t> NumberParser<'t> {
    /// Creates a parser for `text`, which ends at the offset `end` in its file.
    pub(super) fn new(text: &'t str, end: usize) -> NumberParser<'t> {
        NumberParser { rest: text, end, literals: None, variable: None, scope: None, first_constant: None }
    }

    /// Lets the expression use the `constants` of the file that contains `code`.
    pub(super) fn with_constants(self, code: &'t str, constants: &'t Constants<'t>) -> NumberParser<'t> {
        let scope = ConstantScope { code, constants, remaining_depth: MAX_CONSTANT_DEPTH };
        NumberParser { scope: Some(scope), ..self }
    }

    /// Evaluates the expression, or returns `None` if any part of it is not understood.
    pub(super) fn parse(mut self) -> Option<LimitNumber> {
        let amount = self.shift()?;
        if self.has_unparsed_continuation() {
            return None;
        }

        let variable = self.variable.map(str::to_owned);
        let Some(constant) = self.first_constant else {
            return Some(LimitNumber { amount, range: self.literals?, variable });
        };
        // In `SIZE * 1024`, where `SIZE` comes from a variable, that variable's value is not the limit.
        if constant.variable.is_some() && constant.amount != amount {
            return None;
        }
        Some(LimitNumber {
            amount,
            range: self.literals.unwrap_or(constant.range),
            variable: variable.or(constant.variable),
        })
    }

    /// Returns `true` if the expression goes on with unsupported syntax, as in `8 / 2`, `1.5` or `9 if big else 1`.
    fn has_unparsed_continuation(&self) -> bool {
        // `/>` only closes an XML element.
        starts_with_any(self.rest.trim_start(), &["* ", "+ ", "/ ", "// ", "? "])
            || starts_with_any(self.rest, &[" - ", " if ", "-", "$", "{", "."])
            || (self.rest.starts_with('/') && !self.rest.starts_with("/>"))
    }

    /// Consumes `token` and the spaces before it, and returns `true`, if the token comes next.
    fn eat(&mut self, token: &str) -> bool {
        let Some(rest) = self.rest.trim_start_matches(' ').strip_prefix(token) else { return false };
        self.rest = rest;
        true
    }

    /// Consumes and returns the leading characters that match `predicate`.
    fn eat_while(&mut self, predicate: fn(char) -> bool) -> &'t str {
        let (eaten, rest) = self.rest.split_at(self.rest.find(|c| !predicate(c)).unwrap_or(self.rest.len()));
        self.rest = rest;
        eaten
    }

    /// Returns the offset in the file of the next character.
    fn offset(&self) -> usize {
        self.end - self.rest.len()
    }

    /// Parses `sum`, `sum << atom` or Kotlin's `sum shl atom`.
    fn shift(&mut self) -> Option<i64> {
        let left = self.sum()?;
        // The shell's `<<EOF` and `<<<` are not shifts.
        let right = self.rest.trim_start_matches(' ').strip_prefix("<<").unwrap_or_default();
        if starts_with_any(right.trim_start(), &["<", "EOF", "'"]) {
            return Some(left);
        }
        if !self.eat("<<") && !self.eat("shl ") {
            return Some(left);
        }

        let factor = 2_i64.checked_pow(self.atom()?.try_into().ok()?)?;
        // Languages disagree on the precedence in `1 << 20 + 1`.
        if self.eat("+") || self.eat("*") {
            return None;
        }
        left.checked_mul(factor)
    }

    /// Parses products that are joined by `+` and `-`.
    fn sum(&mut self) -> Option<i64> {
        let mut sum = self.product()?;
        loop {
            if self.eat("+") {
                sum = sum.checked_add(self.product()?)?;
            } else if self.eat("- ") {
                sum = sum.checked_sub(self.product()?)?;
            } else {
                return Some(sum);
            }
        }
    }

    /// Parses atoms that are joined by `*` and `**`.
    fn product(&mut self) -> Option<i64> {
        let mut factor = self.atom()?;
        if self.eat("**") {
            factor = factor.checked_pow(self.atom()?.try_into().ok()?)?;
        }
        if self.eat("*") { factor.checked_mul(self.product()?) } else { Some(factor) }
    }

    /// Parses an expression in brackets or quotes, `${NAME:-default}`, a literal, a call or a constant.
    fn atom(&mut self) -> Option<i64> {
        for (open, close) in [("(", ")"), ("$(", ")"), ("\"", "\""), ("'", "'"), ("\\\"", "\\\"")] {
            if self.eat(open) {
                return self.expression_until(close);
            }
        }
        if self.eat("${") {
            // The name may have a prefix, as in `${env:SIZE:-9}`.
            self.eat("env:");
            self.variable = Some(self.eat_while(is_name_character));
            self.eat_while(|c| matches!(c, ':' | '-' | '='));
            return self.expression_until("}");
        }

        self.eat_while(|c| c == ' ');
        if self.rest.starts_with(char::is_numeric) { self.literal() } else { self.call_or_constant() }
    }

    /// Parses an expression that must be followed by `close`.
    fn expression_until(&mut self, close: &str) -> Option<i64> {
        let amount = self.shift()?;
        if !self.eat(close) {
            return None;
        }
        self.skip_conversion_method();
        Some(amount)
    }

    fn skip_conversion_method(&mut self) {
        for method in [".toString()", ".toString", ".ToString()", ".to_string()", ".to_i", ".into()"] {
            self.eat(method);
        }
    }

    /// Parses a constant, or a call such as `String.valueOf(1000)` or `getenv("SIZE", 1000)`.
    fn call_or_constant(&mut self) -> Option<i64> {
        let name = self.eat_while(is_name_character);
        if !self.eat("(") {
            return self.evaluate_constant(name);
        }
        if let Some(constant) = name.strip_suffix(".toString")
            && self.eat(")")
        {
            return self.evaluate_constant(constant);
        }
        if is_lookup_function(name) {
            self.eat_while(|c| QUOTES.contains(&c));
            self.variable = Some(self.eat_while(is_name_character));
            self.eat_while(|c| QUOTES.contains(&c));
            return if self.eat(",") { self.expression_until(")") } else { None };
        }
        // In Pydantic's `Field(default=9, …)`, the other arguments only describe the field.
        if name == "Field" {
            self.eat_while(char::is_whitespace);
            self.eat("default");
            self.eat("=");
            return self.shift();
        }

        // `DataSize.parse("8MB")` is the size in its argument.
        let parses_size =
            self.rest.starts_with('"') && contains_any(name, &["Bytes", "Size.parse", "parse_size"]);
        if parses_size || CONVERSIONS.contains(&name.rsplit('.').next()?) {
            self.expression_until(")")
        } else {
            None
        }
    }

    fn evaluate_constant(&mut self, name: &str) -> Option<i64> {
        let scope = self.scope?;
        let value = CodeWindow::new(scope.code, scope.constants.value_offset(name)?);
        let inner_scope = ConstantScope { remaining_depth: scope.remaining_depth.checked_sub(1)?, ..scope };
        let number =
            NumberParser { scope: Some(inner_scope), ..NumberParser::new(value.text, value.end) }.parse()?;

        let amount = number.amount;
        self.first_constant.get_or_insert(number);
        Some(amount)
    }

    /// Parses digits with an optional suffix, such as `2_097_152L`, `8 MB` or `5e6`.
    fn literal(&mut self) -> Option<i64> {
        let start = self.offset();
        let digits: i64 = self.eat_while(|c| c.is_ascii_digit() || c == '_').replace('_', "").parse().ok()?;
        // Only these units may be separated from their number, as in `8 MB`.
        if starts_with_any(self.rest, &[" MB", " Mi", " KB", " Ki"]) {
            self.eat_while(|c| c == ' ');
        }

        let factor = match self.eat_while(char::is_alphanumeric).to_ascii_lowercase().as_str() {
            "" | "l" | "b" | "i32" | "u32" | "i64" | "u64" | "usize" => 1,
            "k" | "kb" | "ki" | "kib" => 1 << 10,
            "m" | "mb" | "mi" | "mib" => 1 << 20,
            "g" | "gb" | "gi" | "gib" => 1 << 30,
            exponent => 10_i64.checked_pow(exponent.strip_prefix('e')?.parse().ok()?)?,
        };
        self.literals.get_or_insert(start..start).end = self.offset();
        self.skip_conversion_method();
        digits.checked_mul(factor)
    }
}

/// Returns `true` if the function's name suggests that it looks up a variable or setting, such as `os.getenv` or `ENV.fetch`.
pub(super) fn is_lookup_function(function: &str) -> bool {
    let method = function.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
    function.starts_with("env.") || starts_with_any(&method, &["get", "env", "fetch"])
}
