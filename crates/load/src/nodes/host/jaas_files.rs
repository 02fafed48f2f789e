//! JAAS files beside the property files of nodes. Whoever starts a node by hand passes one, and no file need say so.

use crate::shared::files::reader::has_any;
use crate::shared::files::setup_folders::SetupFolders;
use crate::shared::prelude::*;

/// Records the nodes with SASL whose setup has such a file.
pub(super) fn find(reader: &Reader<'_>, model: &mut Model) {
    let may_need_one = |node: &Node| {
        node.process.is_none()
            && node.host.is_none()
            && node.settings.iter().any(|setting| setting.key().ends_with("sasl.jaas.config"))
    };
    if !model.nodes.iter().any(may_need_one) {
        return;
    }

    let mut files = reader.files.listed(&|name| name.contains("jaas") || name.ends_with(".conf"));
    files.retain(|file| reader.content(file).is_ok_and(|text| has_any(text.bytes(), &["KafkaServer"])));
    let setups = SetupFolders::around(model.nodes.iter().map(|node| node.folder.as_str()));
    let reach = setups.reach(files.iter().map(String::as_str));

    let found = model
        .nodes
        .iter()
        .filter(|node| may_need_one(node))
        .map(|node| (node.at, reach.covers(&node.folder)));
    model.update_nodes(found.collect(), |node, is_beside| node.is_beside_jaas_file = is_beside);
}
