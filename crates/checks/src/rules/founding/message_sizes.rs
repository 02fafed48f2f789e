//! All brokers have one limit, and they and the topics accept what producers may send.

use super::outcome::{
    Founding, FoundingCheck, Judgement, Members, Missing, Outcome, Reliance, Sizes, Subject, does_not_apply,
    first_hole,
};
use crate::rules::prelude::*;
use crate::rules::sizes::accepted::{Accepted, UNKNOWN, is_internal};
use crate::rules::sizes::client_limits::{DEFAULT_REQUEST, MAX_REQUEST_SIZE};
use crate::rules::sizes::limits::{DEFAULT_LIMIT, MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES};
use model::inferred::Inferred;
use reading::state::{Number, State};

const WRITE_NUMBER: &str = "Write the number there, or give its variable a value.";
const COMPARE: &str = "Make sure that it fits the limits of the producers. Then accept this gap.";

const RELIES_ON: Reliance =
    Reliance { sizes: Some(sizes), ..Reliance::on(&[MESSAGE_MAX_BYTES], Members::Any) };

pub(crate) const CHECK: Founding =
    Founding { check: FoundingCheck::MessageSizes, judge, is_broken_by, relies_on: RELIES_ON };

fn is_broken_by(finding: &Finding) -> bool {
    matches!(finding.code, Code::KL401 | Code::KL403 | Code::KL406 | Code::KL412)
}

/// The most that a producer may send.
struct Request<'m> {
    client: &'m Client,
    bytes: i64,
    place: Span,
}

fn judge(cx: &Subject<'_>, _: &mut Sink) -> Judgement {
    let brokers = brokers(cx);
    if brokers.is_empty() {
        return does_not_apply("no broker is in these files");
    }

    let largest = largest_request(cx)?;
    let has_one_limit = cx.is_single_node() || cx.operator_sets(&[MESSAGE_MAX_BYTES]);
    if largest.is_none() && has_one_limit {
        return does_not_apply("no client is known to set a limit");
    }

    let accepted = inherited_limit(cx, &brokers)?;
    let Some(largest) = largest else {
        return does_not_apply(&format!(
            "no client is known to set a limit; brokers accept {accepted} bytes"
        ));
    };

    exclude_unknown_limits(cx)?;
    let state = cx.cluster.state.as_deref();
    let running = state.map(|state| Accepted::new(cx, cx.cluster, Some(state)));
    let in_files = lowest_limit(cx, &Accepted::new(cx, cx.cluster, None));
    let accepted = running.as_ref().map_or(in_files, |running| lowest_limit(cx, running));
    let Request { client, bytes, place } = largest;
    if bytes > accepted {
        let what = format!("{} may send {bytes} bytes, and some topics only accept {accepted}", client.name);
        let help = "Make sure that its own topics accept its messages. Then accept this gap.";
        return Err(Missing::to_supply(what, place, help));
    }
    exclude_topic_files(cx, bytes)?;
    if bytes > in_files {
        let what = format!("only the saved state shows that {bytes} bytes are accepted");
        return Err(Missing::beyond_files(what, place, "Add the limit of the cluster to the files."));
    }
    // Brokers that restart get the limit of their files.
    if let Some(Number { value, span }) = state.and_then(|state| lowest_saved(state, &brokers))
        && bytes > value
        && cx.settings.restarts.is_empty()
    {
        let what = format!("{} may send {bytes} bytes, but the saved state shows {value}", client.name);
        return Err(Missing::beyond_files(what, span, "Apply the files, and save the state again."));
    }
    Ok(Outcome::Holds(format!("producers send at most {bytes} bytes, and {accepted} are accepted")))
}

fn brokers<'m>(cx: &Subject<'m>) -> Vec<&'m Node> {
    cx.members.iter().copied().filter(|node| !node.is_controller() || node.is_broker()).collect()
}

fn sizes(cx: &Subject<'_>) -> Sizes {
    let brokers = brokers(cx);
    let sent = largest_request(cx).ok().flatten().map(|request| request.bytes);
    let topics = Accepted::new(cx, cx.cluster, cx.cluster.state.as_deref());
    let lowest = |inherited| topics.of_users().flatten().map(|cap| cap.bytes).fold(inherited, i64::min);
    Sizes { sent, accepted: (!brokers.is_empty()).then(|| inherited_limit(cx, &brokers).map(lowest)) }
}

/// What a topic without a limit of its own accepts.
fn inherited_limit(cx: &Subject<'_>, brokers: &[&Node]) -> Result<i64, Missing> {
    let in_files = common_limit(cx, brokers)?;
    let state = cx.cluster.state.as_deref();
    match state.and_then(|state| Accepted::new(cx, cx.cluster, Some(state)).inherited) {
        Some(cap) if cap.bytes == UNKNOWN => Err(changed_by_command(cap.place())),
        Some(cap) => Ok(cap.bytes),
        None => Ok(in_files),
    }
}

fn common_limit(cx: &Subject<'_>, brokers: &[&Node]) -> Result<i64, Missing> {
    let mut common = None;
    for node in brokers {
        let Ok(own) = cx.value(node, MESSAGE_MAX_BYTES)?.parse() else {
            return Err(cx.missing(node, MESSAGE_MAX_BYTES));
        };
        if *common.get_or_insert(own) != own {
            return Err(Missing::undecided(format!("{node} has another limit than the others"), node.anchor));
        }
    }
    Ok(common.unwrap_or_default())
}

fn largest_request<'m>(cx: &Subject<'m>) -> Result<Option<Request<'m>>, Missing> {
    let mut all = Vec::new();
    for client in cx.cluster.clients.iter().filter_map(|at| cx.model.clients.get(*at)) {
        all.extend(requests(client)?);
    }
    Ok(all.into_iter().max_by_key(|request| request.bytes))
}

fn requests(client: &Client) -> Result<Vec<Request<'_>>, Missing> {
    let what = || format!("{MAX_REQUEST_SIZE} of {} is not known", client.name);
    let mut all = Vec::new();

    for settings in model::producer_settings(client) {
        match (settings.get(MAX_REQUEST_SIZE), &client.incomplete) {
            (Some(Setting { value, .. }), _) => {
                let place = first_hole(value).unwrap_or(value.span());
                let bytes = value.number().ok_or_else(|| Missing::to_supply(what(), place, WRITE_NUMBER))?;
                all.push(Request { client, bytes, place });
            }
            // Its code may set a limit, or it may not produce at all.
            (None, _) if client.kind != ClientKind::Producer => {}
            (None, Some(gap)) => return Err(Missing::beyond_files(what(), gap.span, "Set it in that file.")),
            (None, None) => all.push(Request { client, bytes: DEFAULT_REQUEST, place: client.anchor }),
        }
    }
    Ok(all)
}

/// A file that no command applies may still be for this cluster, and for any of its topics.
fn exclude_topic_files(cx: &Subject<'_>, bytes: i64) -> Result<(), Missing> {
    let homes = [cx.cluster_of(cx.first), None];
    for topic in homes.iter().filter_map(|home| Inferred::of(cx.model).topic_files.get(home)).flatten() {
        let Some(limit) = topic.limit.as_ref().filter(|_| cx.concerns(topic.file, cx.first)) else {
            continue;
        };
        if limit.number::<i64>().is_none_or(|limit| limit < bytes) {
            let what =
                format!("the topic of this file may accept less than the {bytes} bytes that producers send");
            return Err(Missing::to_supply(what, limit.span(), COMPARE));
        }
    }
    Ok(())
}

fn changed_by_command(place: Span) -> Missing {
    Missing::to_supply(format!("a command changes {MESSAGE_MAX_BYTES}"), place, COMPARE)
}

fn exclude_unknown_limits(cx: &Subject<'_>) -> Result<(), Missing> {
    // Only a state shows whether a command has run.
    let state = cx.cluster.state.as_deref();
    let is_saved = state.is_some_and(|state| state.defaults.contains_key(MESSAGE_MAX_BYTES));
    for stored in cx.model.dynamic_settings() {
        if !is_saved && stored.key.as_str() == MESSAGE_MAX_BYTES && cx.concerns(stored.key.file(), cx.first) {
            return Err(changed_by_command(stored.key.span()));
        }
    }

    let topics = cx.cluster.topics.iter().filter_map(|at| cx.model.topics.get(*at));
    if let Some(file) = topics.clone().find_map(model::unread_config_file) {
        let what = format!("a file that was not found may set {MAX_MESSAGE_BYTES} of a topic");
        return Err(Missing::to_supply(what, file.span(), COMPARE));
    }
    for (key, value) in topics.flat_map(|topic| &topic.configs) {
        let hole = if key.as_str() == MAX_MESSAGE_BYTES { not_a_number(value) } else { first_hole(key) };
        if let Some(place) = hole {
            return Err(Missing::to_supply(
                format!("{MAX_MESSAGE_BYTES} of a topic is not known"),
                place,
                WRITE_NUMBER,
            ));
        }
    }
    Ok(())
}

fn not_a_number(value: &Text) -> Option<Span> {
    value.number::<i64>().is_none().then(|| first_hole(value).unwrap_or(value.span()))
}

/// The lowest limit of any topic. A producer may write to more topics than its settings name.
fn lowest_limit(cx: &Subject<'_>, accepted: &Accepted<'_>) -> i64 {
    let clients = cx.cluster.clients.iter().filter_map(|at| cx.model.clients.get(*at));
    let named = clients.flat_map(|client| &client.output.topics).map(|name| accepted.of_topic(name.as_str()));

    // Nothing shows that the file of a topic is applied.
    let rests_on_file = accepted.of_users().flatten().any(|cap| cap.is_of_topic_file());
    let inherited = if accepted.all_override && !rests_on_file { None } else { accepted.inherited };

    let all = accepted.of_users().chain(named).chain([inherited]);
    all.flatten().map(|cap| cap.bytes).min().unwrap_or_default()
}

/// The lowest limit that was in effect. The files may not have been applied yet.
fn lowest_saved(state: &State, brokers: &[&Node]) -> Option<Number> {
    let mut all = Vec::new();
    for (_, topic) in state.topics.iter().filter(|(name, _)| !is_internal(name)) {
        let default = Number { value: DEFAULT_LIMIT, span: topic.span };
        all.extend(topic.own.and_then(|own| own.max_bytes));
        all.extend(topic.in_effect.map(|shown| shown.max_bytes.unwrap_or(default)));
    }

    for node in brokers.iter().filter(|node| state.dynamic(node.id(), MESSAGE_MAX_BYTES).is_none()) {
        let Some(broker) = node.id().and_then(|id| state.brokers.get(&id)) else { continue };
        let Some(&span) = broker.listed.get(MESSAGE_MAX_BYTES) else { continue };
        let at_start = broker.from_file.get(MESSAGE_MAX_BYTES).and_then(|value| value.number());
        let at_start = at_start.unwrap_or(Number { value: DEFAULT_LIMIT, span });
        if node.lookup(MESSAGE_MAX_BYTES).known() != Some(&at_start.value.to_string()) {
            all.push(at_start);
        }
    }
    all.into_iter().min_by_key(|limit| limit.value)
}
