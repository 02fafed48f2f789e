//! What kraftlint makes of a playbook is what ansible-core has rendered, as recorded by `oracle/ansible/render`. It keeps secrets, and
//! stays within its limits.

use std::collections::BTreeMap;

use kraftlint_checks::report::Report;
use kraftlint_checks::settings::{Detail, Settings};
use kraftlint_model::Model;
use kraftlint_reading::properties;
use kraftlint_reading::source::{FileId, MemoryFiles};
use kraftlint_reading::text::HOLE;
use libtest_mimic::Trial;
use serde_json::Value;

use crate::harness::support::{Complaints, case, run, trial};

const HOSTS: &str = "[kafka]\nfir1 id=1\nfir2 id=1\n";
const PLAY: &str =
    "- hosts: kafka\n  tasks:\n    - template: {src: server.properties.j2, dest: /etc/server.properties}\n";
const SERVER: &str = "process.roles=broker\nnode.id={{ id }}\ncontroller.quorum.voters=9@elm.example.net:9093\nlisteners=PLAINTEXT://:9092\n";

pub(super) fn trials() -> Vec<Trial> {
    let recording =
        std::fs::read_to_string(case::root().join("testcases/oracle/ansible/renderings.jsonl")).unwrap();
    let one = |line: &str| {
        let project: Value = serde_json::from_str(line).unwrap();
        trial(format!("ansible::{}", project["name"].as_str().unwrap()), move |c| replay(c, &project))
    };
    let own = [
        trial("ansible::secrets", secrets),
        trial("ansible::limits", limits),
        trial("ansible::line ends", line_ends),
    ];
    recording.lines().map(one).chain(own).collect()
}

fn replay(c: &mut Complaints, project: &Value) {
    let texts = |part: &str| {
        project[part].as_object().unwrap().iter().map(|(name, text)| (name.as_str(), text.as_str().unwrap()))
    };
    let (_, model) = lint(texts("files"));
    let nodes: BTreeMap<_, _> =
        model.nodes.iter().map(|node| (node.host.as_ref().map_or("", |host| &host.name), node)).collect();
    c.equal(
        "the hosts",
        &Vec::from_iter(texts("hosts").map(|(host, _)| host)),
        &nodes.keys().copied().collect(),
    );
    for (host, text) in texts("hosts") {
        let Some(node) = nodes.get(host) else { continue };
        let real = properties::parse_file(
            FileId(0),
            &kraftlint_reading::source::FileContent::decode(text.as_bytes()),
        )
        .properties;
        let real: BTreeMap<_, _> = real.iter().map(|line| (line.key.as_str(), line.value.as_str())).collect();
        for setting in node.settings.iter() {
            c.check(real.contains_key(setting.key()), || format!("{host} does not have {}", setting.key()));
        }
        for (key, value) in real {
            let own = node.settings.get(key).map(|setting| setting.value.as_str());
            if key.starts_with("unknown.") || (key.starts_with("either.") && own != Some(value)) {
                let fits = own.map_or(node.settings_gap.is_some(), |own| {
                    own.contains(HOLE) && kraftlint_knowledge::script::may_expand_to(own, value)
                });
                c.check(fits, || format!("{key} of {host} is {value:?}, which {own:?} must leave open"));
            } else {
                c.equal(&format!("{key} of {host}"), &Some(value), &own);
            }
        }
    }
}

fn lint<'t>(texts: impl IntoIterator<Item = (&'t str, &'t str)>) -> (Report, Model) {
    let mut files = MemoryFiles::default();
    texts.into_iter().for_each(|(name, text)| files.insert(name, text));
    kraftlint_engine::lint(
        &files,
        &[".".to_owned()],
        &Settings { detail: Detail::Settings, ..Settings::default() },
    )
}

/// Each secret is next to a fault, and goes into a setting that is no secret.
fn secrets(c: &mut Complaints) {
    let hosts = "[kafka]\nfir1 id=1 ansible_ssh_pass=apricot vault_a=banana\nfir2 id=1 admin_password='[\"cherry\"]'\n";
    let variables =
        "db_password: damson\nhours: many\ninline: !vault |\n  elder\nusers: {ann: {secret: feijoa}}\n";
    let uses = "log.retention.hours={{ hours }}\nnum.partitions={{ vault_a }}{{ admin_password }}{{ db_password }}\n\
                broker.rack={{ inline }}{{ users }}{{ users.ann.secret | upper }}{{ plain }}\n";
    let (report, model) = lint([
        ("hosts", hosts),
        ("group_vars/kafka/main.yml", variables),
        ("group_vars/kafka/vault.yml", "plain: guava\n"),
        ("site.yml", PLAY),
        ("server.properties.j2", &[SERVER, uses].concat()),
    ]);
    c.equal("nodes", &2, &model.nodes.len());
    for (_, text) in run::render_all(&report) {
        c.lacks(&text.to_lowercase(), &["apricot", "banana", "cherry", "damson", "elder", "feijoa", "guava"]);
    }
}

/// Whatever is too much is unknown.
fn limits(c: &mut Complaints) {
    let doubled =
        String::from_iter((1..60).map(|n| format!("v{n}: '{{{{ v{0} }}}}{{{{ v{0} }}}}'\n", n - 1)));
    let chained = String::from_iter((1..2000).map(|n| format!("w{n}: '{{{{ w{} }}}}'\n", n - 1)));
    let variables = format!("v0: a\nw0: a\nown: '{{{{ own }}}}'\n{doubled}{chained}");
    let grown = |step: &str| {
        format!(
            "{{% set s = namespace(a='a') %}}{{% for n in range(99) %}}{{% set s.a = {step} %}}{{% endfor %}}{{{{ s.a }}}}"
        )
    };
    for value in [
        "{{ own }}",
        "{{ v59 }}",
        "{{ w1999 }}",
        "{{ 'a' * 99999999999 }}",
        "{{ 9 ** 99999999999 }}",
        "{{ '%99999999999d' % 1 }}",
        "{{ range(99999999999) | list }}",
        "{% for a in range(9999) %}{% for b in range(9999) %}{% endfor %}{% endfor %}",
        &grown("[s.a, s.a]"),
        &grown("s.a ~ s.a"),
        &grown("s.a | replace('a', 'aaaa')"),
        &format!("{{{{ {}1{} }}}}", "(".repeat(50_000), ")".repeat(50_000)),
        &format!("{{{{ 1{} }}}}", "+1".repeat(200_000)),
        &format!("{{{{ a{} }}}}", ".b".repeat(200_000)),
        &format!("{{% if false %}}{}{{% endif %}}", "{% elif false %}".repeat(50_000)),
    ] {
        let template = format!("{SERVER}broker.rack={value}\n\n");
        let (_, model) = lint([
            ("hosts", "fir1\n"),
            ("host_vars/fir1.yml", &variables),
            ("site.yml", &PLAY.replace("kafka", "all")),
            ("server.properties.j2", &template),
        ]);
        let is_open = model.nodes.iter().all(|node| node.lookup("broker.rack").known().is_none());
        c.check(is_open && model.nodes.len() == 1, || format!("{value:.60} is known"));
    }
    let circle = format!("{PLAY}    - include_tasks: again.yml\n- import_playbook: site.yml\n");
    let circles = [
        ("hosts", "[kafka]\nfir[1:99999999]\n", 0),
        ("hosts", "[kafka]\nfir1\n[kafka:children]\nkafka\n", 0),
        ("site.yml", &circle, 2),
    ];
    for (file, text, hosts) in circles {
        let again = "- include_tasks: again.yml\n".repeat(9);
        let (_, model) = lint([
            ("hosts", HOSTS),
            ("site.yml", PLAY),
            ("again.yml", &again),
            ("server.properties.j2", SERVER),
            (file, text),
        ]);
        c.check(model.nodes.iter().filter(|node| node.host.is_some()).count() <= hosts, || {
            format!("{text} gives too many nodes")
        });
    }
}

fn line_ends(c: &mut Complaints) {
    let template = format!("{{% if true %}}\n{SERVER}{{% endif %}}\n");
    let found = ["\n", "\r\n"].map(|end| {
        let texts = [HOSTS, PLAY, &template].map(|text| text.replace('\n', end));
        let (report, _) = lint(
            ["hosts", "site.yml", "server.properties.j2"].into_iter().zip(texts.iter().map(String::as_str)),
        );
        run::render(&report, kraftlint::output::Format::Concise)
    });
    c.has(&found[0], &["KL101"]);
    c.equal("with CRLF", &found[0], &found[1]);
}
