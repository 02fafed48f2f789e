//! Mistakes in how the files of Ansible, Helm and Kustomize are written.

use kraftlint_reading::source::{FileEncoding, Span};

/// One mistake in a file that feeds a node.
#[derive(Debug, Clone)]
pub struct TemplateMistake {
    /// Where to correct it.
    pub span: Span,
    /// What is wrong.
    pub mistake: TemplateMistakeKind,
}

/// The slips in what one program reads.
#[derive(Debug)]
pub struct TemplateMistakes {
    /// `Ansible`, `Helm` or `Kustomize`.
    pub program: &'static str,
    /// The folder of the inventory that they were found with.
    pub inventory: Option<String>,
    /// Each place once.
    pub all: Vec<TemplateMistake>,
}

/// What is wrong.
#[derive(Debug, Clone)]
pub enum TemplateMistakeKind {
    /// The program cannot decode the file.
    Encoding(FileEncoding),
    /// The YAML does not parse, for this reason.
    Yaml(String),
    /// The same for an inventory in the form of INI.
    Ini(&'static str),
    /// The same for a template.
    Jinja(&'static str),
    /// A key replaces an earlier one.
    Repeated {
        /// Its name.
        key: String,
        /// The earlier one.
        first: Span,
        /// Both have the same value.
        is_same: bool,
    },
    /// A name is nearly a known one.
    Misspelt {
        /// What it names.
        kind: NameKind,
        /// As it is written.
        name: String,
        /// The known one.
        meant: String,
    },
    /// A host lacks a variable that another host has.
    Lacks {
        /// The name of the host.
        host: String,
        /// That of the variable.
        variable: String,
        /// An expression that needs it.
        used: Span,
        /// Where the other host gets it.
        elsewhere: Span,
        /// The slip is at a variable of this host with nearly that name.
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
    /// A key of such a group.
    KeyOfGroup,
    /// A variable that nothing uses.
    Variable,
    /// A key of a kustomization.
    Field,
}

impl TemplateMistake {
    /// `name` at `span` should be `meant`.
    pub fn misspelt(kind: NameKind, span: Span, name: &str, meant: &str) -> TemplateMistake {
        TemplateMistake {
            span,
            mistake: TemplateMistakeKind::Misspelt { kind, name: name.to_owned(), meant: meant.to_owned() },
        }
    }

    /// Does the program certainly stop at it?
    pub fn is_refused(&self) -> bool {
        match self.mistake {
            TemplateMistakeKind::Encoding(_)
            | TemplateMistakeKind::Yaml(_)
            | TemplateMistakeKind::Ini(_)
            | TemplateMistakeKind::Jinja(_) => true,
            TemplateMistakeKind::Misspelt { kind, .. } => matches!(kind, NameKind::Keyword | NameKind::Field),
            TemplateMistakeKind::Repeated { .. } | TemplateMistakeKind::Lacks { .. } => false,
        }
    }
}
