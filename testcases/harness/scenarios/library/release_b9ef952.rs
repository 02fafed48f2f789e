//! Everything came from the package `kraftlint`, and `lint` gave the report.

use kraftlint::diagnostic::Severity;
use kraftlint::output::{self, Format, Options};
use kraftlint::report::{FileNote, Report};
use kraftlint::rules::code::Code;
use kraftlint::settings::{Choice, Home, NodeSettings, Pattern, Settings};
use kraftlint::source::{Candidate, Files, Kind, MemoryFiles, ReadError};
#[expect(unused_imports, reason = "these paths only have to exist")]
use kraftlint::{compose, dotenv, image, interpolate, properties, script, text, yaml};

struct Own(MemoryFiles);

impl Files for Own {
    fn read(&self, path: &str) -> Result<Vec<u8>, ReadError> {
        self.0.read(path)
    }

    fn kind(&self, path: &str) -> Kind {
        self.0.kind(path)
    }

    fn discover(&self, root: &str) -> (Vec<Candidate>, Vec<(String, ReadError)>) {
        self.0.discover(root)
    }
}

pub(super) fn main() {
    let mut files = Own(MemoryFiles::default());
    files.0.insert("a/server.properties", super::NODE);
    files.0.insert("b/server.properties", super::NODE);
    let mut settings = Settings {
        node_settings: NodeSettings::Set,
        home: Home::default(),
        one_cluster: true,
        ..Settings::new()
    };
    settings.kafka_version = Some(kraftlint::kafka::version::VersionSet::parse("3.9"));
    settings.selection.choose(&Choice { select: vec![Pattern::new("KL101")], ..Choice::default() });
    let roots = [".".to_owned()];

    let report: Report = kraftlint::lint(&files, &roots, &settings);
    assert_eq!(report.count(Severity::Error), 1);
    assert_eq!(report.diagnostics[0].code, Code::KL101);
    assert_eq!(report.clusters[report.diagnostics[0].cluster.unwrap()].nodes.len(), 2);
    assert!(report.clusters[0].nodes[0].settings.iter().any(|setting| setting.key == "log.dirs"));
    assert!(report.files.iter().all(|note: &FileNote| note.used));
    let mut text = Vec::new();
    output::write(&report, Format::Concise, &Options::default(), &mut text).unwrap();
    assert!(String::from_utf8(text).unwrap().contains("error[KL101]"));
    assert!(output::mask::is_secret_key("ssl.key.password"));

    let in_steps: Report =
        kraftlint::rules::check(kraftlint::cluster::load(&files, &roots, &settings), &settings);
    assert_eq!(in_steps.diagnostics.len(), 1);
}
