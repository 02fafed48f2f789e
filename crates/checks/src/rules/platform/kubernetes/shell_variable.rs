//! KL019: `${NAME}` in the variables of a container in Kubernetes, which only replaces `$(NAME)`.
//!
//! https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for (node, pod) in cx.model.pods() {
        let Some((span, written)) = pod.unexpanded_variables.first() else { continue };
        if pod.may_change_settings(node) {
            continue;
        }
        let mut finding = finding(&node.to_string(), *span, written);
        // Kafka cannot parse an address like this.
        let is_address = |key: &str| node.settings.get(key).is_some_and(|s| s.value.span().contains(*span));
        if ["listeners", "advertised.listeners", "controller.quorum.voters"].into_iter().any(is_address) {
            finding = finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(RefusedBy::Config));
        }
        for (span, _) in pod.unexpanded_variables.iter().skip(1) {
            finding = finding.related(*span, "and here");
        }
        out.push(cx.about(node, finding));
    }
    for program in cx.model.neighbours.iter().filter(|n| n.is_started_by_image) {
        let references = program
            .process
            .and_then(|at| cx.model.pod_of(at))
            .into_iter()
            .flat_map(|pod| &pod.unexpanded_variables);
        // Many programs replace `${NAME}` themselves.
        let mut left = references.filter(|(_, written)| written.starts_with("$("));
        out.extend(left.next().map(|(span, written)| finding(&program.title(), *span, written)));
    }
}

fn finding(who: &str, span: Span, written: &str) -> Finding {
    let name = written.trim_matches(['$', '{', '}', '(', ')']);
    let help = match written.starts_with("${") {
            true if written.contains('#') => "Only a shell understands this syntax. Set the variable with `export` in the command of the \
                 container, before it starts Kafka.".to_owned(),
            true => format!(
                "Only a shell understands this syntax. Write $({name}), and list {name} before the variable \
                 that uses it."
            ),
            false if name.contains(' ') || name == "hostname" => "Kubernetes runs no commands here. Set the variable with `export` in the command of the container, before it starts Kafka.".to_owned(),
            false => format!(
                "Kubernetes expands nothing in a ConfigMap, and in env it only expands variables that are \
                 defined earlier. Define both variables in env, {name} first."
            ),
        };
    let message = format!("Kubernetes does not replace {written}, so {who} gets it as it is written");
    Finding::new(Code::KL019, span, message).label("not expanded").help(help)
}
