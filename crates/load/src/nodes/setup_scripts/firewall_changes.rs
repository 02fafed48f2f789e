//! Extracts the changes that the commands of one script make to ufw or firewalld, and weakens those that may be for another machine.

use crate::shared::firewall::changes::{self, FirewallChange, FirewallStep};
use crate::shared::firewall::{reloads, tasks};
use crate::shared::prelude::*;
use kraftlint_model::network::firewall::{FirewallAction, FirewallManager, FirewallRule};

/// What one script does to firewalls.
pub(super) struct ScriptFirewallChanges {
    steps: Vec<StepOnHost>,
    /// The distinct known hosts to which the script sends firewall commands, for example with `ssh`.
    pub(super) remote_hosts: Vec<String>,
}

struct StepOnHost {
    /// The host to which the command is sent. `None` if the command is local, or the host is unknown.
    remote_host: Option<String>,
    step: FirewallStep,
}

impl ScriptFirewallChanges {
    pub(super) fn new(script: &Script) -> ScriptFirewallChanges {
        let steps = collect_steps(script);
        let remote_hosts = distinct(steps.iter().filter_map(|step| step.remote_host.clone()));
        ScriptFirewallChanges { steps, remote_hosts }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.steps.is_empty()
    }

    /// Returns the steps that may affect the machine that the script calls `machine_names`.
    pub(super) fn steps_on_machine(&self, machine_names: &[String]) -> impl Iterator<Item = FirewallStep> {
        self.steps.iter().filter_map(|StepOnHost { remote_host, step }| {
            if remote_host.as_ref().is_none_or(|host| machine_names.contains(host)) {
                return Some(step.clone());
            }
            // The other host may be an alias of this machine, so the rules that it gets may open a port here.
            if step.change.added_rules().is_empty() { None } else { as_uncertain(step) }
        })
    }
}

fn collect_steps(script: &Script) -> Vec<StepOnHost> {
    // `commands[i]` is the command of `steps[i]`.
    let (mut commands, mut steps) = (Vec::new(), Vec::new());
    let mut expects_no_later_reload = false;
    for command in script.commands.iter().filter(|command| !command.only_starts_commands) {
        let command_steps = steps_of_command(command);

        // A script that reloads the firewall itself, or that goes on to start Kafka, does not leave the reload to someone else.
        let reloads = command_steps.iter().any(|step| matches!(step.change, FirewallChange::Reload));
        expects_no_later_reload |= reloads || (!steps.is_empty() && starts_kafka(command));
        steps.extend(command_steps);
        commands.resize(steps.len(), command);
    }
    reloads::apply_reloads(&mut steps, expects_no_later_reload);

    let remote_hosts =
        commands.iter().map(|command| command.hosts.first().and_then(Text::known_str).map(str::to_owned));
    remote_hosts.zip(steps).map(|(remote_host, step)| StepOnHost { remote_host, step }).collect()
}

fn steps_of_command(command: &Command) -> Vec<FirewallStep> {
    let steps = tasks::command_steps(command, command.span);
    if steps.is_empty()
        && let Some(change) = indirect_change(command)
    {
        return changes::steps_for_any_firewall(&change, command.span);
    }
    steps
}

/// Returns what `command` may do if it touches the files of a firewall, or passes rules on in a way that is not analysed.
fn indirect_change(command: &Command) -> Option<FirewallChange> {
    const CONFIG_PATHS: [&str; 3] = ["/etc/ufw", "/etc/default/ufw", "/firewalld/"];
    const CLOSING_COMMANDS: [&str; 5] =
        ["ufw deny", "ufw reject", "ufw delete", "--remove-port", "--add-rich"];
    const OPENING_COMMANDS: [&str; 3] = ["ufw allow", "--add-port", "--add-service"];
    if matches!(command.program(), "ufw" | "firewall-cmd") {
        return None;
    }

    let mentions = |parts: &[&str]| {
        let mut words = command.texts().chain(command.writes.iter().map(Text::as_str));
        words.any(|word| parts.iter().any(|part| word.contains(part)))
    };
    if mentions(&CONFIG_PATHS) || mentions(&CLOSING_COMMANDS) || command.has_word("deny") {
        return Some(FirewallChange::unknown(command.span));
    }
    (mentions(&OPENING_COMMANDS) || command.has_word("allow"))
        .then(|| FirewallChange::may_open_any_port(command.span))
}

/// Returns `true` if `command` starts Kafka, directly or through `systemctl`.
pub(super) fn starts_kafka(command: &Command) -> bool {
    let is_kafka_unit = |word: &str| matches!(word.trim_end_matches(".service"), "kafka" | "confluent-kafka");
    let starts_unit = command.program() == "systemctl"
        && command.texts().any(|word| matches!(word, "start" | "restart" | "--now"));
    script::starts_server(command) || (starts_unit && command.texts().any(is_kafka_unit))
}

/// Weakens a `step` that may be for another machine: the result may open ports, but has no rule that closes one.
///
/// Returns `None` if nothing is left of the step.
pub(super) fn as_uncertain(step: &FirewallStep) -> Option<FirewallStep> {
    let removes_deny_rule =
        || step.change.removed_rules().iter().any(|rule| rule.action == FirewallAction::Deny);
    let change = match &step.change {
        FirewallChange::Add(_) | FirewallChange::AddUntracked(_) if !step.change.is_outgoing() => {
            let allow_rules = step.change.added_rules().iter().filter(|rule| rule.allows());
            FirewallChange::AddUntracked(allow_rules.map(FirewallRule::uncertain).collect())
        }
        FirewallChange::Remove(_) if removes_deny_rule() => FirewallChange::may_open_any_port(step.place),
        // firewalld's default zone is `public`. Another zone, such as `trusted`, may accept more.
        FirewallChange::SetDefaultZone(zone) if zone != "public" => {
            FirewallChange::may_open_any_port(step.place)
        }
        FirewallChange::Stop | FirewallChange::Disable => FirewallChange::may_open_any_port(step.place),
        // `ufw enable` is kept, because it only has an effect if another script has ufw rules for Kafka.
        FirewallChange::Start if step.manager == FirewallManager::Ufw => FirewallChange::Start,
        _ => return None,
    };
    Some(FirewallStep { change, ..*step })
}
