//! `${KAFKA_BROKERS:localhost:9092}` in the file of a framework: the default counts if no other file speaks of the variable.

use crate::shared::prelude::*;

/// Replaces such addresses of the applications outside of containers.
pub(super) fn apply(reader: &Reader<'_>, clients: &mut [Client]) {
    let sources = &reader.sources;
    let is_own = |file: FileId| path::file_name(sources.name(file)).starts_with("application");
    let mut is_set: HashMap<String, bool> = HashMap::default();
    let applications = clients.iter_mut().filter(|client| client.process.is_none());
    for (_, servers) in applications.flat_map(|client| &mut client.bootstrap) {
        let Some((name, default)) = parts(servers).filter(|_| is_own(servers.file())) else { continue };
        let is_elsewhere = || sources.ids().any(|file| !is_own(file) && reader.says(file, &[name]));
        let is_set = is_set.entry(name.to_owned()).or_insert_with(is_elsewhere);
        if !*is_set {
            *servers = default.to_text();
        }
    }
}

/// The variable and its default, if the value is nothing else.
fn parts(value: &Text) -> Option<(&str, Slice<'_>)> {
    let whole = value.slice().trim();
    let (name, default) = whole.as_str().strip_prefix("${")?.strip_suffix('}')?.split_once(':')?;
    let is_variable =
        !name.is_empty() && name.bytes().all(|b| b.is_ascii_uppercase() || b.is_ascii_digit() || b == b'_');
    let start = "${".len() + name.len() + ":".len();
    let is_plain = default.contains(':') && !default.starts_with('-') && !default.contains(['$', '{', '}']);
    (is_variable && is_plain).then(|| (name, whole.range(start..start + default.len())))
}
