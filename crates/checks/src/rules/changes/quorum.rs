//! Whether a quorum is static or dynamic.

use crate::base::lookups::dynamic_quorum::image_needs_voters;
use crate::base::prelude::*;

pub(super) const MAKE_DYNAMIC: &str = "Keep the list until the quorum is dynamic. That requires Kafka 4.1 or \
    later, and an upgrade to kraft.version 1: `kraftlint explain KL956` has the steps.";

pub(super) const NEEDS_OWN_COMMAND: &str = "A dynamic quorum needs your own command in place of the image's \
    entrypoint, which stops without a voter list (`kraftlint explain KL126`).";

/// Would all of the later controllers start without their voter list?
pub(super) fn can_be_dynamic(cx: &OneChange<'_>) -> bool {
    !cx.later().any(|new| new.is_controller() && image_needs_voters(new))
}

/// The voter list of a node, unless it is empty.
pub(super) fn static_voters(node: &Node) -> Option<&Setting> {
    let (setting, voters) = node.voters()?;
    if voters.is_empty() { None } else { Some(setting) }
}
