//! Splits a Dockerfile into instructions.

use kraftlint_reading::text::{Slice, Text};

/// An instruction with its lines joined.
pub(super) struct Instruction {
    /// In upper case.
    pub(super) name: String,
    /// The text after the name.
    pub(super) rest: Text,
    /// Its here-documents.
    pub(super) documents: Vec<DockerfileInstructions>,
}

pub(super) struct DockerfileInstructions {
    pub(super) text: Text,
    delimiter: String,
    /// Its delimiter has quotes, so variables stay as they are.
    pub(super) is_quoted: bool,
}

impl Instruction {
    /// What the shell of a `RUN` gets.
    pub(super) fn script(&self) -> Text {
        let mut line = self.rest.slice();
        // Skip options such as `--mount=…`.
        while line.as_str().starts_with("--")
            && let Some((_, rest)) = line.split_once(b' ')
        {
            line = rest.trim();
        }

        // Without a command, the document is the script.
        if let [script] = self.documents.as_slice()
            && line.as_str().starts_with("<<")
            && !line.as_str().contains(' ')
        {
            return script.text.clone();
        }

        let mut script = line.to_text();
        for DockerfileInstructions { text, delimiter, .. } in &self.documents {
            script.push_decoded("\n", text.span());
            script.push(text.slice());
            script.push_decoded(delimiter, text.span());
        }
        script
    }
}

/// The sign that continues a line. A directive at the very top may choose another one than the backslash.
pub(super) fn escape_sign(text: &str) -> char {
    let mut directives = text.lines().map_while(|line| {
        let (name, value) = line.trim_start().strip_prefix('#')?.split_once('=')?;
        let name = ["syntax", "escape", "check"]
            .into_iter()
            .find(|known| name.trim().eq_ignore_ascii_case(known))?;
        Some((name, value.trim()))
    });
    if directives.any(|directive| directive == ("escape", "`")) { '`' } else { '\\' }
}

pub(super) fn instructions(text: Slice<'_>, escape: char) -> Vec<Instruction> {
    let all = text.as_str();
    let mut found = Vec::new();
    let mut at = 0;
    // The next line, without its line end.
    let line = |at: &mut usize| {
        let rest = all.get(*at..).filter(|r| !r.is_empty())?;
        let length = rest.find('\n').unwrap_or(rest.len());
        let start = *at;
        *at = (start + length + 1).min(all.len());
        let end = start + rest.get(..length).unwrap_or("").trim_end_matches('\r').len();
        Some(text.range(start..end))
    };
    while let Some(first) = line(&mut at) {
        let trimmed = first.trim();
        if trimmed.is_empty() || trimmed.as_str().starts_with('#') {
            continue;
        }
        let mut whole = Text::at(trimmed.span());
        let mut part = trimmed;
        while let Some(before) = part.as_str().strip_suffix(escape) {
            whole.push(part.range(0..before.len()));
            // Comments and empty lines in between are ignored.
            let next = std::iter::from_fn(|| line(&mut at))
                .find(|l| !l.trim().is_empty() && !l.trim().as_str().starts_with('#'));
            let Some(next) = next else {
                part = part.range(0..0);
                break;
            };
            let end = next.as_str().trim_end().len();
            part = next.range(0..end);
        }
        whole.push(part);
        let length = whole.as_str().find([' ', '\t']).unwrap_or(whole.as_str().len());
        let name = whole.as_str().get(..length).unwrap_or("").to_ascii_uppercase();
        let mut documents = Vec::new();
        if matches!(name.as_str(), "RUN" | "COPY" | "ADD") {
            for (delimiter, is_quoted) in
                delimiters(&whole.as_str().replace("<< ", "<<").replace("<<- ", "<<-"))
            {
                let start = at;
                let mut end = at;
                while let Some(next) = line(&mut at) {
                    if next.as_str().trim_start_matches('\t') == delimiter {
                        break;
                    }
                    end = at;
                }
                documents.push(DockerfileInstructions {
                    text: text.range(start..end).to_text(),
                    delimiter,
                    is_quoted,
                });
            }
        }
        let rest = whole.slice().range(length..whole.as_str().len()).trim().to_text();
        found.push(Instruction { name, rest, documents });
    }
    found
}

/// The delimiters of the here-documents that start on a line, and whether each has quotes. `<<` must begin a word.
fn delimiters(line: &str) -> impl Iterator<Item = (String, bool)> {
    let mut quote = None;
    let words = line.split(move |c: char| {
        if quote.map_or(matches!(c, '"' | '\''), |quote| quote == c) {
            quote = quote.xor(Some(c));
        }
        quote.is_none() && c.is_whitespace()
    });
    words.filter_map(|word| {
        let word = word.trim_start_matches(|c: char| c.is_ascii_digit()).strip_prefix("<<")?;
        let word = word.strip_prefix('-').unwrap_or(word);
        let name = word.replace(['"', '\'', '\\'], "");
        let is_quoted = name != word;
        (!name.is_empty() && !name.contains(['<', ')']) && name.parse::<u32>().is_err())
            .then_some((name, is_quoted))
    })
}

/// The strings of a JSON list; `None` for anything else.
pub(super) fn list(rest: Slice<'_>) -> Option<Vec<Text>> {
    let all = rest.as_str();
    let inside = all.strip_prefix('[')?.strip_suffix(']')?;
    let mut at = 1;
    let end = 1 + inside.len();
    let mut found = Vec::new();
    while let Some(start) = all.get(at..end).and_then(|r| r.find('"')) {
        if all
            .get(at..at + start)
            .is_some_and(|between| between.contains(|c: char| !c.is_whitespace() && c != ','))
        {
            return None;
        }
        let start = at + start + 1;
        let mut word = Text::at(rest.range(start..start).span());
        let mut from = start;
        at = start;
        loop {
            match all.get(at..end)?.chars().next()? {
                '"' => break,
                '\\' => {
                    word.push(rest.range(from..at));
                    let escaped = match all.get(at + 1..)?.chars().next()? {
                        'n' => "\n",
                        't' => "\t",
                        '"' => "\"",
                        '\\' => "\\",
                        '/' => "/",
                        _ => return None,
                    };
                    word.push_decoded(escaped, rest.range(at..at + 2).span());
                    at += 2;
                    from = at;
                }
                c => at += c.len_utf8(),
            }
        }
        word.push(rest.range(from..at));
        found.push(word.placed(rest.range(start - 1..at + 1).span()));
        at += 1;
    }
    all.get(at..end)?.trim().is_empty().then_some(found)
}
