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
    pub file: FileId,
    /// The commands. For a unit, they include the commands of its drop-in files.
    pub parsed: Arc<Script>,
    /// Like `parsed`, but without the commands that only print a message. The checks use these.
    pub actions: Arc<Script>,
    /// Each `key=value` of a unit, then those of its drop-in files.
    pub settings: Vec<(String, Text)>,
    /// Whether the script has commands for Kafka.
    pub is_for_kafka: bool,
    /// Whether the file mode allows the script to be executed.
    pub is_executable: bool,
    /// The Windows line endings or encoding that the script was saved with.
    pub encoding_problem: Option<ScriptEncodingProblem>,
    /// The requests that create connectors. If a container runs the script, they are stored with that process instead.
    pub requests: Vec<ConnectRequest>,
    /// The certificates that the script creates.
    pub certificates: Vec<KeytoolCertificate>,
    /// Whether the script deploys to Docker Swarm.
    pub deploys_stack: bool,
    /// The commands that start a known Compose project.
    pub starts: Vec<ComposeUpCall>,
    /// The Kafka releases that the script names.
    pub releases: Vec<(Span, NamedReleases)>,
    /// The Java releases that the script names, unless it removes them.
    pub java_releases: Vec<(Span, u32)>,
}

impl ScriptFile {
    /// The values that a unit gives to a key, in order.
    pub fn values<'s>(&'s self, key: &'s str) -> impl Iterator<Item = &'s Text> {
        self.settings.iter().filter(move |(name, _)| name == key).map(|(_, value)| value)
    }

    /// Returns `true` if the script names at least one Kafka release, and all that it names are within `versions`.
    pub fn only_names_releases(&self, versions: VersionSet) -> bool {
        !self.releases.is_empty()
            && self
                .releases
                .iter()
                .all(|(_, named)| !named.is_before_catalog && named.versions.is_subset_of(versions))
    }
}

impl Deref for ScriptFile {
    type Target = Script;

    fn deref(&self) -> &Script {
        &self.parsed
    }
}

/// A call of `docker compose up` or `docker stack deploy`.
#[derive(Debug)]
pub struct ComposeUpCall {
    /// The project that the command starts.
    pub deployment: DeploymentRef,
    /// The whole command.
    pub span: Span,
    /// `up` or `deploy`.
    pub verb: Text,
    /// Whether the command deploys to Docker Swarm.
    pub is_stack: bool,
    /// The value of each `--scale`.
    pub scaled: Vec<Text>,
    /// Whether the command may enable profiles: by an option, by a variable, or by naming a service.
    pub may_have_profiles: bool,
}

/// A download of Kafka from a server that only has the newest releases, without the archive as a fallback.
#[derive(Debug)]
pub struct KafkaDownload {
    /// The URL, up to the version number.
    pub address: Text,
    /// The releases that the script or Dockerfile names.
    pub releases: Vec<(Span, NamedReleases)>,
}

/// The scripts in the checked folders, and those outside them that containers run.
#[derive(Debug, Default)]
pub struct Scripts {
    rows: Vec<ScriptFile>,
    by_file: HashMap<FileId, usize>,
    /// The indexes in `rows` of the scripts that grant ACLs.
    acl_granting_rows: Vec<usize>,
    /// The files that the scripts create.
    pub created: CreatedFiles,
    /// Where the scripts and the Dockerfiles download Kafka.
    pub downloads: Vec<KafkaDownload>,
}

impl Scripts {
    pub fn push(&mut self, script: ScriptFile) {
        self.by_file.insert(script.file, self.rows.len());
        if script.actions.commands.iter().any(|command| command.value("--allow-principal").is_some()) {
            self.acl_granting_rows.push(self.rows.len());
        }
        self.rows.push(script);
    }

    /// The script in this file, if it is one.
    pub fn get(&self, file: FileId) -> Option<&ScriptFile> {
        self.rows.get(*self.by_file.get(&file)?)
    }

    pub fn iter(&self) -> impl Iterator<Item = &ScriptFile> + Clone {
        self.rows.iter()
    }

    pub fn files(&self) -> impl Iterator<Item = FileId> {
        self.iter().map(|script| script.file)
    }

    /// The scripts that grant ACLs with `--allow-principal`.
    pub fn granting_acls(&self) -> impl Iterator<Item = &ScriptFile> {
        self.acl_granting_rows.iter().filter_map(|row| self.rows.get(*row))
    }

    /// The scripts that have commands for Kafka.
    pub fn for_kafka(&self) -> impl Iterator<Item = &ScriptFile> {
        self.iter().filter(|script| script.is_for_kafka)
    }
}
