//! Finds known programs that a script or systemd unit starts outside any container, such as `kafka_exporter --kafka.server=…`.

use std::cell::LazyCell;

use super::clients::client_for_file;
use super::script_tools::paths_in_containers;
use crate::shared::prelude::*;
use crate::shared::programs::program;
use kraftlint_knowledge::neighbour::{self as programs, KnownProgram};
use kraftlint_knowledge::version_number;

/// Returns the programs that scripts start with a `--kafka.server` option, each both as a neighbour and as a client.
/// A script is skipped if it starts several known programs, or if a container mounts it or is built from it.
pub(super) fn find(reader: &Reader<'_>, model: &Model) -> Vec<(Neighbour, Client)> {
    let container_paths = LazyCell::new(|| paths_in_containers(model));

    let mut found = Vec::new();
    for script in model.scripts.iter().filter(|script| reader.mentions(script.file, &["--kafka.server"])) {
        let mut started =
            script.actions.commands.iter().filter_map(|command| Some((known_program(command)?, command)));
        let (Some((program, command)), None) = (started.next(), started.next()) else { continue };
        if path::upwards(reader.sources.name(script.file)).any(|above| container_paths.contains(above)) {
            continue;
        }

        let neighbour = read_neighbour(reader, script.file, program, command);
        let client = client_for_file(reader, script.file, neighbour.servers().collect());
        if !client.bootstrap.is_empty() {
            found.push((neighbour, client));
        }
    }
    found
}

/// Returns the known program that a command runs locally, if that program is configured by options.
fn known_program(command: &Command) -> Option<&'static KnownProgram> {
    if command.only_starts_commands || !command.hosts.is_empty() {
        return None;
    }

    // The executable of such a program has the same name as its image.
    let executable = path::file_name(command.words.first()?.text.as_str());
    programs::of_image(executable).filter(|program| program.takes_options)
}

/// Returns the neighbour that `command` starts, with the command's options as its settings.
fn read_neighbour(
    reader: &Reader<'_>,
    script: FileId,
    program: &'static KnownProgram,
    command: &Command,
) -> Neighbour {
    let script_path = reader.sources.name(script);
    let name = reader.names.below_root(script_path);
    let mut neighbour =
        program::neighbour_from_file(program, script, name, path::parent(script_path), Vec::new());

    let words: Vec<Text> = command.words.iter().map(|word| word.text.clone()).collect();
    program::add_command_options(&words, &mut neighbour.settings);
    neighbour.is_complete = !words.iter().any(may_expand_to_options);
    neighbour.anchor = command.span;
    neighbour.release =
        words.first().and_then(|executable| release_in_path(executable.as_str())).unwrap_or_default();
    neighbour
}

/// Returns `true` for a word such as `$OPTIONS`, `{{ options }}` or `@file`.
fn may_expand_to_options(word: &Text) -> bool {
    word.slice().is_all_hole() || word.as_str().starts_with("{{") || word.as_str().starts_with('@')
}

/// Returns the release in the path of an executable, such as `[1, 7, 0]` for `/opt/kafka_exporter-1.7.0.linux-amd64/kafka_exporter`.
fn release_in_path(executable: &str) -> Option<Vec<u32>> {
    let folder_name = path::file_name(path::parent(executable));
    let version = folder_name.strip_prefix(path::file_name(executable))?.strip_prefix('-')?;
    Some(version_number::leading_numbers(version))
}
