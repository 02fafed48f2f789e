//! Start scripts, as kraftlint reads them and as bash and GNU sed run them: each setting is equal or unknown, never different.
//!
//! `KRAFTLINT_SEED=7` generates other scripts.

use crate::harness::support::{Complaints, child, needs, sample, scratch, trial};
use kraftlint_checks::diagnostic::Code;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::MemoryFiles;
use libtest_mimic::Trial;
use std::collections::BTreeMap;

const FILE: &str = "process.roles=broker,controller\nnode.id=4\ncontroller.listener.names=RAFT\nlisteners=IN://:7092,RAFT://:7093\n\
                    #spare=off\nrack=east-1\nsize=20\n";

const COMPOSE: &str = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    command: bash /site/start.sh\n    volumes:\n      \
                       - ./start.sh:/site/start.sh\n      - ./server.properties:/site/server.properties\n";

const GENERATED: usize = 250;

/// How many of a hundred generated scripts must leave no doubt at all.
const FLOOR: usize = 40;

pub(super) fn trials() -> Vec<Trial> {
    vec![
        trial("shell::known", known),
        trial("shell::hard", hard),
        trial("shell::generated", generated),
        trial("shell::syntax errors", syntax_errors),
    ]
}

fn known(complaints: &mut Complaints) {
    for line in sample::rows(&section("known")) {
        let is_known = compare(line, "known", complaints);
        complaints.check(is_known, || format!("unknown: {line}"));
    }
}

fn hard(complaints: &mut Complaints) {
    for line in sample::rows(&section("hard")) {
        compare(line, "hard", complaints);
    }
}

fn generated(complaints: &mut Complaints) {
    let mut random = Random(std::env::var("KRAFTLINT_SEED").map_or(1, |seed| seed.parse().unwrap()));
    let mut known = 0;
    for _ in 0..GENERATED {
        if compare(&random.fill("«script»"), "generated", complaints) {
            known += 1;
        }
    }

    println!("{known} of {GENERATED} generated scripts are known");
    complaints
        .check(known * 100 >= GENERATED * FLOOR, || format!("only {known} of {GENERATED} scripts are known"));
}

/// Removes one word from each valid script. Bash must refuse each result in which kraftlint finds a syntax error.
fn syntax_errors(complaints: &mut Complaints) {
    needs::bash();
    let mut errors = 0;
    for script in section("syntax") {
        let words = Vec::from_iter(script.split(' '));
        for removed in 0..=words.len() {
            let kept = words.iter().enumerate().filter(|(index, _)| *index != removed);
            let damaged = Vec::from_iter(kept.map(|(_, word)| *word)).join(" ");
            if kraftlint_knowledge::script::syntax_error(&damaged).is_none() {
                continue;
            }
            errors += 1;
            let bash = child::command("bash").args(["-n", "-c", &damaged]).output().unwrap();
            complaints.check(!bash.status.success(), || format!("bash accepts {damaged:?}"));
        }
    }
    complaints.check(errors >= 40, || format!("only {errors} syntax errors were found"));
}

/// The lines below `## name`.
fn section(name: &str) -> Vec<String> {
    let lines = include_str!("shell.txt").lines().skip_while(|line| line.strip_prefix("## ") != Some(name));
    lines.skip(1).take_while(|line| !line.is_empty()).map(|line| line.replace('¶', "\n")).collect()
}

struct Random(u64);

impl Random {
    /// Replaces each `«name»` by a line of that section.
    fn fill(&mut self, text: &str) -> String {
        let Some((before, rest)) = text.split_once('«') else { return text.to_owned() };
        let (name, after) = rest.split_once('»').unwrap();
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let choices = section(name);
        let choice = &choices[usize::try_from(self.0 >> 33).unwrap() % choices.len()];
        format!("{before}{}{}", self.fill(choice), self.fill(after))
    }
}

/// Tries `commands` on a file that the script writes, on one beside it, and on a mounted one. True if all settings are known each time.
fn compare(commands: &str, folder: &str, complaints: &mut Complaints) -> bool {
    let real = by_bash(commands, folder);
    let script = |head: &str| {
        format!(
            "#!/bin/bash\nF=server.properties\n{head}\n{commands}\nkafka-server-start.sh server.properties\n"
        )
    };
    let (file, compose) = (("server.properties", FILE.to_owned()), ("compose.yml", COMPOSE.to_owned()));
    let forms = [
        ("written", vec![("start.sh", script(&format!("cat > $F <<END\n{FILE}END")))]),
        ("beside", vec![("start.sh", script("")), file.clone()]),
        ("mounted", vec![("start.sh", script("cd /site")), file, compose]),
    ];
    let mut is_known = true;
    for (form, texts) in forms {
        let mut files = MemoryFiles::default();
        texts.into_iter().for_each(|(name, text)| files.insert(name, text));
        let (report, model) = kraftlint_engine::lint(&files, &[".".to_owned()], &Settings::default());
        let mut complain =
            |what: String| complaints.add(format!("{form}: {what}: {}", commands.replace('\n', "¶")));
        let Some(node) = model.nodes.iter().next() else {
            complain("no node".to_owned());
            continue;
        };
        let is_wrong = |key: &&str| match node.settings.get(key) {
            Some(setting) => {
                setting.value.known_str().is_some_and(|value| real.get(*key).is_none_or(|real| real != value))
            }
            None => node.settings_gap.is_none(),
        };
        if let Some(key) =
            node.settings.iter().map(|s| s.key()).chain(real.keys().map(String::as_str)).find(is_wrong)
        {
            complain(format!(
                "{key} is {:?}, not {:?}",
                real.get(key),
                node.settings.get(key).map(|s| s.value.as_str())
            ));
        }
        if node.settings_gap.is_some()
            || node.settings.iter().any(|setting| setting.value.known_str().is_none())
        {
            is_known = false;
            if report.diagnostics.iter().all(|finding| finding.code != Code::KL903) {
                complain("nothing says what is unknown".to_owned());
            }
        }
    }
    is_known
}

/// The settings after `commands` have run in a new folder.
fn by_bash(commands: &str, folder: &str) -> BTreeMap<String, String> {
    needs::bash();
    needs::gnu_tools();
    let folder = scratch::root().join("shell").join(folder);
    _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    let file = folder.join("server.properties");
    std::fs::write(&file, FILE).unwrap();
    // The scripts do not quote their paths, and that of the folder has a space.
    let ran = child::command("bash")
        .env("HOME", &folder)
        .env("TMPDIR", ".")
        .current_dir(&folder)
        .args(["-c", &format!("PWD=. F=server.properties\n{commands}\nexit 77")])
        .output()
        .unwrap();
    assert_eq!(ran.status.code(), Some(77), "bash does not get to the end of {commands}");
    let text = kraftlint_knowledge::script::text_of(
        kraftlint_reading::source::FileId(0),
        &std::fs::read_to_string(file).unwrap(),
    );
    let parsed = kraftlint_reading::properties::parse_text(text.slice());
    parsed.properties.iter().map(|p| (p.key.as_str().to_owned(), p.value.as_str().to_owned())).collect()
}
