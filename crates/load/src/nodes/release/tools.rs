//! The release of a client's file that a tool reads in a container: that of the container's image.

use crate::shared::prelude::*;
use kraftlint_knowledge::image;

pub(super) fn weigh(reader: &Reader<'_>, model: &mut Model) {
    let mut releases: HashMap<FileId, VersionSet> = HashMap::default();
    for tool in &model.tools {
        let Some(first) = tool.settings.iter().flat_map(|settings| settings.iter()).next() else { continue };
        let process =
            tool.process().and_then(|at| model.process(at)).filter(|process| process.build.is_none());
        let image = process.and_then(|process| {
            Some(image::recognise(process.image.as_ref()?, reader.options_of_process(process).images))
        });
        let of_kafka = image.filter(|found| found.facts.is_kafka());
        let known = of_kafka.filter(|image| image.tagged && !image.early);
        let all = releases.entry(first.name.file()).or_insert(VersionSet::NONE);
        *all = all.or(known.map_or_else(VersionSet::all, |image| image.versions));
    }
    for client in model.clients.iter_mut().filter(|client| client.kind.scope().is_some()) {
        if let Some(known) = releases.get(&client.anchor.file)
            && !known.is_empty()
            && client.versions == VersionSet::all()
        {
            client.versions = *known;
        }
    }
}
