//! Here-documents: texts that a script writes to a file (`cat > server.properties <<EOF`).

use super::{parse, text_of};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::{Slice, Text, VariableReference};

/// A text that a script writes.
#[derive(Debug)]
pub struct HereDocument {
    /// Variables whose value is certain at that point are replaced as the shell does; all others are holes.
    pub text: Text,
    /// It is added to the end of a file.
    pub is_appended: bool,
    /// The line before it, with its command.
    pub command: String,
}

/// Every here-document in a script.
pub fn here_documents(file: FileId, source: &str) -> Vec<HereDocument> {
    here_documents_in(text_of(file, source).slice())
}

/// The same for a script that is inside another file.
pub fn here_documents_in(script: Slice<'_>) -> Vec<HereDocument> {
    let lines: Vec<Slice<'_>> = script.split(b'\n').collect();
    let mut expanded = None;
    let mut out = Vec::new();
    let mut at = 0;
    while let Some(line) = lines.get(at) {
        at += 1;
        let Some(start) = start(line.as_str()) else { continue };
        let is_end = |line: &&Slice<'_>| {
            let line = line.as_str().trim_end_matches('\r');
            (if start.cuts_tabs { line.trim_start_matches('\t') } else { line }) == start.end
        };
        let rest = lines.get(at..).unwrap_or_default();
        // Without an end, it is something else.
        let Some(length) = rest.iter().position(|line| is_end(&line)) else { continue };
        let mut text = Text::at(line.span());
        for line in rest.iter().take(length) {
            let tabs = line.as_str().len() - line.as_str().trim_start_matches('\t').len();
            let line = if start.cuts_tabs { line.range(tabs..line.as_str().len()) } else { *line };
            if start.is_literal {
                text.push(line);
            } else {
                expand(line, &HashMap::default(), &mut text);
            }
            text.push_decoded("\n", line.span());
        }
        if text.known().is_none() {
            let offset = line.bounds().end + 1 - script.bounds().start;
            let known = expanded.get_or_insert_with(|| parse::documents(script)).remove(&offset);
            text = known.unwrap_or(text).placed(line.span());
        }
        let is_appended = [">>", "tee -a"].iter().any(|sign| line.as_str().contains(sign));
        out.push(HereDocument { text, is_appended, command: line.as_str().to_owned() });
        at += length + 1;
    }
    out
}

/// What a script writes to the file `path`, if it does so with one `cat`.
pub fn written_to(script: Slice<'_>, path: &str) -> Option<Text> {
    let mut documents = here_documents_in(script);
    documents.retain(|document| document.command.split([' ', '>', '<', '"', '\'']).any(|part| part == path));
    if documents.len() != 1 {
        return None;
    }

    let only = documents.pop()?;
    if only.is_appended || !only.command.trim_start().starts_with("cat ") {
        return None;
    }
    Some(only.text)
}

/// The beginning of a here-document.
struct Start<'s> {
    /// The line that ends it.
    end: &'s str,
    /// `<<-`: tabs at the start of a line do not count.
    cuts_tabs: bool,
    /// The word is quoted, so nothing is replaced.
    is_literal: bool,
}

/// From a line such as `cat > server.properties <<-'EOF'`.
fn start(line: &str) -> Option<Start<'_>> {
    let (before, rest) = line.split_once("<<")?;
    if rest.starts_with('<') || before.trim_start().starts_with('#') {
        return None;
    }
    let cuts_tabs = rest.starts_with('-');
    let rest = rest.strip_prefix('-').unwrap_or(rest).trim_start();
    let quote = rest.chars().next().filter(|c| matches!(c, '\'' | '"' | '\\'));
    let rest = rest.trim_start_matches(['\'', '"', '\\']);
    let length = rest.find(|c: char| !c.is_ascii_alphanumeric() && !"_-.".contains(c)).unwrap_or(rest.len());
    let end =
        rest.get(..length).filter(|end| end.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_'))?;
    Some(Start { end, cuts_tabs, is_literal: quote.is_some() })
}

/// Replaces `$NAME` and `${NAME}`; any other expansion is unknown.
pub(super) fn expand(line: Slice<'_>, known: &HashMap<String, Option<Text>>, out: &mut Text) {
    let string = line.as_str();
    let mut from = 0;
    while let Some(sign) = string.get(from..).and_then(|rest| rest.find(['$', '`', '\\'])).map(|i| from + i) {
        out.push(line.range(from..sign));
        let rest = string.get(sign..).unwrap_or("");
        let (length, name) = expansion(rest);
        let part = line.range(sign..sign + length);
        match name {
            Expansion::Text(skipped) => out.push(line.range(sign + skipped..sign + length)),
            Expansion::Variable(name) => match known.get(name) {
                Some(Some(value)) if out.as_str().len() <= super::sed::LONGEST => {
                    out.push_use(value.slice(), VariableReference { span: part.span(), name: name.into() })
                }
                _ => out.push_hole(part.span()),
            },
            Expansion::Unknown => out.push_hole(part.span()),
        }
        from = sign + length;
    }
    out.push(line.range(from..string.len()));
}

enum Expansion<'s> {
    /// Text, without this number of bytes at its start.
    Text(usize),
    Variable(&'s str),
    Unknown,
}

/// What `rest`, which starts with `$`, `` ` `` or `\`, begins with, and its length.
fn expansion(rest: &str) -> (usize, Expansion<'_>) {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '_';
    let until = |sign: char| rest.get(1..).and_then(|r| r.find(sign)).map_or(rest.len(), |i| i + 2);
    if rest.starts_with('\\') {
        let next = rest.chars().nth(1);
        let is_escape = next.is_some_and(|c| matches!(c, '$' | '`' | '\\'));
        return if is_escape { (2, Expansion::Text(1)) } else { (1, Expansion::Text(0)) };
    }
    if rest.starts_with('`') {
        return (until('`'), Expansion::Unknown);
    }
    if rest.starts_with("$(") {
        return (until(')'), Expansion::Unknown);
    }
    if rest.starts_with("${") {
        let length = until('}');
        let name = rest.get(2..length - 1).filter(|name| !name.is_empty() && name.chars().all(is_name));
        return (length, name.map_or(Expansion::Unknown, Expansion::Variable));
    }
    let name = rest.get(1..).unwrap_or("");
    let length = name.find(|c| !is_name(c)).unwrap_or(name.len());
    match name.get(..length) {
        Some("") | None => (1, Expansion::Text(0)),
        Some(name) => (1 + length, Expansion::Variable(name)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::text::HOLE;

    #[test]
    fn reads_here_documents() {
        for (script, found) in [
            ("cat > a <<EOF\nx=1\ny=2\nEOF\nls", "x=1\ny=2\n"),
            ("ID=7\ncat > a <<EOF\nx=$ID ${ID} $OTHER $(hostname) \\$ID $\nEOF", "x=7 7 ? ? $ID $\n"),
            ("ID=7\ncat > a <<'EOF'\nx=$ID\nEOF", "x=$ID\n"),
            ("tee a <<-END\n\tx=1\n\tEND", "x=1\n"),
            ("ID=1\nID=2\ncat <<EOF\nx=$ID\nEOF", "x=2\n"),
            ("ID=1\nread ID\ncat <<EOF\nx=$ID\nEOF", "x=?\n"),
            ("f() {\ncat <<EOF\nx=$ID\nEOF\n}\nID=1; f", "x=1\n"),
            ("f() {\ncat <<EOF\nx=$1\nEOF\n}\nf 1; f 2", "x=?\n"),
            ("cat <<< word\n# cat <<EOF\ncat <<EOF\nno end", ""),
        ] {
            let all: Vec<String> = here_documents(FileId(0), script)
                .iter()
                .map(|found| found.text.as_str().replace(HOLE, "?"))
                .collect();
            assert_eq!(all.concat(), found, "{script}");
        }
    }
}
