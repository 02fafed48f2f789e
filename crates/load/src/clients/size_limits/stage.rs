//! Finds the limits, and gives each to the clusters that it may concern.

use super::builds::BuiltContainers;
use super::defaults;
use super::files;
use super::known::{ClusterClient, KnownLimitLines};
use super::libraries;
use super::mention::{KEY, LimitMention, MentionedSize};
use super::mentions;
use super::owner::LimitOwner;
use super::programs::{LimitedProgram, LimitedPrograms, has_codec};
use super::references::LimitReferences;
use super::sends::{SendingFiles, module_of};
use super::spring::{self, KeyUse, SpringApplication, SpringKeyReaders, SpringRun};
use super::target::{ProducerTarget, ProducerTargets};
use super::topics;
use crate::clusters::assign_clients::adjacent;
use crate::shared::prelude::*;
use crate::shared::search::name_uses::NameSearch;
use kraftlint_model::clients::size_limits::{
    DefaultProducer, ForeignKey, LikelyProducer, LikelyTopic, LimitUse, NamedSizeLimits, NearbyLimits,
    ProducerDoubt, ProducerReach,
};
use kraftlint_model::uncertainty::doubts::{self, Doubt, DoubtedClaim};
use kraftlint_model::{ClusterRef, Clusters, LooseLimit};

#[derive(Default)]
struct Found {
    limits: NamedSizeLimits,
    doubts: Vec<(Doubt, Span)>,
}

/// What was read before the search, which opens no more files.
struct Opened<'m> {
    /// The source files that may start a producer without a limit.
    with_producer: Vec<FileId>,
    senders: SendingFiles,
    builds: BuiltContainers<'m>,
    /// By their folders.
    applications: HashMap<String, SpringApplication>,
}

pub(crate) fn add(reader: &mut Reader<'_>, model: &mut Model, clusters: &Clusters) {
    if model.nodes.is_empty() {
        return;
    }
    files::open(reader, model);
    let with_producer = defaults::open(reader, model);
    let builds = BuiltContainers::new(reader, model);
    let applications = spring::read(reader, model, &builds);
    let senders = SendingFiles::open(reader);
    let found = find(reader, model, clusters, &Opened { with_producer, senders, builds, applications });

    model.size_limits = found.limits;
    for (doubt, place) in found.doubts {
        model.doubts.add(doubt, [doubts::DoubtTarget::Text(place)]);
    }
}

fn find(reader: &Reader<'_>, model: &Model, clusters: &Clusters, opened: &Opened<'_>) -> Found {
    let with_producer = &opened.with_producer;
    let named = mentions::names_by_file(reader, model);
    let has_setting =
        || model.clients.iter().flat_map(Client::producer_settings).any(|own| own.get(KEY).is_some());
    if named.is_empty() && !has_setting() {
        return Found::default();
    }

    let known = KnownLimitLines::new(&reader.sources, model, clusters, &named);
    let settings = known.settings();
    let with_limit = named.iter().map(|(file, _)| *file);
    let with_limit = with_limit.chain(settings.iter().map(|(mention, _)| mention.place.file));
    let sent_to = topics_of(reader, with_limit, &opened.senders);

    let (in_tests, named): (Vec<_>, Vec<_>) =
        named.into_iter().partition(|(file, _)| files::is_test_code(reader, model, *file));
    let mut foreign = libraries::foreign_keys(reader, model, &named);
    let readers = SpringKeyReaders::new(reader, model, &opened.applications, &named);
    let search = NameSearch::new(reader, model);
    let [mut all, in_tests] = [named, in_tests].map(|files| {
        Vec::from_iter(
            files.into_iter().flat_map(|(file, names)| mentions::in_file(&search, &known, file, names)),
        )
    });
    all.retain(|mention| match readers.use_of(mention) {
        KeyUse::Read => true,
        KeyUse::Spare => false,
        KeyUse::Unread(key) => {
            foreign.push((mention.clone(), key));
            false
        }
    });
    if all.is_empty()
        && in_tests.is_empty()
        && settings.is_empty()
        && foreign.is_empty()
        && with_producer.is_empty()
    {
        return Found::default();
    }

    let mut sorter = Sorter::new(reader, model, clusters, &known, opened);
    sorter.found.limits.sent_to = sent_to;
    sorter.add_mentions(all);
    sorter.add_settings(settings);
    sorter.add_limits_from_starts();
    sorter.add_tests(in_tests);
    for (mention, key) in foreign {
        sorter.add_foreign(&mention, key);
    }
    for (mention, producer) in with_producer.iter().filter_map(|file| defaults::in_file(reader, *file)) {
        sorter.add_default(&mention, &producer);
    }
    sorter.finish()
}

/// The topics to which the code in each file sends. If it has no sends, those of its module.
fn topics_of(
    reader: &Reader<'_>,
    files: impl Iterator<Item = FileId>,
    senders: &SendingFiles,
) -> HashMap<FileId, Vec<Text>> {
    let by_module = senders.topics(reader);
    let mut by_file = HashMap::default();
    for file in distinct(files) {
        let name = reader.sources.name(file);
        let mut sent_to =
            if by_name::is_source(name) { topics::sent_to(&reader.code(file)) } else { Vec::new() };
        if sent_to.is_empty() {
            sent_to = module_of(name).and_then(|module| by_module.get(module)).cloned().unwrap_or_default();
        }
        by_file.insert(file, sent_to);
    }
    by_file
}

struct Sorter<'m> {
    sources: &'m Sources,
    model: &'m Model,
    clusters: &'m Clusters,
    known: &'m KnownLimitLines<'m>,
    applications: &'m HashMap<String, SpringApplication>,
    programs: LimitedPrograms<'m>,
    targets: ProducerTargets<'m>,
    /// The numbers of producers, with the clusters that they are likely to reach.
    taken: HashMap<Span, HashSet<ClusterRef>>,
    /// Those that are settings of a cluster's own clients. No guess may weaken them.
    proven: HashSet<Span>,
    /// The other limits with their files, by setup.
    open: Groups<&'m str, (&'m str, NearbyLimits)>,
    found: Found,
}

impl<'m> Sorter<'m> {
    fn new(
        reader: &'m Reader<'m>,
        model: &'m Model,
        clusters: &'m Clusters,
        known: &'m KnownLimitLines<'m>,
        opened: &'m Opened<'m>,
    ) -> Sorter<'m> {
        Sorter {
            sources: &reader.sources,
            model,
            clusters,
            known,
            applications: &opened.applications,
            programs: LimitedPrograms::new(reader, model, known, &opened.builds),
            targets: ProducerTargets::new(reader, model, clusters),
            taken: HashMap::default(),
            proven: HashSet::default(),
            open: Groups::default(),
            found: Found::default(),
        }
    }

    fn add_mentions(&mut self, mut all: Vec<LimitMention>) {
        let references = LimitReferences::new(self.sources, self.model, &all);
        all.iter_mut().for_each(|mention| references.complete(mention));
        // Of several names for one number, the one that says most comes first.
        all.order_by_key(|mention| (mention.owner != LimitOwner::Producer, mention.process.is_none()));

        for mention in &all {
            if mention.overrides_brokers() {
                self.add_topic(mention);
            }
            let is_defined_elsewhere = references.is_defined_elsewhere(mention);
            if is_defined_elsewhere || mention.size.is_some() {
                self.found.limits.worked_out.extend(self.known.formulas(mention));
            }

            let is_taken = self.number(mention).is_some_and(|number| self.taken.contains_key(&number));
            match mention.owner {
                _ if is_defined_elsewhere => {}
                LimitOwner::Producer if mention.process.is_some() || !is_taken => {
                    self.add_producer(mention, None)
                }
                _ if is_taken => {}
                _ => self.add_unclear(mention),
            }
        }
    }

    /// The checks compare a client with its own cluster. It may reach others, too.
    fn add_settings(&mut self, mut all: Vec<(LimitMention, &'m ClusterClient<'m>)>) {
        for (mention, member) in &all {
            self.add_codec(mention, member);
            if let (Some(number), Some(home)) = (self.number(mention), member.cluster) {
                self.taken.entry(number).or_default().insert(home);
                self.proven.insert(number);
            }
        }

        all.retain(|(mention, member)| {
            member.cluster.is_none() || (mention.process.is_none() && mention.size.is_some())
        });
        for (mention, member) in all {
            if !self.found.limits.worked_out.contains(&mention.place) {
                self.add_producer(&mention, Some(member));
            }
        }
    }

    /// Of tests and examples, only the plain numbers of producers count.
    fn add_tests(&mut self, mut all: Vec<LimitMention>) {
        let references = LimitReferences::new(self.sources, self.model, &all);
        all.iter_mut().for_each(|mention| references.complete(mention));
        for mention in &all {
            if mention.overrides_brokers() {
                self.add_topic(mention);
            } else if mention.owner == LimitOwner::Producer && mention.size.is_some() {
                self.add_producer(mention, None);
            }
        }
    }

    fn number(&self, mention: &LimitMention) -> Option<Span> {
        Some(self.sources.origin(mention.size.as_ref()?.written.span()))
    }

    fn add_producer(&mut self, mention: &LimitMention, member: Option<&'m ClusterClient<'m>>) {
        let program = self.programs.of(mention, member);
        self.add_starts(mention, &program);

        let targets = self.targets.of(&program);
        if self.number(mention).is_some_and(|number| self.proven.contains(&number)) {
            return self.add_same_address(mention, &program, targets.unwrap_or_default());
        }
        if targets.as_ref().is_some_and(Vec::is_empty) {
            return;
        }

        let (Some(size), Some(targets)) = (&mention.size, &targets) else {
            let nearby = NearbyLimits {
                most_sent: Some(loose(mention)),
                has_producer: true,
                ..NearbyLimits::default()
            };
            return self.leave_open(
                mention,
                targets.map(|all| all.iter().map(|one| one.cluster).collect()),
                nearby,
            );
        };

        if let Some(target) = targets.iter().find(|target| !matches!(target.reach, ProducerReach::Unsure(_)))
        {
            let doubt = if target.is_named {
                takes_effect(mention)
            } else {
                adjacent::doubt(self.sources.name(program.file), self.clusters)
            };
            self.found.doubts.push((doubt, size.written.span()));
        }
        for target in targets {
            self.give(target.cluster, producer(&program, mention, size, target.reach.clone()));
        }
    }

    /// Gives a limit in the files of a program to the clusters to which its containers send it.
    fn add_starts(&mut self, mention: &LimitMention, program: &LimitedProgram) {
        if mention.process.is_some() {
            return;
        }
        match self.applications.get(path::parent(self.sources.name(program.file))) {
            Some(application) => self.add_runs(application, mention, program),
            None => self.add_containers(mention, program),
        }
    }

    fn add_containers(&mut self, mention: &LimitMention, program: &LimitedProgram) {
        let Some(size) = &mention.size else { return };
        for at in self.programs.redirected(program) {
            if let Some(member) = self.programs.client_in(at)
                && let Some(cluster) = self.targets.of_start(program.file, Some(at), &member.clues)
            {
                self.send(cluster, mention, program, size);
            }
        }
    }

    fn add_runs(
        &mut self,
        application: &SpringApplication,
        mention: &LimitMention,
        program: &LimitedProgram,
    ) {
        for run in &application.runs {
            if let Some(cluster) = self.cluster_of_run(application, run, program.file)
                && let Some(size) = self.record_use(application, run, cluster, mention)
                && application.is_in_container(self.sources, run, mention.place)
            {
                self.send(cluster, mention, program, &size);
            }
        }
    }

    /// Records what a run makes of a limit, and returns its size unless it is replaced or unknown.
    fn record_use(
        &mut self,
        application: &SpringApplication,
        run: &SpringRun,
        cluster: ClusterRef,
        mention: &LimitMention,
    ) -> Option<MentionedSize> {
        let limit_use = application.use_of(self.sources, run, mention.place);
        let filled_in = application.filled_in(self.sources, run, mention.place);
        let size = filled_in
            .and_then(|value| MentionedSize::of(&mention.name, &value))
            .or_else(|| mention.size.clone());

        // If the run has the value of the mention, its own use wins.
        for (value, limit_use) in [(&mention.size, LimitUse::Replaced), (&size, limit_use)] {
            let place = value.as_ref().map_or(mention.place, |size| size.written.span());
            self.found.limits.add_use(self.sources, cluster, place, limit_use);
        }
        size.filter(|_| limit_use != LimitUse::Replaced)
    }

    /// Gives a limit to a cluster whose address a container of its program has.
    fn send(
        &mut self,
        cluster: ClusterRef,
        mention: &LimitMention,
        program: &LimitedProgram,
        size: &MentionedSize,
    ) {
        if !self.proven.contains(&self.sources.origin(size.written.span())) {
            self.found.doubts.push((takes_effect(mention), size.written.span()));
        }
        self.give(cluster, producer(program, mention, size, ProducerReach::Likely));
    }

    /// Code may take its codec from a variable of its container.
    fn add_codec(&mut self, mention: &LimitMention, member: &ClusterClient<'_>) {
        let Some((process, cluster)) =
            member.client.process.and_then(|at| self.model.process(at)).zip(member.cluster)
        else {
            return;
        };
        if by_name::is_source(self.sources.name(mention.place.file)) {
            let limit_use = if has_codec(process) { LimitUse::Compressed } else { LimitUse::AsWritten };
            self.found.limits.add_use(self.sources, cluster, mention.place, limit_use);
        }
    }

    /// The files of an application say whether it compresses, also if its limit is in a variable.
    fn add_limits_from_starts(&mut self) {
        for application in self.applications.values() {
            for run in &application.runs {
                if let Some((place, limit_use)) = application.limit_from_start(run)
                    && let Some(cluster) = self.cluster_of_run(application, run, place.file)
                {
                    self.found.limits.add_use(self.sources, cluster, place, limit_use);
                }
            }
        }
    }

    fn cluster_of_run(
        &mut self,
        application: &SpringApplication,
        run: &SpringRun,
        file: FileId,
    ) -> Option<ClusterRef> {
        let address = application.address(run);
        match self.programs.client_in(run.container) {
            // The code may read the address from a variable of its own.
            Some(member) if !member.clues.brokers.is_empty() => {
                self.targets.of_start(file, Some(run.container), &member.clues)
            }
            _ => self.targets.of_start(file, Some(run.container), &address),
        }
    }

    fn add_same_address(
        &mut self,
        mention: &LimitMention,
        program: &LimitedProgram,
        targets: Vec<ProducerTarget>,
    ) {
        let Some(size) = &mention.size else { return };
        for target in targets.into_iter().filter(|target| target.reach == ProducerReach::Likely) {
            self.give(target.cluster, producer(program, mention, size, ProducerReach::SameAddress));
        }
    }

    /// Each number counts once for each cluster.
    fn give(&mut self, cluster: ClusterRef, producer: LikelyProducer) {
        let number = self.sources.origin(producer.value.span());
        if self.taken.get(&number).is_some_and(|clusters| clusters.contains(&cluster)) {
            return;
        }
        if !matches!(producer.reach, ProducerReach::Unsure(_)) {
            self.taken.entry(number).or_default().insert(cluster);
        }
        self.found.limits.producers.entry(cluster).or_default().push(producer);
    }

    /// The clusters that nothing speaks against.
    fn reached(&mut self, mention: &LimitMention) -> Vec<ClusterRef> {
        let mut targets = self.targets.of(&self.programs.of(mention, None)).unwrap_or_default();
        targets
            .retain(|target| !matches!(target.reach, ProducerReach::Unsure(why) if why != ProducerDoubt::SeveralClusters));
        targets.iter().map(|target| target.cluster).collect()
    }

    fn add_topic(&mut self, mention: &LimitMention) {
        for cluster in self.reached(mention) {
            let topic = LikelyTopic { name: mention.topic.clone(), limit: loose(mention) };
            self.found.limits.topics.entry(cluster).or_default().push(topic);
        }
    }

    fn add_default(&mut self, mention: &LimitMention, producer: &DefaultProducer) {
        for cluster in self.reached(mention) {
            let first = self.found.limits.with_default.entry(cluster).or_insert_with(|| producer.clone());
            first.is_whole &= producer.is_whole;
        }
    }

    fn add_foreign(&mut self, mention: &LimitMention, key: ForeignKey) {
        let program = self.programs.of(mention, None);
        if program.unused.is_none() {
            let clusters =
                self.targets.of(&program).map(|all| Vec::from_iter(all.iter().map(|one| one.cluster)));
            for cluster in clusters.iter().flatten() {
                self.found.limits.foreign_keys.entry(*cluster).or_default().push(key);
            }
            self.leave_open(
                mention,
                clusters,
                NearbyLimits { foreign: Some(key), ..NearbyLimits::default() },
            );
        }
    }

    /// A limit of a topic, of a broker, or one whose owner is not known.
    fn add_unclear(&mut self, mention: &LimitMention) {
        let limit = Some(loose(mention));
        let mut nearby = NearbyLimits::default();
        if mention.owner == LimitOwner::Unclear {
            nearby.most_sent = limit;
        }
        if mention.owner == LimitOwner::Cluster
            || (mention.name.is_shared() && !self.known.is_of_client(mention.place.file))
        {
            nearby.least_accepted = limit;
        }

        let program = self.programs.of(mention, None);
        let own = Some(self.targets.started_with(&program)).filter(|own| program.is_bound && !own.is_empty());
        self.leave_open(mention, own, nearby);
    }

    /// Without `clusters`, it counts for all that are near.
    fn leave_open(
        &mut self,
        mention: &LimitMention,
        clusters: Option<Vec<ClusterRef>>,
        nearby: NearbyLimits,
    ) {
        let file = self.sources.name(mention.place.file);
        let Some(clusters) = clusters else { return self.open.add(self.model.setup(file), (file, nearby)) };
        for cluster in clusters {
            self.found.limits.nearby.entry(cluster).or_default().merge(nearby);
        }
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

fn loose(mention: &LimitMention) -> LooseLimit {
    LooseLimit { place: mention.place, bytes: mention.size.as_ref().map(|size| size.bytes) }
}

fn takes_effect(mention: &LimitMention) -> Doubt {
    let key = mention.name.identifier();
    Doubt::assumed(
        DoubtedClaim::Together,
        format!("kraftlint assumes that a Kafka producer uses this value of {key}."),
    )
}

fn producer(
    program: &LimitedProgram,
    mention: &LimitMention,
    size: &MentionedSize,
    reach: ProducerReach,
) -> LikelyProducer {
    LikelyProducer {
        key: mention.name.identifier().to_owned(),
        value: size.written.clone(),
        bytes: size.bytes,
        compresses: program.compresses,
        topics: program.topics.clone(),
        name: program.name.clone(),
        reach,
    }
}
