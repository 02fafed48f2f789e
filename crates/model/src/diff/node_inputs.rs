//! Everything that reaches a node, such as variables, files and manifest fields, as it is written and whether or not a rule understands
//! it.
//!
//! These inputs are only collected for a plan, which compares them between two revisions.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::subject::Subject;
use kraftlint_reading::source::{self, FileId, Sources, Span};
use kraftlint_reading::text::Text;

/// The name of the part for all that is encrypted. If it differs, nobody can say what has changed.
pub const ENCRYPTED: &str = "encrypted variables";

/// The name of the part for what the platform itself compares to decide on a new container. It is never shown.
/// While it stays the same, the values beside it that take a restart are at most written in another way.
pub const DEFINITION: &str = "definition of the container";

/// Parts by the names that a plan gives them.
pub type Parts = BTreeMap<String, Part>;

/// One thing that reaches a node.
#[derive(Debug, Clone)]
pub struct Part {
    /// What is compared.
    pub content: Content,
    /// What it takes to change it.
    pub takes: Takes,
    /// What it is.
    pub subject: Subject,
    /// For a ConfigMap, a Secret or a file: the paths of the fields that name it.
    pub referrers: Vec<String>,
}

/// What it takes until a changed part is in effect, the least first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Takes {
    /// Applying the files. The node keeps running.
    NoRestart,
    /// A restart that applying the files does not cause, as for the content of a mounted file.
    ManualRestart,
    /// A restart that comes with applying the files.
    Restart,
}

/// What a part consists of.
#[derive(Debug, Clone)]
pub enum Content {
    /// A value, or a list of values.
    Values(Vec<Text>),
    /// A file inside another one, or a filled-in template. It is never shown.
    Text(Text),
    /// A file. It is never shown.
    File(File),
    /// An object or a folder, and its place. Its name comes before those of its parts, and stands for all of
    /// them if it comes or goes.
    Object(Arc<Parts>, Span),
    /// Parts that several nodes have, so that they are compared once. Its name is not shown.
    Shared(Arc<Parts>),
    /// Why it was not read.
    BeyondLimit(&'static str),
}

/// A file. Rules see all `Sources`, so one that only a plan reads is not among them.
#[derive(Debug, Clone)]
pub struct File {
    /// Its path.
    pub name: String,
    /// Its id, if it is among the sources.
    pub id: Option<FileId>,
    /// Its text and encoding.
    pub content: source::Content,
}

impl File {
    /// One that is among the `sources`.
    pub fn of(sources: &Sources, id: FileId) -> File {
        File { name: sources.name(id).to_owned(), id: Some(id), content: sources.file(id).content().clone() }
    }
}

impl Part {
    /// A part without a subject. Until it gets one, no plan understands a change to it.
    pub fn new(content: Content, takes: Takes) -> Part {
        Part { content, takes, subject: Subject::Other(""), referrers: Vec::new() }
    }

    /// A single value.
    pub fn value(text: Text, takes: Takes) -> Part {
        Part::new(Content::Values(vec![text]), takes)
    }

    /// See [`Content::Object`].
    pub fn object(parts: Parts, place: Span) -> Part {
        let takes = most_of(&parts);
        Part::new(Content::Object(Arc::new(parts), place), takes)
    }

    /// See [`Content::Shared`].
    pub fn shared(parts: Parts) -> Part {
        let takes = most_of(&parts);
        Part::new(Content::Shared(Arc::new(parts)), takes)
    }
}

impl Subject {
    /// Makes it the subject of `part`.
    pub fn attach(self, part: Part) -> Part {
        Part { subject: self, ..part }
    }

    /// Adds its `part` under its title, if there is one.
    pub fn add_to(self, parts: &mut Parts, part: impl Into<Option<Part>>) {
        if let Some(part) = part.into() {
            parts.insert(self.to_string(), self.attach(part));
        }
    }
}

fn most_of(parts: &Parts) -> Takes {
    parts.values().map(|part| part.takes).max().unwrap_or(Takes::NoRestart)
}
