//! What Compose rejects in a whole project (compose-go `loader/validate.go`, `graph/cycle.go`; docker compose
//! `CheckContainerNameUnicity`), and what the project needs from other files.

use super::merged_files::{MergedFiles, RawTop};
use super::named::NamedItems;
use super::problem::{ComposeProblem, ComposeProblems};
use super::project::ComposeService;
use super::service::ServiceWithReferences;
use crate::hash::{HashMap, HashSet};
use crate::source::Span;
use crate::text::{Slice, Text};

/// Something that a project refers to but does not define.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) enum UndeclaredItem {
    /// A service with neither image nor build. This need and the next one make a file a fragment.
    Image(String),
    /// A network that is not declared.
    Network(String),
    /// A missing service that others depend on.
    Service(String),
    /// A volume that is not declared.
    Volume(String),
    /// A config that is not declared.
    Config(String),
    /// A secret that is not declared.
    Secret(String),
    /// A model that is not declared.
    Model(String),
}

impl UndeclaredItem {
    /// True if a file with this need cannot be meant to be used alone.
    pub(super) fn is_strong(&self) -> bool {
        matches!(self, UndeclaredItem::Image(_) | UndeclaredItem::Network(_))
    }
}

/// A need, where it arises, and Compose's message for it.
#[derive(Debug, Clone)]
pub(super) struct UndeclaredUse {
    pub(super) need: UndeclaredItem,
    pub(super) span: Span,
    pub(super) service: String,
    pub(super) message: String,
    /// The name of the service, if the need may come from a service in another file that it extends.
    pub(super) extending: Option<Span>,
}

/// What a project declares at the top level, and so provides to other files.
pub(super) fn declared(model: &MergedFiles) -> Vec<UndeclaredItem> {
    let names = |section: &NamedItems<RawTop>, need: fn(String) -> UndeclaredItem| {
        section.iter().map(|(name, _)| need(name.to_owned())).collect::<Vec<_>>()
    };
    let mut all = names(&model.networks, UndeclaredItem::Network);
    all.append(&mut names(&model.volumes, UndeclaredItem::Volume));
    all.append(&mut names(&model.configs, UndeclaredItem::Config));
    all.append(&mut names(&model.secrets, UndeclaredItem::Secret));
    all.append(&mut names(&model.models, UndeclaredItem::Model));
    all
}

/// What a project needs from other files.
pub(super) fn lacks(model: &MergedFiles, services: &[ServiceWithReferences]) -> Vec<UndeclaredUse> {
    let mut all = Vec::new();
    // Most services have no such references.
    let asks =
        |r: &ServiceWithReferences| !r.contexts.is_empty() || dependencies(&r.service).next().is_some();
    let asked = if services.iter().any(asks) { services } else { &[] };
    let names: HashMap<&str, bool> = asked.iter().map(|r| (r.service.name.as_str(), r.is_on)).collect();
    let built = asked.iter().filter(|r| r.service.build.is_some());
    let built: HashSet<&str> = built.map(|r| r.service.name.as_str()).collect();
    // The network `default` exists if a service is attached to it, which a service with a provider never is
    // (`loader/normalize.go`).
    let on_default = |r: &ServiceWithReferences| {
        let named = r.networks.iter().any(|n| n.as_str() == "default");
        !r.provider && r.service.network_mode.is_none() && (named || r.networks.is_empty())
    };
    let has_default = model.networks.has("default") || services.iter().any(on_default);
    // Compose does not check disabled services.
    for read in services.iter().filter(|r| r.is_on) {
        let service = &read.service;
        let name = service.name.as_str();
        let mut lack = |need: UndeclaredItem, span: Span, message: String| {
            let extending = Some(service.name.span()).filter(|own| own.file != span.file);
            all.push(UndeclaredUse { need, span, service: name.to_owned(), message, extending });
        };
        let no_image = service.image.as_ref().is_none_or(|i| i.as_str().is_empty());
        if no_image && service.build.is_none() && !read.provider && !read.is_cut {
            let message = format!("the service `{name}` has neither `image` nor `build`");
            lack(UndeclaredItem::Image(name.to_owned()), service.name.span(), message);
        }
        for text in &read.networks {
            if let Some(n) = text.known()
                && !model.networks.has(n)
                && !(n == "default" && has_default)
            {
                let message = format!("the network `{n}` is not declared");
                lack(UndeclaredItem::Network(n.to_owned()), text.span(), message);
            }
        }
        let mut undeclared =
            |texts: &[Text], declared: &NamedItems<RawTop>, need: fn(String) -> UndeclaredItem, kind| {
                for text in texts {
                    if let Some(n) = text.known().filter(|n| !declared.has(n)) {
                        lack(need(n.to_owned()), text.span(), format!("the {kind} `{n}` is not declared"));
                    }
                }
            };
        undeclared(&read.volumes, &model.volumes, UndeclaredItem::Volume, "volume");
        undeclared(&read.configs, &model.configs, UndeclaredItem::Config, "config");
        undeclared(&read.secrets, &model.secrets, UndeclaredItem::Secret, "secret");
        undeclared(&read.models, &model.models, UndeclaredItem::Model, "model");
        for text in &read.contexts {
            let Some(n) = text.known() else { continue };
            let message = match names.get(n) {
                Some(_) if built.contains(n) => continue,
                Some(_) => format!("the service `{n}` has no `build`, so no other build can use it"),
                None => format!("the service `{n}` does not exist"),
            };
            lack(UndeclaredItem::Service(n.to_owned()), text.span(), message);
        }
        let may_be_off = |n: &str| service.depends_on.iter().any(|d| d.service.as_str() == n && !d.required);
        let shared = shared_network(service);
        let is_shared = |n: &str| shared.as_ref().is_some_and(|s| s.as_str() == n);
        for text in dependencies(service) {
            let Some(n) = text.known() else { continue };
            let message = match names.get(n) {
                None => format!("the service `{n}` does not exist"),
                Some(false) if !may_be_off(n) || is_shared(n) => {
                    format!("the service `{n}` is disabled by its profiles")
                }
                Some(_) => continue,
            };
            lack(UndeclaredItem::Service(n.to_owned()), text.span(), message);
        }
    }
    all
}

/// The services that a service waits for or shares a network stack with.
fn dependencies(service: &ComposeService) -> impl Iterator<Item = Slice<'_>> {
    let depends_on = service.depends_on.iter().map(|d| d.service.slice());
    let links = service.links.iter().map(|l| l.0.slice());
    let needs = service.needs.iter().map(Text::slice);
    depends_on.chain(links).chain(shared_network(service)).chain(needs)
}

/// The service whose network stack this service uses.
fn shared_network(service: &ComposeService) -> Option<Slice<'_>> {
    let mode = service.network_mode.as_ref()?;
    let at = mode.as_str().starts_with("service:").then_some("service:".len())?;
    Some(mode.slice().range(at..mode.as_str().len()))
}

/// The message for a service with both keys. Swarm accepts it, because it ignores `network_mode`.
pub const MODE_WITH_NETWORKS: &str = "`network_mode` and `networks` cannot be used together";

/// The message for one name on several containers. Swarm accepts it, because it ignores `container_name`.
pub const NAME_WITH_REPLICAS: &str = "a service with several replicas cannot have a `container_name`";

/// Reports what Compose rejects in enabled services. Like Compose, it skips services whose profile is not
/// selected.
pub(super) fn check(
    services: &[ServiceWithReferences],
    named_profiles: bool,
    problems: &mut ComposeProblems,
) {
    let mut containers: HashMap<&str, &Text> = HashMap::default();
    for read in services {
        let service = &read.service;
        let name = service.name.as_str();
        if !named_profiles && !service.profiles.is_empty() {
            continue;
        }
        if let (Some(mode), Some(network)) = (&service.network_mode, read.networks.first())
            && mode.known().is_some_and(|m| !m.is_empty())
        {
            problems.refuse(network.span(), Some(name), MODE_WITH_NETWORKS);
        }
        for (span, message) in &read.clashes {
            problems.refuse(*span, Some(name), message.clone());
        }
        let replicas = service.replicas.as_ref().and_then(Text::known).and_then(|r| r.parse::<i64>().ok());
        if let Some(text) = &service.container_name {
            if replicas.is_some_and(|r| r > 1) {
                problems.refuse(text.span(), Some(name), NAME_WITH_REPLICAS);
            }
            if let Some(known) = text.known()
                && containers.insert(known, text).is_some()
            {
                let (span, service) = (text.span(), name.to_owned());
                let problem = ComposeProblem::ContainerNameTwice { span, name: known.to_owned(), service };
                problems.add(span, problem);
            }
        }
        if let Some(replicas) = &service.replicas
            && replicas.known().is_some_and(|r| r.parse::<i64>().is_ok_and(|n| n < 0))
        {
            problems.refuse(replicas.span(), Some(name), "the number of containers is negative");
        }
    }
    cycles(services, problems);
}

/// Reports one place in each circular dependency.
fn cycles(services: &[ServiceWithReferences], problems: &mut ComposeProblems) {
    let index: HashMap<&str, usize> =
        services.iter().enumerate().map(|(i, r)| (r.service.name.as_str(), i)).collect();
    let edges: Vec<Vec<(usize, Slice<'_>)>> = services
        .iter()
        .map(|r| dependencies(&r.service).filter_map(|t| Some((*index.get(t.known()?)?, t))).collect())
        .collect();
    // 0: not visited, 1: in progress, 2: done.
    let mut state = vec![0u8; services.len()];
    for start in 0..services.len() {
        if state.get(start) != Some(&0) || edges.get(start).is_none_or(Vec::is_empty) {
            continue;
        }
        let mut way = vec![(start, 0usize)];
        while let Some((at, next)) = way.last_mut() {
            let (here, i) = (*at, *next);
            *next += 1;
            if let Some(s) = state.get_mut(here) {
                *s = 1;
            }
            match edges.get(here).and_then(|e| e.get(i)) {
                None => {
                    if let Some(s) = state.get_mut(here) {
                        *s = 2;
                    }
                    way.pop();
                }
                Some((to, text)) => match state.get(*to) {
                    Some(0) => way.push((*to, 0)),
                    Some(1) => {
                        let name = services.get(here).map(|r| r.service.name.as_str());
                        problems.refuse(text.span(), name, "these services have a circular dependency");
                    }
                    _ => {}
                },
            }
        }
    }
}
