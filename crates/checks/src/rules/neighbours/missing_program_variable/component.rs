//! KL810 for the OpenTelemetry Collector: a component for Kafka without `brokers` asks `localhost:9092`, which is its own container.
//!
//! Source: opentelemetry-collector-contrib `internal/kafka/configkafka`.

use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::COLLECTOR;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in cx.model.neighbours.iter().filter(|n| n.program.name == COLLECTOR && !n.has_unread_files)
    {
        if neighbour.process.is_some_and(|at| cx.model.has_own_container(at)) {
            out.extend(neighbour.settings.iter().find_map(|setting| without(neighbour, setting)));
        }
    }
}

/// `setting` is any of the component's.
fn without(neighbour: &Neighbour, setting: &Setting) -> Option<Finding> {
    let (kind, rest) =
        setting.key().split_once('.').filter(|(kind, _)| matches!(*kind, "receivers" | "exporters"))?;
    let component = rest.split('.').next()?;
    let is_kafka = component.split('/').next() == Some("kafka");
    let brokers = format!("{kind}.{component}.brokers");
    // Components count only in a pipeline.
    let uses = |s: &Setting| {
        s.key().starts_with("service.pipelines.")
            && s.key().ends_with(kind)
            && s.value.as_str().split(',').any(|used| used.trim().eq_ignore_ascii_case(component))
    };
    (is_kafka && neighbour.settings.get(&brokers).is_none() && neighbour.settings.iter().any(uses)).then(
        || {
            let message = format!("{} does not find Kafka without {brokers}", neighbour.title());
            Finding::at(Code::KL810, setting.name.slice(), message)
            .severity(Severity::Warning)
            .label("has no brokers")
            .help("It then connects to localhost:9092, which points to its own container. Add `brokers` with \
                 the address of the broker's container.")
            .key(brokers)
        },
    )
}
