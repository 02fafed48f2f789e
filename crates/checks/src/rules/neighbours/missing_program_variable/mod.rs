//! KL810: a program whose start script demands a variable that is not set, or refuses one that is.

pub(crate) mod component;
pub(crate) mod kerberos;

use crate::base::prelude::*;
use crate::base::wording::container::wording;
use kraftlint_knowledge::neighbour::release::ReleaseRange;
use kraftlint_knowledge::neighbour::variables::relaxed_name;
use kraftlint_knowledge::neighbour::{self, CONDUKTOR, RequiredVariables, WithoutVariable, connect};

pub(crate) fn check(cx: &WholeRun<'_>, out: &mut Sink) {
    for neighbour in &cx.model.neighbours {
        out.extend(refused(neighbour));
        out.extend(switch_with_value(neighbour));
        out.extend(without_name(neighbour));
        out.extend(without_id(neighbour));
        out.extend(without_servers(cx, neighbour));
        out.extend(without_number(neighbour));
        out.extend(incomplete_worker(neighbour));
        out.extend(missing_option(neighbour));
        if !neighbour.is_started_by_image {
            continue;
        }

        let Some(at) = neighbour.process else { continue };
        let deployment = cx.model.deployment_of(at);
        let is_fragment = deployment.is_none_or(|deployment| {
            deployment.is_fragment
                && !deployment.platform.starts_one_by_one()
                && !deployment.platform.has_flat_network()
        });
        // Without any variables, the service is completed by another file.
        let is_whole = |s: &&Process| {
            !s.environment.is_empty()
                || neighbour.program.takes_options
                || deployment.is_some_and(|p| p.platform.starts_one_by_one())
        };
        if let Some(process) = cx.model.process(at).filter(|s| !is_fragment && is_whole(s)) {
            let found = missing(cx.model, at, neighbour, process);
            let is_exported = |name: &String| cx.model.is_in_doubt(at, DoubtAspect::Settings, name.as_str());
            out.extend(found.filter(|finding| !finding.keys.iter().any(is_exported)));
        }
    }
}

/// A property file of a Connect worker without a setting that has no default (`StandaloneConfig`, `DistributedConfig`).
fn incomplete_worker(neighbour: &Neighbour) -> Option<Finding> {
    const TOPICS: [&str; 3] = ["config.storage.topic", "offset.storage.topic", "status.storage.topic"];
    let is_worker = neighbour.process.is_none() && neighbour.program.name == connect::CONNECT.name;
    // A file without servers is only a part of the settings.
    if !is_worker || neighbour.connections().next().is_none() {
        return None;
    }

    let has = |key: &&str| neighbour.non_blank_setting(key).is_some();
    let is_distributed = TOPICS.iter().any(has);
    let own: &[&str] = match is_distributed {
        true => &["group.id", "config.storage.topic", "offset.storage.topic", "status.storage.topic"],
        false if neighbour.name.contains("standalone") || has(&"offset.storage.file.filename") => {
            &["offset.storage.file.filename"]
        }
        false => return None,
    };
    let needed = own.iter().chain(&["key.converter", "value.converter"]);
    let lacking: Vec<&str> = needed.filter(|key| !has(key)).copied().collect();
    let first = lacking.first()?;
    let message = format!("{} does not start without {}", neighbour.title(), join_names(&lacking));
    let finding = Finding::new(Code::KL810, neighbour.anchor, message)
        .severity(Severity::Warning)
        .label("the settings of the worker")
        .help(format!(
            "The worker exits: `Missing required configuration \"{first}\" which has no default value`. Add \
             it."
        ))
        .key(*first);
    Some(finding)
}

fn missing(model: &Model, at: ProcessRef, neighbour: &Neighbour, process: &Process) -> Option<Finding> {
    let lacks = |demand: &&RequiredVariables| {
        let is_needed = demand.if_set.is_none_or(|(name, part)| {
            variable(neighbour, name).is_some_and(|s| s.value.as_str().contains(part))
        });
        let may_be_in_file = !demand.alternative_key.is_empty()
            && (neighbour.has_unread_files
                || variable(neighbour, neighbour.program.dynamic_config_variable).is_some()
                || neighbour.non_blank_setting(demand.alternative_key).is_some()
                || neighbour.connections().next().is_some());
        // KL823 reports the old name.
        let has_old_name = neighbour.program.renamed_variables.iter().any(|renamed| {
            let is_it = demand.variables.contains(&renamed.to) && variable(neighbour, renamed.from).is_some();
            is_it && renamed.releases.contains(&neighbour.release) == Some(true)
        });
        is_needed
            && !may_be_in_file
            && !has_old_name
            && is_harmful(model, at, demand.if_missing)
            && demand.releases.contains(&neighbour.release) == Some(true)
            && !demand.variables.iter().any(|name| is_set(neighbour, name))
    };
    let mut demands: Vec<&RequiredVariables> =
        neighbour.program.required_variables.iter().filter(lacks).collect();
    demands.dedup_by_key(|demand| demand.variables);
    let lacking: Vec<&str> = demands.iter().filter_map(|d| d.variables.first().copied()).collect();
    let first = lacking.first()?;
    let (fails, why) = match demands.as_slice() {
        [RequiredVariables { if_missing: WithoutVariable::ConnectsTo(address), .. }] => {
            let host = address::host_of(address);
            let whose = match address::is_loopback(host) || host == "0.0.0.0" {
                true => "which points to its own container".to_owned(),
                false => format!("and no container is called {host}"),
            };
            ("does not find Kafka", format!("It then connects to {address}, {whose}."))
        }
        [RequiredVariables { if_missing: WithoutVariable::FailsWith(says), .. }] => {
            ("does not start", format!("It exits with the message `{says}`."))
        }
        [RequiredVariables { if_missing: WithoutVariable::DoesNotUseKafka(why), .. }] => {
            ("does not use Kafka", (*why).to_owned())
        }
        _ => {
            let why = "The image's start script exits with an error";
            ("does not start", format!("{why}: `{first} is required`."))
        }
    };
    let message = format!("{} {fails} without {}", neighbour.title(), join_names(&lacking));
    let mut finding = Finding::new(Code::KL810, neighbour.anchor, message);
    // Other images have the same variables with or without a prefix.
    for name in &lacking {
        let is_demanded =
            |other: &str| neighbour.program.required_variables.iter().any(|d| d.variables.contains(&other));
        let is_meant = |v: &&Variable| {
            let other = v.name.as_str();
            is_longer(name, other) || is_longer(other, name) || ends_like(name, other) && !is_demanded(other)
        };
        finding = finding.related_if(
            process.environment.iter().find(is_meant).map(|variable| &variable.name),
            format!("this image needs {name} instead"),
        );
    }
    let is_option = first.starts_with("--");
    // A Dockerfile may change the script.
    let severity = if process.build.is_some() { Severity::Warning } else { Severity::Error };
    Some(
        finding
            .severity(severity)
            .label(if lacking.len() == 1 {
                "this variable is missing"
            } else {
                "these variables are missing"
            })
            .help(format!(
                "{why} {} {} {}.",
                if is_option { "Add" } else { "Set" },
                if lacking.len() == 1 { "it" } else { "them" },
                if is_option { "to the command" } else { wording(model.platform(at)).variables }
            ))
            .key(*first),
    )
}

/// An option that another one needs, in a script that starts the program outside of containers. Its release is often unknown there.
fn missing_option(neighbour: &Neighbour) -> Option<Finding> {
    if neighbour.process.is_some() || !neighbour.program.takes_options || !neighbour.is_complete {
        return None;
    }

    let mut demands = neighbour
        .program
        .required_variables
        .iter()
        .filter(|demand| demand.releases.contains(&neighbour.release) != Some(false));
    demands.find_map(|demand| {
        let (Some((other, _)), WithoutVariable::FailsWith(says), [option]) =
            (demand.if_set, demand.if_missing, demand.variables)
        else {
            return None;
        };
        let other = variable(neighbour, other)
            .filter(|s| s.value.as_str() != "false" && !is_set(neighbour, option))?;
        let message = format!("{} does not start without {option}", neighbour.title());
        let finding = Finding::at(Code::KL810, other.name.slice(), message)
            .label(format!("needs {option}"))
            .help(format!("Current releases exit with the message `{says}`. Add the option to the command."));
        Some(finding.severity(Severity::Warning).key(*option))
    })
}

/// Does the program fail without the variable, in the place where this service runs?
fn is_harmful(model: &Model, at: ProcessRef, without: WithoutVariable) -> bool {
    let WithoutVariable::ConnectsTo(address) = without else { return true };
    let host = address::host_of(address);
    match model.resolve_from(Some(at), host) {
        _ if !model.has_own_container(at) => false,
        ResolvedHost::OwnStack => true,
        ResolvedHost::Outside(host) => host == "0.0.0.0" || model.is_undefined_host(at.deployment, &host),
        _ => false,
    }
}

/// Is `long` the variable `short` with a prefix?
fn is_longer(long: &str, short: &str) -> bool {
    long.strip_suffix(short)
        .is_some_and(|prefix| matches!(prefix, "CONNECT_" | "SCHEMA_REGISTRY_" | "KAFKA_REST_" | "KSQL_"))
}

/// Do both names end with the same two words, such as `BOOTSTRAP_SERVERS`?
fn ends_like(name: &str, other: &str) -> bool {
    let mut words = name.rsplit('_').zip(other.rsplit('_'));
    words.by_ref().take(2).filter(|(a, b)| a == b).count() == 2
}

fn variable<'n>(neighbour: &'n Neighbour, name: &str) -> Option<&'n Setting> {
    neighbour.settings.iter().find(|s| s.name.as_str() == name)
}

/// Up to 8.0, the script of Confluent's images treats an empty variable as missing.
fn is_set(neighbour: &Neighbour, name: &str) -> bool {
    let counts_empty = ReleaseRange::before(&[8, 1]).contains(&neighbour.release) != Some(true);
    variable(neighbour, name).is_some_and(|s| counts_empty || !s.value.as_str().is_empty())
}

fn refused(neighbour: &Neighbour) -> Vec<Finding> {
    let counts = |setting: &&Setting| {
        neighbour.program.takes_options || neighbour.is_started_by_image && setting.mapped_key.is_some()
    };
    let refusals = neighbour
        .program
        .refused_settings
        .iter()
        .filter(|refusal| refusal.releases.contains(&neighbour.release) == Some(true))
        .filter_map(|refusal| {
            let setting = neighbour.non_blank_setting(refusal.key).filter(counts)?;
            let value = setting.value.known_str().unwrap_or_default().trim();
            let is_refused = refusal.values.is_empty()
                || refusal.values.iter().any(|refused| {
                    refused.eq_ignore_ascii_case(value)
                        || refused.ends_with('.') && value.starts_with(refused)
                });
            let what = match refusal.values.is_empty() {
                true => setting.name.as_str().to_owned(),
                false => format!("{} {value}", setting.name),
            };
            is_refused.then(|| {
                Finding::at(
                    Code::KL810,
                    setting.place(),
                    format!("{} does not start with {what}", neighbour.title()),
                )
                .label("refused")
                .help(format!("It exits with the message `{}`. {}", refusal.error_message, refusal.remedy))
                .key(setting.name.as_str())
            })
        });
    refusals.collect()
}

fn switch_with_value(neighbour: &Neighbour) -> Option<Finding> {
    // A switch alone has the value `true` at the place of its name.
    let is_written = |s: &&Setting| {
        !s.value.span().contains(s.name.span()) && matches!(s.value.as_str(), "true" | "false")
    };
    let setting = neighbour
        .program
        .switches
        .iter()
        .filter_map(|key| neighbour.non_blank_setting(key))
        .find(is_written)?;
    let (name, value) = (setting.name.as_str(), setting.value.as_str());
    let instead = if value == "true" { name.to_owned() } else { name.replacen("--", "--no-", 1) };
    Some(
        Finding::at(
            Code::KL810,
            setting.place(),
            format!("{} does not start, because {name} takes no value", neighbour.title()),
        )
        .label("a switch takes no value")
        .help(format!("It exits with the message `unexpected {value}`. Write only {instead}."))
        .key(name),
    )
}

/// Conduktor needs an id and a name for each cluster (docs.conduktor.io, environment variables).
fn without_id(neighbour: &Neighbour) -> Option<Finding> {
    if neighbour.program.name != CONDUKTOR || !neighbour.is_complete {
        return None;
    }
    neighbour.connections().find_map(|link| {
        let key = |name: &str| format!("{}{name}", link.key_prefix);
        let lacking: Vec<String> = ["id", "name"]
            .into_iter()
            .filter(|name| neighbour.non_blank_setting(&key(name)).is_none())
            .map(|name| neighbour.program.variable_for_key(&key(name)))
            .collect();
        let message = format!("{} needs {} as well as the address", neighbour.title(), join_names(&lacking));
        (!lacking.is_empty()).then(|| {
            Finding::at(Code::KL810, link.servers.name.slice(), message)
                .severity(Severity::Warning)
                .label("a part of this cluster is missing")
                .help(format!(
                    "Without it, Conduktor does not set up the cluster. Set {}.",
                    join_names(&lacking)
                ))
                .key(link.servers.name.as_str())
        })
    })
}

/// A program whose clusters have numbers, but not all from 0 on. Spring Boot reads a list up to the first gap (`IndexedElementsBinder`).
fn without_number(neighbour: &Neighbour) -> Option<Finding> {
    if neighbour.has_unread_files {
        return None;
    }

    let (start, _) = neighbour.program.cluster_name_key.split_once('*')?;
    let of_list = |s: &&Setting| s.key().starts_with(start) && s.origin != SettingOrigin::File;
    let number = |s: &Setting| s.key().get(start.len()..)?.split('.').next()?.parse::<u32>().ok();
    let numbers: HashSet<u32> = neighbour.settings.iter().filter(of_list).filter_map(number).collect();
    let gap = (0..).find(|next| !numbers.contains(next))?;
    let is_lost = |s: &&Setting| gap == 0 || number(s).is_none_or(|number| number > gap);
    let first = neighbour.settings.iter().filter(of_list).find(is_lost)?;

    let (message, label) = match number(first) {
        Some(number) if gap == 0 => (
            format!("{} does not start: its first cluster has the number {number}", neighbour.title()),
            "must be 0".to_owned(),
        ),
        Some(_) => (
            format!("{} does not start: the numbers of its clusters skip {gap}", neighbour.title()),
            format!("must be {gap}"),
        ),
        None if gap == 0 => {
            (format!("{} has a cluster without a number", neighbour.title()), "no number".to_owned())
        }
        None => (
            format!("{} of {} has no cluster number", first.name, neighbour.title()),
            "belongs to no cluster".to_owned(),
        ),
    };
    let example = neighbour.program.variable_for_key(&format!("{start}0.name"));
    let zero = if first.key().get(start.len()..).is_some_and(|rest| rest.starts_with("o.")) {
        " Write a zero for the letter O."
    } else {
        ""
    };
    let finding = Finding::at(Code::KL810, first.name.slice(), message)
        .label(label)
        .severity(Severity::Warning)
        .help(format!("Clusters must be numbered consecutively, starting at 0: {example}.{zero}"))
        .key(first.name.as_str());
    Some(finding)
}

/// A cluster that has a name, but no address.
fn without_servers(cx: &WholeRun<'_>, neighbour: &Neighbour) -> Option<Finding> {
    if !neighbour.is_complete {
        return None;
    }

    let program = neighbour.program;
    let (_, key) = program.connections.first()?.servers_key.rsplit_once("*.")?;
    let (name, base) =
        neighbour.settings.iter().filter(|s| s.origin != SettingOrigin::File).find_map(|name| {
            // `without_number` reports the others.
            let base = neighbour::matched_prefix(program.cluster_name_key, name.key())
                .filter(|base| base.contains(|c: char| c.is_ascii_digit()))?;
            let is_address =
                |s: &Setting| s.key().strip_prefix(base).is_some_and(|rest| relaxed_name(rest) == key);
            (!neighbour.settings.iter().any(is_address)).then_some((name, base))
        })?;
    let variable = program.variable_for_key(&format!("{base}{key}"));
    // Its value may come from the shell, and Spring takes many spellings.
    let process = cx.model.process(neighbour.process?)?;
    if process.environment.iter().any(|v| relaxed_name(v.name.as_str()) == relaxed_name(&variable)) {
        return None;
    }

    let message = format!("{} has no address for its cluster {}", neighbour.title(), name.value);
    let finding = Finding::at(Code::KL810, name.name.slice(), message)
        .label(format!("{variable} is not set"))
        .severity(Severity::Warning)
        .help(format!("It cannot show this cluster. Set {variable} to the address of a broker."))
        .key(&variable);
    Some(finding)
}

/// One of several clusters without a name of its own.
fn without_name(neighbour: &Neighbour) -> Option<Finding> {
    if !neighbour.is_complete {
        return None;
    }

    let pattern = neighbour.program.cluster_name_key;
    let (_, key) = pattern.rsplit_once('.')?;
    let mut named: Vec<&Setting> = Vec::new();
    let links: Vec<_> = neighbour.connections().collect();
    if links.len() < 2 {
        return None;
    }
    for link in links {
        let Some(name) = neighbour.non_blank_setting(&format!("{}{key}", link.key_prefix)) else {
            let message = format!("{} does not start: one of its clusters has no name", neighbour.title());
            let finding = Finding::at(Code::KL810, link.servers.place(), message)
                .label("the cluster without a name")
                .help(format!(
                    "With several clusters, each needs a name. Set {}.",
                    neighbour.program.variable_for_key(&format!("{}{key}", link.key_prefix))
                ))
                .key(link.servers.name.as_str());
            return Some(finding);
        };
        let is_same =
            |other: &&&Setting| other.value.known_str().is_some_and(|o| name.value.known_str() == Some(o));
        if let Some(other) = named.iter().find(is_same) {
            let message =
                format!("{} does not start: two of its clusters have the same name", neighbour.title());
            let finding = Finding::at(Code::KL810, name.place(), message)
                .label("the same name again")
                .related_value(other.place(), "the first cluster of this name")
                .help("Give each cluster a different name.")
                .key(name.name.as_str());
            return Some(finding);
        }
        debug_assert!(neighbour::matched_prefix(pattern, name.key()).is_some());
        named.push(name);
    }
    None
}
