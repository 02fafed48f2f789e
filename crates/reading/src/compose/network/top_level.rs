//! Reads the networks that a project declares in its top-level `networks` section.

use crate::compose::merged_files::{MergedFiles, RawResource};
use crate::compose::project::ComposeNetwork;
use crate::compose::project_loader::ProjectLoader;
use crate::compose::resources::is_external_value;
use crate::compose::scalar;
use crate::compose::values::InterpolatedFile;
use crate::text::Text;
use crate::yaml::NodeId;

/// The drivers with which published ports reach a container. An empty name and `default` select the default driver.
const PORT_MAPPING_DRIVERS: [&str; 4] = ["", "default", "bridge", "overlay"];

pub(in crate::compose) fn read_top_level_networks(
    loader: &mut ProjectLoader<'_, '_>,
    model: &MergedFiles,
) -> Vec<ComposeNetwork> {
    model.networks.iter().filter_map(|(_, network)| read_network(loader, network)).collect()
}

fn read_network(loader: &mut ProjectLoader<'_, '_>, network: &RawResource) -> Option<ComposeNetwork> {
    let name = loader.interpolated_file(network.key.file, network.key.scope).tree().text(network.key.node)?;

    let mut settings = NetworkSettings { maps_ports: Some(true), ..NetworkSettings::default() };
    for layer in &network.layers {
        settings.merge(&loader.interpolated_file(layer.file, layer.scope), layer.node);
    }

    let NetworkSettings { is_external, mut fixed_name, maps_ports, is_overlay, subnets } = settings;
    // Compose looks up an external network by its key, without the project's name as a prefix.
    if is_external && fixed_name.is_none() {
        fixed_name = Some(name.clone());
    }
    Some(ComposeNetwork {
        name,
        is_shared: fixed_name.is_some(),
        fixed_name,
        maps_ports,
        is_overlay,
        subnets,
    })
}

/// The settings of a network while its definitions are merged. See [`ComposeNetwork`] for their meaning.
#[derive(Default)]
struct NetworkSettings {
    is_external: bool,
    fixed_name: Option<Text>,
    maps_ports: Option<bool>,
    is_overlay: bool,
    subnets: Vec<Text>,
}

impl NetworkSettings {
    /// Applies one `definition` of the network on top of the earlier ones.
    fn merge(&mut self, values: &InterpolatedFile, definition: NodeId) {
        let tree = values.tree();
        let text_of =
            |node: NodeId, key: &str| tree.get(node, key).and_then(|entry| values.text(entry.value));

        if let Some(external) = tree.get(definition, "external") {
            self.is_external = is_external_value(values, external.value);
            // `external: {name: lan}` is the old way to write `name: lan`.
            if let Some(name) = text_of(external.value, "name") {
                self.fixed_name = Some(name);
            }
        }
        // Another project may create the network, with any driver.
        if self.is_external || self.fixed_name.is_some() {
            self.maps_ports = None;
        }
        if let Some(name) = text_of(definition, "name") {
            self.fixed_name = Some(name);
        }

        if let Some(driver) = text_of(definition, "driver") {
            self.maps_ports = driver.known_str().map(|driver| PORT_MAPPING_DRIVERS.contains(&driver));
            self.is_overlay = driver.known_str() == Some("overlay");
        }
        if let Some(internal) = text_of(definition, "internal")
            && scalar::parse_bool(internal.as_str()) != Some(false)
        {
            self.maps_ports = Some(false);
        }

        if let Some(ipam) = tree.get(definition, "ipam")
            && let Some(pools) = tree.get(ipam.value, "config")
        {
            self.subnets.extend(tree.items(pools.value).iter().filter_map(|pool| text_of(*pool, "subnet")));
        }
    }
}
