//! What an image's own entrypoint makes of a container, and the steps from which each image builds its part of it.

use super::environment::{AssignedVariable, ContainerEnvironment};
use crate::kafka::cluster_id::{IdSource, IdValue, NodeClusterId};
use crate::kafka::placeholder;
use crate::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use crate::kafka::version::VersionSet;
use kraftlint_reading::container::Variable;
use kraftlint_reading::gap::{GapCause, InputGap};
use kraftlint_reading::properties;
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A container that runs the entrypoint of its image.
#[derive(Debug)]
pub struct EntrypointInput<'c> {
    /// The Kafka releases that the image may contain.
    pub versions: VersionSet,
    /// The place of values that are in no file.
    pub anchor: Span,
    /// The variables that the entrypoint receives.
    pub environment: &'c ContainerEnvironment<'c>,
    /// Why it may receive more of them.
    pub more_variables: Option<&'c InputGap>,
    /// The configuration file that is mounted where the entrypoint looks for one.
    pub file: Option<ConfigFile>,
    /// `--override key=value` after the entrypoint.
    pub overrides: &'c [(Text, Text)],
}

/// A configuration file in a container.
#[derive(Debug, Default)]
pub struct ConfigFile {
    /// Its settings.
    pub settings: KafkaSettings,
    /// True if it certainly has nothing except white space.
    pub is_blank: bool,
    /// Why it may have more settings.
    pub incomplete: Option<InputGap>,
}

/// What the entrypoint makes of a container.
#[derive(Debug, Default)]
pub struct EntrypointResult {
    /// False if nothing shows that a Kafka server runs in it.
    pub is_server: bool,
    /// The settings of the server.
    pub settings: KafkaSettings,
    /// The variables that did not become settings, in order, if it is a server.
    pub unused: Vec<Variable>,
    /// The cluster id with which it formats the server's directories.
    pub cluster_id: Option<NodeClusterId>,
    /// What it does if there is no cluster id.
    pub missing_id: MissingId,
    /// Why there may be more settings.
    pub incomplete: Option<InputGap>,
}

/// What happens to a container without a cluster id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum MissingId {
    /// No image formats the directories, or nothing is known.
    #[default]
    Unknown,
    /// The image generates a random one, so each node gets a different id.
    Random,
    /// The entrypoint stops.
    Refused,
    /// The directories get an empty one, in the newest of the releases that the image may have.
    Empty,
}

/// What `entrypoint` makes of `container`.
pub(super) fn run(
    entrypoint: fn(&mut EntrypointRun<'_>),
    id_variable: &'static str,
    container: EntrypointInput<'_>,
) -> EntrypointResult {
    let has_file = container.file.is_some();
    let file = container.file.unwrap_or_default();
    let mut start = EntrypointRun {
        versions: container.versions,
        anchor: container.anchor,
        has_file,
        has_blank_file: file.is_blank,
        id_variable,
        received: container.environment,
        more_variables: container.more_variables,
        overrides: container.overrides,
        environment: container.environment.clone(),
        out: EntrypointResult {
            is_server: has_file,
            settings: file.settings,
            incomplete: file.incomplete,
            ..EntrypointResult::default()
        },
    };
    entrypoint(&mut start);
    if start.out.is_server {
        start.out.unused = Vec::with_capacity(start.environment.0.len());
        start.out.unused.extend(start.environment.0.into_iter().map(|s| s.variable.into_owned()));
    }
    start.out
}

/// An entrypoint at work.
pub(super) struct EntrypointRun<'c> {
    pub(super) versions: VersionSet,
    pub(super) anchor: Span,
    pub(super) has_file: bool,
    pub(super) has_blank_file: bool,
    pub(super) out: EntrypointResult,
    /// The image's variable for the cluster id.
    id_variable: &'static str,
    /// The variables as the container has them.
    received: &'c ContainerEnvironment<'c>,
    /// The variables with the entrypoint's changes, without those that have become settings.
    environment: ContainerEnvironment<'c>,
    pub(super) more_variables: Option<&'c InputGap>,
    overrides: &'c [(Text, Text)],
}

/// How an entrypoint writes properties to Kafka's file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PropertyWriter {
    /// One on each line, in any order.
    Lines,
    /// The same, with blank lines in between.
    SpacedLines,
    /// With `sed`, for which some characters are special, and in a known order.
    Sed,
}

impl<'c> EntrypointRun<'c> {
    /// A variable as the container has it, if it is set.
    pub(super) fn get(&self, name: &str) -> Option<&'c Text> {
        self.received.get(name)
    }

    /// The same, if it is not empty.
    pub(super) fn filled(&self, name: &str) -> Option<&'c Text> {
        self.get(name).filter(|value| !value.as_str().is_empty())
    }

    /// All variables as the container has them.
    pub(super) fn received(&self) -> impl Iterator<Item = &'c Variable> {
        self.received.iter()
    }

    /// Sets a variable.
    pub(super) fn set(&mut self, name: &str, value: Text) {
        self.environment.set(Text::decoded(name, value.span()), Some(value), SettingOrigin::Image);
    }

    /// Unsets a variable.
    pub(super) fn unset(&mut self, name: &str) {
        self.environment.set(Text::decoded(name, self.anchor), None, SettingOrigin::Image);
    }

    /// What it uses in place of a variable that is not set. That is unknown if it may receive more variables.
    ///
    /// Not for the data directory: it stays known, so that a change that loses the data there is still reported.
    pub(super) fn fallback(&self, value: Text) -> Text {
        if self.more_variables.is_some() { Text::hole(value.span()) } else { value }
    }

    /// Sets variables that are unset or empty.
    pub(super) fn defaults(&mut self, defaults: &[(&str, &str)]) {
        for (name, value) in defaults {
            if self.filled(name).is_none() {
                self.set(name, Text::decoded(*value, self.anchor));
            }
        }
    }

    /// Adds a property that is in no variable.
    pub(super) fn add(&mut self, key: &str, value: Text) {
        self.out.settings.set(Setting::new(Text::decoded(key, self.anchor), value, SettingOrigin::Image));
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
            self.out.settings.set(Setting::new(key.clone(), value.clone(), SettingOrigin::Override));
        }
    }

    /// Records why there may be more settings, unless there is a reason already.
    pub(super) fn note_gap(&mut self, span: Span, cause: GapCause, why: &str) {
        self.out.incomplete.get_or_insert_with(|| InputGap::new(span, cause, why));
    }

    /// Records that there may be more variables, and therefore more settings.
    pub(super) fn note_more_variables(&mut self) {
        if let Some(gap) = self.more_variables {
            self.out.incomplete.get_or_insert_with(|| gap.clone());
        }
    }

    /// Takes the cluster id from the first of these variables that has a value. Returns false if there certainly is none.
    pub(super) fn cluster_id_from(&mut self, names: &[&str]) -> bool {
        let set = names.iter().filter_map(|name| self.get(name)).find(|v| !v.as_str().trim().is_empty());
        let Some(id) = set else { return self.more_variables.is_some() };
        let value = if id.slice().has_hole() { IdValue::Unknown } else { IdValue::Known(id.clone()) };
        self.out.cluster_id = Some(NodeClusterId { value, source: IdSource::Variable, span: id.span() });
        true
    }

    /// The same with the image's `cluster_id_variable`.
    pub(super) fn cluster_id(&mut self) -> bool {
        self.cluster_id_from(&[self.id_variable])
    }

    /// The same. Without that variable, the image uses its `own`.
    pub(super) fn cluster_id_or(&mut self, own: &str) {
        if !self.cluster_id() {
            let value = IdValue::Known(Text::decoded(own, self.anchor));
            self.out.cluster_id = Some(NodeClusterId { value, source: IdSource::Image, span: self.anchor });
        }
    }

    /// Writes each variable that becomes a `property` to Kafka's file.
    pub(super) fn write(&mut self, writer: PropertyWriter, property: fn(&str, VersionSet) -> Option<String>) {
        self.out.settings.reserve(self.environment.0.len());
        for AssignedVariable { variable, origin } in std::mem::take(&mut self.environment.0) {
            if variable.value.is_some()
                && let Some(key) = property(variable.name.as_str(), self.versions)
            {
                self.write_one(writer, key, variable.into_owned(), origin);
            } else {
                self.environment.0.push(AssignedVariable { variable, origin });
            }
        }
    }

    fn write_one(&mut self, writer: PropertyWriter, key: String, variable: Variable, origin: SettingOrigin) {
        let Variable { name, value: Some(value), overrides, .. } = variable else { return };
        self.out.is_server |= origin != SettingOrigin::Image;
        // `{HOST_IP}`, which a person or the image's script (wurstmeister's `_{HOSTNAME_COMMAND}`) replaces.
        let value = match memchr::memchr2(b'{', b'<', value.as_str().as_bytes()).is_some() {
            true => placeholder::unknown(&value),
            false => value,
        };
        let value = match writer == PropertyWriter::Sed && value.as_str().contains(['&', '\\']) {
            true => {
                if value.as_str().contains('\\') {
                    let why = "this value has a backslash, which may corrupt the server.properties that the image writes";
                    self.note_gap(value.place(), GapCause::StartScript, why);
                }
                Text::hole(value.place())
            }
            false => value,
        };
        let named = |name: Text, key: String, value: Text, overrides: Vec<Span>| match origin {
            // It is not on any line that the user wrote.
            SettingOrigin::Image => {
                Setting { overrides, ..Setting::new(Text::decoded(key, name.span()), value, origin) }
            }
            _ => Setting { name, mapped: Some(key.into_boxed_str()), value, origin, overrides },
        };
        // Once it is in the file, a name with other characters is parsed like any other key.
        let is_plain = key
            .bytes()
            .fold(true, |all, b| all & (b.is_ascii_alphanumeric() | matches!(b, b'.' | b'-' | b'_')));
        let value = match if is_plain { properties::plain_value(value) } else { Err(value) } {
            Ok(value) => return self.put(writer, named(name, key, value, overrides)),
            Err(value) => value,
        };
        let known = Text::decoded(key.as_str(), name.span());
        let parsed = if is_plain {
            properties::parse_value(known, &value)
        } else {
            let mut line = known;
            line.push_decoded("=", value.place());
            line.push(value.slice());
            properties::parse_text(line.slice())
        };
        let open_end = parsed.problems.iter().find_map(|p| match p {
            properties::PropertiesProblem::OpenEnd { span, .. } => Some(*span),
            _ => None,
        });
        let mut rest = parsed.properties.into_iter();
        let Some(first) = rest.next() else { return };
        let key = if is_plain { key } else { first.key.as_str().to_owned() };
        let mut lines = vec![named(name, key, first.value, overrides)];
        lines.extend(rest.map(|p| Setting::new(p.key, p.value, origin)));
        if let (Some(last), Some(span)) = (lines.last_mut(), open_end)
            && writer != PropertyWriter::SpacedLines
        {
            last.value.push_hole(span);
            self.note_gap(
                span,
                GapCause::StartScript,
                "a value ends with a backslash, so the next line becomes part of it",
            );
        }
        // If a variable is on several lines, the last one counts.
        for at in 0..lines.len() {
            let (Some(line), later) = (lines.get(at), lines.get(at + 1..)) else { continue };
            if !later.unwrap_or_default().iter().any(|l| l.key() == line.key()) {
                self.put(writer, line.clone());
            }
        }
    }

    fn put(&mut self, writer: PropertyWriter, mut setting: Setting) {
        // The order of a hash map decides which of two variables is written last.
        if writer != PropertyWriter::Sed
            && let Some(old) = self.out.settings.get(setting.key())
            && old.origin != SettingOrigin::File
            && old.value.as_str() != setting.value.as_str()
        {
            setting.value = Text::hole(setting.value.span());
        }
        self.out.settings.set(setting);
    }
}
