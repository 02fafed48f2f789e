//! Env files that nothing reads, although they give a node its id or its addresses: one for each host, or for each stage.

use std::ops::Range;

use super::{kafka_signs, open_where};
use crate::shared::prelude::*;
use kraftlint_knowledge::image::variable::has_prefix;
use kraftlint_model::{UnreadDeployment, UnreadKind};

/// Those with a variable for a node, or for one of the `others`.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    others: &[UnreadDeployment],
    is_unused: impl Fn(&str) -> bool,
) -> Vec<UnreadDeployment> {
    let users: HashSet<FileId> = model
        .nodes
        .iter()
        .map(|node| node.anchor.file)
        .chain(others.iter().map(|one| one.span.file))
        .collect();
    // Each variable in the settings of a server, with the folder of the file that uses it and the one above.
    let mut used: HashSet<(String, String)> = HashSet::default();
    for file in users
        .into_iter()
        .map(|file| reader.sources.file(file))
        .filter(|file| memchr::memchr(b'$', file.bytes()).is_some())
    {
        let folder = path::parent(file.name());
        for name in kafka_signs::lines(file.bytes()).flat_map(kafka_signs::BareLine::variables_for_server) {
            used.extend([folder, path::parent(folder)].map(|folder| (folder.to_owned(), name.to_owned())));
        }
    }
    let variable = |file: &str, text: &[u8]| -> Option<Range<usize>> {
        kafka_signs::lines(text).find_map(|line| {
            let name = line.pair()?.0.trim_start_matches("export ");
            let is_setting = has_prefix(name) && line.server_keys().next().is_some();
            let mut folders = path::folders_above(file).take(3);
            (is_setting || folders.any(|folder| used.contains(&(folder.to_owned(), name.to_owned()))))
                .then(|| line.place(name))
        })
    };
    let wanted = |file: &str| by_name::is_env_file(file) && !by_name::is_sample(file) && is_unused(file);
    let files = open_where(reader, wanted, |file, text| variable(file, text).is_some());
    let place = |file: FileId| {
        Some(Span::new(file, variable(reader.sources.name(file), reader.sources.file(file).bytes())?))
    };
    files
        .into_iter()
        .filter_map(place)
        .map(|span| UnreadDeployment { span, form: UnreadKind::EnvFile })
        .collect()
}
