//! Everything that reaches a node, such as variables, files and manifest fields, as it is written and whether or not a rule understands
//! it.
//!
//! These inputs are only collected for a plan, which compares them between two revisions.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::subject::InputSubject;
use kraftlint_reading::source::{self, FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// The name of the part that holds all encrypted variables. If it differs, there is no way to tell what has changed.
pub const ENCRYPTED_VARIABLES_PART: &str = "encrypted variables";

/// The name of the part that holds what the platform itself compares to decide whether to recreate a container. It is never shown.
///
/// While this part stays the same, the sibling values that need a restart can only differ in how they are written.
pub const CONTAINER_DEFINITION_PART: &str = "definition of the container";

/// The inputs of a node, by their names in a plan.
pub type InputParts = BTreeMap<String, InputPart>;

/// One thing that reaches a node.
#[derive(Debug, Clone)]
pub struct InputPart {
    /// What is compared.
    pub content: InputContent,
    /// What is needed for a change to take effect.
    pub takes_effect: TakesEffect,
    pub subject: InputSubject,
    /// For a ConfigMap, a Secret or a file: the paths of the fields that name it.
    pub referrers: Vec<String>,
}

impl InputPart {
    /// Creates a part without a subject. Until it gets one, a plan cannot interpret a change to it.
    pub fn new(content: InputContent, takes_effect: TakesEffect) -> InputPart {
        InputPart { content, takes_effect, subject: InputSubject::Other(""), referrers: Vec::new() }
    }

    /// Creates a part that holds a single value.
    pub fn value(text: Text, takes_effect: TakesEffect) -> InputPart {
        InputPart::new(InputContent::Values(vec![text]), takes_effect)
    }

    /// Creates an object or a folder. A change to it needs as much as its most disruptive part.
    pub fn object(parts: InputParts, place: Span) -> InputPart {
        let takes_effect = most_disruptive(&parts);
        InputPart::new(InputContent::Object(Arc::new(parts), place), takes_effect)
    }

    /// Creates a group of parts that several nodes share.
    pub fn shared(parts: InputParts) -> InputPart {
        let takes_effect = most_disruptive(&parts);
        InputPart::new(InputContent::Shared(Arc::new(parts)), takes_effect)
    }
}

/// What is needed for a changed part to take effect, from least to most disruptive.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum TakesEffect {
    /// Applying the files. The node keeps running.
    NoRestart,
    /// A restart that applying the files does not cause, as for the content of a mounted file.
    ManualRestart,
    /// A restart that comes with applying the files.
    Restart,
}

/// What a part consists of.
#[derive(Debug, Clone)]
pub enum InputContent {
    /// A value, or a list of values.
    Values(Vec<Text>),
    /// A file inside another one, or a filled-in template. It is never shown.
    Text(Text),
    /// A file. It is never shown.
    File(InputFile),
    /// An object or a folder, and its location. Its name prefixes the names of its parts, and stands for all of them if it is added or
    /// removed.
    Object(Arc<InputParts>, Span),
    /// Parts that several nodes share, so that they are compared once. The name of the group is not shown.
    Shared(Arc<InputParts>),
    /// Content that was not read, with the reason.
    BeyondLimit(&'static str),
}

/// A file that reaches a node. Rules see all `Sources`, so a file that only a plan reads is not added to them.
#[derive(Debug, Clone)]
pub struct InputFile {
    /// The path of the file.
    pub name: String,
    /// The id of the file, if it is among the sources.
    pub id: Option<FileId>,
    pub content: source::FileContent,
}

impl InputFile {
    /// Creates the input for a file that is among the `sources`.
    pub fn from_sources(sources: &Sources, id: FileId) -> InputFile {
        InputFile {
            name: sources.name(id).to_owned(),
            id: Some(id),
            content: sources.file(id).content().clone(),
        }
    }
}

impl InputSubject {
    /// Returns `part` with this subject.
    pub fn attach(self, part: InputPart) -> InputPart {
        InputPart { subject: self, ..part }
    }

    /// Adds `part`, if there is one, to `parts`, with this subject and under the subject's title.
    pub fn add_to(self, parts: &mut InputParts, part: impl Into<Option<InputPart>>) {
        if let Some(part) = part.into() {
            parts.insert(self.to_string(), self.attach(part));
        }
    }
}

fn most_disruptive(parts: &InputParts) -> TakesEffect {
    parts.values().map(|part| part.takes_effect).max().unwrap_or(TakesEffect::NoRestart)
}
