//! Compares what a producer may send with what the cluster accepts.

use super::producers::{Basis, Producer};
use crate::base::prelude::*;
use crate::rules::sizes::accepted::{Accepted, Cap, UNKNOWN};
use model::inferred::Inferred;
use model::size_limits::NearbyLimits;

/// Where the largest message of a producer is accepted.
pub(super) enum Fit<'m> {
    Everywhere,
    /// Some topics reject it, but nothing shows that it is sent to one of those.
    Partly,
    /// Only a limit that may not apply, at this place, lets it pass.
    IfRaised(Span),
    /// The saved state accepts it, and the files do not.
    OnlyInState {
        /// The limits of its own topics in the files and in the state, if it is those that differ.
        own: Option<(Cap<'m>, Cap<'m>)>,
    },
    Nowhere {
        /// The highest limit that it can meet.
        cap: Cap<'m>,
        /// The same by the files alone, if that is too low as well.
        in_files: Option<Cap<'m>>,
    },
}

/// All that limits the messages of one cluster.
pub(super) struct Limits<'m> {
    pub(super) files: Accepted<'m>,
    with_state: Option<Accepted<'m>>,
    pub(super) nearby: NearbyLimits,
    /// The lowest limit of any topic.
    pub(super) lowest: i64,
    lowest_in_files: i64,
}

impl<'m> Limits<'m> {
    pub(super) fn of(cx: &OneCluster<'m>) -> Limits<'m> {
        let files = Accepted::new(cx, cx.cluster, None);
        let with_state = cx.state().map(|state| Accepted::new(cx, cx.cluster, Some(state)));
        let nearby = Inferred::of(cx.model).size_limits.nearby.get(&cx.at).copied().unwrap_or_default();

        let lowest_in_files = lowest(cx, &files);
        let lowest = with_state.as_ref().map_or(lowest_in_files, |running| lowest(cx, running));
        Limits { files, with_state, nearby, lowest, lowest_in_files }
    }

    /// By the saved state wherever that has an answer.
    pub(super) fn running(&self) -> &Accepted<'m> {
        self.with_state.as_ref().unwrap_or(&self.files)
    }

    pub(super) fn compare(&self, producer: &Producer<'_>) -> Fit<'m> {
        let topics = producer.topic_names();
        let rejects = |cap: &Cap<'_>| cap.bytes < producer.bytes && contradicts(producer, cap);
        let in_files = self.files.most(&topics).filter(rejects);
        let real = self.running().most(&topics).filter(|cap| cap.bytes != UNKNOWN);

        if let Some(cap) = real.or(in_files).filter(rejects) {
            return match self.raised_nearby(producer) {
                Some(place) if producer.basis == Basis::Name && !cap.is_from_state() => Fit::IfRaised(place),
                _ => Fit::Nowhere { cap, in_files },
            };
        }

        if in_files.is_none() && producer.bytes > self.lowest {
            return Fit::Partly;
        }
        if in_files.is_some() || producer.bytes > self.lowest_in_files {
            return Fit::OnlyInState { own: in_files.zip(real) };
        }
        Fit::Everywhere
    }

    /// A limit that may be high enough, such as that of a topic which code or Terraform creates.
    fn raised_nearby(&self, producer: &Producer<'_>) -> Option<Span> {
        let highest = self.nearby.most_accepted?;
        highest.bytes.is_none_or(|bytes| bytes >= producer.bytes).then_some(highest.place)
    }
}

/// Whoever lowers a limit in the files, beside a producer that sets none, knows what that one sends.
fn contradicts(producer: &Producer<'_>, lower: &Cap<'_>) -> bool {
    match producer.basis {
        Basis::Setting | Basis::Name => true,
        Basis::Default => lower.is_from_state(),
        Basis::LikelyDefault => false,
    }
}

/// A producer may write to more topics than its settings name.
fn lowest(cx: &OneCluster<'_>, accepted: &Accepted<'_>) -> i64 {
    let named =
        cx.clients().flat_map(|client| &client.output.topics).map(|name| accepted.of_topic(name.as_str()));

    // Nothing shows that the file of a topic is applied.
    let rests_on_file = accepted.of_users().flatten().any(|cap| cap.is_of_topic_file());
    let inherited = if accepted.all_override && !rests_on_file { None } else { accepted.inherited };

    let all = accepted.of_users().chain(named).chain([inherited]);
    all.flatten().map(|cap| cap.bytes).min().unwrap_or_default()
}
