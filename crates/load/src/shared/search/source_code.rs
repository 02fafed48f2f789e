//! Searches application source files for keywords.
//!
//! Results are cached, and the content of a file is only kept if it has a keyword that some phase of loading needs.

use std::sync::LazyLock;

use crate::shared::files::reader::{SearchedSource, contains_any_word};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::contains_limit_name;
use kraftlint_reading::comments;
use kraftlint_reading::source::FileContent;
use memchr::memmem::Finder;

/// Keywords of Kafka client code. Sarama and franz-go are Go libraries that do not have Kafka in their names.
const CLIENT_KEYWORDS: [&str; 3] = ["kafka", "sarama", "franz-go"];

/// Keywords of code that configures authentication.
pub(crate) const AUTHENTICATION_KEYWORDS: [&str; 3] = ["sasl", "jaas", "java.security"];

/// Keywords of code that starts containers or servers, or applies manifests or charts.
///
/// A quoted word with a comma matches an argument list, as in `["docker", "compose", "up"]`.
const DEPLOY_KEYWORDS: [&[&str]; 4] = [
    &["docker compose", "docker-compose ", "docker_compose", "dockercompose", "\"compose\",", "'compose',"],
    &["composecontainer", "testcontainers", "stack deploy", "docker stack up", "kafka-server-start"],
    &["kubectl apply", "kubectl create", "kubectlapply", "\"apply\",", "'apply',"],
    &["helm install", "helm upgrade"],
];

static KEYWORD_FINDERS: LazyLock<Vec<Finder<'_>>> = LazyLock::new(|| {
    let words =
        CLIENT_KEYWORDS.iter().chain(&AUTHENTICATION_KEYWORDS).chain(DEPLOY_KEYWORDS.into_iter().flatten());
    words.chain(&["security.protocol"]).map(Finder::new).collect()
});

/// Returns the content of a file if it has a keyword for a client, authentication, a size limit or a deploy command.
pub(crate) fn content_if_relevant(reader: &Reader<'_>, name: &str) -> Option<FileContent> {
    scan_cached(reader, name).map(|source| source.content)
}

/// Returns `true` if a file mentions Kafka or a Kafka client library outside its comments.
pub(crate) fn is_about_kafka(reader: &Reader<'_>, name: &str) -> bool {
    scan_cached(reader, name).is_some_and(|source| source.is_about_kafka)
}

/// Like [`scan`], but reads the file itself and remembers the result.
///
/// A file without a match is also ruled out in `options.unchanged`, and a file that is ruled out there is not read at all.
fn scan_cached(reader: &Reader<'_>, name: &str) -> Option<SearchedSource> {
    if reader.options.unchanged.is_ruled_out(name) {
        return None;
    }
    if let Some(cached) = reader.searched_sources.borrow().get(name) {
        return cached.clone();
    }

    let source = scan(name, reader.content(name).ok()?);
    if source.is_none() {
        reader.options.unchanged.rule_out(name);
    }
    reader.searched_sources.borrow_mut().insert(name.to_owned(), source.clone());
    source
}

/// Searches the content of a file. Returns `None` if it has neither a keyword nor a size limit.
fn scan(name: &str, content: FileContent) -> Option<SearchedSource> {
    let lowercase = content.as_str().to_ascii_lowercase();
    let has_keyword = KEYWORD_FINDERS.iter().any(|finder| finder.find(lowercase.as_bytes()).is_some());
    if !has_keyword && !contains_limit_name(content.bytes()) {
        return None;
    }

    // The first test avoids blanking the comments of a file that cannot match.
    let is_about_kafka = contains_any_word(lowercase.as_bytes(), &CLIENT_KEYWORDS)
        && has_client_keyword(&comments::blank_comments(name, &lowercase));
    Some(SearchedSource { content, is_about_kafka })
}

/// Returns `true` if `text` mentions Kafka or a Kafka client library, ignoring case.
pub(crate) fn has_client_keyword(text: &str) -> bool {
    contains_any(&text.to_ascii_lowercase(), &CLIENT_KEYWORDS)
}

/// Returns `true` if `code` seems to start containers or servers, or to apply manifests or charts.
pub(crate) fn has_deploy_keyword(code: &str) -> bool {
    contains_any(&code.to_ascii_lowercase(), &DEPLOY_KEYWORDS.concat())
}
