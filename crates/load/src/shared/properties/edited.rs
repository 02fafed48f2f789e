//! The settings in a property file that commands have written or changed, and Kafka's sample file, with which many of them begin.

use super::standalone;
use crate::shared::files::reader::Reader;
use kraftlint_knowledge::image;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_knowledge::kafka::{mention, placeholder};
use kraftlint_knowledge::script::{FileUncertainty, SimulatedFile, is_template};
use kraftlint_model::Node;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::properties::{self, Properties, Property};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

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
    path.contains(".properties") || is_template(path)
}

/// The properties in `text`, if all keys are known. A variable on a line of its own may stand for any settings.
pub(crate) fn parse(text: &Text) -> Option<Properties> {
    let parsed = properties::parse_text(text.slice());
    parsed.properties.iter().all(|property| property.key.known().is_some()).then_some(parsed)
}

/// `log.dirs` in a file.
pub(crate) fn log_dirs(file: &SimulatedFile) -> Option<Box<Text>> {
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
        let origin = if is_sample { SettingOrigin::Image } else { SettingOrigin::File };
        settings.set(Setting { origin, overrides: Vec::new(), ..setting.clone() });
    }
    node.replace_settings(settings);
}

/// The properties in `text`. A line whose key is not known adds to the `doubt`.
pub(crate) fn parse_known(text: &Text, doubt: &mut FileUncertainty) -> Properties {
    let mut parsed = properties::parse_text(text.slice());
    let mut known: Vec<Property> = Vec::new();
    for property in std::mem::take(&mut parsed.properties) {
        match property.key.known() {
            Some(_) => known.push(property),
            None => doubt.add_open_line(&property.key, known.iter().map(|earlier| earlier.key.as_str())),
        }
    }
    parsed.properties = known;
    parsed
}

/// Makes the settings unknown that commands may have changed.
pub(crate) fn apply_doubt(reader: &mut Reader<'_>, node: &mut Node, doubt: &FileUncertainty) {
    if let Some(edit) = &doubt.edit {
        forget(node, |setting| doubt.concerns(setting.key()));
        node.incomplete.get_or_insert_with(|| edit.clone());
    }
    if let Some(program) = doubt.unread {
        mark_rewritten(
            reader,
            node,
            InputGap::new(
                program,
                GapCause::StartScript,
                "this command may edit the configuration before Kafka starts",
            ),
        );
    }
}

/// A program that was not read may change any setting. What looks unfinished is probably left for it to fill in.
pub(crate) fn mark_rewritten(reader: &mut Reader<'_>, node: &mut Node, why: InputGap) {
    let has_sample = node.sample.take().is_some();
    let is_unfinished = |setting: &Setting| {
        let value = setting.value.as_str().trim();
        let is_id = matches!(setting.key(), "node.id" | "broker.id");
        value.is_empty() || value.contains(['{', '$', '%']) || is_id && value.parse::<u32>().is_err()
    };
    let filled =
        |setting: &Setting| Setting { value: placeholder::unknown(&setting.value), ..setting.clone() };
    node.replace_settings(node.settings.iter().map(filled).collect());
    forget(
        node,
        |setting| if setting.origin == SettingOrigin::Image { has_sample } else { is_unfinished(setting) },
    );

    node.incomplete.get_or_insert(why);
    reader.assumed.rewritten.insert((node.process, node.anchor));
}

/// Makes the values of some settings unknown.
pub(crate) fn forget(node: &mut Node, is_unknown: impl Fn(&Setting) -> bool) {
    let new = |setting: &Setting| match is_unknown(setting) {
        true => Setting { value: Text::hole(setting.value.span()), overrides: Vec::new(), ..setting.clone() },
        false => setting.clone(),
    };
    node.replace_settings(node.settings.iter().map(new).collect());
}
