//! The advice of KL221: a listener that advertises localhost gets an address that others can reach, and the host keeps its own.

use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::listener_plan::{ListenerEntry, ListenerPlan};
use crate::base::advice::new_lines;
use crate::base::prelude::*;

/// The sentences that make `advertised` lead to `host`, and the fix. `None` if only the user can work that out.
pub(super) fn advice<'m>(
    cx: &Context<'m>,
    node: &'m Node,
    advertised: &AdvertisedListener<'m>,
    host: &str,
) -> Option<(Advice, Option<Fix>)> {
    // Each node needs an address of its own.
    if new_lines::sharing(cx, node, advertised.setting).next().is_some() {
        return None;
    }
    let mut plan = ListenerPlan::of(cx, node)?;
    if plan.advertised.is_none() {
        let entry = |a: &AdvertisedListener<'_>| {
            Some(ListenerEntry::new(a.listener.name, a.listener.host()?, a.listener.port()?))
        };
        plan.advertised = Some(node.advertised_listeners().iter().map(entry).collect::<Option<_>>()?);
    }
    plan.advertise(advertised.listener.name, host)?;
    let mut all = SettingAssignments::of(node);
    plan.assign(&mut all);

    // The node starts with a sample file of Kafka, which is not among the user's files.
    let is_in_image = node.built_image.is_some()
        && node.entrypoint.is_none()
        && advertised.setting.origin == SettingOrigin::Image;
    let lead = if is_in_image { "At the end of the properties file in its image," } else { "" };
    Some((all.advice_after(lead), all.fix(cx)))
}
