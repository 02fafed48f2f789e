//! KL952: the command that starts a Compose project gets a `-p` or an `--env-file` that selects other disks.

use crate::base::changes::view::NodePair;
use crate::base::prelude::*;
use crate::rules::changes::advice::TO_MOVE;
use crate::rules::changes::undo::accept_if_new_place_has;
use kraftlint_model::compose::launch::LaunchCommand;
use kraftlint_model::compose::project_name::NameSource;

/// The end of a message that has the name of such a volume.
pub(super) const GUESS: &str = " (the project's name is a guess)";

pub(super) fn judge(cx: &OneChange<'_>, NodePair { old, new }: NodePair<'_>) -> Option<Finding> {
    let before = &cx.before.model;
    let service = before.process_of(old)?.name.to_string();
    let project = before.project_name(old)?;
    // The disks of a start are named after the local folder. With that on the host, the nodes' own disks say more.
    let later = cx.model.project_name(new)?;
    let is_on_host = [project, later].iter().any(|one| one.source == NameSource::HostFolder);
    let is_guess = [project, later].iter().any(|one| one.source != NameSource::Stated);

    for (was, is) in replaced(&before.launch_of(old)?.starts, &cx.model.launch_of(new)?.starts) {
        if is_on_host && !later.is_guess() && was.options.env_files == is.options.env_files {
            continue;
        }
        for mount in
            before.data_dirs(old).iter().filter(|dir| dir.may_be_persistent()).filter_map(|dir| dir.mount)
        {
            let key = (service.clone(), mount.path().to_owned());
            if let (Some(from), Some(to)) = (was.disks.get(&key), is.disks.get(&key))
                && from != to
            {
                let guess =
                    if is_guess && matches!(mount.source, MountSource::Volume(_)) { GUESS } else { "" };
                let message = format!(
                    "with these options, the data directory of {new} changes from {from} to {to}{guess}"
                );
                return Some(finding(was, is, message).node(new).key("log.dirs"));
            }
        }
    }
    None
}

/// Each earlier start that is gone, with the one that takes its place.
fn replaced<'m>(
    before: &'m [LaunchCommand],
    after: &'m [LaunchCommand],
) -> Vec<(&'m LaunchCommand, &'m LaunchCommand)> {
    let only_in = |own: &'m [LaunchCommand], other: &'m [LaunchCommand]| {
        let known: HashSet<_> = other.iter().map(|start| (&start.routine, &start.options)).collect();
        Vec::from_iter(own.iter().filter(|start| !known.contains(&(&start.routine, &start.options))))
    };
    let (gone, added) = (only_in(before, after), only_in(after, before));
    if let ([was], [is]) = (before, added.as_slice()) {
        // The only command may also have moved to another file.
        return Vec::from_iter((!gone.is_empty() && are_comparable(was, is)).then_some((was, *is)));
    }

    let mut by_routine: HashMap<&str, Vec<&LaunchCommand>> = HashMap::default();
    for start in added.into_iter().rev() {
        by_routine.entry(&start.routine).or_default().push(start);
    }
    let pairs =
        gone.into_iter().filter_map(|was| Some((was, by_routine.get_mut(was.routine.as_str())?.pop()?)));
    pairs.filter(|(was, is)| are_comparable(was, is)).collect()
}

fn are_comparable(was: &LaunchCommand, is: &LaunchCommand) -> bool {
    was.is_for_this_project && was.options != is.options && was.unread_env_files == is.unread_env_files
}

fn finding(was: &LaunchCommand, is: &LaunchCommand, message: String) -> Finding {
    let (label, keep) = match was.written_options.as_str() {
        "" => ("had no such options".to_owned(), format!("without `{}`", is.written_options)),
        old => (format!("had {old}"), format!("with just `{old}`")),
    };
    Finding::new(Code::KL952, is.place, message)
        .label(label)
        .help("Nothing moves the files, so the nodes start without their data.")
        .advise(accept_if_new_place_has("data"))
        .advise(format!("Otherwise, to keep the old disks, start the project {keep}."))
        .advise(TO_MOVE)
}
