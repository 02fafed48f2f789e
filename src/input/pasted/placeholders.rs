//! Rewrites the words that the reader has to fill in, so that the engine takes them for unknown.

use std::ops::Range;

use super::pattern::LazyPattern;
use super::piece::PieceKind;
use kraftlint_knowledge::kafka::placeholder;

/// `<your-ip>`, but not `<<: *common` or `<in >out`.
static ANGLES: LazyPattern = LazyPattern::new(r"(<[^\s<>&/=:$\d](?:[^<>&=:$]{0,40}[^\s<>&=:$])?>)");
/// `{your ip}`, but not `${IP}`, `{1..3}`, `{a,b}` or `{a: b}`.
static BRACES: LazyPattern =
    LazyPattern::new(r#"[\s/@=:,"'](\{\{ ?[\w-]+ ?\}\}|\{[A-Za-z[:^ascii:]][\w. [:^ascii:]-]{0,40}\})"#);
/// With foreign letters in them, braces mean nothing to a shell or to Compose.
static ANY_BRACKETS: LazyPattern =
    LazyPattern::new(r"(\$?\{+[^{}=:;]{1,40}\}+|<[^<>=:;]{1,40}>|｛[^｝]{1,40}｝)");
/// `$ID`. With braces, the engine knows it as a placeholder anyway.
static VARIABLE: LazyPattern = LazyPattern::new(r"(\$[A-Za-z_][A-Za-z0-9_]+)");
static HOST: LazyPattern = LazyPattern::new(r"(?:[A-Z]://|\d@)(\[[^\]:]+\]|[\w.[:^ascii:]-]+):\d");
static ID_VARIABLE: LazyPattern = LazyPattern::new(r#"(?:CLUSTER_ID|UUID)["']?(?:=|: +)["']?([^\s"'$`;]+)"#);
pub(super) static ID_OPTION: LazyPattern =
    LazyPattern::new(r#"(?:^|\bformat\s(?:.*?\s)?)\s*(?:-t|--cluster-id)[ =]+["']?([^\s"'$`;\\]+)"#);

/// The result has the same length, so that each byte still leads back to the text.
pub(super) fn mask(line: &str, kind: PieceKind, is_template: bool) -> String {
    let mut line = line.to_owned();
    let mut replace = |pattern: &LazyPattern, is_to_fill: fn(&str) -> bool| {
        let found = pattern.captures_iter(&line).filter_map(|found| found.get(1));
        for range in Vec::from_iter(found.filter(|word| is_to_fill(word.as_str())).map(|word| word.range())) {
            make_unknown(&mut line, range, kind);
        }
    };
    replace(&ANY_BRACKETS, |word| !word.is_ascii());
    replace(&ANGLES, |_| true);
    replace(&BRACES, |_| true);
    if is_template && kind == PieceKind::Properties {
        replace(&VARIABLE, |_| true);
    }
    replace(&HOST, is_description);
    replace(&ID_VARIABLE, asks_for_id);
    replace(&ID_OPTION, stands_for_id);
    line
}

fn make_unknown(line: &mut String, mut range: Range<usize>, kind: PieceKind) {
    let around = range.start.saturating_sub(1)..range.end + 1;
    let is_quoted =
        line.get(around.clone()).is_some_and(|word| word.starts_with('\'') && word.ends_with('\''));
    if is_quoted && kind == PieceKind::Script {
        range = around;
    }

    let word = line.get(range.clone()).unwrap_or_default();
    let unknown = match kind {
        PieceKind::Compose | PieceKind::Script => as_variable(word),
        PieceKind::Properties
            if word.len() > 2 && !(word.is_ascii() && placeholder::has_placeholder(word)) =>
        {
            format!("<{}>", "x".repeat(word.len() - 2))
        }
        _ => return,
    };
    line.replace_range(range, &unknown);
}

fn as_variable(word: &str) -> String {
    let sign =
        |byte: u8| if byte.is_ascii_alphanumeric() { char::from(byte.to_ascii_uppercase()) } else { '_' };
    let name = String::from_iter(word.bytes().skip(1).map(sign));
    // `$1` would be an argument.
    format!("${:_>1$}", name.trim_start_matches(|sign: char| sign.is_ascii_digit()), name.len())
}

/// `[address]`, or words in another script. One foreign letter may be a slip.
fn is_description(word: &str) -> bool {
    word.starts_with('[') && word.ends_with(']') && word.contains(char::is_alphabetic)
        || word.chars().filter(|sign| !sign.is_ascii() && sign.is_alphabetic()).count() > 1
}

/// `THE_SAME_ID`, `your-id` or `xxxx`. Containers really run with ids such as `my-cluster-id`.
fn asks_for_id(word: &str) -> bool {
    static REQUEST: LazyPattern = LazyPattern::new(
        r"^[A-Z]{2,20}$|^[A-Z]+(?:[_-][A-Z]+)+(?:[_-]?\d)?$|^[xX*-]{3,}$|[_-](?:here|above)$",
    );
    REQUEST.is_match(word) || is_description(word) || placeholder::has_placeholder(word)
}

/// In a command, `uuid` and `my-cluster-id` do too.
pub(super) fn stands_for_id(word: &str) -> bool {
    static NAME: LazyPattern =
        LazyPattern::new(r"(?i-u)^(?:[a-z]+[_.-])*(?:[a-z]*(?:cluster|uu)|gu)?id(?:[_-][a-z]+\d?)*$");
    asks_for_id(word) || NAME.is_match(word)
}
