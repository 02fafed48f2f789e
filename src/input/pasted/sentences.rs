//! Finds the lines that start with a key, but only explain it.

use super::lines::PastedLine;
use super::pattern::LazyPattern;
use super::piece::PieceKind;
use super::shape::LineShape;
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_reading::hash::HashSet;
use kraftlint_reading::words::contains_any;

pub(super) fn mark(lines: &mut [PastedLine<'_>]) {
    let assigned =
        HashSet::from_iter(lines.iter().filter(|line| line.shape == LineShape::Setting).map(PastedLine::key));
    for line in lines.iter_mut().filter(|line| is_definition(line, &assigned)) {
        line.shape = LineShape::Prose;
    }

    // Among real settings or their comments, words after a value are a fault of the file.
    let set = HashSet::from_iter(lines.iter().filter(|line| !is_remark(line)).map(PastedLine::key));
    let is_of_file = |line: &PastedLine<'_>| {
        line.shape == LineShape::Comment || line.shape.has_key() && !line.is_sentence()
    };
    for paragraph in lines.split_mut(|line| !is_of_file(line)) {
        let remarks = paragraph.iter().filter(|line| is_remark(line) && set.contains(line.key())).count();
        if 2 * remarks > paragraph.len() {
            paragraph.iter_mut().for_each(|line| line.shape = LineShape::Prose);
        }
    }
}

/// Does a line that was taken for a part of a file read like prose?
pub(super) fn may_be_one(line: &PastedLine<'_>, kind: PieceKind) -> bool {
    match kind {
        PieceKind::Properties => line.is_sentence() || has_words(line.value()),
        _ => is_remark(line),
    }
}

/// `node.id: Its number`. If the text also sets the key with `=`, one word is enough.
fn is_definition(line: &PastedLine<'_>, assigned: &HashSet<&str>) -> bool {
    static OPENING: LazyPattern = LazyPattern::new(r"^(?:[A-Z][a-z]+(?:[ .,]|$)|[[:^ascii:]])");
    line.shape == LineShape::Yaml
        && may_be_explained(line.key())
        && is_of_server(line.key())
        && (has_words(line.value()) || assigned.contains(line.key()) && OPENING.is_match(line.value()))
}

/// `node.id=1 gives it a number`, or `KAFKA_NODE_ID: Its own number`
fn is_remark(line: &PastedLine<'_>) -> bool {
    may_be_explained(line.key()) && has_words(line.value())
}

/// A password may be a sentence, and must stay hidden.
fn may_be_explained(key: &str) -> bool {
    (is_of_server(key) || key.starts_with("KAFKA_") || key == "CLUSTER_ID")
        && !contains_any(&key.to_lowercase(), &["password", "jaas"])
}

fn is_of_server(key: &str) -> bool {
    catalog::known_in(ConfigScope::Server, key) != 0
}

/// Has it two in a row, apart from roles, and those in quotes, placeholders and comments?
fn has_words(value: &str) -> bool {
    static NO_PROSE: LazyPattern = LazyPattern::new(
        r#"<[^>]*>|\{[^}]*\}|^["'].*|\s//.*|#.*|\S*=.*|\S*/\S*|^(?:broker|controller|[\s,，])+"#,
    );
    let value = NO_PROSE.replace_all(value, " _ ").replace(['(', ')', '\''], "");

    let is_word = |word: &str| word.trim_end_matches('.').chars().all(char::is_alphabetic);
    let has_pair = |clause: &str| {
        let words = clause.split_whitespace().map(is_word);
        words.clone().zip(words.skip(1)).any(|(one, next)| one && next)
    };
    // Chinese and Japanese have no blanks.
    let signs = value.chars().filter(|sign| ('\u{3040}'..='\u{9fff}').contains(sign)).count();
    signs > 2 || value.split(',').any(has_pair)
}
