//! KL962 for a KafkaTopic: the topic keeps less than it did.

use super::topics;
use crate::base::changes::whole::WholeChange;
use crate::base::prelude::*;
use crate::rules::changes::retention_lowered::{LIMITS, RetentionLimit, lost_by_policy};
use crate::rules::changes::values::EffectiveNumber;
use kraftlint_model::TopicResource;

const POLICY: &str = "cleanup.policy";

/// A topic in one revision, with a broker for the values that it does not set.
#[derive(Clone, Copy)]
struct Side<'m> {
    topic: &'m TopicResource,
    broker: Option<&'m Node>,
}

impl<'m> Side<'m> {
    fn limit(self, limit: &RetentionLimit) -> Option<i64> {
        match self.topic.config(limit.topic_key?) {
            Some(own) => own.number(),
            None => Some(EffectiveNumber::of(self.broker?, limit.key)?.value),
        }
    }

    fn policy(self) -> Option<&'m str> {
        match self.topic.config(POLICY) {
            Some(own) => own.known_str(),
            None => self.broker?.lookup("log.cleanup.policy").known(),
        }
    }
}

pub(crate) fn check(cx: &WholeChange<'_>, out: &mut Sink) {
    for change in topics::of(cx).iter().filter(|change| change.old.is_unpatched) {
        let Some(topic) = change.new.filter(|new| new.is_managed && new.is_unpatched) else { continue };
        let old = Side { topic: change.old, broker: change.broker.map(|broker| broker.old) };
        let new = Side { topic, broker: change.broker.map(|broker| broker.new) };

        let mut found = Vec::from_iter(LIMITS.iter().filter_map(|limit| lower_limit(old, new, limit)));
        found.extend(stricter_policy(old, new));
        out.extend(found.into_iter().map(|finding| change.about_it(cx, finding)));
    }
}

fn lower_limit(old: Side<'_>, new: Side<'_>, limit: &RetentionLimit) -> Option<Finding> {
    // Compaction alone knows no limits.
    if new.policy().is_some_and(|policy| !policy.contains("delete")) {
        return None;
    }

    let (was, is) = limit.lowered(old.limit(limit)?, new.limit(limit)?)?;
    let message =
        format!("the retention of the KafkaTopic {} is lowered from {was} to {is}", new.topic.title);
    let finding = at_key(old, new, limit.topic_key?, &was, message)?;
    Some(finding.help(kafka_deletes(&format!("what exceeds {is}"))))
}

fn stricter_policy(old: Side<'_>, new: Side<'_>) -> Option<Finding> {
    let (was, is) = (old.policy()?, new.policy()?);
    let lost = lost_by_policy(was, is)?;

    let title = &new.topic.title;
    let message = format!("{POLICY} of the KafkaTopic {title} changes from {was} to {is}, so it keeps less");
    Some(at_key(old, new, POLICY, was, message)?.help(kafka_deletes(lost)))
}

/// `None` if the topic never sets the key: then it is the brokers that have changed.
fn at_key(old: Side<'_>, new: Side<'_>, key: &str, was: &str, message: String) -> Option<Finding> {
    let finding = match (old.topic.config(key), new.topic.config(key)) {
        (_, Some(value)) => Finding::at(Code::KL962, value.slice(), message).label(format!("was {was}")),
        (Some(_), None) => Finding::new(Code::KL962, new.topic.object.name.span(), message)
            .label(format!("has the brokers' value now; it was {was}")),
        (None, None) => return None,
    };
    Some(finding.key(key))
}

fn kafka_deletes(lost: &str) -> String {
    format!(
        "Soon after this is applied, Kafka deletes {lost}, permanently. Keep the old value until no \
         consumer needs these messages."
    )
}
