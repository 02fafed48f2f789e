//! Known programs that run next to the brokers, each with all of its settings, whether these come from variables, options or files.

use std::fmt;

use super::application::OwnCode;
use crate::deployments::deployment::Process;
use crate::mention::Mention;
use crate::table::ProcessRef;
use kraftlint_knowledge::kafka::setting::{KafkaSettings, Setting, SettingOrigin};
use kraftlint_knowledge::neighbour::login::{ConnectionCredentials, LoginKeys, LoginPart};
use kraftlint_knowledge::neighbour::{self, KnownProgram, ProgramConnection, PropertiesParser};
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
    pub has_other_files: bool,
    /// Whether something other than `settings` may decide how the program authenticates.
    pub has_other_login: bool,
    /// The location and message of a YAML syntax error in the program's file.
    pub syntax_error: Option<(Span, String)>,
    /// The JAAS file that the program is told to read, if that is available.
    // RENAME jaas_file
    pub login_file: Option<Text>,
    /// The commands of each `RUN` in the program's Dockerfile.
    pub build_steps: Vec<Text>,
    /// The profile that must be active for these settings to apply.
    pub profile: Option<String>,
    pub code: OwnCode,
}

/// One connection of a [`Neighbour`] to Kafka.
#[derive(Debug)]
pub struct NeighbourConnection<'n> {
    pub connection: &'static ProgramConnection,
    /// The setting with the brokers' addresses.
    pub servers: &'n Setting,
    /// The part of the key that distinguishes this connection from others; see [`neighbour::base`].
    // RENAME key_prefix
    pub base: &'n str,
}

/// Prints the neighbour's name as a [`Mention`].
impl fmt::Display for Neighbour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Mention { name: &self.name, id: "" }.fmt(f)
    }
}

impl Neighbour {
    /// The setting of `key`, unless it is blank.
    // RENAME non_blank_setting
    pub fn get(&self, key: &str) -> Option<&Setting> {
        neighbour::login::filled(&self.settings, key)
    }

    /// The settings whose keys fit a pattern with `*`.
    // RENAME settings_matching
    pub fn all<'n>(&'n self, pattern: &'n str) -> impl Iterator<Item = &'n Setting> {
        self.settings.iter().filter(move |s| neighbour::base(pattern, s.key()).is_some())
    }

    /// `key` as it is written where `setting` is: a variable's name, or the key itself in a file.
    pub fn written_like(&self, setting: &Setting, key: &str) -> String {
        let is_variable = setting.mapped.is_some() && setting.origin != SettingOrigin::File;
        if is_variable { self.program.variable(key) } else { key.to_owned() }
    }

    /// The program's connections for which the brokers' addresses are set.
    // RENAME connections
    pub fn links(&self) -> impl Iterator<Item = NeighbourConnection<'_>> {
        self.program.connections.iter().flat_map(move |connection| {
            let found = self.settings.iter().filter(|s| !s.value.as_str().trim().is_empty());
            found.filter_map(move |servers| {
                let base = neighbour::base(connection.servers, servers.key())?;
                if self.is_for_other_system(base) {
                    return None;
                }
                Some(NeighbourConnection { connection, servers, base })
            })
        })
    }

    /// Whether the section with the key prefix `base` connects to another system than Kafka, as a Filebeat input with `type: redis` does.
    fn is_for_other_system(&self, base: &str) -> bool {
        if base.is_empty() {
            return false;
        }
        let Some(setting) = self.settings.get(&format!("{base}type")) else { return false };
        setting.value.known().is_some_and(|kind| !kind.contains("kafka"))
    }

    /// The name and value of the setting with the brokers' addresses, for each connection.
    pub fn servers(&self) -> impl Iterator<Item = (Text, Text)> {
        self.links().map(|link| (link.servers.name.clone(), link.servers.value.clone()))
    }

    /// Whether the program ignores the `address` in its file, because that section is disabled or an argument (`-E key=value`) overrides
    /// it.
    pub fn ignores(&self, address: &Text, process: &Process) -> bool {
        self.links().filter(|link| link.servers.value.span().contains(address.span())).any(|link| {
            let key = link.servers.key();
            let switch = key.rsplit_once('.').and_then(|(part, _)| self.get(&format!("{part}.enabled")));
            let is_overridden = || process.actions().mentions(&format!("{key}="));
            link.servers.origin == SettingOrigin::File
                && (switch.is_some_and(|s| s.value.as_str() == "false") || is_overridden())
        })
    }

    /// The protocol and credentials for the brokers in the setting called `name` (a variable, an option or a key, as written). `None` if
    /// that setting has no brokers' addresses.
    pub fn credentials(&self, name: &str) -> Option<ConnectionCredentials<'_>> {
        let link =
            self.links().find(|link| link.servers.name.as_str() == name && link.connection.who.is_none())?;
        Some(self.credentials_of(&link))
    }

    /// Whether the connection in the setting called `name` has credentials, but lacks the setting that enables them. KL815 reports that.
    pub fn has_unused_login(&self, name: &str) -> bool {
        let Some(link) = self.links().find(|link| link.servers.name.as_str() == name) else { return false };
        // The producers and consumers of a Connect worker have their own credentials.
        let is_for_worker_client = |key: &str| {
            neighbour::connect::is_worker(self.program)
                && ["producer.", "consumer."].iter().any(|start| key.starts_with(start))
        };
        let is_for_login = |s: &Setting| {
            s.key()
                .strip_prefix(link.base)
                .is_some_and(|key| key.contains("sasl") && !is_for_worker_client(key))
        };
        let has_login = match &link.connection.login {
            // Burrow defines its credentials at the top level of its file.
            LoginKeys::Own(own) => {
                !own.set_for_login(link.base, &self.settings).is_empty()
                    || self.all("sasl.*.username").next().is_some()
            }
            _ => self.settings.iter().any(is_for_login),
        };
        has_login && matches!(self.credentials_of(&link).protocol, LoginPart::Default(_))
    }

    /// The protocol and credentials that the program uses for one connection.
    pub fn credentials_of<'n>(&'n self, link: &NeighbourConnection<'n>) -> ConnectionCredentials<'n> {
        let common = link.connection.login.credentials(link.base, &self.settings, self.is_complete);
        // An application may have one address for all of its clients, but separate credentials for each.
        let is_shared =
            self.program.parser == PropertiesParser::Framework && !is_for_one_client_kind(link.servers.key());
        let is_overridden = |part: &str| {
            is_shared
                && self.settings.iter().any(|s| s.key().contains(part) && is_for_one_client_kind(s.key()))
        };
        if self.has_other_login || is_overridden("security.protocol") {
            return ConnectionCredentials::UNKNOWN;
        }
        if is_overridden(".sasl.") {
            return ConnectionCredentials { protocol: common.protocol, ..ConnectionCredentials::UNKNOWN };
        }
        common
    }

    /// Whether anything may set the security protocol of any of the program's connections.
    // RENAME may_set_protocol
    pub fn names_protocol(&self) -> bool {
        self.has_other_login || self.settings.iter().any(|s| s.key().ends_with("security.protocol"))
    }

    /// The neighbour's name together with its program: `console (Redpanda Console)`.
    pub fn title(&self) -> String {
        match self.program.name.trim_start_matches("a ") {
            program if self.name.rsplit(['/', ':']).next() == Some(program) => self.to_string(),
            program => format!("{self} ({program})"),
        }
    }
}

/// Whether a framework's `key` only applies to its consumers, its producers or its streams.
fn is_for_one_client_kind(key: &str) -> bool {
    [".consumer", ".producer", ".streams.", ".incoming.", ".outgoing."].iter().any(|part| key.contains(part))
}
