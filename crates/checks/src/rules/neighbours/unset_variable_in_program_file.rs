//! KL875: the file of a program takes the brokers' address from a variable that its container does not have.

use crate::base::prelude::*;
use kraftlint_knowledge::spelling;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        let process = neighbour.process.and_then(|at| cx.model.process(at));
        // A Dockerfile or a script may set it.
        let is_whole = |s: &&Process| {
            s.environment_gap.is_none()
                && s.build.is_none()
                && s.entrypoint.is_none()
                && !s.workload().is_template
        };
        if let Some(process) = process.filter(is_whole) {
            out.extend(unset(cx, neighbour, process));
        }
    }
}

fn unset(cx: &Context<'_>, neighbour: &Neighbour, process: &Process) -> Vec<Finding> {
    let mut out = Vec::new();
    for link in neighbour.connections().filter(|link| link.servers.value.file() != process.file) {
        // Fluent Bit sets variables itself.
        let in_file = |name: &str| {
            neighbour.settings.iter().any(|s| s.name.as_str().strip_prefix("env.") == Some(name))
        };
        let is_set = |name: &str| process.variable(name).is_some() || in_file(name);
        let Some(name) = variables(link.servers.value.as_str()).find(|name| !is_set(name)) else { continue };
        let message =
            format!("{} takes the brokers' address from {name}, which is not set", neighbour.title());
        let mut finding = Finding::at(Code::KL875, link.servers.place(), message)
            .label("not set in the container")
            .help(format!(
                "Without an address, the client finds no broker. Set {name} {}, or refer to a variable that \
                 is set.",
                cx.wording(neighbour.process).variables
            ))
            .key(link.servers.name.as_str());
        let is_like = |other: &str| {
            other.contains("KAFKA") || other.contains("BROKER") || spelling::is_near(other, name)
        };
        for other in process.environment.iter().filter(|v| is_like(v.name.as_str())).take(2) {
            finding = finding.related_text(&other.name, "the container has this one");
        }
        out.push(finding);
    }
    out
}

/// The variables without a default: `${NAME}`, and `${env:NAME}` in OpenTelemetry.
fn variables(text: &str) -> impl Iterator<Item = &str> {
    text.split("${").skip(1).filter_map(|rest| {
        let (name, _) = rest.split_once('}')?;
        let name = name.strip_prefix("env:").unwrap_or(name);
        let is_name = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        // Every container has this one.
        (is_name && name != "HOSTNAME").then_some(name)
    })
}

#[cfg(test)]
mod tests {
    use super::variables;

    #[test]
    fn finds_variables_without_a_default() {
        let all = |text| variables(text).collect::<Vec<_>>();
        assert_eq!(all("${A},${env:B}:9092"), ["A", "B"]);
        assert!(all("${A:-kafka:9092} $B ${file:/x:a} ${HOSTNAME}").is_empty());
    }
}
