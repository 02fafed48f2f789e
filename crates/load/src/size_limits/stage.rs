//! Finds the limits, and gives each to the clusters that it may concern.

use super::files;
use super::known::{Known, Member};
use super::libraries;
use super::mention::{Mention, Size};
use super::mentions;
use super::owner::Owner;
use super::programs::{Program, Programs};
use super::references::References;
use super::target::{Target, Targets};
use crate::group::assign::beside;
use crate::shared::prelude::*;
use crate::shared::search::Search;
use model::doubts::{self, About, Doubt};
use model::inferred::Inferred;
use model::size_limits::{ForeignKey, LikelyProducer, NearbyLimits, SizeLimits};
use model::{Clusters, LooseLimit};

#[derive(Default)]
struct Found {
    limits: SizeLimits,
    doubts: Vec<(Doubt, Span)>,
    /// For the released `Model::loose_limits`.
    sent: Vec<LooseLimit>,
}

pub(crate) fn add(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    if model.nodes.is_empty() {
        return;
    }
    files::open(reader, model);
    let found = find(reader, model, clusters);

    model.loose_limits = found.sent;
    let inferred = Inferred::of_mut(model);
    inferred.size_limits = found.limits;
    for (doubt, place) in found.doubts {
        inferred.doubts.add(doubt, [doubts::Target::Text(place)]);
    }
}

fn find(reader: &Reader<'_>, model: &Model, clusters: &Clusters) -> Found {
    let named = mentions::names_by_file(reader, model);
    if named.is_empty() {
        return Found::default();
    }

    let known = Known::new(&reader.sources, model, clusters, &named);
    let foreign = libraries::foreign_keys(reader, model, &named);
    let search = Search::new(reader, model);
    let mut all = Vec::from_iter(
        named.into_iter().flat_map(|(file, names)| mentions::in_file(&search, &known, file, names)),
    );
    let strays = known.strays();
    if all.is_empty() && strays.is_empty() && foreign.is_empty() {
        return Found::default();
    }

    let references = References::new(&reader.sources, model, &all);
    all.iter_mut().for_each(|mention| references.complete(mention));
    // Of several names for one number, the one that says most comes first.
    all.order_by_key(|mention| (mention.owner != Owner::Producer, known.process(mention).is_none()));

    let mut sorter = Sorter::new(reader, model, clusters, &known);
    for mention in &all {
        let is_defined_elsewhere = references.is_defined_elsewhere(mention);
        if is_defined_elsewhere || mention.size.is_some() {
            sorter.found.limits.worked_out.extend(known.formulas(mention));
        }
        if !is_defined_elsewhere {
            sorter.add(mention, None);
        }
    }
    for (mention, member) in strays {
        if !sorter.found.limits.worked_out.contains(&mention.place) {
            sorter.add(&mention, Some(member));
        }
    }
    for (mention, key) in foreign {
        sorter.add_foreign(&mention, key);
    }
    sorter.finish()
}

struct Sorter<'m> {
    sources: &'m Sources,
    model: &'m Model,
    known: &'m Known<'m>,
    programs: Programs<'m>,
    targets: Targets<'m>,
    /// The numbers that a likely producer has.
    taken: HashSet<Span>,
    /// The other limits with their files, by setup.
    open: Groups<&'m str, (&'m str, NearbyLimits)>,
    found: Found,
}

impl<'m> Sorter<'m> {
    fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        clusters: &'m Clusters,
        known: &'m Known<'m>,
    ) -> Sorter<'m> {
        Sorter {
            sources: &reader.sources,
            model,
            known,
            programs: Programs::new(reader, model, known),
            targets: Targets::new(reader, model, clusters),
            taken: HashSet::default(),
            open: Groups::default(),
            found: Found::default(),
        }
    }

    fn add(&mut self, mention: &Mention, member: Option<&'m Member<'m>>) {
        let size = mention.size.as_ref();
        if size.is_some_and(|size| self.taken.contains(&self.sources.origin(size.written.span()))) {
            return;
        }
        if mention.owner != Owner::Producer {
            return self.leave_open(mention);
        }

        let program = self.programs.of(mention, member);
        let (cluster, doubt) = match self.targets.of(&program) {
            Target::Named(cluster) => (cluster, takes_effect(mention)),
            // Neither its cluster nor the size of its batches is known.
            Target::Beside(_) if program.compresses() => return self.leave_open(mention),
            Target::Beside(cluster) => (cluster, beside::doubt(self.sources.name(program.file))),
            Target::Open => return self.leave_open(mention),
            Target::Elsewhere => return,
        };
        let Some(size) = size else { return self.leave_open(mention) };

        self.taken.insert(self.sources.origin(size.written.span()));
        self.found.sent.push(loose(mention));
        self.found.doubts.push((doubt, size.written.span()));
        self.found.limits.producers.entry(cluster).or_default().push(producer(program, mention, size));
    }

    fn add_foreign(&mut self, mention: &Mention, key: ForeignKey) {
        let program = self.programs.of(mention, None);
        let nearby = NearbyLimits { foreign: Some(key), ..NearbyLimits::default() };
        match self.targets.of(&program) {
            Target::Named(cluster) | Target::Beside(cluster) => {
                self.found.limits.nearby.entry(cluster).or_default().merge(nearby);
            }
            Target::Open if program.is_in_use => {
                let file = self.sources.name(mention.place.file);
                self.open.add(self.model.setup(file), (file, nearby));
            }
            Target::Open | Target::Elsewhere => {}
        }
    }

    fn leave_open(&mut self, mention: &Mention) {
        let limit = Some(loose(mention));
        let mut nearby =
            NearbyLimits { has_producer: mention.owner == Owner::Producer, ..NearbyLimits::default() };
        if mention.owner == Owner::Cluster {
            (nearby.least_accepted, nearby.most_accepted) = (limit, limit);
        } else {
            nearby.most_sent = limit;
            self.found.sent.extend(limit);
        }
        if mention.owner == Owner::Unclear
            && mention.name.is_shared()
            && !self.known.is_of_client(mention.place.file)
        {
            nearby.least_accepted = limit;
        }

        let file = self.sources.name(mention.place.file);
        self.open.add(self.model.setup(file), (file, nearby));
    }

    fn finish(mut self) -> Found {
        for (_, limits) in self.open {
            let Some((file, _)) = limits.first() else { continue };
            let mut of_setup = NearbyLimits::default();
            limits.iter().for_each(|(_, own)| of_setup.merge(*own));

            for cluster in self.targets.near(file) {
                self.found.limits.nearby.entry(cluster).or_default().merge(of_setup);
            }
        }
        self.found
    }
}

fn loose(mention: &Mention) -> LooseLimit {
    LooseLimit { place: mention.place, bytes: mention.size.as_ref().map(|size| size.bytes) }
}

fn takes_effect(mention: &Mention) -> Doubt {
    let key = mention.name.identifier();
    Doubt::assumed(About::Together, format!("This assumes that a Kafka producer gets this value of {key}."))
}

fn producer(program: Program, mention: &Mention, size: &Size) -> LikelyProducer {
    LikelyProducer {
        key: mention.name.identifier().to_owned(),
        value: size.written.clone(),
        bytes: size.bytes,
        compresses: program.compresses(),
        topics: program.topics,
        name: program.name,
    }
}
