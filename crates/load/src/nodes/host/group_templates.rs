//! Recognises a template for all hosts of a group, although no inventory lists them.

use crate::shared::prelude::*;

/// The variables of Ansible that list several hosts.
const LISTS_OF_HOSTS: [&str; 5] =
    ["groups", "play_hosts", "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch"];

const KEYS: [&str; 2] = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];

/// The place of the quorum, if the template makes it from a group: itself, or in a variable of its role.
pub(super) fn quorum_of_group(reader: &mut Reader<'_>, node: &Node, template: &str) -> Option<Span> {
    let quorum = KEYS.iter().find_map(|key| node.settings.get(key))?;
    let place = quorum.value.span();
    let line = template.get(place.start as usize..)?.lines().next()?;
    if quorum.value.known().is_some() {
        return None;
    }

    // The list may be put together further up.
    let names: HashSet<&str> = words(line).collect();
    let fills_list = |body: &str| {
        let mut appends = body.split(".append(").take(body.matches(".append(").count());
        appends.any(|before| words(before).last().is_some_and(|list| names.contains(list)))
    };
    let mut loops = template.split_inclusive("endfor");
    let is_of_group = lists_hosts(line)
        || loops_over_voters(line)
        || loops.any(|body| lists_hosts(body) && fills_list(body))
        || has_variable_of_group(reader, path::parent(&node.folder), &names);
    is_of_group.then_some(place)
}

/// A loop makes the voters unknown, but not the port that it writes behind each host.
pub(super) fn keep_port_of_loop(node: &mut Node, template: &Text) -> Option<()> {
    let voters = node.settings.get("controller.quorum.voters")?;
    let place = voters.value.span();
    let line = template.as_str().get(place.start as usize..)?.lines().next()?;
    let (body, _) = line.split_once("endfor")?;
    let [before, after] = *Vec::from_iter(body.split("}}:")) else { return None };

    let rest = after.trim_start_matches(|c: char| c.is_ascii_digit());
    let is_plain = before.contains('@') && before.matches("{%").count() == 1 && rest.len() < after.len();
    let ends_there = !rest.starts_with("{{") || rest.split("}}").next()?.contains("loop.last");
    if !voters.value.slice().trim().is_all_hole() || !is_plain || !ends_there {
        return None;
    }

    let end = place.start as usize + body.len();
    let mut value = Text::hole(place);
    value.push_decoded("@", place);
    value.push_hole(place);
    value.push(template.slice().range(end - after.len() - ":".len()..end - rest.len()));
    value.push_decoded(",", place);
    value.push_hole(place);

    let others = node.settings.iter().filter(|setting| setting.key() != voters.key()).cloned();
    node.replace_settings(others.chain([Setting { value, ..voters.clone() }]).collect());
    Some(())
}

fn has_variable_of_group(reader: &mut Reader<'_>, home: &str, names: &HashSet<&str>) -> bool {
    for name in ["defaults/main.yml", "vars/main.yml", "group_vars/all.yml"] {
        let Ok(file) = reader.open(&path::join(home, name)) else { continue };
        let tree = reader.yaml(file);
        let Some(root) = tree.documents().first() else { continue };
        if names.iter().filter_map(|name| tree.str(tree.get(*root, name)?.value)).any(lists_hosts) {
            return true;
        }
    }
    false
}

/// Whether a loop writes an entry such as `1@host:9093` for each item of a list.
fn loops_over_voters(line: &str) -> bool {
    let body = line.split_once(" for ").and_then(|(_, rest)| rest.split_once("endfor"));
    body.is_some_and(|(body, _)| body.contains("@{{"))
}

/// `groups.kafka[0]` is only one host.
fn lists_hosts(text: &str) -> bool {
    words(text).any(|word| LISTS_OF_HOSTS.contains(&word))
        && words(text).any(|word| matches!(word, "for" | "join"))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}
