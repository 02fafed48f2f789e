//! Follows a help that sends its lines away from a shared file. It goes by the printed words, and shares no code with fixes.

use std::collections::BTreeMap;

use kraftlint_checks::diagnostic::Diagnostic;
use kraftlint_checks::report::Report;
use kraftlint_reading::source::{Files as _, MemoryFiles, path};

use super::paste::Paste;

/// The files with the lines of `paste` in them. `None` if the help of `finding` speaks of no other cluster.
pub(super) fn follow(
    paste: &Paste<'_>,
    finding: &Diagnostic,
    files: &MemoryFiles,
    report: &Report,
) -> Option<MemoryFiles> {
    if !finding.help.contains("Leave it unchanged") {
        return None;
    }
    let (lead, lines) = (paste.lead.as_str(), paste.lines.as_slice());
    let last_word = lead.rsplit(' ').next()?.trim_end_matches(':');
    let mut files = files.clone();

    if let Some(new) = word_after(lead, "a new file, ") {
        files.insert(new, lines.join("\n") + "\n");
        if lead.contains("and pass it last") {
            edit(&mut files, "Makefile", |old| {
                old.replacen(" up", &format!(" -f compose.yml -f {new} up"), 1)
            });
        }
    } else if let Some(shared) = word_after(lead, "a copy of ") {
        let name = path::file_name(shared);
        let copy = path::child(path::parent(shared), &format!("own-{name}"));
        files.insert(&copy, with_assignments(&text(&files, shared), lines));
        let node = report.nodes().find(|node| finding.nodes.contains(&node.name))?;
        let compose_file = node.files.iter().find(|file| file.ends_with(".yml"))?;
        edit(&mut files, compose_file, |old| old.replace(&format!("/{name}:"), &format!("/own-{name}:")));
    } else if lead.to_lowercase().contains("merge these lines into") {
        for (service, lines) in services_in(lines) {
            edit(&mut files, last_word, |old| with_variables(old, service, &lines));
        }
    } else if lead.contains("`environment`") {
        for service in services_meant(lead, finding, report) {
            edit(&mut files, last_word, |old| with_variables(old, service, lines));
        }
    } else if last_word.ends_with(".env") || last_word.starts_with(".env.") {
        edit(&mut files, last_word, |old| with_assignments(old, lines));
    } else {
        return None;
    }
    Some(files)
}

fn word_after<'t>(text: &'t str, start: &str) -> Option<&'t str> {
    text.split_once(start)?.1.split([' ', ',']).next()
}

fn text(files: &MemoryFiles, name: &str) -> String {
    String::from_utf8(files.read(name).unwrap()).unwrap()
}

fn edit(files: &mut MemoryFiles, name: &str, change: impl FnOnce(&str) -> String) {
    files.insert(name, change(&text(files, name)));
}

fn services_meant<'r>(lead: &'r str, finding: &Diagnostic, report: &'r Report) -> Vec<&'r str> {
    if let Some((_, rest)) = lead.split_once("`environment` of ") {
        return rest.split(" in ").next().unwrap().split(", ").flat_map(|part| part.split(" and ")).collect();
    }
    let cluster = report.clusters.get(finding.cluster.unwrap()).unwrap();
    cluster.nodes.iter().map(|node| node.name.rsplit(['/', ':']).next().unwrap()).collect()
}

/// The variables of each service in the lines of an overlay.
fn services_in(lines: &[String]) -> BTreeMap<&str, Vec<String>> {
    let (mut all, mut service) = (BTreeMap::<_, Vec<_>>::new(), "");
    for line in lines {
        match line.len() - line.trim_start().len() {
            2 => service = line.trim().trim_end_matches(':'),
            6 => all.entry(service).or_default().push(line.trim().to_owned()),
            _ => {}
        }
    }
    all
}

/// The variable or key that a line sets.
fn name_in(line: &str) -> &str {
    line.trim_start_matches([' ', '-']).split([':', '=']).next().unwrap()
}

fn with_assignments(text: &str, lines: &[String]) -> String {
    let kept = text.lines().filter(|old| lines.iter().all(|new| name_in(new) != name_in(old)));
    kept.chain(lines.iter().map(String::as_str)).flat_map(|line| [line, "\n"]).collect()
}

/// A compose file with `lines` in the `environment` of `service`, in place of those with the same names.
fn with_variables(text: &str, service: &str, lines: &[String]) -> String {
    let heading = format!("\n  {service}:\n");
    let text = match text.contains(&heading) {
        true => text.to_owned(),
        false => text.replacen("services:\n", &format!("services:{heading}"), 1),
    };
    let (before, rest) = text.split_once(&heading).unwrap();
    let length = rest.split_inclusive('\n').take_while(|line| line.starts_with("    ")).map(str::len).sum();
    let (body, after) = rest.split_at(length);

    let mut body = with_assignments(body, lines).lines().map(str::to_owned).collect::<Vec<_>>();
    body.truncate(body.len() - lines.len());
    let start = body.iter().position(|line| line.starts_with("    environment:")).unwrap_or_else(|| {
        body.insert(0, "    environment:".to_owned());
        0
    });
    body.splice(start + 1..=start, lines.iter().map(|line| format!("      {line}")));
    format!("{before}{heading}{}\n{after}", body.join("\n"))
}
