//! The number that follows a name, in any format or language: `= 10 << 20`, `", "10485760")`, `: ${SIZE:10MB}`.

use std::ops::Range;

use super::constants::Constants;
use crate::shared::programs::limit_names::{self, LimitName, is_in_name};
use kraftlint_reading::words::{contains_any, ends_with_any, starts_with_any};

/// A longer value is unknown. This also bounds the depth of its brackets.
const LONGEST: usize = 240;

/// A constant may be made of others, as in `LARGEST = 8 * MB`, but only so many levels deep.
const MOST_LEVELS: usize = 3;

const QUOTES: [char; 4] = ['"', '\'', '`', '\\'];

/// What separates a variable from its default.
const FALLBACKS: [&str; 7] = ["||", "??", "?:", " or ", "defaultValue", "default", "Default"];

/// Functions that only change the type of a number.
const CONVERSIONS: [&str; 12] = [
    "int", "int32", "int64", "str", "String", "Number", "Integer", "valueOf", "toString", "parseInt", "Itoa",
    "Some",
];

/// What is written after a name.
pub(super) enum LimitValue {
    Number(LimitNumber),
    /// Only the name of another limit, as in `max_request_size=MAX_REQUEST_SIZE`.
    Named(LimitName),
    Unknown,
    /// Nothing is assigned here.
    Absent,
}

pub(super) struct LimitNumber {
    pub(super) amount: i64,
    pub(super) range: Range<usize>,
    /// The variable for which it is only the default.
    pub(super) variable: Option<String>,
}

/// `code` has no comments. `is_source`: it is in a programming language.
pub(super) fn after(code: &str, name: &LimitName, is_source: bool) -> LimitValue {
    let before = code.get(..name.range.start).unwrap_or_default();
    let (rest, end) = window(code, name.range.end);

    let assigned = assigned(before, name, rest, is_source);
    if let Some(mut number) = assigned.and_then(|value| Parser::new(value, end).whole()) {
        if is_looked_up(before) {
            number.variable = Some(name.written.clone());
        }
        return LimitValue::Number(number);
    }
    if let Some(number) = fallback(assigned.unwrap_or(rest), name, end) {
        return LimitValue::Number(number);
    }

    let Some(value) = assigned else { return LimitValue::Absent };
    let expression = value.split(['\n', ',', ';']).next().unwrap_or_default();
    match limit_names::all(expression.as_bytes()).pop() {
        Some(other) if !expression.contains(['*', '+', '/', '<', '?']) => LimitValue::Named(other),
        _ => LimitValue::Unknown,
    }
}

/// The number after a name in source code, with the constants of its file filled in.
pub(super) fn with_constants(code: &str, name: &LimitName, constants: &Constants<'_>) -> Option<LimitNumber> {
    let (rest, end) = window(code, name.range.end);
    let value = assigned(code.get(..name.range.start)?, name, rest, true)?;
    Parser { file: Some(File { code, constants, levels: MOST_LEVELS }), ..Parser::new(value, end) }.whole()
}

/// As much text from this byte as a value may have, and where that ends.
fn window(code: &str, start: usize) -> (&str, usize) {
    let last = code.len().min(start + LONGEST);
    let end = (0..=last).rfind(|at| code.is_char_boundary(*at)).unwrap_or_default();
    (code.get(start..end).unwrap_or_default(), end)
}

/// Does `${` or a call such as `getenv("` come before the name?
fn is_looked_up(before: &str) -> bool {
    let call = before.trim_end_matches(QUOTES).strip_suffix('(');
    before.ends_with("${")
        || call.and_then(|call| call.rsplit(|c| !is_in_name(c)).next()).is_some_and(is_lookup)
}

fn is_lookup(function: &str) -> bool {
    let method = function.rsplit('.').next().unwrap_or_default().to_ascii_lowercase();
    function.starts_with("env.") || starts_with_any(&method, &["get", "env", "fetch"])
}

/// The text from the start of the value.
fn assigned<'t>(before: &str, name: &LimitName, rest: &'t str, is_source: bool) -> Option<&'t str> {
    let is_key = rest.starts_with(QUOTES) || name.written.ends_with("_CONFIG");
    let closed = rest.trim_start_matches(QUOTES).trim_start_matches(']').trim_start_matches(QUOTES);
    let next = closed.trim_start_matches([' ', '\t']);

    // Kubernetes, XML and lists of pairs have the value in a field of its own.
    let field = next.trim_start_matches(',').trim_start().trim_start_matches(QUOTES).strip_prefix("value");
    if let Some(value) = field.and_then(|field| field.trim_start_matches(QUOTES).strip_prefix([':', '='])) {
        return Some(value.trim_start());
    }
    if next.starts_with("==") {
        return None;
    }
    if is_source && let Some(value) = after_type(next) {
        return Some(value.trim_start());
    }

    let mut signs = vec!["=>", ":=", "?=", ":-", "=", ":", "("];
    if is_key || before.ends_with('<') {
        signs.extend([",", "to ", "->", ">"]);
    }
    match signs.iter().find_map(|sign| next.strip_prefix(sign)) {
        Some(value) if is_source => Some(value.trim_start()),
        Some(value) => Some(value.trim_start_matches([' ', '\t'])),
        // An option, `ENV` in a Dockerfile, or a line for Fluentd.
        None if !is_source && next.trim_start_matches(QUOTES).starts_with(char::is_numeric) => Some(next),
        None => None,
    }
}

/// Skips `: int =`, `int32 =` and `{ get; set; } =`.
fn after_type(text: &str) -> Option<&str> {
    let (kind, value) = text.split_once('=')?;
    let kind = kind.trim_matches([':', ' ', '&', '?']);
    let is_type = kind.starts_with(char::is_alphabetic) && kind.chars().all(char::is_alphanumeric);
    (is_type || kind == "{ get; set; }").then_some(value)
}

/// The number in `process.env.SIZE || 1000` or `type=int, default=1000`.
fn fallback(text: &str, name: &LimitName, end: usize) -> Option<LimitNumber> {
    let line = text.lines().next()?;
    let (at, sign) = FALLBACKS.iter().find_map(|sign| Some((line.find(sign)?, sign)))?;
    let source = line.get(..at)?;
    // It belongs to a later entry or to a condition.
    if source.contains(['*', '+', ';', '<', '>'])
        || source.split_once(',').is_some_and(|(_, next)| next.contains(':'))
    {
        return None;
    }

    let value = text.get(at + sign.len()..)?.trim_start_matches([' ', '=', ':']);
    if contains_any(line.get(at..)?, &[") *", ")*", ") <<", ") +"]) {
        return None;
    }
    let number = Parser::new(value, end).whole()?;

    let mut words = source.split(|c: char| !c.is_alphanumeric() && c != '_');
    let variable =
        words.find(|word| word.starts_with(char::is_uppercase) && !word.contains(char::is_lowercase));
    Some(LimitNumber { variable: Some(variable.unwrap_or(name.identifier()).to_owned()), ..number })
}

/// Works out arithmetic on literal numbers.
struct Parser<'t> {
    rest: &'t str,
    /// Where `rest` ends in its file.
    end: usize,
    /// From the first digit to the last.
    digits: Option<Range<usize>>,
    variable: Option<&'t str>,
    file: Option<File<'t>>,
    /// The first constant in it, which stands for a value without digits.
    constant: Option<LimitNumber>,
}

/// Where constants are looked up.
#[derive(Clone, Copy)]
struct File<'t> {
    code: &'t str,
    constants: &'t Constants<'t>,
    levels: usize,
}

impl<'t> Parser<'t> {
    fn new(rest: &'t str, end: usize) -> Parser<'t> {
        Parser { rest, end, digits: None, variable: None, file: None, constant: None }
    }

    fn whole(mut self) -> Option<LimitNumber> {
        let amount = self.shift()?;
        let goes_on = starts_with_any(self.rest.trim_start(), &["* ", "+ ", "/ ", "// ", "? "])
            || starts_with_any(self.rest, &[" - ", " if ", "-", "$", "{", "."])
            || (self.rest.starts_with('/') && !self.rest.starts_with("/>"));
        if goes_on {
            return None;
        }
        let variable = self.variable.map(str::to_owned);
        match (self.digits, self.constant) {
            (Some(range), None) => Some(LimitNumber { amount, range, variable }),
            // With arithmetic around it, a default does not show what the variable's value becomes.
            (_, Some(inner)) if inner.variable.is_some() && inner.amount != amount => None,
            (digits, inner) => {
                let inner = inner?;
                Some(LimitNumber {
                    amount,
                    range: digits.unwrap_or(inner.range),
                    variable: variable.or(inner.variable),
                })
            }
        }
    }

    fn eat(&mut self, sign: &str) -> bool {
        let Some(rest) = self.rest.trim_start_matches(' ').strip_prefix(sign) else { return false };
        self.rest = rest;
        true
    }

    fn take(&mut self, is_part: fn(char) -> bool) -> &'t str {
        let (taken, rest) = self.rest.split_at(self.rest.find(|c| !is_part(c)).unwrap_or(self.rest.len()));
        self.rest = rest;
        taken
    }

    fn shift(&mut self) -> Option<i64> {
        let left = self.sum()?;
        // `<<EOF` and `<<<` of the shell shift nothing.
        let right = self.rest.trim_start_matches(' ').strip_prefix("<<").unwrap_or_default();
        if starts_with_any(right.trim_start(), &["<", "EOF", "'"]) || !(self.eat("<<") || self.eat("shl ")) {
            return Some(left);
        }

        let factor = 2_i64.checked_pow(self.atom()?.try_into().ok()?)?;
        // Languages disagree on whether a shift comes before a sum.
        if self.eat("+") || self.eat("*") {
            return None;
        }
        left.checked_mul(factor)
    }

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

    fn product(&mut self) -> Option<i64> {
        let mut factor = self.atom()?;
        if self.eat("**") {
            factor = factor.checked_pow(self.atom()?.try_into().ok()?)?;
        }
        if self.eat("*") { factor.checked_mul(self.product()?) } else { Some(factor) }
    }

    fn atom(&mut self) -> Option<i64> {
        for (open, close) in [("(", ")"), ("$(", ")"), ("\"", "\""), ("'", "'"), ("\\\"", "\\\"")] {
            if self.eat(open) {
                return self.until(close);
            }
        }
        if self.eat("${") {
            self.eat("env:");
            self.variable = Some(self.take(is_in_name));
            self.take(|c| matches!(c, ':' | '-' | '='));
            return self.until("}");
        }

        self.take(|c| c == ' ');
        if self.rest.starts_with(char::is_numeric) { self.literal() } else { self.call() }
    }

    fn until(&mut self, close: &str) -> Option<i64> {
        let inside = self.shift()?;
        if !self.eat(close) {
            return None;
        }
        self.skip_conversion();
        Some(inside)
    }

    fn skip_conversion(&mut self) {
        for method in [".toString()", ".toString", ".ToString()", ".to_string()", ".to_i", ".into()"] {
            self.eat(method);
        }
    }

    /// `String.valueOf(1000)` or `getenv("SIZE", 1000)`.
    fn call(&mut self) -> Option<i64> {
        let function = self.take(is_in_name);
        if !self.eat("(") {
            return self.constant(function);
        }
        if let Some(name) = function.strip_suffix(".toString")
            && self.eat(")")
        {
            return self.constant(name);
        }
        if is_lookup(function) {
            self.take(|c| QUOTES.contains(&c));
            self.variable = Some(self.take(is_in_name));
            self.take(|c| QUOTES.contains(&c));
            return if self.eat(",") { self.until(")") } else { None };
        }
        // Pydantic's other arguments only describe the field.
        if function == "Field" {
            self.take(char::is_whitespace);
            self.eat("default");
            self.eat("=");
            return self.shift();
        }
        // `DataSize.parse("8MB")`
        let reads_size =
            self.rest.starts_with('"') && contains_any(function, &["Bytes", "Size.parse", "parse_size"]);
        if reads_size || CONVERSIONS.contains(&function.rsplit('.').next()?) { self.until(")") } else { None }
    }

    fn constant(&mut self, name: &str) -> Option<i64> {
        let file = self.file?;
        let (value, end) = window(file.code, file.constants.start_of(name)?);
        let inner = File { levels: file.levels.checked_sub(1)?, ..file };
        let number = Parser { file: Some(inner), ..Parser::new(value, end) }.whole()?;

        let amount = number.amount;
        self.constant.get_or_insert(number);
        Some(amount)
    }

    fn literal(&mut self) -> Option<i64> {
        let start = self.end - self.rest.len();
        let digits: i64 = self.take(|c| c.is_ascii_digit() || c == '_').replace('_', "").parse().ok()?;
        if self.rest.get(..3).is_some_and(|unit| ends_with_any(unit, &[" MB", " Mi", " KB", " Ki"])) {
            self.take(|c| c == ' ');
        }

        let factor = match self.take(char::is_alphanumeric).to_ascii_lowercase().as_str() {
            "" | "l" | "b" | "i32" | "u32" | "i64" | "u64" | "usize" => 1,
            "k" | "kb" | "ki" | "kib" => 1 << 10,
            "m" | "mb" | "mi" | "mib" => 1 << 20,
            "g" | "gb" | "gi" | "gib" => 1 << 30,
            other => 10_i64.checked_pow(other.strip_prefix('e')?.parse().ok()?)?,
        };
        self.digits.get_or_insert(start..start).end = self.end - self.rest.len();
        self.skip_conversion();
        digits.checked_mul(factor)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn amount(code: &str) -> Option<i64> {
        match after(code, &limit_names::all(code.as_bytes())[0], true) {
            LimitValue::Number(number) => Some(number.amount),
            _ => None,
        }
    }

    #[test]
    fn works_out_literal_numbers() {
        for value in [
            "2_097_152L;",
            "2 << 20,",
            "2 * 1024 ** 2)",
            "String.valueOf(2 * (1024 * 1024))",
            "(2048 * 1024).toString()",
            "\"${SIZE:-2MiB}\"",
            "$((2*1024*1024)) --topic a",
            "int(os.getenv('SIZE', '2')) * 1024 * 1024",
            "Number(process.env.SIZE) || 2097152,",
        ] {
            assert_eq!(amount(&format!("max_request_size = {value}")), Some(2 << 20), "{value}");
        }
    }

    #[test]
    fn follows_only_what_is_set_once() {
        let amount = |lines: &str, name: &str| {
            let code = format!("{lines}\nopen(max_request_size={name})");
            let number = with_constants(&code, &limit_names::all(code.as_bytes())[0], &Constants::of(&code));
            number.map(|number| number.amount)
        };
        assert_eq!(amount("MOST = 9\nif MOST >= 3: pass", "MOST"), Some(9));
        assert_eq!(amount("MOST = 9\nif small: MOST = 3", "MOST"), None);
        assert_eq!(amount("MOST = 9\nMOST //= 3", "MOST"), None);
        assert_eq!(amount("MOST = MOST", "MOST"), None);
        assert_eq!(amount("MOST = 9", "other.MOST"), None);
        assert_eq!(amount("most = 9\ndef start(most):", "most"), None);
        assert_eq!(amount("  private int most = 9;", "most"), None);
    }

    #[test]
    fn leaves_the_rest_unknown() {
        let deep = "(".repeat(9000);
        for value in [
            "2 * MB",
            "8 / 2",
            "8/2",
            "1.5",
            "min(9, n)",
            "9 if big else 1",
            "1 << 99",
            "${SIZE}",
            "²",
            &deep,
        ] {
            assert_eq!(amount(&format!("max_request_size = {value}")), None, "{value}");
        }
    }
}
