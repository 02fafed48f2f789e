//! Records how tasks and roles change the firewall of a host.

use super::roles;
use super::run::{PlaybookRun, TaskHosts, TaskRound};
use super::task::TaskCertainty;
use super::variables::VariableLayer;
use crate::shared::files::reader::contains_any_word;
use crate::shared::firewall::changes::{self, FirewallChange, FirewallStep};
use crate::shared::firewall::tasks as firewall;
use kraftlint_reading::jinja::JinjaValue;

impl PlaybookRun<'_, '_, '_> {
    /// Simulates a module such as `ufw` or `firewalld`, or a task that starts or stops a firewall's service.
    pub(super) fn run_firewall_module(&mut self, round: TaskRound<'_>) {
        let Some(place) = round.task.module_key.place() else { return };
        // `{{ item.from | default(omit) }}` leaves an option out, which an empty string represents here.
        let omit = JinjaValue::map([(JinjaValue::string("omit", place), JinjaValue::string("", place))]);
        let mut context = round.context.clone();
        context.variables.parameters.push(VariableLayer::Known(omit));

        let options =
            self.evaluate(round.host, &context, |evaluator| evaluator.render_value(&round.task.options));
        self.record_firewall_steps(round, firewall::task_steps(round.task.module_key, &options));
    }

    /// Records an unknown change of the firewall if a task writes or edits a `path` such as `/etc/ufw/user.rules`.
    pub(super) fn record_firewall_file_change(&mut self, round: TaskRound<'_>, path: &str) {
        if contains_any_word(path.as_bytes(), &firewall::FIREWALL_WORDS) {
            self.record_firewall_steps(
                round,
                round.task.module_key.place().map(changes::unknown_steps).unwrap_or_default(),
            );
        }
    }

    /// Adds `steps` to the firewall of the round's host, or to that of the host to which the task is delegated.
    pub(super) fn record_firewall_steps(&mut self, round: TaskRound<'_>, mut steps: Vec<FirewallStep>) {
        for step in &mut steps {
            step.is_conditional |= round.certainty != TaskCertainty::Always;
            // A task that may be meant for other hosts does not prove that the firewall of this one is on.
            if !round.certainty.is_likely()
                && matches!(step.change, FirewallChange::Start | FirewallChange::AssumeRunning)
            {
                step.change = FirewallChange::MayStart;
            }
        }

        let delegate = round
            .context
            .delegate
            .as_ref()
            .and_then(|name| self.render_text(round.host, round.context, name));
        let host = delegate.and_then(|name| self.host_number(name.as_str())).unwrap_or(round.host);
        if let Some(setup) = self.setups.get_mut(host)
            && self.budget.spend_bytes(size_of_val(steps.as_slice()))
        {
            setup.firewall.append(&mut steps);
        }
    }

    /// Records an unknown change of the firewall if a role that is not in the repository has a name such as `geerlingguy.firewall`.
    pub(super) fn record_missing_firewall_role(&mut self, role_entry: &JinjaValue, hosts: &TaskHosts) {
        let name = roles::name_in_entry(role_entry);
        let Some(place) = name.place() else { return };
        if !contains_any_word(name.raw_text().as_bytes(), &firewall::FIREWALL_WORDS)
            || !self.spend(hosts.len())
        {
            return;
        }
        for (host, _) in hosts {
            if let Some(setup) = self.setups.get_mut(*host) {
                setup.firewall.extend(changes::unknown_steps(place));
            }
        }
    }
}
