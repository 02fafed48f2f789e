//! What the files of an application say about its login, and whether they say anything at all: without a login and encryption, every client
//! library connects with PLAINTEXT.

use super::code;
use super::code_settings::{self, CodeSettings};
use super::mounted_settings::{is_settings, producer_limit};
use super::property_sources::ContainerLogins;
use crate::shared::prelude::*;
use crate::shared::search::source_code;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_model::ClientKind;
use kraftlint_reading::comments;

/// How the names of variables end that decide a login in many applications, and Kafka's keys for them.
const VARIABLES: [(&str, &str); 5] = [
    ("KAFKA_SECURITY_PROTOCOL", "security.protocol"),
    ("KAFKA_SASL_MECHANISM", "sasl.mechanism"),
    ("KAFKA_SASL_MECHANISMS", "sasl.mechanism"),
    ("KAFKA_SASL_USERNAME", "sasl.username"),
    ("KAFKA_SASL_USER", "sasl.username"),
];

/// The same for the password. Who has one may also have other settings for a login.
const PASSWORD: (&str, &str) = ("KAFKA_SASL_PASSWORD", "sasl.password");

/// Settings of consumers and producers that a check compares with those of the brokers.
const OF_PARTS: [(ClientKind, &[&str]); 2] = [
    (ClientKind::Consumer, &["session.timeout.ms", "group.protocol"]),
    (ClientKind::Producer, &["max.request.size", "compression.type"]),
];

/// What the files of a client say about its login.
#[derive(Default)]
pub(super) struct ClientLogin {
    /// See [`Client::login`].
    pub(super) settings: KafkaSettings,
    /// See [`Client::is_whole`].
    pub(super) is_whole: bool,
    /// The settings of its producers and consumers that are in the code.
    pub(super) parts: Vec<(ClientKind, KafkaSettings)>,
}

/// The login of each client. The files are only searched for other logins if a listener of a broker wants more than PLAINTEXT.
pub(super) fn find(reader: &mut Reader<'_>, model: &Model) -> Vec<ClientLogin> {
    if !model.nodes.iter().any(Node::is_broker) {
        return Vec::new();
    }
    let is_secured = |protocol: &str| protocol.contains("SSL") || protocol.contains("SASL");
    let mut protocols = model.nodes.iter().filter(|node| node.is_broker()).filter_map(Node::protocols);
    let wants_more = protocols.any(|(setting, _)| is_secured(&setting.value.as_str().to_uppercase()));
    let in_containers = wants_more.then(|| ContainerLogins::of(model));
    let mut look = Look {
        not_theirs: not_theirs(model),
        files: None,
        speaking: HashMap::default(),
        without_settings: HashSet::default(),
        reader,
    };
    let login = |client: &Client| {
        if client.kind != ClientKind::Service {
            return ClientLogin::default();
        }
        let (own, code) = look.in_code(model, client).unzip();
        // Without a protocol in the code, the library decides.
        let is_whole = code.as_ref().is_none_or(|code| code.is_plain_by_default)
            && in_containers
                .as_ref()
                .is_some_and(|logins| !look.has_more(model, logins, client, own.as_slice()));
        let code = code.unwrap_or_default();
        let mut settings = in_variables(model, client);
        for setting in code.settings.iter() {
            if settings.get(setting.key()).is_none() {
                settings.set(setting.clone());
            }
        }
        let mut parts = parts(client, &code);
        if parts.is_empty() && client.parts.is_empty() {
            parts.extend(look.in_mounted_file(model, client));
        }
        ClientLogin { settings, is_whole, parts }
    };
    model.clients.iter().map(login).collect()
}

/// The settings in the code for each kind of client, if nothing else has any.
fn parts(client: &Client, code: &CodeSettings) -> Vec<(ClientKind, KafkaSettings)> {
    if !client.parts.is_empty() {
        return Vec::new();
    }

    let mut parts = Vec::new();
    for (kind, keys) in OF_PARTS.iter() {
        let mut settings = KafkaSettings::default();
        for setting in code.settings.iter().filter(|s| keys.contains(&s.key())) {
            settings.set(setting.clone());
        }
        if !settings.is_empty() {
            parts.push((*kind, settings));
        }
    }
    parts
}

/// The files that speak of the brokers' own logins.
fn not_theirs(model: &Model) -> HashSet<FileId> {
    let mut files: HashSet<FileId> = model.files_of_deployments();
    files.extend(model.nodes.iter().flat_map(|node| node.files.iter().copied()));
    files
}

/// The settings for the login that variables with common names contain.
fn in_variables(model: &Model, client: &Client) -> KafkaSettings {
    let mut login = KafkaSettings::default();
    let Some(process) = client.process.and_then(|at| model.process(at)) else { return login };
    for (end, key) in VARIABLES.into_iter().chain([PASSWORD]) {
        let mut named = process.environment.iter().filter(|v| v.name.as_str().ends_with(end));
        // With several clusters, it is unclear which of them it is for.
        let (Some(variable), None) = (named.next(), named.next()) else { continue };
        let Some(value) = variable.value.clone() else { continue };
        let is_protocol = || PROTOCOLS.into_iter().any(|p| p.eq_ignore_ascii_case(value.as_str().trim()));
        // `op://…` and `ENC(…)` only lead to the password.
        let is_password = || {
            variable.name.as_str() == end
                && !value.as_str().is_empty()
                && !value.as_str().contains([':', '('])
        };
        if key == "security.protocol" && !is_protocol() || key == PASSWORD.1 && !is_password() {
            continue;
        }
        login.set(Setting {
            name: variable.name.clone(),
            mapped: Some(key.into()),
            value,
            origin: if variable.from_file { SettingOrigin::EnvFile } else { SettingOrigin::Environment },
            overrides: Vec::new(),
        });
    }
    login
}

struct Look<'l, 'r> {
    reader: &'l mut Reader<'r>,
    not_theirs: HashSet<FileId>,
    /// Code that has no settings of a client. Many services may be built from one folder.
    without_settings: HashSet<FileId>,
    /// Every file with code or settings.
    files: Option<Vec<String>>,
    /// A file below each folder that speaks of a login, or `None`. Many programs may be in one folder.
    speaking: HashMap<String, Option<FileId>>,
}

impl Look<'_, '_> {
    /// The producer of an unknown program, as far as the file with its address shows it.
    fn in_mounted_file(&self, model: &Model, client: &Client) -> Option<(ClientKind, KafkaSettings)> {
        client.process.filter(|at| model.neighbour_of(*at).is_none())?;
        let file = client
            .bootstrap
            .first()
            .map(|(_, servers)| servers.file())
            .filter(|file| !self.not_theirs.contains(file))?;
        Some(self.reader.sources.name(file))
            .filter(|name| is_settings(name) && !name.ends_with(".properties"))?;
        let mut settings = KafkaSettings::default();
        settings.set(producer_limit(&self.reader.code(file))?);
        Some((ClientKind::Producer, settings))
    }

    /// The settings in the client's code, if only one of its files has any.
    fn in_code(&mut self, model: &Model, client: &Client) -> Option<(FileId, CodeSettings)> {
        let files = match client.process {
            None => client.files.iter().map(|file| self.reader.sources.name(*file).to_owned()).collect(),
            Some(at) => {
                let process = model.process(at)?;
                let context = process.build.as_ref().and_then(|build| build.folder.as_deref());
                let folders = context.into_iter().chain(process.mounts.iter().filter_map(code::source));
                let mut files: Vec<String> = folders.flat_map(|folder| self.below(folder)).collect();
                files.retain(|file| by_name::is_code(file));
                files.order();
                files.dedup();
                files
            }
        };
        let files = code::about_kafka(self.reader, files);
        let mut found = files.iter().filter_map(|name| {
            let file = self.reader.open(name).ok().filter(|file| !self.not_theirs.contains(file))?;
            if self.without_settings.contains(&file) {
                return None;
            }
            let text = self.reader.code(file);
            if text.as_str().len() > code::LARGEST || !code_settings::may_be_in(text.as_str()) {
                self.without_settings.insert(file);
                return None;
            }
            let code = code_settings::find(&text);
            if code.settings.is_empty() {
                self.without_settings.insert(file);
                return None;
            }
            Some((file, code))
        });
        let first = found.next()?;
        found.next().is_none().then_some(first)
    }

    /// May there be anything about a login or encryption, apart from the client's known settings and those in its `own` files?
    fn has_more(
        &mut self,
        model: &Model,
        in_containers: &ContainerLogins<'_>,
        client: &Client,
        own: &[FileId],
    ) -> bool {
        let Some(at) = client.process else {
            // Ansible may give it a login in any other file of its host.
            let mut inventories = model.variants.inventories.values();
            if inventories.any(|one| client.files.iter().any(|file| one.inputs.binary_search(file).is_ok())) {
                return true;
            }
            // Only of some programs, all settings in their own file are known.
            let is_read = |file: &FileId| {
                model
                    .neighbours
                    .iter()
                    .any(|n| n.process.is_none() && n.anchor.file == *file && !n.has_other_login)
            };
            let own: Vec<FileId> =
                client.files.iter().copied().filter(is_read).chain(own.iter().copied()).collect();
            let top = self.top(&client.folder);
            let is_application =
                client.files.iter().all(|file| !by_name::is_code(self.reader.sources.name(*file)));
            return is_application && in_containers.cover(&client.folder) || self.speaks_below(&top, &own);
        };
        let Some(process) = model.process(at) else { return true };
        if process.environment_incomplete.is_some()
            || process.environment.iter().any(variable_speaks)
            || process
                .actions()
                .operands()
                .any(|word| speaks_anywhere(&comments::blank(comments::ANY_FORMAT, word.as_str())))
        {
            return true;
        }
        match &process.build {
            Some(build) => match build.folder.clone() {
                // A module of Maven or Gradle may get its login from another one.
                Some(folder) => self.speaks_below(self.whole_build(&folder), own),
                None => true,
            },
            // The login is usually in the image, unless its code is mounted.
            None => {
                own.is_empty()
                    || process.mounts.iter().any(|mount| match &mount.source {
                        MountSource::Bind(_, Some(source)) => self.speaks_at(source),
                        MountSource::Content(text) => {
                            speaks(&comments::blank(mount.target.as_str(), text.as_str()))
                        }
                        MountSource::Bind(_, None) => true,
                        _ => false,
                    })
            }
        }
    }

    /// The folder of the whole program that has settings in `folder`.
    fn top(&self, folder: &str) -> String {
        let signs = [&by_name::BUILD_FILES[..], &by_name::DEPENDENCY_FILES].concat();
        let is_top = |top: &&str| by_name::find_in(self.reader.files, top, &signs).is_some();
        let above = || path::upwards(folder).take_while(|above| above.len() >= self.reader.names.root.len());
        above().find(is_top).or_else(|| above().last()).unwrap_or(folder).to_owned()
    }

    fn whole_build<'f>(&self, module: &'f str) -> &'f str {
        let lists_modules =
            |folder: &&str| by_name::find_in(self.reader.files, folder, &by_name::JVM_MODULE_LISTS).is_some();
        path::upwards(module)
            .take(3)
            .filter(|above| above.len() >= self.reader.names.root.len())
            .filter(lists_modules)
            .last()
            .unwrap_or(module)
    }

    fn speaks_at(&mut self, source: &str) -> bool {
        match self.reader.files.kind(source) {
            Kind::File => self.speaks_in(source),
            // Data, or nothing at all.
            Kind::Directory => self.below(source).iter().any(|file| self.speaks_in(file)),
            _ => true,
        }
    }

    /// True as well if it has no files.
    fn speaks_below(&mut self, folder: &str, own: &[FileId]) -> bool {
        match self.speaking.get(folder) {
            Some(None) => return false,
            Some(Some(file)) if !own.contains(file) => return true,
            _ => {}
        }
        let files = self.below(folder);
        if files.is_empty() {
            return true;
        }

        self.speaking.insert(folder.to_owned(), None);
        for name in &files {
            if self.speaks_in(name)
                && let Some(file) = self.reader.sources.find(name)
            {
                self.speaking.insert(folder.to_owned(), Some(file));
                if !own.contains(&file) {
                    return true;
                }
            }
        }
        false
    }

    fn below(&mut self, folder: &str) -> Vec<String> {
        let counts = |name: &str| {
            by_name::is_code(name)
                || is_settings(name)
                || by_name::is_sh(name)
                || by_name::dockerfile_variant(name).is_some()
        };
        let files = self.files.get_or_insert_with(|| self.reader.files.listed(&counts));
        path::all_below(files, folder).filter(|file| by_name::is_own(file, folder)).cloned().collect()
    }

    fn speaks_in(&mut self, name: &str) -> bool {
        if source_code::with_sign(self.reader, name).is_none() {
            return false;
        }
        let Ok(file) = self.reader.open(name) else { return true };
        let speaks = |code: Text| code.as_str().len() > code::LARGEST || speaks(code.as_str());
        !self.not_theirs.contains(&file) && speaks(self.reader.code(file))
    }
}

/// Is this variable about a login, apart from those in [`VARIABLES`]?
fn variable_speaks(variable: &Variable) -> bool {
    const SECURE: [&str; 8] = ["SASL", "SSL", "TLS", "SECUR", "JAAS", "KERBEROS", "OAUTH", "CERT"];
    const LOGIN: [&str; 6] = ["USER", "PASS", "SECRET", "AUTH", "TOKEN", "KEY"];
    let name = variable.name.as_str().to_ascii_uppercase();
    let has = |words: &[&str]| words.iter().any(|word| name.contains(word));
    let is_known = VARIABLES.iter().any(|(end, _)| name.ends_with(end));
    let is_about_kafka = name.contains("KAFKA") || name.contains("BROKER");
    !is_known && (has(&SECURE) || is_about_kafka && has(&LOGIN))
        || variable.value.as_ref().is_some_and(|value| speaks_anywhere(value.as_str()) && !is_known)
}

fn speaks_anywhere(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    source_code::OF_LOGINS.iter().any(|word| text.contains(word))
}

fn speaks(text: &str) -> bool {
    const WITH_KAFKA: [&str; 5] =
        ["ssl", "tls", "security.protocol", "security_protocol", "securityprotocol"];
    let text = text.to_ascii_lowercase();
    // The login of brokers, and scripts that make certificates.
    if contains_any(&text, &["kafkaserver", "keytool", "openssl"]) {
        return false;
    }
    let is_about_login = || contains_any(&text, &WITH_KAFKA) || code_settings::merges(&text);
    speaks_anywhere(&text) || text.contains("kafka") && is_about_login()
}
