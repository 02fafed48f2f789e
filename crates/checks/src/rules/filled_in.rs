//! Drops findings about placeholders that an installer replaces with `sed` before anything reads the file.

use super::Sink;
use crate::diagnostic::Diagnostic;
use knowledge::kafka::placeholder;
use model::Model;
use reading::hash::HashMap;
use reading::source::{Content, Sources, path};
use regex::Regex;
use std::sync::LazyLock;

/// `sed -i "s/_NODE_ID_/$id/g" conf/server.properties`
static SED: LazyLock<Option<Regex>> = LazyLock::new(|| {
    Regex::new(r#"(?m)^[ \t]*sed -i .*?["' ]s[/@|#]([^/@|#\s]+)[/@|#].* ["']?([^\s"']+)["']?[ \t\r]*$"#).ok()
});

/// How many placeholders count for each name of a file.
const MOST: usize = 64;

pub(super) fn silence(found: &mut Sink, model: &Model, sources: &Sources) {
    if found.is_empty() {
        return;
    }
    let replaced = replaced(model, sources);
    let is_filled_in = |finding: &Diagnostic| {
        let span = finding.primary.span;
        let own = replaced.get(path::file_name(sources.name(span.file)));
        own.is_some_and(|own| {
            own.iter().any(|word| sources.file(span.file).text(span.range()).contains(word))
        })
    };
    found.retain(|finding| !is_filled_in(finding));
}

/// The placeholders that scripts replace, by the name of the file.
fn replaced<'s>(model: &Model, sources: &'s Sources) -> HashMap<&'s str, Vec<&'s str>> {
    let mut replaced: HashMap<&str, Vec<&str>> = HashMap::default();
    let texts = model.scripts.files().filter_map(|file| match sources.file(file).content() {
        Content::Text(text) if text.contains("sed -i") => Some(text.as_str()),
        _ => None,
    });
    for found in texts.flat_map(|text| SED.iter().flat_map(|sed| sed.captures_iter(text))) {
        let (_, [word, file]) = found.extract();
        let own = replaced.entry(path::file_name(file)).or_default();
        if own.len() < MOST && placeholder::is_in(word) {
            own.push(word);
        }
    }
    replaced
}
