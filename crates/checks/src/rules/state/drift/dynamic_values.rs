//! KL940: a dynamic setting gives brokers another value than their files do.

use super::settings_differ;
use crate::base::advice::assignments::SettingAssignments;
use crate::base::advice::existing_data::CHECK_RETENTION;
use crate::base::context::state::{OneState, RunningNode};
use crate::base::lookups::ignored_setting_cost;
use crate::base::platform::operators::operator_updates;
use crate::base::prelude::*;
use crate::base::wording::generated::is_only_modelled;
use crate::rules::state::values::{canonical, in_files, quotable, setting};
use kraftlint_knowledge::kafka::data_keys::{DataAtStake, data_at_stake};
use kraftlint_reading::state::{ClusterState, StateValue};

/// One dynamic value that wins on one broker.
struct Override<'m> {
    node: &'m Node,
    id: Option<i32>,
    key: &'m str,
    stored: &'m StateValue,
    /// `None` if the user has not set the key.
    written: Option<&'m Setting>,
}

pub(crate) fn check(cx: &OneState<'_>, out: &mut Sink) {
    let mut alike = Groups::default();
    for member in cx.members.iter().filter(|member| member.new.serves_clients()) {
        let own = cx.broker(*member).into_iter().flat_map(|broker| broker.dynamic_settings.keys());
        for key in distinct(own.chain(cx.state.dynamic_defaults.keys())) {
            let Some(one) = Override::of(cx, *member, key) else { continue };
            alike.add((one.stored.span, in_files(one.node, key)), one);
        }
    }
    out.extend(alike.into_values().filter_map(|all| finding(cx, &all)));
}

impl<'m> Override<'m> {
    fn of(cx: &OneState<'m>, member: RunningNode<'m>, key: &'m str) -> Option<Override<'m>> {
        let (node, id) = (member.new, cx.real_id(member));
        let stored = cx.state.dynamic_value(id, key)?;
        let real = canonical(key, stored.known()?);

        let (was, is) = (in_files(member.old?, key)?, in_files(node, key)?);
        if real == was || real == is {
            return None;
        }
        // KL965 reports a change that it hides.
        let is_set = member.revisions().any(|node| setting(node, key).is_some());
        if was != is && is_set && !operator_updates(node, key) {
            return None;
        }

        let written = setting(node, key);
        if written.is_some() && is_only_modelled(cx, node, written) {
            return None;
        }
        let written = written.filter(|written| written.origin != SettingOrigin::Image);
        Some(Override { node, id, key, stored, written })
    }

    /// A key that the files leave out may be managed with `kafka-configs` on purpose.
    fn severity(&self, cx: &Context<'_>) -> Option<Severity> {
        if self.written.is_some() || data_at_stake(self.key).is_some() {
            return Some(settings_differ::severity(cx, self.node, self.key));
        }
        ignored_setting_cost::matters(self.key).then_some(Severity::Info)
    }
}

fn finding(cx: &OneState<'_>, all: &[Override<'_>]) -> Option<Finding> {
    let first = all.first()?;
    let Override { node, key, stored, written, .. } = *first;

    let names = join_nodes(all.iter().map(|one| one.node));
    let run = if all.len() == 1 { "runs" } else { "run" };
    let message =
        format!("{names} {run} with {}, but the files {}", describe(cx, key, stored), in_words(cx, written));
    let mut finding = match written {
        Some(written) => Finding::at(Code::KL940, written.place(), message).label("not in effect"),
        None => Finding::new(Code::KL940, node.anchor, message).label(format!("does not set {key}")),
    };

    for one in all {
        finding = finding.node(one.node).related_if(one.written, "here too");
    }
    if data_at_stake(key) == Some(DataAtStake::Retention) {
        finding = finding.precaution(CHECK_RETENTION);
    }
    let finding = finding.related(stored.span, "stored in the cluster").severity(first.severity(cx)?);
    Some(finding.key(key).help(help(cx, first)?))
}

fn in_words(cx: &Context<'_>, written: Option<&Setting>) -> String {
    let Some(written) = written else { return "do not set it".to_owned() };
    match quotable(cx, written.key(), written.value.known_str(), written.value.span()) {
        Some(text) => format!("have {}={text}", written.key()),
        None => "have another value".to_owned(),
    }
}

fn help(cx: &OneState<'_>, one: &Override<'_>) -> Option<Advice> {
    let Override { node, id, key, stored, .. } = *one;
    if operator_updates(node, key) {
        let keep = match quotable(cx, key, stored.known(), stored.span) {
            Some(text) => SettingAssignments::one(node, key, text).advice_after("To keep the running value,"),
            None => "To keep the running value, copy it into the files.".into(),
        };
        return Some(Advice::from("The operator overwrites it once it has these files.").then(keep));
    }

    let undo = KafkaTools::of(cx, node).run_after(
        "Otherwise, once all brokers have started with these files,",
        let_files_win(cx.state, id, node, key)?,
    );
    Some(
        Advice::from("It overrides the files, even after a restart. If it is right, copy it into them.")
            .then(undo),
    )
}

/// `the dynamic setting num.io.threads=4`
pub(crate) fn describe(cx: &Context<'_>, key: &str, stored: &StateValue) -> String {
    match quotable(cx, key, stored.known(), stored.span) {
        Some(value) => format!("the dynamic setting {key}={value}"),
        None => format!("a dynamic {key}"),
    }
}

/// The command after which the broker with this `id` has the value of `node`.
pub(crate) fn let_files_win(
    state: &ClusterState,
    id: Option<i32>,
    node: &Node,
    key: &str,
) -> Option<AdminTask> {
    let has_own =
        |id: &i32| state.brokers.get(id).is_some_and(|broker| broker.dynamic_settings.contains_key(key));
    let action = match id.filter(has_own) {
        Some(id) => format!("--entity-name {id} --delete-config {key}"),
        // With eligible leader replicas, Kafka refuses to delete this one.
        None if key == "min.insync.replicas" => {
            format!("--entity-default --add-config {key}={}", in_files(node, key)?.parse::<u16>().ok()?)
        }
        None => format!("--entity-default --delete-config {key}"),
    };
    Some(AdminTask::command("configs", format!("--alter --entity-type brokers {action}")))
}
