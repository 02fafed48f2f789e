//! Words that mislead: those of another platform, and placeholders that look like values.

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_model::{Model, Platform};

use crate::harness::support::Complaints;

/// A Service of Kubernetes has a capital letter.
const OF_COMPOSE: [&str; 17] = [
    "Compose",
    "compose file",
    "docker compose",
    " service ",
    " service,",
    " service. ",
    " services",
    "`environment`",
    "`ports`",
    "`networks`",
    "CMD-SHELL",
    "depends_on",
    "env_file",
    "extra_hosts",
    "mem_limit",
    "named volume",
    "network_mode",
];

const PLACEHOLDERS: [&str; 13] = [
    "ADDRESS",
    "DIRECTORY",
    "FILE",
    "HOST",
    "ID",
    "NAME",
    "PASSWORD",
    "PATH",
    "PORT",
    "PROTOCOL",
    "SERVICE",
    "SUBJECT",
    "USER",
];

/// No finding about a pod or a host has the words of Compose.
pub(super) fn fit_the_platform(finding: &Diagnostic, model: &Model, complaints: &mut Complaints) {
    let is_pod_or_host = |platform: &Platform| matches!(platform, Platform::Kubernetes(_) | Platform::Host);
    let has_file = |files: &[_]| finding.labels().any(|(label, _)| files.contains(&label.span.file));

    let mut platforms =
        Vec::from_iter(model.deployments.iter().filter(|one| has_file(&one.files)).map(|one| &one.platform));
    let nodes = model.nodes.iter().filter(|node| finding.nodes.contains(&node.name));
    platforms.extend(nodes.map(|node| model.platform(node.process)));
    if platforms.is_empty() || !platforms.into_iter().all(is_pod_or_host) {
        return;
    }

    let labels = Vec::from_iter(finding.labels().map(|(label, _)| &*label.message)).join(" ");
    let text = format!("{} {} {labels} {} ", finding.code.id(), finding.message, finding.help);
    // Kerberos has the word too.
    complaints.lacks(&text.replace("has no service name", ""), &OF_COMPOSE);
}

/// What the user has to fill in is written like `<password>`.
pub(super) fn have_plain_placeholders(lines: &[String], complaints: &mut Complaints) {
    for line in lines {
        // A listener may have any name.
        let text = line.replace("HOST://", "").replace("HOST:PLAINTEXT", "").replace("HOST:<", "");
        let mut words = text.split(|c: char| !c.is_alphanumeric() && c != '_');
        let has_one = words.any(|word| PLACEHOLDERS.contains(&word))
            || ["…", "...", "**", "\u{fdd0}"].iter().any(|sign| line.contains(sign));
        complaints.check(!has_one, || format!("a placeholder looks like a value: {line}"));
    }
}
