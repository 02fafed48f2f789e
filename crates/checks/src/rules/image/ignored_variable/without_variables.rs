//! KL602 for images that read no settings from variables, and so start no Kafka node that other rules could check.
//!
//! Sources: canonical/kafka-rock `rockcraft.yaml` (3.9); strimzi/strimzi-kafka-operator `docker-images/kafka-based/kafka/Dockerfile`.

use crate::base::prelude::*;
use kraftlint_knowledge::image::variable;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    let plain = |s: &&Process| {
        !cx.deployment.is_fragment && !s.workload().is_template && s.build.is_none() && !s.has_command()
    };
    out.extend(cx.deployment.processes.iter().filter(plain).filter_map(judge));
}

fn judge(process: &Process) -> Option<Finding> {
    let image = process.image.as_ref()?;
    let reference = ImageReference::parse(image.as_str());
    if !matches!(reference.namespace, "strimzi" | "ubuntu") {
        return None;
    }
    let (first, more) = {
        let mut lost = process.environment.iter().filter(|v| variable::is_server_variable(v.name.as_str()));
        (lost.next()?, lost.count())
    };
    let name = process.name.as_str();
    if (reference.namespace, reference.name) == ("strimzi", "kafka") {
        let message = format!(
            "the container of {name} exits immediately, because strimzi/kafka has no default command"
        );
        let finding = Finding::at(Code::KL602, image.slice(), message)
            .label("does not start Kafka by itself")
            .related_text(&first.name, "ignored")
            .help(
                "Use apache/kafka, which reads the same variables. The current image relies on the Strimzi \
                 operator for its command and configuration files.",
            )
            .key(first.name.as_str());
        return Some(finding);
    }
    let is_old = reference.version_numbers().first() == Some(&3)
        && (reference.namespace, reference.name) == ("ubuntu", "kafka");
    let has_file = process.mounts.iter().any(|m| m.target.as_str().contains("kafka"));
    (is_old && !has_file).then(|| {
        let message = format!("{} and {more} more have no effect: ubuntu/kafka does not read variables", first.name);
        Finding::at(Code::KL602, first.name.slice(), message)
            .label("ignored")
            .related_text(image, "up to 3.9, it also needs ZooKeeper")
            .help("Mount a server.properties at /etc/kafka/server.properties, or use apache/kafka, which reads these variables.")
            .key(first.name.as_str())
    })
}
