//! Splits a Dockerfile into instructions with their here-documents, and parses arguments that are commands or JSON lists.

use kraftlint_reading::container::CommandWords;
use kraftlint_reading::text::{Slice, Text};

/// An instruction with its lines joined.
pub(super) struct Instruction {
    /// The keyword, in upper case.
    pub(super) name: String,
    /// The text after the name.
    pub(super) arguments: Text,
    /// The here-documents that follow the instruction.
    pub(super) documents: Vec<DockerfileHeredoc>,
}

pub(super) struct DockerfileHeredoc {
    pub(super) text: Text,
    delimiter: String,
    /// The delimiter is quoted, as in `<<'EOF'`, so variables in the text are not expanded.
    pub(super) is_quoted: bool,
}

impl Instruction {
    /// Returns the script that a `RUN` passes to the shell.
    pub(super) fn script(&self) -> Text {
        let mut line = self.arguments.slice();
        // Skip options such as `--mount=…`.
        while line.as_str().starts_with("--")
            && let Some((_, rest)) = line.split_once(b' ')
        {
            line = rest.trim();
        }

        // In `RUN <<EOF`, the here-document itself is the script.
        if let [script] = self.documents.as_slice()
            && line.as_str().starts_with("<<")
            && !line.as_str().contains(' ')
        {
            return script.text.clone();
        }

        let mut script = line.to_text();
        for DockerfileHeredoc { text, delimiter, .. } in &self.documents {
            script.push_decoded("\n", text.span());
            script.push(text.slice());
            script.push_decoded(delimiter, text.span());
        }
        script
    }
}

/// Returns the escape character, which also continues a line: a backslash, unless an `escape` directive at the top chooses a backtick.
pub(super) fn escape_character(text: &str) -> char {
    let mut directives = text.lines().map_while(|line| {
        let (name, value) = line.trim_start().strip_prefix('#')?.split_once('=')?;
        let name = ["syntax", "escape", "check"]
            .into_iter()
            .find(|known| name.trim().eq_ignore_ascii_case(known))?;
        Some((name, value.trim()))
    });
    if directives.any(|directive| directive == ("escape", "`")) { '`' } else { '\\' }
}

/// Splits a Dockerfile into instructions. `escape` is the character that continues a line.
pub(super) fn instructions(text: Slice<'_>, escape: char) -> Vec<Instruction> {
    let mut lines = LineCursor { text, position: 0 };
    let mut parsed = Vec::new();
    while let Some(first) = lines.next_code_line() {
        let joined = lines.join_continued(first.trim(), escape);
        let line = joined.as_str();
        let name_length = line.find([' ', '\t']).unwrap_or(line.len());
        let name = line.get(..name_length).unwrap_or("").to_ascii_uppercase();
        let mut documents = Vec::new();
        if matches!(name.as_str(), "RUN" | "COPY" | "ADD") {
            // `<< EOF` means the same as `<<EOF`.
            for (delimiter, is_quoted) in
                heredoc_delimiters(&line.replace("<< ", "<<").replace("<<- ", "<<-"))
            {
                let text = lines.take_until(&delimiter);
                documents.push(DockerfileHeredoc { text, delimiter, is_quoted });
            }
        }
        let arguments = joined.slice().range(name_length..line.len()).trim().to_text();
        parsed.push(Instruction { name, arguments, documents });
    }
    parsed
}

struct LineCursor<'t> {
    text: Slice<'t>,
    /// The byte offset of the next line.
    position: usize,
}

impl<'t> LineCursor<'t> {
    /// Returns the next line, without its line ending.
    fn next_line(&mut self) -> Option<Slice<'t>> {
        let source = self.text.as_str();
        let start = self.position;
        let rest = source.get(start..).filter(|rest| !rest.is_empty())?;
        let line = rest.split_once('\n').map_or(rest, |(line, _)| line);
        self.position = (start + line.len() + 1).min(source.len());
        Some(self.text.range(start..start + line.trim_end_matches('\r').len()))
    }

    /// Returns the next line that is neither blank nor a comment.
    fn next_code_line(&mut self) -> Option<Slice<'t>> {
        loop {
            let line = self.next_line()?;
            let trimmed = line.trim();
            if !trimmed.is_empty() && !trimmed.as_str().starts_with('#') {
                return Some(line);
            }
        }
    }

    /// Joins `first` with the lines that continue it. Comments and blank lines in between are skipped.
    fn join_continued(&mut self, first: Slice<'t>, escape: char) -> Text {
        let mut joined = Text::empty_at(first.span());
        let mut line = first;
        while let Some(before) = line.as_str().strip_suffix(escape) {
            joined.push(line.range(0..before.len()));
            line = match self.next_code_line() {
                Some(next) => next.range(0..next.as_str().trim_end().len()),
                None => line.range(0..0),
            };
        }
        joined.push(line);
        joined
    }

    /// Returns the text of a here-document, and moves past the line with its `delimiter`.
    fn take_until(&mut self, delimiter: &str) -> Text {
        let start = self.position;
        let mut end = start;
        while let Some(line) = self.next_line() {
            if line.as_str().trim_start_matches('\t') == delimiter {
                break;
            }
            end = self.position;
        }
        self.text.range(start..end).to_text()
    }
}

/// The delimiters of the here-documents that start on a line, and whether each has quotes. `<<` must begin a word.
fn heredoc_delimiters(line: &str) -> impl Iterator<Item = (String, bool)> {
    let mut quote = None;
    // Split at white space outside quotes.
    let words = line.split(move |c: char| {
        match quote {
            None if matches!(c, '"' | '\'') => quote = Some(c),
            Some(open) if open == c => quote = None,
            _ => {}
        }
        quote.is_none() && c.is_whitespace()
    });
    words.filter_map(|word| {
        // A file descriptor may come first, as in `3<<EOF`.
        let word = word.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix("<<")?;
        let word = word.strip_prefix('-').unwrap_or(word);
        let name = word.replace(['"', '\'', '\\'], "");
        let is_quoted = name != word;
        // `<<<` starts a here-string, and `$((1 <<2))` is a shift.
        if name.is_empty() || name.contains(['<', ')']) || name.parse::<u32>().is_ok() {
            return None;
        }
        Some((name, is_quoted))
    })
}

/// Parses the command of `ENTRYPOINT`, `CMD` or `RUN`: either a JSON list, or a line for `shell`, which defaults to `/bin/sh -c`.
pub(super) fn command_words(rest: Slice<'_>, shell: Option<&[Text]>) -> CommandWords {
    let words = json_list(rest).unwrap_or_else(|| {
        let default = ["/bin/sh", "-c"].map(|word| Text::decoded(word, rest.span()));
        [shell.unwrap_or(&default), &[rest.to_text()]].concat()
    });
    CommandWords { words, span: rest.span() }
}

/// Parses a JSON list of strings. Returns `None` for anything else.
pub(super) fn json_list(rest: Slice<'_>) -> Option<Vec<Text>> {
    let source = rest.as_str();
    let inside = source.strip_prefix('[')?.strip_suffix(']')?;
    let end = 1 + inside.len();
    let mut at = 1;
    let mut parsed = Vec::new();
    while let Some((separator, _)) = source.get(at..end)?.split_once('"') {
        if separator.contains(|c: char| !c.is_whitespace() && c != ',') {
            return None;
        }
        let (string, after) = json_string(rest, at + separator.len() + 1, end)?;
        parsed.push(string);
        at = after;
    }
    source.get(at..end)?.trim().is_empty().then_some(parsed)
}

/// Decodes the string whose content begins at `start`, and returns it with the offset after its closing quote.
///
/// Returns `None` if the string is not closed before `end`, or has an unsupported escape.
fn json_string(text: Slice<'_>, start: usize, end: usize) -> Option<(Text, usize)> {
    let source = text.as_str();
    let mut string = Text::empty_at(text.range(start..start).span());
    let mut literal_start = start;
    let mut at = start;
    loop {
        match source.get(at..end)?.chars().next()? {
            '"' => break,
            '\\' => {
                string.push(text.range(literal_start..at));
                let escaped = match source.get(at + 1..)?.chars().next()? {
                    'n' => "\n",
                    't' => "\t",
                    '"' => "\"",
                    '\\' => "\\",
                    '/' => "/",
                    _ => return None,
                };
                string.push_decoded(escaped, text.range(at..at + 2).span());
                at += 2;
                literal_start = at;
            }
            c => at += c.len_utf8(),
        }
    }
    string.push(text.range(literal_start..at));
    Some((string.with_place(text.range(start - 1..at + 1).span()), at + 1))
}
