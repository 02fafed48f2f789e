//! KL671: values for access from outside with which the chart does not render.
//!
//! Source: `nodePortListLength`, `externalIPListLength` and `externalAccessAutoDiscoveryRBAC` in the chart's
//! `_helpers.tpl`.

use super::words::refused;
use crate::base::english::count;
use crate::base::platform::bitnami_release::key;
use crate::base::prelude::*;
use kraftlint_knowledge::bitnami_chart::ChartVersion;
use kraftlint_knowledge::schema;
use kraftlint_model::{BitnamiRelease, ChartValue};

/// What each version that the release may get refuses.
pub(super) fn finding(release: &BitnamiRelease) -> Option<Finding> {
    if !release.has_all_values() {
        return None;
    }
    let each = release.versions.iter().map(|version| Access { release, version: *version }.refusal());
    each.collect::<Option<Vec<_>>>()?.pop()
}

struct Access<'r> {
    release: &'r BitnamiRelease,
    version: ChartVersion,
}

impl Access<'_> {
    fn value(&self, path: &str) -> &str {
        self.release.value(path, self.version)
    }

    /// `None` if it is not known.
    fn is_on(&self, path: &str) -> Option<bool> {
        match self.value(path) {
            "" => Some(false),
            value => schema::parse_yaml_boolean(value),
        }
    }

    fn refusal(&self) -> Option<Finding> {
        if !self.is_on("externalAccess.enabled")? {
            return None;
        }
        let discovery = match self.version >= ChartVersion::WITH_KAFKA_4 {
            true => "defaultInitContainers.autoDiscovery.enabled",
            false => "externalAccess.autoDiscovery.enabled",
        };
        if self.is_on(discovery)? {
            return self.without_rights(self.release.get(discovery)?);
        }

        match self.version >= ChartVersion::WITH_ROLES {
            true => self.node_ports("controller.").or_else(|| self.node_ports("broker.")),
            false => self.node_ports(""),
        }
    }

    fn without_rights(&self, discovery: &ChartValue) -> Option<Finding> {
        if self.is_on("rbac.create")? {
            return None;
        }
        let advice = format!(
            "Set {} to true, and automountServiceAccountToken for the pods, too.",
            key(self.release, "rbac.create")
        );
        Some(refused(self.release, discovery, "autoDiscovery without rbac.create", &advice))
    }

    /// `role` is what precedes the keys for one StatefulSet.
    fn node_ports(&self, role: &str) -> Option<Finding> {
        let path = |name: &str| format!("externalAccess.{role}service.{name}");
        if self.value(&path("type")) != "NodePort" {
            return None;
        }
        let pods: usize = self.value(&format!("{role}replicaCount")).parse().ok()?;
        let advice = |list: &str| match pods {
            0 => format!("Remove {}.", key(self.release, &format!("externalAccess.{role}service"))),
            _ => format!("Give {} one entry for each pod.", key(self.release, list)),
        };

        let [ports, addresses] = ["nodePorts", "externalIPs"].map(|name| self.release.get(&path(name)));
        let list = match (ports, addresses) {
            (None, None) => {
                let kind = self.release.get(&path("type"))?;
                return Some(refused(
                    self.release,
                    kind,
                    "NodePort without nodePorts",
                    &advice(&path("nodePorts")),
                ));
            }
            (Some(ports), _) if ports.items.len() != pods => ports,
            _ if role == "controller." && self.is_on("controller.controllerOnly")? => return None,
            _ => addresses?,
        };
        if list.items.is_empty() || list.items.len() == pods {
            return None;
        }
        let name = list.path.rsplit('.').next()?;
        let fault = format!("{name} with {} for {}", count(list.items.len(), "item"), count(pods, "pod"));
        Some(refused(self.release, list, &fault, &advice(&list.path)))
    }
}
