//! Tests which scripts have a syntax error, and where it is reported.

use super::SyntaxErrorKind::{MissingOperand, Unclosed, Unexpected};
use super::*;

fn error_token_and_kind(script: &str) -> Option<(&str, SyntaxErrorKind)> {
    syntax_error(script).map(|error| (script.get(error.token).unwrap(), error.kind))
}

#[test]
fn errors_point_to_their_token() {
    for (script, token, kind) in [
        ("if a; then b; fi start", "start", Unexpected),
        ("for t in a b; do create $t done", "for", Unclosed("done")),
        ("if [ -e f ] then b; fi", "fi", Unexpected),
        ("while a; do; b; done", ";", Unexpected),
        ("format\n&& start", "&&", Unexpected),
        ("format &&", "&&", MissingOperand),
        ("format -t <id>\nstart", ">", MissingOperand),
        ("echo it's ready", "'", Unclosed("'")),
        ("echo ready (at last)", "(", Unexpected),
        ("ID=$(uuid; start", "$(", Unclosed(")")),
    ] {
        assert_eq!(error_token_and_kind(script), Some((token, kind)), "{script}");
    }
}

#[test]
fn the_syntax_of_bash_and_dash_is_accepted() {
    for script in [
        "if a; then if b; then c; fi fi",
        "{ a; } 2>&1 | tee log &\nwait",
        "case $1 in (a|b) x ;; *) ;; esac",
        "cat <<-'EOF' >f\n\tit's (\n\tEOF\nstart",
        "[[ $a =~ ^(x|y)$ ]] && ids=(1 2) && ((n++))",
        "echo \"$(echo \")\")\" ${A:-${B}} $((1 + (2)))  # it's",
        "f() { :; }; function g { :; }; diff <(f) <(g)",
        "echo done fi; rm !(keep)",
        "a &&\n\n# why\nb \\\n  c",
    ] {
        assert_eq!(error_token_and_kind(script), None, "{script}");
    }
}

#[test]
fn the_lines_before_the_broken_command_are_valid() {
    assert_eq!(syntax_error("a\nb; if c\nthen d").unwrap().valid_length, 2);
}

#[test]
fn deep_nesting_is_not_checked() {
    for opener in ["( ", "\"${", "$(", "a=(", "f() "] {
        assert_eq!(error_token_and_kind(&opener.repeat(100_000)), None, "{opener}");
    }
}
