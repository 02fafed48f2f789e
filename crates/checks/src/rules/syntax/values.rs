//! KL011, KL013, KL014, KL015: values that change on their way to Kafka.

use super::full_width;
use super::known_keys::is_known;
use super::properties::{FORMED, without_quotes};
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::catalog::ConfigType;
use kraftlint_model::PropertyFileKind;
use kraftlint_reading::invisible;
use kraftlint_reading::source::stand_in;

/// The variables of a container.
pub(crate) fn of_node(cx: &OneNode<'_>, out: &mut Sink) {
    let mut value_of: Option<&Setting> = None;
    for setting in cx.node.settings.iter() {
        if let Some(finding) = full_width::finding(cx, &setting.name, setting.key(), &setting.value) {
            out.push(finding);
            continue;
        }
        if !matches!(setting.origin, SettingOrigin::Environment | SettingOrigin::EnvFile) {
            continue;
        }
        if setting.mapped_key.is_some() {
            value_of = Some(setting);
            if setting.origin == SettingOrigin::Environment {
                out.extend(retyped(cx, &setting.name, &setting.value, setting.key()));
            }
            out.extend(foreign(cx.node, setting));
            out.extend(quoted(cx, setting));
        } else if let Some(of) = value_of.take_if(|of| of.value.file() == setting.name.file()) {
            // Report only the first of the extra lines.
            out.push(split(of, setting));
        }
    }
    // Variables for the image's scripts, such as passwords.
    for variable in cx
        .node
        .entrypoint
        .iter()
        .flat_map(|entry| &entry.unused_variables)
        .filter(|v| !v.is_from_env_file && !v.is_list_entry)
    {
        let found = variable
            .value
            .as_ref()
            .and_then(|value| retyped(cx, &variable.name, value, variable.name.as_str()));
        out.extend(found);
    }
}

/// An unquoted YAML number that Compose rewrites.
fn retyped(cx: &Context<'_>, name: &Text, text: &Text, key: &str) -> Option<Finding> {
    let value = text.known_str()?;
    if !value.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '-' | '+' | '.')) {
        return None;
    }
    if cx.sources.file(text.span().file).bytes().get(text.span().range()) == Some(value.as_bytes()) {
        return None;
    }
    let written = cx.sources.text(text.span());
    let plain = written.starts_with(|c: char| c.is_ascii_digit() || matches!(c, '-' | '+' | '.'))
        && written
            .chars()
            .all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '+' | '_' | ':' | ' '));
    if !plain || text.slice().variable_references().next().is_some() {
        return None;
    }
    // If the setting is a number, `1_000` and `1.0` still have the right value.
    let number = |d: &catalog::ConfigDef| {
        matches!(d.ty, ConfigType::Int | ConfigType::Long | ConfigType::Short | ConfigType::Double)
    };
    let numeric = catalog::defs(ConfigScope::Server, key).iter().any(number);
    let octal = written.trim_start_matches(['-', '+']).starts_with('0')
        && written.chars().all(|c| c.is_ascii_digit() || matches!(c, '-' | '+'));
    if numeric && !octal {
        return None;
    }
    let edit = Edit { span: text.span(), replacement: format!("\"{written}\"") };
    let message = format!("{name} becomes {value}, because {written} without quotes is a number");
    let finding = Finding::at(Code::KL011, text.slice(), message)
        .label(format!("Kafka gets {value}"))
        .help(format!("Compose rewrites unquoted numbers. Put the value in quotes: \"{written}\"."))
        .key(key)
        .fix(Fix { safety: Safety::Unsafe, message: "put it in quotes".to_owned(), edits: vec![edit] });
    Some(finding)
}

/// Quotes in an env file that `docker run` or make reads. Both keep them.
fn quoted(cx: &OneNode<'_>, setting: &Setting) -> Option<Finding> {
    let value = setting.value.slice();
    let sign = value.as_str().chars().next().filter(|sign| matches!(sign, '"' | '\''))?;
    let deployment = cx.model.deployment_of(cx.node.process)?;
    value.known_str()?.get(1..).filter(|rest| rest.ends_with(sign))?;
    let help = if deployment.platform.starts_one_by_one() && !deployment.files.contains(&setting.name.file())
    {
        "Unlike Compose, `docker run --env-file` takes each line as it is. Remove the quotes."
    } else if is_exported_by_make(cx, value) {
        "Unlike Compose, make keeps the quotes of a file that it includes, and the exported value wins. Remove the quotes."
    } else {
        return None;
    };

    let message = format!("the quotes are part of the value of {}", setting.name);
    let finding = Finding::at(Code::KL014, value, message)
        .label("the container gets the quotes too")
        .help(help)
        .key(setting.key());
    let finding = without_quotes(finding, value);
    Some(match FORMED.contains(&setting.key()) {
        true => finding.severity(Severity::Error).effect(Effect::RefusesStart, Some(RefusedBy::Config)),
        false => finding,
    })
}

/// Whether a variable brings the outer quotes of its line in an env file along. Compose and the shell would have removed them.
fn is_exported_by_make(cx: &OneNode<'_>, value: Slice<'_>) -> bool {
    let file = cx.sources.file(value.span().file);
    let from_sign = file.bytes().get(value.span().range().start.saturating_sub(1)..).unwrap_or_default();
    let is_whole =
        from_sign.strip_prefix(b"=").is_some_and(|rest| rest.starts_with(value.as_str().as_bytes()));
    is_whole
        && value.variable_references().next().is_some()
        && by_name::is_env_file(file.name())
        && file.name() != "--env"
}

/// An extra line in a variable's value, which becomes a separate setting in the properties file that the image writes.
fn split(of: &Setting, line: &Setting) -> Finding {
    let message =
        format!("the value of {} ends at the line break; the next line becomes a separate setting", of.name);
    Finding::at(Code::KL015, line.name.slice(), message)
    .label("read as a key")
    .related_text(&of.name, "this variable gets only the first line")
    .help(
        "The image writes the value into a properties file, where each line is a setting. Write the value on one line; in YAML, >- \
         joins several lines.",
    )
    .key(of.key())
}

/// Non-ASCII letters in a variable's value, which the image writes into a properties file.
fn foreign(node: &Node, setting: &Setting) -> Option<Finding> {
    // An unknown image may treat its variables differently.
    if node.unknown_image_span.is_some() {
        return None;
    }
    let value = setting.value.known_str().filter(|value| !value.is_ascii())?;
    let at = value.find(|c: char| !c.is_ascii())?;
    let known = !catalog::defs(ConfigScope::Server, setting.key()).is_empty();
    let end = value.char_indices().find(|(i, c)| *i > at && c.is_ascii()).map_or(value.len(), |(i, _)| i);
    known.then(|| {
        let message = format!("Kafka reads different characters in the value of {}", setting.name);
        Finding::at(Code::KL013, setting.value.slice().range(at..end), message)
            .label("not ASCII")
            .help(match node.image.family() {
                // Its scripts pass the value through sed, which drops the backslash.
                Family::Bitnami => format!("{WHY} Use ASCII."),
                _ => format!(
                    "{WHY} Use ASCII, or write \\uXXXX (not in double quotes, where YAML decodes it)."
                ),
            })
            .key(setting.key())
    })
}

const WHY: &str = "Kafka reads its properties as ISO-8859-1, so passwords and names with such letters no \
    longer match.";

/// Non-ASCII letters in a properties file.
pub(crate) fn in_file(cx: &OneFile<'_>, out: &mut Sink) {
    let document = cx.document;
    let source = cx.sources.file(document.file);
    if document.kind == PropertyFileKind::Meta || source.bytes().is_ascii() {
        return;
    }
    for property in &document.properties.properties {
        let value = property.value.slice();
        let Some(span) = property.inline_value_span() else { continue };
        // A value that really is in ISO-8859-1 is right, and Java's escapes are ASCII. KL004 reports invisible characters.
        let is_foreign = |c: char| !c.is_ascii() && c != HOLE && invisible::name(c).is_none();
        let has_foreign = |part: Span| {
            let text = source.text(part.range());
            span.contains(part) && !text.contains(stand_in::is_stand_in) && text.contains(is_foreign)
        };
        // In a script, other text may be between the parts of a value.
        if !value.spans().into_iter().any(has_foreign) {
            continue;
        }
        let key = property.key.as_str();
        if !is_known(document.kind, key) && catalog::strip_listener_prefix(key).is_none() {
            continue;
        }
        if let Some(finding) = full_width::finding(cx, &property.key, key, &property.value) {
            // A node gets it for the settings that it runs with.
            if document.node.is_none() {
                out.push(finding);
            }
            continue;
        }

        let message = format!("Kafka reads different characters in the value of {key}");
        let finding = Finding::at(Code::KL013, value, message)
            .label("not ASCII")
            .help(format!("{WHY} Use ASCII, or write \\uXXXX."))
            .key(key);
        out.push(finding);
    }
}
