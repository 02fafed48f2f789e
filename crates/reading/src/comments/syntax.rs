//! The comment syntax of each family of file formats.

use crate::by_name;

/// How a format marks its comments and multi-line strings.
#[derive(Clone, Copy)]
pub(super) struct CommentSyntax {
    /// The signs that start a line comment at any position.
    pub(super) anywhere: &'static [&'static str],
    /// The signs that start a line comment only at the start of a word.
    pub(super) at_word_start: &'static [&'static str],
    /// The signs that start a line comment only at the start of a line, after any indentation.
    pub(super) at_line_start: &'static [&'static str],
    /// The opening and the closing delimiter of a block comment.
    pub(super) block: Option<(&'static str, &'static str)>,
    /// The quotes of strings that can span several lines.
    pub(super) multiline_quotes: &'static [&'static str],
    /// Whether a multi-line string that is a statement of its own is a docstring, as in Python.
    pub(super) has_docstrings: bool,
}

impl CommentSyntax {
    /// Returns the syntax that the extension of `name` suggests, or the shell's syntax by default.
    pub(super) fn for_file_name(name: &str) -> &'static CommentSyntax {
        match by_name::extension(name) {
            // `mod` is the extension of `go.mod`.
            "mod" | "json" | "jaas" => &C,
            "php" | "hcl" | "tf" | "alloy" => &PHP,
            "py" | "rb" | "ex" | "exs" => &PYTHON,
            "sql" | "ksql" => &SQL,
            "ps1" => &POWERSHELL,
            "xml" => &XML,
            "properties" => &PROPERTIES,
            "conf" | "config" | "cfg" | "ini" | "service" | "container" => &CONFIG,
            _ if by_name::is_source_code(name) => &C,
            _ => &SHELL,
        }
    }

    /// Returns `true` for the syntax of a programming language, in which a comment can start in the middle of a word.
    pub(super) fn is_source_code(&self) -> bool {
        !self.anywhere.is_empty()
    }
}

/// The syntax of shell scripts, YAML, TOML, env files, Dockerfiles and makefiles.
const SHELL: CommentSyntax = CommentSyntax {
    anywhere: &[],
    at_word_start: &["#"],
    at_line_start: &[],
    block: None,
    multiline_quotes: &[],
    has_docstrings: false,
};

const POWERSHELL: CommentSyntax = CommentSyntax { block: Some(("<#", "#>")), ..SHELL };

const PROPERTIES: CommentSyntax = CommentSyntax { at_word_start: &[], at_line_start: &["#", "!"], ..SHELL };

pub(super) const XML: CommentSyntax =
    CommentSyntax { at_word_start: &[], block: Some(("<!--", "-->")), ..SHELL };

/// A mix of common syntaxes, for names such as `app.conf` that do not identify a format.
pub(super) const CONFIG: CommentSyntax =
    CommentSyntax { at_word_start: &["#"], at_line_start: &[";", "//"], ..XML };

pub(super) const PYTHON: CommentSyntax =
    CommentSyntax { anywhere: &["#"], multiline_quotes: &["\"\"\"", "'''"], has_docstrings: true, ..SHELL };

/// The syntax of C and of similar languages, such as Java, Go and JavaScript.
pub(super) const C: CommentSyntax = CommentSyntax {
    anywhere: &["//"],
    at_word_start: &[],
    at_line_start: &["#"],
    block: Some(("/*", "*/")),
    multiline_quotes: &["\"\"\"", "`"],
    has_docstrings: false,
};

/// The syntax of PHP, and of HCL, which also has both `//` and `#`.
pub(super) const PHP: CommentSyntax = CommentSyntax { anywhere: &["//", "#"], ..C };

const SQL: CommentSyntax = CommentSyntax { anywhere: &["--"], multiline_quotes: &[], ..C };
