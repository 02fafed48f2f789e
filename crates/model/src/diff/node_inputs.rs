//! Everything that reaches a node, such as variables, files and manifest fields, as it is written and whether or not a rule understands
//! it.
//!
//! These inputs are only collected for a plan, which compares them between two revisions.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::subject::InputSubject;
use kraftlint_reading::source::{self, FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// The name of the part for all that is encrypted. If it differs, nobody can say what has changed.
pub const ENCRYPTED: &str = "encrypted variables";

/// The name of the part for what the platform itself compares to decide on a new container. It is never shown.
/// While it stays the same, the values beside it that take a restart are at most written in another way.
pub const DEFINITION: &str = "definition of the container";

/// Parts by the names that a plan gives them.
pub type InputParts = BTreeMap<String, InputPart>;

/// One thing that reaches a node.
#[derive(Debug, Clone)]
pub struct InputPart {
    /// What is compared.
    pub content: InputContent,
    /// What it takes to change it.
    pub takes: TakesEffect,
    /// What it is.
    pub subject: InputSubject,
    /// For a ConfigMap, a Secret or a file: the paths of the fields that name it.
    pub referrers: Vec<String>,
}

/// What it takes until a changed part is in effect, the least first.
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
    /// An object or a folder, and its place. Its name comes before those of its parts, and stands for all of
    /// them if it comes or goes.
    Object(Arc<InputParts>, Span),
    /// Parts that several nodes have, so that they are compared once. Its name is not shown.
    Shared(Arc<InputParts>),
    /// Why it was not read.
    BeyondLimit(&'static str),
}

/// A file. Rules see all `Sources`, so one that only a plan reads is not among them.
#[derive(Debug, Clone)]
pub struct InputFile {
    /// Its path.
    pub name: String,
    /// Its id, if it is among the sources.
    pub id: Option<FileId>,
    /// Its text and encoding.
    pub content: source::FileContent,
}

impl InputFile {
    /// One that is among the `sources`.
    pub fn of(sources: &Sources, id: FileId) -> InputFile {
        InputFile {
            name: sources.name(id).to_owned(),
            id: Some(id),
            content: sources.file(id).content().clone(),
        }
    }
}

impl InputPart {
    /// A part without a subject. Until it gets one, no plan understands a change to it.
    pub fn new(content: InputContent, takes: TakesEffect) -> InputPart {
        InputPart { content, takes, subject: InputSubject::Other(""), referrers: Vec::new() }
    }

    /// A single value.
    pub fn value(text: Text, takes: TakesEffect) -> InputPart {
        InputPart::new(InputContent::Values(vec![text]), takes)
    }

    /// See [`InputContent::Object`].
    pub fn object(parts: InputParts, place: Span) -> InputPart {
        let takes = most_of(&parts);
        InputPart::new(InputContent::Object(Arc::new(parts), place), takes)
    }

    /// See [`InputContent::Shared`].
    pub fn shared(parts: InputParts) -> InputPart {
        let takes = most_of(&parts);
        InputPart::new(InputContent::Shared(Arc::new(parts)), takes)
    }
}

impl InputSubject {
    /// Makes it the subject of `part`.
    pub fn attach(self, part: InputPart) -> InputPart {
        InputPart { subject: self, ..part }
    }

    /// Adds its `part` under its title, if there is one.
    pub fn add_to(self, parts: &mut InputParts, part: impl Into<Option<InputPart>>) {
        if let Some(part) = part.into() {
            parts.insert(self.to_string(), self.attach(part));
        }
    }
}

fn most_of(parts: &InputParts) -> TakesEffect {
    parts.values().map(|part| part.takes).max().unwrap_or(TakesEffect::NoRestart)
}
