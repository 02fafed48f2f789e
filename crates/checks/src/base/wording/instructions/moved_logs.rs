//! The steps for a cluster whose only voter gets another metadata directory: a look into the new directories before the
//! full stop, and the backups during it.
//!
//! The files may only suggest the name of a new volume, so a container of the later service reaches it
//! (docs.docker.com/reference/cli/docker/compose/run). `docker cp` also reads from a stopped container.

use super::RolloutInstructions;
use super::machines::place_for_compose;
use crate::base::changes::order::{MovedLog, RolloutOrder};
use crate::base::english::join_all;
use crate::base::platform::data_loss_on_restart::is_erased_by_restart;
use crate::base::platform::rolling::compose_name;
use crate::base::prelude::*;
use crate::base::wording::apply::uses_compose;
use crate::base::wording::command::argument;
use crate::base::wording::on_disk::{EarlierContainer, MOST_COMMANDS, path_as_word};
use crate::base::wording::start_variables::NodeStarts;
use crate::base::wording::target::{ComposeInvocation, option_words};
use kraftlint_model::EndpointKind;
use kraftlint_model::storage::disks::DataDir;

const LOG: &str = "__cluster_metadata-0";
const AS_ROOT: &str = " on the host, as root";
const BACKUPS: &str = "$HOME/kafka-backup";

/// How a command gets to a directory.
enum Way<'m> {
    Host,
    /// The container that has run with the earlier files.
    OldContainer {
        container: EarlierContainer<'m>,
        end: String,
    },
    /// A temporary container of the later service.
    NewContainer {
        call: ComposeInvocation,
        service: &'m str,
        place: String,
    },
}

/// A command, and the end of its sentence.
type Run = (String, String);

impl<'i> RolloutInstructions<'i> {
    /// Stopping the voter and starting it on an empty disk leaves no topic, so this comes before any stop.
    pub(super) fn look_at_new_logs(&self) -> Option<String> {
        let RolloutOrder::AllAtOnce(moved) = self.order else { return None };
        let how = commands_for(moved, |log| self.list_new(log)).unwrap_or_else(|| self.list_in_words(moved));
        let (directories, each, one) =
            if moved.len() == 1 { ("directory", "it", "it") } else { ("directories", "each", "one") };
        Some(format!(
            "Inspect the new metadata {directories}. {how} Go on if {each} has the cluster's data: a \
             meta.properties, and a .log file that is not empty. If {one} is empty or missing, do not stop \
             anything: {}",
            self.if_empty(moved)
        ))
    }

    fn list_in_words(&self, moved: &[MovedLog<'_>]) -> String {
        let dirs = join_names(&distinct(moved.iter().map(|log| log.to.to_string())));
        let is_guess = moved.iter().any(|log| self.after.model.has_guessed_name(log.new, &log.to));
        let guess = if is_guess { " (the project's name is a guess)" } else { "" };
        format!("List meta.properties and {LOG} in {dirs}{guess}.{}", how_to_reach(moved))
    }

    fn if_empty(&self, moved: &[MovedLog<'_>]) -> String {
        if moved.iter().all(|log| log.keeps_old_dir) {
            return "Kafka would find the log in the old directory, and not start. See `kraftlint explain KL953`."
                .to_owned();
        }
        let save = match moved.iter().any(|log| is_erased_by_restart(&self.before.model, log.old)) {
            true => {
                "first save the data: `kraftlint explain KL974` says whether you can copy it as KL952 shows"
            }
            false => "first copy the data as `kraftlint explain KL952` shows",
        };
        format!(
            "a quorum that starts empty has no topics. If you need them, {save}. Go on without the backups \
             only if you need none of the topics."
        )
    }

    /// A start may cut a metadata log short.
    pub(super) fn back_up_logs(&self) -> Vec<String> {
        let RolloutOrder::AllAtOnce(moved) = self.order else { return Vec::new() };
        let old = commands_for(moved, |log| copy_log(&self.way_to_old(log)?, &log.from, "old"));
        let new = commands_for(moved, |log| copy_log(&self.way_to_new(log)?, &log.to, "new"));
        let Some((old, new)) = old.zip(new) else {
            return vec![format!(
                "When all have stopped, back up the directory {LOG} in the old and in the new metadata \
                 directory of {}, where it exists.{}",
                join_nodes(moved.iter().map(|log| log.new)),
                how_to_reach(moved)
            )];
        };

        let is_renamed = |log: &MovedLog<'_>| {
            compose_name(&self.before.model, log.old) != compose_name(&self.after.model, log.new)
        };
        let files = if moved.iter().any(is_renamed) { ", with the old files" } else { "" };
        vec![
            format!("Back up each old metadata log that exists{files}. {old}"),
            format!("Back up each new metadata log. {new}"),
        ]
    }

    fn list_new(&self, log: &MovedLog<'i>) -> Option<Run> {
        let dir = path_as_word(log.to.path)?;
        let arguments = format!("-l {dir}/meta.properties {dir}/{LOG}");
        Some(match self.way_to_new(log)? {
            Way::Host => (format!("ls {arguments}"), AS_ROOT.to_owned()),
            Way::OldContainer { container, end } => {
                (container.run_beside("", &format!("ls {arguments}")), end)
            }
            Way::NewContainer { call, service, place } => (
                format!("{} run --rm --no-deps --entrypoint ls {service} {arguments}", call.command),
                with_new_files(&call, &place),
            ),
        })
    }

    fn way_to_old(&self, log: &MovedLog<'i>) -> Option<Way<'i>> {
        if log.old.operator_member.is_some() || !log.old.run_volumes.is_empty() {
            return None;
        }
        let model = &self.before.model;
        let Some(process) = model.process_of(log.old) else { return Some(Way::Host) };
        let container = EarlierContainer::of_node(self.before, log.old, process)?;
        let place = if container.needs_options {
            place_for_compose(model, log.old)
        } else {
            " on its host".to_owned()
        };
        Some(Way::OldContainer { end: format!("{place}{}", container.reminder), container })
    }

    fn way_to_new(&self, log: &MovedLog<'i>) -> Option<Way<'i>> {
        let seen = self.before.model.dir_at(log.old, log.to.path);
        if seen.holds_same_files(&log.to) == Some(true)
            || !seen.may_be_persistent() && !log.to.may_be_persistent()
        {
            return self.way_to_old(log);
        }

        let (model, sources) = (&self.after.model, &self.after.report.sources);
        let process = model.process_of(log.new)?;
        let service = process.name.known_str().filter(|name| argument(name, "") == *name)?;
        if !uses_compose(model, log.new) || has_fixed_address(process) {
            return None;
        }
        let starts = NodeStarts::new(model, sources, &[log.new]);
        let call = ComposeInvocation::new(&option_words(model, sources, log.new)?, &starts);
        Some(Way::NewContainer { call, service, place: place_for_compose(model, log.new) })
    }
}

/// A second container cannot start while the old one has that address.
fn has_fixed_address(process: &Process) -> bool {
    process.instance.endpoints.iter().any(|endpoint| endpoint.kind == EndpointKind::Address)
}

/// `age` tells the two backups of a container apart.
fn copy_log(way: &Way<'_>, dir: &DataDir<'_>, age: &str) -> Option<Run> {
    let dir = path_as_word(dir.path)?;
    Some(match way {
        Way::Host => (format!("cp -a {dir}/{LOG} {dir}.metadata-backup"), AS_ROOT.to_owned()),
        Way::OldContainer { container: EarlierContainer { name, argument, .. }, end } => (
            format!("mkdir -p \"{BACKUPS}\" && docker cp {argument}:{dir}/{LOG} \"{BACKUPS}/{name}.{age}\""),
            end.clone(),
        ),
        Way::NewContainer { call, service, place } => (
            format!(
                "{} run --rm --no-deps -u root -v \"{BACKUPS}:/backup\" --entrypoint cp {service} -a {dir}/{LOG} \
                 /backup/{service}.{age}",
                call.command
            ),
            with_new_files(call, place),
        ),
    })
}

fn with_new_files(call: &ComposeInvocation, place: &str) -> String {
    format!("{place}, with the new files{}", call.reminder)
}

/// One sentence for each command. `None` if there are too many, or if there is none for some node.
fn commands_for<'m>(moved: &[MovedLog<'m>], run: impl Fn(&MovedLog<'m>) -> Option<Run>) -> Option<String> {
    let mut groups = Groups::default();
    for log in moved {
        groups.add(run(log)?, log.new.to_string());
    }

    let mut sentences = Vec::new();
    for ((command, end), names) in groups {
        sentences.push(format!("For {}: run `{command}`{end}.", join_all(&names)));
    }
    (sentences.len() <= MOST_COMMANDS).then(|| sentences.join(" "))
}

pub(super) fn how_to_reach(moved: &[MovedLog<'_>]) -> &'static str {
    match moved.iter().any(|log| log.new.process.is_some()) {
        true => " To reach a volume or a claim, mount it in a temporary container or pod.",
        false => "",
    }
}
