//! Finds secrets anywhere in a line or a message: after a key or after an option.

use std::ops::Range;

use kraftlint_knowledge::secret::{LONGEST_KEY, is_reference, is_secret_key};

/// `|`, `>-`: syntax; the value is on the indented lines below.
pub(super) fn announces_block(value: &str) -> bool {
    value.len() <= 3
        && value.starts_with(['|', '>'])
        && value.bytes().skip(1).all(|b| matches!(b, b'+' | b'-' | b'1'..=b'9'))
}

pub(super) fn is_key_char(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '.' | '_' | '-' | '\\')
}

/// Finds assignments and options anywhere in `text`, which is one line or a message.
pub(super) fn inside(text: &str, at: usize, prose: bool, out: &mut Vec<Range<usize>>) {
    let bytes = text.as_bytes();
    let byte = |i: usize| bytes.get(i).copied().unwrap_or(b' ');
    // Nothing is read twice: a key starts no earlier than where the previous one ended.
    let mut floor = 0;
    let mut bracket: Option<usize> = None;
    if !prose && let Some(password) = piped(text) {
        out.push(at + password.start..at + password.end);
    }

    let mut i = 0;
    while i < bytes.len() {
        let b = byte(i);
        if b == b'-'
            && !prose
            && (i == 0 || matches!(byte(i - 1), b' ' | b'"' | b'\'' | b','))
            && let Some(password) = after_user(text, i)
        {
            (i, floor) = (password.end, password.end);
            out.push(at + password.start..at + password.end);
            continue;
        }
        match b {
            // `set_property ssl.key.password hush`
            b' ' if !prose
                && text.get(..i).is_some_and(|head| head.ends_with(".password"))
                && !matches!(byte(i + 1), b' ' | b'=' | b':') =>
            {
                let value = extent(text, i + 1, false);
                if !is_reference(text.get(value.clone()).unwrap_or("")) {
                    out.push(at + value.start..at + value.end);
                }
                (i, floor) = (value.end.max(i + 1), value.end.max(i + 1));
                continue;
            }
            b'[' => bracket = Some(i),
            b']' => bracket = None,
            b'=' | b':' => {
                let (key, quoted) = key_before(text, floor, i);
                let next = byte(i + 1);
                let apart = b == b'='
                    || !prose && (next == b' ' || matches!(next, b'"' | b'\'') || i + 1 == bytes.len())
                    || quoted && !(prose && ends_in_path(text, key, i));
                let user =
                    b == b'=' && (key.starts_with("user_") && key.len() > 5 || key == "session" && !prose);
                floor = i + 1;
                // `-H "Authorization: Bearer …"`
                let is_header = b == b':' && is_secret_header(text, key, i);
                if is_header && !prose || apart && (user || is_secret_key(key)) {
                    let start = i + 1 + blanks(text, i + 1);
                    let mut value = extent(text, start, bracket.is_some());
                    if is_header && byte(value.end) == b' ' {
                        value.end = extent(text, value.end + 1, false).end;
                    }
                    // `Environment="A_PASSWORD=a b"`
                    if (b == b'=' || is_header)
                        && !prose
                        && let Some(head) = text.get(..i.saturating_sub(key.len()))
                        && let Some(quote) = ["\"", "'"].into_iter().find(|q| head.ends_with(q))
                        && value.start == start
                    {
                        value.end = value.end.max(start + closing(text.get(start..).unwrap_or(""), quote));
                    }
                    let end = value.end;
                    let shown = text.get(value.clone()).unwrap_or("");
                    // Advice names the class of a login module; its options follow, each with its own key.
                    if !(prose && shown.ends_with("LoginModule")
                        || is_reference(shown)
                        || b == b':' && announces_block(shown))
                    {
                        out.push(at + value.start..at + end);
                    }
                    i = end.max(i + 1);
                    floor = i;
                    continue;
                }
            }

            // keytool, OpenSSL and many programs in Go have a single dash.
            b'-' if i == 0 || matches!(byte(i - 1), b' ' | b'\t' | b'"' | b'\'' | b'[' | b',') => {
                let name = i + 1 + usize::from(byte(i + 1) == b'-');
                let rest = text.get(name..).unwrap_or("");
                let length =
                    rest.bytes().take_while(|b| b.is_ascii_alphanumeric() || matches!(b, b'-' | b'.' | b'_'));
                let length = length.count();
                let behind = name + length;
                let is_end = matches!(byte(behind), b' ' | b'"' | b'\'' | b',');
                if length > 0
                    && length <= LONGEST_KEY
                    && is_end
                    && is_secret_option(rest.get(..length).unwrap_or(""))
                {
                    let gap = text.get(behind..).unwrap_or("");
                    let skip =
                        gap.bytes().take_while(|b| matches!(b, b' ' | b'"' | b'\'' | b',' | b'\t')).count();
                    // The opening quote belongs to the value, because it determines where the value ends.
                    let opened = skip > 0 && matches!(byte(behind + skip - 1), b'"' | b'\'');
                    let value = extent(text, behind + skip - usize::from(opened), false);
                    let word = text.get(value.clone()).unwrap_or("");
                    // `--accept-license --quiet`
                    if word.starts_with("--") {
                        i = behind;
                        continue;
                    }
                    if !prose && !is_reference(word) {
                        out.push(at + value.start..at + value.end);
                    }
                    i = value.end.max(behind);
                    floor = i;
                    continue;
                }
                i = behind;
                continue;
            }
            _ => {}
        }
        i += 1;
    }
}

/// Is `key`, which is in quotes before `end`, the last part of a path? Helm says `at '/sasl/password': got string`.
fn ends_in_path(text: &str, key: &str, end: usize) -> bool {
    let head = text.get(..end).unwrap_or("").trim_end_matches(['"', '\'']);
    head.strip_suffix(key).is_some_and(|before| before.ends_with('/'))
}

fn is_secret_option(name: &str) -> bool {
    matches!(name, "passin" | "passout") || is_secret_key(name)
}

/// The password in `echo hush | openssl … -passin stdin`.
fn piped(text: &str) -> Option<Range<usize>> {
    let (before, _) =
        text.split_once('|').filter(|(_, after)| after.contains("-pass") && after.contains("stdin"))?;
    let (_, word) = before.split_once("echo ").or_else(|| before.split_once("printf "))?;
    Some(before.len() - word.len()..before.trim_end().len())
}

/// Is `key`, which ends at `end`, the name of such a header of HTTP? In lower case, it may as well be a key of YAML, unless it is quoted.
fn is_secret_header(text: &str, key: &str, end: usize) -> bool {
    let is_quoted = text.get(..end.saturating_sub(key.len())).is_some_and(|head| head.ends_with(['"', '\'']));
    let is_it = |name: &str| {
        key.get(key.len().saturating_sub(name.len())..).is_some_and(|last| last.eq_ignore_ascii_case(name))
    };
    key == "Authorization"
        || is_quoted
            && text.get(..end).is_some_and(|head| head.ends_with(key))
            && (is_it("authorization") || is_it("cookie"))
}

/// The password in `curl -u name:password`, `-fu` or `--user`, if the option starts at `from`. The words may be in a list.
fn after_user(text: &str, from: usize) -> Option<Range<usize>> {
    let rest = text.get(from..)?;
    let (option, rest) = rest.split_at_checked(rest.find(|c: char| c != '-' && !c.is_ascii_alphabetic())?)?;
    // `-uann:password`
    let is_attached = option.starts_with("-u") && !rest.starts_with([' ', '=', '"', '\'']);
    if !is_attached && option != "--user" && (option.starts_with("--") || !option.ends_with('u')) {
        return None;
    }

    let word = rest.trim_start_matches([' ', '"', '\'', ',', '=']);
    let (name, rest) =
        word.split_at_checked(word.bytes().take(LONGEST_KEY).position(|b| matches!(b, b':' | b' '))?)?;

    // `docker run --user 1000:1000`
    if option == "--user" && name.parse::<u32>().is_ok() {
        return None;
    }

    let password = rest.strip_prefix(':')?;
    let start = text.len() - password.len();
    Some(start..start + password.find(' ').unwrap_or(password.len()))
}

fn blanks(text: &str, from: usize) -> usize {
    text.bytes().skip(from).take_while(|b| matches!(b, b' ' | b'\t')).count()
}

/// The key that ends before the separator at `end`, and whether it is in quotes.
fn key_before(text: &str, floor: usize, end: usize) -> (&str, bool) {
    let head = text.get(floor..end).unwrap_or("");
    let bare = head.trim_end_matches([' ', '\t']);
    let open = bare.trim_end_matches(['"', '\'', '\\', ']']);
    let quoted = open.len() < bare.len();
    let from = open.len() - open.bytes().rev().take_while(|b| is_key_char(char::from(*b))).count();
    let key = open.get(from..).unwrap_or("").trim_start_matches('-');
    // `-Dssl.key.password=…`: the D does not matter.
    (if key.len() > LONGEST_KEY { "" } else { key }, quoted)
}

/// The range of the value that starts at `start`.
fn extent(text: &str, start: usize, bracketed: bool) -> Range<usize> {
    let rest = text.get(start..).unwrap_or("");
    if let Some(open) = ["\\\"", "\\'", "''", "\"", "'"].into_iter().find(|q| rest.starts_with(q)) {
        let inner = rest.get(open.len()..).unwrap_or("");
        let empty = open == "''" && inner.chars().next().is_none_or(|c| !c.is_alphanumeric() && c != '\'');
        let length = if empty { 0 } else { closing(inner, open) };
        return start + open.len()..start + open.len() + length;
    }
    if bracketed {
        // Without a closing bracket, the rest of the line is used, so that it is not searched again.
        return start..rest.find(']').map_or(text.len(), |end| start + end);
    }
    let mut chars = rest.char_indices().peekable();
    while let Some((i, c)) = chars.next() {
        let ends = match c {
            '\\' if chars.next_if(|(_, next)| *next == ' ').is_some() => false,
            c if c.is_whitespace() => true,
            '"' | '\'' | '`' | '”' | '“' => chars
                .peek()
                .is_none_or(|(_, n)| n.is_whitespace() || matches!(n, ',' | ']' | '}' | ')' | ';' | ':')),
            _ => false,
        };
        if ends {
            return start..start + i;
        }
    }
    start..text.len()
}

/// The end of the string that `open` started; the end of the line if it is not closed.
fn closing(inner: &str, open: &str) -> usize {
    let mut from = 0;
    while let Some(i) = inner.get(from..).and_then(|s| s.find(open)) {
        let i = from + i;
        // `'a''b'` is a single string, in YAML and in a shell.
        if open == "'" && inner.get(i + 1..).is_some_and(|rest| rest.starts_with('\'')) {
            from = i + 2;
            continue;
        }
        let before = inner.as_bytes().get(..i).unwrap_or_default();
        let escaped = before.iter().rev().take_while(|b| **b == b'\\').count() % 2 == 1;
        if !escaped || open.starts_with('\'') {
            return i;
        }
        from = i + 1;
    }
    inner.len()
}
