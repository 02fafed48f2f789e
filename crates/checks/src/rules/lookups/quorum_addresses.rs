//! The addresses at which a node looks for controllers, and the controllers that each may stand for.

use crate::rules::lookups::voter_lists::has_static_voters;
use knowledge::kafka::address::HostPort;
use knowledge::kafka::list;
use knowledge::kafka::setting::Setting;
use knowledge::kafka::voter::{self, Server};
use model::Node;
use model::quorum::may_be_controller;
use reading::text::Slice;

/// A voter, or a bootstrap server of the quorum.
pub(crate) struct QuorumAddress<'m> {
    pub(crate) setting: &'m Setting,
    pub(crate) entry: Slice<'m>,
    pub(crate) id: Option<i32>,
    pub(crate) address: HostPort<'m>,
}

impl QuorumAddress<'_> {
    /// As far as the ids show.
    pub(crate) fn may_be(&self, node: &Node) -> bool {
        self.id.zip(node.id()).is_none_or(|(listed, own)| listed == own) && may_be_controller(node)
    }
}

/// `None` if the node has no list, or an entry cannot be read.
pub(crate) fn all(node: &Node) -> Option<Vec<QuorumAddress<'_>>> {
    let found = readable(node);
    let written = list::filled(found.first()?.setting.value.slice()).count();
    (found.len() == written).then_some(found)
}

pub(crate) fn readable(node: &Node) -> Vec<QuorumAddress<'_>> {
    let mut found = Vec::new();
    if let Some((setting, voters)) = node.voters()
        && has_static_voters(node) != Some(false)
    {
        for voter in voters.iter() {
            found.push(QuorumAddress { setting, entry: voter.entry, id: voter.id, address: voter.address });
        }
    } else if let Some(setting) = node.settings.get("controller.quorum.bootstrap.servers") {
        for Server { entry, address } in voter::bootstrap_servers(setting.value.slice()) {
            found.extend(address.map(|address| QuorumAddress { setting, entry, id: None, address }));
        }
    }
    found
}
