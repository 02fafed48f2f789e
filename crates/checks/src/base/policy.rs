//! Rules of the user's own: what a setting of some nodes or clients must be. `[[policy]]` in `kraftlint.toml`.

use std::fmt;

use crate::base::diagnostic::grades::Severity;
use kraftlint_knowledge::kafka::role::Roles;
use regex::Regex;

/// One rule.
#[derive(Debug, Clone)]
pub struct Policy {
    /// By this name, comments, options and baselines know it.
    pub name: String,
    /// The Kafka key.
    pub key: String,
    /// What its value must be.
    pub demand: Demand,
    /// It is only for nodes with one of these roles; without any, it is for all nodes.
    pub roles: Roles,
    /// It is only for production, or only for development.
    pub production: Option<bool>,
    /// What to say if the value is another one.
    pub message: Option<String>,
    /// The severity of its findings.
    pub severity: Severity,
    /// False if the user has switched it off.
    pub is_enabled: bool,
}

/// What a value must be. A setting without a value counts as empty.
#[derive(Debug, Clone)]
pub enum Demand {
    /// `>= 3`
    Is(PolicyComparison, String),
    /// Some part of it matches.
    Matches(Regex),
    /// No part of it matches.
    NotMatches(Regex),
}

/// How a value is compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PolicyComparison {
    /// `=`
    Equal,
    /// `!=`
    Different,
    /// `<`
    Less,
    /// `<=`
    AtMost,
    /// `>`
    Greater,
    /// `>=`
    AtLeast,
}

/// The longer ones first.
const COMPARISONS: [(&str, PolicyComparison); 6] = [
    ("!=", PolicyComparison::Different),
    ("<=", PolicyComparison::AtMost),
    (">=", PolicyComparison::AtLeast),
    ("=", PolicyComparison::Equal),
    ("<", PolicyComparison::Less),
    (">", PolicyComparison::Greater),
];

impl Demand {
    /// Parses `>= 3`, `!= PLAINTEXT` or `true`.
    ///
    /// # Errors
    /// Why it is not valid, in one line.
    pub fn is(text: &str) -> Result<Demand, String> {
        let text = text.trim();
        let split = |(sign, how): &(&str, PolicyComparison)| Some((*how, text.strip_prefix(sign)?.trim()));
        let (how, value) = COMPARISONS.iter().find_map(split).unwrap_or((PolicyComparison::Equal, text));
        // `=> 3` would otherwise be compared as text.
        if value.starts_with(['=', '<', '>', '!']) {
            return Err(format!("`{text}` must start with one of =, !=, <, <=, > and >="));
        }
        let is_order = !matches!(how, PolicyComparison::Equal | PolicyComparison::Different);
        if is_order && value.parse::<f64>().is_err() {
            return Err(format!("`{text}` needs a number"));
        }
        Ok(Demand::Is(how, value.to_owned()))
    }

    /// Parses a regular expression.
    ///
    /// # Errors
    /// Why it is not valid, in one line.
    pub fn matches(text: &str) -> Result<Demand, String> {
        regex(text).map(Demand::Matches)
    }

    /// Parses a regular expression that must not match.
    ///
    /// # Errors
    /// Why it is not valid, in one line.
    pub fn not_matches(text: &str) -> Result<Demand, String> {
        regex(text).map(Demand::NotMatches)
    }

    /// Is `value` what it must be?
    pub(crate) fn is_met_by(&self, value: &str) -> bool {
        let (how, wanted) = match self {
            Demand::Matches(regex) => return regex.is_match(value),
            Demand::NotMatches(regex) => return !regex.is_match(value),
            Demand::Is(how, wanted) => (*how, wanted.as_str()),
        };
        let numbers = value.parse::<f64>().ok().zip(wanted.parse::<f64>().ok());
        // Kafka reads `TRUE` too.
        let is_same = match numbers {
            Some((value, wanted)) => value == wanted,
            None if wanted.parse::<bool>().is_ok() => value.eq_ignore_ascii_case(wanted),
            None => value == wanted,
        };
        let ordered = |is_right: fn(&f64, &f64) -> bool| numbers.is_some_and(|(a, b)| is_right(&a, &b));
        match how {
            PolicyComparison::Equal => is_same,
            PolicyComparison::Different => !is_same,
            PolicyComparison::Less => ordered(f64::lt),
            PolicyComparison::AtMost => ordered(f64::le),
            PolicyComparison::Greater => ordered(f64::gt),
            PolicyComparison::AtLeast => ordered(f64::ge),
        }
    }
}

fn regex(text: &str) -> Result<Regex, String> {
    Regex::new(text).map_err(|e| {
        let why = e.to_string();
        let why = why.lines().last().unwrap_or("").trim_start_matches("error: ");
        format!("`{text}` is not a regular expression: {why}")
    })
}

/// `must be at least 3`
impl fmt::Display for Demand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (how, value) = match self {
            Demand::Matches(regex) => return write!(f, "must match `{regex}`"),
            Demand::NotMatches(regex) => return write!(f, "must not match `{regex}`"),
            Demand::Is(how, value) => (how, value),
        };
        let words = match how {
            PolicyComparison::Equal => "must be",
            PolicyComparison::Different => "must not be",
            PolicyComparison::Less => "must be less than",
            PolicyComparison::AtMost => "must be at most",
            PolicyComparison::Greater => "must be more than",
            PolicyComparison::AtLeast => "must be at least",
        };
        write!(f, "{words} {}", if value.is_empty() { "empty" } else { value })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comparisons() {
        for (demand, met, broken) in [
            (">= 3", "3", "2"),
            ("<10", "9.5", "10"),
            ("3", "3.0", "4"),
            ("true", "TRUE", ""),
            ("!= PLAINTEXT", "SSL", "PLAINTEXT"),
            (">= 3", "4", "three"),
        ] {
            let parsed = Demand::is(demand).unwrap();
            assert!(parsed.is_met_by(met) && !parsed.is_met_by(broken), "{demand}");
        }
        assert!(Demand::is("=> 3").is_err() && Demand::is("== 3").is_err());
        assert_eq!(Demand::is("> many").unwrap_err(), "`> many` needs a number");
        assert!(Demand::matches("^r[0-9]+$").unwrap().is_met_by("r12"));
        assert!(!Demand::matches("a(").unwrap_err().contains('\n'));
        assert_eq!(Demand::is(">= 3").unwrap().to_string(), "must be at least 3");
    }
}
