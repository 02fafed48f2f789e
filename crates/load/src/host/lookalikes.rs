//! Files with the settings of a KRaft node but an unusual name. They do not count as nodes: each is a copy, a
//! template, or a real file under another name. Skipping them silently would make a cluster look smaller than
//! it is.

use crate::shared::prelude::*;
use reading::compose::Problem;
use reading::container::Gap;
use reading::properties;

/// If a file has two of these, it is for a node.
const MARKS: [&str; 6] = [
    "process.roles",
    "node.id",
    "controller.quorum.voters",
    "controller.quorum.bootstrap.servers",
    "controller.listener.names",
    "advertised.listeners",
];

/// Records each such file; a real one is also reported as unseen input.
pub(crate) fn look(reader: &mut Reader<'_>, candidates: &[(Candidate, FileId)]) {
    for (candidate, file) in candidates.iter().filter(|(c, _)| c.role == Role::Lookalike) {
        let found = properties::parse_file(*file, reader.sources.file(*file).content());
        let marks = MARKS.iter().filter(|mark| found.properties.iter().any(|p| p.key.as_str() == **mark));
        if marks.count() < 2 {
            continue;
        }
        if found.properties.iter().any(|property| property.value.as_str().contains(" synonyms={")) {
            reader.log.note(&candidate.path, false, "the output of kafka-configs; --state reads it");
            continue;
        }
        let name = path::file_name(&candidate.path);
        if is_copy(name) {
            reader.log.note(
                &candidate.path,
                false,
                "a copy or template of a Kafka server's settings, by its name",
            );
            continue;
        }
        let why = "this file has the settings of a Kafka server, but its name does not end in .properties; to check it too, name it on \
                   the command line"
            .to_owned();
        reader.log.note(&candidate.path, false, why.clone());
        let span = Span { file: *file, start: 0, end: 0 };
        reader.log.problems.push(Problem::NotSeen(Gap { span, why }));
    }
}

/// True for `server.properties.bak`, `server.properties.j2`; false for `server.properties.txt` and `broker1.conf`.
fn is_copy(name: &str) -> bool {
    let extension = name.rsplit('.').next().unwrap_or_default();
    !["conf", "cfg", "config", "txt"].iter().any(|plain| extension.eq_ignore_ascii_case(plain))
}
