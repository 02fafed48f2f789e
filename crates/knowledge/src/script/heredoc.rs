//! Here-documents: texts that a script writes to a file (`cat > server.properties <<EOF`).

use super::sed::MAX_TEXT_LENGTH;
use super::{parse, text_of};
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::FileId;
use kraftlint_reading::text::{Slice, Text, VariableReference};

/// A text that a script writes.
#[derive(Debug)]
pub struct HereDocument {
    /// Variables whose value is certain at that point are replaced as the shell does; all others are holes.
    pub text: Text,
    /// Whether the command appends the text to a file, with `>>` or `tee -a`.
    pub is_appended: bool,
    /// The line that contains the `<<`.
    pub command: String,
}

/// Returns every here-document in a script file.
pub fn here_documents(file: FileId, source: &str) -> Vec<HereDocument> {
    here_documents_in(text_of(file, source).slice())
}

/// Returns every here-document in `script`, which may be embedded in another file.
pub fn here_documents_in(script: Slice<'_>) -> Vec<HereDocument> {
    let lines: Vec<Slice<'_>> = script.split(b'\n').collect();
    let mut parsed_documents = None;
    let mut documents = Vec::new();
    let mut at = 0;
    while let Some(line) = lines.get(at) {
        at += 1;
        let Some(operator) = find_operator(line.as_str()) else { continue };
        let rest = lines.get(at..).unwrap_or_default();
        // If the delimiter never follows, the `<<` is something else, such as the shift in `$((1 << bits))`.
        let Some(length) = rest.iter().position(|line| operator.is_delimiter(line.as_str())) else {
            continue;
        };
        let mut text = Text::empty_at(line.span());
        for body_line in rest.iter().take(length) {
            operator.push_line(*body_line, &mut text);
        }
        // Only the shell parser knows the values of variables. It indexes the documents by the offset of their first line.
        if text.known_str().is_none() {
            let offset = line.bounds().end + 1 - script.bounds().start;
            let expanded = parsed_documents.get_or_insert_with(|| parse::documents(script)).remove(&offset);
            text = expanded.unwrap_or(text).with_place(line.span());
        }
        let is_appended = [">>", "tee -a"].iter().any(|sign| line.as_str().contains(sign));
        documents.push(HereDocument { text, is_appended, command: line.as_str().to_owned() });
        at += length + 1;
    }
    documents
}

/// Returns the text that `script` writes to the file `path`, if it does so with one `cat`.
pub fn here_document_written_to(script: Slice<'_>, path: &str) -> Option<Text> {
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

/// The operator that starts a here-document, such as `<<-'EOF'`.
struct Operator<'s> {
    /// The line that ends the here-document.
    delimiter: &'s str,
    /// `<<-`: leading tabs are removed from each line.
    strips_tabs: bool,
    /// The delimiter is quoted, so nothing is expanded.
    is_literal: bool,
}

impl Operator<'_> {
    fn is_delimiter(&self, line: &str) -> bool {
        let line = line.trim_end_matches('\r');
        let line = if self.strips_tabs { line.trim_start_matches('\t') } else { line };
        line == self.delimiter
    }

    /// Appends one line of the here-document to `text`, with a hole for each variable that the shell would expand.
    fn push_line(&self, line: Slice<'_>, text: &mut Text) {
        let tabs = line.as_str().len() - line.as_str().trim_start_matches('\t').len();
        let line = if self.strips_tabs { line.range(tabs..line.as_str().len()) } else { line };
        if self.is_literal {
            text.push(line);
        } else {
            expand(line, &HashMap::default(), text);
        }
        text.push_decoded("\n", line.span());
    }
}

/// Finds the operator in a line such as `cat > server.properties <<-'EOF'`.
fn find_operator(line: &str) -> Option<Operator<'_>> {
    let (before, rest) = line.split_once("<<")?;
    // `<<<` is a here-string.
    if rest.starts_with('<') || before.trim_start().starts_with('#') {
        return None;
    }
    let strips_tabs = rest.starts_with('-');
    let rest = rest.strip_prefix('-').unwrap_or(rest).trim_start();
    let quote = rest.chars().next().filter(|c| matches!(c, '\'' | '"' | '\\'));
    let rest = rest.trim_start_matches(['\'', '"', '\\']);
    let length = rest.find(|c: char| !c.is_ascii_alphanumeric() && !"_-.".contains(c)).unwrap_or(rest.len());
    let delimiter =
        rest.get(..length).filter(|word| word.starts_with(|c: char| c.is_ascii_alphabetic() || c == '_'))?;
    Some(Operator { delimiter, strips_tabs, is_literal: quote.is_some() })
}

/// Appends `line` to `out`, replacing `$NAME` and `${NAME}` with their `values`. Any other expansion becomes a hole.
///
/// Once `out` is longer than [`MAX_TEXT_LENGTH`], known variables become holes too.
pub(super) fn expand(line: Slice<'_>, values: &HashMap<String, Option<Text>>, out: &mut Text) {
    let string = line.as_str();
    let mut literal_start = 0;
    while let Some(offset) = string.get(literal_start..).and_then(|rest| rest.find(['$', '`', '\\'])) {
        let start = literal_start + offset;
        out.push(line.range(literal_start..start));
        let rest = string.get(start..).unwrap_or("");
        let (length, kind) = parse_expansion(rest);
        let part = line.range(start..start + length);
        match kind {
            Expansion::Literal => out.push(part),
            Expansion::Escape => out.push(line.range(start + 1..start + length)),
            Expansion::Variable(name) => match values.get(name) {
                Some(Some(value)) if out.as_str().len() <= MAX_TEXT_LENGTH => out.push_variable_value(
                    value.slice(),
                    VariableReference { span: part.span(), name: name.into() },
                ),
                _ => out.push_hole(part.span()),
            },
            Expansion::Unknown => out.push_hole(part.span()),
        }
        literal_start = start + length;
    }
    out.push(line.range(literal_start..string.len()));
}

/// What a `$`, a backtick or a backslash starts in a here-document.
enum Expansion<'s> {
    /// A `$` or `\` without a special meaning.
    Literal,
    /// A backslash and the character that it escapes.
    Escape,
    Variable(&'s str),
    Unknown,
}

/// Returns the length and kind of the expansion at the start of `rest`, which begins with `$`, `` ` `` or `\`.
fn parse_expansion(rest: &str) -> (usize, Expansion<'_>) {
    let is_name_char = |c: char| c.is_ascii_alphanumeric() || c == '_';
    // An expansion that is not closed takes up the rest of the line.
    let length_through =
        |closing: char| rest.get(1..).and_then(|inside| inside.find(closing)).map_or(rest.len(), |i| i + 2);
    if rest.starts_with('\\') {
        let next = rest.chars().nth(1);
        let is_escape = next.is_some_and(|c| matches!(c, '$' | '`' | '\\'));
        return if is_escape { (2, Expansion::Escape) } else { (1, Expansion::Literal) };
    }
    if rest.starts_with('`') {
        return (length_through('`'), Expansion::Unknown);
    }
    if rest.starts_with("$(") {
        return (length_through(')'), Expansion::Unknown);
    }
    if rest.starts_with("${") {
        let length = length_through('}');
        let name = rest.get(2..length - 1).filter(|name| !name.is_empty() && name.chars().all(is_name_char));
        return (length, name.map_or(Expansion::Unknown, Expansion::Variable));
    }
    let name = rest.get(1..).unwrap_or("");
    let length = name.find(|c| !is_name_char(c)).unwrap_or(name.len());
    match name.get(..length) {
        Some("") | None => (1, Expansion::Literal),
        Some(name) => (1 + length, Expansion::Variable(name)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::text::HOLE;

    #[test]
    fn reads_here_documents() {
        for (script, expected) in [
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
            let texts: Vec<String> = here_documents(FileId(0), script)
                .iter()
                .map(|document| document.text.as_str().replace(HOLE, "?"))
                .collect();
            assert_eq!(texts.concat(), expected, "{script}");
        }
    }
}
