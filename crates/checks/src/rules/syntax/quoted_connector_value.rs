//! KL014: quotes around a value in the property file of a connector.

use crate::base::prelude::*;

/// How the keys end whose values never have quotes. Queries, separators and names of tables may.
const PLAIN: [&str; 8] = [".class", ".converter", ".dbname", ".hostname", ".uri", ".url", ".user", "topics"];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let in_files =
        cx.model.connectors.iter().filter(|c| cx.sources.name(c.class.file()).ends_with(".properties"));
    for (key, value) in in_files.flat_map(|connector| &connector.settings.members) {
        let (key, text) = (key.as_str(), value.as_str());
        let is_quoted = text.len() > 2
            && ['"', '\''].iter().any(|quote| text.starts_with(*quote) && text.ends_with(*quote));
        if is_quoted && ends_with_any(key, &PLAIN) {
            let message = format!("the quotes are part of the value of {key}");
            let finding = Finding::at(Code::KL014, value.slice(), message)
                .label("the connector sees the quotes too")
                .help("Quotes have no special meaning in a properties file. Remove them.")
                .key(key);
            out.push(finding);
        }
    }
}
