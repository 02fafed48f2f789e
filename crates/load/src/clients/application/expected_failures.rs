//! Recognises scripts that run a Kafka tool in order to test that the broker refuses it.

use crate::shared::prelude::contains_any;

/// Lower-case phrases that show that a script expects a failure.
const FAILURE_PHRASES: [&str; 11] = [
    "&& exit 1",
    "authentication failed",
    "authorizationexception",
    "be denied",
    "be refused",
    "be rejected",
    "expected to fail",
    "must fail",
    "should fail",
    "should not be able",
    "should not work",
];

/// Returns `true` if a script negates a tool with `!`, fails if a tool succeeds, or contains one of the [`FAILURE_PHRASES`].
pub(super) fn expects_tool_failure(script: &str) -> bool {
    let script = script.to_lowercase().replace("\\\n", " ");

    // True in the `then` branch of `if kafka-topics --bootstrap-server …`.
    let mut is_in_success_branch = false;
    for statement in script.split(['\n', ';']) {
        let runs_tool = statement.contains("--bootstrap");
        let mut words = statement.split_whitespace().skip_while(|word| *word == "then");
        match (words.next(), words.next()) {
            (Some("!"), _) if runs_tool => return true,
            (Some("exit" | "return"), Some("1")) if is_in_success_branch => return true,
            (Some("if" | "elif"), second) => is_in_success_branch = runs_tool && second != Some("!"),
            (Some("else" | "fi"), _) => is_in_success_branch = false,
            _ => {}
        }
    }
    contains_any(&script, &FAILURE_PHRASES)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_expected_failures_from_error_handling() {
        assert!(expects_tool_failure("! kafka-topics --bootstrap-server kafka:9092"));
        assert!(expects_tool_failure("if kafka-topics --bootstrap-server kafka:9092; then exit 1; fi"));
        assert!(!expects_tool_failure("if ! kafka-topics --bootstrap-server kafka:9092; then exit 1; fi"));
    }
}
