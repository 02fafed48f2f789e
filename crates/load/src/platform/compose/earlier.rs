//! Finds each start in the earlier revision. A stage is only new if all earlier starts remain, and a command that is only added or
//! removed moves no cluster.

use std::collections::BTreeMap;

use super::{StartedProject, nodes};
use crate::shared::prelude::*;
use kraftlint_model::DeploymentRef;
use kraftlint_model::compose::stage::{RecordedStart, Stages};
use kraftlint_reading::compose::{ComposeStart, StartEvidence, stage_in};

/// An earlier start, with its project.
type Old = (DeploymentRef, RecordedStart);

/// A later one.
struct New<'m> {
    /// The position of its project.
    project: usize,
    start: ComposeStart,
    recorded: RecordedStart,
    /// The earlier starts that share a file with it.
    related: Vec<&'m Old>,
    was: Option<&'m Old>,
}

pub(super) fn record(sources: &Sources, one: &StartedProject) -> Vec<RecordedStart> {
    starts_of(one).iter().map(|start| recorded(sources, one, start)).collect()
}

fn starts_of(one: &StartedProject) -> Vec<ComposeStart> {
    let is_copy = one.stage.as_ref().is_some_and(|stage| !stage.name.is_empty()) && one.starts.all.is_empty();
    let is_assumed = one.starts.basis() == StartEvidence::Plain;
    if one.host.is_some() || is_copy || is_assumed || nodes::of(&one.project).next().is_none() {
        return Vec::new();
    }
    // A base that another start stands for may have other values than the project.
    let mut starts = one.starts.all.clone();
    starts.retain(|start| start.basis != StartEvidence::BaseAlone);
    if starts.is_empty() { vec![one.whole()] } else { starts }
}

fn recorded(sources: &Sources, one: &StartedProject, start: &ComposeStart) -> RecordedStart {
    RecordedStart {
        basis: start.basis,
        routine: start.routine.clone().or(start.home.clone().map(|home| (home, String::new()))),
        folder: start.folder.clone(),
        files: start.files.iter().map(|file| sources.name(*file).to_owned()).collect(),
        env_files: start.env_files.clone(),
        variables: start.variables.iter().map(|(name, value)| format!("{name}={value}")).collect(),
        has_trial_overlay: start.has_trial_overlay,
        is_remote: start.is_remote,
        reads_env_file: !one.project.env_files.is_empty(),
        is_assumed: start.is_assumed && one.starts.is_assumed(),
    }
}

/// Links each project to its earlier self, and returns the earlier projects that are [superseded](Stages::superseded).
pub(super) fn follow(reader: &mut Reader<'_>, all: &mut Vec<StartedProject>) -> HashSet<DeploymentRef> {
    let Some(earlier) = reader.options.earlier else { return HashSet::default() };
    let olds = &earlier.model.compose.stages.recorded;
    let mut news = with_related(&reader.sources, all, olds);

    match_starts(&mut news);
    match_dotenv_with_base(&mut news);
    let superseded = drop_superseded_bases(&earlier.model.compose.stages, &mut news);
    let abandoned = drop_abandoned_bases(&mut news);
    match_rest(reader, all, &mut news);
    split_by_origin(reader, all, &news);
    carry_over(reader, all, &news);

    // Nothing says that such a base has ever run alone.
    let mut heirs: HashMap<DeploymentRef, usize> = HashMap::default();
    all.iter().filter_map(|one| one.earlier).for_each(|was| *heirs.entry(was).or_default() += 1);
    let is_spare = |new: &&New<'_>| {
        let has_other_heir =
            |(was, old): &Old| old.basis != StartEvidence::BaseAlone && heirs.get(was) > Some(&1);
        new.start.basis == StartEvidence::BaseAlone
            && !new.related.is_empty()
            && new.was.is_none_or(has_other_heir)
    };
    let spare: HashSet<usize> =
        news.iter().filter(is_spare).map(|new| new.project).chain(abandoned).collect();
    let mut positions = 0..;
    all.retain(|_| positions.next().is_some_and(|at| !spare.contains(&at)));
    superseded
}

fn with_related<'m>(sources: &Sources, all: &[StartedProject], olds: &'m [Old]) -> Vec<New<'m>> {
    let mut by_file: HashMap<&str, Vec<usize>> = HashMap::default();
    for (at, (_, old)) in olds.iter().enumerate() {
        old.files.iter().for_each(|file| by_file.entry(file).or_default().push(at));
    }

    let mut news = Vec::new();
    for (project, one) in all.iter().enumerate() {
        for start in starts_of(one) {
            let recorded = recorded(sources, one, &start);
            let positions =
                distinct(recorded.files.iter().filter_map(|file| by_file.get(file.as_str())).flatten());
            let related = positions.into_iter().filter_map(|at| olds.get(*at)).collect();
            news.push(New { project, start, recorded, related, was: None });
        }
    }
    news
}

fn has_same_inputs(one: &RecordedStart, other: &RecordedStart) -> bool {
    one.files == other.files && one.env_files == other.env_files && one.variables == other.variables
}

/// How much two starts have in common, and then how little the earlier one has besides.
fn likeness(old: &RecordedStart, new: &RecordedStart) -> (usize, usize) {
    let lists =
        [(&old.files, &new.files), (&old.env_files, &new.env_files), (&old.variables, &new.variables)];
    let shared = lists.iter().map(|(was, is)| was.iter().filter(|one| is.contains(one)).count()).sum();
    (shared, usize::MAX - old.files.len())
}

fn match_starts(news: &mut [New<'_>]) {
    // The most telling first. Each earlier start is only given once.
    let signs: [fn(&RecordedStart, &RecordedStart) -> bool; 4] = [
        |old, new| old.routine == new.routine && has_same_inputs(old, new) && !has_become_guess(old, new),
        // Its command was edited, moved, or both.
        |old, new| old.routine == new.routine && are_commands(old, new),
        |old, new| !new.basis.is_guess() && has_same_inputs(old, new),
        are_commands,
    ];
    let mut taken = HashSet::default();
    for sign in signs {
        for new in news.iter_mut().filter(|new| new.was.is_none()) {
            let open = new.related.iter().copied().filter(|old| !taken.contains(&std::ptr::from_ref(*old)));
            // A command only continues an assumed start if no earlier command fits.
            let open = open.filter(|(_, old)| !(old.is_assumed && new.recorded.basis.is_proved()));
            new.was = most_like(open.filter(|(_, old)| sign(old, &new.recorded)), &new.recorded);
            taken.extend(new.was.map(std::ptr::from_ref));
        }
    }
    for new in news.iter_mut().filter(|new| new.was.is_none()) {
        let alike = new.related.iter().copied().filter(|(_, old)| has_same_inputs(old, &new.recorded));
        new.was = alike.min_by_key(|(_, old)| old.routine != new.recorded.routine);
    }
}

/// `COMPOSE_FILE` decides what a plain `up` starts. So if it is only set in one revision, its start is compared with the base in the
/// other, unless a command shows how the files are started there.
fn match_dotenv_with_base(news: &mut [New<'_>]) {
    let (mut proved_projects, mut proved_earlier) = (HashSet::default(), HashSet::default());
    for new in news.iter() {
        let is_proved =
            |old: &RecordedStart| are_commands(old, &new.recorded) || may_hide_dotenv(old, &new.recorded);
        if let Some((was, _)) = new.was.filter(|(_, old)| is_proved(old)) {
            proved_projects.insert(new.project);
            proved_earlier.insert(*was);
        }
    }

    for new in news.iter_mut().filter(|new| !proved_projects.contains(&new.project)) {
        let counterparts = new.related.iter().copied().filter(|(was, old)| {
            !proved_earlier.contains(was)
                && (replaces_base(old, &new.recorded) || replaces_base(&new.recorded, old))
        });
        new.was = most_like(counterparts, &new.recorded).or(new.was);
    }
}

/// Whether `COMPOSE_FILE` chooses these files in one revision, and the other has no `.env`. That may only have entered or left git.
fn may_hide_dotenv(old: &RecordedStart, new: &RecordedStart) -> bool {
    let is_lost = |chosen: &RecordedStart, other: &RecordedStart| {
        chosen.basis == StartEvidence::Dotenv && !other.reads_env_file
    };
    old.files == new.files && (is_lost(old, new) || is_lost(new, old))
}

/// Whether `chosen` is a `COMPOSE_FILE` with a trial overlay, without which a plain `up` would start `base`.
fn replaces_base(chosen: &RecordedStart, base: &RecordedStart) -> bool {
    let is_for_other_stage = |file: &String| {
        !chosen.files.contains(file) && stage_in(&path::relative(file, &base.folder)).is_some()
    };
    chosen.basis == StartEvidence::Dotenv
        && chosen.has_trial_overlay
        // A `.env` in the folder of the overlay does not apply to the base.
        && chosen.routine.as_ref().is_some_and(|(home, _)| path::is_below(&base.folder, home))
        && matches!(base.basis, StartEvidence::Mentioned | StartEvidence::Stacked | StartEvidence::StageName)
        && !base.has_trial_overlay
        && !base.files.iter().any(is_for_other_stage)
}

/// If a command loses its trial overlay, the base now runs with the data of that command. So this takes the earlier base, which was only
/// assumed to run, out of the comparison. Returns the [superseded](Stages::superseded) projects.
fn drop_superseded_bases(earlier: &Stages, news: &mut [New<'_>]) -> HashSet<DeploymentRef> {
    let (mut superseded, mut stage_names) = (HashSet::default(), HashSet::default());
    for new in news.iter().filter(|new| !new.recorded.has_trial_overlay) {
        if let Some((was, _)) = new.was.filter(|(_, old)| old.basis.is_proved() && old.has_trial_overlay) {
            superseded.extend(new.related.iter().filter(|(_, old)| old.is_assumed).map(|(base, _)| *base));
            stage_names.extend(earlier.all.get(was).map(|stage| &stage.name));
        }
    }
    // Another host may still have such a base.
    for (was, _) in news.iter().filter(|new| new.recorded.is_assumed).filter_map(|new| new.was) {
        superseded.remove(was);
    }
    // The hosts without that overlay were read once more for its stage.
    for (at, stage) in &earlier.all {
        if stage_names.contains(&stage.name) && !stage.name.is_empty() && !earlier.starts.contains_key(at) {
            superseded.insert(*at);
        }
    }

    for new in news {
        new.related.retain(|(was, _)| !superseded.contains(was));
        new.was = new.was.filter(|(was, _)| !superseded.contains(was));
    }
    superseded
}

/// If a command gains a trial overlay, the data stays with that command. So this takes the later base, which is only assumed to run, out
/// of the comparison. Returns the positions of those projects.
fn drop_abandoned_bases(news: &mut Vec<New<'_>>) -> Vec<usize> {
    let mut gained = HashSet::default();
    for new in news.iter().filter(|new| new.recorded.basis.is_proved() && new.recorded.has_trial_overlay) {
        gained.extend(new.was.filter(|(_, old)| !old.has_trial_overlay).map(|(was, _)| *was));
    }

    let is_abandoned = |new: &mut New<'_>| {
        let was_assumed_before = new.was.is_some_and(|(was, old)| old.is_assumed && !gained.contains(was));
        new.recorded.is_assumed
            && !was_assumed_before
            && new.related.iter().any(|(was, _)| gained.contains(was))
    };
    news.extract_if(.., is_abandoned).map(|new| new.project).collect()
}

/// An overlay that has left `COMPOSE_FILE` may still seem to go on top of the base.
fn has_become_guess(old: &RecordedStart, new: &RecordedStart) -> bool {
    old.basis == StartEvidence::Dotenv && new.basis.is_guess()
}

fn are_commands(old: &RecordedStart, new: &RecordedStart) -> bool {
    old.basis.is_proved() && new.basis.is_proved()
}

fn most_like<'m>(olds: impl DoubleEndedIterator<Item = &'m Old>, new: &RecordedStart) -> Option<&'m Old> {
    olds.rev().max_by_key(|(_, old)| (old.basis != StartEvidence::BaseAlone, likeness(old, new)))
}

/// For the projects of which no start was there before.
fn match_rest(reader: &mut Reader<'_>, all: &mut [StartedProject], news: &mut [New<'_>]) {
    let matched: HashSet<usize> =
        news.iter().filter(|new| new.was.is_some()).map(|new| new.project).collect();
    let is_in_use = |new: &&New<'_>| new.start.basis != StartEvidence::BaseAlone;
    let mut continued: HashSet<DeploymentRef> =
        news.iter().filter(is_in_use).filter_map(|new| Some(new.was?.0)).collect();

    for new in news
        .iter_mut()
        .filter(|new| !matched.contains(&new.project) && new.start.basis != StartEvidence::BaseAlone)
    {
        let in_use = new.related.iter().copied().filter(|(_, old)| old.basis != StartEvidence::BaseAlone);
        if in_use.clone().any(|(_, old)| differ_by_guessed_test_overlay(old, &new.recorded)) {
            continue;
        }
        // A start with a trial overlay runs beside an assumed base, and does not take its place.
        let is_open =
            |(was, old): &&Old| !(continued.contains(was) || old.is_assumed && new.start.has_trial_overlay);
        let gone = most_like(in_use.clone().filter(is_open), &new.recorded);
        let had_stages = distinct(in_use.clone().map(|(was, _)| *was)).len() > 1;

        new.was = match (gone, new.start.basis) {
            (Some((_, old)), _) if only_names_old_files(reader, old, &new.recorded) => None,
            // Nothing shows that the base takes the place of a deployment on another machine.
            (Some((_, old)), _) if old.is_remote && new.start.is_assumed => None,
            (Some(_), _) => gone,
            (None, StartEvidence::Stacked) if new.start.has_trial_overlay => {
                most_like(in_use.filter(|(_, old)| extends_trial(old, &new.recorded)), &new.recorded)
            }
            (None, _) if new.start.has_trial_overlay => None,
            // Such an overlay may well go on top of what runs.
            (None, StartEvidence::Stacked | StartEvidence::Mentioned) => most_like(in_use, &new.recorded),
            (None, StartEvidence::Rival) if !had_stages => most_like(in_use, &new.recorded),
            (None, _) => None,
        };

        // Its command has come or gone, so the cluster still runs with the earlier values.
        if let (Some((was, old)), Some(one)) = (gone, all.get_mut(new.project))
            && old.files == new.recorded.files
            && let Some(start) = as_it_was(reader, old, &new.start)
        {
            *one = one.again(
                reader,
                ComposeStart { env_files: start.env_files, variables: Vec::new(), ..one.whole() },
            );
            continued.insert(*was);
        }
    }
}

/// Whether one start is the other with an overlay such as `compose.e2e.yml` on top. Such an overlay has no stage, so it is guessed to go
/// with each of them. Adding or deleting it changes nothing that runs.
fn differ_by_guessed_test_overlay(old: &RecordedStart, new: &RecordedStart) -> bool {
    let (fewer, more) = if old.files.len() < new.files.len() { (old, new) } else { (new, old) };
    let is_test_overlay = |file: &String| {
        let name = path::relative(file, &more.folder);
        by_name::is_for_development(&name) && stage_in(&name).is_none()
    };
    more.basis.is_guess()
        && fewer.files.len() < more.files.len()
        && fewer.files.iter().all(|file| more.files.contains(file))
        && more.files.iter().filter(|file| !fewer.files.contains(file)).all(is_test_overlay)
}

/// Whether `new` is a start with a trial overlay that has gained an overlay of another kind, such as `compose.jmx.yml`.
fn extends_trial(old: &RecordedStart, new: &RecordedStart) -> bool {
    let is_for_stage = |file: &String| stage_in(&path::relative(file, &new.folder)).is_some();
    old.has_trial_overlay
        && old.files.iter().all(|file| new.files.contains(file))
        && !new.files.iter().filter(|file| !old.files.contains(file)).any(is_for_stage)
}

/// A new command shows that the earlier stack was a wrong guess. That is no change to what runs.
fn only_names_old_files(reader: &Reader<'_>, old: &RecordedStart, new: &RecordedStart) -> bool {
    old.basis.is_guess()
        && !new.basis.is_guess()
        && old.files != new.files
        && new.files.iter().all(|file| old.files.contains(file))
        && old.files.iter().all(|file| reader.sources.find(file).is_some())
}

/// `None` if a part of it is gone.
fn as_it_was(reader: &Reader<'_>, old: &RecordedStart, like: &ComposeStart) -> Option<ComposeStart> {
    let files = old.files.iter().map(|file| reader.sources.find(file)).collect::<Option<_>>()?;
    let has_values =
        old.variables.is_empty() && old.env_files.iter().all(|file| reader.files.kind(file) == Kind::File);
    let (folder, env_files) = (old.folder.clone(), old.env_files.clone());
    has_values.then(|| ComposeStart {
        basis: old.basis,
        folder,
        home: like.home.clone(),
        files,
        env_files,
        has_trial_overlay: old.has_trial_overlay,
        ..ComposeStart::default()
    })
}

/// Stages that have become alike are still compared one by one.
fn split_by_origin(reader: &mut Reader<'_>, all: &mut Vec<StartedProject>, news: &[New<'_>]) {
    let mut seen = HashSet::default();
    for new in news {
        let (Some((was, _)), Some(one)) = (new.was, all.get_mut(new.project)) else { continue };
        if seen.insert((new.project, *was)) && *one.earlier.get_or_insert(*was) != *was {
            let copy = one.again(reader, new.start.clone());
            all.push(StartedProject { earlier: Some(*was), ..copy });
        }
    }
}

/// Adds the earlier projects that nothing continues, although their base is still there.
fn carry_over(reader: &mut Reader<'_>, all: &mut Vec<StartedProject>, news: &[New<'_>]) {
    let continued: HashSet<DeploymentRef> = all.iter().filter_map(|one| one.earlier).collect();
    let mut left: BTreeMap<DeploymentRef, (&RecordedStart, &New<'_>)> = BTreeMap::new();
    for new in news {
        // With a `.env` for each host, it is that host which is gone.
        let is_left = |(was, old): &&&Old| !continued.contains(was) && old.basis > StartEvidence::Dotenv;
        for (was, old) in new.related.iter().filter(is_left).copied() {
            let best = left.entry(*was).or_insert((old, new));
            if likeness(&new.recorded, old) > likeness(&best.1.recorded, best.0) {
                *best = (old, new);
            }
        }
    }

    for (was, (old, new)) in left {
        // An overlay is gone, and the base is all that is left to start.
        let is_last = old.basis == StartEvidence::Stacked
            || new.start.basis == StartEvidence::Stacked
                && new.was.is_some_and(|(_, own)| own.basis == StartEvidence::BaseAlone);
        let is_successor = is_last && !old.has_trial_overlay;
        let start = as_it_was(reader, old, &new.start).or_else(|| is_successor.then(|| new.start.clone()));
        if let (Some(start), Some(like)) = (start, all.get(new.project)) {
            let copy = like.again(reader, start);
            all.push(StartedProject { earlier: Some(was), ..copy });
        }
    }
}
