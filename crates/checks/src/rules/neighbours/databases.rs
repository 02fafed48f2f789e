//! The databases that connectors ask, as far as containers beside their workers run them.

use crate::base::prelude::*;

/// A kind of database.
pub(super) struct DatabaseKind {
    pub(super) title: &'static str,
    /// Parts of its name in URLs, the classes of connectors and the names of images.
    words: &'static [&'static str],
    /// Where it listens unless it is told otherwise.
    pub(super) port: u16,
}

const KINDS: [DatabaseKind; 4] = [
    DatabaseKind { title: "PostgreSQL", words: &["postgres", "postgis", "timescale"], port: 5432 },
    DatabaseKind { title: "MySQL", words: &["mysql", "mariadb"], port: 3306 },
    DatabaseKind { title: "SQL Server", words: &["sqlserver", "mssql"], port: 1433 },
    DatabaseKind { title: "MongoDB", words: &["mongo"], port: 27017 },
];

impl DatabaseKind {
    fn named_in(text: &str) -> Option<&'static DatabaseKind> {
        KINDS.iter().find(|kind| kind.is_named_in(text))
    }

    pub(super) fn is_named_in(&self, text: &str) -> bool {
        self.words.iter().any(|word| text.contains(word))
    }

    /// Does the service run such a database?
    pub(super) fn is_in(&self, process: &Process) -> bool {
        const TOOLS: [&str; 4] = ["exporter", "express", "connect", "tools"];
        let image =
            process.image.as_ref().map_or("", |image| ImageReference::parse(image.as_str()).repository);
        self.is_named_in(image) && !contains_any(image, &TOOLS)
    }
}

/// Where a connector looks for its database.
pub(super) struct DatabaseAddress<'c> {
    pub(super) kind: &'static DatabaseKind,
    pub(super) key: &'c Text,
    pub(super) host: Slice<'c>,
    /// `None` for the usual one.
    pub(super) port: Option<Slice<'c>>,
}

/// The address in the settings of Debezium, or in the URL of a connector for JDBC or MongoDB.
pub(super) fn asked(connector: &Connector) -> Option<DatabaseAddress<'_>> {
    let settings = &connector.settings;
    if let Some((key, host)) = settings.member("database.hostname") {
        let port = settings.get("database.port").map(Text::slice);
        return Some(DatabaseAddress {
            kind: DatabaseKind::named_in(connector.class.as_str())?,
            key,
            host: host.slice(),
            port,
        });
    }
    let urls = ["connection.url", "connection.uri", "mongodb.connection.string"];
    let (key, url) = urls.into_iter().find_map(|key| settings.member(key))?;
    let (scheme, rest) = address::split_scheme(url.as_str())?;
    let start = scheme.len() + "://".len();
    let end = rest.find(['/', ';', '?']).unwrap_or(rest.len());
    // With an `@` further on, what looks like the host may be a part of a password.
    let address = (!rest.get(end..)?.contains('@')).then(|| url.slice().range(start..start + end))?;
    let address = address.rsplit_once(b'@').map_or(address, |(_, address)| address);
    let (host, port) = address.split_once(b':').map_or((address, None), |(host, port)| (host, Some(port)));
    Some(DatabaseAddress { kind: DatabaseKind::named_in(scheme)?, key, host, port })
}
