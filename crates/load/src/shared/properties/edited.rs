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
pub(crate) fn sample_text(path: &str, versions: VersionSet, place: Span) -> Option<Text> {
    image::sample_file(path, versions).map(|text| Text::decoded(text, place))
}

/// Returns the Kafka release whose archive the `commands` unpack, if they mention exactly one.
pub(crate) fn unpacked_release<'t>(commands: impl Iterator<Item = &'t str> + Clone) -> Option<VersionSet> {
    // The commands must name an archive such as `kafka_2.13-3.9.0.tgz`, and run `tar`.
    let mentions = |word: &str| commands.clone().any(|text| text.contains(word));
    if mentions("kafka_") && mentions(".tgz") && mentions("tar ") { only_release(commands) } else { None }
}

/// Returns the Kafka release that the `commands` mention, if there is exactly one.
pub(crate) fn only_release<'t>(commands: impl Iterator<Item = &'t str>) -> Option<VersionSet> {
    let mut releases = commands.flat_map(mention::find_releases).map(|mention| mention.named.versions);
    let first = releases.next()?;
    releases.all(|release| release == first).then_some(first)
}

/// Returns `true` if the file at `path` may become a part of `server.properties`.
pub(crate) fn may_be_server_config_source(path: &str) -> bool {
    path.contains(".properties") || is_template(path)
}

/// Parses `text`, or returns `None` if any key is unknown. A variable on a line of its own may stand for any settings.
pub(crate) fn parse_if_keys_known(text: &Text) -> Option<Properties> {
    let parsed = properties::parse_text(text.slice());
    parsed.properties.iter().all(|property| property.key.known_str().is_some()).then_some(parsed)
}

/// Returns the value of `log.dirs` in `file`, if all of its keys are known.
pub(crate) fn log_dirs(file: &SimulatedFile) -> Option<Box<Text>> {
    let property = parse_if_keys_known(&file.text)?
        .properties
        .into_iter()
        .rfind(|property| property.key.as_str() == "log.dirs")?;
    Some(Box::new(property.value))
}

/// Replaces the settings of `node` with the `parsed` ones, passing each value through `map_value`.
///
/// A setting that is located at `sample_span` is unchanged from Kafka's sample file, so it is not attributed to the user.
/// If there is such a setting, `node.sample` records that span.
pub(crate) fn apply_properties(
    node: &mut Node,
    parsed: &Properties,
    sample_span: Span,
    map_value: impl Fn(&Text) -> Text,
) {
    let mut settings = KafkaSettings::default();
    for setting in standalone::to_settings(parsed, map_value).iter() {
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
pub(crate) fn parse_known_keys(text: &Text, uncertainty: &mut FileUncertainty) -> Properties {
    let mut parsed = properties::parse_text(text.slice());
    let mut known: Vec<Property> = Vec::new();
    for property in std::mem::take(&mut parsed.properties) {
        match property.key.known_str() {
            Some(_) => known.push(property),
            None => uncertainty
                .add_line_with_unknown_key(&property.key, known.iter().map(|earlier| earlier.key.as_str())),
        }
    }
    parsed.properties = known;
    parsed
}

/// Marks the settings of `node` that commands may have changed as unknown, and records the responsible command as its gap.
pub(crate) fn apply_uncertainty(reader: &mut Reader<'_>, node: &mut Node, uncertainty: &FileUncertainty) {
    if let Some(edit) = &uncertainty.edit {
        forget_values(node, |setting| uncertainty.may_change_key(setting.key()));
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
/// The node loses its `sample`, gets `gap` unless it has one, and is added to the reader's `rewritten_nodes`.
pub(crate) fn mark_rewritten(reader: &mut Reader<'_>, node: &mut Node, gap: InputGap) {
    let has_sample = node.sample.take().is_some();
    let hide_placeholders = |setting: &Setting| Setting {
        value: placeholder::replace_with_holes(&setting.value),
        ..setting.clone()
    };
    node.replace_settings(node.settings.iter().map(hide_placeholders).collect());
    forget_values(node, |setting| {
        if setting.origin == SettingOrigin::Image { has_sample } else { looks_unfinished(setting) }
    });

    node.settings_gap.get_or_insert(gap);
    reader.assumed.rewritten_nodes.insert((node.process, node.anchor));
}

/// Returns `true` if a value is empty, has a character that is typical of placeholders, or is a node id that is not a number.
fn looks_unfinished(setting: &Setting) -> bool {
    let value = setting.value.as_str().trim();
    let is_id = matches!(setting.key(), "node.id" | "broker.id");
    value.is_empty() || value.contains(['{', '$', '%']) || (is_id && value.parse::<u32>().is_err())
}

/// Replaces the value of each setting for which `is_unknown` returns `true` with an unknown one.
pub(crate) fn forget_values(node: &mut Node, is_unknown: impl Fn(&Setting) -> bool) {
    let update = |setting: &Setting| {
        if is_unknown(setting) {
            Setting { value: Text::hole(setting.value.span()), overridden: Vec::new(), ..setting.clone() }
        } else {
            setting.clone()
        }
    };
    node.replace_settings(node.settings.iter().map(update).collect());
}
