//! Kafka releases as the user names them, in an option or in the settings file.

use crate::failure::CommandError;
use crate::output;
use kraftlint_knowledge::kafka::newer::NewerRelease;
use kraftlint_knowledge::kafka::version::{KafkaRelease, NamedReleases, VersionSet};

/// The releases that `text` names. `place` says where it was written.
pub(crate) fn versions(place: &str, text: &str) -> Result<VersionSet, CommandError> {
    let set = VersionSet::parse_range(text);
    if set.is_empty() {
        if let Some((from, to)) = text.split_once("..")
            && !VersionSet::parse(from).is_empty()
            && !VersionSet::parse(to).is_empty()
        {
            let (from, to) = (output::plain(from.trim()), output::plain(to.trim()));
            return Err(CommandError(format!(
                "{place}: `{from}..{to}` is in the wrong order; write {to}..{from}"
            )));
        }
        if let Some(newer) = NewerRelease::parse(text.trim()) {
            return Err(CommandError(format!(
                "{place}: Kafka {newer} is newer than the releases that kraftlint knows; write {} to use the newest of them",
                newer.judged_as.name()
            )));
        }
        let name = |r: Option<KafkaRelease>| r.map_or("", KafkaRelease::name);
        let all = VersionSet::all();
        let (oldest, newest) = (name(all.oldest()), name(all.newest()));
        return Err(CommandError(format!(
            "{place}: `{}` is not a Kafka release from {oldest} to {newest}",
            output::plain(text)
        )));
    }
    Ok(set)
}

/// The releases that `--to` names: also `latest`, or a version of Confluent Platform.
pub(crate) fn target(text: &str) -> Result<VersionSet, CommandError> {
    let name = if text == "latest"
        && let Some(newest) = VersionSet::all().newest()
    {
        newest.name()
    } else {
        text
    };

    versions("--to", name).or_else(|failure| match NamedReleases::parse_confluent(text) {
        Some(named) if !named.is_before_catalog && NewerRelease::parse_confluent(text).is_none() => {
            Ok(named.versions)
        }
        _ => Err(failure),
    })
}

/// The `kafka-version` in the text of a settings file, whatever else is wrong with it.
pub(crate) fn in_file(text: &str) -> Option<VersionSet> {
    let settings: toml::Table = toml::from_str(text).ok()?;
    Some(VersionSet::parse_range(settings.get("kafka-version")?.as_str()?)).filter(|set| !set.is_empty())
}
