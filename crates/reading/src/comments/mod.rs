//! Finds the comments in a file of any format, for readers that search a file without parsing it.

pub mod directive;
mod scanner;
mod syntax;
pub mod template;

use std::borrow::Cow;

pub use scanner::string_length;
use syntax::CommentSyntax;

/// The file name to pass to [`blank_comments`] for a text whose format is unknown.
pub const ANY_FORMAT: &str = ".conf";

/// Returns `text` with spaces in place of its comments and docstrings, so that all other bytes keep their offsets.
///
/// The extension of `file_name` selects the comment syntax.
pub fn blank_comments<'t>(file_name: &str, text: &'t str) -> Cow<'t, str> {
    scanner::without_comments(CommentSyntax::for_file_name(file_name), text)
}

#[cfg(test)]
mod tests {
    #[test]
    fn blanks_comments() {
        for (name, text, code) in [
            ("a.go", "x := \"a://b\" // c\ny := `/*` /* d */", "x := \"a://b\" y := `/*`"),
            ("a.js", "f('it\\'s') // é\nthis.#x", "f('it\\'s') this.#x"),
            ("a.js", "url.replace(/\\/*$/, '')", "url.replace(/\\/*$/, '')"),
            ("a.py", "x = 7 // 2  # a\ny = '#'", "x = 7 // 2 y = '#'"),
            ("a.py", "def f():\n    \"\"\"a\n    b\"\"\"\n", "def f():"),
            ("a.py", "run(  # a\n    \"\"\"# b\"\"\")\nq = '''c'''", "run( \"\"\"# b\"\"\") q = '''c'''"),
            ("a.rs", "fn f<'a>() {}\n/* open", "fn f<'a>() {}"),
            ("go.mod", "a v1 // indirect\nb v2 // c", "a v1 // indirect b v2"),
            ("a.yml", "a: it's # don't\nb: \"c # d\"\ne: f#g", "a: it's b: \"c # d\" e: f#g"),
            ("run.sh", "echo ${#a} $# # b", "echo ${#a} $#"),
            ("a.properties", " ! a\nb=c # d\n#e", "b=c # d"),
            ("a.ini", "; a\nb = c;d", "b = c;d"),
            ("pom.xml", "<a><!-- b\nc --></a>", "<a> </a>"),
            ("a.sql", "a '--' -- b", "a '--'"),
        ] {
            let found = super::blank_comments(name, text);
            assert_eq!(found.len(), text.len(), "{text}");
            assert_eq!(found.split_whitespace().collect::<Vec<_>>().join(" "), code);
        }
    }
}
