//! KL617: `docker run -v app.yml:/app/app.yml`. Without a slash, Docker takes the name of a file for that of a volume.

use crate::base::prelude::*;

pub(crate) fn check(cx: &OneDeployment<'_>, out: &mut Sink) {
    for (i, process) in cx.deployment.processes.iter().enumerate() {
        for mount in &process.mounts {
            let MountSource::Volume(name) = &mount.source else { continue };
            let Some((_, end)) =
                name.as_str().rsplit_once('.').filter(|(_, end)| by_name::MOUNTED_FORMATS.contains(end))
            else {
                continue;
            };
            let at = ProcessRef { deployment: cx.at, process: i };
            let is_ours = cx.model.node_of(at).is_some() || cx.model.neighbour_of(at).is_some();
            // Compose refuses a volume that is not declared, which KL010 reports.
            let is_compose = by_name::is_yaml(cx.sources.name(process.file));
            let (file, target) = (name.as_str(), mount.target.as_str());
            if !is_ours || is_compose || !target.ends_with(end) {
                continue;
            }
            let message = format!("{process} gets an empty directory at {target}, not the file {file}");
            let finding = Finding::at(Code::KL617, name.slice(), message)
                .label("without a slash, this is the name of a volume")
                .help(format!("Docker creates a volume with this name. Write -v \"$(pwd)/{file}:{target}\"."))
                .key(target);
            out.push(finding);
        }
    }
}
