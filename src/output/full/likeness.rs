//! Which findings are one fault to a reader, and how their helps differ.

use crate::members::ClusterMembers;
use crate::names::own_name;
use kraftlint_checks::diagnostic::{Diagnostic, HelpPart};
use kraftlint_checks::report::Report;
use kraftlint_model::mention::{Mention, names_in, renamed, unmarked};
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::Sources;

/// Bytes of a value that is compared with others.
const LONGEST_VALUE: usize = 200;
/// With more, the reader could not tell which value replaces which.
const MOST_VALUES: usize = 2;

/// The pieces of advice in the help of `other` that `first` does not have.
pub(super) fn own_help(first: &Diagnostic, other: &Diagnostic) -> Vec<HelpPart> {
    let known = first.advice();
    let for_any = Vec::from_iter(known.iter().map(|part| for_any_node(first, part)));

    let mut own = Vec::new();
    let mut is_new = false;
    for part in other.advice() {
        // Lines to paste belong to the text before them.
        is_new &= matches!(part, HelpPart::Lines(_));
        is_new |= !known.contains(&part) && !for_any.contains(&for_any_node(other, &part));
        if is_new {
            own.push(part);
        }
    }
    own
}

/// The values in the `own` help of another node, if it only repeats advice of `first` with these.
pub(super) fn own_values(first: &Diagnostic, own: &[HelpPart]) -> Option<String> {
    let known = first.advice();
    match own {
        [HelpPart::Text(text)] => known.iter().find_map(|part| match part {
            HelpPart::Text(model) => differing_values(model, text),
            _ => None,
        }),
        // A single line is as short as saying how it differs.
        [HelpPart::Text(_), HelpPart::Lines(lines)] if lines.len() > 1 => {
            let text = HelpPart::join(own);
            known
                .windows(2)
                .find_map(|model| replacements(&unmarked(&HelpPart::join(model)), &unmarked(&text)))
        }
        _ => None,
    }
}

/// `9094 instead of 9093, b2 instead of b1`, if replacing these everywhere in `model` gives `text`.
fn replacements(model: &str, text: &str) -> Option<String> {
    let is_in_value = |c: char| c.is_alphanumeric() || "._-".contains(c);
    if !model.matches(|c| !is_in_value(c)).eq(text.matches(|c| !is_in_value(c))) {
        return None;
    }

    let pairs = distinct(model.split(|c| !is_in_value(c)).zip(text.split(|c| !is_in_value(c))));
    let is_ambiguous = distinct(pairs.iter().map(|(old, _)| old)).len() < pairs.len();
    let changed = pairs.iter().filter(|(old, new)| old != new);
    let changes = Vec::from_iter(changed.map(|(old, new)| format!("{new} instead of {old}")));
    (!is_ambiguous && (1..=MOST_VALUES).contains(&changes.len())).then(|| changes.join(", "))
}

/// The words of `text` that `model` does not have in the same place. `None` unless they are few, and all have a number.
fn differing_values(model: &str, text: &str) -> Option<String> {
    // A command gets a line of its own, from which it is copied.
    if text.contains("un `") {
        return None;
    }
    let values = differing_words(model, text)?;
    let is_value = |word: &&str| {
        word.contains(|c: char| c.is_ascii_digit()) && word.matches('`').count().is_multiple_of(2)
    };
    // A port needs no mention next to a mapping that contains it.
    let is_part =
        |word: &&str| values.iter().any(|other| other != word && other.contains(&format!("{word}:")));
    let shown = Vec::from_iter(values.iter().copied().filter(|word| !is_part(word)));
    (!values.is_empty() && values.iter().all(is_value)).then(|| shown.join(" and "))
}

/// The words of `text`. A value in double quotes is one word, so that it is only ever repeated whole.
fn words_of(text: &str) -> Vec<&str> {
    let mut is_quoted = false;
    let ends_word = |c: char| {
        is_quoted ^= c == '"';
        c == ' ' && !is_quoted
    };
    text.split(ends_word).collect()
}

/// The words of `text` that differ from those of `model`. `None` unless both are one sentence with at most two other words.
fn differing_words<'t>(model: &str, text: &'t str) -> Option<Vec<&'t str>> {
    let (words, models) = (words_of(text), words_of(model));
    if words.len() != models.len() {
        return None;
    }
    let differing = words.into_iter().zip(models).filter(|(own, models)| own != models);
    let words = distinct(differing.map(|(own, _)| own.trim_matches([',', '.', ';', ':', '(', ')'])));
    (words.len() <= MOST_VALUES).then_some(words)
}

/// The only word in which the message of `other` differs from that of `first`.
fn other_word<'d>(first: &Diagnostic, other: &'d Diagnostic) -> Option<&'d str> {
    match differing_words(&first.message, &other.message)?.as_slice() {
        [word] => Some(word),
        _ => None,
    }
}

/// "The same applies to" another client would wrongly say that this client connects to the node in the `first` message.
fn has_other_client_and_node(first: &Diagnostic, other: &Diagnostic) -> bool {
    let [own, theirs] = [first, other].map(|d| names_in(d.marked(&d.message)));
    first.party_names() != other.party_names()
        && own.zip(theirs).filter(|(own, theirs)| own != theirs).count() > 1
}

/// A note only lists the line of `other`, so it must not depend on a further line that `first` does not show.
fn has_no_own_evidence(first: &Diagnostic, other: &Diagnostic, sources: &Sources) -> bool {
    let Some(evidence) = other.related.first() else { return true };
    sources.line(evidence.span) == sources.line(other.primary.span)
        || first.related.first().is_some_and(|shown| shown.span == evidence.span)
}

/// A part of the help of `d`, without the name of its node.
fn for_any_node(d: &Diagnostic, part: &HelpPart) -> String {
    let is_own = |name: &str| d.nodes.first().is_some_and(|own| own == name);
    let text = HelpPart::join(std::slice::from_ref(part));
    renamed(&text, |one| if is_own(one.name) { Mention { name: "", ..one } } else { one })
}

impl ClusterMembers<'_> {
    /// Does `other` only repeat `first`: for another node or client, or for another key of the same nodes?
    pub(super) fn repeats(&self, first: &Diagnostic, other: &Diagnostic, sources: &Sources) -> bool {
        let bare = |d: &Diagnostic, text: &str| self.without_names(d.marked(text));
        let has_same_words = bare(first, &first.message) == bare(other, &other.message)
            && bare(first, &first.primary.message) == bare(other, &other.primary.message);
        let has_other_key = first.nodes == other.nodes && other_word(first, other).is_some();
        let is_repeat = has_other_key || has_same_words && !has_other_client_and_node(first, other);
        is_repeat && has_no_own_evidence(first, other, sources)
    }

    /// The key or the clients that `other` names in place of those of `first`.
    pub(super) fn own_subject(&self, first: &Diagnostic, other: &Diagnostic) -> Option<String> {
        let mut clients = other.party_names();
        clients.retain(|name| !first.party_names().contains(name));
        if !clients.is_empty() {
            return Some(clients.join(", "));
        }

        // Nodes differ in their names, ids and ports anyway, and the marked value shows those better.
        let words = |d: &Diagnostic| {
            self.without_names(d.marked(&d.message)).replace(|c: char| c.is_ascii_digit(), "")
        };
        let word = other_word(first, other).filter(|_| words(first) != words(other))?;
        Some(word.trim_matches('`').to_owned())
    }

    /// What two findings have in common that are one fault: all but nodes and places.
    pub(super) fn kind(&self, d: &Diagnostic, report: &Report) -> String {
        let labels = d.labels().map(|(label, _)| label.message.as_ref());
        let texts = [d.message.as_str(), &d.help].into_iter().chain(labels);
        let words: String = texts.map(|text| self.without_names(d.marked(text))).collect();
        ClusterMembers::with_rule_and_value(&words, d, report)
    }

    /// The same for the nodes of one cluster. Each has its own name, id and ports, and so its own advice.
    pub(super) fn kind_in_cluster(&self, d: &Diagnostic, report: &Report) -> String {
        if d.nodes.is_empty() {
            return self.kind(d, report);
        }
        let why = HelpPart::join(d.advice().get(..1).unwrap_or_default());
        let texts = [d.marked(&d.message), &why, d.marked(&d.primary.message)];

        let mut words = self.without_names(&texts.join("\n"));
        words.retain(|c| !c.is_ascii_digit());
        ClusterMembers::with_rule_and_value(&words, d, report)
    }

    fn with_rule_and_value(words: &str, d: &Diagnostic, report: &Report) -> String {
        let mut out = format!("{} {} {}{words}", d.code.id(), d.severity.name(), d.effect.name());

        // Ports, numbered hosts and the node's own name may differ. Any other value may be what the finding is about.
        let span = d.primary.span;
        out.push('\n');
        if span.range().len() > LONGEST_VALUE {
            out.push_str(&format!("{span:?}"));
        } else {
            let name = d.nodes.first().map_or("\0", |name| own_name(name));
            let value = report.sources.text(span).replace(name, "\0");
            out.extend(value.chars().filter(|c| !c.is_ascii_digit()));
        }
        out
    }

    /// `text` without its mentions of nodes and clients. One without a name is the node in its own address.
    pub(super) fn without_names(&self, text: &str) -> String {
        let is_member = |name: &str| name.is_empty() || self.names.contains_key(name);
        renamed(text, |one| if is_member(one.name) { Mention::default() } else { one })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_plain_replacement_stands_for_lines() {
        let of_second = replacements("A://b1:9092,B://localhost:19092", "A://b2:9092,B://localhost:29092");
        assert_eq!(of_second.as_deref(), Some("29092 instead of 19092, b2 instead of b1"));
        assert_eq!(replacements("A://b1:9092,B://localhost:9092", "A://b2:9092,B://localhost:9094"), None);
        assert_eq!(replacements("A://b1:9092", "A://b2:9092,B://:9094"), None);
    }

    #[test]
    fn only_values_stand_for_a_sentence() {
        assert_eq!(differing_values("Advertise b1:9092.", "Advertise b2:9093.").as_deref(), Some("b2:9093"));
        assert_eq!(differing_values("Add port 1.", "Remove port 2."), None);
        let heap = differing_values(r#"Use "-Xms1g -Xmx1g"."#, r#"Use "-Xms2g -Xmx2g"."#);
        assert_eq!(heap.as_deref(), Some(r#""-Xms2g -Xmx2g""#));
    }
}
