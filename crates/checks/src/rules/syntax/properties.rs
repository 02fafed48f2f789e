//! KL005, KL006, KL012, KL014: lines of a properties file that do not mean what they appear to mean.
//!
//! Source: `java.util.Properties.load`, with which Kafka reads every file.

use super::known_keys::{is_known, refuses, scopes};
use crate::base::lookups::ignored_setting_cost;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::catalog::ConfigType;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_model::{PropertyFile, PropertyFileKind};
use kraftlint_reading::properties::Property;

/// Lists whose entries must have a certain form: a comment or a quote makes one invalid.
pub(super) const FORMED: [&str; 5] = [
    "controller.quorum.voters",
    "listeners",
    "process.roles",
    "listener.security.protocol.map",
    "inter.broker.listener.name",
];

pub(crate) fn check(cx: &OneFile<'_>, out: &mut Sink) {
    let document = cx.document;
    super::invalid_properties::check(cx, document, out);
    let mut first: HashMap<&str, &Property> = HashMap::default();
    for property in &document.properties.properties {
        let key = property.key.as_str();
        if let Some(before) = first.insert(key, property) {
            duplicate(before, property, out);
        }
        stray(document, property, out);
        note(cx, document, property, out);
        quoted(document, property, out);
        out.extend(joined(document, property).or_else(|| split(cx, document, property)));
    }
}

fn duplicate(before: &Property, after: &Property, out: &mut Sink) {
    let key = after.key.as_str();
    let same = before.value.as_str().trim() == after.value.as_str().trim();
    let mut finding = Finding::at(
        Code::KL005,
        after.key.slice(),
        format!("{key} is set more than once; the last one wins"),
    )
    .severity(ignored_setting_cost::severity(!ignored_setting_cost::is_tuning(key)))
    .label(if same { "repeats the same value" } else { "set again here" })
    .related_value(before.key.slice(), if same { "first set here" } else { "this value is ignored" })
    .help("Keep the line that you want, and remove the rest. Kafka silently uses the last value.")
    .key(key);
    if same {
        finding = finding.severity(Severity::Info).effect(Effect::Hygiene, None);
    }
    out.push(finding);
}

fn stray(document: &PropertyFile, property: &Property, out: &mut Sink) {
    let key = property.key.as_str();
    if key == "--override" {
        return out.push(
            Finding::at(
                Code::KL012,
                property.key.slice(),
                "--override is an option of the start script, not part of a setting",
            )
            .label("read as the key")
            .help(
                "Remove --override, so that the line starts with the key. As written, Kafka ignores the \
                 line.",
            ),
        );
    }
    let alone = property.separator.is_empty() && property.value.as_str().is_empty();
    // It may be another program's own key.
    if document.kind == PropertyFileKind::Client(ClientKind::Service) && key.contains('.') {
        return;
    }
    if !alone
        || is_known(document.kind, key)
        || is_variable(key)
        || placeholder::replace_with_holes(&property.key).slice().is_all_hole()
        || key.is_empty() && property.line.is_empty()
    {
        return;
    }
    let message = "this line is not a setting: it has no separator and is not a known key";
    let finding =
        Finding::new(Code::KL012, property.line, message).label("read as a key without a value").help(
            "Kafka ignores this line. Remove it or, if it continues the line above, end that line with a \
             backslash.",
        );
    out.push(finding);
}

/// `${NAME}` or `$NAME`, for which a tool such as envsubst may write a whole setting.
fn is_variable(line: &str) -> bool {
    let Some(rest) = line.strip_prefix('$') else { return false };
    let name = rest.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(rest);
    !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')
}

/// `log.retention hours=1`: a space ends the key.
fn split(cx: &Context<'_>, document: &PropertyFile, property: &Property) -> Option<Finding> {
    let (key, (rest, _)) = (property.key.as_str(), property.value.as_str().split_once('=')?);
    if cx.sources.text(property.separator).contains(['=', ':']) {
        return None;
    }
    let is_name =
        |name: &str| name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || ".->".contains(c));
    let whole = format!("{}.{}", key.trim_end_matches('.'), rest.trim_end().trim_start_matches('.'));
    // The catalog does not have the keys of other programs.
    let is_key = is_known(document.kind, &whole) || key.contains('.');
    (is_key && is_name(&whole) && !is_known(document.kind, key)).then(|| {
        let message = format!("there is a space after {key}, so this line does not set {whole}");
        Finding::at(Code::KL012, property.key.slice(), message)
            .label("read as the whole key")
            .help(format!(
                "Write the key as {whole}. A space ends the key, so Kafka sees an unknown key and ignores \
                 the line."
            ))
            .key(key)
            .fix_if(property.value.edit(0..rest.len(), "").map(|rest| {
                let edit = Edit { span: property.key.span().cover(rest.span), replacement: whole.clone() };
                Fix { safety: Safety::Unsafe, message: format!("write {whole}"), edits: vec![edit] }
            }))
    })
}

/// `a=1,b=2` or `a=1 b=2`: only a line end begins a new setting.
fn joined(document: &PropertyFile, property: &Property) -> Option<Finding> {
    let (key, value) = (property.key.as_str(), property.value.slice());
    if !value.as_str().contains('=')
        || is_free_text(key)
        || !is_known(document.kind, key)
        || note_at(value.as_str()).is_some()
    {
        return None;
    }
    let is_key =
        |name: &str| name.contains('.') && (is_known(document.kind, name) || catalog::is_extra(name));
    let other = value.as_str().match_indices('=').find_map(|(end, _)| {
        let start = value.as_str().get(..end)?.rfind([',', ';', ' ', '\t'])? + 1;
        Some(value.range(start..end)).filter(|name| is_key(name.as_str()))
    })?;
    let message = format!("{other} is read as part of the value of {key}, not as a separate setting");
    let finding = Finding::at(Code::KL012, other, message)
        .label("on the same line as another setting")
        .help("Put each setting on its own line. A value runs to the end of the line.")
        .key(key);
    Some(finding)
}

/// The start of the comment in `value # note`, `value // note` or `value -- note`. The end of a PEM has more dashes.
fn note_at(value: &str) -> Option<usize> {
    let mut previous_blank = false;
    for (i, c) in value.char_indices() {
        let begins = |mark| value.get(i..).is_some_and(|rest| rest.starts_with(mark));
        if previous_blank && (c == '#' || begins("//") || begins("--") && !begins("---")) {
            return Some(i);
        }
        previous_blank = c == ' ' || c == '\t';
    }
    None
}

/// Keys whose values may contain any text.
fn is_free_text(key: &str) -> bool {
    key.contains("jaas") || key.contains("password") || key.contains("secret") || key.ends_with(".rules")
}

fn note(cx: &Context<'_>, document: &PropertyFile, property: &Property, out: &mut Sink) {
    let (key, value) = (property.key.as_str(), property.value.as_str());
    let Some(at) = note_at(value) else { return };
    if document.kind == PropertyFileKind::Meta || is_free_text(key) || !is_known(document.kind, key) {
        return;
    }

    let note = property.value.slice().range(at..value.trim_end().len());
    let node = document.node.and_then(|n| cx.model.nodes.get(n)).map(|n| n.versions);
    let client = document.client.and_then(|c| cx.model.clients.get(c)).map(|c| c.versions);
    let versions = node.or(client).unwrap_or_else(VersionSet::all);
    let formed = document.kind == PropertyFileKind::Server && FORMED.contains(&key);
    let refusing = refuses(document.kind, key, value, versions);
    let refused = formed || refusing.is_some();
    let by = if document.kind == PropertyFileKind::Server { RefusedBy::Config } else { RefusedBy::Client };

    let result = if refused { ", which makes the value invalid" } else { "" };
    let message = format!("this comment becomes part of the value of {key}{result}");
    let mut finding = Finding::at(Code::KL006, note, message)
        .label("read as part of the value")
        .related_value(property.key.slice(), "the setting")
        .help(
            "Move the comment to its own line, starting with #. Properties files do not support comments \
             after a value.",
        )
        .key(key)
        .fix_if(comment_above(cx, property, at));
    if refused {
        finding = finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(by));
        finding.impact.refused_in = match refusing {
            Some(releases) if !formed => releases,
            _ => VersionSet::NONE,
        };
    }
    out.push(finding);
}

/// Moves the comment at `at` of the value to a line of its own.
fn comment_above(cx: &Context<'_>, property: &Property, at: usize) -> Option<Fix> {
    let (name, value) = (property.key.span(), &property.value);
    let kept = value.as_str().get(..at)?.trim_end().len();
    let removal = value.edit(kept..value.as_str().len(), "")?;
    let file = cx.sources.file(name.file);
    let start = *file.lines().get(file.line_of(name.start))? as usize;
    let indent = file.text(start..name.range().start);
    // Otherwise the setting is a part of a command, or its value has several lines.
    if !indent.trim().is_empty()
        || removal.span.file != name.file
        || file.line_of(removal.span.start) != file.line_of(name.start)
    {
        return None;
    }
    let note = cx.sources.text(removal.span);
    let replacement = format!("{indent}# {}\n", note.trim().trim_start_matches(['#', '/', '-']).trim_start());
    let above = Edit { span: Span::new(name.file, start..start), replacement };
    Some(Fix {
        safety: Safety::Safe,
        message: "move the comment to its own line".to_owned(),
        edits: vec![above, removal],
    })
}

fn quoted(document: &PropertyFile, property: &Property, out: &mut Sink) {
    let key = property.key.as_str();
    // A plugin gets the quotes, too.
    let is_address = || document.kind == PropertyFileKind::Server && property.value.as_str().contains("://");
    if document.kind == PropertyFileKind::Meta
        || is_free_text(key)
        || !is_known(document.kind, key) && !is_address()
    {
        return;
    }
    let value: Slice<'_> = property.value.slice().trim();
    let text = value.as_str();
    let closed = |q: char| text.len() >= 2 && text.starts_with(q) && text.ends_with(q);
    if !closed('"') && !closed('\'') {
        return;
    }
    let defs = scopes(document.kind).iter().flat_map(|s| catalog::defs(*s, key));
    if defs.into_iter().any(|d| d.ty == ConfigType::Password) {
        return;
    }
    let finding = Finding::at(Code::KL014, value, format!("the quotes are part of the value of {key}"))
        .label("Kafka sees the quotes too")
        .help("Quotes have no special meaning in a properties file. Remove them.")
        .key(key);
    out.push(without_quotes(finding, value));
}

/// Adds the fix that removes the first and the last character of `value`.
pub(super) fn without_quotes(finding: Finding, value: Slice<'_>) -> Finding {
    let text = value.as_str();
    let inner = text.get(1..text.len().saturating_sub(1)).unwrap_or("");
    if inner.is_empty() {
        return finding;
    }

    let Some(edit) = value.text().edit(value.bounds(), inner) else {
        return finding;
    };
    finding.fix(Fix { safety: Safety::Safe, message: "remove the quotes".to_owned(), edits: vec![edit] })
}
