//! Finds the comments in a file of any format, for readers that search a format without parsing it.

pub mod directive;
pub mod template;

use std::borrow::Cow;
use std::ops::Range;

use crate::by_name;
use crate::source::without_mark;

/// How a format marks its comments.
struct Syntax {
    /// Signs that make the rest of a line a comment, wherever they are.
    anywhere: &'static [&'static str],
    /// Signs that do so only at the start of a word.
    before_word: &'static [&'static str],
    /// Signs that do so only at the start of a line.
    before_line: &'static [&'static str],
    /// The start and the end of a comment with several lines.
    block: Option<(&'static str, &'static str)>,
    /// The quotes of strings with several lines.
    long_quotes: &'static [&'static str],
}

/// Also YAML, TOML, env files, Dockerfiles and makefiles.
const SHELL: Syntax =
    Syntax { anywhere: &[], before_word: &["#"], before_line: &[], block: None, long_quotes: &[] };
const PROPERTIES: Syntax = Syntax { before_word: &[], before_line: &["#", "!"], ..SHELL };
const XML: Syntax = Syntax { before_word: &[], block: Some(("<!--", "-->")), ..SHELL };
/// Names such as `app.conf` do not tell the format.
const CONFIG: Syntax = Syntax { before_word: &["#"], before_line: &[";", "//"], ..XML };
const PYTHON: Syntax = Syntax { anywhere: &["#"], long_quotes: &["\"\"\"", "'''"], ..SHELL };
const C: Syntax = Syntax {
    anywhere: &["//"],
    before_word: &[],
    before_line: &["#"],
    block: Some(("/*", "*/")),
    long_quotes: &["\"\"\"", "`"],
};
const PHP: Syntax = Syntax { anywhere: &["//", "#"], ..C };
const POWERSHELL: Syntax = Syntax { block: Some(("<#", "#>")), ..SHELL };
const SQL: Syntax = Syntax { anywhere: &["--"], long_quotes: &[], ..C };

/// Go's tools write this comment, and read it.
const DIRECTIVE: &str = "// indirect";

/// How many blanks may be between a value and what takes it.
const LONGEST_GAP: usize = 1024;

/// Stands for the name of a file whose format is unknown.
pub const ANY_FORMAT: &str = ".conf";

impl Syntax {
    fn of(name: &str) -> &'static Syntax {
        match by_name::extension(name) {
            "mod" | "json" | "jaas" => &C,
            "php" | "hcl" | "tf" | "alloy" => &PHP,
            "py" | "rb" | "ex" | "exs" => &PYTHON,
            "sql" | "ksql" => &SQL,
            "ps1" => &POWERSHELL,
            "xml" => &XML,
            "properties" => &PROPERTIES,
            "conf" | "config" | "cfg" | "ini" | "service" | "container" => &CONFIG,
            _ if by_name::is_source(name) => &C,
            _ => &SHELL,
        }
    }

    /// The length of the comment or string with which `rest` begins, and whether it is a comment. `before` has no comments.
    fn token(&self, before: &[u8], rest: &str) -> (usize, bool) {
        let starts = |signs: &[&str]| signs.iter().any(|sign| rest.starts_with(sign));
        let until = |open: &str, close: &str| {
            let inside = rest.get(open.len()..).unwrap_or_default();
            inside.find(close).map_or(rest.len(), |end| open.len() + end + close.len())
        };
        let is_first =
            || before.iter().rfind(|byte| !b" \t".contains(byte)).is_none_or(|byte| *byte == b'\n');
        if starts(self.anywhere)
            || starts(self.before_word) && before.last().is_none_or(u8::is_ascii_whitespace)
            || starts(self.before_line) && is_first()
        {
            return if rest.starts_with(DIRECTIVE) {
                (DIRECTIVE.len(), false)
            } else {
                (until("", "\n"), true)
            };
        }
        if let Some((open, close)) = self.block.filter(|(open, _)| rest.starts_with(open)) {
            return (until(open, close), true);
        }
        if let Some(quotes) = self.long_quotes.iter().find(|quotes| rest.starts_with(**quotes)) {
            // A string that is a statement of its own is a docstring. Otherwise it is a value, such as a query.
            let last = before.iter().rev().take(LONGEST_GAP).find(|byte| !byte.is_ascii_whitespace());
            let is_value = last.is_some_and(|last| b"(,=[+\\".contains(last));
            return (until(quotes, quotes), self.anywhere == PYTHON.anywhere && is_first() && !is_value);
        }
        // Outside of source code, a quote inside a word is an apostrophe.
        let is_apostrophe = self.anywhere.is_empty() && before.last().is_some_and(u8::is_ascii_alphanumeric);
        match rest.as_bytes() {
            [b'"' | b'\'', ..] if !is_apostrophe => (string_length(rest).unwrap_or(1), false),
            // In a regular expression, `\/*` and `\//` start no comment.
            [b'\\', _, ..] => (2, false),
            _ => (1, false),
        }
    }
}

/// The length of the string with which `text` begins, with its quotes; `None` if it does not end on its line.
pub fn string_length(text: &str) -> Option<usize> {
    let mut bytes = text.bytes().enumerate();
    let (_, quote) = bytes.next()?;
    while let Some((at, byte)) = bytes.next().filter(|(_, byte)| *byte != b'\n') {
        if byte == quote {
            return Some(at + 1);
        } else if byte == b'\\' {
            bytes.next();
        }
    }
    None
}

/// `text`, the content of the file `name`, with blanks in place of its comments and docstrings. Everything else keeps its place.
pub fn blank<'t>(name: &str, text: &'t str) -> Cow<'t, str> {
    scan(Syntax::of(name), text, &mut |_| {})
}

/// Blanks the comments, and gives each of them to `found`.
fn scan<'t>(syntax: &Syntax, text: &'t str, found: &mut dyn FnMut(Range<usize>)) -> Cow<'t, str> {
    let mut code = Cow::Borrowed(text.as_bytes());
    let first = text.len() - without_mark(text).len();
    let mut at = first;
    let is_sign =
        |byte: &u8| matches!(byte, b'"' | b'\'' | b'`' | b'\\' | b'#' | b'/' | b'!' | b';' | b'<' | b'-');
    while let Some(next) = text.as_bytes().get(at..).and_then(|rest| rest.iter().position(is_sign)) {
        let start = at + next;
        let (length, is_comment) =
            syntax.token(code.get(first..start).unwrap_or_default(), text.get(start..).unwrap_or_default());
        at = start + length;
        if is_comment {
            found(start..at);
            let comment = code.to_mut().get_mut(start..at).unwrap_or_default();
            comment.iter_mut().filter(|byte| !b"\r\n".contains(byte)).for_each(|byte| *byte = b' ');
        }
    }
    match code {
        Cow::Borrowed(_) => Cow::Borrowed(text),
        Cow::Owned(bytes) => String::from_utf8(bytes).map_or(Cow::Borrowed(text), Cow::Owned),
    }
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
            let found = super::blank(name, text);
            assert_eq!(found.len(), text.len(), "{text}");
            assert_eq!(found.split_whitespace().collect::<Vec<_>>().join(" "), code);
        }
    }
}
