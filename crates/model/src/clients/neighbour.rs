//! Known programs that run next to the brokers, each with all of its settings, whether these come from variables, options or files.

use std::fmt;

use super::application::NeighbourCode;
use crate::deployments::process::Process;
use crate::mention::Mention;
use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::neighbour::{self, KnownProgram, ProgramConnection};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Text;

/// A known program that runs next to the brokers and connects to them.
#[derive(Debug)]
pub struct Neighbour {
    pub program: &'static KnownProgram,
    /// The name of the program's service or file, for display.
    pub name: String,
    /// The program's container, if it runs in one.
    pub process: Option<ProcessRef>,
    /// The folder of the file that configures the program.
    pub folder: String,
    /// The span that represents the whole program. Findings about missing settings point here.
    pub anchor: Span,
    /// The leading numbers of the program's image tag or folder: `[7, 6, 1]`. Empty if they are unknown, and `[u32::MAX]` for the newest
    /// release.
    pub release: Vec<u32>,
    /// The program's settings; see [`neighbour`].
    pub settings: KafkaSettings,
    /// Whether the program certainly has no other settings.
    pub is_complete: bool,
    /// Whether the start script of the vendor's image runs with these variables, unless a Dockerfile changes the script.
    pub is_started_by_image: bool,
    /// Whether one of the program's settings files is not available, or is in another format.
    pub has_unread_files: bool,
    /// Whether something other than `settings` may decide how the program authenticates.
    pub may_authenticate_otherwise: bool,
    /// The location and message of a YAML syntax error in the program's file.
    pub syntax_error: Option<(Span, String)>,
    /// The JAAS file that the program is told to read, if that is available.
    pub jaas_file: Option<Text>,
    /// The commands of each `RUN` in the program's Dockerfile.
    pub build_steps: Vec<Text>,
    /// The profile that must be active for these settings to apply.
    pub profile: Option<String>,
    /// What the program's source code or statements show.
    pub code: NeighbourCode,
}

/// Prints the neighbour's name as a [`Mention`].
impl fmt::Display for Neighbour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Mention { name: &self.name, id: "" }.fmt(f)
    }
}

impl Neighbour {
    /// The setting of `key`, unless it is blank.
    pub fn non_blank_setting(&self, key: &str) -> Option<&Setting> {
        neighbour::login::non_blank_setting(&self.settings, key)
    }

    /// The settings whose keys fit a pattern with `*`.
    pub fn settings_matching<'n>(&'n self, pattern: &'n str) -> impl Iterator<Item = &'n Setting> {
        self.settings.iter().filter(move |s| neighbour::matched_prefix(pattern, s.key()).is_some())
    }

    /// `key` as it is written where `setting` is: a variable's name, or the key itself in a file.
    pub fn key_spelled_like(&self, setting: &Setting, key: &str) -> String {
        let is_variable = setting.mapped_key.is_some() && setting.origin != SettingOrigin::File;
        if is_variable { self.program.variable_for_key(key) } else { key.to_owned() }
    }

    /// The program's connections for which the brokers' addresses are set.
    pub fn connections(&self) -> impl Iterator<Item = NeighbourConnection<'_>> {
        self.program.connections.iter().flat_map(move |connection| {
            let non_blank = self.settings.iter().filter(|s| !s.value.as_str().trim().is_empty());
            non_blank.filter_map(move |servers| {
                let key_prefix = neighbour::matched_prefix(connection.servers_key, servers.key())?;
                if self.is_for_other_system(key_prefix) {
                    return None;
                }
                Some(NeighbourConnection { facts: connection, servers, key_prefix })
            })
        })
    }

    /// Whether the section with this key prefix connects to a system other than Kafka, as a Filebeat input with `type: redis` does.
    fn is_for_other_system(&self, key_prefix: &str) -> bool {
        if key_prefix.is_empty() {
            return false;
        }
        let Some(setting) = self.settings.get(&format!("{key_prefix}type")) else { return false };
        setting.value.known_str().is_some_and(|kind| !kind.contains("kafka"))
    }

    /// The name and value of the setting with the brokers' addresses, for each connection.
    pub fn servers(&self) -> impl Iterator<Item = (Text, Text)> {
        self.connections()
            .map(|connection| (connection.servers.name.clone(), connection.servers.value.clone()))
    }

    /// Whether the program ignores the `address` in its file, because that section is disabled or an argument (`-E key=value`) overrides
    /// it.
    pub fn ignores_address(&self, address: &Text, process: &Process) -> bool {
        self.connections().any(|connection| {
            let servers = connection.servers;
            let is_address_in_file =
                servers.value.span().contains(address.span()) && servers.origin == SettingOrigin::File;
            let is_overridden = || process.actions().mentions(&format!("{}=", servers.key()));
            is_address_in_file && (self.is_section_disabled(servers.key()) || is_overridden())
        })
    }

    /// Whether the section of `key` is switched off, as `output.kafka.enabled: false` does for `output.kafka.hosts`.
    fn is_section_disabled(&self, key: &str) -> bool {
        let Some((section, _)) = key.rsplit_once('.') else { return false };
        self.non_blank_setting(&format!("{section}.enabled"))
            .is_some_and(|enabled| enabled.value.as_str() == "false")
    }

    /// The neighbour's name together with its program: `console (Redpanda Console)`.
    pub fn title(&self) -> String {
        // A generic program name starts with an article, which the title omits.
        match self.program.name.trim_start_matches("a ") {
            program if self.name.rsplit(['/', ':']).next() == Some(program) => self.to_string(),
            program => format!("{self} ({program})"),
        }
    }
}

/// One connection of a [`Neighbour`] to Kafka.
#[derive(Debug)]
pub struct NeighbourConnection<'n> {
    pub facts: &'static ProgramConnection,
    /// The setting with the brokers' addresses.
    pub servers: &'n Setting,
    /// The part of the key that distinguishes this connection from others; see [`neighbour::matched_prefix`].
    pub key_prefix: &'n str,
}
