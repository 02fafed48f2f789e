//! Gives the commands in the engine's texts the paths and options of this run.

use super::Invocation;
use kraftlint_checks::diagnostic::own_commands::{ACCEPT, CREATE_BASELINE, PLAN, SAVE_STATE};
use kraftlint_checks::diagnostic::{Code, Diagnostic, HelpPart};
use kraftlint_reading::hash::HashMap;

const WORDS: [(&str, &[&str]); 3] =
    [(PLAN, &["changes"]), (SAVE_STATE, &["state"]), (CREATE_BASELINE, &["baseline", "create"])];

/// `text` with whole commands.
pub(crate) fn completed(text: &str, invocation: &Invocation) -> String {
    let named = WORDS.iter().filter(|(bare, _)| text.contains(bare));
    named.fold(text.to_owned(), |text, (bare, words)| {
        text.replace(bare, &invocation.command(words).to_string())
    })
}

/// The same for the help of each finding.
pub(crate) fn complete(findings: &mut [Diagnostic], invocation: &Invocation) {
    let mut counts: HashMap<Code, usize> = HashMap::default();
    for finding in findings.iter() {
        *counts.entry(finding.code).or_default() += 1;
    }

    for finding in findings.iter_mut().filter(|finding| names_command(&finding.help)) {
        let rule = finding.code.id();
        let mut accept = invocation.accept(rule).to_string();
        if counts.get(&finding.code).is_some_and(|count| *count > 1) {
            accept += &format!(", which accepts every {rule} of this change");
        }

        let mut parts = finding.advice();
        for text in parts.iter_mut().flat_map(HelpPart::texts_mut) {
            *text = completed(text, invocation).replace(ACCEPT, &accept);
        }
        finding.set_advice(parts);
    }
}

fn names_command(help: &str) -> bool {
    help.contains(ACCEPT) || WORDS.iter().any(|(bare, _)| help.contains(bare))
}
