//! What the file or the variables of a program say about the Kafka clients inside it. The facts about programs are in
//! [`kraftlint_knowledge::neighbour`].

use kraftlint_knowledge::kafka::catalog::ConfigScope;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::neighbour::clients::{ClientSetting, EmbeddedClients};
use kraftlint_knowledge::neighbour::variables::{bare, names_servers};
use kraftlint_knowledge::neighbour::{self, KnownProgram, application};
use kraftlint_model::{ClientKind, Neighbour};
use kraftlint_reading::properties::{Properties, Property};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;
use kraftlint_reading::words::contains_any;

/// A setting as in the file; in YAML, with the keys on its path joined by dots.
#[derive(Debug, Clone)]
pub(crate) struct ProgramEntry {
    pub(crate) key: Text,
    pub(crate) value: Text,
}

/// The entries of a property file.
pub(crate) fn entries(properties: &Properties) -> Vec<ProgramEntry> {
    let entry = |p: &Property| ProgramEntry { key: p.key.clone(), value: p.value.clone() };
    properties.properties.iter().map(entry).collect()
}

/// A file's settings for the clients in a program.
#[derive(Debug)]
pub(crate) struct EmbeddedClientSettings {
    /// The values with brokers' addresses, and their keys.
    pub(crate) bootstrap: Vec<(Text, Text)>,
    /// Their settings, by kind of client.
    pub(crate) parts: Vec<(ClientKind, KafkaSettings)>,
}

impl EmbeddedClientSettings {
    /// The client settings in `entries`; `None` if there are none.
    pub(crate) fn new(program: &KnownProgram, entries: &[ProgramEntry]) -> Option<EmbeddedClientSettings> {
        EmbeddedClientSettings { bootstrap: bootstrap(entries), parts: parts(program, entries) }.filled()
    }

    pub(crate) fn filled(self) -> Option<EmbeddedClientSettings> {
        (!self.bootstrap.is_empty() || !self.parts.is_empty()).then_some(self)
    }
}

pub(crate) fn bootstrap<'e>(entries: impl IntoIterator<Item = &'e ProgramEntry>) -> Vec<(Text, Text)> {
    let named =
        entries.into_iter().filter(|e| names_servers(e.key.as_str()) && !e.value.as_str().trim().is_empty());
    named.map(|e| (e.key.clone(), e.value.clone())).collect()
}

/// How the list of files calls a program's file.
pub(crate) fn title(program: &KnownProgram) -> String {
    format!("settings of {}", program.name)
}

/// The settings of the clients in a program, by kind.
pub(crate) fn parts(program: &KnownProgram, entries: &[ProgramEntry]) -> Vec<(ClientKind, KafkaSettings)> {
    let mut found = Vec::new();
    for (rank, clients) in program.clients.iter().enumerate() {
        for entry in entries {
            let Some(key) = clients.key(entry.key.as_str(), entry.value.as_str()) else { continue };
            let setting = Setting::new(entry.key.clone(), entry.value.clone(), SettingOrigin::File);
            found.push((ClientSetting { key: key.to_owned(), kinds: clients.kinds, rank }, setting));
        }
    }
    if program.name == application::LIBRDKAFKA.name {
        found.extend(limit_of_librdkafka(entries));
    }
    by_kind(found)
}

/// The size limit of a librdkafka producer. It has the same name as the broker's limit.
fn limit_of_librdkafka(entries: &[ProgramEntry]) -> Option<(ClientSetting, Setting)> {
    let get = |key: &str| entries.iter().rfind(|entry| entry.key.as_str() == key);
    // Consumers have this setting, too. With compression, the broker gets less.
    let is_other = |key: &str| {
        contains_any(key, &["group.", "offset", "fetch.", "partition.eof", "queued.", "compression."])
    };
    if entries.iter().any(|entry| is_other(entry.key.as_str())) {
        return None;
    }

    let ProgramEntry { key: name, value } = get("message.max.bytes")?.clone();
    let of = ClientSetting { key: "max.request.size".to_owned(), kinds: &[ConfigScope::Producer], rank: 0 };
    Some((of, Setting::new(name, value, SettingOrigin::File)))
}

/// Gives each kind of client its settings. Those that none of them knows are the program's own.
pub(crate) fn by_kind(mut found: Vec<(ClientSetting, Setting)>) -> Vec<(ClientKind, KafkaSettings)> {
    found.order_by_key(|(of, _)| of.rank);
    let kinds = [ClientKind::Producer, ClientKind::Consumer, ClientKind::Admin].into_iter();
    let of_kind = kinds.filter_map(|kind| {
        let scope = kind.scope()?;
        let own = found
            .iter()
            .filter(|(of, _)| of.kinds.contains(&scope) && EmbeddedClients::knows(scope, &of.key));
        let settings: KafkaSettings =
            own.map(|(of, setting)| setting.clone().for_key(of.key.as_str())).collect();
        (!settings.is_empty()).then_some((kind, settings))
    });
    of_kind.collect()
}

/// The program that a file configures. Its keys are as written.
pub(crate) fn of_file(
    program: &'static KnownProgram,
    file: FileId,
    name: &str,
    folder: &str,
    entries: Vec<ProgramEntry>,
) -> Neighbour {
    let first = entries.first().map(|entry| entry.key.span());
    let mut settings = entries.into_iter().map(|entry| in_file(entry.key, entry.value, false)).collect();
    neighbour::burrow::follow_profiles(&mut settings);
    Neighbour {
        program,
        name: name.to_owned(),
        process: None,
        folder: folder.to_owned(),
        anchor: first.unwrap_or(Span { file, start: 0, end: 0 }),
        release: Vec::new(),
        settings,
        is_complete: true,
        is_started_by_image: false,
        has_other_files: false,
        has_other_login: false,
        login_file: None,
        build_steps: Vec::new(),
        syntax_error: None,
        profile: None,
        code: Default::default(),
    }
}

/// A setting from a file. Programs that also read variables ignore the case of their keys.
pub(crate) fn in_file(key: Text, value: Text, is_folded: bool) -> Setting {
    let folded = is_folded.then(|| key.as_str().to_lowercase().into());
    Setting { name: key, mapped: folded, value, origin: SettingOrigin::File, overrides: Vec::new() }
}

/// Does this key, variable or option set a part of a login?
pub(crate) fn is_for_login(name: &str) -> bool {
    let name = bare(name);
    contains_any(&name, &["securityprotocol", "sasl", "jaas"])
}

/// Adds the options of a command: `--key=value`, `--key value`, and `--key` for a switch.
pub(crate) fn options(words: &[Text], settings: &mut KafkaSettings) {
    let mut words = words.iter().peekable();
    while let Some(word) = words.next() {
        let Some(option) = word.as_str().strip_prefix("--").filter(|option| !option.is_empty()) else {
            continue;
        };
        let start = word.as_str().len() - option.len();
        let whole = word.slice().range(start..word.as_str().len());
        let (key, value) = match whole.split_once(b'=') {
            Some((key, value)) => (key, value.to_text()),
            None => match words.next_if(|next| !next.as_str().starts_with('-')) {
                Some(next) => (whole, next.clone()),
                None => (whole, Text::decoded("true", word.span())),
            },
        };
        let name = Text::decoded(format!("--{key}"), key.span());
        settings.set(Setting::new(name, value, SettingOrigin::Override).for_key(key.as_str().to_lowercase()));
    }
}
