//! Values that a chart draws at random: those that differ between two runs.

use crate::shared::prelude::*;
use crate::shared::yaml::yaml_fields;
use kraftlint_reading::source::FileContent;
use kraftlint_reading::text::HOLE;
use kraftlint_reading::yaml::{self, YamlKind};

/// The functions of templates whose result is another one each time.
pub(super) const FUNCTIONS: [&str; 14] = [
    "randAlpha",
    "randNumeric",
    "randAscii",
    "randBytes",
    "randInt",
    "uuidv4",
    "shuffle",
    "genCA",
    "genPrivateKey",
    "SignedCert",
    "bcrypt",
    "htpasswd",
    "encryptAES",
    "now",
];

/// The `first` document with a hole for each word that differs in the `second`. Returns `None` if they
/// differ in more than their scalars.
pub(super) fn with_holes(first: &str, second: &str) -> Option<String> {
    if first == second {
        return Some(first.to_owned());
    }
    let (own, other) = (scalars(first), scalars(second));
    if own.len() != other.len() {
        return None;
    }

    let (mut text, mut done) = (String::new(), 0);
    for (own, other) in own.into_iter().zip(other) {
        let (written, other) = (first.get(own.range())?, second.get(other.range())?);
        text.push_str(first.get(done..own.range().start)?);
        done = own.range().end;
        if written.lines().count() == other.lines().count() {
            text.extend(
                written
                    .split_inclusive('\n')
                    .zip(other.split_inclusive('\n'))
                    .map(|(own, other)| line(own, other)),
            );
        } else {
            text.push(HOLE);
            if written.ends_with('\n') {
                text.push('\n');
            }
        }
    }
    Some(text + first.get(done..)?)
}

/// The places of all keys and scalars, in their order.
fn scalars(document: &str) -> Vec<Span> {
    let tree = yaml::parse(FileId(0), &FileContent::utf8(document), false);
    let scalars = yaml_fields::nodes(&tree).filter(|node| matches!(tree.kind(*node), YamlKind::Scalar(_)));
    let mut spans: Vec<Span> = scalars.map(|node| tree.span(node)).collect();
    spans.order();
    spans
}

/// One hole from the first word that differs to the last. Two random words often begin or end alike.
fn line(own: &str, other: &str) -> String {
    if own == other {
        return own.to_owned();
    }
    let is_in_word = |c: char| c.is_alphanumeric() || "+/-_".contains(c);
    let same = |pair: &(char, char)| pair.0 == pair.1;
    let start: String = own.chars().zip(other.chars()).take_while(same).map(|pair| pair.0).collect();
    let rest = |line: &'_ str| line.get(start.len()..).unwrap_or("").chars().rev().collect::<Vec<char>>();
    let end: Vec<char> = rest(own).into_iter().zip(rest(other)).take_while(same).map(|pair| pair.0).collect();
    let end: String = end.into_iter().rev().skip_while(|c| is_in_word(*c) || *c == '=').collect();
    format!("{}{HOLE}{end}", start.trim_end_matches(is_in_word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_differs_is_unknown() {
        let document = |id: &str, key: &str| {
            format!("id: \"{id}\"\nfile: |\n  a=1\n  b={id};\nkey: |\n  {key}\nport: 9092\n")
        };
        let found = with_holes(&document("aQx==", "x\n  y"), &document("aZx==", "z")).unwrap();
        assert_eq!(found.replace(HOLE, "?"), "id: \"?\"\nfile: |\n  a=1\n  b=?;\nkey: ?\nport: 9092\n");
        assert_eq!(with_holes("a: 1\n", "a: 1\nb: 2\n"), None);
    }
}
