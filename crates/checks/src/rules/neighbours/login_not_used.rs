//! KL815: a user or password is set, but not the switch that makes the program use it.

use super::unread_login_setting::{is_misspelt, lookalike};
use crate::base::lookups::cluster_programs::{may_get_elsewhere, may_get_more_variables};
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::login::{LoginKeys, LoginPart, OwnLoginKeys};
use kraftlint_knowledge::neighbour::{SchemeHandling, connect, matches};
use kraftlint_model::NeighbourConnection;

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        for link in neighbour.connections().filter(|link| link.facts.component.is_none()) {
            match &link.facts.login {
                LoginKeys::Own(own)
                    if !neighbour.has_unread_files && !may_get_more_variables(cx, neighbour) =>
                {
                    out.extend(switched_off(neighbour, &link, own))
                }
                LoginKeys::Kafka(prefixes) => {
                    out.extend(without_protocol(neighbour, &link, prefixes));
                    out.extend(without_login(cx, neighbour, &link, prefixes));
                    out.extend(
                        only_itself(cx, neighbour, &link)
                            .or_else(|| of_connectors(cx, neighbour, &link))
                            .or_else(|| only_one_kind(cx, neighbour, &link)),
                    );
                }
                _ => {}
            }
        }
        out.extend(ignored(cx, neighbour));
        out.extend(in_no_profile(neighbour));
        out.extend(stores_of_spring(cx, neighbour));
    }
}

/// The program needs a switch, which is not set. If it is set to false, that is on purpose.
fn switched_off(neighbour: &Neighbour, link: &NeighbourConnection<'_>, own: &OwnLoginKeys) -> Vec<Finding> {
    let is_unset = |key: &str| neighbour.non_blank_setting(&format!("{}{key}", link.key_prefix)).is_none();
    // Vector's `librdkafka_options` can set the protocol instead of a switch.
    if neighbour.settings.iter().any(|s| {
        s.key().starts_with(link.key_prefix)
            && s.key().contains("librdkafka_options")
            && s.key().contains("security.protocol")
    }) {
        return Vec::new();
    }
    let login = own.login_settings(link.key_prefix, &neighbour.settings);
    // A mechanism alone is not a login.
    let has_user = login.iter().any(|s| !s.key().ends_with(own.mechanism));
    let mut out = Vec::new();
    if let Some(first) = login.first()
        && has_user
        && let Some(switch) = own.sasl_switch
        && is_unset(switch)
    {
        out.push(without(neighbour, link, first, switch, "does not authenticate"));
    }

    // A program without a switch logs in if a user is set. KL862 reports a misspelt key for the user.
    if own.sasl_switch.is_none()
        && let Some(password) = neighbour.non_blank_setting(&format!("{}{}", link.key_prefix, own.password))
        && neighbour.non_blank_setting(&format!("{}{}", link.key_prefix, own.user)).is_none()
        && lookalike(neighbour, link, own.user).is_none()
    {
        let user = format!("{}{}", link.key_prefix, own.user);
        let message = format!("{} does not authenticate, because {user} is not set", neighbour.title());
        let finding = Finding::at(Code::KL815, password.name.slice(), message)
            .label("has no effect without a user")
            .help(format!("Set {user}, or remove the password if the listener needs no authentication."))
            .key(password.name.as_str());
        out.push(finding);
    }
    let tls = own.settings_that_request_tls(link.key_prefix, &neighbour.settings);
    if let Some(first) = tls.first()
        && let Some(switch) = own.tls_switch
        && is_unset(switch)
    {
        out.push(without(neighbour, link, first, switch, "does not encrypt its connections"));
    }
    out
}

fn without(
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    set: &Setting,
    switch: &str,
    effect: &str,
) -> Finding {
    let switch = format!("{}{switch}", link.key_prefix);
    let name = match set.mapped_key.is_some()
        && !neighbour.program.takes_options
        && set.origin != SettingOrigin::File
    {
        true => neighbour.program.variable_for_key(&switch),
        false if neighbour.program.takes_options => format!("--{switch}"),
        false => switch,
    };
    let message = format!("{} {effect}, because {name} is not set", neighbour.title());
    let advice = if name.starts_with("--") {
        format!("Add {name}, without a value.")
    } else {
        format!("Set {name} to true.")
    };
    Finding::at(Code::KL815, set.name.slice(), message)
        .label("has no effect on its own")
        .help(format!("The client ignores {} unless this feature is enabled. {advice}", set.name))
        .key(set.name.as_str())
}

/// A Kafka client has a login, but uses PLAINTEXT, which is the default.
fn without_protocol(
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    prefixes: &[&str],
) -> Option<Finding> {
    const LOGIN: [&str; 4] = ["sasl.jaas.config", "sasl.username", "sasl.plain.username", "sasl.password"];
    if !matches!(neighbour.credentials_of(link).protocol, LoginPart::Default(_)) {
        return None;
    }
    let get = |prefix: &str| {
        LOGIN.iter().find_map(|key| neighbour.non_blank_setting(&format!("{}{prefix}{key}", link.key_prefix)))
    };
    let (prefix, set) = prefixes.iter().find_map(|prefix| Some((prefix, get(prefix)?)))?;
    // KL862 reports that.
    if is_misspelt(neighbour, link, prefix, "security.protocol") {
        return None;
    }
    let key = format!("{}{prefix}security.protocol", link.key_prefix);
    let name = if neighbour.process.is_some() { neighbour.program.variable_for_key(&key) } else { key };
    let message = format!("{} does not authenticate, because {name} is not set", neighbour.title());
    let finding = Finding::at(Code::KL815, set.name.slice(), message)
        .label("has no effect with PLAINTEXT")
        .help(format!("Without a protocol, Kafka's client connects with PLAINTEXT. Set {name} to SASL_PLAINTEXT or SASL_SSL."))
        .key(set.name.as_str());
    Some(finding)
}

/// Spring's settings for stores do not turn TLS on (`KafkaProperties.Ssl`).
fn stores_of_spring(cx: &WholeRun<'_>, neighbour: &Neighbour) -> Option<Finding> {
    const KEY: &str = "spring.kafka.security.protocol";
    let is_store = |s: &&Setting| {
        s.key().starts_with("spring.kafka.")
            && !s.key().contains(".properties.")
            && ends_with_any(s.key(), &["ssl.trust-store-location", "ssl.key-store-location"])
            && s.value.known_str().is_some_and(|path| !path.trim().is_empty() && !path.contains("${"))
    };
    let store = neighbour.settings.iter().find(is_store)?;
    if neighbour.may_set_protocol() {
        return None;
    }

    let has_login = neighbour.settings.iter().any(|s| s.key().contains(".sasl."));
    if has_login || may_get_elsewhere(cx, neighbour, "security.protocol") {
        return None;
    }
    let message = format!("{} does not encrypt its connections, because {KEY} is not set", neighbour.title());
    let finding = Finding::at(Code::KL815, store.name.slice(), message)
        .label("has no effect with PLAINTEXT")
        .help(format!("A trust store or key store alone does not turn on TLS. Set {KEY} to SSL."));
    Some(finding.key(store.name.as_str()))
}

/// A Kafka client in Java is to use SASL, but neither a setting nor a file that it reads has its login.
fn without_login(
    cx: &WholeRun<'_>,
    neighbour: &Neighbour,
    link: &NeighbourConnection<'_>,
    prefixes: &[&str],
) -> Option<Finding> {
    let read = neighbour.program.java_options_variable;
    let LoginPart::Set(protocol) = neighbour.credentials_of(link).protocol else { return None };
    let key = |prefix: &str| format!("{}{prefix}sasl.jaas.config", link.key_prefix);
    let is_certain = neighbour.is_complete && neighbour.is_started_by_image;
    // Only Fluent Bit uses librdkafka, and Karapace a library for Python.
    let is_java = prefixes.iter().all(|prefix| !prefix.starts_with("rdkafka"))
        && neighbour.program.scheme != SchemeHandling::Unknown;
    if !is_certain
        || !is_java
        || neighbour.jaas_file.is_some()
        || neighbour.settings.iter().any(|s| s.key().ends_with(".jaas.path"))
        || prefixes.iter().any(|prefix| is_misspelt(neighbour, link, prefix, "sasl.jaas.config"))
        || prefixes.iter().any(|prefix| {
            neighbour.non_blank_setting(&format!("{}{prefix}sasl.username", link.key_prefix)).is_some()
        })
        || !protocol.value.to_ascii_uppercase().starts_with("SASL")
        || prefixes.iter().any(|prefix| neighbour.settings.get(&key(prefix)).is_some())
    {
        return None;
    }
    let process = cx.model.process(neighbour.process?)?;
    let options = process.environment.iter().filter(|v| v.name.as_str().contains("OPT"));
    let names_file = |text: &&str| text.contains("java.security.auth.login.config");
    let with_file =
        options.clone().filter(|v| v.value.as_ref().and_then(|v| v.known_str()).filter(names_file).is_some());
    let with_file = with_file.min_by_key(|v| v.name.as_str() == "KAFKA_OPTS");
    let name = neighbour.program.variable_for_key(&key(prefixes.last()?));
    if let Some(variable) = with_file {
        let other = variable.name.as_str();
        return (other == "KAFKA_OPTS" && read != other && !read.is_empty()).then(|| {
            let message = format!("{} does not read {other}, so it has no credentials", neighbour.title());
            Finding::at(Code::KL815, variable.name.slice(), message)
                .label("ignored by this application")
                .related_value(protocol.setting.place(), "requires authentication")
                .help(format!(
                    "It fails with \"Could not find a 'KafkaClient' entry in the JAAS configuration\". Use \
                 {read} instead."
                ))
                .key(other)
        });
    }
    if options.clone().any(|v| v.value.as_ref().is_none_or(|value| value.known_str().is_none())) {
        return None;
    }
    let message = format!("{} uses {}, but has no credentials", neighbour.title(), protocol.value);
    let finding = Finding::at(Code::KL815, protocol.setting.place(), message)
        .label("requires authentication")
        .help(format!(
            "It fails with \"Could not find a 'KafkaClient' entry in the JAAS configuration\". Set {name}."
        ))
        .key(protocol.setting.name.as_str());
    Some(finding)
}

/// A worker with a whole login, and half of one for its producers or consumers. Each connector may bring the rest.
fn of_connectors(cx: &WholeRun<'_>, worker: &Neighbour, main: &NeighbourConnection<'_>) -> Option<Finding> {
    if !connect::is_worker(worker.program) || worker.credentials_of(main).user.known().is_none() {
        return None;
    }

    let found = worker.connections().filter(|link| link.facts.component.is_some()).find_map(|link| {
        let LoginKeys::Kafka(prefixes) = link.facts.login else { return None };
        without_protocol(worker, &link, prefixes).or_else(|| without_login(cx, worker, &link, prefixes))
    })?;
    if worker.non_blank_setting("connector.client.config.override.policy").is_some()
        || is_overridden(cx, worker, ".override.s")
    {
        return None;
    }

    Some(found)
}

/// Does a connector that the worker may run have a key with this part?
fn is_overridden(cx: &WholeRun<'_>, worker: &Neighbour, part: &str) -> bool {
    let own = cx.model.connectors.iter().filter(|c| c.worker.is_none() || c.worker == worker.process);
    own.flat_map(|connector| &connector.settings.members).any(|(key, _)| key.as_str().contains(part))
}

/// A worker has a login for its producers or its consumers, and runs a connector that needs the other one.
fn only_one_kind(cx: &WholeRun<'_>, worker: &Neighbour, main: &NeighbourConnection<'_>) -> Option<Finding> {
    let LoginPart::Set(protocol) = worker.credentials_of(main).protocol else { return None };
    if !connect::is_worker(worker.program) || protocol.value.eq_ignore_ascii_case("PLAINTEXT") {
        return None;
    }

    let process = worker.process?;
    let mut connectors = cx.model.connectors.iter().filter(|c| c.worker == Some(process));
    let lacks = |kind: &str, connector: &Connector| {
        let is_its = |key: &str| {
            [".security.protocol", ".bootstrap.servers"].iter().any(|end| key.strip_prefix(kind) == Some(end))
        };
        worker.is_complete
            && !worker.settings.iter().any(|s| is_its(s.key()))
            && connector.settings.lacks_key_with_prefix(&format!("{kind}.override."))
    };
    let (kind, connector) = connectors.find_map(|connector| {
        let writes =
            connector.is_source() || connector.settings.get("errors.deadletterqueue.topic.name").is_some();
        if connector.is_sink() && lacks("consumer", connector) {
            Some(("consumer", connector))
        } else if writes && lacks("producer", connector) {
            Some(("producer", connector))
        } else {
            None
        }
    })?;
    let name = worker.program.variable_for_key(&format!("{kind}.security.protocol"));
    let message = format!(
        "{} uses {}, but PLAINTEXT for the {kind}s of its connectors",
        worker.title(),
        protocol.value
    );
    let finding = Finding::at(Code::KL815, protocol.setting.place(), message)
            .label("does not apply to all of its clients")
            .related_text(&connector.class, format!("needs a {kind}"))
            .help(format!("The connector's tasks never reach a broker. Set {name}, and the SASL or SSL settings in the same way."))
            .key(protocol.setting.name.as_str());
    Some(finding)
}

/// The program itself logs in, but none of the clients inside it that have settings of their own.
fn only_itself(cx: &WholeRun<'_>, neighbour: &Neighbour, main: &NeighbourConnection<'_>) -> Option<Finding> {
    let own = neighbour.credentials_of(main);
    let LoginPart::Set(protocol) = &own.protocol else { return None };
    if protocol.value.eq_ignore_ascii_case("PLAINTEXT") {
        return None;
    }
    let inner: Vec<NeighbourConnection<'_>> =
        neighbour.connections().filter(|link| link.facts.component.is_some()).collect();
    let is_plain = |link: &NeighbourConnection<'_>| {
        matches!(neighbour.credentials_of(link).protocol, LoginPart::Default(_))
    };
    // They may ask another listener, and each connector may have a login of its own.
    let asks_elsewhere = ["producer.bootstrap.servers", "consumer.bootstrap.servers"]
        .iter()
        .any(|key| neighbour.non_blank_setting(key).is_some());
    if inner.is_empty()
        || !inner.iter().all(is_plain)
        || asks_elsewhere
        || is_overridden(cx, neighbour, ".override.security.protocol")
    {
        return None;
    }
    let mut who: Vec<&str> = inner.iter().filter_map(|link| link.facts.component).collect();
    who.dedup();
    let names: Vec<String> = inner
        .iter()
        .filter_map(|link| {
            let LoginKeys::Kafka(prefixes) = &link.facts.login else { return None };
            let key = format!("{}security.protocol", prefixes.last()?);
            Some(if neighbour.process.is_some() { neighbour.program.variable_for_key(&key) } else { key })
        })
        .collect();
    let message =
        format!("{} uses {}, but PLAINTEXT for {}", neighbour.title(), protocol.value, join_names(&who));
    let finding = Finding::at(Code::KL815, protocol.setting.place(), message)
        .label("does not apply to all of its clients")
        .help(format!(
            "Each of its internal clients needs the protocol and the credentials under its own prefix. Set \
             {}, and the SASL or SSL settings in the same way.",
            join_names(&names)
        ))
        .key(protocol.setting.name.as_str());
    Some(finding)
}

/// Settings that look like the login's, but that the program does not read.
fn ignored(cx: &WholeRun<'_>, neighbour: &Neighbour) -> Option<Finding> {
    for (mark, instead) in neighbour.program.ignored_login_keys {
        let found = neighbour.settings.iter().find_map(|s| Some((s, after(mark, s.key())?)));
        let Some((setting, (base, rest))) = found else { continue };
        let right = match instead.ends_with('.') {
            true => format!("{base}{instead}{rest}"),
            false => format!("{base}{instead}"),
        };
        // The application's own file may take the variable: `${NAME:default}`.
        let built = neighbour.process.and_then(|at| cx.model.process(at)?.build.as_ref()?.folder.as_deref());
        let reference = format!("${{{}", setting.name);
        let takes_it = |other: &Neighbour| {
            other.process.is_none()
                && built.is_none_or(|folder| path::is_below(&other.folder, folder))
                && other.settings.iter().any(|s| s.value.as_str().contains(&reference))
        };
        if neighbour.non_blank_setting(&right).is_some() || cx.model.neighbours.iter().any(takes_it) {
            continue;
        }
        let name = neighbour.key_spelled_like(setting, &right);
        let message = format!("{} does not read {}", neighbour.title(), setting.name);
        let finding = Finding::at(Code::KL815, setting.name.slice(), message)
            .label("has no effect")
            .help(format!("The client connects without this authentication setting. Use {name} instead."))
            .key(setting.name.as_str());
        return Some(finding);
    }
    None
}

/// If `key` is one that `mark` describes: its part up to the `*`, with the dot behind it, and the part behind the mark.
fn after<'k>(mark: &str, key: &'k str) -> Option<(&'k str, &'k str)> {
    let Some((above, below)) = mark.split_once("*.") else {
        return matches(key, mark).then(|| ("", key.strip_prefix(mark).unwrap_or_default()));
    };
    let dot = above.len() + key.strip_prefix(above)?.find('.')?;
    let (base, own) = key.split_at(dot + 1);
    matches(own, below).then(|| (base, own.strip_prefix(below).unwrap_or_default()))
}

/// A login of Burrow that no client profile names: `[sasl.shop]`.
fn in_no_profile(neighbour: &Neighbour) -> Option<Finding> {
    if neighbour.program.name != "Burrow" {
        return None;
    }
    ["sasl", "tls"].into_iter().find_map(|kind| {
        let pattern = format!("client-profile.*.{kind}");
        let named: Vec<&str> =
            neighbour.settings_matching(&pattern).map(|s| s.value.as_str().trim()).collect();
        let section = |s: &Setting| {
            s.key().strip_prefix(kind)?.strip_prefix('.')?.split_once('.').map(|(n, _)| n.to_owned())
        };
        let (setting, name) = neighbour.settings.iter().find_map(|s| Some((s, section(s)?)))?;
        // Keys are in lower case.
        named.iter().all(|own| !own.eq_ignore_ascii_case(&name)).then(|| {
            let message = format!(
                "{} does not use [{kind}.{name}], because no client profile names it",
                neighbour.title()
            );
            Finding::at(Code::KL815, setting.name.slice(), message)
                .label("has no effect on its own")
                .help(format!(
                    "Burrow connects without it. Add {kind}=\"{name}\" to the client profile of the cluster."
                ))
                .key(setting.name.as_str())
        })
    })
}
