//! Finds the ksqlDB servers that are used to manage connectors.

use std::cell::LazyCell;

use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_knowledge::neighbour::KSQLDB;

const CONNECTOR_STATEMENTS: [&str; 4] =
    ["SOURCE CONNECTOR", "SINK CONNECTOR", "SHOW CONNECTORS", "LIST CONNECTORS"];

/// Returns, for each of the model's neighbours, whether it is a ksqlDB server for which a file has a statement about connectors.
/// A file applies to the servers in its [setup folder](Model::setup) and below.
pub(crate) fn find_connector_managers(reader: &Reader<'_>, model: &Model) -> Vec<bool> {
    let setup_folders = LazyCell::new(|| {
        let files = NameSearch::new(reader, model).files_using(&CONNECTOR_STATEMENTS);
        files.into_iter().map(|file| model.setup(file)).collect::<HashSet<_>>()
    });
    // `upwards` does not reach the working directory, `""`, from an absolute path.
    let has_statement =
        |folder: &str| path::upwards(folder).chain([""]).any(|above| setup_folders.contains(above));

    model
        .neighbours
        .iter()
        .map(|neighbour| neighbour.program.name == KSQLDB && has_statement(&neighbour.folder))
        .collect()
}
