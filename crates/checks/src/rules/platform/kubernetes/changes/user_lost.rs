//! KL972: a program still needs the Secret of a KafkaUser that is removed, or gets another kind of login.

use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use kraftlint_model::kubernetes::applied::{ObjectLocation, SecretSource, SecretUse};

const LOGINS: [&str; 3] = ["scram-sha-512", "tls", "tls-external"];

pub(crate) fn check(cx: &WholeChange<'_>, out: &mut Sink) {
    let mut reported = HashSet::default();
    for need in &cx.model.applied.secret_uses {
        let Some(user) = earlier_user(cx, need) else { continue };
        if let Some(change) = loss(cx, need, user)
            && reported.insert((&user.location, need.secret.as_str()))
        {
            out.push(finding(cx, need, user, &change));
        }
    }
}

/// The objects that may make the Secret.
fn sources<'m>(model: &'m Model, need: &SecretUse) -> Vec<&'m SecretSource> {
    let named = model.applied.secrets.get(need.secret.as_str()).into_iter().flatten();
    named.filter(|source| may_meet(&source.location, &need.location)).collect()
}

fn may_meet(one: &ObjectLocation, other: &ObjectLocation) -> bool {
    let is_apart = one.is_generated && other.is_generated && one.folder != other.folder;
    !is_apart && (one.namespace == other.namespace || one.namespace.is_empty() || other.namespace.is_empty())
}

/// Stages use the same names, so the nearest one counts.
fn earlier_user<'m>(cx: &WholeChange<'m>, need: &SecretUse) -> Option<&'m SecretSource> {
    let nearness =
        |source: &SecretSource| path::common_folder(&source.location.folder, &need.location.folder).len();
    let all = sources(&cx.before.model, need);
    let most = all.iter().map(|source| nearness(source)).max()?;

    let mut nearest = all.into_iter().filter(|source| nearness(source) == most);
    nearest.next().filter(|source| source.authentication_type.is_some() && nearest.next().is_none())
}

fn loss(cx: &WholeChange<'_>, need: &SecretUse, user: &SecretSource) -> Option<String> {
    let (earlier, later) = (sources(&cx.before.model, need), sources(cx.model, need));
    let was = user.authentication_type.as_ref()?;
    let is_heir = |is: &&SecretSource| {
        is.location == user.location || earlier.iter().all(|old| old.location != is.location)
    };

    let Some(heir) = later.into_iter().find(is_heir) else {
        let variant = cx.before.model.variants.generated.get(&user.location.folder);
        return (!cx.may_be_unread(&[was.file()], variant)).then(|| "is removed".to_owned());
    };
    let (was, is) = (was.as_str(), heir.authentication_type.as_ref()?.as_str());
    (was != is && LOGINS.contains(&was) && LOGINS.contains(&is))
        .then(|| format!("changes from {was} to {is}"))
}

fn finding(cx: &WholeChange<'_>, need: &SecretUse, user: &SecretSource, change: &str) -> Finding {
    let message =
        format!("the KafkaUser {} {change}, which locks out the client {}", need.secret, need.program);
    let mut finding = Finding::at(Code::KL972, need.program.slice(), message)
        .label("needs the Secret of that user")
        .help("Strimzi deletes the old credentials.")
        .advise("Keep the user as it was until all clients have moved to another one.")
        .key(need.secret.as_str());

    let clusters = cx.model.strimzi().flat_map(|strimzi| &strimzi.clusters);
    let named = clusters.filter(|cluster| cluster.name.as_str() == user.cluster);
    let nearest =
        named.max_by_key(|cluster| path::common_folder(&cluster.folder, &user.location.folder).len());
    finding.cluster = nearest.and_then(|cluster| cx.cluster_of(cx.model.node(cluster.node)?));
    finding
}
