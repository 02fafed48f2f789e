//! The value of an expression in `$((…))`, with `+`, `-`, `*`, `/`, `%` and parentheses.

/// The maximum length of an expression, which also limits the recursion for parentheses and signs.
const MAX_LENGTH: usize = 256;

/// Evaluates `expression`, looking up names with `variable`. Returns `None` for other operators, unknown names and overflow.
pub(super) fn evaluate(expression: &str, variable: &dyn Fn(&str) -> Option<i64>) -> Option<i64> {
    // `++` and `--` change a variable, and must not be read as two signs.
    if expression.len() > MAX_LENGTH || expression.contains("++") || expression.contains("--") {
        return None;
    }
    let mut evaluator = Evaluator { rest: expression, variable };
    let value = evaluator.sum()?;
    evaluator.rest.trim().is_empty().then_some(value)
}

/// Parses a decimal number. Returns `None` for `010`, which the shell reads as octal, but accepts `10#010`.
pub(super) fn number(word: &str) -> Option<i64> {
    if let Some(digits) = word.strip_prefix("10#") {
        return digits.parse().ok();
    }
    let number = word.parse().ok()?;
    let is_octal = number != 0 && word.trim_start_matches(['-', '+']).starts_with('0');
    if is_octal { None } else { Some(number) }
}

/// A recursive descent parser that computes the value as it reads.
struct Evaluator<'e> {
    rest: &'e str,
    variable: &'e dyn Fn(&str) -> Option<i64>,
}

impl Evaluator<'_> {
    fn sum(&mut self) -> Option<i64> {
        let mut value = self.product()?;
        loop {
            value = match self.take("+-") {
                Some('+') => value.checked_add(self.product()?)?,
                Some(_) => value.checked_sub(self.product()?)?,
                None => return Some(value),
            };
        }
    }

    fn product(&mut self) -> Option<i64> {
        let mut value = self.operand()?;
        loop {
            value = match self.take("*/%") {
                Some('*') => value.checked_mul(self.operand()?)?,
                Some('/') => value.checked_div(self.operand()?)?,
                Some(_) => value.checked_rem(self.operand()?)?,
                None => return Some(value),
            };
        }
    }

    fn operand(&mut self) -> Option<i64> {
        match self.take("+-(") {
            Some('+') => self.operand(),
            Some('-') => self.operand()?.checked_neg(),
            Some(_) => {
                let value = self.sum()?;
                self.take(")")?;
                Some(value)
            }
            None => {
                let rest = self.rest.trim_start_matches(|c: char| c.is_alphanumeric() || "_#".contains(c));
                let word = self.rest.strip_suffix(rest)?;
                self.rest = rest;
                number(word).or_else(|| (self.variable)(word))
            }
        }
    }

    /// Skips white space, and consumes the next character if it is in `operators`.
    fn take(&mut self, operators: &str) -> Option<char> {
        self.rest = self.rest.trim_start();
        let operator = self.rest.chars().next().filter(|next| operators.contains(*next))?;
        self.rest = self.rest.strip_prefix(operator)?;
        Some(operator)
    }
}
