//! The pages of the rules as HTML, and the examples on them.

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd};
use serde_json::{Value, json};

use super::controls::advice;
use crate::example::THREE_HOSTS;
use crate::output::capital;
use crate::output::xml::text;
use crate::pages;
use kraftlint_checks::diagnostic::Code;
use kraftlint_checks::diagnostic::themes::FOUNDING_RULES;

/// That of the README, then the wrong files on the page of each founding check.
pub(super) fn examples() -> Vec<Value> {
    let hosts = Vec::from_iter(THREE_HOSTS.iter().filter(|(name, _)| name.ends_with(".yml")));
    let mut examples = vec![json!({ "title": "Three hosts", "files": hosts })];
    for (check, code) in FOUNDING_RULES {
        let blocks = section(code, "Wrong").split("```").skip(1).step_by(2);
        let files = Vec::from_iter(blocks.filter_map(|block| file_of(block)?.split_once('\n')));
        examples.push(json!({ "title": capital(&check.title()), "files": files }));
    }
    examples
}

pub(super) fn page(code: Code) -> String {
    let note = "<p class=\"note\">To use the options and commands on this page, install kraftlint.</p>";
    format!("<h1>{} {}</h1>{}{note}", code.id(), code.name(), html(&pages::page(code)))
}

pub(super) fn fix_safety(code: Code) -> String {
    html(section(code, "Fix safety"))
}

fn section(code: Code, heading: &str) -> &'static str {
    let mut sections = pages::prose(code).split("\n## ");
    sections.find_map(|section| section.strip_prefix(heading)?.strip_prefix('\n')).unwrap_or_default()
}

fn file_of(fence: &str) -> Option<&str> {
    Some(fence.split_once("file=")?.1)
}

fn html(markdown: &str) -> String {
    let mut events = Vec::new();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(fence))) = &event
            && let Some(name) = file_of(fence)
        {
            events.push(Event::Html(format!("<figcaption>{}</figcaption>", text(name)).into()));
        }
        events.push(match event {
            Event::Start(Tag::Link { dest_url, .. }) => Event::Html(link_start(&dest_url).into()),
            Event::End(TagEnd::Link) => Event::Html("</a>".into()),
            Event::Html(comment) => Event::Html(arguments(&comment).unwrap_or_default().into()),
            Event::InlineHtml(placeholder) => Event::Text(placeholder),
            other => other,
        });
    }

    let mut html = String::new();
    pulldown_cmark::html::push_html(&mut html, events.into_iter());
    advice(&html)
}

fn arguments(comment: &str) -> Option<String> {
    let arguments = comment.trim().strip_prefix("<!-- args: ")?.strip_suffix(" -->")?;
    Some(format!("<p>Checked with <code>{}</code>.</p>", text(arguments)))
}

/// The book is in the folder above the page. A new tab keeps the user's files.
fn link_start(target: &str) -> String {
    let address = match target.strip_prefix("../docs/src/") {
        Some(guide) => format!("../{}", guide.replace(".md", ".html")),
        None if target.starts_with("KL") => format!("../rules/{}", target.replace(".md", ".html")),
        None if target.starts_with("https://") => target.to_owned(),
        None => return "<a>".to_owned(),
    };
    format!("<a href=\"{}\" target=\"_blank\">", text(&address))
}
