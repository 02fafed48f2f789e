//! Turns layers into a [`ComposeService`]: each field has its own rules for merging (compose-go `override/merge.go`,
//! `override/uncity.go`) and form (`transform/`, `types/`).

use super::field::Field;
use super::layers::{self, refuse_null};
use super::lists::{is_skipped, is_unknown, refuse_non_string, unique_key};
use super::merged_files::{MergedFiles, RawService};
use super::mount_syntax::ParsedMount;
use super::project::{ComposeService, HealthLimits, NetworkAttachment};
use super::project_loader::{MergeStage, ProjectLoader};
use super::references::{contexts, depends_on, models, needs, secrets};
use super::values::InterpolatedFile;
use super::{build, clashes, environment, forms, mounts, network, ports, scalar, service_env_files, words};
use crate::container::{CommandWords, ContainerSwitches};
use crate::gap::{GapCause, InputGap};
use crate::hash::{HashMap, HashSet};
use crate::source::Span;
use crate::text::Text;
use crate::yaml::{NodeId, ScalarType};

/// A service, and what it needs from the project.
pub(super) struct ServiceWithReferences {
    pub(super) service: ComposeService,
    /// Services whose images are used in its build.
    pub(super) contexts: Vec<Text>,
    /// Named volumes.
    pub(super) volumes: Vec<Text>,
    /// Configs.
    pub(super) configs: Vec<Text>,
    /// Secrets.
    pub(super) secrets: Vec<Text>,
    /// The networks that it names.
    pub(super) networks: Vec<Text>,
    /// Models.
    pub(super) models: Vec<Text>,
    /// It has a `provider`, and so needs no image.
    pub(super) provider: bool,
    /// Its base is not available, so it is unclear what the service lacks.
    pub(super) is_cut: bool,
    /// Its profiles do not disable it.
    pub(super) is_on: bool,
    /// Settings that cannot be used together in an enabled service.
    pub(super) clashes: Vec<(Span, String)>,
}

/// Checks a service for problems only, without its env files.
pub(super) fn look(
    state: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    name: &str,
    raw: &RawService,
    stage: MergeStage,
) {
    state.stage = stage;
    drop(read(state, model, name, raw));
    state.stage = MergeStage::Complete;
}

/// Reads a service of `model`.
pub(super) fn read(
    state: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
    name: &str,
    raw: &RawService,
) -> Option<ServiceWithReferences> {
    let key = state.values(raw.key.file, raw.key.scope);
    let name_text = key.tree().text(raw.key.node)?;
    if raw.is_null && !key.file.has_template {
        state.problems.refuse(name_text.span(), Some(name), format!("the service `{name}` is not a mapping"));
    }
    let before = state.problems.list.len();
    let profiles = strings(state, name, raw, Field::Profiles);
    // A disabled service does not need its env files (`types/project.go`, `WithServicesEnvironmentResolved`).
    let is_on = state.is_on(&profiles);
    let (environment, mut environment_incomplete, env_files) =
        environment::read(state, name, raw, is_on && !state.is_draft());
    if let Some(span) = raw.unread_base {
        environment_incomplete.get_or_insert(InputGap::new(
            span,
            GapCause::Elsewhere,
            "the service that it extends was not read",
        ));
    }
    if is_on && !state.is_draft() {
        service_env_files::look_at_labels(state, raw);
        service_env_files::look_at_hooks(state, raw);
    }
    let (ports, ports_incomplete, ports_key) = ports::read(state, name, raw);
    let (mut mounts, mut volumes, mut configs) = (Vec::new(), Vec::new(), Vec::new());
    for ParsedMount { mount, volume, config, .. } in mounts::read(state, model, name, raw) {
        mounts.push(mount);
        volumes.extend(volume);
        configs.extend(config);
    }
    let network_mode = string(state, name, raw, Field::NetworkMode);
    let (mut networks, named) = network::networks(state, name, raw);
    let provider = raw.has(Field::Provider);
    if networks.is_empty() && network_mode.is_none() && !provider {
        networks = vec![NetworkAttachment { name: "default".to_owned(), aliases: Vec::new(), address: None }];
    }
    let pair = |text: Text| match text.slice().split_once(b':') {
        Some((service, alias)) => (service.to_text(), Some(alias.to_text())),
        None => (text, None),
    };
    // Most services have one of each, and projects are kept for the whole run.
    let mut ports = ports;
    ports.shrink_to_fit();
    mounts.shrink_to_fit();
    networks.shrink_to_fit();
    let service = ComposeService {
        file: raw.key.file,
        image: string(state, name, raw, Field::Image),
        build: build::read(state, raw).map(Box::new),
        environment,
        environment_incomplete,
        ports,
        ports_incomplete: ports_incomplete || raw.unread_base.is_some(),
        ports_key,
        network_mode,
        networks,
        hostname: string(state, name, raw, Field::Hostname),
        container_name: string(state, name, raw, Field::ContainerName),
        extra_hosts: network::extra_hosts(state, name, raw),
        links: strings(state, name, raw, Field::Links).into_iter().map(pair).collect(),
        mounts,
        command: words(state, name, raw, Field::Command),
        entrypoint: words(state, name, raw, Field::Entrypoint),
        profiles,
        replicas: replicas(state, raw),
        depends_on: depends_on(state, name, raw),
        health_test: health_test(state, raw),
        health_limits: health_limits(state, raw),
        health_is_off: health_is_off(state, raw),
        restart: plain(state, raw, "restart")
            .or_else(|| deployed(state, raw, &["restart_policy", "condition"])),
        user: plain(state, raw, "user"),
        read_only: plain(state, raw, "read_only"),
        memory: deployed(state, raw, &["resources", "limits", "memory"])
            .or_else(|| plain(state, raw, "mem_limit")),
        is_prepared: raw.named("pre_start").next().is_some(),
        switches: switches(state, raw),
        other_options: env_files,
        swarm: swarm(state, raw),
        needs: needs(state, raw),
        template: false,
        name: name_text,
    };
    // The schema would report the same place again in other words.
    let told = |p: &super::problem::ComposeProblem| p.refusal(state.store.sources)?.1;
    let told: Vec<Span> = state.problems.list.iter().skip(before).filter_map(told).collect();
    forms::check(state, name, raw, &told);
    for layer in
        raw.of(Field::ContainerName).filter(|l| !l.is_base || raw.of(Field::ContainerName).count() == 1)
    {
        let values = state.values(layer.at.file, layer.at.scope);
        if let Some(text) = values.string(layer.at.node)
            && let Some(known) = text.known()
            && !is_container_name(known)
        {
            state.problems.refuse(
                text.span(),
                Some(name),
                format!("`{known}` is not a valid container name"),
            );
        }
    }
    let secrets = secrets(state, raw);
    let (models, mut clashes) = (models(state, raw), clashes::find(state, raw));
    clashes.extend(mounts::mounted_twice(&service.mounts));
    if state.jobs.contains(name) {
        clashes.push((service.name.span(), format!("`{name}` is also the name of a job")));
    }
    let contexts = contexts(state, raw);
    Some(ServiceWithReferences {
        service,
        contexts,
        volumes,
        configs,
        secrets,
        networks: named,
        models,
        provider,
        is_cut: raw.is_cut,
        is_on,
        clashes,
    })
}

/// The schema's pattern `[a-zA-Z0-9][a-zA-Z0-9_.-]+`, which may match anywhere in the name.
fn is_container_name(name: &str) -> bool {
    let rest = |b: &u8| b.is_ascii_alphanumeric() || matches!(b, b'_' | b'.' | b'-');
    name.as_bytes().windows(2).any(|w| matches!(w, [a, b] if a.is_ascii_alphanumeric() && rest(b)))
}

/// The last string among the layers of a field; null keeps the earlier value.
fn string(state: &mut ProjectLoader<'_, '_>, name: &str, raw: &RawService, field: Field) -> Option<Text> {
    let mut found = None;
    for layer in raw.of(field).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        // Anything except a list or a mapping is overridden by the value of the extending service.
        if layers::has_own(raw, layer) && values.text(layer.at.node).is_some() {
            continue;
        }
        match values.string(layer.at.node) {
            Some(text) => found = Some(text),
            None if values.is_null(layer.at.node) => {
                if found.is_none() {
                    refuse_null(&values, raw, layer, name, &mut state.problems);
                }
            }
            None if is_unknown(&values, layer.at.node) => {
                found = Some(Text::hole(values.span(layer.at.node)))
            }
            // The schema accepts a date as a string, but the decoder does not; a later value can still override
            // it.
            None if values.plain(layer.at.node) == Some(ScalarType::Timestamp)
                && raw.of(field).last().is_some_and(|l| !std::ptr::eq(l, layer) && !l.is_null) => {}
            None => {
                if !values.file.has_template {
                    let message = format!("`{}` is not a string", field.name());
                    state.problems.refuse(values.span(layer.at.node), Some(name), message);
                }
                found = Some(Text::hole(values.span(layer.at.node)));
            }
        }
    }
    found
}

/// The items of a list of strings, merged from all layers without duplicates.
fn strings(state: &mut ProjectLoader<'_, '_>, name: &str, raw: &RawService, field: Field) -> Vec<Text> {
    let (mut found, mut index): (Vec<Text>, HashMap<String, usize>) = (Vec::new(), HashMap::default());
    let mut layers = 0;
    for layer in raw.of(field).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        if is_skipped(state, &values, raw, layer, name, layers) {
            continue;
        }
        layers += 1;
        // Identical strings that are already there are skipped (`override/merge.go`,
        // `appendWithoutDuplicates`).
        let known: HashSet<String> = found.iter().map(|t| t.as_str().to_owned()).collect();
        for item in values.tree().items(layer.at.node) {
            match values.string(*item) {
                Some(text) if known.contains(text.as_str()) => {}
                Some(text) => {
                    let at = *index.entry(unique_key(text.as_str()).to_owned()).or_insert(found.len());
                    match found.get_mut(at) {
                        Some(known) => *known = text,
                        None => found.push(text),
                    }
                }
                None => refuse_non_string(state, &values, *item, name, field),
            }
        }
    }
    found
}

/// `command` or `entrypoint`: the last layer counts, and null removes it. Every layer must be valid.
fn words(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
    field: Field,
) -> Option<CommandWords> {
    let mut found = None;
    let mut layers = raw.of(field).filter(|l| l.drops.is_none()).peekable();
    while let Some(layer) = layers.next() {
        let values = state.values(layer.at.file, layer.at.scope);
        // The value of a base is ignored if the service sets its own.
        if layers::has_next(raw, layer) {
            continue;
        }
        let is_last = layers.peek().is_none() && !state.is_draft();
        found = words_at(state, &values, layer.at.node, name, field, is_last);
    }
    found
}

fn words_at(
    state: &mut ProjectLoader<'_, '_>,
    values: &InterpolatedFile,
    node: NodeId,
    name: &str,
    field: Field,
    is_last: bool,
) -> Option<CommandWords> {
    let span = values.span(node);
    if values.is_null(node) {
        return None;
    }
    if !state.spend(values, node) {
        return Some(CommandWords { words: vec![Text::hole(span)], span });
    }
    if values.tree().is_sequence(node) {
        let mut words = Vec::new();
        for item in values.tree().items(node) {
            match values.string(*item) {
                Some(text) => words.push(text),
                None => {
                    refuse_non_string(state, values, *item, name, field);
                    words.push(values.text(*item).unwrap_or_else(|| Text::hole(values.span(*item))));
                }
            }
        }
        return Some(CommandWords { words, span });
    }
    // A date is not split into words, and the value is lost (`types/command.go`).
    if values.plain(node) == Some(ScalarType::Timestamp) {
        return None;
    }
    let unknown = || Some(CommandWords { words: vec![Text::hole(span)], span });
    let Some(text) = values.string(node) else {
        if !values.file.has_template {
            let message = format!("`{}` is neither a string nor a list", field.name());
            state.problems.refuse(span, Some(name), message);
        }
        return unknown();
    };
    match words::split(text.slice()) {
        Ok(words) => Some(CommandWords { words, span }),
        Err(problem) => {
            // A command that is overridden is never split.
            if !values.file.has_template && is_last {
                let (span, message) = match problem {
                    words::CommandStringError::Open(span) => {
                        (span, "a quote, bracket or backslash is left open")
                    }
                    words::CommandStringError::Parenthesis(span) => (span, "a bracket is outside quotes"),
                };
                state.problems.refuse(span, Some(name), message.to_owned());
            }
            unknown()
        }
    }
}

/// `scale`, otherwise `deploy.replicas`.
fn replicas(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Text> {
    for field in [Field::Scale, Field::Deploy] {
        let mut found = None;
        for layer in raw.of(field).filter(|l| l.drops.is_none()) {
            let values = state.values(layer.at.file, layer.at.scope);
            let node = match field {
                Field::Deploy => values.tree().get(layer.at.node, "replicas").map(|e| e.value),
                _ => Some(layer.at.node),
            };
            let Some(node) = node else { continue };
            if values.plain(node) != Some(ScalarType::Null) {
                found = values.text(node).or(found);
            }
        }
        if found.is_some() {
            return found;
        }
    }
    None
}

fn health_limits(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Box<HealthLimits>> {
    let mut get = |key| within(state, raw, Field::Healthcheck, &[key]);
    raw.has(Field::Healthcheck).then(|| {
        Box::new(HealthLimits {
            timeout: get("timeout"),
            interval: get("interval"),
            retries: get("retries"),
            start_period: get("start_period"),
        })
    })
}

/// `disable: true` or `test: NONE`
fn health_is_off(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> bool {
    raw.of(Field::Healthcheck).filter(|l| l.drops.is_none()).any(|layer| {
        let values = state.values(layer.at.file, layer.at.scope);
        let tree = values.tree();
        let text = |key: &str| tree.get(layer.at.node, key).and_then(|e| values.text(e.value));
        let test = tree.get(layer.at.node, "test").and_then(|e| values.text(*tree.listed(&e.value).first()?));
        text("disable").is_some_and(|d| scalar::boolean(d.as_str()) != Some(false))
            || test.is_some_and(|t| t.as_str() == "NONE")
    })
}

fn switches(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> ContainerSwitches {
    let has = |field: &str| raw.named(field).any(|layer| !layer.is_null);
    let mut found = ContainerSwitches { has_more_groups: has("group_add"), ..ContainerSwitches::default() };
    let gives =
        |entry: Text| entry.known().is_none_or(|entry| entry.contains("uid=") || entry.contains("mode="));
    for layer in raw.of(Field::Secrets).chain(raw.of(Field::Tmpfs)) {
        let values = state.values(layer.at.file, layer.at.scope);
        for item in values.tree().items(layer.at.node).iter().chain([&layer.at.node]) {
            found.places_secrets |= values.tree().get(*item, "target").is_some();
            found.gives_tmpfs |= layer.field == Field::Tmpfs && values.string(*item).is_some_and(gives);
        }
    }
    found
}

/// The last value of a field that is one of [`Field::Other`].
fn plain(state: &mut ProjectLoader<'_, '_>, raw: &RawService, field: &str) -> Option<Text> {
    let layer = raw.named(field).rfind(|l| !l.is_null)?;
    state.values(layer.at.file, layer.at.scope).text(layer.at.node)
}

/// The last value in `deploy` at the path `keys`.
fn deployed(state: &mut ProjectLoader<'_, '_>, raw: &RawService, keys: &[&str]) -> Option<Text> {
    within(state, raw, Field::Deploy, keys)
}

/// The last value in `field` at the path `keys`.
fn within(state: &mut ProjectLoader<'_, '_>, raw: &RawService, field: Field, keys: &[&str]) -> Option<Text> {
    let mut found = None;
    for layer in raw.of(field).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        let step = |at: NodeId, key: &&str| values.tree().get(at, key).map(|e| e.value);
        let node = keys.iter().try_fold(layer.at.node, step);
        found = node.and_then(|node| values.text(node)).or(found);
    }
    found
}

/// A key of `deploy` that `docker compose` ignores and `docker stack deploy` uses.
fn swarm(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<Span> {
    const KEYS: [&str; 4] = ["endpoint_mode", "placement", "update_config", "rollback_config"];
    raw.of(Field::Deploy).filter(|l| l.drops.is_none()).find_map(|layer| {
        let values = state.values(layer.at.file, layer.at.scope);
        let entry = KEYS.iter().find_map(|key| values.tree().get(layer.at.node, key))?;
        Some(values.span(entry.key))
    })
}

/// Whether the name of a service leads to a load balancer if it runs in Swarm. With `dnsrr`, it leads to the containers.
pub(super) fn has_load_balancer(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> bool {
    deployed(state, raw, &["endpoint_mode"]).is_none_or(|mode| mode.known() == Some("vip"))
}

/// The last `healthcheck.test`.
fn health_test(state: &mut ProjectLoader<'_, '_>, raw: &RawService) -> Option<CommandWords> {
    let mut found = None;
    for layer in raw.of(Field::Healthcheck).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        let tree = values.tree();
        let text = |key: &str| tree.get(layer.at.node, key).and_then(|e| values.text(e.value));
        if text("disable").is_some_and(|d| scalar::boolean(d.as_str()) != Some(false)) {
            return None;
        }
        let Some(test) = tree.get(layer.at.node, "test") else { continue };
        if !state.spend(&values, test.value) {
            return None;
        }
        let items = tree.listed(&test.value);
        let mut words = Vec::with_capacity(items.len());
        words.extend(items.iter().filter_map(|item| values.text(*item)));
        found = Some(CommandWords { words, span: values.span(test.value) });
    }
    found.filter(|test: &CommandWords| test.words.first().is_none_or(|w| w.as_str() != "NONE"))
}
