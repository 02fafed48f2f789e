//! KL004: invisible characters in the settings of a properties file or a container.

use super::known_keys::{is_known, refuses};
use crate::base::prelude::*;
use kraftlint_model::{PropertyFile, PropertyFileKind};
use kraftlint_reading::invisible;
use kraftlint_reading::properties::PropertiesProblem;
use kraftlint_reading::text::PropertyPart;

/// Keys without which a KRaft node does not start.
const NEEDED: [&str; 6] = [
    "process.roles",
    "node.id",
    "broker.id",
    "controller.quorum.voters",
    "controller.listener.names",
    "listeners",
];

/// An invisible character that changes a setting.
struct Unseen<'d> {
    span: Span,
    character: char,
    /// The key or variable.
    name: &'d str,
    part: PropertyPart,
    /// Kafka does not start because of it.
    is_refused: bool,
}

/// The invisible characters in containers: one finding for each node.
pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for node in cx.model.nodes.iter().filter(|node| !node.invisible_characters.is_empty()) {
        let all: Vec<Unseen<'_>> = node
            .invisible_characters
            .iter()
            .map(|u| {
                let setting = node.settings.iter().find(|s| s.name.as_str() == u.variable);
                let is_refused = setting.is_some_and(|s| {
                    let value = format!("{}{}", s.value, u.character);
                    let refused =
                        || refuses(PropertyFileKind::Server, s.key(), &value, node.versions).is_some();
                    NEEDED.contains(&s.key()) || u.part == PropertyPart::Value && refused()
                });
                Unseen { span: u.span, character: u.character, name: &u.variable, part: u.part, is_refused }
            })
            .collect();
        if let Some(finding) = finding(&all, RefusedBy::Config) {
            out.push(cx.about(node, finding));
        }
    }
}

/// The invisible characters in a properties file.
pub(super) fn in_file(cx: &Context<'_>, document: &PropertyFile, by: RefusedBy) -> Option<Finding> {
    let known = |key: &str| {
        document.kind == PropertyFileKind::Meta
            || is_known(document.kind, key)
            || catalog::strip_listener_prefix(key).is_some()
    };
    let is_for_dotnet = || {
        let setup = cx.model.setup(cx.sources.name(document.file));
        let is_csharp = |name: &str| name.ends_with(".cs") && cx.model.setup(name) == setup;
        document.kind != PropertyFileKind::Server
            && cx.sources.ids().any(|file| is_csharp(cx.sources.name(file)))
    };
    let all = document.properties.problems.iter().filter_map(|problem| match problem {
        // .NET drops a byte order mark.
        PropertiesProblem::Invisible { span, character: '\u{feff}', .. }
            if span.start == 0 && is_for_dotnet() =>
        {
            None
        }
        PropertiesProblem::Invisible { span, character, key, part } if known(key) => Some(Unseen {
            span: *span,
            character: *character,
            name: key,
            part: *part,
            is_refused: is_refused(cx, document, key, *part, *character),
        }),
        _ => None,
    });
    let mut finding = finding(&all.collect::<Vec<_>>(), by)?;
    // UTF-16 cannot be read without its byte order mark.
    if cx.sources.file(finding.primary.span.file).content().encoding().is_utf16() {
        finding.fixes.clear();
    }
    Some(finding)
}

/// Does the `character` in a setting of a server's or client's file keep Kafka from starting?
fn is_refused(
    cx: &Context<'_>,
    document: &PropertyFile,
    key: &str,
    part: PropertyPart,
    character: char,
) -> bool {
    let node = document.node.and_then(|n| cx.model.node(n));
    let needed = document.kind == PropertyFileKind::Server && NEEDED.contains(&key);
    let mut same = document.properties.properties.iter().filter(|p| p.key.as_str() == key);
    if part == PropertyPart::Key {
        let is_controller = node.is_none_or(|n| {
            n.settings.get("process.roles").is_none_or(|s| s.value.as_str().contains("controller"))
        });
        return needed && same.count() < 2 && (key != "listeners" || is_controller);
    }
    let versions = node.map_or_else(VersionSet::all, |n| n.versions);
    let refused =
        |value: &str| refuses(document.kind, key, &format!("{value}{character}"), versions).is_some();
    needed || same.any(|p| refused(p.value.as_str()))
}

/// One finding for all characters of a file or node: they were usually pasted together.
fn finding(all: &[Unseen<'_>], by: RefusedBy) -> Option<Finding> {
    let (first, rest) = all.split_first()?;
    let named = invisible::describe(first.character);
    let is_mark = rest.is_empty() && first.character == '\u{feff}' && first.span.start == 0;
    let message = match (first.part, rest.len()) {
        (PropertyPart::Key, 0) if is_mark => {
            format!(
                "the file starts with a byte order mark, which becomes part of the first key, `{}`",
                first.name
            )
        }
        (PropertyPart::Key, 0) => format!("the name `{}` contains a {named}", first.name),
        (PropertyPart::Value, 0) => format!("the value of {} contains a {named}", first.name),
        (_, more) => format!(
            "these settings contain {} invisible characters; the first is a {named} in {}",
            more + 1,
            first.name
        ),
    };
    let help = match first.part {
        PropertyPart::Key if is_mark => {
            "Kafka does not recognise that first setting. Save the file without a byte order mark."
        }
        PropertyPart::Key => {
            "To Kafka this is a different name, so the setting has no effect. Delete the invisible character."
        }
        PropertyPart::Value => {
            "To Kafka this is a different value. Delete the invisible character, and type a normal space if one is needed."
        }
    };
    let edit = |u: &Unseen<'_>| Edit {
        span: u.span,
        replacement: if u.part == PropertyPart::Key { "" } else { invisible::replacement(u.character) }
            .to_owned(),
    };
    let mut finding = Finding::new(Code::KL004, first.span, message)
        .label("an invisible character")
        .help(help)
        .key(first.name)
        .fix(Fix {
            safety: Safety::Safe,
            message: "remove the invisible characters".to_owned(),
            edits: all.iter().map(edit).collect(),
        });
    for other in rest.iter().take(3) {
        finding = finding.related(other.span, format!("a {}", invisible::describe(other.character)));
    }
    if all.iter().any(|u| u.is_refused) {
        return Some(finding.effect(Effect::RefusesStart, Some(by)));
    }
    Some(finding.severity(Severity::Warning).effect(Effect::Misbehaves, None))
}
