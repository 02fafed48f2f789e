//! Advice is written for the program. Where it needs the command line, the page says what to do instead.

use crate::output::html::prose;
use kraftlint_checks::diagnostic::{Diagnostic, ProgramOption};
use kraftlint_checks::report::Report;
use kraftlint_reading::sort::distinct;

/// One note for each option that the findings need, as HTML.
pub(super) fn notes(report: &Report) -> String {
    let mut html = String::new();
    for (option, instead) in
        distinct(report.diagnostics.iter().flat_map(Diagnostic::needed_options)).into_iter().map(replacement)
    {
        html +=
            &format!("<p class=\"note\">{}</p>", prose(&format!("This page has no {option}: {instead}.")));
    }
    html
}

fn replacement(option: ProgramOption) -> (&'static str, &'static str) {
    match option {
        ProgramOption::Env => {
            ("`--env`", "add a .env next to the compose file, or write the value in place of the variable")
        }
        ProgramOption::Render => ("`--render`", "install kraftlint to use it"),
        ProgramOption::Exclude => ("`--exclude`", "remove the file"),
        ProgramOption::KafkaVersion => ("`--kafka-version`", "pick the release in the menu at the top"),
        ProgramOption::OneCluster => ("`--one-cluster`", "add a file with `one-cluster = true`"),
        ProgramOption::Deployment => ("`--deployment`", "add a file with `deployment = \"prod\"`"),
        ProgramOption::Folder => ("PATH", "drop that folder alone"),
        ProgramOption::File => {
            ("command line", "rename the file and its folders to look like those of the other nodes")
        }
    }
}
