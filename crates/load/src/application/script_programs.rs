//! Programs beside the brokers that a script or a systemd unit starts with options, outside of containers: `kafka_exporter --kafka.server=…`.

use super::script_tools;
use crate::shared::program::{self, Inside};
use crate::shared::reader::Reader;
use crate::shared::standalone;
use knowledge::kafka::version::VersionSet;
use knowledge::neighbour as programs;
use knowledge::script::Command;
use model::{Client, Model};
use reading::source::{FileId, path};
use reading::text::Text;

pub(crate) fn find(reader: &Reader<'_>, model: &mut Model) {
    let may_start = |file: &FileId| reader.mentions(*file, &["--kafka.server"]);
    let files: Vec<FileId> = model.scripts.files().filter(may_start).collect();
    if files.is_empty() {
        return;
    }
    let in_containers = script_tools::in_containers(model);
    let is_on_host =
        |file: &FileId| !path::upwards(reader.sources.name(*file)).any(|path| in_containers.contains(path));
    for file in files.into_iter().filter(is_on_host).collect::<Vec<_>>() {
        let source = reader.sources.file(file);
        let script = reader.script(file);
        let mut started = script.commands.iter().filter_map(|command| Some((program(command)?, command)));
        let (Some((program, command)), None) = (started.next(), started.next()) else { continue };
        let (name, folder) = (reader.names.below_root(source.name()), path::parent(source.name()));
        let mut found = program::of_file(program, file, name, folder, Vec::new());
        let words: Vec<Text> = command.words.iter().map(|word| word.text.clone()).collect();
        program::options(&words, &mut found.settings);
        // `$OPTIONS` and `@file` may be any of them.
        found.is_complete = !words.iter().any(|word| {
            word.slice().is_all_hole() || word.as_str().starts_with("{{") || word.as_str().starts_with('@')
        });
        found.anchor = command.span;
        found.release = words.first().map(release).unwrap_or_default();
        let bootstrap: Vec<_> =
            found.links().map(|link| (link.servers.name.clone(), link.servers.value.clone())).collect();
        if !bootstrap.is_empty() {
            let client = standalone::program(file, name, folder, Inside { bootstrap, parts: Vec::new() });
            model.clients.push(Client { versions: VersionSet::NONE, ..client });
            model.neighbours.push(found);
        }
    }
}

/// Its file is called like its image.
fn program(command: &Command) -> Option<&'static programs::Program> {
    let word = command.words.first().filter(|_| !command.delegates && command.hosts.is_empty())?;
    programs::of_image(path::file_name(word.text.as_str())).filter(|program| program.takes_options)
}

/// The release in `/opt/kafka_exporter-1.7.0.linux-amd64/kafka_exporter`.
fn release(program: &Text) -> Vec<u32> {
    let (folder, name) = (path::file_name(path::parent(program.as_str())), path::file_name(program.as_str()));
    folder
        .strip_prefix(name)
        .and_then(|rest| rest.strip_prefix('-'))
        .map(programs::release::numbers)
        .unwrap_or_default()
}
