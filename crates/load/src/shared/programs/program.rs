//! Converts the file entries and options of a program, such as Kafka Connect, to its own settings and those of its Kafka clients.
//!
//! The facts about each program are in [`kraftlint_knowledge::neighbour`].

use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::neighbour::clients::{ClientSetting, EmbeddedClients};
use kraftlint_knowledge::neighbour::variables::{may_hold_servers, relaxed_name};
use kraftlint_knowledge::neighbour::{self, KnownProgram, application};
use kraftlint_model::{ClientKind, Neighbour};
use kraftlint_reading::properties::{Properties, Property};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// A key and value from a program's configuration file. In YAML, the key is the path of keys joined by dots.
#[derive(Debug, Clone)]
pub(crate) struct ProgramEntry {
    pub(crate) key: Text,
    pub(crate) value: Text,
}

/// Returns the entries of a property file.
pub(crate) fn property_entries(properties: &Properties) -> Vec<ProgramEntry> {
    let entry =
        |property: &Property| ProgramEntry { key: property.key.clone(), value: property.value.clone() };
    properties.properties.iter().map(entry).collect()
}

/// The settings that a file has for the Kafka clients inside a program.
#[derive(Debug)]
pub(crate) struct EmbeddedClientSettings {
    /// The key and value of each entry with broker addresses.
    pub(crate) bootstrap: Vec<(Text, Text)>,
    /// The settings for each kind of client.
    pub(crate) settings_by_kind: Vec<(ClientKind, KafkaSettings)>,
}

impl EmbeddedClientSettings {
    /// Extracts the client settings from `entries`. Returns `None` if there are none.
    pub(crate) fn new(program: &KnownProgram, entries: &[ProgramEntry]) -> Option<EmbeddedClientSettings> {
        EmbeddedClientSettings {
            bootstrap: bootstrap_entries(entries),
            settings_by_kind: client_settings_by_kind(program, entries),
        }
        .non_empty()
    }

    /// Returns `None` if there are neither broker addresses nor client settings.
    pub(super) fn non_empty(self) -> Option<EmbeddedClientSettings> {
        if self.bootstrap.is_empty() && self.settings_by_kind.is_empty() { None } else { Some(self) }
    }
}

/// Returns the key and value of each entry that sets broker addresses, unless the value is blank.
pub(crate) fn bootstrap_entries<'e>(
    entries: impl IntoIterator<Item = &'e ProgramEntry>,
) -> Vec<(Text, Text)> {
    entries
        .into_iter()
        .filter(|entry| may_hold_servers(entry.key.as_str()) && !entry.value.as_str().trim().is_empty())
        .map(|entry| (entry.key.clone(), entry.value.clone()))
        .collect()
}

/// Returns the description of a program's configuration file in the list of files.
pub(crate) fn file_description(program: &KnownProgram) -> String {
    format!("settings of {}", program.name)
}

/// Returns the settings that `entries` give each kind of client inside `program`.
pub(crate) fn client_settings_by_kind(
    program: &KnownProgram,
    entries: &[ProgramEntry],
) -> Vec<(ClientKind, KafkaSettings)> {
    let mut settings = Vec::new();
    for (rank, clients) in program.clients.iter().enumerate() {
        for entry in entries {
            let Some(key) = clients.kafka_key(entry.key.as_str(), entry.value.as_str()) else { continue };
            let setting = Setting::new(entry.key.clone(), entry.value.clone(), SettingOrigin::File);
            settings.push((ClientSetting { key: key.to_owned(), kinds: clients.kinds, rank }, setting));
        }
    }
    if program.name == application::LIBRDKAFKA.name {
        settings.extend(librdkafka_producer_limit(entries));
    }
    group_by_client_kind(settings)
}

/// Returns librdkafka's `message.max.bytes` as a producer's `max.request.size`, unless it may not limit what a broker receives.
fn librdkafka_producer_limit(entries: &[ProgramEntry]) -> Option<(ClientSetting, Setting)> {
    // Consumers have this setting, too. With compression, the broker receives less than the limit.
    let is_consumer_or_compression_key = |key: &str| {
        contains_any(key, &["group.", "offset", "fetch.", "partition.eof", "queued.", "compression."])
    };
    if entries.iter().any(|entry| is_consumer_or_compression_key(entry.key.as_str())) {
        return None;
    }

    let ProgramEntry { key: name, value } =
        entries.iter().rfind(|entry| entry.key.as_str() == "message.max.bytes")?.clone();
    let client_setting =
        ClientSetting { key: "max.request.size".to_owned(), kinds: &[ConfigScope::Producer], rank: 0 };
    Some((client_setting, Setting::new(name, value, SettingOrigin::File)))
}

/// Groups settings by the kinds of clients that they are for. A setting that no client knows belongs to the program, and is dropped.
pub(crate) fn group_by_client_kind(
    mut settings: Vec<(ClientSetting, Setting)>,
) -> Vec<(ClientKind, KafkaSettings)> {
    settings.order_by_key(|(client_setting, _)| client_setting.rank);

    let mut groups = Vec::new();
    for kind in [ClientKind::Producer, ClientKind::Consumer, ClientKind::Admin] {
        let Some(scope) = kind.scope() else { continue };
        let client_settings: KafkaSettings = settings
            .iter()
            .filter(|(client_setting, _)| {
                client_setting.kinds.contains(&scope)
                    && EmbeddedClients::is_kafka_key(scope, &client_setting.key)
            })
            .map(|(client_setting, setting)| setting.clone().for_key(client_setting.key.as_str()))
            .collect();
        if !client_settings.is_empty() {
            groups.push((kind, client_settings));
        }
    }
    groups
}

/// Builds the neighbour that `file` configures. The keys keep their case, and Burrow's client profiles are applied.
pub(crate) fn neighbour_from_file(
    program: &'static KnownProgram,
    file: FileId,
    name: &str,
    folder: &str,
    entries: Vec<ProgramEntry>,
) -> Neighbour {
    let first_key = entries.first().map(|entry| entry.key.span());
    let ignores_case = false;
    let mut settings =
        entries.into_iter().map(|entry| file_setting(entry.key, entry.value, ignores_case)).collect();
    neighbour::burrow::apply_client_profiles(&mut settings);
    Neighbour {
        program,
        name: name.to_owned(),
        process: None,
        folder: folder.to_owned(),
        anchor: first_key.unwrap_or(Span { file, start: 0, end: 0 }),
        release: Vec::new(),
        settings,
        is_complete: true,
        is_started_by_image: false,
        has_unread_files: false,
        may_authenticate_otherwise: false,
        jaas_file: None,
        build_steps: Vec::new(),
        syntax_error: None,
        profile: None,
        code: Default::default(),
    }
}

/// Builds a setting from a file. `ignores_case` maps the key to lower case, as needed for programs that also read it from variables.
pub(crate) fn file_setting(key: Text, value: Text, ignores_case: bool) -> Setting {
    let lower_case_key = ignores_case.then(|| key.as_str().to_lowercase().into());
    Setting {
        name: key,
        mapped_key: lower_case_key,
        value,
        origin: SettingOrigin::File,
        overridden: Vec::new(),
    }
}

/// Returns `true` if a key, variable or option configures the security protocol or SASL.
pub(crate) fn is_authentication_setting(name: &str) -> bool {
    let name = relaxed_name(name);
    contains_any(&name, &["securityprotocol", "sasl", "jaas"])
}

/// Adds the long options among `words` to `settings`: `--key=value`, `--key value`, and a bare `--key`, which means `true`.
pub(crate) fn add_command_options(words: &[Text], settings: &mut KafkaSettings) {
    let mut words = words.iter().peekable();
    while let Some(word) = words.next() {
        let Some(option) = word.as_str().strip_prefix("--").filter(|option| !option.is_empty()) else {
            continue;
        };
        let start = word.as_str().len() - option.len();
        let without_dashes = word.slice().range(start..word.as_str().len());
        let (key, value) = match without_dashes.split_once(b'=') {
            Some((key, value)) => (key, value.to_text()),
            None => match words.next_if(|next| !next.as_str().starts_with('-')) {
                Some(next) => (without_dashes, next.clone()),
                None => (without_dashes, Text::decoded("true", word.span())),
            },
        };
        let name = Text::decoded(format!("--{key}"), key.span());
        settings.set(Setting::new(name, value, SettingOrigin::Override).for_key(key.as_str().to_lowercase()));
    }
}
