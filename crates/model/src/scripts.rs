//! Shell scripts, systemd units and makefiles, each parsed once.

use std::ops::Deref;
use std::sync::Arc;

use crate::saved::Saved;
use knowledge::script::{Certificate, Request, Script};
use reading::hash::HashMap;
use reading::source::FileId;

/// A shell script, a systemd unit or a makefile. It dereferences to its commands.
#[derive(Debug)]
pub struct ScriptFile {
    /// The file.
    pub file: FileId,
    /// Its commands. Those of a unit include its drop-in files.
    pub parsed: Arc<Script>,
    /// The drop-in files of a unit, in the order in which systemd reads them.
    pub drop_ins: Vec<FileId>,
    /// It has commands for Kafka.
    pub is_for_kafka: bool,
    /// Its mode allows it to be executed.
    pub is_executable: bool,
    /// The Windows line ends or encoding that it was saved with.
    pub saved: Option<Saved>,
    /// Its requests that create connectors. If a container runs it, they are those of that process instead.
    pub requests: Vec<Request>,
    /// The certificates that it makes.
    pub certificates: Vec<Certificate>,
    /// It deploys to Docker Swarm.
    pub deploys_stack: bool,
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
}

impl Scripts {
    /// Adds a script.
    pub fn push(&mut self, script: ScriptFile) {
        self.by_file.insert(script.file, self.rows.len());
        self.rows.push(script);
    }

    /// The script in this file, if it is one.
    #[must_use]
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

    /// Those with commands for Kafka.
    pub fn for_kafka(&self) -> impl Iterator<Item = &ScriptFile> {
        self.iter().filter(|script| script.is_for_kafka)
    }
}
