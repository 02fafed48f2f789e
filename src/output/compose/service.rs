//! Converts a Compose service to the normalised form that `docker compose config` prints, with secrets masked.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::output::SourceViews;
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::path_base::PathBase;
use kraftlint_reading::compose::{ComposeService, NetworkAttachment};
use kraftlint_reading::container::{Mount, MountKind, MountSource, PortMapping, PortRange, Variable};
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Span, path};
use kraftlint_reading::text::Text;
use serde_json::{Map, Value, json};

/// A field of a service, such as `image` or `ports`.
pub(super) struct Field {
    pub(super) key: &'static str,
    pub(super) value: Value,
    /// The location of the value, or of each entry of a list or mapping. Empty if the locations are unknown.
    pub(super) origins: Vec<Span>,
}

impl Field {
    /// Creates a list field, or returns `None` if there are no items.
    fn list(key: &'static str, items: impl Iterator<Item = (Value, Span)>) -> Option<Field> {
        let (values, origins): (Vec<Value>, Vec<Span>) = items.unzip();
        (!values.is_empty()).then(|| Field { key, value: values.into(), origins })
    }

    /// Creates a mapping field, or returns `None` if there are no entries.
    fn mapping(key: &'static str, entries: Map<String, Value>, origins: Vec<Span>) -> Option<Field> {
        (!entries.is_empty()).then(|| Field { key, value: entries.into(), origins })
    }
}

/// Returns the fields that `service` sets, in the order of the output.
pub(super) fn fields(service: &ComposeService, path_base: &PathBase, views: &SourceViews<'_>) -> Vec<Field> {
    let mut fields = Vec::new();
    for (key, text) in [
        ("image", &service.image),
        ("container_name", &service.container_name),
        ("hostname", &service.hostname),
        ("network_mode", &service.network_mode),
    ] {
        if let Some(text) = text.as_ref().filter(|text| !text.as_str().is_empty()) {
            fields.push(Field { key, value: masked(text), origins: vec![text.span()] });
        }
    }
    for (key, command) in [("entrypoint", &service.entrypoint), ("command", &service.command)] {
        if let Some(command) = command {
            fields.push(command_field(key, &command.words, views));
        }
    }
    fields.extend(environment_field(service, views));
    fields.extend(ports_field(service));

    let volumes = service.mounts.iter().filter(|mount| matches!(mount.kind, MountKind::Volume(_)));
    fields.extend(Field::list(
        "volumes",
        volumes.map(|mount| (volume_entry(mount, path_base), mount.target.span())),
    ));
    fields.extend(networks_field(service));
    fields.extend(depends_on_field(service));

    let hosts = service
        .extra_hosts
        .iter()
        .map(|(name, address)| (format!("{name}={address}").into(), address.span()));
    fields.extend(Field::list("extra_hosts", hosts));
    fields.extend(Field::list(
        "profiles",
        service.profiles.iter().map(|profile| (masked(profile), profile.span())),
    ));
    fields
}

/// Returns the field for `command` or `entrypoint`. An empty list is kept, because it overrides the image's value.
fn command_field(key: &'static str, words: &[Text], views: &SourceViews<'_>) -> Field {
    let mut arguments = Vec::new();
    let mut previous = "";
    for word in words {
        arguments.push(masked_argument(word, previous, views));
        previous = word.as_str();
    }
    Field { key, value: arguments.into(), origins: words.iter().map(Text::span).collect() }
}

/// Returns the environment variables sorted by name, or `None` if there are none.
fn environment_field(service: &ComposeService, views: &SourceViews<'_>) -> Option<Field> {
    // A line of a private key in an env file is parsed as the name of a variable, so names can be secret too.
    let masked_name =
        |variable: &Variable| views.secrets.mask_key(variable.name.as_str(), &variable.name).into_owned();
    let mut variables: Vec<_> = service.environment.iter().collect();
    variables.order_by_key(|variable| masked_name(variable));
    variables.dedup_by_key(|variable| masked_name(variable));

    let mut entries = Map::new();
    let mut origins = Vec::new();
    for variable in variables {
        let value = variable.value.as_ref().map(|text| masked_variable(variable.name.as_str(), text, views));
        entries.insert(masked_name(variable), value.into());
        origins.push(variable.value.as_ref().unwrap_or(&variable.name).span());
    }
    Field::mapping("environment", entries, origins)
}

/// Returns the `value` of the variable `name`. It is masked as a whole unless it is a Kafka setting or an address,
/// because nothing is known about the variables of other programs.
fn masked_variable(name: &str, value: &Text, views: &SourceViews<'_>) -> String {
    let masked = views.secrets.mask_value(name, value.as_str(), &value.slice().spans());
    let is_shown = masked.is_empty() || mask::is_setting_or_address(name, &masked);
    if is_shown { masked.into_owned() } else { mask::HIDDEN.to_owned() }
}

/// Returns the ports in the long syntax, or `None` if the service declares none.
fn ports_field(service: &ComposeService) -> Option<Field> {
    if service.ports.is_empty() {
        return None;
    }
    let mut entries = Vec::new();
    let mut origins = Vec::new();
    for port in &service.ports {
        for entry in port_entries(port) {
            entries.push(entry);
            origins.push(port.text.span());
        }
    }
    Some(Field { key: "ports", value: entries.into(), origins })
}

/// Returns the networks sorted by name, or `None` if there are none or `network_mode` replaces them.
fn networks_field(service: &ComposeService) -> Option<Field> {
    if service.network_mode.as_ref().is_some_and(|mode| !mode.as_str().is_empty()) {
        return None;
    }
    let mut networks: Vec<_> = service.networks.iter().collect();
    networks.order_by(|a, b| a.name.cmp(&b.name));
    let entries = networks.iter().map(|network| (network.name.clone(), network_entry(network))).collect();
    Field::mapping("networks", entries, Vec::new())
}

/// Returns the services that `service` waits for, or `None` if there are none.
///
/// Besides `depends_on`, Compose adds the services that are referenced in other ways, such as by `links` or
/// `network_mode: service:NAME` (compose-go, `loader/normalize.go`).
fn depends_on_field(service: &ComposeService) -> Option<Field> {
    let mut dependencies = BTreeMap::new();
    for dependency in &service.depends_on {
        let condition = dependency.condition.as_ref().map_or("service_started", Text::as_str);
        let value = json!({ "condition": condition, "required": dependency.required });
        dependencies.insert(dependency.service.as_str().to_owned(), (value, dependency.service.span()));
    }
    let linked = service.links.iter().map(|(name, _)| (name.as_str(), name.span()));
    let network_owner = service
        .network_mode
        .as_ref()
        .and_then(|mode| Some((mode.as_str().strip_prefix("service:")?, mode.span())));
    let shared = service.shared_services.iter().map(|name| (name.as_str(), name.span()));
    for (name, span) in linked.chain(network_owner).chain(shared) {
        let value = json!({ "condition": "service_started", "required": true, "restart": true });
        dependencies.entry(name.to_owned()).or_insert((value, span));
    }

    let origins = dependencies.values().map(|(_, span)| *span).collect();
    let entries = dependencies.into_iter().map(|(name, (value, _))| (name, value)).collect();
    Field::mapping("depends_on", entries, origins)
}

/// Returns one `word` of a command with its secrets masked. The `previous` word may be an option that makes it a
/// secret, as in `--password hush` or `-u ann:hush`.
fn masked_argument(word: &Text, previous: &str, views: &SourceViews<'_>) -> String {
    let is_option_value =
        previous.starts_with('-') && !previous.contains(['=', ' ']) && !word.as_str().starts_with("--");
    let option = if is_option_value { previous } else { "" };
    let value = views.secrets.mask_value(option, word.as_str(), &word.slice().spans());
    // Masking keeps the number of characters, so the option and the space can be skipped afterwards.
    mask::mask_lines(&format!("{option} {value}")).chars().skip(option.chars().count() + 1).collect()
}

fn masked(text: &Text) -> Value {
    mask::mask_lines(text.as_str()).into()
}

/// Returns `port` in the long syntax. A range such as `9092-9093:9092-9093` becomes one entry for each target port.
fn port_entries(port: &PortMapping) -> Vec<Value> {
    let entry = |target: i64, published: Option<String>| {
        let mode =
            port.long_form.as_ref().and_then(|long| long.mode.as_ref()).map_or("ingress", Text::as_str);
        let mut map = Map::new();
        map.insert("mode".into(), mode.into());
        if let Some(ip) = &port.host_ip {
            map.insert("host_ip".into(), ip.as_str().into());
        }
        map.insert("target".into(), target.into());
        if let Some(published) = published.filter(|published| !published.is_empty()) {
            map.insert("published".into(), published.into());
        }
        map.insert("protocol".into(), port.protocol.as_str().into());
        Value::Object(map)
    };
    let format_range = |range: PortRange| {
        if range.start == range.end {
            range.start.to_string()
        } else {
            format!("{}-{}", range.start, range.end)
        }
    };
    if let Some(long) = &port.long_form {
        return vec![entry(
            long.target,
            long.published.as_ref().map(|published| published.as_str().to_owned()),
        )];
    }
    let targets = port.target.start..=port.target.end;
    if targets.len() == 1 {
        return vec![entry(port.target.start.into(), port.published.map(format_range))];
    }
    let first = port.target.start;
    let published_for = |target: u16| {
        port.published.map(|published| (u32::from(published.start) + u32::from(target - first)).to_string())
    };
    targets.map(|target| entry(target.into(), published_for(target))).collect()
}

/// Returns `mount` in the long syntax of `volumes`, with an absolute source path for a bind mount.
fn volume_entry(mount: &Mount, path_base: &PathBase) -> Value {
    let kind = match mount.kind {
        MountKind::Volume(Some(kind)) => kind,
        _ => "volume",
    };
    let mut map = Map::new();
    map.insert("type".into(), kind.into());
    let source: Option<Cow<'_, str>> = match &mount.source {
        // compose-go leaves an absolute path unchanged (`paths/resolve.go`, `absPath`).
        MountSource::Bind(text, Some(_)) if text.as_str().starts_with('/') => Some(text.as_str().into()),
        MountSource::Bind(_, Some(path)) => Some(path::join(&path_base.working_directory, path).into()),
        MountSource::Bind(text, None) | MountSource::Volume(text) | MountSource::Named(text) => {
            Some(text.as_str().into())
        }
        MountSource::Anonymous | MountSource::Content(_) | MountSource::Variable(_) | MountSource::Other => {
            None
        }
    };
    if let Some(source) = source {
        map.insert("source".into(), mask::mask_lines(&source).into());
    }
    // Compose applies Go's `path.Clean` to the target, in the long syntax too.
    let target = path::normalise(mount.target.as_str());
    map.insert("target".into(), if target.is_empty() { ".".into() } else { target.into() });
    if mount.read_only {
        map.insert("read_only".into(), true.into());
    }
    Value::Object(map)
}

/// Returns the aliases and the address of a service on one network, or null if it has neither.
fn network_entry(attachment: &NetworkAttachment) -> Value {
    let mut map = Map::new();
    if !attachment.aliases.is_empty() {
        let aliases: Vec<&str> = attachment.aliases.iter().map(Text::as_str).collect();
        map.insert("aliases".into(), aliases.into());
    }
    if let Some(address) = &attachment.address {
        map.insert("ipv4_address".into(), address.as_str().into());
    }
    if map.is_empty() { Value::Null } else { Value::Object(map) }
}
