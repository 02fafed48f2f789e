//! What the chart's init container makes of `server.properties` for one pod, in rendered manifests and in those from values alike.
//!
//! Source: `scripts-configmap.yaml` of versions 24 to 31, and `_init_containers.tpl` of version 32.

use super::super::workload::WorkloadObject;
use super::layered_properties::LayeredProperties;
use super::listeners::OWN_ADDRESS;
use super::values::made;
use crate::shared::prelude::*;
use crate::shared::yaml::value::{MISSING, YamlValue};
use kraftlint_reading::container::MountKind;
use kraftlint_reading::text::HOLE;

/// Where Kafka finds the result.
pub(super) const CONFIG_FILE: &str = "/opt/bitnami/kafka/config/server.properties";

/// The volume with the file that the chart has made.
pub(super) const CONFIG_MAPS: &str = "kafka-configmaps";

/// The volume with the lines that are added at the end.
pub(super) const SECRET_CONFIG: &str = "kafka-secret-config";

/// Gives the main process of pod `number` its file, if the workload is from the chart.
pub(super) fn write_file<'m>(workload: &'m WorkloadObject<'m>, number: Option<usize>, process: &mut Process) {
    let init =
        workload.spec.items("initContainers").iter().find(|one| variable(one, "KAFKA_MIN_ID").is_some());
    let mount = process.mounts.iter_mut().find(|mount| mount.target.as_str() == CONFIG_FILE);
    if let (Some(container), Some(mount)) = (init, mount)
        && let Some(file) = (Init { workload, container, number }).file()
    {
        (mount.source, mount.kind) = (MountSource::Content(file), MountKind::Config);
    }
}

fn variable<'v>(container: &'v YamlValue, name: &str) -> Option<&'v Text> {
    container.items("env").iter().find(|entry| entry.str("name") == name)?.at("value").scalar()
}

struct Init<'m> {
    workload: &'m WorkloadObject<'m>,
    container: &'m YamlValue,
    number: Option<usize>,
}

impl<'m> Init<'m> {
    fn volume(&self, name: &str) -> &'m YamlValue {
        self.workload
            .spec
            .items("volumes")
            .iter()
            .find(|volume| volume.str("name") == name)
            .unwrap_or(&MISSING)
    }

    /// A file in the ConfigMap or the Secret that is named at `path` in a volume.
    fn mounted(&self, kind: &'m str, name: &'m YamlValue, file: &str) -> Option<Text> {
        let data = self.workload.group.data(kind, name.scalar()?.as_str())?;
        data.into_iter().find(|(key, _)| key.as_str() == file).map(|(_, text)| text)
    }

    fn file(&self) -> Option<Text> {
        let original =
            self.mounted("ConfigMap", self.volume(CONFIG_MAPS).at("configMap.name"), "server.properties")?;
        let mut lines = LayeredProperties::default();
        lines.add(&self.filled_in(&original));

        let first = variable(self.container, "KAFKA_MIN_ID")?;
        let id = self.plus_number(first);
        let has_zookeeper = lines.get("zookeeper.connect").is_some();
        if !has_zookeeper || lines.get("controller.listener.names").is_some() {
            lines.set("node.id", &id);
        }
        if has_zookeeper {
            lines.set("broker.id", &id);
        }
        if original.as_str().contains(OWN_ADDRESS) {
            self.advertise_outside(&mut lines);
        }
        if let Some(place) = lines.get("ssl.keystore.location").map(Slice::span) {
            lines.set("ssl.keystore.password", &Text::hole(place));
            lines.set("ssl.truststore.password", &Text::hole(place));
        }
        let secret = self.volume(SECRET_CONFIG).at("secret.secretName");
        match (secret.place(), self.mounted("Secret", secret, "server-secret.properties")) {
            (_, Some(more)) => lines.add(&more),
            (Some(place), None) => lines.add_unknown(place),
            (None, None) => {}
        }
        self.container
            .items("extraInit")
            .iter()
            .filter_map(YamlValue::place)
            .for_each(|place| lines.add_unknown(place));
        Some(lines.text())
    }

    /// With the address of the pod, and with holes for passwords.
    fn filled_in(&self, file: &Text) -> Text {
        let (mut out, mut rest) = (Text::at(file.place()), file.slice());
        let is_in_word = |c: char| c.is_ascii_alphanumeric() || c == '-';
        while let Some(at) = rest.as_str().find("-placeholder") {
            let (before, after) = rest.as_str().split_at(at);
            let start = before.trim_end_matches(is_in_word).len();
            let end = rest.as_str().len() - after.trim_start_matches(is_in_word).len();
            let word = rest.range(start..end);
            out.push(rest.range(0..start));
            match word.as_str() {
                OWN_ADDRESS => out.push(made(&self.address(), word.span()).slice()),
                text if text.contains("password") || text.contains("secret") => out.push_hole(word.span()),
                _ => out.push(word),
            }
            rest = rest.range(end..rest.as_str().len());
        }
        out.push(rest);
        out
    }

    fn address(&self) -> String {
        let WorkloadObject { group, object, .. } = self.workload;
        let number = self.number.map_or(HOLE.to_string(), |number| number.to_string());
        let service = object.root.str("spec.serviceName");
        // Before version 32, the rest of the name is in the script.
        let script = self.mounted("ConfigMap", self.volume("scripts").at("configMap.name"), "kafka-init.sh");
        let in_script =
            script.as_ref().and_then(|script| script.as_str().split_once("-headless.")?.1.split('"').next());
        let by_variables = || {
            let own = Some(group.namespace_of(object)).filter(|name| !name.is_empty()).unwrap_or("default");
            let get = |name: &str| variable(self.container, name).map(Text::as_str);
            format!(
                "{}.svc.{}",
                get("MY_POD_NAMESPACE").unwrap_or(own),
                get("CLUSTER_DOMAIN").unwrap_or("cluster.local")
            )
        };
        format!("{}-{number}.{service}.{}", object.name(), in_script.map_or_else(by_variables, str::to_owned))
    }

    fn plus_number(&self, first: &Text) -> Text {
        let sum = first
            .number::<i64>()
            .zip(self.number)
            .and_then(|(first, number)| first.checked_add(number.try_into().ok()?));
        sum.map_or_else(|| Text::hole(first.span()), |sum| Text::decoded(sum.to_string(), first.span()))
    }

    /// Adds the listener for clients outside to those that are advertised.
    fn advertise_outside(&self, lines: &mut LayeredProperties) -> Option<()> {
        let get = |name: &str| {
            variable(self.container, &format!("EXTERNAL_ACCESS_{name}"))
                .filter(|value| !value.as_str().is_empty())
        };
        let place = get("ENABLED").or_else(|| get("LISTENER_NAME"))?.span();
        let own = |list: &str| Some(get(list)?.slice().split(b',').nth(self.number?)?.to_text());
        let host =
            get("HOST").filter(|host| !host.as_str().contains("$(")).cloned().or_else(|| own("HOSTS_LIST"));
        let counted = |port: &Text| {
            if get("PORT_AUTOINCREMENT").is_some() { self.plus_number(port) } else { port.clone() }
        };
        let port = get("PORT").map(counted).or_else(|| own("PORTS_LIST"));

        // It is the only one of the brokers that has no address yet.
        let (advertised, controllers) =
            (lines.get("advertised.listeners")?, lines.get("controller.listener.names"));
        let name_of = |entry: &str| entry.split(':').next().unwrap_or(entry).trim().to_uppercase();
        let lists = [Some(advertised), controllers].into_iter().flatten();
        let taken: Vec<String> = lists.flat_map(|list| list.as_str().split(',')).map(name_of).collect();
        let name =
            lines.get("listeners")?.as_str().split(',').map(name_of).find(|name| !taken.contains(name))?;

        let (host, port) =
            (host.unwrap_or_else(|| Text::hole(place)), port.unwrap_or_else(|| Text::hole(place)));
        let mut all = advertised.to_text();
        all.push_decoded(&format!(",{name}://"), host.span());
        all.push(host.slice());
        all.push_decoded(":", host.span());
        all.push(port.slice());
        lines.set("advertised.listeners", &all);
        Some(())
    }
}
