//! What each project needs from other compose files, and what it can provide to them.

use crate::compose::consistency::UndeclaredItem;
use crate::compose::load::LoadedProject;
use crate::hash::HashMap;

/// Returns `true` if the project lacks an image or a network, which shows that its files are not meant to be used alone.
pub(in crate::compose) fn is_fragment(project: &LoadedProject) -> bool {
    project.undeclared_uses.iter().any(|undeclared| undeclared.item.implies_fragment())
}

/// Returns `true` if the project has a service without an image or a build, so it belongs on top of a file that defines the service.
pub(in crate::compose) fn amends_services(project: &LoadedProject) -> bool {
    project.undeclared_uses.iter().any(|undeclared| matches!(undeclared.item, UndeclaredItem::Image(_)))
}

/// Returns what a project can provide to others: its complete services with their images, and its declared resources.
pub(super) fn provided_items(project: &LoadedProject) -> impl Iterator<Item = UndeclaredItem> {
    let services = project
        .services_with_image
        .iter()
        .flat_map(|name| [UndeclaredItem::Image(name.clone()), UndeclaredItem::Service(name.clone())]);
    services.chain(project.declared.iter().cloned())
}

/// For each item, the indexes of the projects that provide it.
pub(super) struct ProviderIndex(HashMap<UndeclaredItem, Vec<usize>>);

impl ProviderIndex {
    pub(super) fn new(projects: &[LoadedProject]) -> ProviderIndex {
        let mut providers: HashMap<UndeclaredItem, Vec<usize>> = HashMap::default();
        for (index, project) in projects.iter().enumerate() {
            for item in provided_items(project) {
                providers.entry(item).or_default().push(index);
            }
        }
        ProviderIndex(providers)
    }

    /// Returns the indexes of the projects that provide `item`, in ascending order.
    pub(super) fn providers_of(&self, item: &UndeclaredItem) -> impl Iterator<Item = usize> {
        self.0.get(item).into_iter().flatten().copied()
    }
}
