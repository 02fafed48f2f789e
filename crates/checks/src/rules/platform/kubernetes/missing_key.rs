//! KL009 in Kubernetes: a variable from a key that its ConfigMap or Secret does not have.
//!
//! Source: the kubelet's `makeEnvironmentVariables`.

use crate::base::prelude::*;
use kraftlint_knowledge::spelling;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    if !cx.deployment.is_kubernetes() {
        return;
    }

    for (at, container) in cx.processes() {
        let is_ours = cx.model.node_of(at).is_some()
            || cx.model.neighbour_of(at).is_some_and(|n| n.is_started_by_image);
        for missing in cx.model.pod_of(at).into_iter().flat_map(|pod| &pod.missing_keys) {
            let (key, kind, name) = (missing.key.as_str(), missing.kind, missing.name.as_str());
            if !is_ours && !missing.variable.as_str().to_ascii_uppercase().contains("KAFKA") {
                continue;
            }

            let advice = match missing.keys.iter().find(|other| spelling::is_near(other, key)) {
                Some(other) => format!("Write {other} instead."),
                None => format!("Add the key to the {kind}."),
            };
            let message =
                format!("{} takes {key} from the {kind} {name}, which has no such key", container.name);
            let finding = Finding::at(Code::KL009, missing.key.slice(), message)
                .label("key not found")
                .related_text(&missing.name, format!("the {kind}"))
                .help(format!("The container is not started: CreateContainerConfigError. {advice}"))
                .key(missing.variable.as_str());
            out.push(finding.severity(Severity::Warning).effect(Effect::RefusesStart, None));
        }
    }
}
