//! KL809: a key or trust store that is named as a resource of Spring, in a setting that goes to Kafka as it is.
//!
//! Source: `DefaultSslEngineFactory` of Kafka 4.3.1, run with both schemes.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let of_programs = cx.model.neighbours.iter().map(|neighbour| &neighbour.settings);
    let all = of_programs.chain(cx.model.clients.iter().map(|client| &client.settings));
    // The application's own code may take the value.
    let is_taken =
        |s: &Setting| cx.model.is_in_doubt(cx.sources.name(s.name.file()), DoubtAspect::Settings, s.key());

    for setting in all.flat_map(|settings| settings.iter()) {
        if let Some(finding) = with_scheme(setting)
            && !is_taken(setting)
        {
            out.push(finding);
        }
    }
}

fn with_scheme(setting: &Setting) -> Option<Finding> {
    let (start, _) = setting.key().strip_suffix("store.location")?.rsplit_once("ssl.")?;
    let value = setting.value.slice().trim();
    let scheme = ["classpath:", "file:"].into_iter().find(|scheme| value.as_str().starts_with(scheme))?;
    // Under other names, the application's own code or Spring Cloud Stream may find the file.
    let is_passed_on = start.starts_with("spring.kafka.") && start.ends_with("properties.");
    let reaches_kafka = is_passed_on || start.is_empty() && scheme == "file:";
    if !reaches_kafka {
        return None;
    }

    let message = format!("Kafka does not understand {scheme} in {}", setting.key());
    let finding = Finding::at(Code::KL809, value.range(0..scheme.len()), message)
    .label("taken as a part of the file's name")
    .help("The client stops with \"Failed to load SSL keystore\" once it uses TLS. Write the plain path of a \
        file outside the jar.");
    Some(finding.severity(Severity::Warning).key(setting.key()))
}
