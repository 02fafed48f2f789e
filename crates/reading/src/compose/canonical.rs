//! What Compose rejects in a field before or without checking its schema: when it expands short forms
//! (compose-go `transform/`), finds entries that override each other (`override/uncity.go`), converts strings
//! to numbers (`loader/interpolate.go`) and makes paths absolute (`paths/resolve.go`).
//!
//! Compose checks nothing else in the services of an extended file that no service extends. The schema itself
//! is in `schema`.

use super::merged_files::{FieldLayer, RawService};
use super::mount_syntax;
use super::port_syntax::{self, ParsedPort};
use super::project_loader::ProjectLoader;
use super::schema::{self, SchemaViolation};
use super::values::InterpolatedFile;
use crate::hash::HashSet;
use crate::source::path;
use crate::yaml::{NodeId, ScalarType, YamlKind};

/// What is wrong with the value of a service's field, apart from its schema. `skip`: entries that others
/// override.
pub(super) fn fault(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    skip: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    if let Some(fault) = odd(values, field, node, skip) {
        return Some(fault);
    }
    if values.file.has_template {
        return None;
    }
    schema::cast_fault(values, field, node)
}

/// Like [`fault`], for a value whose strings were already checked against the schema, and so converted.
pub(super) fn odd(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    skip: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    if values.file.has_template {
        return None;
    }
    entries(values, field, node).or_else(|| shape(values, field, node, skip))
}

/// A bind mount without a source, from which Compose cannot make a path. In a project's own files, only the
/// merged result counts.
pub(super) fn without_source(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
) -> Option<SchemaViolation> {
    if field != "volumes" || values.file.has_template {
        return None;
    }
    let get = |node, key: &str| values.tree().get(node, key).map(|e| e.value);
    let is_bind = |n: &NodeId| get(*n, "type").is_some_and(|t| values.tree().str(t) == Some("bind"));
    let bare = items(values, node).find(|n| is_bind(n) && get(*n, "source").is_none())?;
    Some((bare, "a bind mount without `source`".to_owned()))
}

/// The first fault that `check` finds in one layer of a field, apart from faults in entries that are
/// overridden.
pub(super) fn first_fault(
    state: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    layer: &FieldLayer,
    check: impl Fn(Option<&HashSet<NodeId>>) -> Option<SchemaViolation>,
) -> Option<SchemaViolation> {
    let fault = check(None)?;
    let skip = replaced(state, raw, layer);
    if skip.is_empty() { Some(fault) } else { check(Some(&skip)) }
}

/// The entries of a list that later ones override before Compose checks either: entries of the same list or,
/// for a list that `extends` brought in, of the service itself.
pub(super) fn replaced(
    state: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
    layer: &FieldLayer,
) -> HashSet<NodeId> {
    let mut together = Vec::new();
    for place in raw.layers.iter().skip_while(|l| !std::ptr::eq(*l, layer)) {
        if place.field == layer.field && place.drops.is_none() && place.document == layer.document {
            together.push(place);
            if !place.is_base {
                break;
            }
        }
    }

    let field = layer.field.name();
    let (mut seen, mut gone) = (HashSet::default(), HashSet::default());
    for place in together.into_iter().rev() {
        let values = state.values(place.at.file, place.at.scope);
        for item in values.tree().items(place.at.node).iter().rev() {
            let Some(key) = key(&values, field, *item) else { continue };
            if !seen.insert(key) && std::ptr::eq(place, layer) {
                gone.insert(*item);
            }
        }
    }
    gone
}

/// What kind of value a node has.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Is {
    Null,
    Text,
    Number,
    Mapping,
    List,
    /// A boolean or a fraction.
    Else,
    /// A hole.
    Unknown,
}

fn is(values: &InterpolatedFile, node: NodeId) -> Is {
    let tree = values.tree();
    match tree.resolve(node).map(|id| tree.kind(id)) {
        _ if values.is_template(node) => Is::Unknown,
        Some(YamlKind::Mapping(_)) => Is::Mapping,
        Some(YamlKind::Sequence(_)) => Is::List,
        _ => match values.plain(node) {
            Some(ScalarType::Null) => Is::Null,
            Some(ScalarType::String) if values.is_fixed(node) => Is::Text,
            Some(ScalarType::String) if values.string(node).is_some_and(|t| t.slice().has_hole()) => {
                Is::Unknown
            }
            Some(ScalarType::String | ScalarType::Merge) => Is::Text,
            Some(ScalarType::Integer) => Is::Number,
            Some(_) => Is::Else,
            None => Is::Unknown,
        },
    }
}

fn items(values: &InterpolatedFile, node: NodeId) -> impl Iterator<Item = NodeId> {
    values.tree().items(node).iter().copied()
}

/// Entries without a usable key.
fn entries(values: &InterpolatedFile, field: &str, node: NodeId) -> Option<SchemaViolation> {
    let get = |node, key: &str| values.tree().get(node, key).map(|e| e.value);
    let texts = |node: Option<NodeId>| {
        let wrong = |n: &NodeId| !matches!(is(values, *n), Is::Text | Is::Unknown);
        items(values, node?).find(wrong).map(|n| (n, format!("an entry of `{field}` is not a string")))
    };
    // The keys of a list's entries are strings.
    match field {
        "annotations" | "cap_add" | "cap_drop" | "dns" | "dns_opt" | "dns_search" | "environment"
        | "labels" | "links" | "profiles" | "sysctls" | "tmpfs" => texts(Some(node)),
        "build" => ["args", "additional_contexts", "platform", "tags", "labels"]
            .iter()
            .find_map(|key| texts(get(node, key))),
        "deploy" => texts(get(node, "labels")),
        "networks" => {
            values.tree().entries(node).iter().find_map(|e| {
                texts(get(e.value, "aliases")).or_else(|| texts(get(e.value, "link_local_ips")))
            })
        }
        "expose" => {
            let wrong = |n: &NodeId| !matches!(is(values, *n), Is::Text | Is::Number | Is::Unknown);
            items(values, node).find(wrong).map(|n| (n, "an entry of `expose` is not a port".to_owned()))
        }
        "devices" | "volumes" => items(values, node).find_map(|item| {
            let is_text = |n: NodeId| matches!(is(values, n), Is::Text | Is::Unknown);
            match is(values, item) {
                Is::Mapping if !get(item, "target").is_some_and(is_text) => {
                    Some((item, format!("an entry of `{field}` has no `target`")))
                }
                Is::Text if field == "volumes" => {
                    let text = values.string(item)?;
                    mount_syntax::short(&text, &values.scope.folder).err().map(|message| (item, message))
                }
                _ => None,
            }
        }),
        "ports" => items(values, node)
            .find(|item| is(values, *item) == Is::Mapping && get(*item, "target").is_none())
            .map(|item| (item, "a port without `target`".to_owned())),
        "env_file" => items(values, node)
            .find(|item| is(values, *item) == Is::Mapping && get(*item, "path").is_none())
            .map(|item| (item, "an entry of `env_file` has no `path`".to_owned())),
        _ => None,
    }
}

/// The key of a list entry (`override/uncity.go`), in fields whose entries may be more than strings. Of several
/// entries with the same key, the last one wins, and Compose does not check the others.
pub(super) fn key(values: &InterpolatedFile, field: &str, item: NodeId) -> Option<String> {
    let text = |node: NodeId| values.text(node).map(|t| t.as_str().to_owned());
    let get = |key: &str| values.tree().get(item, key).map(|e| e.value);
    if !values.tree().is_mapping(item) {
        let is_number = field == "ports" && values.plain(item) == Some(ScalarType::Integer);
        let text = if is_number { values.text(item)? } else { values.string(item)? };
        return Some(match field {
            "volumes" => mount_syntax::short_key(&text, &values.scope.folder)?,
            "devices" => text.as_str().split(':').nth(1).unwrap_or(text.as_str()).to_owned(),
            "secrets" => format!("/run/secrets/{text}"),
            "configs" => format!("/{text}"),
            "env_file" => env_file_key(text.as_str(), &values.scope.folder),
            "ports" => text.as_str().to_owned(),
            _ => return None,
        });
    }
    match field {
        "volumes" | "devices" => text(get("target")?),
        "secrets" | "configs" => get("target").and_then(text).or_else(|| {
            let folder = if field == "secrets" { "/run/secrets" } else { "" };
            Some(format!("{folder}/{}", get("source").and_then(text).unwrap_or_default()))
        }),
        "env_file" => Some(env_file_key(&text(get("path")?)?, &values.scope.folder)),
        // A list or a mapping makes the key unique, so it has no effect if there is another value.
        "ports"
            if ["published", "host_ip", "protocol"].iter().any(|k| {
                get(k).is_some_and(|n| text(n).is_none() || values.is_null(n) && *k != "published")
            }) =>
        {
            None
        }
        "ports" => match port_syntax::entry(values, item) {
            ParsedPort::Ports(ports, is_number) => {
                ports.first().map(|port| port_syntax::key(port, is_number))
            }
            _ => None,
        },
        _ => None,
    }
}

/// The key of an env file: its path as written or, for a file of another folder, joined to that folder
/// (`paths/resolve.go`).
pub(super) fn env_file_key(written: &str, folder: &str) -> String {
    let joined = path::join(folder, written);
    if path::normalise(written) == written { joined } else { format!("{joined}\0{written}") }
}

/// Where a later layer of a field cannot be merged with an earlier one: a list must stay a list, and a mapping
/// a mapping (`override/merge.go`, `MergeYaml`). `as_written`: which of the two is not yet expanded to its long
/// form.
pub(super) fn clash(
    (earlier, e): (&InterpolatedFile, NodeId),
    (later, l): (&InterpolatedFile, NodeId),
    path: &mut Vec<String>,
    as_written: (bool, bool),
) -> Option<NodeId> {
    let name = path.join(".");
    let both = is(earlier, e) == Is::Mapping && is(later, l) == Is::Mapping;
    match name.as_str() {
        "build.args"
        | "build.additional_contexts"
        | "build.extra_hosts"
        | "build.labels"
        | "deploy.labels"
        | "healthcheck.test" => return None,
        // A number is replaced here.
        limit if limit.starts_with("ulimits.") && !both => return None,
        // A string is the build context.
        "build" if !both => return None,
        "logging" if both => {
            let driver = |values: &InterpolatedFile, node| {
                values.tree().get(node, "driver").map(|e| values.deep(e.value))
            };
            let (one, other) = (driver(earlier, e), driver(later, l));
            if one.is_some() && other.is_some() && one != other {
                return None;
            }
        }
        _ => {}
    }
    let kind = |values: &InterpolatedFile, node, as_written: bool| match (name.as_str(), is(values, node)) {
        ("gpus", Is::Text) if !as_written => Is::List,
        ("build.ssh", Is::List) if !as_written => Is::Mapping,
        (_, kind) => kind,
    };
    match (kind(earlier, e, as_written.0), kind(later, l, as_written.1)) {
        (_, Is::Null | Is::Unknown) => None,
        (Is::List, other) => (other != Is::List).then_some(l),
        (Is::Mapping, Is::Mapping) => later.tree().entries(l).iter().find_map(|entry| {
            let key = later.tree().str(entry.key)?;
            let before = earlier.tree().get(e, key)?;
            if earlier.is_override(before.value) || later.is_override(entry.value) {
                return None;
            }
            path.push(key.to_owned());
            let found = clash((earlier, before.value), (later, entry.value), path, as_written);
            path.pop();
            found
        }),
        (Is::Mapping, _) => Some(l),
        _ => None,
    }
}

/// The part of a value that cannot be merged with an earlier value of the same `x-` key.
pub(super) fn extension(
    key: &str,
    earlier: (&InterpolatedFile, NodeId),
    later: (&InterpolatedFile, NodeId),
) -> Option<SchemaViolation> {
    let node = clash(earlier, later, &mut vec![key.to_owned()], (true, true))?;
    Some((node, format!("this value of `{key}` cannot be merged with the earlier one")))
}

/// A value that has no long form.
fn shape(
    values: &InterpolatedFile,
    field: &str,
    node: NodeId,
    skip: Option<&HashSet<NodeId>>,
) -> Option<SchemaViolation> {
    let wrong = |node: NodeId| Some((node, format!("`{field}` cannot have this value")));
    let items = |list| items(values, list).filter(|item| !skip.is_some_and(|s| s.contains(item)));
    let each =
        |list: NodeId, fine: &[Is]| items(list).find(|n| !fine.contains(&is(values, *n))).and_then(wrong);
    let here = is(values, node);
    let only = |fine: &[Is]| if fine.contains(&here) { None } else { wrong(node) };
    const MOUNT: [Is; 3] = [Is::Text, Is::Mapping, Is::Unknown];
    match field {
        "extends" => only(&MOUNT),
        "env_file" | "gpus" => only(&[Is::Text, Is::List, Is::Unknown]),
        "networks" | "models" => each(node, &[Is::Text, Is::Unknown]),
        "secrets" | "configs" => each(node, &MOUNT),
        "volumes" => each(node, &MOUNT),
        "devices" => each(node, &MOUNT).or_else(|| {
            let parts = |n: &NodeId| values.string(*n).map_or(0, |t| t.as_str().matches(':').count());
            items(node).find(|n| parts(n) > 2).and_then(wrong)
        }),
        "ulimits" => limits(values, node),
        "depends_on" => only(&[Is::List, Is::Mapping, Is::Unknown])
            .or_else(|| each(node, &[Is::Text, Is::Unknown]))
            .or_else(|| {
                let mut entries = values.tree().entries(node).into_iter();
                let bad = entries.find(|e| !matches!(is(values, e.value), Is::Mapping | Is::Unknown))?;
                wrong(bad.value)
            }),
        "ports" => only(&[Is::List, Is::Unknown]).or_else(|| {
            items(node).find_map(|item| match is(values, item) {
                Is::Mapping | Is::Unknown => None,
                Is::Text | Is::Number => match port_syntax::entry(values, item) {
                    ParsedPort::Refused(message) => Some((item, message)),
                    _ => None,
                },
                _ => wrong(item),
            })
        }),
        "build" => only(&MOUNT).or_else(|| build(values, node)),
        _ => None,
    }
}

fn limits(values: &InterpolatedFile, node: NodeId) -> Option<SchemaViolation> {
    let entries = values.tree().entries(node);
    // A string is already a number by now, or was rejected.
    let number = |n: NodeId| matches!(is(values, n), Is::Number | Is::Text | Is::Unknown);
    let fine = |n: NodeId| {
        let two = || ["soft", "hard"].iter().filter_map(|key| values.tree().get(n, key));
        // A null over another value changes nothing; otherwise the schema rejects it.
        let may_stand = |n| number(n) || is(values, n) == Is::Null;
        number(n) || is(values, n) == Is::Mapping && two().all(|e| may_stand(e.value))
    };
    let bad = entries.iter().find(|e| !fine(e.value))?;
    Some((bad.value, "a limit must be a number or a mapping".to_owned()))
}

/// The part of `build` that has no long form.
fn build(values: &InterpolatedFile, node: NodeId) -> Option<SchemaViolation> {
    let get = |key: &str| values.tree().get(node, key).map(|e| e.value);
    let text = |n: &NodeId| values.string(*n).map(|t| t.as_str().to_owned());
    let ssh = get("ssh").and_then(|ssh| match is(values, ssh) {
        Is::Mapping | Is::Unknown => None,
        Is::List => {
            let fine = |n: &NodeId| text(n).is_some_and(|t| t.contains('=') || t == "default");
            items(values, ssh).find(|n| !fine(n)).map(|n| (n, "not a valid key for `build.ssh`".to_owned()))
        }
        _ => Some((ssh, "`build.ssh` is neither a mapping nor a list".to_owned())),
    });
    let contexts = || {
        let contexts = get("additional_contexts")?;
        match is(values, contexts) {
            Is::Mapping | Is::Unknown => None,
            Is::List => items(values, contexts)
                .find(|n| !text(n).is_some_and(|t| t.contains('=')))
                .map(|n| (n, "an entry of `build.additional_contexts` has no `=`".to_owned())),
            _ => Some((contexts, "`build.additional_contexts` is neither a mapping nor a list".to_owned())),
        }
    };
    let secrets = || {
        let fine = |n: &NodeId| matches!(is(values, *n), Is::Text | Is::Mapping | Is::Unknown);
        let bad = items(values, get("secrets")?).find(|n| !fine(n))?;
        Some((bad, "an entry of `build.secrets` is neither a string nor a mapping".to_owned()))
    };
    let limits = || limits(values, get("ulimits")?);
    ssh.or_else(contexts).or_else(secrets).or_else(limits)
}
