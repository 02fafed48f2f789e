//! Analyses Jinja templates that build the controller quorum from a group of Ansible hosts, when no inventory lists these hosts.

use crate::shared::prelude::*;

/// The Ansible variables that list several hosts.
const HOST_LIST_VARIABLES: [&str; 5] =
    ["groups", "play_hosts", "ansible_play_hosts", "ansible_play_hosts_all", "ansible_play_batch"];

const QUORUM_KEYS: [&str; 2] = ["controller.quorum.voters", "controller.quorum.bootstrap.servers"];

/// Returns the span of the quorum's value, if `template` builds it from a group of hosts, directly or through a variable.
pub(super) fn quorum_from_group(reader: &mut Reader<'_>, node: &Node, template: &str) -> Option<Span> {
    let quorum = QUORUM_KEYS.iter().find_map(|key| node.settings.get(key))?;
    let span = quorum.value.span();
    let line = rest_of_line(template, span)?;
    if quorum.value.known_str().is_some() {
        return None;
    }

    let variables: HashSet<&str> = identifiers(line).collect();
    let is_from_group = iterates_over_hosts(line)
        || loops_over_voters(line)
        || appends_hosts_to_variable(template, &variables)
        || defines_variable_from_hosts(reader, path::parent(&node.folder), &variables);
    is_from_group.then_some(span)
}

/// Restores the port of the voters if `template` writes them in a loop.
///
/// `{% for host in groups.kafka %}{{ loop.index }}@{{ host }}:9093,{% endfor %}` is unknown as a whole, but its port is fixed.
pub(super) fn restore_voter_port(node: &mut Node, template: &Text) {
    let Some(voters) = node.settings.get("controller.quorum.voters") else { return };
    let Some(value) = voters_with_port(&voters.value, template) else { return };

    let others = node.settings.iter().filter(|setting| setting.key() != voters.key()).cloned();
    node.replace_settings(others.chain([Setting { value, ..voters.clone() }]).collect());
}

/// Returns `?@?:9093,?`, where each `?` is a hole, if the unknown `voters` come from a loop that writes this port after each host.
fn voters_with_port(voters: &Text, template: &Text) -> Option<Text> {
    let span = voters.span();
    let (loop_text, _) = rest_of_line(template.as_str(), span)?.split_once("endfor")?;
    let [before_port, from_port] = *Vec::from_iter(loop_text.split("}}:")) else { return None };
    let after_port = from_port.trim_start_matches(|c: char| c.is_ascii_digit());

    // The only `{%` is that of the `for`, so no `if` or inner loop chooses the port.
    let is_simple_loop = before_port.contains('@') && before_port.matches("{%").count() == 1;
    let has_digits = after_port.len() < from_port.len();
    // `:909{{ loop.index }}` continues the port, but `:9093{{ "," if not loop.last }}` does not.
    let is_whole_port = !after_port.starts_with("{{") || after_port.split("}}").next()?.contains("loop.last");
    if !voters.slice().trim().is_all_hole() || !is_simple_loop || !has_digits || !is_whole_port {
        return None;
    }

    let loop_end = span.start as usize + loop_text.len();
    let colon_and_port = loop_end - from_port.len() - ":".len()..loop_end - after_port.len();
    let mut value = Text::hole(span);
    value.push_decoded("@", span);
    value.push_hole(span);
    value.push(template.slice().range(colon_and_port));
    value.push_decoded(",", span);
    value.push_hole(span);
    Some(value)
}

/// Returns the text from the start of `span` to the end of that line.
fn rest_of_line(template: &str, span: Span) -> Option<&str> {
    template.get(span.start as usize..)?.lines().next()
}

/// Returns `true` if a loop over hosts fills one of `variables`, as in `{% set _ = voters.append(host) %}`.
fn appends_hosts_to_variable(template: &str, variables: &HashSet<&str>) -> bool {
    let appends_to_variable = |body: &str| {
        let mut before_calls = body.split(".append(").take(body.matches(".append(").count());
        before_calls.any(|before| identifiers(before).last().is_some_and(|list| variables.contains(list)))
    };
    template.split_inclusive("endfor").any(|body| iterates_over_hosts(body) && appends_to_variable(body))
}

/// Returns `true` if the role or playbook in `folder` defines one of `variables` by iterating over hosts.
fn defines_variable_from_hosts(reader: &mut Reader<'_>, folder: &str, variables: &HashSet<&str>) -> bool {
    for name in ["defaults/main.yml", "vars/main.yml", "group_vars/all.yml"] {
        let Ok(file) = reader.open(&path::join(folder, name)) else { continue };
        let tree = reader.yaml(file);
        let Some(root) = tree.documents().first() else { continue };

        let mut values = variables.iter().filter_map(|variable| tree.str(tree.get(*root, variable)?.value));
        if values.any(iterates_over_hosts) {
            return true;
        }
    }
    false
}

/// Returns `true` if `line` has a loop that writes an entry such as `1@{{ host }}:9093` for each item of a list.
fn loops_over_voters(line: &str) -> bool {
    let body = line.split_once(" for ").and_then(|(_, rest)| rest.split_once("endfor"));
    body.is_some_and(|(body, _)| body.contains("@{{"))
}

/// Returns `true` if `text` has a list of hosts together with `for` or `join`. That excludes a single host, such as `groups.kafka[0]`.
fn iterates_over_hosts(text: &str) -> bool {
    identifiers(text).any(|word| HOST_LIST_VARIABLES.contains(&word))
        && identifiers(text).any(|word| matches!(word, "for" | "join"))
}

fn identifiers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric() && c != '_').filter(|word| !word.is_empty())
}
