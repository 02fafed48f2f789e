//! Gives each loose end to the nodes that it concerns.

use std::cell::OnceCell;

use crate::platform::kubernetes::objects::Objects;
use crate::shared::prelude::*;
use model::loose_end::{KEYS, LooseEnd, Touch};
use model::{Resolved, Stack, quorum};

/// A folder with more nodes has many setups, so nothing is compared with each of them.
pub(super) const MAX_NODES: usize = 128;

/// Which of the nodes near a file are meant.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Whom {
    All,
    Pods,
    /// Those that Docker runs.
    Containers,
    /// Those that run outside containers, unless a known installer writes their files.
    Hosts,
    /// Those that run outside containers, and are in no inventory.
    PlainHosts,
    /// Those with a property file that a command on the host can reach.
    WithFile,
    /// Those that reach their controllers over the network of their machines.
    Machines,
    /// The same without the containers whose published ports bypass the firewall of the machine.
    BareMachines,
}

impl Whom {
    pub(super) fn includes(self, model: &Model, node: &Node) -> bool {
        match self {
            Whom::All => true,
            Whom::Pods => model.is_pod(node),
            Whom::Containers => node.process.is_some() && !model.is_pod(node),
            Whom::Hosts => node.process.is_none() && node.never_added.is_empty(),
            Whom::PlainHosts => node.process.is_none() && node.host.is_none(),
            Whom::WithFile => node.process.is_none() || !node.mounted_files.is_empty(),
            Whom::Machines => !model.is_pod(node) && leaves_machine(model, node),
            Whom::BareMachines => node.stack != Stack::Container && Whom::Machines.includes(model, node),
        }
    }
}

fn leaves_machine(model: &Model, node: &Node) -> bool {
    let Some(controllers) = quorum::addresses(node) else { return node.stack != Stack::Container };
    let mut hosts = controllers.iter().map(|one| &*one.host).filter(|host| !address::stays_on_machine(host));
    hosts.any(|host| node.process.is_none() || matches!(model.resolve(node, host), Resolved::Outside(_)))
}

/// What the noticers see, and what they have found.
pub(super) struct Notes<'a> {
    pub(super) reader: &'a Reader<'a>,
    pub(super) model: &'a Model,
    pub(super) objects: &'a Objects,
    /// The files of tools without a reader, and templates, if they have a sign.
    of_other_tools: HashSet<FileId>,
    found: HashMap<NodeRef, Vec<LooseEnd>>,
    /// The setups whose nodes have such a loose end already.
    served: HashSet<(&'a str, Whom, Touch)>,
    by_name: OnceCell<HashMap<&'a str, Vec<&'a Node>>>,
    followed: OnceCell<HashSet<(FileId, &'static str)>>,
}

impl<'a> Notes<'a> {
    pub(super) fn new(
        reader: &'a Reader<'a>,
        model: &'a Model,
        objects: &'a Objects,
        of_other_tools: HashSet<FileId>,
    ) -> Notes<'a> {
        Notes {
            reader,
            model,
            objects,
            of_other_tools,
            found: HashMap::default(),
            served: HashSet::default(),
            by_name: OnceCell::new(),
            followed: OnceCell::new(),
        }
    }

    pub(super) fn finish(self) -> HashMap<NodeRef, Vec<LooseEnd>> {
        self.found
    }

    pub(super) fn give(&mut self, node: &Node, end: LooseEnd) {
        let own = self.found.entry(node.at).or_default();
        if own.iter().all(|other| other.touches != end.touches) {
            own.push(end);
        }
    }

    /// To the nodes in the setup of its file.
    pub(super) fn give_near(&mut self, whom: Whom, end: LooseEnd) {
        let (model, file) = (self.model, self.path(end.place));
        if !self.served.insert((model.setup(file), whom, end.touches)) {
            return;
        }
        for node in model.nodes_near(file).filter(|node| whom.includes(model, node)) {
            self.give(node, end);
        }
    }

    /// To those of them whose workload or file has this name.
    pub(super) fn give_named(&mut self, whom: Whom, name: &str, end: LooseEnd) {
        let (model, file) = (self.model, self.path(end.place));
        let named = self.by_name.get_or_init(|| by_name(model, &self.reader.sources)).get(name);
        let mut nodes = named.cloned().unwrap_or_default();
        nodes.retain(|node| whom.includes(model, node) && model.concerns(file, node));
        for node in nodes {
            self.give(node, end);
        }
    }

    /// The first of the nodes in the setup of a place.
    pub(super) fn some_near(&self, whom: Whom, place: Span) -> Vec<&'a Node> {
        let near = self.model.nodes_near(self.path(place)).take(MAX_NODES);
        near.filter(|node| whom.includes(self.model, node)).collect()
    }

    /// Has a reader followed what this file does with the key? Then some node has it from there.
    pub(super) fn is_followed(&self, file: FileId, key: &'static str) -> bool {
        let sources = &self.reader.sources;
        self.followed
            .get_or_init(|| followed(self.model, sources))
            .contains(&(sources.template_of(file), key))
    }

    /// Is it for a tool without a reader? Any tool may fill in a template, so only those of Terraform count.
    pub(super) fn is_for_other_tool(&self, file: FileId) -> bool {
        let name = self.reader.sources.name(file);
        self.of_other_tools.contains(&file) && (!by_name::is_template(name) || name.ends_with(".tftpl"))
    }

    /// The user's file that has this place.
    pub(super) fn path(&self, place: Span) -> &'a str {
        self.reader.sources.name(self.reader.sources.template_of(place.file))
    }
}

fn by_name<'a>(model: &'a Model, sources: &'a Sources) -> HashMap<&'a str, Vec<&'a Node>> {
    let mut index: HashMap<_, Vec<_>> = HashMap::default();
    for node in &model.nodes {
        let workload = model.process_of(node).map(|process| process.workload().name.as_str());
        let file = path::file_name(sources.name(node.anchor.file));
        for name in workload.into_iter().chain([file]) {
            index.entry(name).or_default().push(node);
        }
    }
    index
}

fn followed(model: &Model, sources: &Sources) -> HashSet<(FileId, &'static str)> {
    let mut all = HashSet::default();
    for node in &model.nodes {
        for key in KEYS {
            let Some(setting) = node.settings.get(key) else { continue };
            let written = [setting.name.span()].into_iter().chain(setting.value.slice().spans());
            let places = written.chain(setting.overrides.iter().copied());
            all.extend(places.map(|place| (sources.origin(place).file, key)));
        }
        all.extend(node.cluster_ids.iter().map(|id| (sources.origin(id.span).file, "cluster.id")));
    }
    all
}
