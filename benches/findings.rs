//! What it costs to print findings as people see them, with the lines of their files.

use std::ffi::OsStr;
use std::path::Path;
use std::{env, fs};

use crate::{Outcome, PARSE, RUNS, inputs, measure, middle, ms};

/// Prints a row for each build; without any, for that of this checkout.
pub(crate) fn compare(builds: &[&str]) -> Outcome<()> {
    let builds = if builds.is_empty() { &[env!("CARGO_BIN_EXE_kraftlint")] } else { builds };
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("bench/findings");
    inputs::write_with_warnings(&folder, 1_000)?;

    let mut processes = vec![(env::current_exe()?, vec![OsStr::new(PARSE), OsStr::new(".")])];
    for build in builds {
        processes.push((fs::canonicalize(build)?, Vec::new()));
    }
    let mut times = vec![Vec::new(); processes.len()];
    for run in 0..RUNS {
        for at in (0..processes.len()).map(|at| (at + run) % processes.len()) {
            let (program, arguments) = &processes[at];
            times[at].push(ms(measure(program, arguments, &folder)?.cpu));
        }
    }

    println!("\n1,000 clusters with one warning each: user + system time, median of {RUNS} runs in turns\n");
    println!("{:>9} {:>7} {:>7}  build", "ms", "/parse", "/first");
    let (parse, first) = (&times[0], &times[1]);
    for (build, runs) in builds.iter().zip(&times[1..]) {
        let time = middle(runs.iter().copied());
        println!("{time:>9.1} {:>7.2} {:>7.2}  {build}", ratio(runs, parse), ratio(runs, first));
    }
    println!("\nTarget: at most 3.2 bare parses with the profile `dist`.");
    Ok(())
}

fn ratio(runs: &[f64], others: &[f64]) -> f64 {
    middle(runs.iter().zip(others).map(|(run, other)| run / other))
}
