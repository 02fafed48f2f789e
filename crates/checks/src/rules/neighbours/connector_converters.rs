//! KL871, KL872: converters of connectors and serializers of Spring, without the registry or the schema that they need.
//!
//! Sources: `Worker.java` of Kafka Connect, in which a connector with its own converter gets none of the worker's settings for it;
//! `AbstractKafkaAvroSerDeConfig`; `PreparedStatementBinder` and `RecordValidator` of the JDBC sink.

use crate::base::prelude::*;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        // A ConfigMap or a script may set the URL.
        if let Some(lacking) = &neighbour.code.serializer_without_registry
            && !cx.model.is_in_doubt(neighbour, DoubtAspect::Settings, "schema.registry.url")
        {
            out.push(of_spring(lacking));
        }
    }

    for connector in &cx.model.connectors {
        out.extend(without_schema(cx, connector));
        out.extend(
            ["key.converter", "value.converter"].iter().filter_map(|key| without_registry(connector, key)),
        );
    }
}

fn of_spring(class: &Text) -> Finding {
    const KEY: &str = "spring.kafka.properties.schema.registry.url";
    let message =
        "this serializer or deserializer needs schema.registry.url, which the application does not set";
    Finding::at(Code::KL871, class.slice(), message)
        .label("needs a registry for its schemas")
        .help(format!("Spring cannot create the producer or consumer. Set {KEY} to the URL of the registry."))
        .advise("If your own code builds the settings of this client, add schema.registry.url there instead.")
        .key(KEY)
}

fn without_registry(connector: &Connector, key: &str) -> Option<Finding> {
    let class = connector.settings.get(key)?;
    let needed = format!("{key}.schema.registry.url");
    const KINDS: [&str; 3] =
        ["io.confluent.connect.avro.", "io.confluent.connect.json.", "io.confluent.connect.protobuf."];
    if !starts_with_any(class.as_str(), &KINDS) || !connector.settings.lacks_key_with_prefix(&needed) {
        return None;
    }

    let finding = Finding::at(Code::KL871, class.slice(), format!("this converter needs {needed}"))
            .label("does not get the worker's settings")
            .help(format!(
                "A connector with its own converter gets none of the settings that the worker has for its converters, so the task fails. Add \
                 {needed} here, or remove {key} to use the worker's converter."
            ))
            .key(needed);
    Some(finding)
}

/// A JDBC sink makes its columns from the schema of a record.
fn without_schema(cx: &WholeRun<'_>, connector: &Connector) -> Option<Finding> {
    const KEY: &str = "value.converter.schemas.enable";
    let settings = &connector.settings;
    // A transformation may add a schema.
    if !connector.class.as_str().ends_with(".JdbcSinkConnector")
        || !settings.lacks_key_with_prefix("transforms")
    {
        return None;
    }
    let of_worker =
        |key: &str| Some(&cx.model.neighbour_of(connector.worker?)?.non_blank_setting(key)?.value);
    // Only this converter reads the setting.
    let class = settings.get("value.converter").or_else(|| of_worker("value.converter"));
    if class.is_some_and(|class| !class.as_str().trim().ends_with("JsonConverter")) {
        return None;
    }

    let switch = match settings.get(KEY) {
        Some(own) => own,
        None if settings.lacks_key_with_prefix("value.converter") => of_worker(KEY)?,
        None => return None,
    };
    if switch.known_str()?.trim() != "false" {
        return None;
    }

    let place = switch.span();
    Some(
        Finding::new(Code::KL872, place, "the JDBC sink needs records with a schema, but this turns schemas off")
            .label("no schema")
            .related_text(&connector.class, "derives its columns from the schema")
            .help(
                "The task fails with its first record. Set it to true, which needs messages with a schema inside, or use a converter with a \
                 schema registry.",
            )
            .key(KEY),
    )
}
