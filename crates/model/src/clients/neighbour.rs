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

/// A program beside the brokers.
#[derive(Debug)]
pub struct Neighbour {
    /// The facts about it.
    pub program: &'static KnownProgram,
    /// Its service or file, for display.
    pub name: String,
    /// Project and service, if it is a service.
    pub process: Option<ProcessRef>,
    /// The folder of the file that configures it.
    pub folder: String,
    /// The place that represents all of it, for findings about missing settings.
    pub anchor: Span,
    /// The leading numbers of its image's tag, or of its folder: `[7, 6, 1]`. Empty if they are unknown, and `[u32::MAX]` for the newest release.
    pub release: Vec<u32>,
    /// Its settings; see [`neighbour`].
    pub settings: KafkaSettings,
    /// There cannot be any other settings.
    pub is_complete: bool,
    /// The start script of the vendor's image runs with these variables, unless a Dockerfile changes it.
    pub is_started_by_image: bool,
    /// A file with settings is not available, or in another format.
    pub has_other_files: bool,
    /// Something other than these settings may decide how it logs in.
    pub has_other_login: bool,
    /// The place at which its file is not YAML, and why.
    pub syntax_error: Option<(Span, String)>,
    /// The JAAS file that it is told to read, if it is here.
    pub login_file: Option<Text>,
    /// The commands of each `RUN` in its Dockerfile.
    pub build_steps: Vec<Text>,
    /// The profile that somebody has to choose for these settings to count.
    pub profile: Option<String>,
    /// What the code that it runs says.
    pub code: OwnCode,
}

/// One of its connections to Kafka.
#[derive(Debug)]
pub struct NeighbourConnection<'n> {
    /// The facts about it.
    pub connection: &'static ProgramConnection,
    /// The setting with the brokers' addresses.
    pub servers: &'n Setting,
    /// The part of the key that distinguishes this connection from others; see [`neighbour::base`].
    pub base: &'n str,
}

/// Its name.
impl fmt::Display for Neighbour {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        Mention { name: &self.name, id: "" }.fmt(f)
    }
}

impl Neighbour {
    /// The setting of `key`, unless it is blank.
    pub fn get(&self, key: &str) -> Option<&Setting> {
        neighbour::login::filled(&self.settings, key)
    }

    /// The settings whose keys fit a pattern with `*`.
    pub fn all<'n>(&'n self, pattern: &'n str) -> impl Iterator<Item = &'n Setting> {
        self.settings.iter().filter(move |s| neighbour::base(pattern, s.key()).is_some())
    }

    /// `key` as it is written where `setting` is: a variable's name, or the key itself in a file.
    pub fn written_like(&self, setting: &Setting, key: &str) -> String {
        let is_variable = setting.mapped.is_some() && setting.origin != SettingOrigin::File;
        if is_variable { self.program.variable(key) } else { key.to_owned() }
    }

    /// Its connections whose addresses are set.
    pub fn links(&self) -> impl Iterator<Item = NeighbourConnection<'_>> {
        self.program.connections.iter().flat_map(move |connection| {
            let found = self.settings.iter().filter(|s| !s.value.as_str().trim().is_empty());
            found.filter_map(move |servers| {
                let base = neighbour::base(connection.servers, servers.key())?;
                // One of several parts may be for another system: `type: redis`.
                let is_other = |s: &Setting| s.value.known().is_some_and(|kind| !kind.contains("kafka"));
                if !base.is_empty() && self.settings.get(&format!("{base}type")).is_some_and(is_other) {
                    return None;
                }
                Some(NeighbourConnection { connection, servers, base })
            })
        })
    }

    /// The settings with the brokers' addresses of its connections, by name.
    pub fn servers(&self) -> impl Iterator<Item = (Text, Text)> {
        self.links().map(|link| (link.servers.name.clone(), link.servers.value.clone()))
    }

    /// Is `address` in a setting that it does not use: of a part that is turned off, or one that an argument overrides (`-E key=value`)?
    pub fn ignores(&self, address: &Text, process: &Process) -> bool {
        self.links().filter(|link| link.servers.value.span().contains(address.span())).any(|link| {
            let key = link.servers.key();
            let switch = key.rsplit_once('.').and_then(|(part, _)| self.get(&format!("{part}.enabled")));
            let is_overridden = || process.actions().mentions(&format!("{key}="));
            link.servers.origin == SettingOrigin::File
                && (switch.is_some_and(|s| s.value.as_str() == "false") || is_overridden())
        })
    }

    /// What it uses to connect to the brokers in the setting called `name` (a variable, an option or a key, as written). `None` if
    /// that setting has no brokers' addresses.
    pub fn credentials(&self, name: &str) -> Option<ConnectionCredentials<'_>> {
        let link =
            self.links().find(|link| link.servers.name.as_str() == name && link.connection.who.is_none())?;
        Some(self.credentials_of(&link))
    }

    /// Does it have settings for a login at these brokers, but not the one that turns it on? KL815 reports that.
    pub fn has_unused_login(&self, name: &str) -> bool {
        let Some(link) = self.links().find(|link| link.servers.name.as_str() == name) else { return false };
        // The producers and consumers of a Connect worker have logins of their own.
        let is_of_others = |key: &str| {
            neighbour::connect::is_worker(self.program)
                && ["producer.", "consumer."].iter().any(|start| key.starts_with(start))
        };
        let is_for_login = |s: &Setting| {
            s.key().strip_prefix(link.base).is_some_and(|key| key.contains("sasl") && !is_of_others(key))
        };
        let has_login = match &link.connection.login {
            // Burrow has its logins at the top of its file.
            LoginKeys::Own(own) => {
                !own.set_for_login(link.base, &self.settings).is_empty()
                    || self.all("sasl.*.username").next().is_some()
            }
            _ => self.settings.iter().any(is_for_login),
        };
        has_login && matches!(self.credentials_of(&link).protocol, LoginPart::Default(_))
    }

    /// What it uses for one of its connections.
    pub fn credentials_of<'n>(&'n self, link: &NeighbourConnection<'n>) -> ConnectionCredentials<'n> {
        let common = link.connection.login.credentials(link.base, &self.settings, self.is_complete);
        // An application may have one address for all of its clients, and give each of them a login of its own.
        let is_shared =
            self.program.parser == PropertiesParser::Framework && !is_of_one_client(link.servers.key());
        let is_overridden = |part: &str| {
            is_shared && self.settings.iter().any(|s| s.key().contains(part) && is_of_one_client(s.key()))
        };
        match () {
            () if self.has_other_login || is_overridden("security.protocol") => {
                ConnectionCredentials::UNKNOWN
            }
            () if is_overridden(".sasl.") => {
                ConnectionCredentials { protocol: common.protocol, ..ConnectionCredentials::UNKNOWN }
            }
            () => common,
        }
    }

    /// Does any of its settings choose a protocol, for whichever connection?
    pub fn names_protocol(&self) -> bool {
        self.has_other_login || self.settings.iter().any(|s| s.key().ends_with("security.protocol"))
    }

    /// Its name, and which program it is: `console (Redpanda Console)`.
    pub fn title(&self) -> String {
        match self.program.name.trim_start_matches("a ") {
            program if self.name.rsplit(['/', ':']).next() == Some(program) => self.to_string(),
            program => format!("{self} ({program})"),
        }
    }
}

/// Is this a key of a framework for its consumers, its producers or its streams only?
fn is_of_one_client(key: &str) -> bool {
    [".consumer", ".producer", ".streams.", ".incoming.", ".outgoing."].iter().any(|part| key.contains(part))
}
