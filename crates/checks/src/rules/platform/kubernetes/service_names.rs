//! The names that Services in Kubernetes may have.

use crate::rules::Context;

/// Is there a Service with this name, or a sign that something else makes one?
pub(in crate::rules) fn may_exist(cx: &Context<'_>, name: &str) -> bool {
    const SIGNS: [&str; 7] = [
        "namePrefix",
        "nameSuffix",
        "kubectl expose",
        "hostAliases",
        "helm install",
        "helm upgrade",
        ".Values",
    ];
    cx.model.service_names.contains(name)
        || ["-kafka-bootstrap", "-connect-api"].iter().any(|of_strimzi| name.ends_with(of_strimzi))
        || cx.is_mentioned(&SIGNS)
}
