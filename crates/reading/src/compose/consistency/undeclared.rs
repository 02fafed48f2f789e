//! Finds what the services of a project use but the project does not declare (compose-go `loader/validate.go`).
//!
//! These uses are not reported here, because another file may complete the project.

use super::dependencies::{dependency_names, network_owner};
use crate::compose::merged_files::{MergedFiles, RawResource};
use crate::compose::named::NamedItems;
use crate::compose::project::ComposeService;
use crate::compose::service::ServiceWithReferences;
use crate::hash::{HashMap, HashSet};
use crate::source::Span;
use crate::text::Text;

/// Something that one compose file may lack and another may provide. Each variant holds a name.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(in crate::compose) enum UndeclaredItem {
    /// The `image` or `build` of the service with this name.
    Image(String),
    Network(String),
    Service(String),
    Volume(String),
    Config(String),
    Secret(String),
    Model(String),
}

impl UndeclaredItem {
    /// Returns `true` if lacking this item shows that a file is a fragment, which is only meant to be used together with others.
    pub(in crate::compose) fn implies_fragment(&self) -> bool {
        matches!(self, UndeclaredItem::Image(_) | UndeclaredItem::Network(_))
    }
}

/// A place where a service uses an item that its project lacks.
#[derive(Debug, Clone)]
pub(in crate::compose) struct UndeclaredUse {
    pub(in crate::compose) item: UndeclaredItem,
    pub(in crate::compose) span: Span,
    /// The name of the service that uses the item.
    pub(in crate::compose) service: String,
    /// The message to report if no other file provides the item.
    pub(in crate::compose) message: String,
    /// The location of the service's name if the use is in another file, as it is for a field inherited through `extends`.
    pub(in crate::compose) extending_service: Option<Span>,
}

impl UndeclaredUse {
    fn new(service: &ComposeService, item: UndeclaredItem, span: Span, message: String) -> UndeclaredUse {
        let name_span = service.name.span();
        let extending_service = if name_span.file == span.file { None } else { Some(name_span) };
        UndeclaredUse { item, span, service: service.name.as_str().to_owned(), message, extending_service }
    }
}

/// A variant of [`UndeclaredItem`], used as a function.
type ItemVariant = fn(String) -> UndeclaredItem;

/// Returns the networks, volumes, configs, secrets and models that a project declares, and so can provide to other files.
pub(in crate::compose) fn declared_resources(merged: &MergedFiles) -> Vec<UndeclaredItem> {
    let sections: [(&NamedItems<RawResource>, ItemVariant); 5] = [
        (&merged.networks, UndeclaredItem::Network),
        (&merged.volumes, UndeclaredItem::Volume),
        (&merged.configs, UndeclaredItem::Config),
        (&merged.secrets, UndeclaredItem::Secret),
        (&merged.models, UndeclaredItem::Model),
    ];

    let mut items = Vec::new();
    for (section, variant) in sections {
        items.extend(section.iter().map(|(name, _)| variant(name.to_owned())));
    }
    items
}

/// Returns each use of an undeclared item by an enabled service. Compose does not check disabled services.
pub(in crate::compose) fn find_undeclared_uses(
    merged: &MergedFiles,
    services: &[ServiceWithReferences],
) -> Vec<UndeclaredUse> {
    let declarations = Declarations::new(merged, services);

    let mut uses = Vec::new();
    for resolved in services.iter().filter(|resolved| resolved.is_enabled) {
        uses.extend(missing_image(resolved));
        declarations.check_networks(resolved, &mut uses);
        declarations.check_resources(resolved, &mut uses);
        declarations.check_build_contexts(resolved, &mut uses);
        declarations.check_dependencies(&resolved.service, &mut uses);
    }
    uses
}

/// Returns a use of [`UndeclaredItem::Image`] if the service needs an `image` or a `build`, and has neither.
fn missing_image(resolved: &ServiceWithReferences) -> Option<UndeclaredUse> {
    let service = &resolved.service;
    let has_image = service.image.as_ref().is_some_and(|image| !image.as_str().is_empty());
    // A service with a `provider` needs no image, and a base that could not be read may have one.
    if has_image || service.build.is_some() || resolved.has_provider || resolved.has_missing_base {
        return None;
    }

    let name = service.name.as_str();
    let message = format!("the service `{name}` has neither `image` nor `build`");
    Some(UndeclaredUse::new(service, UndeclaredItem::Image(name.to_owned()), service.name.span(), message))
}

/// What a project declares. Each `check_` method appends the uses of other items to `uses`.
struct Declarations<'p> {
    merged: &'p MergedFiles,
    is_enabled_by_service: HashMap<&'p str, bool>,
    services_with_build: HashSet<&'p str>,
    has_default_network: bool,
}

impl<'p> Declarations<'p> {
    fn new(merged: &'p MergedFiles, services: &'p [ServiceWithReferences]) -> Declarations<'p> {
        // The services are only indexed if one of them refers to another.
        let indexed = if services.iter().any(refers_to_service) { services } else { &[] };
        let with_build = indexed.iter().filter(|resolved| resolved.service.build.is_some());

        Declarations {
            merged,
            is_enabled_by_service: indexed
                .iter()
                .map(|resolved| (resolved.service.name.as_str(), resolved.is_enabled))
                .collect(),
            services_with_build: with_build.map(|resolved| resolved.service.name.as_str()).collect(),
            has_default_network: merged.networks.contains("default")
                || services.iter().any(is_on_default_network),
        }
    }

    fn check_networks(&self, resolved: &ServiceWithReferences, uses: &mut Vec<UndeclaredUse>) {
        for network in &resolved.networks {
            let Some(name) = network.known_str() else { continue };
            if self.merged.networks.contains(name) || (name == "default" && self.has_default_network) {
                continue;
            }

            let item = UndeclaredItem::Network(name.to_owned());
            let message = format!("the network `{name}` is not declared");
            uses.push(UndeclaredUse::new(&resolved.service, item, network.span(), message));
        }
    }

    fn check_resources(&self, resolved: &ServiceWithReferences, uses: &mut Vec<UndeclaredUse>) {
        let sections: [(&str, &[Text], &NamedItems<RawResource>, ItemVariant); 4] = [
            ("volume", &resolved.volumes, &self.merged.volumes, UndeclaredItem::Volume),
            ("config", &resolved.configs, &self.merged.configs, UndeclaredItem::Config),
            ("secret", &resolved.secrets, &self.merged.secrets, UndeclaredItem::Secret),
            ("model", &resolved.models, &self.merged.models, UndeclaredItem::Model),
        ];

        for (kind, used_names, section, variant) in sections {
            for used_name in used_names {
                if let Some(name) = used_name.known_str()
                    && !section.contains(name)
                {
                    let message = format!("the {kind} `{name}` is not declared");
                    uses.push(UndeclaredUse::new(
                        &resolved.service,
                        variant(name.to_owned()),
                        used_name.span(),
                        message,
                    ));
                }
            }
        }
    }

    /// Checks that each service whose image is used as a build context exists and is built.
    fn check_build_contexts(&self, resolved: &ServiceWithReferences, uses: &mut Vec<UndeclaredUse>) {
        for context in &resolved.build_contexts {
            let Some(name) = context.known_str() else { continue };
            let message = if !self.is_enabled_by_service.contains_key(name) {
                format!("the service `{name}` does not exist")
            } else if !self.services_with_build.contains(name) {
                format!("the service `{name}` has no `build`, so no other build can use it")
            } else {
                continue;
            };

            let item = UndeclaredItem::Service(name.to_owned());
            uses.push(UndeclaredUse::new(&resolved.service, item, context.span(), message));
        }
    }

    fn check_dependencies(&self, service: &ComposeService, uses: &mut Vec<UndeclaredUse>) {
        for dependency in dependency_names(service) {
            let Some(name) = dependency.known_str() else { continue };
            let message = match self.is_enabled_by_service.get(name) {
                None => format!("the service `{name}` does not exist"),
                Some(false) if !is_optional_dependency(service, name) => {
                    format!("the service `{name}` is disabled by its profiles")
                }
                Some(_) => continue,
            };

            let item = UndeclaredItem::Service(name.to_owned());
            uses.push(UndeclaredUse::new(service, item, dependency.span(), message));
        }
    }
}

fn refers_to_service(resolved: &ServiceWithReferences) -> bool {
    !resolved.build_contexts.is_empty() || dependency_names(&resolved.service).next().is_some()
}

/// Returns `true` if the service is attached to the network `default`, which Compose then declares (`loader/normalize.go`).
fn is_on_default_network(resolved: &ServiceWithReferences) -> bool {
    if resolved.has_provider || resolved.service.network_mode.is_some() {
        return false;
    }
    resolved.networks.is_empty() || resolved.networks.iter().any(|network| network.as_str() == "default")
}

/// Returns `true` if `depends_on` lists `name` with `required: false`, and `service` does not share the network stack of `name`.
fn is_optional_dependency(service: &ComposeService, name: &str) -> bool {
    let is_marked_optional = service
        .depends_on
        .iter()
        .any(|dependency| dependency.service.as_str() == name && !dependency.required);
    is_marked_optional && network_owner(service).is_none_or(|owner| owner.as_str() != name)
}
