//! The one search of source files. Each is read once, and only kept if it has a sign that some stage asks for.

use std::sync::LazyLock;

use crate::shared::files::reader::{SearchedSource, has_any};
use crate::shared::prelude::*;
use crate::shared::programs::limit_names::has_limit;
use kraftlint_reading::comments;
use kraftlint_reading::source::FileContent;
use memchr::memmem::Finder;

/// Two libraries for Go do not have Kafka in their names.
const OF_CLIENTS: [&str; 3] = ["kafka", "sarama", "franz-go"];

/// Words that are only used for logins.
pub(crate) const OF_LOGINS: [&str; 3] = ["sasl", "jaas", "java.security"];

/// Code that starts containers or applies manifests has one of these.
const OF_STARTS: [&[&str]; 4] = [
    &["docker compose", "docker-compose ", "docker_compose", "dockercompose", "\"compose\",", "'compose',"],
    &["composecontainer", "testcontainers", "stack deploy", "docker stack up", "kafka-server-start"],
    &["kubectl apply", "kubectl create", "kubectlapply", "\"apply\",", "'apply',"],
    &["helm install", "helm upgrade"],
];

static SIGNS: LazyLock<Vec<Finder<'_>>> = LazyLock::new(|| {
    let words = OF_CLIENTS.iter().chain(&OF_LOGINS).chain(OF_STARTS.into_iter().flatten());
    words.chain(&["security.protocol"]).map(Finder::new).collect()
});

/// The text of a file, unless it has no sign of a client, a login, a size limit or a start.
pub(crate) fn with_sign(reader: &Reader<'_>, name: &str) -> Option<FileContent> {
    search(reader, name).map(|found| found.content)
}

/// Does the file speak of Kafka outside its comments?
pub(crate) fn is_about_kafka(reader: &Reader<'_>, name: &str) -> bool {
    search(reader, name).is_some_and(|found| found.is_about_kafka)
}

fn search(reader: &Reader<'_>, name: &str) -> Option<SearchedSource> {
    if reader.options.unchanged.is_ruled_out(name) {
        return None;
    }
    if let Some(known) = reader.searched.borrow().get(name) {
        return known.clone();
    }

    let found = look_at(name, reader.content(name).ok()?);
    if found.is_none() {
        reader.options.unchanged.rule_out(name);
    }
    reader.searched.borrow_mut().insert(name.to_owned(), found.clone());
    found
}

fn look_at(name: &str, content: FileContent) -> Option<SearchedSource> {
    let lower = content.as_str().to_ascii_lowercase();
    if !SIGNS.iter().any(|sign| sign.find(lower.as_bytes()).is_some()) && !has_limit(content.bytes()) {
        return None;
    }
    let is_about_kafka =
        has_any(lower.as_bytes(), &OF_CLIENTS) && speaks_of_kafka(&comments::blank(name, &lower));
    Some(SearchedSource { content, is_about_kafka })
}

pub(crate) fn speaks_of_kafka(text: &str) -> bool {
    contains_any(&text.to_ascii_lowercase(), &OF_CLIENTS)
}

pub(crate) fn starts_something(code: &str) -> bool {
    contains_any(&code.to_ascii_lowercase(), &OF_STARTS.concat())
}
