//! The release of a Kafka that is unpacked among the files, by the name of its jar: `libs/kafka_2.13-3.8.1.jar`.

use crate::shared::prelude::*;
use kraftlint_knowledge::kafka::mention;
use kraftlint_model::{ReleaseEvidence, ReleaseEvidenceKind};

/// The releases, by the folder that has `libs` and `config`.
#[derive(Debug)]
pub(super) struct UnpackedReleases(HashMap<String, ReleaseEvidence>);

impl UnpackedReleases {
    pub(super) fn find(files: &dyn Files) -> UnpackedReleases {
        let jars = files.listed(&|name| name.starts_with("kafka_2.") && name.ends_with(".jar"));
        let found =
            jars.iter().filter(|jar| path::file_name(path::parent(jar)) == "libs").filter_map(|jar| {
                let name = path::file_name(jar);
                let named = mention::releases(name).pop()?.named;
                let evidence = ReleaseEvidence {
                    witness: ReleaseEvidenceKind::Path,
                    words: name.to_owned(),
                    span: None,
                    named,
                };
                Some((path::parent(path::parent(jar)).to_owned(), evidence))
            });
        UnpackedReleases(found.collect())
    }

    /// The release that has `folder` in its `config`.
    pub(super) fn around(&self, folder: &str) -> Option<ReleaseEvidence> {
        let config = path::upwards(folder).find(|above| path::file_name(above) == "config")?;
        self.0.get(path::parent(config)).cloned()
    }
}
