//! The comments and docstrings in the code of programs. An address in them is only an example.

use std::ops::Range;

/// Where they are in the file called `name`, in order. A plain string ends with its line, so an odd quote does little harm.
pub(crate) fn find(name: &str, code: &str) -> Vec<Range<usize>> {
    let is_python = name.ends_with(".py");
    let has_hashes = is_python || name.ends_with(".rb");
    let mut found = Vec::new();
    let mut at = 0;
    while let Some(rest) = code
        .get(at..)
        .and_then(|rest| rest.find(['"', '\'', '`', '#', '/']).and_then(|next| rest.get(next..)))
    {
        let start = code.len() - rest.len();
        let until = |open: &str, close: &str| {
            let inside = rest.get(open.len()..).unwrap_or_default();
            inside.find(close).map_or(rest.len(), |end| open.len() + end + close.len())
        };
        let long = ["\"\"\"", "'''"].into_iter().find(|quotes| rest.starts_with(quotes));
        let (length, is_comment) = match (long, rest.as_bytes()) {
            (Some(quotes), _) => (until(quotes, quotes), is_python && is_statement(code, start)),
            (_, [b'#', ..]) if has_hashes => (until("#", "\n"), true),
            (_, [b'/', b'/', ..]) if !has_hashes => (until("//", "\n"), true),
            // In a regular expression, it is a part of `\/*`.
            (_, [b'/', b'*', ..])
                if !has_hashes && !code.get(..start).is_some_and(|before| before.ends_with('\\')) =>
            {
                (until("/*", "*/"), true)
            }
            (_, [b'`', ..]) if !has_hashes => (until("`", "`"), false),
            (_, [b'"' | b'\'', ..]) => (string(rest), false),
            _ => (1, false),
        };
        at = start + length;
        found.extend(is_comment.then_some(start..at));
    }
    found
}

/// Does a string at `start` stand alone, at the top of the file or of a block? Otherwise it is a value, such as a query.
fn is_statement(code: &str, start: usize) -> bool {
    let before = code.get(..start).unwrap_or_default();
    let before = before.strip_suffix('r').unwrap_or(before);
    let in_line = before.trim_end_matches([' ', '\t']);
    (in_line.is_empty() || in_line.ends_with('\n'))
        && !before.trim_end().ends_with(['(', ',', '=', '[', '+', '\\'])
}

/// The length of the string with which `code` begins.
fn string(code: &str) -> usize {
    let mut bytes = code.bytes().enumerate();
    let quote = bytes.next().map(|(_, quote)| quote);
    while let Some((at, byte)) = bytes.next() {
        if byte == b'\\' {
            bytes.next();
        } else if byte == b'\n' || Some(byte) == quote {
            return at + 1;
        }
    }
    code.len()
}

#[cfg(test)]
mod tests {
    use super::find;

    #[test]
    fn finds_comments() {
        for (name, code, comments) in [
            ("a.go", "x := \"a://b\" // c\ny := `/*` /* d */", vec!["// c\n", "/* d */"]),
            ("a.js", "f('it\\'s') // é\nthis.#x", vec!["// é\n"]),
            ("a.py", "x = 7 // 2  # a\ny = '#'", vec!["# a\n"]),
            ("a.py", "def f():\n    \"\"\"a\n    b\"\"\"\n", vec!["\"\"\"a\n    b\"\"\""]),
            ("a.py", "run(\n    \"\"\"# a\"\"\")\nq = '''b'''", vec![]),
            ("a.js", "url.replace(/\\/*$/, '')", vec![]),
            ("a.py", "r'''a'''", vec!["'''a'''"]),
            ("a.rs", "fn f<'a>() {}\n/* open", vec!["/* open"]),
        ] {
            let found: Vec<&str> = find(name, code).into_iter().map(|range| &code[range]).collect();
            assert_eq!(found, comments, "{code}");
        }
    }
}
