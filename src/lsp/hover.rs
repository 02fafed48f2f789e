//! What a key or a variable is, and what it is set to, when the pointer rests on it.

use gen_lsp_types::{Contents, Hover};

use super::cursor::{Cursor, configures};
use super::markup::{self, MarkupBlock};
use crate::key_names::one_key;
use crate::output::{key, plain};
use kraftlint_checks::diagnostic::Secrets;
use kraftlint_knowledge::kafka::version::VersionSet;
use kraftlint_model::Node;
use kraftlint_reading::source::Span;

/// More rows do not fit on the screen.
const MOST_ROWS: usize = 12;

pub(super) fn hover(cursor: &Cursor<'_>) -> Option<Hover> {
    let (span, text) = variable(cursor).or_else(|| about_key(cursor))?;
    Some(Hover {
        contents: Contents::MarkupContent(markup::write(&text, cursor.editor.wants_plain_text)),
        range: Some(cursor.editor.encoding.range(cursor.sources(), span)),
    })
}

/// `${NAME}`: its value, and where that is set.
fn variable(cursor: &Cursor<'_>) -> Option<(Span, Vec<MarkupBlock>)> {
    let (span, name) = cursor.variable()?;
    let variables = cursor.variables();
    let secrets = Secrets::new(cursor.sources());
    let text = match variables.iter().rev().find(|(known, _)| known.as_str() == name) {
        Some((_, value)) => {
            let place = place(cursor, value.place());
            let shown = secrets.value(&name, value.as_str(), &value.slice().spans());
            let lines = format!("{name}={shown}").lines().map(str::to_owned).collect();
            vec![MarkupBlock::Code(lines), MarkupBlock::Text(format!("Set in {place}"))]
        }
        // A password with a dollar sign.
        None if !secrets.touching(span.file, span.range()).is_empty() => return None,
        None => vec![
            MarkupBlock::Code(vec![name]),
            MarkupBlock::Text("No .env file sets this variable.".to_owned()),
        ],
    };
    Some((span, text))
}

fn about_key(cursor: &Cursor<'_>) -> Option<(Span, Vec<MarkupBlock>)> {
    let secrets = Secrets::new(cursor.sources());
    let mut settings = cursor.settings();
    settings.retain(|(_, setting)| !secrets.is_part_of_secret(setting.key(), &setting.name));
    let word = cursor.word();
    let name = cursor.sources().text(word).into_owned();
    // A variable may go into several settings. The shortest has the least besides it.
    let (span, key) = match settings.iter().min_by_key(|(_, setting)| setting.value.as_str().len()) {
        // On one part of a value, the whole value is meant.
        Some((_, setting)) if cursor.is_on(setting.name.span()) => {
            (setting.name.span(), setting.key().to_owned())
        }
        Some((_, setting)) => (setting.value.place(), setting.key().to_owned()),
        None => (word, one_key(&name)?),
    };
    let span = if span.file == cursor.file { span } else { word };

    let mut nodes: Vec<&Node> = settings.iter().map(|(node, _)| *node).collect();
    if nodes.is_empty() {
        let all = cursor.check.model.nodes.iter();
        nodes.extend(all.filter(|node| configures(cursor.file, node, cursor.sources())));
    }
    let releases = nodes.iter().fold(VersionSet::NONE, |all, node| all.or(node.versions));
    let releases = if releases.is_empty() { VersionSet::all() } else { releases };
    let mut text = vec![MarkupBlock::Title(key.clone())];
    text.extend(key::in_release(&key, releases).map(MarkupBlock::Text));
    let here = key::here(&key, &cursor.check.report, &cursor.check.model);
    // The nodes that the pointer is on come first.
    let (first, rest): (Vec<_>, Vec<_>) =
        here.set.iter().partition(|(who, _)| nodes.iter().any(|node| node.name == *who));
    let rows: Vec<String> = first.iter().chain(&rest).map(|(who, what)| format!("{who}: {what}")).collect();
    if !rows.is_empty() {
        text.push(MarkupBlock::Code(rows.into_iter().take(MOST_ROWS).collect()));
    }
    text.extend(here.unset.iter().cloned().map(MarkupBlock::Text));
    text.extend(key::link(&key, releases).map(|link| MarkupBlock::Link("Kafka's documentation", link)));
    Some((span, text))
}

fn place(cursor: &Cursor<'_>, span: Span) -> String {
    let span = cursor.sources().origin(span);
    let file = cursor.sources().file(span.file);
    format!("{}:{}", plain(file.name()), file.position(span.start).0)
}
