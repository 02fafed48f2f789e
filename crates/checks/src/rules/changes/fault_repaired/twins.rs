//! The steps for brokers that had one id. The older one keeps it.
//!
//! Its disk does not show whether the newer one has messages of its own: it may be a clone, and a broker fetches
//! replicas even while it is refused. So it is stopped, and the cluster shows whether anything is missing.

use super::steps::{self, COPY_TOPICS, is_dynamic_voter};
use crate::base::changes::view::Pair;
use crate::base::lookups::extra_controller::{has_own_place, is_extra};
use crate::base::platform::one_node::stands_alone;
use crate::base::prelude::*;
use crate::base::wording::on_disk::find_messages;
use crate::rules::changes::advice::remove_voter;

pub(super) struct Twins<'c, 'm> {
    cx: &'c OneChange<'m>,
    /// The node that gives up the id.
    copy: Pair<'m>,
    keeper: Pair<'m>,
    shared_id: i32,
    free_id: i32,
    /// Those of a broker that runs whichever of the two is stopped, or else those of the keeper.
    tools: Tools,
}

/// The node that keeps the id which this one gives up; if possible, one that had the same roles.
pub(super) fn keeper<'m>(cx: &OneChange<'m>, Pair { old, new }: Pair<'_>) -> Option<Pair<'m>> {
    let keepers = cx.pairs().filter(|other| other.old.id() == old.id() && other.new.id() == old.id());
    keepers.min_by_key(|other| other.old.roles() != old.roles()).filter(|_| old.id() != new.id())
}

impl<'c, 'm> Twins<'c, 'm> {
    /// `None` unless both were brokers.
    pub(super) fn of(cx: &'c OneChange<'m>, copy: Pair<'m>) -> Option<Twins<'c, 'm>> {
        let keeper = keeper(cx, copy).filter(|keeper| keeper.old.is_broker() && copy.old.is_broker())?;
        let (shared_id, free_id) = copy.old.id().zip(copy.new.id())?;
        let third = cx.pairs().find(|other| other.old.is_broker() && other.old.id() != Some(shared_id));
        let tools = Tools::in_revision(&cx.before.model, third.unwrap_or(keeper).old);
        Some(Twins { cx, copy, keeper, shared_id, free_id, tools })
    }

    pub(super) fn steps(&self) -> Vec<Advice> {
        let Twins { cx, copy, .. } = *self;
        let mut steps = if stands_alone(&cx.before.model, copy.old) {
            self.try_without_copy()
        } else {
            self.stop_workload()
        };
        steps.extend(steps::start_empty(cx, &[copy]));
        if is_dynamic_voter(copy.new) && !self.is_copy_newer() {
            let lead = "If neither node is older, and the quorum still has its old directory as a voter,";
            steps.push(remove_voter(&self.tools, lead));
        }
        steps.extend(steps::add_voters(cx, &[copy.new]));
        steps
    }

    /// Do the files show it? Then the voters have the address of the keeper, and no place for the copy.
    fn is_copy_newer(&self) -> bool {
        let before = &self.cx.before.model;
        has_own_place(before, self.keeper.old) && is_extra(before, self.copy.old, self.cx.earlier())
    }

    fn are_static_voters(&self) -> bool {
        self.copy.new.is_controller() && !is_dynamic_voter(self.copy.new) && !self.is_copy_newer()
    }

    fn try_without_copy(&self) -> Vec<Advice> {
        let mut steps = match self.is_copy_newer() {
            true => vec![self.see_who_serves().then(self.save_new_messages())],
            false => vec![self.choose_keeper(), self.save_new_messages().then(self.if_neither_is_older())],
        };
        let offsets = self.tools.run(Task::command("get-offsets", "--time -1"));
        steps.push(Advice::from("Note the end offsets, if a broker answers.").then(offsets));
        steps.extend([self.stop_copies(), self.bring_back_keeper(), self.check_topics()]);
        steps
    }

    /// The other pods stop too, so the cluster cannot be tried without the copy.
    fn stop_workload(&self) -> Vec<Advice> {
        let Twins { cx, copy, .. } = *self;
        let check = steps::check_for_messages(cx, &[copy.old]);
        let mut steps = vec![self.choose_keeper(), check.into(), Advice::Apply(copy.new.at, Apply::StopNode)];
        if self.are_static_voters() {
            steps.push(self.bring_back_keeper());
        }
        steps
    }

    fn see_who_serves(&self) -> Advice {
        let ask = self.tools.run(Task::command("broker-api-versions", "| grep id:"));
        Advice::from(format!("See which node serves as broker {}.", self.shared_id)).then(ask)
    }

    fn choose_keeper(&self) -> Advice {
        let (copy, keeper, shared, free) = (self.copy.new, self.keeper.new, self.shared_id, self.free_id);
        let lists = if self.are_static_voters() { " swap their addresses in every voter list," } else { "" };
        self.see_who_serves().then(format!(
            "The older of {keeper} and {copy} keeps this id and its disk. If neither is older, choose the one that \
             serves, or else the last to log `Successfully registered broker {shared}`. If {copy} keeps the id, give \
             {free} to {keeper} instead,{lists} and run kraftlint again."
        ))
    }

    fn save_new_messages(&self) -> Advice {
        let keeper = self.keeper.new;
        let unless = if keeper.is_controller() { " unless the majority needs it," } else { "" };
        format!(
            "If {keeper} no longer serves, stop it{unless} and back up its data: it drops what the other replicas \
             have lost. If clients may have written without it, both disks have messages of their own: {COPY_TOPICS} \
             If you cannot read them even after the leader election below, do not go on."
        )
        .into()
    }

    fn if_neither_is_older(&self) -> String {
        // No repair in place has worked each time.
        if is_dynamic_voter(self.copy.old) {
            return "If neither node is older, you also need that copy.".to_owned();
        }
        let find = find_messages(self.cx.before, &[self.copy.old]);
        format!(
            "If neither node is older, look for messages. {find} If a file is listed, you also need that copy."
        )
    }

    /// A second copy would take the id next.
    fn stop_copies(&self) -> Advice {
        let gives_up =
            |pair: &Pair<'_>| pair.old.id() == Some(self.shared_id) && pair.new.id() != pair.old.id();
        let copies = Vec::from_iter(self.cx.pairs().filter(gives_up));
        let stop = steps::for_each(self.cx, &copies, Apply::StopNode);
        if !copies.iter().any(|pair| pair.old.is_controller()) {
            return stop;
        }
        let names = join_nodes(copies.iter().map(|pair| pair.new));
        Advice::from(format!(
            "A majority of the voters must run without {names}, so first start those that are down."
        ))
        .then(stop)
    }

    fn bring_back_keeper(&self) -> Advice {
        // An empty voter would also vote for one whose metadata is behind.
        if self.are_static_voters() {
            return format!("Restart all nodes except {} with the new files. Only go on when they list all of your topics.", self.copy.new).into();
        }
        format!("Unless {} serves, restart it.", self.keeper.new).into()
    }

    /// The two have fought over the directory of each replica. That leaves partitions without a leader, on 3.9 even
    /// after a restart.
    fn check_topics(&self) -> Advice {
        let copy = self.copy.new;
        let elect = self
            .tools
            .run(Task::command("leader-election", "--election-type preferred --all-topic-partitions"));
        let list =
            self.tools.run_after("Then", Task::command("topics", "--describe --unavailable-partitions"));
        Advice::from(format!("Check that all topics work without {copy}.")).then(elect).then(list).then(format!(
            "It must list nothing, and no end offset may be lower than you noted. Otherwise {copy} may have the \
             only replica: do not go on without a copy of that topic."
        ))
    }
}
