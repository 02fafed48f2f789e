//! Reads what a playbook has set up on a host to start a server: its systemd unit, the path that it starts, and its JAAS file.

use super::rendered::add_rendered_file;
use super::setup::{HostSetup, WrittenFile};
use super::task::TaskCertainty;
use crate::shared::prelude::*;
use kraftlint_knowledge::script::ServerStart;
use kraftlint_model::ConfigPathMismatch;
use kraftlint_reading::jinja::{ANY_LINES, TracedText};
use kraftlint_reading::text::HOLE;

/// Adds the rendered `text` of a unit and its drop-in files to the sources, so that it is read like a unit on disk.
pub(super) fn add_unit(
    reader: &mut Reader<'_>,
    setup: &HostSetup,
    unit: &WrittenFile,
    text: &TracedText,
) -> FileId {
    let name = path::file_name(&unit.path);
    let is_drop_in =
        |file: &&WrittenFile| script::unit_of_drop_in(&file.path).map(path::file_name) == Some(name);
    let mut written_drop_ins = Vec::from_iter(setup.files.iter().filter(is_drop_in));
    written_drop_ins.order_by_key(|drop_in| path::file_name(&drop_in.path));

    let mut is_fully_known = !setup.edits_path_containing(name) && !has_unknown_lines(text);
    let mut drop_ins = Vec::new();
    for drop_in in written_drop_ins {
        match &drop_in.contents {
            Some(contents)
                if drop_in.certainty == TaskCertainty::Always && !has_unknown_lines(&contents.text) =>
            {
                drop_ins.push(contents.text.add_as_rendered_file(&mut reader.sources));
            }
            _ => is_fully_known = false,
        }
    }
    if !is_fully_known {
        // Like an unknown env file, the unknown part may set any variable.
        let unknown_part = TracedText::new(format!("EnvironmentFile={HOLE}"), text.place());
        drop_ins.push(unknown_part.add_as_rendered_file(&mut reader.sources));
    }

    let file = text.add_as_rendered_file(&mut reader.sources);
    reader.drop_ins.insert(file, drop_ins);
    file
}

/// Returns `true` if the name of a directive or an environment variable is unknown, in or after the `[Service]` section.
fn has_unknown_lines(unit: &TracedText) -> bool {
    let is_unknown = |line: &str| {
        let name = line.trim_start().trim_start_matches("Environment=").trim_start_matches('"');
        name.starts_with(HOLE) || line.contains(ANY_LINES)
    };
    unit.as_str().lines().skip_while(|line| line.trim() != "[Service]").any(is_unknown)
}

/// Returns both paths if `start` names another property file than the one written to `server`, and no task can have linked the two.
pub(super) fn mismatched_start_path(
    setup: &HostSetup,
    server: &WrittenFile,
    start: &ServerStart,
) -> Option<ConfigPathMismatch> {
    let config = start.config.as_ref()?;
    let [started, written] = [config.as_str(), &server.path].map(path::normalise);
    let is_known_absolute_path =
        |path: &str| path.starts_with('/') && path.ends_with(".properties") && !path.contains(HOLE);
    if start.host.is_some() || !is_known_absolute_path(&started) || !is_known_absolute_path(&written) {
        return None;
    }

    // `/opt/kafka/config/server.properties` is often the same file as `/opt/kafka_2.13-4.0.0/config/server.properties`.
    let has_same_end = started.rsplit('/').take(2).eq(written.rsplit('/').take(2));
    let is_started_file_provided = setup.files.iter().any(|file| script::may_expand_to(&file.path, &started))
        || setup.edits_path_containing(&started);
    if has_same_end
        || is_started_file_provided
        || setup.unknown_paths.iter().any(|link| may_connect(link, &started, &written))
    {
        return None;
    }
    Some(ConfigPathMismatch { written: Text::decoded(written, server.place), started: config.clone() })
}

/// Returns `true` if a link or a copy at `link` may make two paths the same file: it covers exactly one of them, or its place is unknown.
fn may_connect(link: &str, first: &str, second: &str) -> bool {
    let link = path::normalise(link);
    !link.starts_with('/')
        || link.contains(HOLE)
        || path::is_below(first, &link) != path::is_below(second, &link)
}

/// Adds `file` to the sources and returns its text, if it is a JAAS file for a server that is likely written and never edited.
pub(super) fn add_jaas_file(reader: &mut Reader<'_>, setup: &HostSetup, file: &WrittenFile) -> Option<Text> {
    let text = &file.contents.as_ref()?.text;
    let is_for_server = text.as_str().contains("KafkaServer");
    let is_edited = || setup.edits_path_containing(path::file_name(&file.path));
    if !is_for_server || is_edited() || !file.certainty.is_likely() {
        return None;
    }
    Some(add_rendered_file(reader, text))
}
