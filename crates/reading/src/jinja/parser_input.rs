//! The kinds of source text that minijinja parses, and a guard against text that would overflow the parser's stack.

use minijinja::machinery::{self, Token};
use minijinja::syntax::SyntaxConfig;

use crate::budget::BudgetLimit;

const MAX_TOKENS_PER_TAG: usize = 1000;
const MAX_ELIF_BRANCHES: usize = 200;
const MAX_OPEN_BRACKETS: usize = 24;

/// The message for a text that [`is_safe_to_parse`] rejects.
pub(super) const TOO_COMPLEX: BudgetLimit =
    "it has a template beyond the limit of 200 `elif`, or of 1,000 words or 24 open brackets in a tag";

/// Where a piece of Jinja source comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum JinjaSourceKind {
    /// A template file.
    File,
    /// A template in a YAML string, such as the value of a variable.
    Variable,
    /// An expression without braces, as in `when`.
    Expression,
}

/// Returns `true` if minijinja can parse `source` without running out of stack.
///
/// minijinja has no limit of its own for chains such as `1 + 1 + …` and `elif`.
pub(super) fn is_safe_to_parse(source: &str, kind: JinjaSourceKind, syntax: &SyntaxConfig) -> bool {
    // Such a short text cannot nest deeply, so it need not be tokenized.
    if source.len() < 2 * MAX_OPEN_BRACKETS {
        return true;
    }

    let is_expression = kind == JinjaSourceKind::Expression;
    let mut tokens_in_tag = 0;
    let mut elif_branches = 0;
    let mut open_brackets = 0_usize;
    for (token, _) in machinery::tokenize(source, is_expression, syntax.clone()).map_while(Result::ok) {
        match token {
            Token::VariableStart | Token::BlockStart => tokens_in_tag = 0,
            Token::Ident("elif") => elif_branches += 1,
            Token::ParenOpen | Token::BracketOpen | Token::BraceOpen => open_brackets += 1,
            Token::ParenClose | Token::BracketClose | Token::BraceClose => {
                open_brackets = open_brackets.saturating_sub(1);
            }
            _ => {}
        }
        tokens_in_tag += 1;

        if tokens_in_tag > MAX_TOKENS_PER_TAG
            || elif_branches > MAX_ELIF_BRANCHES
            || open_brackets > MAX_OPEN_BRACKETS
        {
            return false;
        }
    }
    true
}
