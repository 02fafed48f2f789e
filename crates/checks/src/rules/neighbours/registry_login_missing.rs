//! KL863: a client of Schema Registry that sends no login, although it has one or needs one.
//!
//! Source: `RestService.configure` and `UserInfoCredentialProvider` in confluentinc/schema-registry.

use super::unusable_http_login::demands_login;
use crate::base::lookups::cluster_programs::may_get_elsewhere;
use crate::base::prelude::*;
use kraftlint_knowledge::neighbour::{KSQLDB, SPRING, connect};

const URL: &str = "schema.registry.url";
const SOURCE: &str = "basic.auth.credentials.source";
const USER: &str = "basic.auth.user.info";

/// How the keys of converters begin. Each of them has a client of its own.
const CONVERTERS: [&str; 2] = ["key.converter.", "value.converter."];

/// The settings of one client.
struct Client<'m> {
    who: String,
    /// The program, unless it is a connector.
    program: Option<&'m Neighbour>,
    /// The container in which it runs.
    at: Option<ProcessRef>,
    /// What stands before [`SOURCE`] and [`USER`].
    prefix: &'static str,
    settings: Vec<Entry<'m>>,
}

struct Entry<'m> {
    key: &'m str,
    name: &'m Text,
    value: &'m Text,
}

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    let of_programs = cx.model.neighbours.iter().flat_map(|program| of_program(cx, program));
    let of_connectors = cx.model.connectors.iter().flat_map(of_connector);
    for client in of_programs.chain(of_connectors) {
        let found = client.unused().or_else(|| client.without_user()).or_else(|| client.anonymous(cx));
        out.extend(found);
    }
}

fn of_program<'m>(cx: &WholeRun<'_>, program: &'m Neighbour) -> Vec<Client<'m>> {
    let client = |start: &str, prefix| {
        let settings = program.settings.iter().filter(|s| s.key().starts_with(start));
        let settings = settings.map(|s| Entry { key: s.key(), name: &s.name, value: &s.value }).collect();
        Client { who: program.title(), program: Some(program), at: program.process, prefix, settings }
    };
    match program.program.name {
        _ if !program.is_complete || cx.may_get(program, ".auth.") => Vec::new(),
        _ if connect::is_worker(program.program) => {
            let is_used = |start: &&str| {
                program
                    .non_blank_setting(start.trim_end_matches('.'))
                    .is_some_and(|class| asks_registry(&class.value))
            };
            CONVERTERS.into_iter().filter(is_used).map(|start| client(start, start)).collect()
        }
        KSQLDB => vec![client("ksql.schema.registry.", "ksql.schema.registry.")],
        // A profile, a variable or the code may have the rest of a login.
        SPRING
            if program.settings.iter().any(|s| s.key().starts_with("spring.") && s.key().ends_with(USER))
                && !may_get_elsewhere(cx, program, SOURCE) =>
        {
            vec![client("spring.", "")]
        }
        _ => Vec::new(),
    }
}

/// A connector with a converter of its own gets none of the worker's settings for it.
fn of_connector(connector: &Connector) -> impl Iterator<Item = Client<'_>> {
    let has_own = |start: &&str| {
        connector.settings.is_complete
            && connector.settings.get(start.trim_end_matches('.')).is_some_and(asks_registry)
    };
    CONVERTERS.into_iter().filter(has_own).map(|prefix| {
        let members = connector.settings.members.iter().filter(|(key, _)| key.as_str().starts_with(prefix));
        let settings = members.map(|(name, value)| Entry { key: name.as_str(), name, value }).collect();
        Client { who: "this connector".to_owned(), program: None, at: connector.worker, prefix, settings }
    })
}

fn asks_registry(converter: &Text) -> bool {
    converter.as_str().trim().starts_with("io.confluent.connect.")
}

impl Client<'_> {
    /// The setting whose key ends like this, unless it is blank.
    fn get(&self, end: &str) -> Option<&Entry<'_>> {
        self.settings.iter().find(|s| s.key.ends_with(end) && !s.value.as_str().trim().is_empty())
    }

    fn has(&self, part: &str) -> bool {
        self.settings.iter().any(|s| s.key.contains(part))
    }

    /// A key as the user has to write it, beside `other`.
    fn written(&self, other: &Entry<'_>, key: &str) -> String {
        let prefix = match other.key.strip_suffix(USER) {
            Some(prefix) if self.prefix.is_empty() => prefix,
            _ => self.prefix,
        };
        let key = format!("{prefix}{key}");
        let setting = self.program.and_then(|program| Some((program, program.settings.get(other.key)?)));
        setting.map_or_else(|| key.clone(), |(program, setting)| program.key_spelled_like(setting, &key))
    }

    /// It has a user and a password, but looks for them in the URL.
    fn unused(&self) -> Option<Finding> {
        let user = self.get(USER)?;
        if self.has(".credentials.source")
            || self.get(URL).is_some_and(|url| url.value.as_str().contains('@'))
        {
            return None;
        }

        let source = self.written(user, SOURCE);
        let message = format!("{} does not send its credentials to Schema Registry", self.who);
        let finding = Finding::at(Code::KL863, user.name.slice(), message).label("not used").help(format!(
            "By default, the client looks for credentials in the URL, so a registry that requires them \
                 answers `Unauthorized`. Set {source} to USER_INFO."
        ));
        Some(finding.key(user.name.as_str()))
    }

    fn without_user(&self) -> Option<Finding> {
        let source = self.get(SOURCE)?;
        if source.value.known_str()?.trim() != "USER_INFO" || self.has(USER) {
            return None;
        }

        let user = self.written(source, USER);
        let message =
            format!("{} cannot authenticate to Schema Registry, because {user} is not set", self.who);
        let finding = Finding::at(Code::KL863, source.value.slice(), message)
            .label("needs a user and a password")
            .help(format!("The client cannot be created. Set {user} to USER:PASSWORD."));
        Some(finding.key(source.name.as_str()))
    }

    /// It has no login at all, and the registry demands one.
    fn anonymous(&self, cx: &WholeRun<'_>) -> Option<Finding> {
        let url = self.get(URL)?;
        if self.has(".auth.") || self.has("header.") {
            return None;
        }

        let (_, address) =
            address::split_scheme(url.value.known_str().filter(|url| !url.contains('@'))?.trim())?;
        let host = address.split([':', '/', ',']).next()?;
        let registry = self
            .at
            .and_then(|at| cx.model.neighbour_of(cx.model.process_with_host_name(at.deployment, host)?));
        let demand = registry
            .filter(|registry| registry.non_blank_setting("authentication.skip.paths").is_none())
            .and_then(demands_login);
        if demand.is_none() && !host.ends_with(".confluent.cloud") {
            return None;
        }
        let message = format!("{} sends no credentials to Schema Registry, which requires them", self.who);
        let why = match self.program {
            Some(_) => "The registry answers `Unauthorized`.",
            None => {
                "The registry answers `Unauthorized`, because the settings of the worker do not apply to a \
                 connector's own converter."
            }
        };
        let (source, user) = (self.written(url, SOURCE), self.written(url, USER));
        let finding = Finding::at(Code::KL863, url.value.slice(), message)
            .label("requires authentication")
            .help(format!("{why} Set {source} to USER_INFO, and {user} to USER:PASSWORD."))
            .key(url.name.as_str());
        Some(finding.related_if(demand, "requires authentication"))
    }
}
