//! No hostile input takes long. `cargo bench --bench limits` fails if one does, and so does `.ci/run`.
//!
//! The limits are by the clock and generous: they catch time that grows faster than the input. `cargo test` has no such limit, because a busy
//! machine would miss it.

#![allow(clippy::indexing_slicing, clippy::print_stdout)]

#[path = "../testcases/harness/invariants/corruption.rs"]
mod corruption;

use std::error::Error;
use std::fs;
use std::hint::black_box;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use kraftlint::output::{self, Format, Options};
use kraftlint_checks::diagnostic::mask::mask_lines;
use kraftlint_checks::diagnostic::{Code, Diagnostic};
use kraftlint_checks::report::Report;
use kraftlint_checks::settings::Settings;
use kraftlint_reading::source::{FileContent, FileId, MemoryFiles, Span};
use kraftlint_reading::yaml;

/// The same as in the program.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The limit for a text of some megabytes.
const FOR_LARGE_TEXT: Duration = Duration::from_secs(10);

/// The limit for a folder with a few small files.
const FOR_FOLDER: Duration = Duration::from_secs(1);

type Outcome = Result<(), Box<dyn Error>>;

fn main() -> Outcome {
    run_group("masking secrets", mask_secrets)?;
    run_group("hostile YAML", parse_yaml)?;
    run_group("a long line in a finding", show_long_line)?;
    run_group("mutated files", lint_mutations)?;
    run_group("cases that are cut off", lint_cuts)
}

fn run_group(name: &str, group: fn() -> Outcome) -> Outcome {
    let start = Instant::now();
    group().map_err(|failure| format!("{name}: {failure}"))?;
    println!("{name:<26} ok {:>6.1} s", start.elapsed().as_secs_f32());
    Ok(())
}

/// Calls `work`, and fails if that takes longer than `limit`.
fn within<T>(limit: Duration, input: &str, work: impl FnOnce() -> T) -> Result<T, String> {
    let start = Instant::now();
    let result = black_box(work());
    let spent = start.elapsed();
    if spent > limit {
        return Err(format!("{input:?} took {spent:?}"));
    }
    Ok(result)
}

fn mask_secrets() -> Outcome {
    for unit in
        ["[password=", "password=\"", "user_a='", "a:", "\\", "://x:", "--password ", "'", "- ", "key=\\"]
    {
        let text = unit.repeat(3_000_000 / unit.len());
        if within(FOR_LARGE_TEXT, unit, || mask_lines(&text).len())? != text.len() {
            return Err(format!("{unit:?} has another length when it is masked").into());
        }
    }
    Ok(())
}

fn parse_yaml() -> Outcome {
    for source in hostile_yaml() {
        let head = String::from_iter(source.chars().take(30));
        within(FOR_LARGE_TEXT, &head, || parse_and_walk(&source))?;
    }
    Ok(())
}

fn parse_and_walk(source: &str) {
    let tree = yaml::parse(FileId(0), &FileContent::utf8(source), true);
    for document in tree.documents() {
        black_box(tree.text(*document));
    }
    let Some(first) = tree.documents().first() else { return };
    for entry in tree.entries(*first).iter().rev().take(3) {
        black_box((tree.entries(entry.value), tree.get(entry.value, "k")));
    }
}

fn hostile_yaml() -> Vec<String> {
    let long = "x".repeat(10_000_000);
    let mut laughs = "a0: &a0 [x, x, x, x, x, x, x, x, x]\n".to_owned();
    for i in 1..30 {
        let items = [format!("*a{}", i - 1).as_str(); 9].join(", ");
        laughs += &format!("a{i}: &a{i} [{items}]\n");
    }
    let chain = String::from_iter((1..20_000).map(|i| format!("m{i}: &m{i}\n  <<: *m{}\n", i - 1)));

    vec![
        "[".repeat(10_000),
        "- ".repeat(10_000),
        "{a: ".repeat(10_000),
        (0..3_000).map(|i| format!("{}k:\n", " ".repeat(i))).collect(),
        "a: \"\n".repeat(5_000),
        "a: 'b\nc'\n".repeat(5_000),
        "a: \"\\'\"\n".repeat(5_000),
        "a: [\n\t1]\n".repeat(5_000),
        format!("a: {long}"),
        format!("a: '{long}'\nb: [{long}]"),
        format!("a: \"{}", "\\n".repeat(1_000_000)),
        format!("a: |\n{}", "  x\n".repeat(1_000_000)),
        "# c\n".repeat(500_000),
        "a: *b\n".repeat(50_000),
        "--- a\n".repeat(50_000),
        "!t\n...\n".repeat(50_000),
        "--- |\n x\n".repeat(50_000),
        "a: [\n\tb\n---\n".repeat(20_000),
        "\t".repeat(1_000_000),
        "\0".to_owned(),
        "\u{feff}".to_owned(),
        "\u{feff}a: 1".to_owned(),
        "a: &a\n  b: &b\n    - *a\n    - *b\n".to_owned(),
        laughs,
        format!("m0: &m0 {{k: 1}}\n{chain}"),
        (0..200_000).map(|i| format!("k{i}: 1\n")).collect(),
    ]
}

fn show_long_line() -> Outcome {
    let mut report = Report::default();
    let file = report.sources.add("a.properties", format!("log.dirs={}", "x".repeat(10_000_000)).as_bytes());
    let finding = Diagnostic::new(Code::KL101, Span::new(file, 5_000_000..5_000_006), "message");
    report.diagnostics.push(finding.label("here"));

    let show = || output::write(&report, Format::Full, &Options::default(), &mut Vec::new());
    Ok(within(FOR_LARGE_TEXT, "10 MB in one line", show)??)
}

fn lint_mutations() -> Outcome {
    for (name, seed) in corruption::SEEDS {
        for part in 0..corruption::PARTS {
            corruption::try_mutations(&corruption::in_memory(seed), part, corruption::CASES, lint_in_time)
                .map_err(|failure| format!("{name}: {failure}"))?;
        }
    }
    Ok(())
}

fn lint_cuts() -> Outcome {
    let top = Path::new(env!("CARGO_MANIFEST_DIR")).join("testcases");
    let cases =
        files_below(&top).filter(|file| file.ends_with("case.toml") && !file.starts_with(top.join("broken")));
    for case in cases {
        let folder = case.with_file_name("");
        let name = folder.strip_prefix(&top)?.to_string_lossy();
        corruption::try_cuts(&name, &read_case(&folder)?, lint_in_time)
            .map_err(|failure| format!("{name}: {failure}"))?;
    }
    Ok(())
}

fn read_case(folder: &Path) -> Result<MemoryFiles, Box<dyn Error>> {
    let mut files = MemoryFiles::default();
    for file in
        files_below(folder).filter(|file| !file.ends_with("case.toml") && !file.ends_with("expected.snap"))
    {
        files.insert(&file.strip_prefix(folder)?.to_string_lossy().replace('\\', "/"), fs::read(&file)?);
    }
    Ok(files)
}

fn files_below(folder: &Path) -> impl Iterator<Item = PathBuf> {
    let entries = ignore::WalkBuilder::new(folder).standard_filters(false).build().flatten();
    entries
        .filter(|entry| entry.file_type().is_some_and(|kind| kind.is_file()))
        .map(ignore::DirEntry::into_path)
}

fn lint_in_time(files: &MemoryFiles) -> Result<(), String> {
    within(FOR_FOLDER, "the folder", || {
        drop(kraftlint_engine::lint(files, &[".".to_owned()], &Settings::new()))
    })
}
