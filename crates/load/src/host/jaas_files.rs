//! JAAS files beside the property files of nodes. Whoever starts a node by hand passes one, and no file need say so.

use crate::shared::prelude::*;
use crate::shared::reader::has_any;
use crate::shared::setups::Setups;

/// Records the nodes with SASL whose setup has such a file.
pub(super) fn find(reader: &Reader<'_>, model: &mut Model) {
    let may_need_one = |node: &&Node| {
        node.process.is_none()
            && node.host.is_none()
            && node.settings.iter().any(|setting| setting.key().ends_with("sasl.jaas.config"))
    };
    let nodes = Vec::from_iter(model.nodes.iter().filter(may_need_one));
    if nodes.is_empty() {
        return;
    }

    let mut files = reader.files.listed(&|name| name.contains("jaas") || name.ends_with(".conf"));
    files.retain(|file| reader.files.read(file).is_ok_and(|text| has_any(&text, &["KafkaServer"])));
    let setups = Setups::around(model.nodes.iter().map(|node| node.folder.as_str()));
    let reach = setups.reach(files.iter().map(String::as_str));

    let found = nodes.iter().filter(|node| reach.covers(&node.folder)).map(|node| node.at).collect();
    Inferred::of_mut(model).beside_jaas_file = found;
}
