//! One project as Compose sees it: `kraftlint show --compose`. As YAML with the origin of each value as a
//! comment, or as JSON.
//!
//! Secrets are masked, as everywhere, so the output cannot be used to start the project.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io;

use super::text::{OutputAudience, tamed};
use super::{Views, plain};
use kraftlint_checks::diagnostic::mask;
use kraftlint_checks::path_base::PathBase;
use kraftlint_reading::compose::{ComposeProblem, ComposeService, ResolvedProject};
use kraftlint_reading::container::{MountKind, MountSource, PortMapping, PortRange};
use kraftlint_reading::gap::InputGap;
use kraftlint_reading::sort::StableSort as _;
use kraftlint_reading::source::{Sources, Span, path};
use kraftlint_reading::text::Text;
use serde_json::{Map, Value, json};

/// Writes `{"refused": …, "services": {…}}`, and `not_seen` if something could not be read.
///
/// # Errors
/// If writing to `out` fails.
pub fn json(
    resolved: &ResolvedProject,
    sources: &Sources,
    path_base: &PathBase,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let views = Views::new(sources);
    let refused = resolved.refused.as_ref().map(|(message, span)| {
        json!({
            "message": views.said_of(message, *span),
            "file": span.map(|s| views.name(s)),
            "line": span.map(|s| views.position(s).0),
        })
    });
    let services: Map<String, Value> = resolved
        .project
        .services
        .iter()
        .map(|s| {
            (
                s.name.as_str().to_owned(),
                Value::Object(service(s, path_base, &views).into_iter().map(|f| (f.key, f.value)).collect()),
            )
        })
        .collect();
    let mut all = Map::new();
    all.insert("refused".to_owned(), refused.into());
    all.insert("services".to_owned(), services.into());
    let not_seen: Vec<Value> = not_seen(resolved)
        .map(|o| json!({ "message": views.said_of(&o.reason, Some(o.span)), "file": views.name(o.span), "line": views.position(o.span).0 }))
        .collect();
    if !not_seen.is_empty() {
        all.insert("not_seen".to_owned(), not_seen.into());
    }
    super::text::json(&all, false, out)
}

/// What the project refers to but kraftlint could not read.
fn not_seen(resolved: &ResolvedProject) -> impl Iterator<Item = &InputGap> {
    resolved.project.problems.iter().filter_map(|p| match p {
        ComposeProblem::UnreadInput(gap) => Some(gap),
        _ => None,
    })
}

/// Writes YAML with the place of each value as a comment.
///
/// # Errors
/// If writing to `out` fails.
pub(crate) fn text(
    resolved: &ResolvedProject,
    sources: &Sources,
    path_base: &PathBase,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    tamed(OutputAudience::People, out, |out| yaml(resolved, sources, path_base, out))
}

fn yaml(
    resolved: &ResolvedProject,
    sources: &Sources,
    path_base: &PathBase,
    out: &mut dyn io::Write,
) -> io::Result<()> {
    let views = Views::new(sources);
    if let Some((message, span)) = &resolved.refused {
        let place = span.map_or_else(String::new, |s| format!("{}: ", views.place(s)));
        return writeln!(out, "# {place}Compose rejects this: {}", plain(&views.said_of(message, *span)));
    }
    for gap in not_seen(resolved) {
        writeln!(
            out,
            "# {}: not read: {}",
            views.place(gap.span),
            plain(&views.said_of(&gap.reason, Some(gap.span)))
        )?;
    }
    if resolved.project.services.is_empty() {
        return writeln!(out, "services: {{}}");
    }
    writeln!(out, "services:")?;
    let origin = |span: Option<Span>| span.map_or_else(String::new, |s| format!(" # {}", views.place(s)));
    for one in &resolved.project.services {
        writeln!(out, "  {}:{}", scalar(one.name.as_str()), origin(Some(one.name.span())))?;
        for field in service(one, path_base, &views) {
            let named = |i: usize| origin(field.origins.get(i).copied().flatten());
            match &field.value {
                Value::Object(map) => {
                    writeln!(out, "    {}:", field.key)?;
                    for (i, (key, value)) in map.iter().enumerate() {
                        writeln!(out, "      {}: {}{}", scalar(key), flow(value), named(i))?;
                    }
                }
                Value::Array(items) if !items.is_empty() => {
                    writeln!(out, "    {}:", field.key)?;
                    for (i, item) in items.iter().enumerate() {
                        writeln!(out, "      - {}{}", flow(item), named(i))?;
                    }
                }
                value => writeln!(out, "    {}: {}{}", field.key, flow(value), named(0))?,
            }
        }
    }
    Ok(())
}

/// A field of a service, and the place of each of its values.
struct Field {
    key: String,
    value: Value,
    origins: Vec<Option<Span>>,
}

fn service(s: &ComposeService, path_base: &PathBase, views: &Views<'_>) -> Vec<Field> {
    let mut fields = Vec::new();
    let mut add = |key: &str, value: Value, origins: Vec<Option<Span>>| {
        fields.push(Field { key: key.to_owned(), value, origins });
    };
    let one = |text: &Text| (shown(text), vec![Some(text.span())]);
    for (key, text) in [
        ("image", &s.image),
        ("container_name", &s.container_name),
        ("hostname", &s.hostname),
        ("network_mode", &s.network_mode),
    ] {
        if let Some(text) = text.as_ref().filter(|t| !t.as_str().is_empty()) {
            let (value, origins) = one(text);
            add(key, value, origins);
        }
    }
    for (key, words) in [("entrypoint", &s.entrypoint), ("command", &s.command)] {
        if let Some(words) = words {
            let before = std::iter::once("").chain(words.words.iter().map(Text::as_str));
            let word = |(word, before): (&Text, &str)| argument(word, before, views).into();
            let values: Vec<Value> = words.words.iter().zip(before).map(word).collect();
            add(key, values.into(), words.words.iter().map(|w| Some(w.span())).collect());
        }
    }
    if !s.environment.is_empty() {
        // A mapping has no order, so the names are sorted.
        let mut all: Vec<_> = s.environment.iter().collect();
        let name = |v: &kraftlint_reading::container::Variable| {
            let is_secret = views.secrets.is_part_of_secret(v.name.as_str(), &v.name);
            if is_secret { mask::HIDDEN } else { v.name.as_str() }.to_owned()
        };
        all.order_by_key(|v| name(v));
        all.dedup_by_key(|v| name(v));
        let value = |v: &kraftlint_reading::container::Variable| match &v.value {
            Some(text) => views.secrets.value(v.name.as_str(), text.as_str(), &text.slice().spans()).into(),
            None => Value::Null,
        };
        let map: Map<String, Value> = all.iter().map(|v| (name(v), value(v))).collect();
        let span =
            |v: &&kraftlint_reading::container::Variable| Some(v.value.as_ref().unwrap_or(&v.name).span());
        add("environment", map.into(), all.iter().map(span).collect());
    }
    if !s.ports.is_empty() {
        let ports: Vec<(Value, Option<Span>)> =
            s.ports.iter().flat_map(|p| port(p).into_iter().map(|v| (v, Some(p.text.span())))).collect();
        let (values, origins): (Vec<Value>, Vec<_>) = ports.into_iter().unzip();
        add("ports", values.into(), origins);
    }
    let volumes: Vec<_> = s.mounts.iter().filter(|m| matches!(m.kind, MountKind::Volume(_))).collect();
    if !volumes.is_empty() {
        let values: Vec<Value> = volumes.iter().map(|m| volume(m, path_base)).collect();
        add("volumes", values.into(), volumes.iter().map(|m| Some(m.target.span())).collect());
    }
    if !s.networks.is_empty() && s.network_mode.as_ref().is_none_or(|m| m.as_str().is_empty()) {
        let mut all: Vec<_> = s.networks.iter().collect();
        all.order_by(|a, b| a.name.cmp(&b.name));
        let map: Map<String, Value> = all.iter().map(|a| (a.name.clone(), network(a))).collect();
        add("networks", map.into(), Vec::new());
    }
    let waits = dependencies(s);
    if !waits.is_empty() {
        let origins = waits.values().map(|(_, span)| Some(*span)).collect();
        let map: Map<String, Value> = waits.into_iter().map(|(name, (value, _))| (name, value)).collect();
        add("depends_on", map.into(), origins);
    }
    if !s.extra_hosts.is_empty() {
        let host = |(name, address): &(Text, Text)| Value::from(format!("{name}={address}"));
        let values: Vec<Value> = s.extra_hosts.iter().map(host).collect();
        add("extra_hosts", values.into(), s.extra_hosts.iter().map(|h| Some(h.1.span())).collect());
    }
    if !s.profiles.is_empty() {
        let values: Vec<Value> = s.profiles.iter().map(shown).collect();
        add("profiles", values.into(), s.profiles.iter().map(|p| Some(p.span())).collect());
    }
    fields
}

/// The services that a service waits for: those that it names, and those that it needs in other ways
/// (compose-go `loader/normalize.go`).
fn dependencies(s: &ComposeService) -> BTreeMap<String, (Value, Span)> {
    let mut all = BTreeMap::new();
    for d in &s.depends_on {
        let condition = d.condition.as_ref().map_or("service_started", Text::as_str);
        let value = json!({ "condition": condition, "required": d.required });
        all.insert(d.service.as_str().to_owned(), (value, d.service.span()));
    }
    let mode = s.network_mode.as_ref().and_then(|m| Some((m.as_str().strip_prefix("service:")?, m.span())));
    let needs = s.shared_services.iter().map(|n| (n.as_str(), n.span()));
    for (name, span) in s.links.iter().map(|l| (l.0.as_str(), l.0.span())).chain(mode).chain(needs) {
        let value = json!({ "condition": "service_started", "required": true, "restart": true });
        all.entry(name.to_owned()).or_insert((value, span));
    }
    all
}

/// A word of a command. The word `before` it may be an option that makes it a secret: `--password hush`, `-u ann:hush`.
fn argument(word: &Text, before: &str, views: &Views<'_>) -> String {
    let is_value =
        before.starts_with('-') && !before.contains(['=', ' ']) && !word.as_str().starts_with("--");
    let option = if is_value { before } else { "" };
    let shown = views.secrets.value(option, word.as_str(), &word.slice().spans());
    mask::mask_lines(&format!("{option} {shown}")).chars().skip(option.chars().count() + 1).collect()
}

fn shown(text: &Text) -> Value {
    mask::mask_lines(text.as_str()).into()
}

/// The entries that Compose makes for one port: a range becomes one entry for each port.
fn port(port: &PortMapping) -> Vec<Value> {
    let entry = |target: i64, published: Option<String>| {
        let mode = port.long_form.as_ref().and_then(|l| l.mode.as_ref()).map_or("ingress", Text::as_str);
        let mut map = Map::new();
        map.insert("mode".into(), mode.into());
        if let Some(ip) = &port.host_ip {
            map.insert("host_ip".into(), ip.as_str().into());
        }
        map.insert("target".into(), target.into());
        if let Some(published) = published.filter(|p| !p.is_empty()) {
            map.insert("published".into(), published.into());
        }
        map.insert("protocol".into(), port.protocol.as_str().into());
        Value::Object(map)
    };
    let range =
        |r: PortRange| if r.start == r.end { r.start.to_string() } else { format!("{}-{}", r.start, r.end) };
    if let Some(long) = &port.long_form {
        return vec![entry(long.target, long.published.as_ref().map(|p| p.as_str().to_owned()))];
    }
    let targets = port.target.start..=port.target.end;
    if targets.len() == 1 {
        return vec![entry(port.target.start.into(), port.published.map(range))];
    }
    let first = port.target.start;
    let published = |t: u16| port.published.map(|p| (u32::from(p.start) + u32::from(t - first)).to_string());
    targets.map(|t| entry(t.into(), published(t))).collect()
}

fn volume(mount: &kraftlint_reading::container::Mount, path_base: &PathBase) -> Value {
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
    // Go's `path.Clean`, which also applies to the long form.
    let target = path::normalise(mount.target.as_str());
    map.insert("target".into(), if target.is_empty() { ".".into() } else { target.into() });
    if mount.read_only {
        map.insert("read_only".into(), true.into());
    }
    Value::Object(map)
}

fn network(attachment: &kraftlint_reading::compose::NetworkAttachment) -> Value {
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

/// A value in YAML's flow style, which is JSON except for strings that need no quotes.
fn flow(value: &Value) -> String {
    match value {
        Value::String(text) => scalar(text),
        Value::Null => String::new(),
        value => value.to_string(),
    }
}

/// A string in a form that YAML reads as the same string: unquoted if that is safe.
fn scalar(text: &str) -> String {
    let text = plain(text);
    let safe = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.' | '/' | '@' | ',' | '=');
    let starts = text.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '/' | '_'));
    // Words that YAML resolves to something else, although their characters are safe.
    let word = matches!(
        text.to_ascii_lowercase().as_str(),
        "y" | "n" | "yes" | "no" | "on" | "off" | "true" | "false" | "null"
    );
    if starts && !word && text.chars().all(safe) {
        return text.into_owned();
    }
    serde_json::to_string(&text).unwrap_or_default()
}
