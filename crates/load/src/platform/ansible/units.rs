//! The systemd units and JAAS files that a playbook has left on a host.

use super::rendered::as_file;
use super::setup::{HostSetup, WrittenFile};
use super::task::TaskCertainty;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::OtherFile;
use kraftlint_reading::jinja::{ANY_LINES, TracedText};
use kraftlint_reading::text::HOLE;

/// Adds a unit with its drop-in files, so that it is read like one on disk.
pub(super) fn add(
    reader: &mut Reader<'_>,
    setup: &HostSetup,
    unit: &WrittenFile,
    text: &TracedText,
) -> FileId {
    let name = path::file_name(&unit.path);
    let is_part =
        |file: &&WrittenFile| script::unit_of_drop_in(&file.path).map(path::file_name) == Some(name);
    let mut parts = Vec::from_iter(setup.files.iter().filter(is_part));
    parts.order_by_key(|part| path::file_name(&part.path));

    let mut is_whole = !setup.edits(name) && !has_unknown_lines(text);
    let mut drop_ins = Vec::new();
    for part in parts {
        match &part.contents {
            Some(filled) if part.chance == TaskCertainty::Always && !has_unknown_lines(&filled.text) => {
                drop_ins.push(filled.text.to_file(&mut reader.sources));
            }
            _ => is_whole = false,
        }
    }
    if !is_whole {
        // Like an env file, the unknown part may set any variable.
        let rest = TracedText::new(format!("EnvironmentFile={HOLE}"), text.place());
        drop_ins.push(rest.to_file(&mut reader.sources));
    }

    let file = text.to_file(&mut reader.sources);
    reader.drop_ins.insert(file, drop_ins);
    file
}

/// The two paths, if `start` names another file than `server`, and no task can have made them the same.
pub(super) fn other_file(setup: &HostSetup, server: &WrittenFile, start: &ServerStart) -> Option<OtherFile> {
    let config = start.config.as_ref()?;
    let [started, written] = [config.as_str(), &server.path].map(path::normalise);
    let is_plain =
        |path: &str| path.starts_with('/') && path.ends_with(".properties") && !path.contains(HOLE);
    if start.host.is_some() || !is_plain(&started) || !is_plain(&written) {
        return None;
    }

    // The folder of Kafka often has a second name, without the release.
    let has_same_end = started.rsplit('/').take(2).eq(written.rsplit('/').take(2));
    let may_join = |other: &String| {
        let other = path::normalise(other);
        !other.starts_with('/')
            || other.contains(HOLE)
            || path::is_below(&started, &other) != path::is_below(&written, &other)
    };
    let is_written =
        setup.files.iter().any(|file| script::fits(&file.path, &started)) || setup.edits(&started);
    if has_same_end || is_written || setup.other_paths.iter().any(may_join) {
        return None;
    }
    Some(OtherFile { written: Text::decoded(written, server.place), started: config.clone() })
}

fn has_unknown_lines(text: &TracedText) -> bool {
    let is_unknown = |line: &str| {
        let name = line.trim_start().trim_start_matches("Environment=").trim_start_matches('"');
        name.starts_with(HOLE) || line.contains(ANY_LINES)
    };
    text.as_str().lines().skip_while(|line| line.trim() != "[Service]").any(is_unknown)
}

/// The text of a file, if it is a JAAS file for a server that stays as it was written.
pub(super) fn jaas_text(reader: &mut Reader<'_>, setup: &HostSetup, file: &WrittenFile) -> Option<Text> {
    let text = &file.contents.as_ref()?.text;
    let is_it = text.as_str().contains("KafkaServer") && !setup.edits(path::file_name(&file.path));
    (is_it && file.chance > TaskCertainty::OnSomeHosts).then(|| as_file(reader, text))
}
