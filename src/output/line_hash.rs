//! By what GitHub's code scanning knows a finding again: a hash of its line and what follows, as the action that uploads reports
//! computes it (github/codeql-action, `src/fingerprints.ts`). Another value would only make it warn.

use kraftlint_checks::diagnostic::Secrets;
use kraftlint_reading::hash::HashMap;
use kraftlint_reading::source::{File, FileEncoding, FileId, stand_in};

/// Characters that a hash is made of, blanks not counted.
const BLOCK: usize = 100;

/// The hashes of one file, line by line.
pub(super) struct LineHashes(Vec<Option<String>>);

impl LineHashes {
    pub(super) fn new(id: FileId, file: &File, secrets: &Secrets<'_>) -> LineHashes {
        let (units, starts) = units(file);
        let mut seen: HashMap<u64, usize> = HashMap::default();
        let hash = |start: &usize| {
            let block = units.get(*start..).unwrap_or_default().iter().take(BLOCK);
            let (from, to) = (block.clone().next(), block.clone().next_back());
            let of = block.map(|(unit, _)| *unit).chain(std::iter::repeat(0)).take(BLOCK);
            let hash = of.fold(0u64, |hash, unit| hash.wrapping_mul(37).wrapping_add(unit.into()));
            let count = seen.entry(hash).or_insert(0);
            *count += 1;
            // Whoever has the hash could try passwords until it fits. The action hashes such a line itself.
            let range = from.map_or(0, |u| u.1)..to.map_or(0, |u| u.1 + 1);
            secrets.touching(id, range).is_empty().then(|| format!("{hash:x}:{count}"))
        };
        LineHashes(starts.iter().map(hash).collect())
    }

    /// That of the 1-based `line`; none where it would depend on a secret.
    pub(super) fn get(&self, line: usize) -> Option<&str> {
        self.0.get(line.checked_sub(1)?)?.as_deref()
    }
}

/// The characters that count, as JavaScript has them, each with its byte; and where among them lines start.
fn units(file: &File) -> (Vec<(u16, usize)>, Vec<usize>) {
    let (mut units, mut starts) = (Vec::with_capacity(file.bytes().len() + 1), Vec::new());
    let (mut starts_line, mut was_return, mut at) = (true, false, 0);
    // GitHub reads each file as UTF-8.
    let has_stand_ins = file.encoding() == FileEncoding::InvalidUtf8;
    let bytes = if has_stand_ins { &file.content().to_disk_bytes() } else { file.bytes() };
    let length =
        |c: char| c.len_utf8() * if has_stand_ins && stand_in::is_stand_in(c) { stand_in::LEN } else { 1 };
    let text = bytes.utf8_chunks().flat_map(|chunk| {
        let invalid = chunk.invalid().len() * stand_in::LEN;
        let broken = (invalid > 0).then_some((char::REPLACEMENT_CHARACTER, invalid));
        chunk.valid().chars().map(|c| (c, length(c))).chain(broken)
    });
    // Behind the last character comes one that stands for the end.
    for (c, length) in text.chain([('\u{ffff}', 0)]) {
        let place = at;
        at += length;
        let is_rest_of_end = was_return && c == '\n';
        was_return = c == '\r';
        if matches!(c, ' ' | '\t') || is_rest_of_end {
            continue;
        }
        if starts_line {
            starts.push(units.len());
        }
        let c = if was_return { '\n' } else { c };
        starts_line = c == '\n';
        units.extend(c.encode_utf16(&mut [0; 2]).iter().map(|unit| (*unit, place)));
    }
    (units, starts)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kraftlint_reading::source::Sources;

    fn hashes(text: &str) -> Vec<Option<String>> {
        let mut sources = Sources::default();
        let id = sources.add("a.properties", text.as_bytes());
        LineHashes::new(id, sources.file(id), &Secrets::new(&sources)).0
    }

    /// Values that the action's own code gives.
    #[test]
    fn hashes_as_the_action_does() {
        let short = |text: &str| -> String {
            let all = hashes(text)
                .into_iter()
                .map(|hash| hash.map_or("-".to_owned(), |h| h.chars().take(6).collect()));
            all.collect::<Vec<_>>().join(" ")
        };
        assert_eq!(hashes(""), [Some("c129715d7a2bc9a3:1".to_owned())]);
        assert_eq!(short("node.id=1\r\n  a = 2\rb\n\n\n"), "367548 271290 5b5cae 5b5d4c 3c5bef c12971");
        assert_eq!(short("\u{feff}größe=\u{1f600}\n"), "cfcfaf c12971");
        let again = hashes(&"a=1\n".repeat(60));
        assert!(again.get(9).is_some_and(|h| h.as_ref().is_some_and(|h| h.ends_with(":10"))), "{again:?}");
    }

    #[test]
    fn no_hash_tells_a_secret() {
        let text = format!("password=hush\na=1\n{}\npassword=hush\n", "# x\n".repeat(60));
        let found = hashes(&text);
        assert!(found.first().is_some_and(Option::is_none) && found.get(1).is_some_and(Option::is_some));
    }
}
