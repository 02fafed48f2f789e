//! What keeps the check from holding, although no two limits are known to contradict each other.

use crate::base::diagnostic::gap::ComparedLimits;
use crate::base::founding_rule::{FoundingContext, Inconclusive, first_hole};
use crate::base::lookups::client_limits::MAX_REQUEST_SIZE;
use crate::base::lookups::size_limits::{DEFAULT_LIMIT, MAX_MESSAGE_BYTES, MESSAGE_MAX_BYTES, number};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{UNKNOWN, is_internal};
use crate::rules::sizes::comparison::{ClusterLimits, MessageFit, SOCKET_LIMIT, SizeComparison};
use crate::rules::sizes::producers::{Producers, UnknownLimitReason};
use kraftlint_model::clients::size_limits::{ForeignKey, ProducerDoubt};
use kraftlint_model::{Topic, UnattributedSizeLimit};
use kraftlint_reading::state::{ClusterState, StateNumber};

/// A limit that never takes effect does not show what a producer sends.
pub(super) fn of_libraries(limits: &ClusterLimits<'_>) -> Result<(), Inconclusive> {
    let Some(ForeignKey { place, library, effect, advice, .. }) = limits.nearby.foreign_key else {
        return Ok(());
    };
    let what = format!("this line sets a size limit under a name that {library} does not use, so {effect}");
    Err(Inconclusive::to_supply(what, place, GapKind::ForeignLimit { library, advice }))
}

pub(super) fn of_producers(producers: &Producers<'_>) -> Result<(), Inconclusive> {
    let Some((name, unknown)) = producers.unknown.first() else { return Ok(()) };
    let name = mention(name);
    let what = format!("the {MAX_REQUEST_SIZE} of {name} is not known");
    Err(match unknown {
        UnknownLimitReason::Value(value) => {
            Inconclusive::to_supply(what, first_hole(value).unwrap_or(value.span()), GapKind::UnknownLimit)
        }
        UnknownLimitReason::Settings(place) => {
            Inconclusive::beyond_files(what, *place, GapKind::UnknownProducerLimit)
        }
    })
}

/// Returns what a topic without a limit of its own accepts.
pub(super) fn of_brokers(
    cx: &FoundingContext<'_>,
    brokers: &[&Node],
    limits: &ClusterLimits<'_>,
) -> Result<i64, Inconclusive> {
    let mut in_files = DEFAULT_LIMIT;
    for node in brokers {
        in_files =
            number(cx.value(node, MESSAGE_MAX_BYTES)?).ok_or_else(|| cx.missing(node, MESSAGE_MAX_BYTES))?;
    }

    match cx.state().and(limits.running().inherited) {
        Some(cap) if cap.bytes == UNKNOWN => Err(changed_by_command(cap.place())),
        Some(cap) => Ok(cap.bytes),
        None => Ok(in_files),
    }
}

/// Passes if the producer fits, or may well fit with compression.
pub(super) fn of_comparison(
    compared: &SizeComparison<'_>,
    limits: &ClusterLimits<'_>,
) -> Result<(), Inconclusive> {
    let bottleneck = compared.bottleneck();
    if bottleneck.is_none() && matches!(compared.fit, MessageFit::Everywhere) {
        return Ok(());
    }

    let (what, place) = (both_limits(compared, limits), compared.producer.place());
    let unclear_producer = GapKind::UnclearProducer(size_limits(compared, limits));
    let unclear_topics = GapKind::UnclearTopics(compared.producer.bytes);
    if let Some(reason) = compared.unsure {
        let missing = if reason == ProducerDoubt::TestCode {
            Inconclusive::beyond_files
        } else {
            Inconclusive::to_supply
        };
        return Err(missing(format!("{what}; {}", why_unsure(reason)), place, unclear_producer));
    }
    match compared.fit {
        MessageFit::Partly => Err(Inconclusive::to_supply(what, place, unclear_topics)),
        MessageFit::IfRaised { topic, .. } => {
            Err(Inconclusive::to_supply(what, topic.limit.place, unclear_topics))
        }
        MessageFit::OnlyInState { .. } => {
            Err(Inconclusive::beyond_files(what, place, GapKind::LimitOnlyInState))
        }
        _ if bottleneck.is_some_and(|limit| compared.may_shrink_to(limit)) => Ok(()),
        _ => Err(Inconclusive::beyond_files(what, place, unclear_producer)),
    }
}

/// No file can show how well messages compress, so `--strict` does not ask for that.
pub(super) fn of_compression(compared: &SizeComparison<'_>, limits: &ClusterLimits<'_>) -> Inconclusive {
    let kind = GapKind::UnclearCompression(size_limits(compared, limits));
    Inconclusive::beyond_files(both_limits(compared, limits), compared.producer.place(), kind)
}

/// What the producer may send, and the lowest limit in its way.
fn size_limits(compared: &SizeComparison<'_>, limits: &ClusterLimits<'_>) -> ComparedLimits {
    let accepted = compared.bottleneck().unwrap_or(limits.lowest());
    ComparedLimits { sent: compared.producer.bytes, accepted }
}

/// What a producer may send, and what stands in its way.
fn both_limits(compared: &SizeComparison<'_>, limits: &ClusterLimits<'_>) -> String {
    let (producer, all) = (compared.producer, limits.running());
    let mut parts = vec![producer.may_send()];
    match compared.fit {
        MessageFit::Everywhere => {}
        MessageFit::Nowhere { cap, .. } => parts.push(all.describe(cap)),
        MessageFit::Partly => {
            let most =
                all.most(&producer.topic_names()).filter(|cap| cap.is_of_topic() && cap.bytes != UNKNOWN);
            let least = limits
                .strictest
                .filter(|cap| most.is_none_or(|most| cap.is_of_topic() && cap.bytes < most.bytes));
            parts.extend(match (most, least) {
                (Some(most), Some(least)) => {
                    Some(format!("{} {}, {}", all.who_accepts(most), size(most.bytes), all.describe(least)))
                }
                _ => most.or(least).map(|cap| all.describe(cap)),
            });
        }
        MessageFit::IfRaised { topic, cap } => {
            let name = topic.name.as_ref().map_or("a topic".to_owned(), |name| format!("topic {name}"));
            let limit = topic
                .limit
                .bytes
                .map_or("an unknown limit".to_owned(), |bytes| format!("a limit of {}", size(bytes)));
            parts.push(format!("{}, but {name} may be configured with {limit}", all.describe(cap)));
        }
        MessageFit::OnlyInState { .. } => {
            return format!("only the saved state shows that the cluster accepts {}", size(producer.bytes));
        }
    }

    let bottleneck = compared.bottleneck();
    let socket = compared.socket.filter(|(_, limit)| Some(limit.bytes) == bottleneck);
    parts.extend(socket.map(|(_, limit)| format!("{SOCKET_LIMIT} is {}", size(limit.bytes))));
    parts.join("; ") + &bottleneck.map(|limit| compared.condition(limit)).unwrap_or_default()
}

fn why_unsure(reason: ProducerDoubt) -> &'static str {
    match reason {
        ProducerDoubt::SeveralClusters => "the producer may write to another cluster in these files",
        ProducerDoubt::OtherAddress => {
            "the producer connects to an address that this cluster does not have in these files"
        }
        ProducerDoubt::OtherStage => "the producer's limit is for another stage or profile",
        ProducerDoubt::OtherModule => "the cluster seems to be for tests, an example or another module",
        ProducerDoubt::OtherPlatform => "the producer runs in Kubernetes, and this cluster in Compose",
        ProducerDoubt::NotInUse => "the producer's limit seems to be a sample, a test value or overridden",
        ProducerDoubt::TestCode => "the producer's path suggests a test or an example",
    }
}

/// Limits whose value or owner is not known only matter if they may not fit. Returns the highest.
pub(super) fn of_nearby_producers(limits: &ClusterLimits<'_>) -> Result<i64, Inconclusive> {
    let Some(UnattributedSizeLimit { place, bytes }) = limits.nearby.highest_producer_limit else {
        return Ok(0);
    };
    let (what, kind) = match bytes {
        Some(bytes) if bytes <= limits.lowest() => return Ok(bytes),
        Some(bytes) => (
            format!("a limit of {} was found that may belong to a producer", size(bytes)),
            GapKind::UnclearProducer(ComparedLimits { sent: bytes, accepted: limits.lowest() }),
        ),
        None => (
            "a producer sets a size limit whose value is not known".to_owned(),
            GapKind::ComputedProducerLimit(limits.lowest()),
        ),
    };
    Err(Inconclusive::to_supply(format!("{}, and {what}", limits.describe_lowest()), place, kind))
}

/// Limits of topics and brokers that may apply, and may be below what is `sent`.
pub(super) fn of_other_limits(
    cx: &FoundingContext<'_>,
    brokers: &[&Node],
    limits: &ClusterLimits<'_>,
    sent: i64,
) -> Result<(), Inconclusive> {
    of_topic_files(cx, sent)?;

    // Brokers that restart get the limit of their files.
    if let Some(StateNumber { value, span }) = cx.state().and_then(|state| lowest_saved(state, brokers))
        && sent > value
        && cx.settings.run.restarts.is_empty()
    {
        let what = format!(
            "producers allow messages of up to {}, but the saved state shows a limit of {}",
            size(sent),
            size(value)
        );
        return Err(Inconclusive::beyond_files(what, span, GapKind::LimitNotApplied));
    }

    let Some(UnattributedSizeLimit { place, bytes }) = limits.nearby.lowest_accepting_limit else {
        return Ok(());
    };
    let (what, kind) = match bytes {
        Some(bytes) if bytes >= sent => return Ok(()),
        Some(bytes) => (
            format!(
                "a topic or broker may accept only {}, but producers allow up to {}",
                size(bytes),
                size(sent)
            ),
            GapKind::UnclearTopicLimit(sent),
        ),
        None => (
            format!(
                "the limit of a topic or broker is not known; producers allow messages of up to {}",
                size(sent)
            ),
            GapKind::UnclearTopicLimit(sent),
        ),
    };
    Err(Inconclusive::to_supply(what, place, kind))
}

/// A file that no command applies may still be for this cluster, and for any of its topics.
fn of_topic_files(cx: &FoundingContext<'_>, bytes: i64) -> Result<(), Inconclusive> {
    let homes = [Some(cx.at), None];
    for topic in homes.iter().filter_map(|home| cx.model.topic_files.get(home)).flatten() {
        let Some(limit) = &topic.max_message_bytes else {
            continue;
        };
        if cx.concerns(topic.file, cx.first) && limit.number::<i64>().is_none_or(|limit| limit < bytes) {
            let what = format!(
                "the topic in this file may accept less than the {} that producers allow",
                size(bytes)
            );
            return Err(Inconclusive::to_supply(what, limit.span(), GapKind::UnclearTopicLimit(bytes)));
        }
    }
    Ok(())
}

fn changed_by_command(place: Span) -> Inconclusive {
    Inconclusive::to_supply(format!("a command changes {MESSAGE_MAX_BYTES}"), place, GapKind::LimitOfCommand)
}

/// Commands and resources that set a limit, but do not show which one is in effect.
pub(super) fn of_commands(cx: &FoundingContext<'_>) -> Result<(), Inconclusive> {
    // Only a state shows whether a command has run.
    let state = cx.state();
    let is_saved = state.is_some_and(|state| state.dynamic_defaults.contains_key(MESSAGE_MAX_BYTES));
    for stored in cx.model.dynamic_settings() {
        if !is_saved && stored.key.as_str() == MESSAGE_MAX_BYTES && cx.concerns(stored.key.file(), cx.first) {
            return Err(changed_by_command(stored.key.span()));
        }
    }

    let topics = cx.topics();
    if let Some(file) = topics.clone().find_map(Topic::unread_config_file) {
        let what = format!("a file that was not found may set a topic's {MAX_MESSAGE_BYTES}");
        return Err(Inconclusive::to_supply(what, file.span(), GapKind::LimitOfCommand));
    }
    for (key, value) in topics.flat_map(|topic| &topic.configs) {
        let hole = if key.as_str() == MAX_MESSAGE_BYTES { not_a_number(value) } else { first_hole(key) };
        if let Some(place) = hole {
            return Err(Inconclusive::to_supply(
                format!("a topic's {MAX_MESSAGE_BYTES} is not known"),
                place,
                GapKind::UnknownLimit,
            ));
        }
    }
    Ok(())
}

fn not_a_number(value: &Text) -> Option<Span> {
    value.number::<i64>().is_none().then(|| first_hole(value).unwrap_or(value.span()))
}

/// The lowest limit that was in effect. The files may not have been applied yet.
fn lowest_saved(state: &ClusterState, brokers: &[&Node]) -> Option<StateNumber> {
    let mut all = Vec::new();
    for (_, topic) in state.topics.iter().filter(|(name, _)| !is_internal(name)) {
        let default = StateNumber { value: DEFAULT_LIMIT, span: topic.span };
        all.extend(topic.overrides.and_then(|own| own.max_bytes));
        all.extend(topic.in_effect.map(|shown| shown.max_bytes.unwrap_or(default)));
    }

    for node in brokers.iter().filter(|node| state.dynamic_value(node.id(), MESSAGE_MAX_BYTES).is_none()) {
        let Some(broker) = node.id().and_then(|id| state.brokers.get(&id)) else { continue };
        let Some(&span) = broker.listed_keys.get(MESSAGE_MAX_BYTES) else { continue };
        let at_start = broker.static_settings.get(MESSAGE_MAX_BYTES).and_then(|value| value.number());
        let at_start = at_start.unwrap_or(StateNumber { value: DEFAULT_LIMIT, span });
        if node.lookup(MESSAGE_MAX_BYTES).known() != Some(&at_start.value.to_string()) {
            all.push(at_start);
        }
    }
    all.into_iter().min_by_key(|limit| limit.value)
}
