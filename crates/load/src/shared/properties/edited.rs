//! Gives a node the settings of a property file that commands have written or edited, often starting from Kafka's sample file.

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

/// Returns the text of Kafka's sample file at `path`. It is in none of the user's files, so all of it is located at `place`.
// RENAME sample_text
pub(crate) fn sample(path: &str, versions: VersionSet, place: Span) -> Option<Text> {
    image::sample_file(path, versions).map(|text| Text::decoded(text, place))
}

/// Returns the Kafka release whose archive the `commands` unpack, if they mention exactly one.
// RENAME unpacked_release
pub(crate) fn unpacked<'t>(commands: impl Iterator<Item = &'t str> + Clone) -> Option<VersionSet> {
    let has = |word: &str| commands.clone().any(|text| text.contains(word));
    if has("kafka_") && has(".tgz") && has("tar ") { only_release(commands) } else { None }
}

/// Returns the Kafka release that the `commands` mention, if there is exactly one.
pub(crate) fn only_release<'t>(commands: impl Iterator<Item = &'t str>) -> Option<VersionSet> {
    let mut releases = commands.flat_map(mention::find_releases).map(|mention| mention.named.versions);
    let first = releases.next()?;
    releases.all(|release| release == first).then_some(first)
}

/// Returns `true` if the file at `path` may become a part of `server.properties`.
// RENAME may_be_server_config_source
pub(crate) fn may_be_read(path: &str) -> bool {
    path.contains(".properties") || is_template(path)
}

/// Parses `text`, or returns `None` if any key is unknown. A variable on a line of its own may stand for any settings.
// RENAME parse_if_keys_known
pub(crate) fn parse(text: &Text) -> Option<Properties> {
    let parsed = properties::parse_text(text.slice());
    parsed.properties.iter().all(|property| property.key.known().is_some()).then_some(parsed)
}

/// Returns the value of `log.dirs` in `file`, if all of its keys are known.
pub(crate) fn log_dirs(file: &SimulatedFile) -> Option<Box<Text>> {
    let property =
        parse(&file.text)?.properties.into_iter().rfind(|property| property.key.as_str() == "log.dirs")?;
    Some(Box::new(property.value))
}

/// Replaces the settings of `node` with the `parsed` ones, passing each value through `map_value`.
///
/// A setting that is located at `sample_span` is unchanged from Kafka's sample file, so it is not attributed to the user.
// RENAME apply_properties
pub(crate) fn apply(
    node: &mut Node,
    parsed: &Properties,
    sample_span: Span,
    map_value: impl Fn(&Text) -> Text,
) {
    let mut settings = KafkaSettings::default();
    for setting in standalone::settings(parsed, map_value).iter() {
        let is_sample = setting.name.span() == sample_span && setting.value.span() == sample_span;
        if is_sample {
            node.sample.get_or_insert(sample_span);
        }
        let origin = if is_sample { SettingOrigin::Image } else { SettingOrigin::File };
        settings.set(Setting { origin, overridden: Vec::new(), ..setting.clone() });
    }
    node.replace_settings(settings);
}

/// Parses the lines of `text` whose keys are known, and records the others in `uncertainty`.
// RENAME parse_known_keys
pub(crate) fn parse_known(text: &Text, uncertainty: &mut FileUncertainty) -> Properties {
    let mut parsed = properties::parse_text(text.slice());
    let mut known: Vec<Property> = Vec::new();
    for property in std::mem::take(&mut parsed.properties) {
        match property.key.known() {
            Some(_) => known.push(property),
            None => {
                uncertainty.add_open_line(&property.key, known.iter().map(|earlier| earlier.key.as_str()))
            }
        }
    }
    parsed.properties = known;
    parsed
}

/// Marks the settings of `node` that commands may have changed as unknown.
// RENAME apply_uncertainty
pub(crate) fn apply_doubt(reader: &mut Reader<'_>, node: &mut Node, uncertainty: &FileUncertainty) {
    if let Some(edit) = &uncertainty.edit {
        forget(node, |setting| uncertainty.concerns(setting.key()));
        node.settings_gap.get_or_insert_with(|| edit.clone());
    }
    if let Some(program) = uncertainty.unread_program {
        let reason = "this command may edit the configuration before Kafka starts";
        mark_rewritten(reader, node, InputGap::new(program, GapCause::StartScript, reason));
    }
}

/// Records that a program which was not read may change any setting of `node`.
///
/// Values that look unfinished become unknown, because the program probably fills them in. So do those from Kafka's sample file.
pub(crate) fn mark_rewritten(reader: &mut Reader<'_>, node: &mut Node, gap: InputGap) {
    let has_sample = node.sample.take().is_some();
    let hide_placeholders =
        |setting: &Setting| Setting { value: placeholder::replace_with_holes(&setting.value), ..setting.clone() };
    node.replace_settings(node.settings.iter().map(hide_placeholders).collect());
    forget(
        node,
        |setting| if setting.origin == SettingOrigin::Image { has_sample } else { looks_unfinished(setting) },
    );

    node.settings_gap.get_or_insert(gap);
    reader.assumed.rewritten.insert((node.process, node.anchor));
}

/// Returns `true` if a value is empty, has a character that is typical of placeholders, or is a node id that is not a number.
fn looks_unfinished(setting: &Setting) -> bool {
    let value = setting.value.as_str().trim();
    let is_id = matches!(setting.key(), "node.id" | "broker.id");
    value.is_empty() || value.contains(['{', '$', '%']) || (is_id && value.parse::<u32>().is_err())
}

/// Replaces the value of each setting for which `is_unknown` returns `true` with an unknown one.
// RENAME forget_values
pub(crate) fn forget(node: &mut Node, is_unknown: impl Fn(&Setting) -> bool) {
    let update = |setting: &Setting| {
        if is_unknown(setting) {
            Setting { value: Text::hole(setting.value.span()), overridden: Vec::new(), ..setting.clone() }
        } else {
            setting.clone()
        }
    };
    node.replace_settings(node.settings.iter().map(update).collect());
}
