//! Reads Jinja templates, either without their variables ([`parse_skeleton`]) or with them, as Ansible renders them ([`JinjaEvaluator`]).
//!
//! minijinja parses a template, and computes most operators and many filters on known values. Its virtual machine can neither continue
//! after an unknown condition nor track where a value is from, so the evaluator walks the syntax tree itself. Whatever the evaluator
//! cannot compute is unknown.

mod access;
mod arguments;
mod assignments;
mod calls;
mod collection_filters;
mod evaluator;
mod expressions;
mod failures;
mod filters;
mod growth;
mod header;
mod library;
mod limits;
mod loops;
mod operators;
mod output;
mod parser_input;
mod predicates;
mod printing;
mod regex_filters;
mod scalar_filters;
mod scope;
mod skeleton;
mod spans;
mod stand_in;
mod stand_in_operations;
mod statements;
mod syntax_errors;
mod tags;
mod traced;
mod value;

pub use evaluator::JinjaEvaluator;
pub use failures::{JinjaFailures, UndefinedVariable};
pub use output::RenderedTemplate;
pub use scope::JinjaScope;
pub use skeleton::{
    TemplateSkeleton, TemplateSyntax, has_jinja_extension, has_tags, is_terraform_template, parse_skeleton,
    replace_tags_with_holes,
};
pub use stand_in::{StandIn, StandInKind, prints_random_string};
pub use traced::{ANY_LINES, TracedText};
pub use value::JinjaValue;
