//! The folders from which the images of applications are built.

use crate::client::Client;
use crate::table::ProcessRef;
use crate::tables::Model;
use knowledge::image::reference::Reference;
use knowledge::neighbour::variables::bare;
use reading::hash::HashSet;
use reading::source::path;

/// What the services that are no nodes say about the origin of their images.
#[derive(Debug, Default)]
pub(crate) struct BuiltFrom {
    /// The folders that Compose builds.
    contexts: HashSet<String>,
    /// The last parts of the other images' names, [`bare`].
    images: HashSet<String>,
}

impl BuiltFrom {
    fn new(model: &Model) -> BuiltFrom {
        let mut found = BuiltFrom::default();
        for (deployment, p) in model.deployments.entries() {
            for (process, s) in p.processes.iter().enumerate() {
                let at = ProcessRef { deployment, process };
                if model.node_of(at).is_some() {
                    continue;
                }
                if let Some(context) = s.build.as_ref().and_then(|build| build.folder.clone()) {
                    found.contexts.insert(context);
                } else if model.neighbour_of(at).is_none_or(|n| !n.is_started_by_image) {
                    let name = s.image.as_ref().map(|image| Reference::parse(image.as_str()).name);
                    found.images.extend(name.map(|name| bare(path::file_name(name))));
                }
            }
        }
        found
    }
}

impl Model {
    /// Is this client a tool or an application that a script runs? Such a script is only a client if it runs on the host.
    pub fn is_script(&self, client: &Client) -> bool {
        client.process.is_none() && self.scripts.get(client.anchor.file).is_some()
    }

    /// Does Compose build an image from this folder, or run one with its name? Jib and Spring Boot build `shop/auth-service:1` from
    /// `auth_service/src/main` without Compose. The program then runs in a container, where variables override its file.
    pub fn is_built(&self, folder: &str) -> bool {
        let BuiltFrom { contexts, images } = self.built_from.get_or_init(|| BuiltFrom::new(self));
        let module = folder.split_once("/src/main").map(|(top, _)| bare(path::file_name(top)));
        path::upwards(folder).any(|above| contexts.contains(above) && path::is_below(folder, above))
            || module.is_some_and(|module| images.contains(&module))
    }
}
