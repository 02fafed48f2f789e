//! Drops findings about placeholders that an installer replaces with `sed` before anything reads the file.

use crate::base::prelude::*;
use kraftlint_knowledge::kafka::placeholder;
use kraftlint_reading::source::Sources;

pub(crate) fn silence(found: &mut Sink, model: &Model, sources: &Sources) {
    if found.is_empty() {
        return;
    }
    let mut replaced: HashMap<&str, Vec<String>> = HashMap::default();
    for (file, word) in model.all_scripts().flat_map(|(_, script)| script.replacements()) {
        let own = replaced.entry(path::file_name(file.as_str())).or_default();
        own.extend(Some(word).filter(|word| is_placeholder(word)));
    }
    let is_filled_in = |finding: &Finding| {
        let span = finding.primary.span;
        let mut own = replaced.get(path::file_name(sources.name(span.file))).into_iter().flatten();
        own.any(|word| sources.text(span).contains(word.as_str()))
    };
    found.retain(|finding| !is_filled_in(finding));
}

/// `NODE_IP` is one, too, once a script replaces it. A variable of the image or a protocol is not.
fn is_placeholder(word: &str) -> bool {
    let is_constant = word.contains('_') && word.chars().all(|c| c.is_ascii_uppercase() || c == '_');
    let is_kafkas = starts_with_any(word, &["KAFKA_", "SASL_"]);
    placeholder::has_placeholder(word) || (is_constant && word.len() > 1 && !is_kafkas)
}
