//! KL879: Debezium reads from a PostgreSQL that is not set up for it.
//!
//! Sources: `checkWalLevel` in `PostgresConnectorTask` and `PLUGIN_NAME` in `PostgresConnectorConfig` of debezium/debezium.

use super::databases::asked;
use crate::base::prelude::*;

const PLUGIN: &str = "plugin.name";

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    for connector in &cx.model.connectors {
        let Some((database, image)) = official_database(cx, connector) else { continue };
        let is_streaming = connector
            .settings
            .get("snapshot.mode")
            .is_none_or(|mode| !mode.as_str().eq_ignore_ascii_case("initial_only"));
        if is_streaming {
            out.extend(without_plugin(connector, image));
            if let Some(finding) = without_level(cx, connector, database, image)
                && seen.insert(database.name.span())
            {
                out.push(finding);
            }
        }
    }
}

/// The service that a connector for PostgreSQL asks, and its image, if that is the official one.
fn official_database<'m>(cx: &Context<'m>, connector: &Connector) -> Option<(&'m Process, &'m Text)> {
    if connector.class.as_str() != "io.debezium.connector.postgresql.PostgresConnector" {
        return None;
    }

    let at =
        cx.model.process_with_host_name(connector.worker?.deployment, asked(connector)?.host.known_str()?)?;
    let database = cx.model.process(at)?;
    if database.build.is_some() || database.entrypoint.is_some() {
        return None;
    }

    let image = database.image.as_ref()?;
    let reference = ImageReference::parse(image.as_str());
    let is_official =
        reference.name == "postgres" && matches!(reference.namespace, "" | "library" | "docker.io");
    is_official.then_some((database, image))
}

fn without_plugin(connector: &Connector, image: &Text) -> Option<Finding> {
    let (place, label) = match connector.settings.get(PLUGIN) {
        Some(plugin) if plugin.as_str() == "decoderbufs" => (plugin, "not a part of PostgreSQL"),
        None if connector.settings.lacks_key_with_prefix(PLUGIN) => {
            (&connector.class, "without plugin.name, it uses decoderbufs")
        }
        _ => return None,
    };
    let message = "this connector needs the plugin decoderbufs, which its database does not have";
    let finding = Finding::at(Code::KL879, place.slice(), message)
        .label(label)
        .related_text(image, "only has pgoutput")
        .help("Its task fails with `could not access file \"decoderbufs\"`. Set plugin.name to pgoutput.")
        .fix_if(connector.settings.get(PLUGIN).and_then(|plugin| Fix::replace(plugin.slice(), "pgoutput")))
        .key(PLUGIN);
    Some(finding)
}

fn without_level(
    cx: &Context<'_>,
    connector: &Connector,
    database: &Process,
    image: &Text,
) -> Option<Finding> {
    // A mounted file or a script may set it, and so may the data in a folder of the host.
    let is_plain =
        database.mounts.iter().all(|m| matches!(m.source, MountSource::Volume(_) | MountSource::Anonymous))
            && !database.has_unknown_word()
            && database.environment_gap.is_none();
    let is_off = database.actions().operands().any(|word| word.as_str().ends_with("wal_level=replica"));
    let mut texts =
        database.actions().operands().chain(database.environment.iter().filter_map(|v| v.value.as_ref()));
    let is_set = texts.any(|text| contains_any(text.as_str(), &["wal_level", "wal-level", "config_file"]));
    if !is_plain
        || !is_off
            && (is_set
                || cx.model.is_in_doubt(connector.worker?.deployment, DoubtAspect::Settings, "wal_level"))
    {
        return None;
    }
    let help = match (is_off, database.has_command()) {
        (true, _) => "Change wal_level=replica to wal_level=logical.".to_owned(),
        (_, true) => "Add `-c wal_level=logical` to the arguments of postgres.".to_owned(),
        _ => (cx.wording(connector.worker?).with_option)(["postgres", "-c", "wal_level=logical"]),
    };
    let message = format!(
        "Debezium cannot read the changes of {}, because its wal_level is not logical",
        database.name
    );
    let finding = Finding::at(Code::KL879, image.slice(), message)
        .label("starts with wal_level=replica")
        .related_text(&connector.class, "the connector")
        .help(help)
        .key("wal_level");
    Some(finding)
}
