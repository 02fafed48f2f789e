//! Parses firewalld's rich rules, such as `rule family=ipv4 source address=10.0.0.0/24 port port=9093 protocol=tcp accept`.

use super::changes::{FirewallChange, FirewallEntryKind};
use super::values::{ineffective_rules, is_port_list, limit_to_addresses, may_be_tcp, rules_for_ports};
use kraftlint_model::network::firewall::{FirewallAction, FirewallRule, IneffectiveRuleReason};
use kraftlint_reading::source::Span;
use kraftlint_reading::text::Holes as _;

/// Returns the change that adds the rich rule `text`, which must not contain quotes.
///
/// If firewalld stores the rule and its position is known, `add_entry` builds the change from the key, kind and rules of the entry.
pub(super) fn add_rich_rule(
    text: &str,
    place: Span,
    add_entry: impl FnOnce(String, FirewallEntryKind, Vec<FirewallRule>) -> FirewallChange,
) -> FirewallChange {
    let words = RuleWords(text.split_whitespace().collect());

    // firewalld tries the rules that block before those that accept.
    let (action, kind) = if words.has_any(&["accept"]) {
        (FirewallAction::Allow, FirewallEntryKind::Last)
    } else if words.has_any(&["reject", "drop"]) {
        (FirewallAction::Deny, FirewallEntryKind::First)
    } else if text.has_hole() || words.0.len() < 2 {
        // The action may be in an unknown part, or the text is too short to be a whole rule.
        return FirewallChange::unknown(place);
    } else {
        // The rule only logs or marks packets, for example.
        return FirewallChange::none();
    };

    let protocol = words.protocol();
    if !may_be_tcp(protocol) || words.has_any(&["icmp-type"]) {
        return FirewallChange::none();
    }

    let mut rule = limit_to_addresses(
        words.address("source"),
        words.address("destination"),
        &FirewallRule::for_all(action, place),
    );
    rule.is_certain &= !text.has_hole();

    // A rule names either ports, as in `port port=9093`, or a service, as in `service name=kafka`.
    let ports = words.value("port=").or(words.value("name=")).unwrap_or_default();
    // firewalld refuses a rule with an address unless it also has `family=ipv4` or `family=ipv6`.
    let lacks_family = words.value("address=").is_some() && words.value("family=").is_none();
    if !text.has_hole() && (lacks_family || has_invalid_port_syntax(ports, protocol)) {
        return FirewallChange::AddUntracked(ineffective_rules(ports, &rule, IneffectiveRuleReason::Refused));
    }
    // A node connects from a random port, so a rule for a source port does not match.
    if words.has_any(&["source-port"]) {
        return FirewallChange::AddUntracked(ineffective_rules(
            ports,
            &rule,
            IneffectiveRuleReason::SourcePort,
        ));
    }
    // Priorities are not modelled, so the rule may come before or after any other.
    if words.value("priority=").is_some_and(|priority| priority != "0") {
        return FirewallChange::AddUntracked(rules_for_ports(ports, &rule.uncertain()));
    }
    add_entry(words.0.join(" "), kind, rules_for_ports(ports, &rule))
}

/// Returns `true` if firewalld rejects these numeric ports. It only accepts `PORT[-PORT]/PROTOCOL`, in rich rules and in `--add-port`.
pub(super) fn has_invalid_port_syntax(ports: &str, protocol: &str) -> bool {
    is_port_list(ports) && (ports.contains([':', ',']) || protocol.is_empty() || protocol.contains('/'))
}

/// The words of a rich rule.
struct RuleWords<'t>(Vec<&'t str>);

impl<'t> RuleWords<'t> {
    fn has_any(&self, keywords: &[&str]) -> bool {
        self.0.iter().any(|word| keywords.contains(word))
    }

    /// Returns the value of the first attribute with this `prefix`, such as `port=`.
    fn value(&self, prefix: &str) -> Option<&'t str> {
        self.0.iter().find_map(|word| word.strip_prefix(prefix))
    }

    /// Returns the protocol in `protocol value=tcp` or `port port=9093 protocol=tcp`, or an empty string.
    fn protocol(&self) -> &'t str {
        let prefix = if self.has_any(&["protocol"]) { "value=" } else { "protocol=" };
        self.value(prefix).unwrap_or_default()
    }

    /// Returns the address after `keyword`, which is `source` or `destination`. Without that keyword, the rule is for all addresses.
    ///
    /// `not`, `ipset=…` and `mac=…` are returned unchanged. They do not parse as addresses, which makes the rule uncertain.
    fn address(&self, keyword: &str) -> &'t str {
        match self.0.iter().skip_while(|word| **word != keyword).nth(1) {
            Some(word) => word.trim_start_matches("address="),
            None if self.value("family=") == Some("ipv6") => "::/0",
            None => "",
        }
    }
}
