//! How a cluster gets another listener between its nodes.

use crate::base::changes::view::Pair;
use crate::base::lookups::calls::{Call, Side};
use crate::base::lookups::dynamic_quorum::SERVERS;
use crate::base::prelude::*;
use crate::base::wording::generated::{ListenerKeys, Part, input_of, listener_keys};
use crate::rules::changes::advice::{NEW_CLUSTER, full_stop, roll_out, tools_before};
use crate::rules::changes::rollout::peer::Obstacle;
use crate::rules::changes::rollout::refusals::Refusal;

const ADD_TO_CONTROLLERS: &str = "In the old files, add the new listener to the controllers, with a name and \
                                  a port of its own, at the end of controller.listener.names.";

/// A full stop, or else a way on which old and new nodes accept each other.
pub(super) fn get_past(cx: &OneChange<'_>, refusal: &Refusal<'_>) -> Advice {
    let full_stop = full_stop(refusal.new);
    let first = match refusal.obstacle {
        Obstacle::ScramPassword => {
            return "The cluster stores one SCRAM password for each user, and no restart changes it. Create a \
                    second user with the same rights, let the nodes log in as that one, and then delete the \
                    first."
                .into();
        }
        // What writes these logins has no place for a second user.
        Obstacle::User | Obstacle::Password
            if input_of(cx, refusal.new, Part::ControllerListener).is_some() =>
        {
            return full_stop;
        }
        Obstacle::User | Obstacle::Password => {
            "a second user with the same rights; then let the nodes log in as that one, and remove the old user \
             in a third restart"
        }
        Obstacle::Rights => "a super.users with both users, and keep both until all nodes have switched",
        Obstacle::Network => {
            "the new network beside the old one, each with a fixed `name:`, and drop the old one afterwards"
        }
        Obstacle::Certificate => "a key store for every node",
        Obstacle::Host(_) => {
            "the new names as network aliases, and keep the old ones until all nodes have switched"
        }
        _ => return switch_listener(cx, refusal.side, refusal.new),
    };
    full_stop.then(format!("To avoid the downtime, first roll out only {first}."))
}

/// A full stop, or else three rolling restarts.
pub(super) fn switch_listener(cx: &OneChange<'_>, side: Side, new: &Node) -> Advice {
    let mut full_stop = full_stop(new);
    let mechanism = Call::of(side, new).and_then(|call| call.mechanism());
    if mechanism.is_some_and(|(name, _)| name.starts_with("SCRAM-")) {
        full_stop =
            Advice::from("First make sure that the cluster has the SCRAM user of the nodes.").then(full_stop);
    }

    let part = match side {
        Side::Brokers => Part::InterBrokerListener,
        Side::Controllers => Part::ControllerListener,
    };
    // What writes this listener has no place for a second one.
    if let Some(input) = input_of(cx, new, part) {
        return full_stop.then(format!("If you cannot afford the downtime, leave {input} unchanged."));
    }

    let mut steps: Vec<Advice> = match side {
        Side::Brokers => {
            let ListenerKeys { all, inter_broker } = listener_keys(cx, new);
            let add = format!(
                "Add the new listener or mechanism to {all}, beside the old one. A listener needs a name \
                 and a port of its own."
            );
            vec![add.into(), format!("Switch {inter_broker} or the mechanism to it.").into()]
        }
        Side::Controllers => {
            vec![
                ADD_TO_CONTROLLERS.into(),
                "Make it the first name, and put its port into the voters.".into(),
            ]
        }
    };
    steps.push("Remove the old one.".into());
    full_stop
        .then("Or avoid the downtime, with a rolling restart after each step:")
        .then(Advice::Steps(steps))
}

/// The voters of a dynamic quorum only learn a new address from each other, so they must keep running.
pub(super) fn move_voters(cx: &OneChange<'_>, Pair { old, new }: Pair<'_>) -> Advice {
    if let Some(input) = input_of(cx, new, Part::ControllerListener) {
        return format!("Leave {input} unchanged. If the cluster needs another one, {NEW_CLUSTER}").into();
    }

    let mut steps = Vec::new();
    if !may_record_second_listener(new) {
        steps.push("Upgrade to Kafka 4.3 or later: 3.9 does not record a second listener.".into());
    }

    let describe = tools_before(cx, old).run(Task::command("metadata-quorum", "describe --status"));
    steps.extend([
        Advice::from(ADD_TO_CONTROLLERS).then(roll_out()),
        describe.then("Only go on if it shows the new listener for each voter."),
        format!("Make it the first name, put its port into {SERVERS}, and apply that in the same way.")
            .into(),
        "Remove the old one in the same way.".into(),
    ]);
    Advice::Steps(steps)
}

pub(super) fn may_record_second_listener(node: &Node) -> bool {
    !node.versions.within(VersionSet::before((4, 0, 0)))
}
