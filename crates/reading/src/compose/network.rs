//! A service's `networks` and `extra_hosts`.
//!
//! A list of networks means the same as a mapping (compose-go `transform/canonical.go`); hosts are parsed as in
//! `types/hostList.go`. Which service reaches which under which name is up to `cluster`.

use super::field::Field;
use super::layers::is_long;
use super::lists::{is_skipped, refuse_bad_names, refuse_non_string, refuse_repeated, unique_key};
use super::merged_files::RawService;
use super::project::NetworkAttachment;
use super::project_loader::ProjectLoader;
use super::schema;
use crate::hash::{HashMap, HashSet};
use crate::text::{Slice, Text};
use crate::yaml::{NodeId, ScalarType};

/// `networks`: those that the service is attached to, and their names as written.
pub(super) fn networks(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
) -> (Vec<NetworkAttachment>, Vec<Text>) {
    let (mut all, mut names): (Vec<NetworkAttachment>, Vec<Text>) = (Vec::new(), Vec::new());
    if !raw.has(Field::Networks) {
        return (all, names);
    }
    let mut index: HashMap<String, usize> = HashMap::default();
    // By index of the network and alias.
    let mut aliased: HashMap<String, usize> = HashMap::default();
    let alias_key = |i: usize, alias: &Text| format!("{i} {}", unique_key(alias.as_str()));
    let mut dropped: HashSet<String> = HashSet::default();
    let mut layers = 0;
    for layer in raw.of(Field::Networks) {
        let values = state.values(layer.at.file, layer.at.scope);
        let tree = values.tree();
        if layer.drops.is_some() {
            dropped.extend(tree.str(layer.key).map(str::to_owned));
            continue;
        }
        if !dropped.is_empty() {
            all.retain(|a| !dropped.contains(&a.name));
            names.retain(|n| !dropped.contains(n.as_str()));
            index = all.iter().enumerate().map(|(i, a)| (a.name.clone(), i)).collect();
            aliased.clear();
            for (i, attachment) in all.iter().enumerate() {
                for (at, alias) in attachment.aliases.iter().enumerate() {
                    aliased.insert(alias_key(i, alias), at);
                }
            }
            dropped.clear();
        }
        if is_skipped(state, &values, raw, layer, name, layers) {
            continue;
        }
        layers += 1;
        let node = layer.at.node;
        let mut found: Vec<(Text, Option<NodeId>)> = Vec::new();
        if tree.is_mapping(node) && !values.is_template(node) {
            for entry in tree.entries(node) {
                found.extend(tree.text(entry.key).map(|key| (key, Some(entry.value))));
            }
        } else if tree.is_sequence(node) {
            for item in tree.items(node) {
                match values.string(*item) {
                    Some(text) => found.push((text, None)),
                    None => refuse_non_string(state, &values, *item, name, Field::Networks),
                }
            }
        } else {
            found.extend(values.string(node).map(|text| (text, None)));
        }
        if tree.is_sequence(node) && raw.of(Field::Networks).nth(1).is_none() && !is_long(raw, layer) {
            refuse_repeated(state, found.iter().map(|f| &f.0), name, Field::Networks);
        }
        refuse_bad_names(state, raw, layer, found.iter().map(|f| &f.0), name);
        for (key, value) in found {
            let i = *index.entry(key.as_str().to_owned()).or_insert(all.len());
            if i == all.len() {
                all.push(NetworkAttachment {
                    name: key.as_str().to_owned(),
                    aliases: Vec::new(),
                    address: None,
                });
                names.push(key);
            }
            let (Some(attachment), Some(value)) = (all.get_mut(i), value) else { continue };
            let aliases = tree.get(value, "aliases").map(|e| tree.items(e.value)).unwrap_or_default();
            for alias in aliases.iter().filter_map(|a| values.string(*a)) {
                let at = *aliased.entry(alias_key(i, &alias)).or_insert(attachment.aliases.len());
                match attachment.aliases.get_mut(at) {
                    Some(known) => *known = alias,
                    None => attachment.aliases.push(alias),
                }
            }
            if let Some(address) = tree.get(value, "ipv4_address").and_then(|e| values.string(e.value)) {
                attachment.address = Some(address).filter(|a| !a.as_str().is_empty());
            }
        }
    }
    all.retain(|a| !dropped.contains(&a.name));
    names.retain(|n| !dropped.contains(n.as_str()));
    (all, names)
}

/// `name=ip` or `name:ip`, with several addresses separated by commas; or a mapping from a name to an address
/// or a list of them.
pub(super) fn extra_hosts(
    state: &mut ProjectLoader<'_, '_>,
    name: &str,
    raw: &RawService,
) -> Vec<(Text, Text)> {
    let mut all: Vec<(Text, Text)> = Vec::new();
    let mut add = |host: Slice<'_>, address: Slice<'_>| {
        let bare = address.as_str().strip_prefix('[').and_then(|a| a.strip_suffix(']'));
        let address = bare.map_or(address, |b| address.range(1..1 + b.len()));
        all.push((host.to_text(), address.to_text()));
    };
    // Entries of later layers that are already there are skipped (`override/merge.go`,
    // `appendWithoutDuplicates`).
    let mut seen = HashSet::default();
    let (mut places, mut empty) = (0, true);
    let is_merged = raw.of(Field::ExtraHosts).filter(|l| l.drops.is_none()).nth(1).is_some();
    let mut layers = 0;
    for layer in raw.of(Field::ExtraHosts).filter(|l| l.drops.is_none()) {
        let values = state.values(layer.at.file, layer.at.scope);
        if is_skipped(state, &values, raw, layer, name, layers) {
            continue;
        }
        layers += 1;
        places += 1;
        let tree = values.tree();
        // An empty list on top adds nothing; at the bottom, it remains a list.
        empty &= tree.is_mapping(layer.at.node) || places > 1 && tree.is_sequence(layer.at.node);
        for entry in tree.entries(layer.at.node) {
            empty = false;
            let Some(host) = tree.text(entry.key) else { continue };
            let many = tree.listed(&entry.value);
            // After merging, all values are strings.
            let text = |a: &NodeId| if is_merged { values.text(*a) } else { values.string(*a) };
            if !schema::is_host_name(host.as_str()) && !is_merged && !state.is_draft() {
                let message = format!("`{host}` is not a valid host name");
                state.problems.refuse(host.span(), Some(name), message);
            }
            if is_merged && values.is_null(entry.value) && !state.is_draft() {
                state.problems.refuse(host.span(), Some(name), "a host in `extra_hosts` has no address");
            }
            for address in many.iter().filter_map(text) {
                let is_new = seen.insert(format!("{host}={address}"));
                if is_new || places == 1 {
                    add(host.slice(), address.slice());
                }
            }
        }
        let one = [layer.at.node];
        let is_text = places > 1 && values.string(layer.at.node).is_some();
        for item in if is_text { &one } else { tree.items(layer.at.node) } {
            empty = false;
            // A date becomes a string.
            let is_date = values.plain(*item) == Some(ScalarType::Timestamp);
            let text = if is_date { values.text(*item) } else { values.string(*item) };
            let Some(text) = text else {
                refuse_non_string(state, &values, *item, name, Field::ExtraHosts);
                continue;
            };
            if !seen.insert(text.as_str().to_owned()) && places > 1 {
                continue;
            }
            let pair = text.slice().split_once(b'=').or_else(|| text.slice().split_once(b':'));
            match pair {
                Some((host, _)) if !schema::is_host_name(host.as_str()) && !state.is_draft() => {
                    state.problems.refuse(
                        text.span(),
                        Some(name),
                        "an address in `extra_hosts` has no host name",
                    );
                }
                Some((host, addresses)) => addresses.split(b',').for_each(|a| add(host, a)),
                None if text.slice().has_hole() => {}
                None if state.is_draft() => {}
                None => {
                    state.problems.refuse(text.span(), Some(name), "a host in `extra_hosts` has no address")
                }
            }
        }
    }
    // compose-go merges empty mappings to null (`override/merge.go`, `convertIntoSequence`).
    if places > 0 && empty && is_merged {
        let key = raw.of(Field::ExtraHosts).last().map(|l| state.values(l.at.file, l.at.scope).span(l.key));
        if let Some(span) = key {
            state.problems.refuse(span, Some(name), "`extra_hosts` is empty in several places");
        }
    }
    all
}
