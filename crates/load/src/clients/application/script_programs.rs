//! Programs beside the brokers that a script or a systemd unit starts with options, outside of containers: `kafka_exporter --kafka.server=…`.

use std::cell::LazyCell;

use super::{clients, script_tools};
use crate::shared::prelude::*;
use crate::shared::programs::program;
use kraftlint_knowledge::{neighbour as programs, version_number};
use kraftlint_model::ScriptFile;

pub(super) fn find(reader: &Reader<'_>, model: &Model) -> Vec<(Neighbour, Client)> {
    let in_containers = LazyCell::new(|| script_tools::in_containers(model));
    let read = |script: &ScriptFile| {
        let mut started =
            script.actions.commands.iter().filter_map(|command| Some((program(command)?, command)));
        let (Some((program, command)), None) = (started.next(), started.next()) else { return None };
        let name = Some(reader.sources.name(script.file))
            .filter(|name| !path::upwards(name).any(|path| in_containers.contains(path)))?;
        let mut found = program::of_file(
            program,
            script.file,
            reader.names.below_root(name),
            path::parent(name),
            Vec::new(),
        );
        let words: Vec<Text> = command.words.iter().map(|word| word.text.clone()).collect();
        program::options(&words, &mut found.settings);
        // `$OPTIONS` and `@file` may be any of them.
        found.is_complete = !words.iter().any(|word| {
            word.slice().is_all_hole() || word.as_str().starts_with("{{") || word.as_str().starts_with('@')
        });
        found.anchor = command.span;
        found.release = words.first().map(release).unwrap_or_default();
        let client = clients::of_file(reader, script.file, found.servers().collect());
        (!client.bootstrap.is_empty()).then_some((found, client))
    };
    model
        .scripts
        .iter()
        .filter(|script| reader.mentions(script.file, &["--kafka.server"]))
        .filter_map(read)
        .collect()
}

/// The known program that a command runs locally. Its executable has the same name as its image.
fn program(command: &Command) -> Option<&'static programs::KnownProgram> {
    if command.delegates || !command.hosts.is_empty() {
        return None;
    }

    let word = command.words.first()?;
    programs::of_image(path::file_name(word.text.as_str())).filter(|program| program.takes_options)
}

/// The release in `/opt/kafka_exporter-1.7.0.linux-amd64/kafka_exporter`.
fn release(program: &Text) -> Vec<u32> {
    let (folder, name) = (path::file_name(path::parent(program.as_str())), path::file_name(program.as_str()));
    folder
        .strip_prefix(name)
        .and_then(|rest| rest.strip_prefix('-'))
        .map(version_number::leading_numbers)
        .unwrap_or_default()
}
