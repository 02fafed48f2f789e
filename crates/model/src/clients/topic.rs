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
    /// The key and value of each `--config`. A stand-in for a file that was not read may follow; see [`Topic::unread_config_file`].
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
        let (key, value) = self.configs.last()?;
        is_stand_in_for_file(key, value).then_some(value)
    }
}

/// Returns `true` if an entry of [`Topic::configs`] stands for all settings in the file of `--add-config-file PATH`.
///
/// That file may set any key, so the loader records it as an unknown key, with `PATH` as the value and as the location of both.
/// A real setting with an unknown key, such as `--config $KEY=1`, has its key and its value in different places.
fn is_stand_in_for_file(key: &Text, value: &Text) -> bool {
    key.slice().is_all_hole() && key.span() == value.span()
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
