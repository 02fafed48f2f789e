//! Simulates an image's entrypoint: its input, its result, and the steps that each image's `start` function is built from.

use super::environment::{AssignedVariable, ContainerEnvironment};
use crate::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use crate::kafka::placeholder;
use crate::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use crate::kafka::version::VersionSet;
use kraftlint_reading::container::Variable;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::properties::{self, Properties, PropertiesProblem};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A container that runs the entrypoint of its image.
#[derive(Debug)]
pub struct EntrypointInput<'c> {
    /// The Kafka releases that the image may contain.
    pub versions: VersionSet,
    /// The span for values that are in no file.
    pub anchor: Span,
    /// The variables that the entrypoint receives.
    pub environment: &'c ContainerEnvironment<'c>,
    /// Why the entrypoint may receive variables that are not in `environment`.
    pub variables_gap: Option<&'c InputGap>,
    /// The configuration file that is mounted where the entrypoint looks for one.
    pub file: Option<ConfigFile>,
    /// `--override key=value` after the entrypoint.
    pub overrides: &'c [(Text, Text)],
}

/// A configuration file in a container.
#[derive(Debug, Default)]
pub struct ConfigFile {
    pub settings: KafkaSettings,
    /// True if the file certainly has nothing except white space.
    pub is_blank: bool,
    /// Why the file may have more settings.
    pub gap: Option<InputGap>,
}

/// The configuration that an entrypoint gives Kafka.
#[derive(Debug, Default)]
pub struct EntrypointResult {
    /// False if nothing shows that a Kafka server runs in the container.
    pub is_server: bool,
    /// The settings of the server.
    pub settings: KafkaSettings,
    /// The variables that did not become settings, in order. Empty unless `is_server` is true.
    pub unused_variables: Vec<Variable>,
    /// The cluster id with which the entrypoint formats the server's directories.
    pub cluster_id: Option<NodeClusterId>,
    /// What the entrypoint does if there is no cluster id.
    pub missing_id: MissingId,
    /// Why there may be more settings.
    pub gap: Option<InputGap>,
}

/// What happens to a container without a cluster id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum MissingId {
    /// No image formats the directories, or nothing is known.
    #[default]
    Unknown,
    /// The image generates a random id, so each node gets a different one.
    Random,
    /// The entrypoint stops.
    Refused,
    /// The directories are formatted with an empty id, at least in the newest release that the image may contain.
    Empty,
}

/// Runs the simulated `entrypoint` in `container`.
pub(super) fn run(
    entrypoint: fn(&mut EntrypointRun<'_>),
    id_variable: &'static str,
    container: EntrypointInput<'_>,
) -> EntrypointResult {
    let has_file = container.file.is_some();
    let file = container.file.unwrap_or_default();
    let mut run = EntrypointRun {
        versions: container.versions,
        anchor: container.anchor,
        has_file,
        has_blank_file: file.is_blank,
        id_variable,
        received: container.environment,
        variables_gap: container.variables_gap,
        overrides: container.overrides,
        environment: container.environment.clone(),
        result: EntrypointResult {
            is_server: has_file,
            settings: file.settings,
            gap: file.gap,
            ..EntrypointResult::default()
        },
    };
    entrypoint(&mut run);

    let EntrypointRun { mut result, environment, .. } = run;
    if result.is_server {
        result.unused_variables = Vec::with_capacity(environment.0.len());
        result.unused_variables.extend(environment.0.into_iter().map(|unused| unused.variable.into_owned()));
    }
    result
}

/// The state of a simulated entrypoint. Lookups see the variables that the container received, not the entrypoint's changes.
pub(super) struct EntrypointRun<'c> {
    pub(super) versions: VersionSet,
    pub(super) anchor: Span,
    pub(super) has_file: bool,
    pub(super) has_blank_file: bool,
    pub(super) result: EntrypointResult,
    /// The image's variable for the cluster id.
    id_variable: &'static str,
    /// The variables as the container has them.
    received: &'c ContainerEnvironment<'c>,
    /// The variables with the entrypoint's changes, without those that have become settings.
    environment: ContainerEnvironment<'c>,
    pub(super) variables_gap: Option<&'c InputGap>,
    overrides: &'c [(Text, Text)],
}

/// How an entrypoint writes properties to Kafka's file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PropertyWriter {
    /// One property on each line, in any order.
    Lines,
    /// Like `Lines`, but with a blank line after each property.
    SpacedLines,
    /// With `sed`, for which some characters are special, and in a known order.
    Sed,
}

impl<'c> EntrypointRun<'c> {
    /// A variable as the container has it, if it is set.
    pub(super) fn get(&self, name: &str) -> Option<&'c Text> {
        self.received.get(name)
    }

    /// A variable as the container has it, if it is set and not empty.
    pub(super) fn non_empty(&self, name: &str) -> Option<&'c Text> {
        self.get(name).filter(|value| !value.as_str().is_empty())
    }

    /// All variables as the container has them.
    pub(super) fn received(&self) -> impl Iterator<Item = &'c Variable> {
        self.received.iter()
    }

    /// Sets a variable for [`Self::write`].
    pub(super) fn set(&mut self, name: &str, value: Text) {
        self.environment.set(Text::decoded(name, value.span()), Some(value), SettingOrigin::Image);
    }

    /// Hides a variable from [`Self::write`].
    pub(super) fn unset(&mut self, name: &str) {
        self.environment.set(Text::decoded(name, self.anchor), None, SettingOrigin::Image);
    }

    /// Returns `value`, the default for an unset variable, or an unknown value if the container may receive more variables.
    ///
    /// Do not use this for the data directory. It must stay known, so that a change that loses the data there is still reported.
    pub(super) fn default_or_unknown(&self, value: Text) -> Text {
        if self.variables_gap.is_some() { Text::hole(value.span()) } else { value }
    }

    /// Sets variables that are unset or empty.
    pub(super) fn set_defaults(&mut self, defaults: &[(&str, &str)]) {
        for (name, value) in defaults {
            if self.non_empty(name).is_none() {
                self.set(name, Text::decoded(*value, self.anchor));
            }
        }
    }

    /// Adds a property that is in no variable.
    pub(super) fn add(&mut self, key: &str, value: Text) {
        self.result.settings.set(Setting::new(Text::decoded(key, self.anchor), value, SettingOrigin::Image));
    }

    /// Adds the properties of a file in the image.
    pub(super) fn add_file(&mut self, file: &[(&str, &str)]) {
        for (key, value) in file {
            self.add(key, Text::decoded(*value, self.anchor));
        }
    }

    /// Adds the settings of `--override`.
    pub(super) fn add_overrides(&mut self) {
        for (key, value) in self.overrides {
            self.result.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
        }
    }

    /// Records why there may be more settings, unless there is a reason already.
    pub(super) fn note_gap(&mut self, span: Span, cause: GapCause, why: &str) {
        self.result.gap.get_or_insert_with(|| InputGap::new(span, cause, why));
    }

    /// Records that there may be more variables, and therefore more settings.
    pub(super) fn note_variables_gap(&mut self) {
        if let Some(gap) = self.variables_gap {
            self.result.gap.get_or_insert_with(|| gap.clone());
        }
    }

    /// Takes the cluster id from the first of these variables that has a value. Returns false if there certainly is none.
    pub(super) fn read_cluster_id_from(&mut self, names: &[&str]) -> bool {
        let given = names.iter().filter_map(|name| self.get(name)).find(|v| !v.as_str().trim().is_empty());
        let Some(id) = given else { return self.variables_gap.is_some() };
        let value = if id.slice().has_hole() { IdValue::Unknown } else { IdValue::Known(id.clone()) };
        self.result.cluster_id = Some(NodeClusterId { value, source: IdSource::Variable, span: id.span() });
        true
    }

    /// Takes the cluster id from the image's `cluster_id_variable`. Returns false if there certainly is none.
    pub(super) fn read_cluster_id(&mut self) -> bool {
        self.read_cluster_id_from(&[self.id_variable])
    }

    /// Takes the cluster id from the image's `cluster_id_variable`, or uses `built_in` if there certainly is none.
    pub(super) fn read_cluster_id_or(&mut self, built_in: &str) {
        if !self.read_cluster_id() {
            let value = IdValue::Known(Text::decoded(built_in, self.anchor));
            self.result.cluster_id =
                Some(NodeClusterId { value, source: IdSource::Image, span: self.anchor });
        }
    }

    /// Writes each variable that has a key according to `variable_to_key` to Kafka's file, and removes it from the environment.
    pub(super) fn write(
        &mut self,
        writer: PropertyWriter,
        variable_to_key: fn(&str, VersionSet) -> Option<String>,
    ) {
        self.result.settings.reserve(self.environment.0.len());
        for AssignedVariable { variable, origin } in std::mem::take(&mut self.environment.0) {
            if variable.value.is_some()
                && let Some(key) = variable_to_key(variable.name.as_str(), self.versions)
            {
                self.write_variable(writer, key, variable.into_owned(), origin);
            } else {
                self.environment.0.push(AssignedVariable { variable, origin });
            }
        }
    }

    /// Writes the line `key=value` for `variable`, and records the settings that Kafka reads from it.
    /// A variable that the user set also marks the container as a server.
    fn write_variable(
        &mut self,
        writer: PropertyWriter,
        key: String,
        variable: Variable,
        origin: SettingOrigin,
    ) {
        let Variable { name, value: Some(value), overrides, .. } = variable else { return };
        self.result.is_server |= origin != SettingOrigin::Image;
        let value = self.written_value(writer, value);
        let source = SourceVariable { name, origin, overrides };

        // Characters such as `=` or a space end a key in a properties file, so the whole line must be parsed.
        if !is_plain_key(&key) {
            let mut line = Text::decoded(key.as_str(), source.name.span());
            line.push_decoded("=", value.place());
            line.push(value.slice());
            self.record_parsed(writer, source, None, properties::parse_text(line.slice()));
            return;
        }
        match properties::try_verbatim_value(value) {
            Ok(value) => self.record(writer, source.into_setting(key, value)),
            Err(value) => {
                let parsed = properties::parse_value(Text::decoded(key.as_str(), source.name.span()), &value);
                self.record_parsed(writer, source, Some(key), parsed);
            }
        }
    }

    /// Returns `value` with holes for the parts that may be different in the written file. Records a gap if `sed` gets a backslash.
    fn written_value(&mut self, writer: PropertyWriter, mut value: Text) -> Text {
        // A person replaces a placeholder such as `{HOST_IP}`, and wurstmeister's script replaces `_{HOSTNAME_COMMAND}`.
        if memchr::memchr2(b'{', b'<', value.as_str().as_bytes()).is_some() {
            value = placeholder::replace_with_holes(&value);
        }
        // `&` and backslashes are special in the replacement text of `sed`.
        if writer != PropertyWriter::Sed || !value.as_str().contains(['&', '\\']) {
            return value;
        }
        if value.as_str().contains('\\') {
            let why =
                "this value has a backslash, which may corrupt the server.properties that the image writes";
            self.note_gap(value.place(), GapCause::StartScript, why);
        }
        Text::hole(value.place())
    }

    /// Records the properties that were parsed from one variable. There are several if its value has line breaks.
    ///
    /// `plain_key` is the key of the first property, unless that was parsed too.
    fn record_parsed(
        &mut self,
        writer: PropertyWriter,
        source: SourceVariable,
        plain_key: Option<String>,
        parsed: Properties,
    ) {
        let trailing_backslash = parsed.problems.iter().find_map(|problem| match problem {
            PropertiesProblem::TrailingBackslash { span, .. } => Some(*span),
            _ => None,
        });
        let mut rest = parsed.properties.into_iter();
        let Some(first) = rest.next() else { return };
        let key = plain_key.unwrap_or_else(|| first.key.as_str().to_owned());
        let origin = source.origin;
        let mut settings = vec![source.into_setting(key, first.value)];
        settings.extend(rest.map(|property| Setting::new(property.key, property.value, origin)));
        // A trailing backslash joins the next line of the file to the value. With `SpacedLines`, that line is blank.
        if let (Some(last), Some(span)) = (settings.last_mut(), trailing_backslash)
            && writer != PropertyWriter::SpacedLines
        {
            last.value.push_hole(span);
            self.note_gap(
                span,
                GapCause::StartScript,
                "a value ends with a backslash, so the next line becomes part of it",
            );
        }
        // If a key is on several lines of the value, the last one applies.
        for (index, setting) in settings.iter().enumerate() {
            if !settings.iter().skip(index + 1).any(|later| later.key() == setting.key()) {
                self.record(writer, setting.clone());
            }
        }
    }

    /// Adds `setting` to the result, with an unknown value if it conflicts with a setting that was written in no known order.
    fn record(&mut self, writer: PropertyWriter, mut setting: Setting) {
        // If two variables become the same key, the order of a hash map decides which is written last, so the value is unknown.
        if writer != PropertyWriter::Sed
            && let Some(old) = self.result.settings.get(setting.key())
            && old.origin != SettingOrigin::File
            && old.value.as_str() != setting.value.as_str()
        {
            setting.value = Text::hole(setting.value.span());
        }
        self.result.settings.set(setting);
    }
}

/// The variable that a setting comes from.
struct SourceVariable {
    name: Text,
    origin: SettingOrigin,
    /// The earlier values that the variable overrides.
    overrides: Vec<Span>,
}

impl SourceVariable {
    fn into_setting(self, key: String, value: Text) -> Setting {
        let SourceVariable { name, origin, overrides } = self;
        // The user never wrote a variable that the entrypoint sets, so the setting is named by its key.
        if origin == SettingOrigin::Image {
            return Setting {
                overridden: overrides,
                ..Setting::new(Text::decoded(key, name.span()), value, origin)
            };
        }
        Setting { name, mapped_key: Some(key.into_boxed_str()), value, origin, overridden: overrides }
    }
}

/// Returns `true` if `key` has only ASCII letters, digits, dots, dashes and underscores.
fn is_plain_key(key: &str) -> bool {
    // A fold without branches is faster than `all`.
    key.bytes().fold(true, |all, b| all & (b.is_ascii_alphanumeric() | matches!(b, b'.' | b'-' | b'_')))
}
