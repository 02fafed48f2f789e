//! The advice of KL117 and KL124 for a controller that is listed at the port of its broker listener.
//!
//! That port is taken, so only the entry can be wrong. No peer is needed to see that.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::diagnostic::trace;
use crate::base::prelude::*;
use kraftlint_model::network::node_links::{LinkBarrier, NodeLink};

/// Gives the finding about the `entries` for one voter the corrected list, and a fix for these entries.
pub(super) fn correct_voter(cx: &OneCluster<'_>, entries: &[&NodeLink<'_>], mut finding: Finding) -> Finding {
    let Some((link, port)) = entries.iter().find_map(|link| Some((link, right_port(cx, link)?))) else {
        return finding;
    };

    let is_alone = cx.cluster.nodes.len() == 1 && cx.links.listed.len() == 1;
    finding.advice.truncate(1);
    if is_alone {
        finding =
            finding.help("The broker cannot reach a controller at this address, so it never registers.");
    }

    let lead = if is_alone { "" } else { "On every node," };
    let is_same_everywhere =
        cx.listed().iter().all(|list| list.text() == link.address.setting.value.as_str());
    let advice = match corrected_list(cx, link.from).filter(|_| is_same_everywhere) {
        Some(list) => list.advice_after(lead),
        None => {
            format!("In every voter list, change the port {} to {port}.", link.address.address.port).into()
        }
    };
    finding.advise(advice).fix_if(fix(cx, entries, port))
}

/// The port that leads to the controller listener, in place of one that leads to the broker.
pub(super) fn right_port(cx: &OneCluster<'_>, link: &NodeLink<'_>) -> Option<u16> {
    let LinkBarrier::WrongPort { through, listener: Some(of_broker) } = link.barrier()? else { return None };
    let node = link
        .to
        .filter(|node| node.is_controller() && link.address.id.is_none_or(|id| node.id() == Some(id)))?;
    let inner = node.controller_listeners()?.first()?.port()?;

    let port = match through {
        None => inner,
        Some(_) => {
            let mut ports = cx.process_of(node)?.instance.ports.iter();
            ports.find(|entry| entry.target.start == inner)?.published.filter(|range| range.start != 0)?.start
        }
    };
    // If clients are sent there, the two listeners have each other's ports.
    let advertised = node.advertised().and_then(|(_, all)| all.named(of_broker.name)?.port());
    (advertised != Some(port)).then_some(port)
}

/// The voters or bootstrap servers of a node, with the right ports. `None` unless its list is written out.
pub(super) fn corrected_list<'m>(cx: &OneCluster<'_>, node: &'m Node) -> Option<SettingAssignments<'m>> {
    let setting = cx.links.listed_on(node).first()?.address.setting;
    let mut list = setting.value.known_str()?.to_owned();
    for link in cx.links.listed_on(node).iter().rev() {
        if let Some(port) = right_port(cx, link) {
            list.replace_range(link.address.address.port.bounds(), &port.to_string());
        }
    }

    let mut seen = HashSet::default();
    let entries = Vec::from_iter(list.split(',').map(str::trim).filter(|entry| seen.insert(*entry)));
    let line = SettingAssignments::one(node, setting.key(), entries.join(","));
    (line.edits(cx).is_some() && !trace::is_rendered(setting.value.span(), cx.sources)).then_some(line)
}

/// There is none for a port in a variable, which the broker listener may use too.
fn fix(cx: &OneCluster<'_>, entries: &[&NodeLink<'_>], port: u16) -> Option<Fix> {
    let mut edits = Vec::new();
    for link in entries {
        let written = link.address.address.port;
        let has_own_variable =
            link.address.entry.spans().len() > 1 && written.variable_references().next().is_some();
        if has_own_variable || right_port(cx, link).is_some_and(|own| own != port) {
            return None;
        }
        edits.push(written.text().edit_at_source(written.bounds(), &port.to_string())?);
    }
    Fix::of(format!("give voter {} the port {port} in every list", entries.first()?.address.id?), edits)
}
