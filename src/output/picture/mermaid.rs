//! A flowchart in Mermaid's language, which GitHub and GitLab draw in Markdown.

use std::io;

use super::{Card, Kind, Picture};
use crate::output::marks::FindingMark;
use crate::output::plain;
use kraftlint_checks::diagnostic::Severity;
use kraftlint_reading::sort::Groups;

/// Nodes one below the other.
const ROWS: usize = 8;

pub(super) fn write(picture: &Picture, out: &mut dyn io::Write) -> io::Result<()> {
    // A title has no codes for characters.
    let verdict = picture.verdict.as_ref().map(|(verdict, _)| format!(" - {verdict}")).unwrap_or_default();
    let title = format!("{}{verdict}", picture.title);
    let title: String = plain(&title).chars().map(|c| if is_safe(c) { c } else { '?' }).collect();
    writeln!(out, "```mermaid\n---\ntitle: \"{title}\"\n---\nflowchart LR")?;
    let mut hosts = Groups::default();
    for (i, card) in picture.cards.iter().enumerate() {
        match &card.host {
            Some(host) => hosts.add(host, i),
            None => writeln!(out, "  {}", node(i, card))?,
        }
    }
    for (i, (host, cards)) in hosts.into_iter().enumerate() {
        writeln!(out, "  subgraph h{i} [\"{}\"]", text(host))?;
        for (i, card) in cards.iter().filter_map(|i| Some((*i, picture.cards.get(*i)?))) {
            writeln!(out, "    {}", node(i, card))?;
        }
        writeln!(out, "  end")?;
    }
    let has_separate_brokers = picture.cards.iter().any(|card| card.kind == Kind::Broker);
    for (i, (kind, mark)) in picture.shared.iter().enumerate() {
        let who = match kind {
            Kind::Broker => "brokers",
            _ if has_separate_brokers => "controllers",
            _ => "nodes",
        };
        let severity = mark.severity().name();
        writeln!(out, "  s{i}>\"all {who}<br>{severity}: {mark}\"]:::{severity}")?;
    }
    let mut broken = Vec::new();
    for (i, link) in picture.links.iter().enumerate() {
        let (arrow, end) = if link.is_broken { ("-.", ".->") } else { ("--", "-->") };
        writeln!(out, "  n{} {arrow} \"{}\" {end} n{}", link.from, text(&link.text), link.to)?;
        broken.extend(link.is_broken.then(|| i.to_string()));
    }
    let quorum: Vec<_> =
        picture.cards.iter().enumerate().filter(|(_, card)| card.kind.is_in_quorum()).collect();
    if quorum.len() > 1 {
        writeln!(out, "  quorum[[\"{}\"]]", text(&picture.quorum))?;
        for ((i, card), number) in quorum.into_iter().zip(picture.links.len()..) {
            let is_dashed = card.is_out || card.kind == Kind::MissingVoter;
            writeln!(out, "  n{i} {} quorum", if is_dashed { "-.-" } else { "===" })?;
            broken.extend(card.is_out.then(|| number.to_string()));
        }
    }
    if !broken.is_empty() {
        writeln!(out, "  linkStyle {} stroke:#d1242f,stroke-width:2px", broken.join(","))?;
    }
    // Invisible links put many nodes into several columns.
    let first = picture.cards.iter().take_while(|card| card.kind == Kind::Client).count();
    for i in first + ROWS..picture.cards.len() {
        writeln!(out, "  n{} ~~~ n{i}", i - ROWS)?;
    }
    writeln!(out, "  classDef error stroke:#d1242f,stroke-width:3px")?;
    writeln!(out, "  classDef warning stroke:#bf8700,stroke-width:3px")?;
    writeln!(out, "  classDef missing stroke-dasharray:4")?;
    writeln!(out, "```")
}

fn node(i: usize, card: &Card) -> String {
    let mut label = format!("<b>{}</b>", text(&card.title));
    let mark = card.mark.as_ref().map(|mark| format!("{}: {mark}", mark.severity().name()));
    for line in card.lines.iter().chain(&mark) {
        label.push_str("<br>");
        label.push_str(&text(line));
    }
    let (open, close) = match card.kind {
        Kind::Client => ("([", "])"),
        Kind::Controller => ("{{", "}}"),
        Kind::Broker | Kind::MissingVoter => ("[", "]"),
    };
    let class = match (card.kind, card.mark.as_ref().map(FindingMark::severity)) {
        (Kind::MissingVoter, _) => ":::missing",
        (_, Some(Severity::Error)) => ":::error",
        (_, Some(_)) => ":::warning",
        (_, None) => "",
    };
    format!("n{i}{open}\"{label}\"{close}{class}")
}

fn is_safe(c: char) -> bool {
    c.is_alphanumeric() || matches!(c, ' ' | '.' | ',' | ':' | '/' | '-' | '(' | ')' | '=')
}

/// `text` without markup: Mermaid has codes such as `#35;` for any character.
fn text(text: &str) -> String {
    let mut out = String::new();
    for c in plain(text).chars() {
        if is_safe(c) {
            out.push(c);
        } else {
            out.push_str(&format!("#{};", u32::from(c)));
        }
    }
    out
}
