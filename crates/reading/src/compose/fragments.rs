//! Files that Compose rejects on their own but that work together with others: an override without images, or a
//! service on the network of a base file. They are read together with the files that complete them: those of
//! their folder, or those of a folder above, below or beside it. `starts` then decides which of them are used together.
//!
//! Projects whose files the user named are left as they are.

use std::collections::BTreeMap;
use std::ops::Bound;

use super::consistency::{UndeclaredItem, UndeclaredUse};
use super::finder::ProjectFinder;
use super::includer::{IncluderLookup, Includers};
use super::load::LoadedProject;
use super::options::ProjectSpec;
use super::problem::ComposeProblem;
use super::recognise::OVERRIDE;
use crate::by_name::{self, COMPOSE_FILES};
use crate::gap::{GapCause, InputGap};
use crate::hash::{HashMap, HashSet};
use crate::sort::{self, StableSort as _};
use crate::source::{FileId, ReadError, Sources, path};

impl ProjectFinder<'_> {
    /// Reads fragments together with files of their folder that complete them.
    pub(super) fn join(&mut self, loaded: Vec<LoadedProject>) -> Vec<LoadedProject> {
        if !may_join(&loaded) {
            return loaded;
        }
        let given = Given::new(&loaded);
        let mut joined = Joined::new(&loaded);
        for (i, one) in loaded.iter().enumerate() {
            // If the first file has a service that it changes, but seems not to fit, a command may know better than another guess.
            let changes_first = |lack: &UndeclaredUse| {
                matches!(lack.need, UndeclaredItem::Image(_))
                    && given.givers(&lack.need).any(|giver| giver == 0)
            };
            // It changes a service that no file here has, so its base may be in another folder.
            let changes_other = |lack: &UndeclaredUse| {
                matches!(lack.need, UndeclaredItem::Image(_)) && given.givers(&lack.need).next().is_none()
            };
            let is_in_doubt = one.lacks.iter().any(changes_other)
                || i > 0 && one.lacks.iter().any(changes_first) && !joined.add(i, 0);
            joined.complete(i, one, &given, |_| !is_in_doubt);
        }
        let groups = joined.groups();
        self.load_groups(loaded, groups)
    }

    /// Reads the fragments that are left with files in a folder above, below or beside theirs that complete them.
    pub(super) fn join_across_folders(&mut self, loaded: Vec<LoadedProject>) -> Vec<LoadedProject> {
        if !may_join(&loaded) {
            return loaded;
        }
        let given = Given::new(&loaded);
        let mut joined = Joined::new(&loaded);
        for (i, one) in loaded.iter().enumerate().filter(|(_, l)| !l.is_chosen()) {
            // Many projects have volumes and networks of the same name, whereas a service or an image must come
            // from a particular project.
            let is_certain =
                |l: &UndeclaredUse| matches!(l.need, UndeclaredItem::Image(_) | UndeclaredItem::Service(_));
            if !one.lacks.iter().any(is_certain) {
                continue;
            }
            let is_near = |other: usize| {
                loaded
                    .get(other)
                    .is_some_and(|l| !l.is_chosen() && are_in_line(&l.project.folder, &one.project.folder))
            };
            joined.complete(i, one, &given, is_near);
            let has_near_giver =
                one.lacks.iter().filter(|l| is_certain(l)).any(|l| given.givers(&l.need).any(is_near));
            if !has_near_giver && let Some(base) = base_beside(&loaded, one, &given) {
                joined.add(i, base);
            }
        }
        let groups = joined.groups();
        self.load_groups(loaded, groups)
    }

    /// Keeps as missing what no file in the repository provides. A project that lacks anything else is a fragment.
    pub(super) fn mark_fragments(&mut self, mut loaded: Vec<LoadedProject>) -> Vec<LoadedProject> {
        if loaded.iter().all(|l| l.lacks.is_empty() || l.is_chosen()) {
            return loaded;
        }
        self.leave_out(&mut loaded);
        let givers = Givers::new(&loaded);
        let (sources, mut includers) = (&*self.store.sources, Includers::new(self.files));
        let (mut lost, mut gaps) = (Vec::new(), Vec::new());
        for (position, one) in loaded.iter().enumerate() {
            let own = one.project.files.first().map_or("", |file| sources.name(*file));
            let mut is_lost_here = |lack: &UndeclaredUse| match includers.look_for(&lack.need, own) {
                IncluderLookup::Nothing => true,
                IncluderLookup::MayDeclare => false,
                IncluderLookup::Unread(file) => {
                    gaps.push((position, unread_includer(lack, &file)));
                    false
                }
            };
            let is_missing = |lack: &UndeclaredUse| {
                one.is_chosen() || is_lost(sources, one, &givers, lack) && is_lost_here(lack)
            };
            lost.push(Vec::from_iter(one.lacks.iter().map(is_missing)));
        }
        for (position, gap) in gaps {
            loaded.get_mut(position).into_iter().for_each(|one| one.project.problems.push(gap.clone()));
        }
        for (one, lost) in loaded.iter_mut().zip(lost) {
            one.project.fragment = lost.contains(&false);
            let mut lost = lost.into_iter();
            one.lacks.retain(|_| lost.next().unwrap_or(true));
        }
        loaded
    }

    /// Removes files that only change services of projects whose files the user named, because Compose does not
    /// read them together.
    fn leave_out(&mut self, loaded: &mut Vec<LoadedProject>) {
        let named: HashSet<String> =
            loaded.iter().filter(|l| l.is_chosen()).flat_map(|l| l.complete.iter().cloned()).collect();
        let is_over = |one: &LoadedProject| {
            let mut names = one.project.services.iter().map(|s| s.name.as_str());
            one.complete.is_empty()
                && !one.project.services.is_empty()
                && names.all(|name| named.contains(name))
        };
        loaded.retain(|one| {
            let stays = one.is_chosen() || !is_over(one);
            if !stays {
                let why = "an override file that Compose does not read here";
                self.skipped.extend(one.project.files.iter().map(|f| (*f, why.to_owned())));
            }
            stays
        });
    }

    /// Reads each group of `loaded` as one project.
    fn load_groups(&mut self, loaded: Vec<LoadedProject>, groups: Vec<Vec<usize>>) -> Vec<LoadedProject> {
        let mut slots: Vec<Option<LoadedProject>> = loaded.into_iter().map(Some).collect();
        let mut out = Vec::new();
        for group in groups {
            if let [only] = group.as_slice() {
                out.extend(slots.get_mut(*only).and_then(Option::take));
                continue;
            }
            let members = group.iter().filter_map(|i| slots.get(*i)?.as_ref());
            let files: Vec<FileId> = members.flat_map(|one| one.project.files.iter().copied()).collect();
            let folder = files.first().map_or("", |f| path::parent(self.store.sources.name(*f))).to_owned();
            let mut stack = self.load(&ProjectSpec { folder, files, ..ProjectSpec::default() });
            for one in group.iter().filter_map(|i| slots.get(*i)?.as_ref()) {
                stack.starts.guessed.extend(if amends(one) {
                    &one.project.files
                } else {
                    &one.starts.guessed
                });
            }
            out.push(stack);
        }
        out
    }
}

/// True if no file in the repository could provide `lack`, so Compose rejects the project however it is
/// started.
fn is_lost(sources: &Sources, one: &LoadedProject, givers: &Givers<'_>, lack: &UndeclaredUse) -> bool {
    let named =
        |names: &[&str]| one.project.files.iter().any(|f| names.contains(&path::file_name(sources.name(*f))));
    // A file that changes a service defined elsewhere belongs on top of another file, and Compose only reads a
    // file with an unusual name together with others. These other files may be outside the repository.
    let is_found = named(&COMPOSE_FILES);
    let is_over = named(&OVERRIDE) || amends(one);
    if is_over || !is_found && lack.need.is_strong() {
        return false;
    }
    let is_own =
        |need: &UndeclaredItem| matches!(need, UndeclaredItem::Service(name) if one.complete.contains(name));
    !givers.complete(&lack.need, &one.project.folder, is_own(&lack.need), !is_found)
}

/// Where each need is met: the folders, with the number of projects there that meet it, and whether one of
/// those has no services and so exists for others.
struct Givers<'l>(HashMap<UndeclaredItem, (BTreeMap<&'l str, usize>, bool)>);

impl<'l> Givers<'l> {
    fn new(loaded: &'l [LoadedProject]) -> Givers<'l> {
        let mut all: HashMap<UndeclaredItem, (BTreeMap<&str, usize>, bool)> = HashMap::default();
        let wanted: HashSet<&UndeclaredItem> =
            loaded.iter().flat_map(|l| &l.lacks).map(|l| &l.need).collect();
        for one in loaded {
            for need in given(one).filter(|need| wanted.contains(need)) {
                let (folders, is_base) = all.entry(need).or_default();
                *folders.entry(&one.project.folder).or_default() += 1;
                *is_base |= one.project.services.is_empty();
            }
        }
        Givers(all)
    }

    /// True if a project other than the one in `folder` meets a need: one in a folder above or below, one
    /// without services or, with `anywhere`, any project.
    fn complete(&self, need: &UndeclaredItem, folder: &str, is_own: bool, anywhere: bool) -> bool {
        let Some((folders, is_base)) = self.0.get(need) else { return false };
        let here = folders.get(folder).copied().unwrap_or(0) > usize::from(is_own);
        let mut above = path::upwards(folder);
        let below = path::child(folder, "");
        let mut after = folders.range::<str, _>((Bound::Excluded(folder), Bound::Unbounded));
        *is_base
            || here
            || anywhere && folders.len() > usize::from(is_own)
            || above.any(|f| f != folder && folders.contains_key(f))
            || after.any(|(f, _)| f.starts_with(&below))
    }
}

/// The base of an `overlay` in a sibling folder, as `base/` is of `stages/`. It must be the only project that has its services.
fn base_beside(loaded: &[LoadedProject], overlay: &LoadedProject, given: &Given) -> Option<usize> {
    let changed =
        Vec::from_iter(overlay.lacks.iter().filter(|lack| matches!(lack.need, UndeclaredItem::Image(_))));
    let mut givers = given.givers(&changed.first()?.need);
    let (Some(position), None) = (givers.next(), givers.next()) else { return None };

    let base = loaded.get(position).filter(|base| !base.is_chosen())?;
    let has_all = changed.iter().all(|lack| given.givers(&lack.need).eq([position]));
    let is_sibling = path::parent(&base.project.folder) == path::parent(&overlay.project.folder);
    // In a monorepo, unrelated projects have services of the same name, such as `app`.
    let is_layout = by_name::is_for_base(path::file_name(&base.project.folder))
        || by_name::is_for_overlays(path::file_name(&overlay.project.folder));
    (has_all && is_sibling && is_layout).then_some(position)
}

/// True if one folder is the other one or is inside it.
fn are_in_line(a: &str, b: &str) -> bool {
    path::is_below(a, b) || path::is_below(b, a)
}

/// True if some projects of a folder could be one.
pub(super) fn may_join(loaded: &[LoadedProject]) -> bool {
    loaded.len() > 1 && loaded.iter().any(|l| !l.lacks.is_empty())
}

/// True for files that cannot be meant to be used alone.
pub(super) fn is_fragment(loaded: &LoadedProject) -> bool {
    loaded.lacks.iter().any(|l| l.need.is_strong())
}

/// Does it change a service that another file defines? Then it goes on top of that file.
pub(super) fn amends(loaded: &LoadedProject) -> bool {
    loaded.lacks.iter().any(|l| matches!(l.need, UndeclaredItem::Image(_)))
}

/// What a project could provide to others.
fn given(one: &LoadedProject) -> impl Iterator<Item = UndeclaredItem> {
    let needs = one
        .complete
        .iter()
        .cloned()
        .flat_map(|s| [UndeclaredItem::Image(s.clone()), UndeclaredItem::Service(s)]);
    needs.chain(one.declared.iter().cloned())
}

/// Which projects of a folder can meet which need.
struct Given(HashMap<UndeclaredItem, Vec<usize>>);

impl Given {
    fn new(loaded: &[LoadedProject]) -> Given {
        let mut all: HashMap<UndeclaredItem, Vec<usize>> = HashMap::default();
        for (i, one) in loaded.iter().enumerate() {
            for need in given(one) {
                all.entry(need).or_default().push(i);
            }
        }
        Given(all)
    }

    /// The projects that meet `need`.
    fn givers(&self, need: &UndeclaredItem) -> impl Iterator<Item = usize> {
        self.0.get(need).into_iter().flatten().copied()
    }
}

/// Which projects are read together, and in which order.
struct Joined<'l> {
    loaded: &'l [LoadedProject],
    groups: Groups,
    /// By index: whether it completes another project, and so comes before it.
    closers: Vec<bool>,
}

impl<'l> Joined<'l> {
    fn new(loaded: &'l [LoadedProject]) -> Joined<'l> {
        let (groups, closers) = (Groups::new(loaded), vec![false; loaded.len()]);
        Joined { loaded, groups, closers }
    }

    /// Joins the project at `own` with those that together meet all of its `wanted` needs: the first project is
    /// preferred, then the one that meets most needs, then the order.
    fn complete(&mut self, own: usize, one: &LoadedProject, given: &Given, wanted: impl Fn(usize) -> bool) {
        let mut closed: BTreeMap<usize, HashSet<&UndeclaredItem>> = BTreeMap::new();
        for lack in &one.lacks {
            for i in given.givers(&lack.need).filter(|i| *i != own && wanted(*i)) {
                closed.entry(i).or_default().insert(&lack.need);
            }
        }
        let mut list: Vec<(usize, HashSet<&UndeclaredItem>)> = closed.into_iter().collect();
        list.order_by_key(|(i, needs)| (*i != 0, std::cmp::Reverse(needs.len()), *i));
        let mut done: HashSet<&UndeclaredItem> = HashSet::default();
        for (closer, needs) in list {
            if !needs.is_subset(&done) && self.add(own, closer) {
                done.extend(needs);
            }
        }
    }

    /// Records that `closer` completes the project at `own`. Returns false if they are alternatives.
    fn add(&mut self, own: usize, closer: usize) -> bool {
        let is_joined = self.groups.union(own, closer);
        if is_joined && let Some(closer) = self.closers.get_mut(closer) {
            *closer = true;
        }
        is_joined
    }

    /// The projects of each group, starting with the base.
    fn groups(self) -> Vec<Vec<usize>> {
        let mut members = sort::Groups::default();
        for i in 0..self.loaded.len() {
            members.add(self.groups.find(i), i);
        }
        let place = |i: &usize| {
            let is_closer = self.closers.get(*i).copied().unwrap_or(false);
            (!is_closer, self.loaded.get(*i).is_some_and(amends))
        };
        members
            .into_values()
            .map(|mut group| {
                group.order_by_key(place);
                group
            })
            .collect()
    }
}

/// Files that are read together, joined pair by pair.
struct Groups {
    /// By index: another member of the group, or itself for the first one.
    up: Vec<usize>,
    /// By the first member of a group: what only one of its files can have.
    claims: Vec<HashSet<String>>,
}

/// What can only be in one file of a project: complete services, and the names and host ports of their
/// containers.
pub(super) fn claims(one: &LoadedProject) -> HashSet<String> {
    let mut all: HashSet<String> = one.complete.iter().cloned().collect();
    for service in one.project.services.iter().filter(|s| one.complete.iter().any(|w| w == s.name.as_str())) {
        all.extend(service.container_name.iter().filter_map(|n| Some(format!("container {}", n.known()?))));
        let ports = service.ports.iter().filter(|p| p.published.is_some_and(|p| p.start > 0));
        all.extend(ports.filter_map(|p| Some(format!("port {}/{}", p.published?.start, p.protocol))));
    }
    all
}

impl Groups {
    /// Starts with each project in its own group.
    fn new(loaded: &[LoadedProject]) -> Groups {
        Groups { up: (0..loaded.len()).collect(), claims: loaded.iter().map(claims).collect() }
    }

    fn find(&self, mut i: usize) -> usize {
        while let Some(up) = self.up.get(i).copied().filter(|up| *up != i) {
            i = up;
        }
        i
    }

    /// Joins two groups if they may be one. Files with the same claims are alternatives;
    /// only the first one counts.
    fn union(&mut self, a: usize, b: usize) -> bool {
        let (a, b) = (self.find(a), self.find(b));
        if a == b {
            return true;
        }
        let (first, second) = (a.min(b), a.max(b));
        let mut moved = self.claims.get_mut(second).map(std::mem::take).unwrap_or_default();
        let Some(all) = self.claims.get_mut(first).filter(|all| all.is_disjoint(&moved)) else {
            if let Some(slot) = self.claims.get_mut(second) {
                *slot = moved;
            }
            return false;
        };
        if all.len() < moved.len() {
            std::mem::swap(all, &mut moved);
        }
        all.extend(moved);
        if let Some(slot) = self.up.get_mut(second) {
            *slot = first;
        }
        true
    }
}

/// Says that only a file which was not read can declare what a project lacks.
fn unread_includer(lack: &UndeclaredUse, file: &str) -> ComposeProblem {
    let why = format!(
        "{} here, and {file}, which may include this file, was not read: {}; check its folder instead",
        lack.message,
        ReadError::Outside
    );
    ComposeProblem::NotSeen(InputGap::new(lack.span, GapCause::UnreadIncluder(file.to_owned()), why))
}
