//! There were three packages, and `lint` of the engine gave the report and the model.

use engine::cluster::Model;
use engine::diagnostic::{Baseline, Code};
use engine::report::Report;
use engine::settings::{Choice, Detail, Pattern, Settings};
use kraftlint::output::{self, Format, Options};
use reading::source::MemoryFiles;

pub(super) fn main() {
    let mut files = MemoryFiles::default();
    files.insert("a/server.properties", super::NODE);
    files.insert("b/server.properties", super::NODE);
    let mut settings = Settings { detail: Detail::Settings, one_cluster: true, ..Settings::new() };
    settings.choose(&Choice { select: vec![Pattern::new("KL101")], ..Choice::default() });

    let (report, model): (Report, Model) = engine::lint(&files, &[".".to_owned()], &settings);
    let [finding] = report.diagnostics.as_slice() else { panic!("{:?}", report.diagnostics) };
    assert_eq!(finding.code, Code::KL101);
    assert_eq!(report.clusters.get(finding.cluster.unwrap()).unwrap().nodes.len(), 2);
    assert_eq!(model.nodes[0].lookup("log.dirs").known(), Some("/data"));
    assert!(Baseline::of(&report.diagnostics, &report.sources, &settings.path_base).knows(finding));
    assert_eq!(kraftlint::fix::plan(&report, false).applied, 0);
    assert!(
        kraftlint::fix::diff([("a.properties", &b"node.id=1\n"[..], &b"node.id=2\n"[..])])
            .contains("+node.id=2")
    );
    let mut text = Vec::new();
    output::write(&report, Format::Json, &Options::default(), &mut text).unwrap();
    assert!(String::from_utf8(text).unwrap().contains("duplicate-node-id"));
}
