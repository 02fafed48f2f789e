//! The topics that commands and operators create, and property files with the settings of a topic.

use crate::table::{NodeRef, ProcessRef};
use kraftlint_knowledge::script::CreateTopic;
use kraftlint_reading::source::{FileId, Span};
use kraftlint_reading::text::Text;

/// A topic that a command or an operator creates.
#[derive(Debug)]
pub struct Topic {
    pub name: Text,
    /// `--partitions`.
    pub partitions: Option<Text>,
    /// `--replication-factor`.
    pub replication: Option<Text>,
    /// `--config`.
    pub configs: Vec<(Text, Text)>,
    /// `--bootstrap-server`.
    pub bootstrap: Option<Text>,
    /// Whether the command runs on another machine, or in Kubernetes.
    pub is_remote: bool,
    /// The folder of the file with the command.
    pub folder: String,
    /// The container that runs the command, if any.
    pub process: Option<ProcessRef>,
    /// The first node of the topic's cluster, if the topic is a resource for an operator.
    pub owner: Option<NodeRef>,
    /// The whole command.
    pub span: Span,
}

impl Topic {
    /// The topic that a `command` in `folder` creates. `None` if the command names no topic.
    pub fn from_command(command: &CreateTopic, folder: &str, process: Option<ProcessRef>) -> Option<Topic> {
        let command = command.clone();
        Some(Topic {
            name: command.name?,
            partitions: command.partitions,
            replication: command.replication_factor,
            configs: command.configs,
            bootstrap: command.bootstrap,
            is_remote: command.is_remote,
            folder: folder.to_owned(),
            process,
            owner: None,
            span: command.span,
        })
    }

    /// The path after `--add-config-file`, as long as the keys in that file are unknown.
    pub fn unread_config_file(&self) -> Option<&Text> {
        // An unread file is stored as the last entry: its key is unknown and has the span of its value, which is the path.
        let (key, path) = self.configs.last()?;
        let is_unread_file = key.slice().is_all_hole() && key.span() == path.span();
        is_unread_file.then_some(path)
    }
}

/// A property file with the settings of a topic, which no command is known to apply.
#[derive(Debug)]
pub struct TopicFile {
    pub file: FileId,
    /// The topic that the file's keys or name suggest.
    pub name: Option<String>,
    /// `max.message.bytes`.
    pub max_message_bytes: Option<Text>,
}
