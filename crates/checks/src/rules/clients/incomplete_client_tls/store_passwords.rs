//! KL809: containers that open the same key or trust store with different passwords. The store itself is not read.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneCluster<'_>, out: &mut Sink) {
    let nodes = cx.members().map(|node| (&node.name, node.process, &node.settings));
    let neighbours = cx.neighbours().map(|n| (&n.name, n.process, &n.settings));
    let mut known = HashMap::default();
    for (name, at, settings) in nodes.chain(neighbours) {
        let Some((at, process)) = at.and_then(|at| Some((at, cx.model.process(at)?))) else { continue };
        out.extend(stores(process, settings).find_map(|(file, password)| {
            let (other, first) = *known.entry((at.deployment, file.clone())).or_insert((name, password));
            let message = format!(
                "{} opens {} with a different password than {}",
                mention(name),
                path::file_name(&file),
                mention(other)
            );
            let finding = Finding::at(Code::KL809, password.name.slice(), message)
                .label("one password")
                .related_text(&first.name, "another one for the same file");
            let help = "A store has only one password, so one of the two fails with \"Password verification \
                 failed\". Use the same password in both places.";
            (first.value.as_str().trim() != password.value.as_str().trim())
                .then(|| finding.severity(Severity::Warning).help(help).key(password.name.as_str()))
        }));
    }
}

/// The stores on the host, each with a password that is written out.
fn stores<'m>(
    process: &'m Process,
    settings: &'m KafkaSettings,
) -> impl Iterator<Item = (String, &'m Setting)> {
    settings.iter().filter_map(|location| {
        let password =
            settings.get(&format!("{}store.password", location.key().strip_suffix("store.location")?))?;
        password.value.known_str().filter(|text| {
            !text.is_empty()
                && !text.contains(['$', '<', '{', '"'])
                && password.origin != SettingOrigin::Image
        })?;
        let inside = location.value.known_str()?.trim();
        let mount = process.mount_at(inside)?;
        Some((path::join(mount.source_in_project()?, mount.relative_path(inside)), password))
    })
}
