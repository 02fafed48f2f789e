//! The one step between a comparison and "holds" or "does not apply".
//!
//! A check compares what was read, and declares what it relies on. If something that was seen and
//! not used touches that, the answer is "not known".

use crate::base::outcome::{Members, Missing, OPEN_PORT, Reliance, Subject};
use crate::base::platform::reserved_keys;
use crate::base::prelude::*;
use crate::base::wording::supply;
use crate::run::founding::barriers;
use knowledge::neighbour::variables::is_message_size_limit;
use model::finished::Finished;
use model::guess::Premise;
use model::inferred::Inferred;
use model::loose_end::{Cause, LooseEnd, Touch};
use model::quorum::may_be_controller;
use model::{Doubt, is_finished};

/// All that may keep the files from showing the truth about a node.
const SOURCES: [fn(&Guard<'_>, &Node) -> Option<Missing>; 4] = [doubts, loose_ends, guesses, barriers];

const META: &str = "meta.properties";
const CLUSTER_ID: &str = "cluster.id";

const WRITE_IT_DOWN: &str = "Make this change in the files of the nodes, and remove the command.";
const RENDER: &str = "Add --render, so that the overlay is applied.";

struct Guard<'m> {
    cx: &'m Subject<'m>,
    reliance: &'m Reliance,
    port: Option<u16>,
}

/// Passes if nothing touches what the check relies on.
pub(super) fn pass(cx: &Subject<'_>, reliance: &Reliance) -> Result<(), Missing> {
    let guard = Guard { cx, reliance, port: reliance.port.and_then(|port| port(cx)) };
    for node in &cx.members {
        if let Some(missing) = SOURCES.iter().find_map(|source| source(&guard, node)) {
            return Err(Missing { lack: reliance.lack, ..missing });
        }
    }
    Ok(())
}

/// Does the guard look at the value behind this doubt? If it passes then, the doubt is settled.
pub(super) fn weighs(reliance: &Reliance, doubt: &Doubt) -> bool {
    match (doubt.about, doubt.subject.as_deref()) {
        (Aspect::Settings, Some(key)) => {
            reliance.keys.contains(&"message.max.bytes") && is_message_size_limit(key)
        }
        (Aspect::Files, Some(META)) => reliance.keys.contains(&CLUSTER_ID),
        _ => false,
    }
}

impl Guard<'_> {
    /// What the check relies on, in words, if it is touched.
    fn touched(&self, node: &Node, touch: Touch) -> Option<String> {
        let mut keys = self.reliance.keys.iter().filter(|key| self.may_change(node, key));
        match touch {
            Touch::Key(key) => keys.any(|own| *own == key).then(|| format!("{key} of {node}")),
            Touch::AnyKey => keys.next().map(|_| format!("the settings of {node}")),
            Touch::Copies => self.counts(node).then(|| format!("the number of copies of {node}")),
            Touch::Ports => self.port.map(|port| format!("port {port} for {node}")),
        }
    }

    /// Saved files show what a node runs with, whatever has made them.
    fn may_change(&self, node: &Node, key: &str) -> bool {
        let is_saved = match key {
            CLUSTER_ID => {
                node.metas.iter().any(|meta| Finished::of(self.cx.model).files.contains(&meta.file))
            }
            _ => is_finished(self.cx.model, node),
        };
        !is_saved && !reserved_keys::has(node, key)
    }

    /// An operator gives each further copy an id of its own.
    fn counts(&self, node: &Node) -> bool {
        match self.reliance.members {
            _ if supply::is_left_to_operator(node, "node.id") || is_finished(self.cx.model, node) => false,
            Members::Any => false,
            Members::Controllers => may_be_controller(node),
            Members::All => true,
        }
    }
}

fn doubts(guard: &Guard<'_>, node: &Node) -> Option<Missing> {
    // Nearly no deployment has any.
    if guard.cx.model.deployment_of(node.process).is_some_and(|own| own.doubts().next().is_none()) {
        return None;
    }

    let aspects = [Aspect::Count, Aspect::Settings, Aspect::Files, Aspect::Ports];
    let mut all = aspects.into_iter().flat_map(|about| guard.cx.model.doubts(node, about));
    all.find_map(|doubt| {
        let (touch, help) = meaning(guard, node, doubt)?;
        let what = format!("{} may differ from the files", guard.touched(node, touch)?);
        Some(Missing::to_supply(what, doubt.span, help))
    })
}

/// What a doubt touches, and what helps.
fn meaning(guard: &Guard<'_>, node: &Node, doubt: &Doubt) -> Option<(Touch, &'static str)> {
    match (doubt.about, doubt.subject.as_deref()) {
        (Aspect::Count, _) => Some((Touch::Copies, WRITE_IT_DOWN)),
        (Aspect::Settings, None) => Some((Touch::AnyKey, RENDER)),
        (Aspect::Files, Some(META)) if may_format(guard.cx, node, doubt.span.file) => {
            Some((Touch::Key(CLUSTER_ID), supply::META_FILE))
        }
        (Aspect::Files, Some(file)) if is_file_of_server(file) => Some((Touch::AnyKey, WRITE_IT_DOWN)),
        (Aspect::Ports, Some(port)) if port.parse().ok() == guard.port => Some((Touch::Ports, OPEN_PORT)),
        _ => None,
    }
}

/// May a command in this file give the node another id than those that were compared?
fn may_format(cx: &Subject<'_>, node: &Node, file: FileId) -> bool {
    let is_compared = cx.cluster.formats.iter().any(|format| cx.sources.origin(format.tool).file == file);
    let has_own =
        !node.formats.is_empty() || !node.metas.is_empty() || supply::cluster_id(cx, node).is_some();
    node.process.is_none() && !has_own && !is_compared
}

fn is_file_of_server(file: &str) -> bool {
    matches!(path::file_name(file), "server.properties" | "broker.properties" | "controller.properties")
}

fn loose_ends(guard: &Guard<'_>, node: &Node) -> Option<Missing> {
    let all = Inferred::of(guard.cx.model).loose_ends.get(&node.at)?;
    all.iter().find_map(|end| Some(explain(end, &guard.touched(node, end.touches)?)))
}

fn explain(end: &LooseEnd, thing: &str) -> Missing {
    let (what, help) = match end.cause {
        Cause::Command => (format!("a command may change {thing}"), WRITE_IT_DOWN),
        Cause::OtherTool => (format!("another tool may change {thing}"), supply::FINISHED_FILE),
        Cause::Variable => (
            format!("another value of this variable changes {thing}"),
            "Check with that value: pass it with --env or --env-file, or move it into .env.",
        ),
        Cause::Unread => {
            (format!("a file that was not read may add nodes, or change {thing}"), supply::FINISHED_FILE)
        }
        Cause::Renamed => (format!("other names may not lead to {thing}"), RENDER),
        Cause::EachMachine => (format!("{thing} depends on the number of machines"), supply::FINISHED_FILE),
        Cause::Computed => (
            format!("{thing} is worked out at its start, so it may differ from the others"),
            supply::META_FILE,
        ),
        Cause::OtherSites => (
            format!("{thing} must fit the nodes at other sites, and was not compared with them"),
            "Compare the offsets, voters and cluster ids of all sites. Then accept this gap.",
        ),
        Cause::Firewall => (format!("a firewall that was not read may close {thing}"), OPEN_PORT),
        Cause::Policy => (format!("a policy that was not read may close {thing}"), OPEN_PORT),
    };
    Missing::to_supply(what, end.place, help)
}

/// A value that loading only takes to be final.
fn guesses(guard: &Guard<'_>, node: &Node) -> Option<Missing> {
    let guesses = &Inferred::of(guard.cx.model).guesses;
    if !guesses.may_replace_text() {
        return None;
    }

    for key in guard.reliance.keys {
        let Some(place) = node.settings.get(key).map(|setting| setting.value.span()) else { continue };
        if guesses.at(place).any(|guess| matches!(guess.premise, Premise::AsWritten))
            && let Some(thing) = guard.touched(node, Touch::Key(key))
        {
            return Some(Missing::to_supply(
                format!("{thing} may be replaced"),
                place,
                supply::FINISHED_FILE,
            ));
        }
    }
    None
}

/// Containers and policies that were read, but of which no rule can tell whether they close the port.
fn barriers(guard: &Guard<'_>, node: &Node) -> Option<Missing> {
    let (barrier, place) = barriers::around(guard.cx, node, guard.port?)?;
    Some(Missing::to_supply(format!("{barrier} may close it for {node}"), place, OPEN_PORT))
}
