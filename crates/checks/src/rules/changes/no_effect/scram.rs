//! Users for SCRAM that a cluster with data does not get, because only formatting creates them.

use crate::base::changes::view::NodePair;
use crate::base::lookups::calls::{CalledRole, NodeCall};
use crate::base::lookups::scram_users;
use crate::base::platform::bitnami_logins::{self, BitnamiLogins, OF_BROKERS, OF_CLIENTS, OF_CONTROLLERS};
use crate::base::prelude::*;
use crate::rules::changes::advice::{tools_after, tools_before};
use crate::rules::changes::together::once;
use kraftlint_knowledge::script::{FormatCall, ScramUser, scram_users_of_format};

const SIDES: [CalledRole; 2] = [CalledRole::Brokers, CalledRole::Controllers];
const OF_BITNAMI: [&BitnamiLogins; 3] = [&OF_BROKERS, &OF_CLIENTS, &OF_CONTROLLERS];

/// What the cluster stores for one user and mechanism. `None` is unknown.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Credential {
    mechanism: Option<String>,
    name: Option<String>,
    password: Option<String>,
}

impl Credential {
    fn new(mechanism: Option<&str>, name: Option<&str>, password: Option<&str>) -> Credential {
        let [mechanism, name, password] = [mechanism, name, password].map(|part| part.map(str::to_owned));
        Credential { mechanism, name, password }
    }

    fn of(user: &ScramUser) -> Credential {
        Credential::new(user.mechanism.as_deref(), user.name.as_deref(), user.password.as_deref())
    }

    fn may_be(&self, other: &Credential) -> bool {
        let parts = [
            (&self.mechanism, &other.mechanism),
            (&self.name, &other.name),
            (&self.password, &other.password),
        ];
        parts.iter().all(|(one, other)| one.is_none() || other.is_none() || one == other)
    }

    fn create(&self) -> AdminTask {
        scram_users::create(self.mechanism.as_deref(), self.name.as_deref())
    }
}

pub(super) fn check(cx: &OneChange<'_>, out: &mut Sink) {
    let pairs =
        Vec::from_iter(cx.pairs_with_data().filter(|pair| pair.is_kraft() && cx.kept_dir(*pair).is_some()));
    let stored = stored(cx);

    let mut missing = Vec::new();
    for side in SIDES {
        out.extend(once(pairs.iter().copied(), |pair| of_node(cx, pair, side, &stored)));
        missing.extend(pairs.iter().filter_map(|pair| missing_login(cx, *pair, side, &stored)));
    }

    let reported = distinct(missing);
    out.extend(once(pairs.iter().copied(), |pair| in_format(cx, pair, &reported)));
    out.extend(once(pairs.iter().copied(), |pair| {
        OF_BITNAMI.iter().find_map(|logins| of_bitnami(cx, pair, logins, &reported))
    }));
}

/// All that the earlier files create, or log in with.
fn stored(cx: &OneChange<'_>) -> Vec<Credential> {
    let before = &cx.before.model;
    let mut all = Vec::from_iter(cx.old_cluster.scram_users.iter().map(Credential::of));
    for old in cx.earlier() {
        all.extend(old.format_calls.iter().flat_map(scram_users_of_format).map(|user| Credential::of(&user)));
        all.extend(OF_BITNAMI.iter().flat_map(|logins| created_by_bitnami(before, old, logins)));

        // KL961 reports another password for the same login.
        let logins = SIDES.into_iter().filter_map(|side| login(before, old, side));
        all.extend(logins.map(|own| Credential { password: None, ..own }));
    }
    distinct(all)
}

/// With what a node logs in to the others, if it uses SCRAM.
fn login(model: &Model, node: &Node, side: CalledRole) -> Option<Credential> {
    let call = NodeCall::of(side, node)?;
    let (mechanism, _) = call.mechanism().filter(|(mechanism, _)| mechanism.starts_with("SCRAM-"))?;
    if let Some(own) = call.login() {
        let password = own.password.as_deref().filter(|password| !password.contains([HOLE, '$']));
        return Some(Credential::new(Some(mechanism), Some(&own.user), password));
    }

    let logins = if side == CalledRole::Brokers { &OF_BROKERS } else { &OF_CONTROLLERS };
    created_by_bitnami(model, node, logins).pop().or(Some(Credential::new(Some(mechanism), None, None)))
}

fn missing_login(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    side: CalledRole,
    stored: &[Credential],
) -> Option<Credential> {
    let login = login(cx.model, pair.new, side)?;
    if stored.iter().any(|user| user.may_be(&login)) {
        return None;
    }

    let earlier = NodeCall::of(side, pair.old)?;
    let was_unknown = earlier.protocol.starts_with("SASL_") && earlier.mechanism().is_none();
    let has_peers = cx.later().any(|other| other.is_broker() && other != pair.new)
        || cx.model.instance_count(pair.new) != Some(1);
    let calls = side == CalledRole::Controllers || (pair.new.is_broker() && has_peers);
    (calls && !was_unknown).then_some(login)
}

fn of_node(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    side: CalledRole,
    stored: &[Credential],
) -> Option<Finding> {
    let login = missing_login(cx, pair, side, stored)?;
    let (mechanism, setting) = NodeCall::of(side, pair.new)?.mechanism()?;
    let setting = setting?;

    let user = login.name.as_ref().map_or("their user".to_owned(), |name| format!("the user `{name}`"));
    let message =
        format!("the nodes now need {user} for {mechanism}, but the earlier files do not create it");
    let finding = Finding::at(Code::KL965, setting.place(), message)
        .label("the users are in the cluster's metadata")
        .effect(Effect::CannotJoin, None)
        .help(
            "New users are not added to storage that is already formatted, so the other nodes reject a restarted node.",
        )
        .advise(
            tools_before(cx, pair.old)
                .run_after("First create the user: before this change,", login.create()),
        )
        .key(setting.key());
    Some(finding)
}

/// The `later` ones that are certainly new, and not `reported` yet.
fn added(earlier: &[Credential], later: &[Credential], reported: &[Credential]) -> Vec<Credential> {
    // An unknown user that is still there cannot be one of the others too.
    let candidates = Vec::from_iter(earlier.iter().filter(|old| old.name.is_some() || !later.contains(old)));

    let mut added = later.to_vec();
    added.retain(|new| !earlier.contains(new) && !candidates.iter().any(|old| old.may_be(new)));
    added.retain(|new| !reported.iter().any(|known| known.may_be(new)));
    added
}

fn in_format(cx: &OneChange<'_>, pair: NodePair<'_>, reported: &[Credential]) -> Option<Finding> {
    let earlier = Vec::from_iter(formats(pair.old, cx.old_cluster).iter().flat_map(created_by_format));
    for format in formats(pair.new, cx.cluster) {
        let users = added(&earlier, &created_by_format(format), reported);
        if users.is_empty() {
            continue;
        }

        // The value has a password, so neither side is shown.
        let message = "--add-scram has changed, but it has no effect on storage that is already formatted";
        return Some(
            advised(cx, pair, Finding::new(Code::KL965, format.tool, message), &users).key("--add-scram"),
        );
    }
    None
}

/// Its own format commands, or else those that all nodes share.
fn formats<'m>(node: &'m Node, cluster: &'m Cluster) -> &'m [FormatCall] {
    if node.format_calls.is_empty() { &cluster.formats } else { &node.format_calls }
}

fn created_by_format(format: &FormatCall) -> Vec<Credential> {
    let mut all = Vec::new();
    for user in scram_users_of_format(format) {
        // A salted password can only be compared as it is written.
        let value = format.add_scram.iter().find(|value| value.span().contains(user.span));
        let password = user.password.as_deref().or(value.and_then(Text::known_str));
        all.push(Credential::new(user.mechanism.as_deref(), user.name.as_deref(), password));
    }
    all
}

fn of_bitnami(
    cx: &OneChange<'_>,
    pair: NodePair<'_>,
    logins: &BitnamiLogins,
    reported: &[Credential],
) -> Option<Finding> {
    let NodePair { old, new } = pair;
    if old.image.family() != Family::Bitnami {
        return None;
    }

    let mechanisms = new.lookup(logins.mechanisms).known()?;
    let earlier =
        Vec::from_iter(OF_BITNAMI.iter().flat_map(|any| created_by_bitnami(&cx.before.model, old, any)));
    let users = added(&earlier, &created_by_bitnami(cx.model, new, logins), reported);
    let user = users.first()?;

    let (names, passwords) = (logins.names(cx.model, new), logins.passwords(new));
    let (key, place, what) = if !earlier.iter().any(|known| known.mechanism == user.mechanism) {
        (names.key, names.place, "is now used for another mechanism")
    } else if earlier.iter().any(|known| known.name == user.name) {
        (passwords.key, passwords.place, "has changed")
    } else {
        (names.key, names.place, "has changed")
    };

    // With PLAIN, which the scripts enable by default, the new login works after the restart.
    let severity = if mechanisms.contains("PLAIN") { Severity::Info } else { Severity::Warning };
    let message = format!("{key} {what}, but already formatted storage keeps its SCRAM users");
    Some(advised(cx, pair, Finding::new(Code::KL965, place, message), &users).severity(severity).key(key))
}

fn created_by_bitnami(model: &Model, node: &Node, logins: &BitnamiLogins) -> Vec<Credential> {
    if !bitnami_logins::are_used(node) {
        return Vec::new();
    }
    let mechanisms = match node.lookup(logins.mechanisms).known() {
        Some(list) => {
            list.split(',').map(str::trim).filter(|one| one.starts_with("SCRAM-")).map(Some).collect()
        }
        None => vec![None],
    };

    let (names, passwords) = (logins.names(model, node), logins.passwords(node));
    let mut all = Vec::new();
    for mechanism in mechanisms {
        for (position, name) in names.words.iter().enumerate() {
            all.push(Credential::new(mechanism, *name, passwords.at(position)));
        }
    }
    all
}

fn advised(cx: &OneChange<'_>, pair: NodePair<'_>, finding: Finding, users: &[Credential]) -> Finding {
    let (lead, create) = match users {
        [only] => ("Also", only.create()),
        _ => ("For each such user and SCRAM mechanism, also", Credential::default().create()),
    };
    finding
        .label("only creates users at the first start")
        .help("A new user or password is rejected, and an old password still works.")
        .advise(tools_after(cx, pair.new).run_after(lead, create))
}
