//! Information about the rules that needs no input: `kraftlint rules` and `kraftlint explain`.
//!
//! Everything comes from the pages under `rules/`.

use std::io;

use super::noun;
use super::screen::{Screen, padded};
use super::wrap::{fold_rows, wrap};
use super::{BOLD, DIM, Options, RESET, page, paint};
use crate::library::former::output::IntoOptions;
use crate::pages;
use engine::diagnostic::code::META;
use engine::diagnostic::{Code, Meta, Safety};

/// Writes one line per rule.
///
/// # Errors
/// If writing to `out` fails.
pub fn table(color: bool, out: &mut dyn io::Write) -> io::Result<()> {
    META.iter().try_for_each(|meta| writeln!(out, "{}  {}", columns(meta, color), meta.summary))
}

/// The same for a terminal, with each summary below its rule.
pub(crate) fn fitted_table(options: &Options, out: &mut dyn io::Write) -> io::Result<()> {
    let mut screen = Screen::new(options);
    for meta in META {
        screen.verbatim(&fold_rows(columns(meta, options.color).trim_end(), screen.width));
        screen.beside(&" ".repeat(meta.id.len() + 2), meta.summary);
    }
    writeln!(out, "{}", screen.finish())
}

/// The code, name, severity, effect and fix of a rule.
fn columns(meta: &Meta, color: bool) -> String {
    let width = META.iter().map(|other| other.name.len()).max().unwrap_or(0);
    let (on, dim, off) = if color { (paint(meta.severity), DIM, RESET) } else { ("", "", "") };
    let cell = |style: &str, text: &str, width| match text {
        "" => padded("", width),
        text => padded(&format!("{style}{text}{off}"), width),
    };
    let fix = match meta.fix {
        Some(Safety::Safe) => "fix",
        Some(Safety::Unsafe) => "unsafe fix",
        None => "",
    };
    let grades = [cell(on, noun(meta.severity), 7), cell(dim, meta.effect.name(), 13), cell(dim, fix, 10)];
    format!("{}  {:width$}  {}", meta.id, meta.name, grades.join("  "))
}

/// Writes the same list for machines.
///
/// # Errors
/// If writing to `out` fails.
pub fn json(out: &mut dyn io::Write) -> io::Result<()> {
    let rules = META.iter().map(|meta| {
        serde_json::json!({
            "code": meta.id,
            "name": meta.name,
            "summary": meta.summary,
            "severity": meta.severity.name(),
            "effect": meta.effect.name(),
            "fix": meta.fix.map(|safety| if safety == engine::diagnostic::Safety::Safe { "safe" } else { "unsafe" }),
        })
    });
    super::text::json(&rules.collect::<Vec<_>>(), true, out)
}

/// Writes the page of `code`. `options` is `&Options`, or only whether to use colours.
///
/// # Errors
/// If writing to `out` fails.
pub fn explain(code: Code, options: impl IntoOptions, out: &mut dyn io::Write) -> io::Result<()> {
    let options = &options.into_options();
    let meta = code.meta();
    let (on, bold, off) = if options.color { (paint(meta.severity), BOLD, RESET) } else { ("", "", "") };
    writeln!(out, "{bold}{} {}{off}", meta.id, meta.name)?;
    wrap(meta.summary, options.width).try_for_each(|line| writeln!(out, "{line}"))?;
    writeln!(out)?;
    write!(out, "Severity: {on}{}{off}   Effect: {}", noun(meta.severity), meta.effect.name())?;
    if let Some(who) = meta.refused_by {
        write!(out, "   Refused by: {}", who.name())?;
    }
    match meta.fix {
        Some(Safety::Safe) => write!(out, "   Fix: yes")?,
        Some(Safety::Unsafe) => write!(out, "   Fix: with --unsafe-fixes")?,
        None => {}
    }
    writeln!(out)?;
    let body = pages::page(meta.code);
    if !body.is_empty() {
        writeln!(out)?;
        page::write(&body, options, out)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_is_shown_without_its_head() {
        for meta in META {
            assert!(pages::prose(meta.code).starts_with("## What it finds\n"), "{}", meta.id);
        }
    }

    #[test]
    fn the_list_fits_a_terminal() {
        for width in [60, 80] {
            let mut out = Vec::new();
            fitted_table(&Options { width, color: true, ..Options::default() }, &mut out).unwrap();
            let text = String::from_utf8(out).unwrap();
            assert_eq!(text.lines().filter(|line| line.starts_with("KL")).count(), META.len());
            assert_eq!(text.lines().find(|line| crate::output::wrap::width(line) > width), None);
        }
    }

    #[test]
    fn every_rule_has_a_line() {
        let mut out = Vec::new();
        table(false, &mut out).unwrap();
        let text = String::from_utf8(out).unwrap();
        assert_eq!(text.lines().count(), META.len());
        assert!(!text.contains('\u{1b}'));
    }
}
