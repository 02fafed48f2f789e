//! The hosts and groups of an inventory, with the variables that it gives them.

use std::collections::BTreeSet;

use crate::shared::prelude::*;
use kraftlint_reading::budget::{Budget, BudgetLimit};
use kraftlint_reading::jinja::{JinjaValue, TracedText};

/// An inventory with more hosts, or more groups, is not read.
const MAX_NAMES: usize = 5_000;
const TOO_MANY_HOSTS: BudgetLimit = "it has more than 5,000 hosts, which is the limit";
const TOO_MANY_GROUPS: BudgetLimit = "it has more than 5,000 groups, which is the limit";

/// The same for groups inside groups. A circle has more.
const MAX_DEPTH: usize = 32;
const TOO_DEEP: BudgetLimit = "its groups are nested beyond the limit of 32 levels, which usually means that a group lists itself under `children`. Remove or rename that child";

/// About the memory of a host in one group, or of one of its variables, with what each play makes of it.
const BYTES_OF_ENTRY: usize = 256;

/// The numbers of the two groups that are always there.
pub(super) const ALL: usize = 0;
pub(super) const UNGROUPED: usize = 1;

/// Hosts and groups have numbers, in the order in which they are first named.
#[derive(Clone)]
pub(super) struct Inventory {
    pub(super) files: Vec<FileId>,
    /// Where its `group_vars` and `host_vars` are.
    pub(super) folders: Vec<String>,
    /// A plugin or a script may add hosts, groups and variables.
    pub(super) is_open: bool,
    /// The hosts of the play for Kafka, if the files do not name them.
    pub(super) likely: Option<LikelyHosts>,
    /// Its own file is not here, so it was made of the names in `host_vars`.
    pub(super) is_missing: bool,
    /// Not even that: each of its hosts stands for all hosts of a play.
    pub(super) unlisted: Option<MissingInventory>,
    /// What stands for it as a whole.
    pub(super) place: Span,
    pub(super) hosts: Vec<InventoryHost>,
    pub(super) groups: Vec<InventoryGroup>,
    host_numbers: HashMap<String, usize>,
    group_numbers: HashMap<String, usize>,
}

#[derive(Clone)]
pub(super) struct LikelyHosts {
    /// `hosts` of the play, as it is written.
    pub(super) pattern: String,
    pub(super) place: Span,
    pub(super) hosts: Vec<usize>,
}

/// What the files expect of an inventory that is not here.
#[derive(Clone, Default)]
pub(super) struct MissingInventory {
    pub(super) groups: BTreeSet<String>,
    /// Node ids are made of these, so a default of theirs does not count.
    pub(super) id_variables: BTreeSet<String>,
}

#[derive(Clone)]
pub(super) struct InventoryHost {
    pub(super) name: TracedText,
    pub(super) variables: Vec<(JinjaValue, JinjaValue)>,
    /// All groups above it but `all`. The variables of a later one count more.
    pub(super) groups: Vec<usize>,
}

#[derive(Clone)]
pub(super) struct InventoryGroup {
    pub(super) name: TracedText,
    pub(super) variables: Vec<(JinjaValue, JinjaValue)>,
    /// Its hosts, followed by those of its children once the inventory is finished.
    pub(super) hosts: Vec<usize>,
    /// Only its own hosts, once the inventory is finished.
    own: Vec<usize>,
    pub(super) children: Vec<usize>,
}

impl Inventory {
    /// One without hosts, which will be read from `files`. `place` stands for it as a whole.
    pub(super) fn new(files: Vec<FileId>, place: Span) -> Inventory {
        let (host_numbers, group_numbers) = Default::default();
        let mut inventory = Inventory {
            files,
            folders: Vec::new(),
            is_open: false,
            likely: None,
            is_missing: false,
            unlisted: None,
            place,
            hosts: Vec::new(),
            groups: Vec::new(),
            host_numbers,
            group_numbers,
        };
        ["all", "ungrouped"]
            .into_iter()
            .for_each(|name| _ = inventory.number_of_group(&TracedText::new(name, place)));
        inventory.add_child(ALL, UNGROUPED);
        inventory
    }

    pub(super) fn host(&self, name: &str) -> Option<usize> {
        self.host_numbers.get(name).copied()
    }

    pub(super) fn group(&self, name: &str) -> Option<&InventoryGroup> {
        self.groups.get(*self.group_numbers.get(name)?)
    }

    /// May a task mean this group by a name with holes? Those with hosts in the files are not made by tasks.
    pub(super) fn may_mean(&self, pattern: &str, name: &str) -> bool {
        pattern == name
            || (script::fits(pattern, name) && self.group(name).is_none_or(|group| group.hosts.is_empty()))
    }

    /// The names of the groups that have such a group below them, apart from `all`.
    pub(super) fn groups_above(&self, pattern: &str) -> Vec<String> {
        let groups = || self.groups.iter().enumerate().skip(UNGROUPED + 1);
        let meant = groups().filter(|(_, group)| self.may_mean(pattern, group.name.as_str()));
        let mut level = BTreeSet::from_iter(meant.map(|(number, _)| number));

        let mut names = Vec::new();
        while !level.is_empty() {
            let has_one = |group: &InventoryGroup| group.children.iter().any(|child| level.contains(child));
            let parents = Vec::from_iter(groups().filter(|(_, group)| has_one(group)));
            names.extend(parents.iter().map(|(_, group)| group.name.as_str().to_owned()));
            level = parents.iter().map(|(number, _)| *number).collect();
        }
        names
    }

    /// The number of the group with this name, which may be new.
    pub(super) fn add_group(&mut self, name: &TracedText, budget: &Budget) -> Option<usize> {
        let number = self.number_of_group(name);
        if number >= MAX_NAMES {
            budget.stop(TOO_MANY_GROUPS);
        }
        budget.spend(1).then_some(number)
    }

    fn number_of_group(&mut self, name: &TracedText) -> usize {
        let number = *self.group_numbers.entry(name.as_str().to_owned()).or_insert(self.groups.len());
        if number == self.groups.len() {
            self.groups.push(InventoryGroup {
                name: name.clone(),
                variables: Vec::new(),
                hosts: Vec::new(),
                own: Vec::new(),
                children: Vec::new(),
            });
        }
        number
    }

    pub(super) fn add_child(&mut self, parent: usize, child: usize) {
        self.groups.get_mut(parent).into_iter().for_each(|parent| parent.children.push(child));
    }

    /// Adds the hosts that `pattern` stands for, such as `broker[01:03]:2222`.
    pub(super) fn add_hosts(
        &mut self,
        group: usize,
        pattern: &TracedText,
        variables: &[(JinjaValue, JinjaValue)],
        budget: &Budget,
    ) -> Option<()> {
        let place = pattern.place();
        let (names, port) = without_port(pattern.known()?);
        let port = port
            .map(|port| (JinjaValue::string("ansible_port", place), JinjaValue::Integer(port.into(), place)));

        for name in expand(names, budget)? {
            if !budget.keep((1 + variables.len()) * BYTES_OF_ENTRY) {
                return None;
            }

            let number = *self.host_numbers.entry(name.clone()).or_insert(self.hosts.len());
            if number == self.hosts.len() {
                may_have_hosts(number + 1, budget)?;
                self.hosts.push(InventoryHost {
                    name: TracedText::new(name, place),
                    variables: Vec::from_iter(port.clone()),
                    groups: Vec::new(),
                });
            }
            self.hosts.get_mut(number)?.variables.extend_from_slice(variables);
            self.groups.get_mut(group)?.hosts.push(number);
        }
        Some(())
    }

    /// Adds a group in the form of YAML, and returns its number.
    pub(super) fn add_yaml(
        &mut self,
        name: &JinjaValue,
        contents: &JinjaValue,
        budget: &Budget,
    ) -> Option<usize> {
        let text = |key: &JinjaValue| Some(key.text(key.place()?).into_owned());
        let group = self.add_group(&text(name)?, budget)?;
        for (part, entries) in contents.entries() {
            match (part.as_str()?, entries) {
                (_, JinjaValue::Null) => {}
                ("vars", _) => self.groups.get_mut(group)?.variables.extend(entries.entries().cloned()),
                ("hosts", JinjaValue::Text(only)) => self.add_hosts(group, only, &[], budget)?,
                ("hosts", JinjaValue::Map(_)) => entries.entries().try_for_each(|(pattern, own)| {
                    self.add_hosts(group, &text(pattern)?, &Vec::from_iter(own.entries().cloned()), budget)
                })?,
                ("children", JinjaValue::Map(_)) => {
                    for (name, contents) in entries.entries() {
                        let child = self.add_yaml(name, contents, budget)?;
                        self.add_child(group, child);
                    }
                }
                ("hosts" | "children", _) => return None,
                // Ansible skips other keys with a warning.
                _ => {}
            }
        }
        Some(group)
    }

    /// Works out which hosts are in which groups.
    pub(super) fn finish(mut self, budget: &Budget) -> Option<Inventory> {
        let below: HashSet<usize> =
            self.groups.iter().flat_map(|group| group.children.iter().copied()).collect();
        (UNGROUPED..self.groups.len())
            .filter(|group| !below.contains(group))
            .for_each(|top| self.add_child(ALL, top));
        let (usual, own) = self.groups.split_at_mut_checked(UNGROUPED + 1)?;
        let grouped: HashSet<usize> = own.iter().flat_map(|group| group.hosts.iter().copied()).collect();
        let ungrouped = &mut usual.get_mut(UNGROUPED)?.hosts;
        ungrouped.extend(0..self.hosts.len());
        ungrouped.retain(|host| !grouped.contains(host));

        let Some(depths) = self.depths() else {
            budget.stop(TOO_DEEP);
            return None;
        };
        let members = (0..self.groups.len()).map(|group| self.members(group, budget));
        let members: Vec<Vec<usize>> = members.collect::<Option<_>>()?;
        for (group, hosts) in self.groups.iter_mut().zip(members) {
            group.own = std::mem::replace(&mut group.hosts, hosts);
        }
        let mut ranked = Vec::from_iter(self.groups.iter().enumerate().skip(UNGROUPED));
        ranked.order_by_key(|(number, group)| (depths.get(*number), group.priority(), group.name.as_str()));
        for (number, group) in ranked {
            for host in &group.hosts {
                self.hosts.get_mut(*host)?.groups.push(number);
            }
        }
        Some(self)
    }

    /// A copy that can take more groups and members, and must then be finished again.
    pub(super) fn reopened(&self) -> Inventory {
        let mut copy = self.clone();
        copy.hosts.iter_mut().for_each(|host| host.groups.clear());
        copy.groups.iter_mut().for_each(|group| group.hosts = std::mem::take(&mut group.own));
        copy
    }

    /// The longest way from `all` to each group.
    fn depths(&self) -> Option<Vec<usize>> {
        let mut depths = vec![0; self.groups.len()];
        let mut level = BTreeSet::from([ALL]);
        for depth in 1..MAX_DEPTH {
            level = level
                .iter()
                .filter_map(|group| self.groups.get(*group))
                .flat_map(|group| &group.children)
                .copied()
                .collect();
            level.iter().try_for_each(|group| depths.get_mut(*group).map(|known| *known = depth))?;
        }
        (level.is_empty() && depths.iter().skip(UNGROUPED).all(|depth| *depth > 0)).then_some(depths)
    }

    /// The hosts of a group, then those of its children, then those of their children.
    fn members(&self, group: usize, budget: &Budget) -> Option<Vec<usize>> {
        let (mut groups, mut hosts, mut next) = (vec![group], Vec::new(), 0);
        let (mut seen_groups, mut seen_hosts) = (HashSet::default(), HashSet::default());
        while let Some(group) = groups.get(next).and_then(|group| self.groups.get(*group)) {
            if !budget.spend(1 + group.hosts.len() + group.children.len()) {
                return None;
            }
            hosts.extend(group.hosts.iter().filter(|host| seen_hosts.insert(**host)));
            groups.extend(group.children.iter().filter(|child| seen_groups.insert(**child)));
            next += 1;
        }

        budget.keep(hosts.len() * BYTES_OF_ENTRY).then_some(hosts)
    }

    /// What it takes to go through each host in each of its groups, with all variables.
    pub(super) fn size(&self) -> usize {
        let of_hosts = self.hosts.iter().map(|host| 1 + host.groups.len() + host.variables.len());
        of_hosts.chain(self.groups.iter().map(|group| 1 + group.variables.len())).sum()
    }

    /// The names of the groups of a host, sorted.
    pub(super) fn group_names(&self, host: usize) -> Vec<&TracedText> {
        let groups = self.hosts.get(host).into_iter().flat_map(|host| &host.groups);
        let mut names = Vec::from_iter(groups.filter_map(|group| Some(&self.groups.get(*group)?.name)));
        names.order_by_key(|name| name.as_str());
        names
    }
}

impl InventoryGroup {
    fn priority(&self) -> i64 {
        let set = self.variables.iter().rfind(|(name, _)| name.source() == "ansible_group_priority");
        set.and_then(|(_, value)| value.as_integer().or_else(|| value.source().parse().ok())).unwrap_or(1)
    }
}

/// `name:22`. An IPv6 address has more colons, and a range has some in brackets.
fn without_port(pattern: &str) -> (&str, Option<u16>) {
    let split = pattern.rsplit_once(':').filter(|(name, _)| {
        !name.split(']').any(|part| part.split('[').next().is_some_and(|own| own.contains(':')))
    });
    split.and_then(|(name, port)| Some((name, Some(port.parse().ok()?)))).unwrap_or((pattern, None))
}

fn may_have_hosts(count: usize, budget: &Budget) -> Option<()> {
    if count > MAX_NAMES {
        budget.stop(TOO_MANY_HOSTS);
        return None;
    }
    Some(())
}

/// The names that `[01:03]`, `[a:c]` and `[1:9:2]` give.
fn expand(pattern: &str, budget: &Budget) -> Option<Vec<String>> {
    let mut parts = pattern.split('[');
    let mut names = vec![parts.next()?.to_owned()];
    for part in parts {
        let (range, rest) = part.split_once(']')?;
        let (first, last, step) = match *Vec::from_iter(range.split(':')) {
            [first, last] => (first, last, 1),
            [first, last, step] => (first, last, step.parse().ok().filter(|step| *step > 0)?),
            _ => return None,
        };
        let marks: Vec<String> = match (first.as_bytes(), last.as_bytes()) {
            ([from], [to]) if from.is_ascii_alphabetic() => {
                (*from..=*to).step_by(step).map(|c| char::from(c).into()).collect()
            }
            _ => {
                let width = if first.starts_with('0') { first.len().min(u8::MAX.into()) } else { 0 };
                let numbers =
                    if first.is_empty() { 0 } else { first.parse::<u32>().ok()? }..=last.parse().ok()?;
                numbers.step_by(step).take(MAX_NAMES + 1).map(|number| format!("{number:0width$}")).collect()
            }
        };

        let count = names.len() * marks.len();
        let length = [names.last(), marks.last()].into_iter().flatten().map(String::len).sum::<usize>();
        may_have_hosts(count, budget)?;
        // Each group of a host gets a copy of its name, and so does each play.
        if !budget.spend(count + marks.len()) || !budget.keep(count * (length + rest.len()) * 4) {
            return None;
        }

        names =
            names.iter().flat_map(|name| marks.iter().map(move |mark| [name, mark, rest].concat())).collect();
    }
    Some(names)
}
