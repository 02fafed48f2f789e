//! KL012: a list of addresses that goes on in the next line, without a backslash. Java takes the colon of
//! the address for a separator, so that line becomes a setting.

use super::known_keys::is_known;
use crate::base::finding::GarbledPart;
use crate::base::prelude::*;
use kraftlint_knowledge::kafka::listener::PROTOCOLS;
use kraftlint_reading::properties::Property;

pub(crate) fn check(cx: &OneFile<'_>, out: &mut Sink) {
    let mut rest = cx.document.properties.properties.as_slice();
    while let Some((list, below)) = rest.split_first() {
        let count =
            rest.iter().zip(below).take_while(|(above, line)| continues(cx, list, above, line)).count();
        let (wrapped, others) = below.split_at(count);
        out.extend(finding(list, wrapped));
        rest = others;
    }
}

fn continues(cx: &OneFile<'_>, list: &Property, above: &Property, line: &Property) -> bool {
    let first = line.value.as_str().split(',').next().unwrap_or_default().trim();
    let is_entry = match list.key.as_str() {
        "controller.quorum.voters" => line.key.as_str().contains('@'),
        "listeners" | "advertised.listeners" => first.starts_with("//"),
        "listener.security.protocol.map" => PROTOCOLS.contains(&first),
        "bootstrap.servers" | "controller.quorum.bootstrap.servers" => {
            has_comma(above, line) && first.parse::<u16>().is_ok()
        }
        _ => false,
    };

    is_entry
        && cx.sources.text(line.separator) == ":"
        && !is_known(cx.document.kind, line.key.as_str())
        && !cx.sources.text(above.line).trim_end().ends_with('\\')
        && between(above, line).is_some_and(|gap| cx.sources.text(gap).trim().is_empty())
}

fn has_comma(above: &Property, line: &Property) -> bool {
    above.value.as_str().trim_end().ends_with(',') || line.key.as_str().starts_with(',')
}

fn between(above: &Property, line: &Property) -> Option<Span> {
    let (above, line) = (above.line, line.line);
    (above.file == line.file && above.end < line.start).then_some(Span {
        start: above.end,
        end: line.start,
        ..line
    })
}

fn finding(list: &Property, wrapped: &[Property]) -> Option<Finding> {
    let (first, key) = (wrapped.first()?, list.key.as_str());

    let mut edits = Vec::new();
    for (above, line) in std::iter::once(list).chain(wrapped).zip(wrapped) {
        let comma = if has_comma(above, line) || above.value.as_str().is_empty() { "" } else { "," };
        edits.push(Edit { span: between(above, line)?, replacement: comma.to_owned() });
    }

    let message =
        format!("{key} ends at the line break, so the entries on the next line are not in the list");
    let mut finding = Finding::new(Code::KL012, first.line, message)
        .label("read as a separate setting")
        .related_value(list.key.slice(), "this list")
        .help("Join the lines, so that the whole list is on one line, with a comma between its entries.")
        .key(key)
        .fix(Fix { safety: Safety::Unsafe, message: "join the lines".to_owned(), edits });
    finding.keys.extend(wrapped.iter().map(|line| line.key.as_str().to_owned()));
    finding.impact.garbles = Some(GarbledPart::Line(list.line));
    Some(finding)
}
