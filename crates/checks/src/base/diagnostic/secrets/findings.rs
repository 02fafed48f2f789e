//! Masks the secrets in the texts, keys and names of a finding.

use std::borrow::Cow;

use super::nearby::NearbySecrets;
use super::{SEARCH_DISTANCE, Secrets, line_start, words};
use crate::base::diagnostic::concerned::ConcernedParty;
use crate::base::diagnostic::{Diagnostic, HelpPart, UnsetVariableUse, mask};
use kraftlint_knowledge::kafka::catalog::{self, ConfigScope};
use kraftlint_model::Model;
use kraftlint_reading::sort::distinct;
use kraftlint_reading::source::{Sources, Span};

/// Masks the secrets in the keys, the topic and client names, and the texts of `finding`, but not in its notes.
///
/// Returns the finding's first key as older baselines have it, or `None` if they mask that key in the same way.
pub(crate) fn mask_finding(finding: &mut Diagnostic, secrets: &Secrets<'_>) -> Option<String> {
    let mut nearby = secrets.near(finding.labels().map(|(label, _)| label.span));
    let former_key = mask_keys(finding, secrets, &nearby);
    for party in &mut finding.parties.all {
        mask_party_name(party, secrets, &mut nearby);
    }
    mask_texts(finding, &nearby);
    former_key
}

/// Masks the remarks, such as comments, that follow values in the `earlier` revision, and other secrets on their lines.
///
/// Findings about a change quote those values, although none of their labels points at the earlier files.
pub(crate) fn hide_earlier_remarks<'d>(
    findings: impl Iterator<Item = &'d mut Diagnostic>,
    earlier: &Model,
    sources: &Sources,
) {
    let settings = earlier.nodes.iter().flat_map(|node| node.settings.iter());
    let with_remark = settings.filter(|setting| mask::has_remark(setting.key(), setting.value.as_str()));
    let spans = distinct(with_remark.flat_map(|setting| setting.value.slice().spans()));
    if spans.is_empty() {
        return;
    }

    let nearby = Secrets::new(sources).near(spans).without_labels();
    for finding in findings.filter(|finding| finding.code.is_about_change()) {
        mask_texts(finding, &nearby);
    }
}

/// Masks the keys that are part of a secret, such as the variable `S3cret9` in the password `pa$S3cret9`.
///
/// Returns the first key as older baselines have it, or `None` if they mask that key in the same way.
fn mask_keys(finding: &mut Diagnostic, secrets: &Secrets<'_>, nearby: &NearbySecrets) -> Option<String> {
    let mut former_key = None;
    // Older baselines mask every option that follows a password in a continued command.
    if let Some(key) = finding.keys.first()
        && finding.labels().any(|(label, _)| is_in_continuation_of_secret(key, label.span, secrets))
    {
        former_key = Some(mask::HIDDEN.to_owned());
    }
    for (index, key) in finding.keys.iter_mut().enumerate() {
        let masked =
            if nearby.is_part_of_labelled_secret(key) { mask::HIDDEN.into() } else { mask::mask_key(key) };
        if masked != *key {
            let masked = masked.into_owned();
            let unmasked = std::mem::replace(key, masked);
            if index == 0 {
                former_key = Some(unmasked);
            }
        }
    }
    former_key
}

/// Returns `true` if the line of `span` has the word `key`, and backslashes join it to an earlier line with a secret.
fn is_in_continuation_of_secret(key: &str, span: Span, secrets: &Secrets<'_>) -> bool {
    let file = secrets.sources.file(span.file);
    let line_range = |line: usize| line_start(file, line)..line_start(file, line + 1);
    let label_line = file.line_of(span.start);
    for earlier in (0..label_line).rev().map(line_range) {
        let is_too_far = line_range(label_line).end - earlier.start > SEARCH_DISTANCE;
        if is_too_far || !file.text(earlier.clone()).trim_end().ends_with('\\') {
            return false;
        }
        if !secrets.overlapping(span.file, earlier).is_empty() {
            return words(&file.text(line_range(label_line))).any(|word| word == key);
        }
    }
    false
}

/// Masks the secrets in the name of a topic or client, and keeps the original name for matching older baselines.
///
/// If a variable has brought a secret from another line, the name is added to `nearby`, so that texts mask it too.
fn mask_party_name(party: &mut ConcernedParty, secrets: &Secrets<'_>, nearby: &mut NearbySecrets) {
    if let Some(masked) = nearby.mask_marked_text(&party.name, &[], mask::HIDDEN) {
        party.unmasked_name = Some(std::mem::replace(&mut party.name, masked));
    }
    let spans = std::mem::take(&mut party.name_parts);
    let masked = secrets.mask_secret_parts(&party.name, &spans, party.name.as_str().into()).into_owned();
    if masked != party.name {
        nearby.add_replacement(party.name.clone(), masked.clone());
        let original = std::mem::replace(&mut party.name, masked);
        party.unmasked_name.get_or_insert(original);
    }
}

/// Masks the message, the help text, the labels and the messages of the fixes. A text that is about a secret itself is
/// replaced by a generic one. Borrowed texts are constants of kraftlint, and so need no masking.
fn mask_texts(finding: &mut Diagnostic, nearby: &NearbySecrets) {
    let public_names: Vec<String> =
        finding.keys.iter().chain(&finding.nodes).filter(|name| name.len() > 1).cloned().collect();

    if let Some(masked) = nearby.mask_marked_text(&finding.message, &public_names, &generic_message(finding))
    {
        finding.message = masked;
        // The name of the unset variable may be what was masked, so no advice may repeat it.
        finding
            .variable_use
            .take_if(|usage| matches!(usage, UnsetVariableUse::Setting | UnsetVariableUse::ImageTag));
    }
    mask_help(finding, nearby, &public_names);
    for label in std::iter::once(&mut finding.primary).chain(&mut finding.related) {
        if let Cow::Owned(text) = &label.message
            && let Some(masked) = nearby.mask_marked_text(text, &public_names, "part of a secret")
        {
            label.message = masked.into();
        }
    }
    for fix in &mut finding.fixes {
        if let Some(masked) = nearby.mask_marked_text(&fix.message, &public_names, "change the secret") {
            fix.message = masked;
        }
    }
}

/// Returns a message without any value: the summary of the rule, after the first key if that is a server setting.
fn generic_message(finding: &Diagnostic) -> String {
    let summary = finding.code.meta().summary;
    match finding.keys.first().filter(|key| !catalog::defs(ConfigScope::Server, key).is_empty()) {
        Some(key) => format!("{key}: {summary}"),
        None => summary.to_owned(),
    }
}

/// Masks the help text and its parts. If the text is about a secret itself, it refers to the rule's page instead.
fn mask_help(finding: &mut Diagnostic, nearby: &NearbySecrets, public_names: &[String]) {
    let mask_or_empty = |text: &str| nearby.mask_marked_text(text, public_names, "");
    let Cow::Owned(help) = &finding.help else { return };
    let Some(mut masked) = mask_or_empty(help) else { return };
    if masked.is_empty() {
        masked = format!(
            "The details are hidden because they contain part of a secret. Run `kraftlint explain {}` to see what to do.",
            finding.code.id()
        );
    }
    finding.help = masked.into();

    for text in finding.markup.help_parts.iter_mut().flat_map(HelpPart::texts_mut) {
        if let Some(masked) = mask_or_empty(text) {
            *text = masked;
        }
    }
    // If the parts no longer add up to the help text, one of them may still have the secret.
    if HelpPart::join(&finding.markup.help_parts) != finding.marked(&finding.help) {
        finding.markup.help_parts.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::diagnostic::Code;

    fn finding(text: &str, label: &str, message: &str) -> (Diagnostic, Option<String>) {
        let mut sources = Sources::default();
        let file = sources.add("a.yml", text.as_bytes());
        let start = text.find(label).unwrap();
        let mut masked = Diagnostic::new(Code::KL008, Span::new(file, start..start + label.len()), message)
            .help(format!("{message}!"))
            .key(label.trim_start_matches('$'));
        let former = mask_finding(&mut masked, &Secrets::new(&sources));
        (masked, former)
    }

    #[test]
    fn a_part_of_a_secret_is_not_named() {
        let (masked, former) = finding("A_PASSWORD: pa$S3cret9\n", "$S3cret9", "S3cret9 has no value");
        assert_eq!(masked.message, Code::KL008.meta().summary);
        assert!(!masked.help.contains("S3cret9") && masked.keys == [mask::HIDDEN], "{masked:?}");
        assert_eq!(former.as_deref(), Some("S3cret9"));
        let (masked, former) = finding("A: pa$S3cret9\n", "$S3cret9", "S3cret9 has no value");
        assert_eq!((masked.message.as_str(), former), ("S3cret9 has no value", None));
    }

    #[test]
    fn a_secret_beside_the_place_is_hidden_where_it_is_quoted() {
        let text = "kafka --password hush --x geheim\n";
        assert_eq!(finding(text, "geheim", "`hush` and hush").0.message, "`********` and hush");
        let (masked, _) = finding("A_PASSWORD: 0123\n", "0123", "0123 becomes 83");
        assert_eq!(masked.message, Code::KL008.meta().summary);
    }

    #[test]
    fn a_mention_does_not_split_a_secret() {
        let _marking = kraftlint_model::mention::marking();
        let message = format!("it is {}-hush-hush", kraftlint_model::mention::mention("mq"));
        assert_eq!(
            finding("kafka --password mq-hush-hush --x y\n", "--x", &message).0.message,
            "it is ********"
        );
    }

    #[test]
    fn a_longer_word_is_not_the_secret() {
        let (masked, _) = finding("kafka --password template --x y\n", "--x", "template in templates");
        assert_eq!(masked.message, "******** in templates");
    }

    #[test]
    fn a_user_is_no_secret_although_a_password_has_its_name() {
        let text = "sasl.jaas.config=org.x.PlainLoginModule required user_app=\"app-hush\";\n";
        assert_eq!(finding(text, "required", "only app logs in").0.message, "only app logs in");
        assert_eq!(finding(text, "required", "it ends in hush").0.message, Code::KL008.meta().summary);
    }

    #[test]
    fn the_class_of_a_login_is_no_secret() {
        let text = "sasl.jaas.config=org.x.PlainLoginModule required username=\"u\" password=\"hush\";\n";
        let (masked, _) = finding(text, "org.x.PlainLoginModule", "org.x.PlainLoginModule is for `hush`");
        assert_eq!(masked.message, Code::KL008.meta().summary);
        let (masked, _) = finding(text, "org.x.PlainLoginModule", "org.x.PlainLoginModule is for PLAIN");
        assert_eq!(masked.message, "org.x.PlainLoginModule is for PLAIN");
    }
}
