//! Calls of functions that also take the arguments of earlier releases. References to references must still fit.

use kraftlint::cluster::{ClusterRef, Model, Ref};
use kraftlint::image::{Family, variable};
use kraftlint::kafka::version::VersionSet;
use kraftlint::output::{self, Options};
use kraftlint::settings::{Ignore, Pattern, Settings};
use kraftlint::source::{Content, FileId, Glob, MemoryFiles};
use kraftlint::{dotenv, properties};

pub(super) fn main() {
    let mut files = MemoryFiles::default();
    files.insert("a/server.properties", super::NODE);
    files.insert("b/server.properties", super::NODE);
    let report =
        kraftlint::lint(&files, &[".".to_owned()], &Settings { one_cluster: true, ..Settings::new() });
    assert!(report.clusters.get(ClusterRef::of(0)).is_some());

    let ignore = Ignore { glob: Glob::new("a/*").unwrap(), rules: vec![Pattern::new("KL101")] };
    let duplicate = report.diagnostics.iter().find(|finding| ignore.covers(finding, "a/server.properties"));

    let (options, mut text) = (Box::<Options>::default(), Vec::new());
    output::rules::explain(duplicate.unwrap().code, &options, &mut text).unwrap();
    output::key::write("node.id", "node.id", (&report, &Model::default()), &options, &mut text).unwrap();
    assert!(String::from_utf8(text).unwrap().starts_with("KL101 duplicate-node-id"));

    let content = Box::new(Content::from(b"a=1\n".to_vec()));
    let parse: fn(FileId, &Content) -> dotenv::Dotenv = dotenv::parse;
    assert!(parse(FileId(0), &content).problems.is_empty());
    assert_eq!(properties::parse_file(FileId(0), &content).properties.len(), 1);

    let key = variable::property(Family::Apache, "KAFKA_NODE_ID", VersionSet::all());
    assert_eq!(key.as_deref(), Some("node.id"));
}
