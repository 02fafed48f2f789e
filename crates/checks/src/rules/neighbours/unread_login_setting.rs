//! KL862: a setting for the login or for encryption that the program does not know: a misspelt one, or that of another client library.

use crate::base::lookups::librdkafka::OF_LIBRDKAFKA;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::login::{LoginKeys, OwnLoginKeys};
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::spelling;
use kraftlint_model::NeighbourConnection;

const CLIENTS: [ConfigScope; 3] = [ConfigScope::Producer, ConfigScope::Consumer, ConfigScope::Admin];

/// The settings of Kafka's own client that librdkafka does not have, and its own.
const OF_JAVA: [(&str, &str); 3] = [
    ("sasl.jaas.config", "sasl.username"),
    ("ssl.truststore.location", "ssl.ca.location"),
    ("ssl.truststore.certificates", "ssl.ca.pem"),
];

/// What both have, besides those.
const OF_BOTH: [&str; 8] = [
    "security.protocol",
    "sasl.mechanism",
    // Karapace has these.
    "sasl.plain.username",
    "sasl.plain.password",
    "ssl.key.password",
    "ssl.keystore.location",
    "ssl.keystore.password",
    "ssl.endpoint.identification.algorithm",
];

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let mut seen = HashSet::default();
    for neighbour in &cx.model.neighbours {
        for link in neighbour.connections() {
            let found = match &link.facts.login {
                LoginKeys::Own(own) => misspelt(neighbour, &link, own),
                LoginKeys::Kafka(prefixes) => {
                    prefixes.last().map_or_else(Vec::new, |p| unknown(neighbour, &link, p))
                }
                LoginKeys::Opaque(_) => Vec::new(),
            };
            out.extend(found.into_iter().filter(|finding| seen.insert(finding.primary.span)));
        }
    }
}

/// The setting that was probably meant to be `key`, which is not set: `usernname`, `user`.
pub(super) fn lookalike<'n>(
    neighbour: &'n Neighbour,
    link: &NeighbourConnection<'_>,
    key: &str,
) -> Option<&'n Setting> {
    let key = format!("{}{key}", link.key_prefix);
    if key == link.key_prefix || neighbour.non_blank_setting(&key).is_some() {
        return None;
    }
    let (above, name) = key.rsplit_once('.').unwrap_or(("", &key));
    neighbour.settings.iter().find(|s| {
        let (other, own) = s.key().rsplit_once('.').unwrap_or(("", s.key()));
        other == above && is_like(own, name)
    })
}

fn is_like(own: &str, name: &str) -> bool {
    let (own, name) = (relaxed_name(own), relaxed_name(name));
    let short = [("user", "username"), ("login", "username"), ("pass", "password"), ("passwd", "password")];
    let is_short =
        short.iter().any(|(a, b)| own.ends_with(a) && name == format!("{}{b}", own.trim_end_matches(a)));
    is_short || name.len() > 6 && spelling::is_near(&own, &name)
}

/// For a program with its own keys.
fn misspelt(neighbour: &Neighbour, link: &NeighbourConnection<'_>, own: &OwnLoginKeys) -> Vec<Finding> {
    let switches = [own.sasl_switch, own.tls_switch].map(Option::unwrap_or_default);
    let keys = [[own.user, own.password, own.mechanism].as_slice(), &switches].concat();
    let known = |s: &Setting| {
        let rest = s.key().strip_prefix(link.key_prefix).unwrap_or_default();
        keys.contains(&rest) || own.tls.iter().any(|mark| kraftlint_knowledge::neighbour::matches(rest, mark))
    };
    let found = keys.iter().filter(|key| !key.is_empty());
    found
        .filter_map(|key| {
            let setting = lookalike(neighbour, link, key).filter(|s| !known(s))?;
            Some(finding(neighbour, setting, &format!("{}{key}", link.key_prefix), "did you mean"))
        })
        .collect()
}

/// For a program that passes settings to a client library, below `prefix`.
fn unknown(neighbour: &Neighbour, link: &NeighbourConnection<'_>, prefix: &str) -> Vec<Finding> {
    // Only Fluent Bit calls its library like this.
    let is_librdkafka = prefix.starts_with("rdkafka");
    let above = format!("{}{prefix}", link.key_prefix);
    let mut out = Vec::new();
    for setting in neighbour.settings.iter() {
        let Some(key) = setting.key().strip_prefix(above.as_str()) else { continue };
        // KL501 looks at these.
        if neighbour.program.clients.iter().any(|clients| clients.kafka_key(setting.key(), "").is_some()) {
            continue;
        }
        let others: &[(&str, &str)] = if is_librdkafka { &OF_JAVA } else { &OF_LIBRDKAFKA };
        let meant = match others.iter().find(|(other, own)| *other == key && !own.is_empty()) {
            Some((_, own)) => Some((*own, "it is called")),
            None => nearest(key, is_librdkafka).map(|own| (own, "did you mean")),
        };
        let is_set = |own: &str| neighbour.non_blank_setting(&format!("{above}{own}")).is_some();
        if let Some((own, how)) = meant.filter(|(own, _)| !is_set(own)) {
            out.push(finding(neighbour, setting, &format!("{above}{own}"), how));
        }
    }
    out
}

/// Is there a misspelt form of `key` below the prefix of a client library?
pub(super) fn is_misspelt(
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    prefix: &str,
    key: &str,
) -> bool {
    let above = format!("{}{prefix}", link.key_prefix);
    let mut keys = neighbour.settings.iter().filter_map(|s| s.key().strip_prefix(above.as_str()));
    keys.any(|own| nearest(own, false) == Some(key))
}

/// The setting for login or encryption that is spelt nearly like this, or has another word before it.
fn nearest(key: &str, is_librdkafka: bool) -> Option<&'static str> {
    let own: &[(&str, &str)] = if is_librdkafka { &OF_LIBRDKAFKA } else { &OF_JAVA };
    let all = || own.iter().map(|(key, _)| *key).chain(OF_BOTH);
    let is_known =
        all().any(|known| known == key) || CLIENTS.iter().any(|s| !catalog::defs(*s, key).is_empty());
    if is_known || key.len() < 8 {
        return None;
    }
    all().find(|known| {
        let lacks_word = known.strip_suffix(key).is_some_and(|rest| rest.ends_with('.'));
        lacks_word || spelling::is_near(known, key)
    })
}

fn finding(neighbour: &Neighbour, setting: &Setting, right: &str, how: &str) -> Finding {
    let right = neighbour.key_spelled_like(setting, right);
    let name = setting.name.as_str();
    // Only the part that differs, in a file with long keys.
    let common = name.rfind('.').map_or(0, |dot| dot + 1);
    let short = right.strip_prefix(name.get(..common).unwrap_or_default()).unwrap_or(&right);
    let end = if how == "did you mean" { "?" } else { "" };
    Finding::at(
        Code::KL862,
        setting.name.slice(),
        format!("{} does not know the setting {name}", neighbour.title()),
    )
    .label(format!("{how} {short}{end}"))
    .help(format!(
        "The client either fails to start, or ignores this authentication or encryption setting. Use \
             {right} instead."
    ))
    .key(name)
}
