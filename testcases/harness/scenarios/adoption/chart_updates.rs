//! What an upgrade of Bitnami's chart does to its pods. The expectations come from `helm template` with 32.4.4.

use super::Test;
use crate::harness::support::folders::empty;
use crate::harness::support::{Complaints, run};

pub(super) const TESTS: &[(&str, Test)] = &[
    ("chart updates: content without a checksum needs a restart by hand", unwatched),
    ("chart updates: annotations of other objects restart nothing", annotations),
    ("chart updates: a setting that repeats its default replaces the pods", same_settings),
    ("chart updates: a partition holds pods back", partition),
];

fn plan(name: &str, before: &str, after: &str) -> String {
    const INSTALL: &str = "helm upgrade --install depot bitnami/kafka --version 32.4.3 -f values.yaml\n";
    let folder = empty(&format!("chart-updates-{name}"));
    for (revision, values) in [("before", before), ("after", after)] {
        run::write(&folder.join(revision), "up.sh", INSTALL);
        run::write(&folder.join(revision), "values.yaml", format!("existingKraftSecret: ids\n{values}\n"));
    }

    let ran = run::run(&folder, &["changes", "--isolated", "--before", "before", "after"]);
    Vec::from_iter(ran.out.split_whitespace()).join(" ")
}

fn unwatched(c: &mut Complaints) {
    for values in [
        "secretConfig: num.io.threads=10",
        "controller: {secretConfig: num.io.threads=10}",
        "log4j2: 'Configuration: {monitorInterval: 10}'",
    ] {
        c.has(&plan("unwatched", values, &values.replace("10", "20")), &["rollout restart"]);

        // The first content brings a volume.
        let first = plan("unwatched", "", values);
        c.has(&first, &["Verdict: rolling restart"]);
        c.lacks(&first, &["rollout restart"]);
    }
}

fn annotations(c: &mut Complaints) {
    for values in [
        "serviceAccount: {annotations: {team: depot}}",
        "externalAccess: {controller: {service: {loadBalancerAnnotations: [{team: depot}]}}}",
    ] {
        c.has(&plan("annotations", "", values), &["Verdict: no restart"]);
    }
}

fn same_settings(c: &mut Complaints) {
    let values = "overrideConfiguration: {num.io.threads: 8}";
    c.has(&plan("same", "", values), &["Kafka's settings do not change", "Verdict: rolling restart"]);
    c.has(&plan("same", values, &format!("controller: {{{values}}}")), &["Verdict: nothing to do"]);
}

fn partition(c: &mut Complaints) {
    let values = "controller: {updateStrategy: {rollingUpdate: {partition: 2}}, priorityClassName: low}";
    c.has(
        &plan("partition", values, &values.replace("low", "high")),
        &["Must restart: depot-kafka-controller-2"],
    );
}
