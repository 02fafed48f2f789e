//! `ports`: what a service publishes on its host, merged from all files that set it. For the form of an entry,
//! see `port_syntax`. Whether anything listens on the port is up to the rules.

use std::collections::BTreeMap;
use std::net::IpAddr;

use super::field::Field;
use super::layers::{has_own, made_long, stays_short, unify, was_apart};
use super::lists::is_skipped;
use super::merged_files::RawService;
use super::options::ProjectView;
use super::port_syntax::{self, ParsedPort, entry, range_text};
use super::project_loader::{MergeStage, ProjectLoader};
use super::{canonical, scalar};
use crate::container::PortMapping;
use crate::hash::{HashMap, HashSet};
use crate::source::Span;
use crate::yaml::{self, NodeId, ScalarType};

/// An entry while lists are merged.
struct Entry {
    /// The key that makes two entries the same: as written, and in long form.
    keys: (String, String),
    /// Its value as written, until the short form is expanded.
    deep: Option<String>,
    /// The value of an entry written in long form: keys, values, and whether each value is a number.
    long: Option<BTreeMap<String, (String, bool)>>,
    /// The short form has been expanded.
    in_full: bool,
    span: Span,
    port: PortMapping,
    /// It came from an include.
    is_included: bool,
}

impl Entry {
    /// Adds the defaults, as Compose does at the end of an include (`transform/defaults.go`).
    fn complete(&mut self) {
        let has = |key: &str| self.long.as_ref().map_or(self.in_full, |long| long.contains_key(key));
        if self.is_included && !(has("mode") && has("protocol")) {
            self.deep =
                self.deep.take().map(|deep| if deep.starts_with('=') { deep } else { format!("= {deep}") });
        }
    }
}

/// The merged `ports` without duplicates: a later entry replaces an earlier one in its position. Also returns
/// whether a port may be missing, and the place of the last key.
pub(super) fn read(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
) -> (Vec<PortMapping>, bool, Option<Span>) {
    if let Some(found) = alone(state, raw) {
        return found;
    }

    let (mut incomplete, mut key): (bool, Option<Span>) = (false, None);
    let mut list: Vec<Entry> = Vec::new();
    let mut layers = 0;
    let is_merged = raw.of(Field::Ports).nth(1).is_some();
    let (mut known, mut is_half): (HashSet<String>, bool) = (HashSet::default(), false);
    for layer in raw.of(Field::Ports).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        if is_skipped(state, &values, raw, layer, name, layers) {
            continue;
        }
        layers += 1;

        let is_included = layer.at.scope != 0 && !layer.is_base;
        // Compose checks an include again when it is merged with the including file, with defaults added.
        let is_over_include = !is_included && list.iter().all(|e| e.is_included);
        let is_apart = was_apart(state, raw, layer);
        if !is_included || is_apart {
            list.iter_mut().for_each(Entry::complete);
        }
        // The entries that were there before the service and its base were merged on top.
        if !is_half {
            known = list.iter().filter_map(|e| e.deep.clone()).collect();
        }
        key = Some(values.tree().span(layer.key));
        incomplete |= !values.tree().is_sequence(layer.at.node);

        let mut own: Vec<Entry> = Vec::new();
        // Computed only if needed.
        let mut gone = None;
        for item in values.tree().items(layer.at.node) {
            let found = match entry(&values, *item) {
                ParsedPort::Unknown => {
                    incomplete = true;
                    continue;
                }
                ParsedPort::Refused(message) => {
                    incomplete = true;
                    let gone: &HashSet<NodeId> =
                        gone.get_or_insert_with(|| canonical::replaced(state, raw, layer));
                    if !values.file.has_template && !gone.contains(item) {
                        state.problems.refuse(values.span(*item), Some(name), message);
                    }
                    continue;
                }
                ParsedPort::Ports(ports, is_number) => ports.into_iter().map(move |port| (port, is_number)),
            };

            let number = |key: &str, text: &str| match key {
                "target" => scalar::atoi(text).map(|n| n.to_string()),
                _ => None,
            };
            let deep = is_merged.then(|| values.deep_after(*item, number));
            // A short form is a string or a number at first, and becomes one or more ports later.
            let written = values.text(*item).map(|t| t.as_str().to_owned());
            let long = || {
                let entries = values.tree().entries(*item);
                let pair = |e: &yaml::MappingEntry| {
                    let value =
                        values.text(e.value).map_or_else(|| values.deep(e.value), |t| t.as_str().to_owned());
                    let is_number = values.plain(e.value) != Some(ScalarType::String);
                    (values.tree().str(e.key).unwrap_or("").to_owned(), (value, is_number))
                };
                let mut all = BTreeMap::new();
                all.extend(entries.iter().map(pair));
                all
            };
            for (i, (port, is_number)) in found.enumerate() {
                let later = port_syntax::key(&port, is_number);
                let first = written.as_ref().map_or_else(|| later.clone(), |text| format!("{text} {i}"));
                let long = written.is_none().then(long);
                let deep = deep.as_ref().map(|deep| format!("{deep} {i}"));
                let span = values.span(*item);
                own.push(Entry { keys: (first, later), deep, long, in_full: false, span, port, is_included });
            }
        }

        if is_apart || layer.is_base && !stays_short(raw, layer) {
            own = in_full(own);
        }
        if is_apart && is_included {
            own.iter_mut().for_each(Entry::complete);
        }
        // Merging skips entries that are already there (`override/merge.go`).
        own.retain(|e| e.deep.as_ref().is_none_or(|deep| known.insert(deep.clone())) || layers == 1);
        list.append(&mut own);
        is_half = has_own(raw, layer);
        if is_half {
            continue;
        }
        list = unify(list, |e| &e.keys.0);
        twins(state, name, &list, is_over_include);
        list = in_full(list);
    }

    // Compose checks long forms once all documents are merged (`validation/validation.go`, `checkIPAddress`).
    for entry in list.iter().filter(|e| e.port.long.is_some() && state.stage != MergeStage::Document) {
        if let Some(host) = entry.port.host_ip.as_ref().filter(|h| h.parse::<IpAddr>().is_err()) {
            state.problems.refuse(entry.span, Some(name), format!("`{host}` is not an IP address"));
        }
    }
    // It does not do that for an include on its own.
    if state.stage != MergeStage::Included && list.iter().all(|e| e.is_included) {
        twins(state, name, &list, true);
    }
    (list.into_iter().map(|e| e.port).collect(), incomplete, key)
}

/// The result of [`read`] if nothing needs merging: one layer with a few entries that are short, known and
/// different. Nearly all services are like that.
fn alone(
    state: &mut ProjectLoader<'_, '_>,
    raw: &RawService,
) -> Option<(Vec<PortMapping>, bool, Option<Span>)> {
    const MOST_COMPARED: usize = 16;
    let mut places = raw.of(Field::Ports);
    let layer = places.next().filter(|l| l.drops.is_none() && places.next().is_none())?;
    let values = state.values(layer.at.file, layer.at.scope);
    let items = values.tree().items(layer.at.node);
    if items.is_empty() || items.len() > MOST_COMPARED {
        return None;
    }
    let mut ports: Vec<PortMapping> = Vec::with_capacity(items.len());
    for item in items {
        let ParsedPort::Ports(found, _) = entry(&values, *item) else { return None };
        for port in found {
            if port.long.is_some()
                || ports.len() > MOST_COMPARED
                || ports.iter().any(|p| may_be_one(p, &port))
            {
                return None;
            }
            ports.push(port);
        }
    }
    if !state.spend(&values, layer.at.node) {
        return Some((Vec::new(), false, None));
    }
    Some((ports, false, Some(values.tree().span(layer.key))))
}

/// False if the [`key`]s of two ports in short form certainly differ.
fn may_be_one(a: &PortMapping, b: &PortMapping) -> bool {
    a.target == b.target && a.published == b.published && a.protocol == b.protocol
}

/// Removes duplicate ports, in their long form.
fn in_full(list: Vec<Entry>) -> Vec<Entry> {
    let mut list = unify(list, |e| &e.keys.0);
    for entry in &mut list {
        entry.keys.0.clone_from(&entry.keys.1);
        entry.deep = entry.deep.take().map(made_long);
        entry.in_full = true;
    }
    unify(list, |e| &e.keys.0)
}

/// The long form to which Compose expands a short one.
fn long_form(port: &PortMapping) -> BTreeMap<String, (String, bool)> {
    let mut all = BTreeMap::new();
    let mut set = |key: &str, value: String, is_number| all.insert(key.to_owned(), (value, is_number));
    set("mode", "ingress".to_owned(), false);
    set("protocol", port.protocol.clone(), false);
    set("target", port.target.start.to_string(), true);
    if let Some(published) = port.published {
        set("published", range_text(published), false);
    }
    if let Some(host) = &port.host_ip {
        set("host_ip", host.clone(), false);
    }
    all
}

/// Rejects two entries with identical values, as the schema does. Its library also treats a number as equal to
/// an earlier string with the same digits, except in a long list, where it compares hashes first (jsonschema v6
/// `util.go`, `duplicates`). `included`: checks only the entries of includes, with their defaults added
/// (`transform/defaults.go`).
fn twins(state: &mut ProjectLoader<'_, '_>, name: &str, list: &[Entry], included: bool) {
    if state.view == ProjectView::Rules || list.iter().all(|e| e.port.long.is_none()) {
        return;
    }
    const LONG: usize = 20;
    // An entry in short form is a single item until it is expanded.
    let is_short = |item: &[Entry]| item.iter().all(|e| !e.in_full && !e.is_included);
    let count = |item: &[Entry]| item.iter().map(|e| e.port.target.count()).sum();
    let items = list.chunk_by(|a, b| a.span == b.span);
    let length: usize = items.map(|item| if is_short(item) { 1 } else { count(item) }).sum();
    let mut seen: HashMap<Vec<(String, String)>, Vec<Vec<bool>>> = HashMap::default();
    for entry in list {
        let made = || entry.in_full.then(|| long_form(&entry.port));
        let Some(mut long) = entry.long.clone().or_else(made) else { continue };
        if included && entry.is_included {
            long.entry("mode".to_owned()).or_insert_with(|| ("ingress".to_owned(), false));
            long.entry("protocol".to_owned()).or_insert_with(|| ("tcp".to_owned(), false));
        }
        // Compose converts strings to a number at once here.
        if let Some(target) = long.get_mut("target") {
            target.1 = true;
        }
        let numbers: Vec<bool> = long.values().map(|v| v.1).collect();
        let values = long.into_iter().map(|(key, value)| (key, value.0)).collect();
        let before = seen.entry(values).or_default();
        let is_like = |(old, new): (&bool, &bool)| old == new || *new && length <= LONG;
        let is_same = |old: &Vec<bool>| old.iter().zip(&numbers).all(is_like);
        if before.iter().any(is_same) {
            state.problems.refuse(entry.span, Some(name), "this port is repeated in `ports`");
        }
        before.push(numbers);
    }
}
