//! The facts about one script, unit or makefile.

use super::line_ends;
use crate::shared::prelude::*;
use kraftlint_knowledge::java;
use kraftlint_model::{ComposeUpCall, ScriptFile};

/// `starts`: its commands that start a known project.
pub(super) fn read(
    reader: &Reader<'_>,
    file: FileId,
    starts: Vec<ComposeUpCall>,
    is_for_kafka: bool,
) -> ScriptFile {
    let (source, parsed) = (reader.sources.file(file), reader.script(file));
    let unit = (source.name().ends_with(".service") || reader.drop_ins.contains_key(&file)).then_some(&file);
    let units = unit.into_iter().chain(reader.drop_ins.get(&file).into_iter().flatten());
    let deploys = |command: &Command| {
        command
            .texts()
            .zip(command.texts().skip(1))
            .any(|pair| pair == ("stack", "deploy") || pair == ("stack", "up") && command.has_word("docker"))
    };
    ScriptFile {
        file,
        settings: units
            .flat_map(|file| script::unit_settings(*file, reader.sources.file(*file).as_str()))
            .collect(),
        is_for_kafka,
        is_executable: reader.files.is_executable(source.name()),
        saved: line_ends::saved(reader.files, source),
        requests: if reader.in_containers.contains(&file) { Vec::new() } else { parsed.requests() },
        certificates: parsed.certificates(),
        deploys_stack: parsed.commands.iter().any(deploys),
        starts,
        releases: reader.releases(file),
        javas: if is_for_kafka { javas(&reader.code(file)) } else { Vec::new() },
        parsed: reader.whole_script(file),
        actions: parsed,
    }
}

/// A here-document may also choose Java, so all `code` counts, and not only the commands.
fn javas(code: &Text) -> Vec<(Span, u32)> {
    let is_removed = |at: usize| {
        let command = code.as_str().get(..at).and_then(|before| before.rsplit(['\n', '&', ';']).next());
        command.is_some_and(|command| command.split(' ').any(|word| matches!(word, "purge" | "remove")))
    };
    let found = java::releases(code.as_str()).into_iter().filter(|(_, range)| !is_removed(range.start));
    found.map(|(release, range)| (Span::new(code.file(), range), release)).collect()
}
