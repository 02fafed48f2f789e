//! No broker uses a controller listener as its inter-broker listener.

use super::outcome::{
    Founding, FoundingCheck, Judgement, Members, Missing, Outcome, ROLES, Reliance, Subject, USES_ZOOKEEPER,
    does_not_apply,
};
use crate::rules::prelude::*;

const NAMES: &str = "controller.listener.names";
const BY_NAME: &str = "inter.broker.listener.name";
const BY_PROTOCOL: &str = "security.inter.broker.protocol";

const RELIES_ON: Reliance = Reliance::on(&[NAMES, BY_NAME, BY_PROTOCOL, ROLES], Members::Any);

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::ControllerListener, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    matches!(finding.code, Code::KL210 | Code::KL216)
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    if cx.uses_zookeeper() {
        return does_not_apply(USES_ZOOKEEPER);
    }
    if cx.operator_sets(&[NAMES, BY_NAME, BY_PROTOCOL]) {
        return does_not_apply("the operator chooses both listeners");
    }

    let mut compared = 0;
    for node in cx.kraft_nodes() {
        // On a node that is only a controller, Kafka minds a listener that is chosen by name, from 4.0 on.
        let minds_name =
            node.settings.get(BY_NAME).is_some() && node.versions.meets(VersionSet::since((4, 0, 0)));
        if node.is_broker() || !node.is_controller() || minds_name {
            compare(cx, node)?;
            compared += 1;
        }
    }

    if compared == 0 {
        return does_not_apply("no broker is in these files");
    }
    Ok(Outcome::Holds(format!("it differs from the inter-broker listener on {}", count(compared, "node"))))
}

fn compare(cx: &Subject<'_>, node: &Node) -> Result<(), Missing> {
    let names = cx.value(node, NAMES)?;
    let key = [BY_NAME, BY_PROTOCOL].into_iter().find(|key| node.settings.get(key).is_some());
    let inter_broker = match key {
        Some(key) => cx.value(node, key)?,
        None => cx.value(node, BY_PROTOCOL).map_err(|_| cx.missing(node, BY_NAME))?,
    };

    if names.split(',').any(|name| name.trim().eq_ignore_ascii_case(inter_broker)) {
        return Err(Missing::undecided(format!("both listeners of {node} have the same name"), node.anchor));
    }
    Ok(())
}
