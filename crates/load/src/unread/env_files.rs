//! Env files that nothing reads, although they give a node its id or its addresses: one for each host, or for each stage.

use std::ops::Range;

use super::{open_where, signs};
use crate::shared::prelude::*;
use model::{Form, Unread};

/// `.env.node1`, `node1.env` or `env/node1`
pub(super) fn is_env_file(file: &str) -> bool {
    let name = path::file_name(file);
    name.split(['.', '-', '_']).any(|word| word == "env")
        || !name.contains('.') && matches!(path::file_name(path::parent(file)), "env" | "envs")
}

fn is_sample(file: &str) -> bool {
    const WORDS: [&str; 9] = ["example", "sample", "template", "tpl", "j2", "dist", "bak", "old", "md"];
    path::file_name(file).split(['.', '-', '_']).any(|word| WORDS.contains(&word))
}

/// Those with a variable for a node, or for one of the `others`.
pub(super) fn find(
    reader: &mut Reader<'_>,
    model: &Model,
    others: &[Unread],
    is_unused: impl Fn(&str) -> bool,
) -> Vec<Unread> {
    let users: HashSet<FileId> = model
        .nodes
        .iter()
        .map(|node| node.anchor.file)
        .chain(others.iter().map(|one| one.span.file))
        .collect();
    // Each variable in the settings of a server, with the folder of the file that uses it and the one above.
    let mut used: HashSet<(String, String)> = HashSet::default();
    for file in
        users.into_iter().map(|file| reader.sources.file(file)).filter(|file| file.bytes().contains(&b'$'))
    {
        let lines = signs::lines(file.bytes()).filter(|line| line.text.contains('$'));
        for line in
            lines.filter(|line| line.text.contains("CLUSTER_ID") || line.server_keys().next().is_some())
        {
            for rest in line.text.split('$').skip(1) {
                let name = rest
                    .trim_start_matches('{')
                    .split(|c: char| !c.is_ascii_alphanumeric() && c != '_')
                    .next();
                let folder = path::parent(file.name());
                used.extend(
                    [folder, path::parent(folder)]
                        .map(|folder| (folder.to_owned(), name.unwrap_or("").to_owned())),
                );
            }
        }
    }
    let variable = |file: &str, text: &[u8]| -> Option<Range<usize>> {
        signs::lines(text).find_map(|line| {
            let name = line.pair()?.0.trim_start_matches("export ");
            let is_setting = name.starts_with("KAFKA_") && line.server_keys().next().is_some();
            let mut folders = path::folders_above(file).take(3);
            (is_setting || folders.any(|folder| used.contains(&(folder.to_owned(), name.to_owned()))))
                .then(|| line.place(name))
        })
    };
    let wanted = |file: &str| is_env_file(file) && !is_sample(file) && is_unused(file);
    let files = open_where(reader, wanted, |file, text| variable(file, text).is_some());
    let place = |file: FileId| {
        Some(Span::new(file, variable(reader.sources.name(file), reader.sources.file(file).bytes())?))
    };
    files.into_iter().filter_map(place).map(|span| Unread { span, form: Form::EnvFile }).collect()
}
