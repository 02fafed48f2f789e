//! Shell scripts, systemd units and makefiles, each parsed once.

use std::ops::Deref;
use std::sync::Arc;

use super::encoding_problems::ScriptEncodingProblem;
use crate::table::DeploymentRef;
use kraftlint_knowledge::kafka::version::{NamedReleases, VersionSet};
use kraftlint_knowledge::script::{ConnectRequest, CreatedFiles, KeytoolCertificate, Script};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// A shell script, a systemd unit or a makefile. It dereferences to its commands.
#[derive(Debug)]
pub struct ScriptFile {
    /// The file.
    pub file: FileId,
    /// Its commands. Those of a unit include its drop-in files.
    pub parsed: Arc<Script>,
    /// The same without those that only show a message. Checks ask these.
    pub actions: Arc<Script>,
    /// Each `key=value` of a unit, then those of its drop-in files.
    pub settings: Vec<(String, Text)>,
    /// It has commands for Kafka.
    pub is_for_kafka: bool,
    /// Its mode allows it to be executed.
    pub is_executable: bool,
    /// The Windows line ends or encoding that it was saved with.
    pub saved: Option<ScriptEncodingProblem>,
    /// Its requests that create connectors. If a container runs it, they are those of that process instead.
    pub requests: Vec<ConnectRequest>,
    /// The certificates that it makes.
    pub certificates: Vec<KeytoolCertificate>,
    /// It deploys to Docker Swarm.
    pub deploys_stack: bool,
    /// Its commands that start a known Compose project.
    pub starts: Vec<ComposeUpCall>,
    /// The releases of Kafka that it names.
    pub releases: Vec<(Span, NamedReleases)>,
    /// The releases of Java that it names, unless it removes them.
    pub javas: Vec<(Span, u32)>,
}

/// A call of `docker compose up` or `docker stack deploy`.
#[derive(Debug)]
pub struct ComposeUpCall {
    /// What it starts.
    pub deployment: DeploymentRef,
    /// The whole command.
    pub span: Span,
    /// `up` or `deploy`.
    pub verb: Text,
    /// It deploys to Docker Swarm.
    pub is_stack: bool,
    /// The value of each `--scale`.
    pub scaled: Vec<Text>,
    /// Profiles may be switched on: by an option, by a variable, or by naming a service.
    pub may_have_profiles: bool,
}

/// A download of Kafka from a server that only has the newest releases, without the archive as a fallback.
#[derive(Debug)]
pub struct KafkaDownload {
    /// The address, up to the release.
    pub address: Text,
    /// The releases that the script or Dockerfile names.
    pub releases: Vec<(Span, NamedReleases)>,
}

impl ScriptFile {
    /// The values that a unit gives to a key, in order.
    pub fn values<'s>(&'s self, key: &'s str) -> impl Iterator<Item = &'s Text> {
        self.settings.iter().filter(move |(own, _)| own == key).map(|(_, value)| value)
    }

    /// Does it name releases of Kafka, and only these?
    pub fn only_names(&self, versions: VersionSet) -> bool {
        !self.releases.is_empty()
            && self.releases.iter().all(|(_, named)| !named.early && named.versions.within(versions))
    }
}

impl Deref for ScriptFile {
    type Target = Script;

    fn deref(&self) -> &Script {
        &self.parsed
    }
}

/// The scripts below the roots, and those elsewhere that containers run.
#[derive(Debug, Default)]
pub struct Scripts {
    rows: Vec<ScriptFile>,
    by_file: HashMap<FileId, usize>,
    /// The numbers of those that give rights to users.
    granting: Vec<usize>,
    /// The files that they create.
    pub created: CreatedFiles,
    /// Where they and the Dockerfiles download Kafka.
    pub downloads: Vec<KafkaDownload>,
}

impl Scripts {
    /// Adds a script.
    pub fn push(&mut self, script: ScriptFile) {
        self.by_file.insert(script.file, self.rows.len());
        if script.actions.commands.iter().any(|command| command.value("--allow-principal").is_some()) {
            self.granting.push(self.rows.len());
        }
        self.rows.push(script);
    }

    /// The script in this file, if it is one.
    pub fn get(&self, file: FileId) -> Option<&ScriptFile> {
        self.rows.get(*self.by_file.get(&file)?)
    }

    /// All of them.
    pub fn iter(&self) -> impl Iterator<Item = &ScriptFile> + Clone {
        self.rows.iter()
    }

    /// The files of all of them.
    pub fn files(&self) -> impl Iterator<Item = FileId> {
        self.iter().map(|script| script.file)
    }

    /// Those with a command that gives rights to users.
    pub fn granting(&self) -> impl Iterator<Item = &ScriptFile> {
        self.granting.iter().filter_map(|at| self.rows.get(*at))
    }

    /// Those with commands for Kafka.
    pub fn for_kafka(&self) -> impl Iterator<Item = &ScriptFile> {
        self.iter().filter(|script| script.is_for_kafka)
    }
}
