//! Every rule's page: its examples have the right findings, nothing is missing, and docs/src/rules.md lists it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::sync::Arc;

use kraftlint::output::Format;
use kraftlint_checks::diagnostic::code::META;
use kraftlint_checks::diagnostic::{Safety, Severity};
use libtest_mimic::Trial;
use serde_yaml::Value;

use crate::harness::support::case::{self, Case};
use crate::harness::support::folders::empty;
use crate::harness::support::page::{Example, Page};
use crate::harness::support::view::View;
use crate::harness::support::{Complaints, child, generated_docs, needs, run, trial};

pub(super) fn trials(pages: &[Page], cases: &[Case]) -> Vec<Trial> {
    let mut trials = Vec::new();
    let folders: Arc<BTreeMap<String, bool>> =
        Arc::new(cases.iter().map(|c| (c.name.clone(), c.clean)).collect());
    for page in pages {
        let (code, whole, folders) = (page.code().to_owned(), page.clone(), Arc::clone(&folders));
        trials.push(trial(format!("pages::{code}::form"), move |c| form(&whole, &folders, c)));
        for (i, example) in page.examples.iter().enumerate().filter(|(_, e)| e.case.is_none()) {
            let (code, example) = (code.clone(), example.clone());
            let twin = page.examples.iter().take(i).any(|e| e.heading == example.heading);
            let number = if twin { format!("#{i}") } else { String::new() };
            let name = format!("pages::{code}::{}{number}", example.heading);
            trials.push(trial(name, move |c| shows(&code, &example, c)));
        }
    }
    let (p, c) = (pages.to_vec(), cases.to_vec());
    trials.push(trial("pages::every rule has a bad and a clean case", move |complaints| {
        coverage(&p, &c, complaints);
    }));
    trials.push(trial("pages::codes and names stay", |_| codes()));
    trials.push(trial("pages::docs/src/rules.md lists the rules", tables));
    trials.push(trial("pages::crates/checks/new-rule creates all parts", new_rule));
    trials
}

/// The sections of a page in their order, and whether each page has them.
const SECTIONS: [(&str, bool); 10] = [
    ("What it finds", true),
    ("Wrong", true),
    ("Right", true),
    ("What to do", true),
    ("Why it matters", true),
    ("Special cases", false),
    ("Fix safety", false),
    ("Severity", false),
    ("Sources", true),
    ("Limits", false),
];

/// How many words a reader gets through before the first example.
const MOST_WORDS: usize = 150;

/// A page leads with the problem, an example and the remedy. Special cases and limits follow.
fn outline(page: &Page, complaints: &mut Complaints) {
    let mut titles: Vec<&str> = page.headings.iter().filter_map(|h| h.strip_prefix("## ")).collect();
    // More examples, such as `## Wrong: in a properties file`, follow the five main sections.
    let is_more = |title: &&str| title.starts_with("Wrong: ") || title.starts_with("Right: ");
    let more = titles.iter().skip(5).take_while(|title| is_more(title)).count();
    titles.drain(titles.len().min(5)..titles.len().min(5 + more));
    let wanted = SECTIONS.iter().filter(|(title, is_required)| *is_required || titles.contains(title));
    complaints.equal("sections", &wanted.map(|(title, _)| *title).collect::<Vec<_>>(), &titles);
    let words = page.finds.split_whitespace().count();
    complaints.check(words <= MOST_WORDS, || {
        format!("`What it finds` has {words} words, not {MOST_WORDS} at most")
    });
    complaints
        .check(!page.finds.contains("Not reported"), || "`Not reported` belongs under `Limits`".to_owned());
    complaints.check(!page.finds.contains("\n\nAlso "), || "use a list in place of `Also …`".to_owned());
}

fn form(page: &Page, folders: &BTreeMap<String, bool>, complaints: &mut Complaints) {
    front_matter(page, complaints);
    let text = fs::read_to_string(case::root().join(format!("rules/{}.md", page.stem))).unwrap();
    complaints.check(!text.contains("TODO"), || "there is a TODO left".to_owned());
    let name = page.stem.split_once('-').map_or("", |(_, name)| name);
    complaints.equal("title", &Some(format!("# {name} ({})", page.code())), &page.headings.first().cloned());
    outline(page, complaints);
    let has_fix = META.iter().any(|meta| meta.id == page.code() && meta.fix.is_some());
    complaints.equal("has `## Fix safety`", &has_fix, &page.headings.iter().any(|h| h == "## Fix safety"));
    for (heading, following) in page.headings.iter().zip(page.headings.iter().skip(1)) {
        complaints.check(heading != following, || format!("`{heading}` twice"));
    }
    for example in &page.examples {
        let heading = &example.heading;
        for fault in &example.faults {
            complaints.add(format!("{heading}: {fault}"));
        }
        let blocks = example.files.iter().count();
        match &example.case {
            None => complaints.check(blocks > 0, || format!("{heading}: no fenced block with file=PATH")),
            Some(path) => {
                complaints.check(blocks == 0, || format!("{heading}: either blocks or a case"));
                let clean = path.strip_prefix("testcases/rules/").and_then(|name| folders.get(name));
                complaints.equal(
                    &format!("{heading}: {path} is a clean case"),
                    &Some(&example.is_fixed()),
                    &clean,
                );
            }
        }
    }
}

fn front_matter(page: &Page, complaints: &mut Complaints) {
    let Some(meta) = META.iter().find(|m| m.id == page.code()) else {
        complaints.add("the program has no such rule");
        return;
    };
    let matter: Value = serde_yaml::from_str(&page.matter).unwrap_or(Value::Null);
    let get = |key: &str| matter.get(key).and_then(Value::as_str).unwrap_or("");
    for (key, known) in [
        ("code", meta.id),
        ("name", meta.name),
        ("summary", meta.summary),
        ("severity", meta.severity.name()),
        ("effect", meta.effect.name()),
        ("refused-by", meta.refused_by.map_or("", kraftlint_checks::diagnostic::RefusedBy::name)),
        ("since", meta.since),
    ] {
        complaints.equal(key, &known, &get(key));
    }
    let summary = get("summary");
    complaints.check(!summary.is_empty() && !summary.ends_with('.') && !summary.contains('\n'), || {
        format!("summary must be one line without its full stop: {summary:?}")
    });
}

/// An example has a finding of its rule and no other error; a fixed one has neither.
fn shows(code: &str, example: &Example, complaints: &mut Complaints) {
    let json = View::parse(&found(code, example)).expect("JSON");
    let mut allowed: BTreeSet<String> = BTreeSet::new();
    if example.is_fixed() {
        complaints.check(!json.has(code), || format!("{code} is still found"));
    } else {
        complaints.check(json.has(code), || format!("{code} is not found"));
        allowed.insert(code.to_owned());
        for also in &example.also {
            complaints.check(json.has(also), || format!("{also} is not found, though the page says `also`"));
        }
        allowed.extend(example.also.iter().cloned());
    }
    for error in json.codes("error").difference(&allowed) {
        complaints.add(format!("{error} is an error too"));
    }
    let number = |what: &str| json.0["summary"][what].as_u64().unwrap_or(0);
    let kafka = number("nodes") + number("clients") > 0;
    complaints.check(kafka || !example.is_fixed(), || "neither a node nor a client was found".to_owned());
    if !complaints.0.is_empty() {
        complaints.add(json.list());
    }
}

/// The findings in an example, as JSON. Only the program reads a settings file or a state, or compares two folders.
fn found(code: &str, example: &Example) -> String {
    if example.files.iter().all(|(name, _)| name != "kraftlint.toml")
        && !example.args.iter().any(|arg| arg == "--before" || arg == "--state")
    {
        let (settings, roots) = case::settings(&example.args);
        return run::render(&kraftlint_engine::lint(&example.files, &roots, &settings).0, Format::Json);
    }
    let folder = empty(&format!("page-{code}-{}", example.heading.replace(' ', "-")));
    for (name, text) in example.files.iter() {
        run::write(&folder, name, text);
    }
    let args: Vec<&str> = example.args.iter().map(String::as_str).chain(["--format", "json"]).collect();
    run::run(&folder, &args).out
}

fn coverage(pages: &[Page], cases: &[Case], complaints: &mut Complaints) {
    for meta in META {
        let page = pages.iter().find(|p| p.code() == meta.id);
        for (fixed, what) in [(false, "bad"), (true, "clean")] {
            let shown = page.is_some_and(|p| p.examples(fixed).any(|e| e.files.iter().count() > 0));
            let folder = cases.iter().any(|c| c.rule == Some(meta.code) && c.clean == fixed);
            complaints.check(shown || folder, || format!("{} has no {what} case", meta.id));
        }
    }
}

/// Runs the guide's command in a copy of what it needs.
fn new_rule(complaints: &mut Complaints) {
    const ARGUMENTS: [&str; 2] = ["KL399", "one-network-thread"];
    needs::bash();
    needs::program("rustfmt");
    needs::programs_in_scratch();
    let (from, to) = (case::root(), empty("new-rule"));
    complaints.has(&fs::read_to_string(from.join("CONTRIBUTING.md")).unwrap(), &[&ARGUMENTS.join(" ")]);

    // Whoever follows the guide has that rule already. Another rule with its code makes the command fail.
    let mut files = ["crates/checks/src/rules/storage", "rules"]
        .map(|folder| case::files_below(&from.join(folder)))
        .concat();
    files.retain(|file| {
        !file.ends_with("KL399-one-network-thread.md") && !file.ends_with("one_network_thread.rs")
    });
    files.extend([from.join("Cargo.toml"), from.join("crates/checks/new-rule")]);
    for file in files {
        let copy = to.join(file.strip_prefix(&from).unwrap());
        fs::create_dir_all(copy.parent().unwrap()).unwrap();
        fs::copy(&file, copy).unwrap();
    }
    let ran = child::command(to.join("crates/checks/new-rule"))
        .args(ARGUMENTS)
        .env("CARGO", "echo")
        .output()
        .unwrap();
    complaints.check(ran.status.success(), || String::from_utf8_lossy(&ran.stderr).into_owned());
    complaints.has(&String::from_utf8_lossy(&ran.stdout), &["run --quiet -p codegen"]);
    for (file, part) in [
        ("rules/KL399-one-network-thread.md", "# one-network-thread (KL399)"),
        ("crates/checks/src/rules/storage/one_network_thread.rs", "Code::KL399"),
        ("crates/checks/src/rules/storage/mod.rs", "    node(one_network_thread::check, &[KL399]),\n"),
        ("crates/checks/src/rules/storage/mod.rs", "\nmod one_network_thread;\n"),
        ("testcases/rules/KL399-one-network-thread/found/case.toml", "KL399"),
        ("testcases/rules/KL399-one-network-thread/near-miss/case.toml", "clean = true"),
    ] {
        let text = fs::read_to_string(to.join(file)).unwrap_or_default();
        complaints.check(text.contains(part), || format!("{file} has no {part:?}: {text}"));
    }
}

/// Once released, a code or a name never changes or disappears.
fn codes() {
    let list: String = META.iter().map(|m| format!("{} {}\n", m.id, m.name)).collect();
    let mut settings = run::snapshots_in(&case::root().join("testcases/harness/cases/snapshots"));
    settings.set_description("Codes and names are public: a line may be added, never changed or taken away.");
    settings.bind(|| insta::assert_snapshot!("codes", list));
}

fn tables(complaints: &mut Complaints) {
    let mut out = String::new();
    let mut last = "";
    for m in META {
        let theme = m.code.theme();
        if theme != last {
            out.push_str(&format!(
                "\n## {theme}\n\n| Code | Name | Severity | Effect | Fix | Finds |\n|---|---|---|---|---|---|\n"
            ));
            last = theme;
        }
        out.push_str(&format!(
            "| [{0}](../../rules/{0}-{1}.md) | {1} | {2} | {3} | {4} | {5} |\n",
            m.id,
            m.name,
            if m.severity == Severity::Info { "hint" } else { m.severity.name() },
            m.effect.name(),
            m.fix.map_or("", Safety::name),
            m.summary.replace('|', "\\|")
        ));
    }
    generated_docs::generated("docs/src/rules.md", "rules", &format!("{out}\n"), complaints);
}
