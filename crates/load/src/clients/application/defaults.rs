//! `${KAFKA_BROKERS:localhost:9092}` in the file of a framework: the default counts if no other file speaks of the variable.

use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;

/// Replaces such addresses of the applications outside of containers.
pub(super) fn apply(reader: &Reader<'_>, model: &mut Model) {
    let where_set = variables(reader, model);
    let applications = model.clients.iter_mut().filter(|client| client.process.is_none());
    for (_, servers) in applications.flat_map(|client| &mut client.bootstrap) {
        let file = reader.sources.name(servers.file());
        if let Some((name, default)) = parts(servers)
            && is_of_application(file)
            && !where_set.get(name).is_some_and(|reach| reach.covers(file))
        {
            *servers = default.to_text();
        }
    }
}

/// The variables in these addresses, each with the folders for which another file may set it.
fn variables(reader: &Reader<'_>, model: &Model) -> HashMap<String, SetupReach> {
    let file_of = |servers: &Text| reader.sources.name(servers.file());
    let all = model.clients.iter().flat_map(|client| &client.bootstrap).map(|(_, servers)| servers);
    let addresses = all.filter(|servers| is_of_application(file_of(servers)));
    let names: HashSet<&str> = addresses.clone().filter_map(|servers| Some(parts(servers)?.0)).collect();

    let search = NameSearch::new(reader, model);
    let setups = SetupFolders::around(addresses.map(file_of));
    let reach =
        |name| setups.reach(search.files(&[name]).into_iter().filter(|file| !is_of_application(file)));
    names.into_iter().map(|name| (name.to_owned(), reach(name))).collect()
}

fn is_of_application(file: &str) -> bool {
    path::file_name(file).starts_with("application")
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
