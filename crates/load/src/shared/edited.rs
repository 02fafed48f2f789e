//! The settings in a property file that commands have written or changed, and Kafka's sample file, with which many of them begin.

use super::standalone;
use knowledge::image;
use knowledge::kafka::mention;
use knowledge::kafka::setting::{KafkaSettings, Origin, Setting};
use knowledge::kafka::version::VersionSet;
use knowledge::script::File;
use model::Node;
use reading::properties::{self, Properties};
use reading::source::Span;
use reading::text::Text;

/// Kafka's sample file at `path`. It is in none of the user's files, so all of it is shown at `place`.
pub(crate) fn sample(path: &str, versions: VersionSet, place: Span) -> Option<Text> {
    image::sample_file(path, versions).map(|text| Text::decoded(text, place))
}

/// The release of Kafka whose archive these commands unpack, if they name exactly one.
pub(crate) fn unpacked<'t>(commands: impl Iterator<Item = &'t str> + Clone) -> Option<VersionSet> {
    let has = |word: &str| commands.clone().any(|text| text.contains(word));
    if has("kafka_") && has(".tgz") && has("tar ") { only_release(commands) } else { None }
}

/// The release of Kafka that these commands name, if there is exactly one.
pub(crate) fn only_release<'t>(commands: impl Iterator<Item = &'t str>) -> Option<VersionSet> {
    let mut named = commands.flat_map(mention::releases).map(|mention| mention.named.versions);
    named.next().filter(|first| named.all(|other| other == *first))
}

/// Is this a file that may become a part of `server.properties`?
pub(crate) fn may_be_read(path: &str) -> bool {
    path.contains(".properties") || [".tmpl", ".template", ".tpl"].iter().any(|end| path.ends_with(end))
}

/// The properties in `text`, if all keys are known. A variable on a line of its own may stand for any settings.
pub(crate) fn parse(text: &Text) -> Option<Properties> {
    let parsed = properties::parse_text(text.slice());
    parsed.properties.iter().all(|property| property.key.known().is_some()).then_some(parsed)
}

/// `log.dirs` in a file.
pub(crate) fn log_dirs(file: &File) -> Option<Box<Text>> {
    let property =
        parse(&file.text)?.properties.into_iter().rfind(|property| property.key.as_str() == "log.dirs")?;
    Some(Box::new(property.value))
}

/// Gives the node these settings. Those that are still as in the sample file, which is at `sample`, are not the user's.
pub(crate) fn apply(node: &mut Node, parsed: &Properties, sample: Span, value: impl Fn(&Text) -> Text) {
    let mut settings = KafkaSettings::default();
    for setting in standalone::settings(parsed, value).iter() {
        let is_sample = setting.name.span() == sample && setting.value.span() == sample;
        node.sample = node.sample.or(is_sample.then_some(sample));
        let origin = if is_sample { Origin::Image } else { Origin::File };
        settings.set(Setting { origin, overrides: Vec::new(), ..setting.clone() });
    }
    node.replace_settings(settings);
}
