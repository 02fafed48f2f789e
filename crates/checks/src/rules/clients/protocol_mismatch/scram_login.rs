//! KL807: a client whose user for SCRAM is created with another password, or for the other mechanism.

use super::without_address;
use crate::base::lookups::scram_users::{self, ScramUserDifference};
use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    if cx.cluster.scram_users.is_empty() {
        return;
    }
    let mut seen = HashSet::default();
    for connection in cx.connections() {
        if let Some(finding) = refused(cx, connection)
            && seen.insert((connection.caller, connection.key))
        {
            out.push(finding);
        }
    }
    out.extend(without_address::check(cx, |connection| {
        let listener = connection.answering_broker()?.listener.entry;
        Some(refused(cx, connection)?.related_value(listener, "the listener with the client's protocol"))
    }));
}

fn refused(cx: &OneCluster<'_>, connection: &ClientConnection<'_>) -> Option<Finding> {
    connection
        .answering_broker()
        .map(|answer| answer.node)
        .filter(|node| !node.image.facts.creates_scram_users)?;
    let own = connection.credentials(cx.model, cx.cluster);
    let mechanism = own.mechanism.known().filter(|mechanism| mechanism.starts_with("SCRAM-SHA-"))?;
    let user = own.user.known()?;
    let (command, difference) = scram_users::difference(cx, user, mechanism, own.password.known())?;
    let (fault, advice) = difference.words(mechanism);
    let used = match difference {
        ScramUserDifference::Password => &own.user,
        ScramUserDifference::Mechanism => &own.mechanism,
    };
    let message =
        format!("{} authenticates as {user}, but that user is created {fault}", caller_of(connection));
    let place = used.setting().map_or(connection.address, |setting| setting.name.slice());
    let finding = Finding::at(Code::KL807, place, message)
        .label("the client's credentials")
        .related(command, "creates the user");
    let help =
        format!("Authentication fails, unless the user has been changed since it was created. {advice}");
    Some(finding.severity(Severity::Warning).help(help).key(connection.key))
}
