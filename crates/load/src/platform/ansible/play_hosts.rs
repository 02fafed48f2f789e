//! Works out which hosts the `hosts` key of a play selects.

use super::patterns;
use super::run::PlaybookRun;
use crate::shared::prelude::*;
use kraftlint_reading::jinja::{JinjaEvaluator, JinjaValue};

/// The numbers of the hosts that a play is for.
#[derive(Default)]
pub(super) struct PlayHosts {
    pub(super) certain: Vec<usize>,
    /// The further hosts that the play may be for, sorted.
    pub(super) possible: Vec<usize>,
    /// Whether the play is for no host but the certain ones, not even for one that the inventory does not list.
    pub(super) is_complete: bool,
}

impl PlayHosts {
    fn exactly(hosts: Vec<usize>) -> PlayHosts {
        PlayHosts { certain: hosts, possible: Vec::new(), is_complete: true }
    }

    fn at_least(hosts: Vec<usize>) -> PlayHosts {
        PlayHosts { certain: hosts, possible: Vec::new(), is_complete: false }
    }
}

impl PlaybookRun<'_, '_, '_> {
    /// Returns the hosts of a play. If its pattern is unknown, each host of the inventory is a possible one.
    pub(super) fn select_hosts(&self, play_yaml: &JinjaValue) -> PlayHosts {
        let Some(written) = play_yaml.get("hosts") else { return PlayHosts::default() };
        let inventory = &self.state.inventory;
        let any_host =
            || PlayHosts { possible: (0..inventory.hosts.len()).collect(), ..PlayHosts::default() };

        // A made-up inventory has a group for each play for Kafka, which is named after the play's whole pattern.
        if inventory.unlisted.is_some() && !address::is_loopback(written.raw_text()) {
            let group = inventory.group(written.raw_text());
            return group.map_or_else(any_host, |group| PlayHosts::at_least(group.hosts.clone()));
        }
        if let Some(likely) = &inventory.likely_hosts
            && likely.pattern == written.raw_text()
        {
            return PlayHosts::exactly(likely.hosts.clone());
        }
        self.render_host_pattern(written)
            .and_then(|pattern| self.hosts_matching(&pattern))
            .unwrap_or_else(any_host)
    }

    /// Evaluates the value of `hosts`, and joins a list into one pattern. Returns `None` if a part is unknown.
    fn render_host_pattern(&self, written: &JinjaValue) -> Option<String> {
        let value = JinjaEvaluator::new(&self.play, self.budget).render_value(written);
        let mut parts = Vec::new();
        for part in value.as_list() {
            parts.push(part.as_str()?);
        }
        let separator = if parts.iter().any(|part| part.contains(',')) { "," } else { ":" };
        Some(parts.join(separator))
    }

    /// Returns the hosts that match `pattern`, or `None` if they are unknown.
    fn hosts_matching(&self, pattern: &str) -> Option<PlayHosts> {
        if let Some(host) = self.host_number(pattern) {
            return Some(PlayHosts::exactly(vec![host]));
        }

        let inventory = &self.state.inventory;
        let certain = patterns::matching_hosts(inventory, pattern, self.budget)?;
        let is_in_pattern = |group: &String| {
            let mut names = pattern.split([',', ':', '&', '!', '[', ' ']).filter(|name| !name.is_empty());
            names.any(|name| inventory.may_mean_group(group, name))
        };
        if !self.state.uncertain_groups.iter().any(is_in_pattern) {
            return Some(PlayHosts { certain, possible: Vec::new(), is_complete: !inventory.is_dynamic });
        }
        // With `kafka:!old`, a host that may have joined `old` is no longer certain.
        if pattern.contains('!') {
            return None;
        }

        let certain_set: HashSet<usize> = certain.iter().copied().collect();
        let mut possible = Vec::new();
        for (number, host) in self.state.hosts.iter().enumerate() {
            if !certain_set.contains(&number) && host.possible_groups.iter().any(is_in_pattern) {
                possible.push(number);
            }
        }
        Some(PlayHosts { certain, possible, is_complete: false })
    }
}
