//! Mistakes in how the files of Ansible, Helm and Kustomize are written.

use kraftlint_reading::source::{FileEncoding, Span};

/// One mistake in a file that feeds a node.
#[derive(Debug, Clone)]
pub struct TemplateMistake {
    /// Where to correct the mistake.
    pub span: Span,
    pub kind: TemplateMistakeKind,
}

impl TemplateMistake {
    /// Creates a mistake for `name` at `span`, which is a misspelling of `meant`.
    pub fn misspelt(kind: NameKind, span: Span, name: &str, meant: &str) -> TemplateMistake {
        TemplateMistake {
            span,
            kind: TemplateMistakeKind::Misspelt { kind, name: name.to_owned(), meant: meant.to_owned() },
        }
    }

    /// Returns `true` if Ansible, Helm or Kustomize certainly fails because of the mistake.
    pub fn is_fatal(&self) -> bool {
        match self.kind {
            TemplateMistakeKind::Encoding(_)
            | TemplateMistakeKind::Yaml(_)
            | TemplateMistakeKind::Ini(_)
            | TemplateMistakeKind::Jinja(_) => true,
            TemplateMistakeKind::Misspelt { kind, .. } => matches!(kind, NameKind::Keyword | NameKind::Field),
            TemplateMistakeKind::DuplicateKey { .. } | TemplateMistakeKind::MissingVariable { .. } => false,
        }
    }
}

/// The mistakes in the files that one program reads.
#[derive(Debug)]
pub struct TemplateMistakes {
    /// `Ansible`, `Helm` or `Kustomize`.
    pub program: &'static str,
    /// The folder of the inventory with which the mistakes were found.
    pub inventory: Option<String>,
    /// The mistakes, at most one for each location.
    pub mistakes: Vec<TemplateMistake>,
}

/// What is wrong in a file of Ansible, Helm or Kustomize.
#[derive(Debug, Clone)]
pub enum TemplateMistakeKind {
    /// The program cannot decode the file.
    Encoding(FileEncoding),
    /// The YAML does not parse, for this reason.
    Yaml(String),
    /// An inventory in INI format does not parse, for this reason.
    Ini(&'static str),
    /// A Jinja template does not parse, for this reason.
    Jinja(&'static str),
    /// A key replaces an earlier one.
    DuplicateKey {
        key: String,
        /// The location of the earlier key.
        first: Span,
        /// Whether both keys have the same value.
        has_same_value: bool,
    },
    /// A name is very similar to a known name.
    Misspelt {
        kind: NameKind,
        /// The name as it is written.
        name: String,
        /// The known name that was probably meant.
        meant: String,
    },
    /// A host lacks a variable that another host has.
    MissingVariable {
        host: String,
        variable: String,
        /// An expression that needs the variable.
        used: Span,
        /// Where the other host gets the variable.
        other_definition: Span,
        /// Whether this host has a variable with a very similar name. If so, the mistake is reported there.
        is_misspelt: bool,
    },
}

/// What a misspelt name is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NameKind {
    /// A key of a play or a task.
    Keyword,
    /// A group in an inventory.
    Group,
    /// A key of a group in an inventory.
    KeyOfGroup,
    /// A variable that nothing uses.
    Variable,
    /// A key of a kustomization.
    Field,
}
