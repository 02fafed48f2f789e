//! Jinja templates: without their variables ([`render`]), or with them, as Ansible fills them in ([`JinjaEvaluator`]).
//!
//! minijinja parses a template, and does all operators and most filters on known values. Its virtual machine can neither go on after an
//! unknown condition nor tell where a value is from, so the evaluator walks the syntax tree itself. Whatever it cannot work out is unknown.

mod certain;
mod evaluator;
mod expressions;
mod failures;
mod filters;
mod growth;
mod library;
mod lists;
mod stand_in;
mod statements;
mod syntax_errors;
mod traced;
mod value;

pub use certain::{
    TemplateSkeleton, TemplateSyntax, has_tags, is_for_terraform, is_template, render, with_holes,
};
pub use evaluator::{JinjaEvaluator, JinjaScope, RenderedTemplate};
pub use failures::{JinjaFailures, UndefinedVariable};
pub use stand_in::{StandIn, StandInKind, draws};
pub use traced::{ANY_LINES, TracedText};
pub use value::JinjaValue;
