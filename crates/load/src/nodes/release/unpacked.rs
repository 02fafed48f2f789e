//! Finds the release of a Kafka distribution that is unpacked among the files, by the name of its jar: `libs/kafka_2.13-3.8.1.jar`.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// The releases of the unpacked distributions, by the folder that contains `libs` and `config`.
#[derive(Debug)]
pub(super) struct UnpackedReleases(HashMap<String, ReleaseEvidence>);

impl UnpackedReleases {
    pub(super) fn find(files: &dyn Files) -> UnpackedReleases {
        let mut releases = HashMap::default();
        for jar in files.listed(&|name| name.starts_with("kafka_2.") && name.ends_with(".jar")) {
            let folder = path::parent(&jar);
            if path::file_name(folder) != "libs" {
                continue;
            }
            let jar_name = path::file_name(&jar);
            let Some(mention) = mention::find_releases(jar_name).pop() else { continue };

            let evidence = ReleaseEvidence {
                kind: ReleaseEvidenceKind::Path,
                text: jar_name.to_owned(),
                span: None,
                named: mention.named,
            };
            releases.insert(path::parent(folder).to_owned(), evidence);
        }
        UnpackedReleases(releases)
    }

    /// Returns the release of the distribution whose `config` folder is `folder`, or contains it.
    pub(super) fn for_config_folder(&self, folder: &str) -> Option<ReleaseEvidence> {
        let config = path::upwards(folder).find(|ancestor| path::file_name(ancestor) == "config")?;
        self.0.get(path::parent(config)).cloned()
    }
}
