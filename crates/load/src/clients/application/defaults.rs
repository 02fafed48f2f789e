//! Resolves placeholders such as `${KAFKA_BROKERS:localhost:9092}` in a framework's `application.*` file.
//!
//! The default applies if no other file mentions the variable.

use crate::shared::files::setup_folders::{SetupFolders, SetupReach};
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;

/// Replaces placeholders with their defaults in the bootstrap addresses of applications that do not run in a container.
pub(super) fn apply(reader: &Reader<'_>, model: &mut Model) {
    let reach_by_variable = find_variable_mentions(reader, model);

    let applications = model.clients.iter_mut().filter(|client| client.process.is_none());
    for (_, servers) in applications.flat_map(|client| &mut client.bootstrap) {
        let file = reader.sources.name(servers.file());
        if let Some(placeholder) = Placeholder::parse(servers)
            && is_application_file(file)
            && !reach_by_variable.get(placeholder.variable).is_some_and(|reach| reach.covers(file))
        {
            *servers = placeholder.default.to_text();
        }
    }
}

/// Maps each variable in a bootstrap placeholder to the folders for which another file mentions it, and so may set it.
fn find_variable_mentions(reader: &Reader<'_>, model: &Model) -> HashMap<String, SetupReach> {
    let file_of = |servers: &Text| reader.sources.name(servers.file());
    let addresses = model
        .clients
        .iter()
        .flat_map(|client| &client.bootstrap)
        .map(|(_, servers)| servers)
        .filter(|servers| is_application_file(file_of(servers)));
    let variables: HashSet<&str> =
        addresses.clone().filter_map(Placeholder::parse).map(|placeholder| placeholder.variable).collect();

    let search = NameSearch::new(reader, model);
    let setups = SetupFolders::from_item_folders(addresses.map(file_of));
    let mut reach_by_variable = HashMap::default();
    for variable in variables {
        let other_files =
            search.files_using(&[variable]).into_iter().filter(|file| !is_application_file(file));
        reach_by_variable.insert(variable.to_owned(), setups.affected_by(other_files));
    }
    reach_by_variable
}

fn is_application_file(file: &str) -> bool {
    path::file_name(file).starts_with("application")
}

/// A value of the form `${VARIABLE:host:port}`.
struct Placeholder<'t> {
    variable: &'t str,
    default: Slice<'t>,
}

impl<'t> Placeholder<'t> {
    /// Returns `None` unless the whole `value` is one placeholder with a literal address as its default.
    fn parse(value: &'t Text) -> Option<Self> {
        let trimmed = value.slice().trim();
        let (variable, default) = trimmed.as_str().strip_prefix("${")?.strip_suffix('}')?.split_once(':')?;

        let is_variable_byte = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit() || byte == b'_';
        let is_variable = !variable.is_empty() && variable.bytes().all(is_variable_byte);
        // `${VARIABLE:-default}` is the shell's syntax.
        let is_literal_address =
            default.contains(':') && !default.starts_with('-') && !default.contains(['$', '{', '}']);
        if !is_variable || !is_literal_address {
            return None;
        }

        let start = "${".len() + variable.len() + ":".len();
        Some(Self { variable, default: trimmed.range(start..start + default.len()) })
    }
}
