//! The words of a command that people paste. Write it as "run `COMMAND`", and the outputs give it a line of its own.

use std::borrow::Cow;

use crate::base::shell_word::quoted;
use kraftlint_reading::text::HOLE;

/// What to put in place of each blank.
const BLANKS: &[(&str, &str)] = &[
    ("BROKER", "the host of a broker"),
    ("CLUSTER_ID", "the cluster.id in the meta.properties of a running node"),
    ("CONTAINER", "its name in `docker ps -a`"),
    ("COMPOSE_FILE", "the path of the compose file"),
    ("ENV_FILE", "the path of the node's env file"),
    ("FOLDER", "the folder of the kustomization"),
    ("GROUP", "the consumer group"),
    ("HOST", "the node's host"),
    ("ID", "the node's id"),
    ("MANIFEST", "the path of each file to apply"),
    ("MECHANISM", "SCRAM-SHA-256 or SCRAM-SHA-512"),
    ("NAME", "its name in the running cluster"),
    ("NAMESPACE", "the cluster's namespace"),
    ("OPTIONS", "the node's options for Compose"),
    ("PATH", "the path on the host"),
    ("PORT", "the port of a listener for clients"),
    ("PREFIX", "the start of its name in `kubectl get statefulsets`"),
    ("PROJECT", "its name in `docker compose ls`"),
    ("SERVICE", "the name of the service"),
    ("STACK", "its name in `docker stack ls`"),
    ("STACK_SERVICE", "its name in `docker service ls`"),
    ("TOPIC", "the topic"),
    ("UNIT", "Kafka's unit"),
    ("USER", "the user"),
    ("…", "the password"),
];

/// A value from the files as one word, or else `blank`: it is not fully known, or would not be printed as it is.
pub(crate) fn argument<'t>(value: &'t str, blank: &'t str) -> Cow<'t, str> {
    let is_unprintable = |c: char| c == HOLE || c == '`' || c.is_control();
    // Quotes do not keep a program from taking it for an option.
    if value.is_empty() || value.starts_with('-') || value.contains(is_unprintable) {
        return blank.into();
    }
    quoted(value)
}

/// Like [`argument`] for a list such as `a=1,b=2`, whose equals signs need no quotes.
pub(crate) fn settings_argument<'t>(list: &'t str, blank: &'t str) -> Cow<'t, str> {
    let is_plain = !list.starts_with('-') && list.split('=').all(|part| quoted(part) == part);
    if is_plain { list.into() } else { argument(list, blank) }
}

/// Like [`argument`] for a path, in which the shell is to expand a leading `~`.
pub(crate) fn path_argument(path: &str) -> String {
    path_or(path, "PATH")
}

pub(super) fn path_or(path: &str, blank: &str) -> String {
    match path.strip_prefix("~/") {
        Some(rest) if argument(rest, blank) != blank => format!("~/{}", quoted(rest)),
        _ => argument(path, blank).into_owned(),
    }
}

/// The same for an object of Kubernetes. If the files do not name its release, it has Helm's default in its name.
pub(crate) fn object_name(name: &str) -> String {
    argument(name, "NAME").replace("release-name-kafka", "PREFIX").replace("release-name", "PREFIX")
}

/// `kubectl`, for the objects of this namespace.
pub(crate) fn kubectl(namespace: Option<&str>) -> String {
    namespace.map_or("kubectl".to_owned(), |name| format!("kubectl -n {}", argument(name, "NAMESPACE")))
}

/// `text`, and a sentence on the blanks in its code that it does not explain itself.
pub(crate) fn explained(text: String) -> String {
    let is_gap = |c: char| c.is_ascii() && !c.is_ascii_alphanumeric() && c != '_';
    let parts = |first| text.split('`').skip(first).step_by(2);
    let code = parts(1).flat_map(around_variables).flat_map(|part| part.split(is_gap));
    let prose = || parts(0).flat_map(|part| part.split(is_gap));

    let mut parts = Vec::new();
    for word in kraftlint_reading::sort::distinct(code) {
        if let Some((blank, meaning)) = BLANKS.iter().find(|(blank, _)| *blank == word)
            && !prose().any(|own| own == word)
        {
            parts.push(format!("{blank} with {meaning}"));
        }
    }
    match parts.as_slice() {
        [] => text,
        [only] => format!("{text} Replace {only}."),
        [others @ .., last] => format!("{text} Replace {}, and {last}.", others.join(", ")),
    }
}

/// The parts of a command before and behind the variables for Compose. `HOST=kafka1` has no blank.
fn around_variables(code: &str) -> [&str; 2] {
    let Some((lead, rest)) = code.split_once(" docker compose").or(code.split_once(" docker stack")) else {
        return [code, ""];
    };
    [lead.split_once("\"$(").map_or("", |(outer, _)| outer), rest]
}
