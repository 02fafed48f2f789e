//! Pastes the lines of a help as a user would. It goes by the printed words, and shares no code with fixes.

use std::collections::BTreeSet;
use std::ops::Range;

use kraftlint_checks::diagnostic::{Diagnostic, HelpPart};
use kraftlint_checks::report::Report;
use kraftlint_knowledge::kafka::setting::{Setting, SettingOrigin};
use kraftlint_model::{Model, Node};
use kraftlint_reading::source::{MemoryFiles, Sources, Span};

/// What our user fills in.
const ANSWERS: [(&str, &str); 7] = [
    ("<directory>", "/var/lib/kafka/data"),
    ("<host>", "kafka.example.com"),
    ("<password>", "tr0ub4dor"),
    ("<protocol>", "PLAINTEXT"),
    ("<subject>", "CN=kafka"),
    ("<user>", "admin"),
    ("<user of the nodes>", "ANONYMOUS"),
];

/// The lines of a help, and the text that leads to them.
pub(super) struct Paste<'d> {
    finding: &'d Diagnostic,
    pub(super) lead: String,
    pub(super) lines: Vec<String>,
}

impl<'d> Paste<'d> {
    pub(super) fn of(finding: &'d Diagnostic) -> Option<Paste<'d>> {
        Paste::each(finding).into_iter().next()
    }

    fn each(finding: &'d Diagnostic) -> Vec<Paste<'d>> {
        let parts = finding.help_parts();
        let mut all = Vec::new();
        for (at, part) in parts.iter().enumerate() {
            let HelpPart::Lines(lines) = part.clone() else { continue };
            let text = HelpPart::join(&parts[..at]);
            all.push(Paste { finding, lead: text.rsplit(". ").next().unwrap().to_owned(), lines });
        }
        all
    }

    /// The node of `so on k2, replace …`.
    fn named_node(&self) -> Option<&'d str> {
        self.finding.at_fault().find(|name| self.lead.contains(&format!(" on {name}, ")))
    }

    /// The line in one of several numbered steps.
    pub(super) fn in_steps(finding: &'d Diagnostic) -> Option<Paste<'d>> {
        let line = finding.help.split_once("this line: `")?.1.split('`').next()?;
        Some(Paste { finding, lead: String::new(), lines: vec![line.to_owned()] })
    }

    /// The files with the lines in them. `None` if they are for a file inside an image, or for a rendered
    /// node, whose advice has its own tests.
    pub(super) fn apply(
        &self,
        files: &MemoryFiles,
        report: &Report,
        model: &Model,
    ) -> Result<Option<MemoryFiles>, String> {
        let sources = &report.sources;
        let mut edits = BTreeSet::new();
        let further = Vec::from_iter(
            Paste::each(self.finding).into_iter().skip(1).filter(|one| one.named_node().is_some()),
        );
        let pastes = [self].into_iter().chain(&further);
        for (paste, node) in
            pastes.flat_map(|one| one.nodes(report, model).into_iter().map(move |node| (one, node)))
        {
            if sources.file(node.anchor.file).rendering().is_some()
                || model.is_from_bitnami_values(node)
                || self.lead.contains("in its image")
            {
                return Ok(None);
            }

            let mut new = Vec::new();
            for line in &paste.lines {
                let line =
                    ANSWERS.iter().fold(line.clone(), |line, (blank, answer)| line.replace(blank, answer));
                let is_other_host = node.process.is_none() && self.finding.nodes[0] != node.name;
                let line = if is_other_host { as_property(line) } else { line };
                match written(node, sources).find(|setting| setting.name.as_str() == name_in(&line)) {
                    Some(old) => _ = edits.insert(Entry::of(old, sources).replace(&line)),
                    None => new.push(line),
                }
            }
            if !new.is_empty() {
                edits.insert(add(&new, node, model, sources).ok_or(format!("{node} has no place for it"))?);
            }
            edits.extend(self.moved_port(node, model, sources));
        }

        let mut files = files.clone();
        for edit in edits.iter().rev() {
            let mut bytes =
                files.iter().find(|(name, _)| **name == *edit.file).ok_or("no such file")?.1.to_vec();
            bytes.splice(edit.start..edit.end, edit.text.bytes());
            files.insert(&edit.file, bytes);
        }
        Ok(Some(files))
    }

    /// The nodes that the help speaks of.
    fn nodes<'m>(&self, report: &Report, model: &'m Model) -> Vec<&'m Node> {
        let has_reason = [", so ", "these voters,"].iter().any(|words| self.lead.contains(words));
        let blamed = self.finding.at_fault().next().filter(|_| has_reason);
        let first = self.named_node().or(blamed).or(self.finding.nodes.first().map(String::as_str));
        let Some(first) = &first.map(str::to_owned) else { return Vec::new() };
        let has = |cluster: &kraftlint_checks::report::Cluster, name: &String| {
            cluster.nodes.iter().any(|node| node.name == *name)
        };
        let cluster = report.clusters.iter().find(|cluster| has(cluster, first));

        let is_meant = |node: &&Node| {
            let is_one_of_all = self.lead.contains("every node")
                || (self.lead.contains("every broker") && node.is_broker())
                || (self.lead.contains("every controller") && node.is_controller());
            // The nodes of a split cluster are only together in its finding.
            let is_with_first = self.finding.nodes.contains(&node.name)
                || cluster.is_some_and(|cluster| has(cluster, &node.name));
            node.name == *first || (is_one_of_all && is_with_first)
        };
        model.nodes.iter().filter(is_meant).collect()
    }

    /// `Publish "9092:29092" in place of "9092:9092"`
    fn moved_port(&self, node: &Node, model: &Model, sources: &Sources) -> Option<Edit> {
        let (before, after) = self.lead.split_once("\" instead of \"")?;
        let (new, old) = (before.rsplit('"').next()?, after.split('"').next()?);
        let mut places = model.process_of(node)?.instance.ports.iter().map(|port| port.text.place());
        let place = places.find(|place| sources.text(*place).contains(old))?;
        Some(Edit::new(sources.name(place.file), place.range(), sources.text(place).replace(old, new)))
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Edit {
    file: String,
    start: usize,
    end: usize,
    text: String,
}

impl Edit {
    fn new(file: &str, range: Range<usize>, text: String) -> Edit {
        Edit { file: file.to_owned(), start: range.start, end: range.end, text }
    }
}

/// The key or the variable that a line sets.
fn name_in(line: &str) -> &str {
    let line = line.strip_prefix("- {name: ").unwrap_or(line).trim_start_matches("Environment=");
    let before_value = line.split(['=', ':', ',']).next().unwrap();
    before_value.rsplit([' ', '"', '\'']).next().unwrap()
}

/// A cluster may have both containers and hosts, but the help only has the lines for its first node.
fn as_property(line: String) -> String {
    match line.strip_prefix("KAFKA_").and_then(|rest| rest.split_once(": ")) {
        Some((name, value)) => format!("{}={value}", name.to_lowercase().replace('_', ".")),
        None => line,
    }
}

/// The settings that the user sees in the files. The id comes first, because no other node shares its place.
fn written<'m>(node: &'m Node, sources: &Sources) -> impl Iterator<Item = &'m Setting> {
    let all = node.id_setting().into_iter().chain(node.settings.iter());
    all.filter(|setting| {
        setting.origin != SettingOrigin::Image && sources.text(setting.name.span()) == setting.name.as_str()
    })
}

/// Puts new lines beside others of their kind, or else starts the block for them.
fn add(lines: &[String], node: &Node, model: &Model, sources: &Sources) -> Option<Edit> {
    // GitLab gives a service its own variables in any case, and others only if the job inherits them.
    if sources.name(node.anchor.file).ends_with(".gitlab-ci.yml")
        && let Some(edit) = own_variables(lines, node, model, sources)
    {
        return Some(edit);
    }

    let is_variable = name_in(&lines[0]).starts_with(char::is_uppercase);
    let mut alike =
        Vec::from_iter(written(node, sources).filter(|setting| setting.mapped_key.is_some() == is_variable));
    alike.sort_by_key(|setting| !matches!(setting.origin, SettingOrigin::File | SettingOrigin::Environment));
    if let Some(setting) = alike.first() {
        return Some(Entry::of(setting, sources).insert(lines));
    }

    if node.operator_member.is_some() {
        return first_config(lines, node, sources);
    }

    let process = model.process_of(node)?;
    if let Some(variable) = process.environment.first() {
        return Some(Entry::at(variable.name.span(), sources).insert(lines));
    }

    let image = Entry::at(process.image.as_ref()?.place(), sources);
    let key = if lines[0].starts_with("- {") { "env" } else { "environment" };
    Some(image.block_below("image:", key, lines).unwrap_or_else(|| image.insert_words(lines)))
}

/// Starts the `variables` of a service in GitLab, unless it has some.
fn own_variables(lines: &[String], node: &Node, model: &Model, sources: &Sources) -> Option<Edit> {
    let place = model.process_of(node)?.image.as_ref()?.place();
    if written(node, sources).any(|setting| setting.name.span().start > place.start) {
        return None;
    }
    Entry::at(place, sources).block_below("name:", "variables", lines)
}

/// Starts `spec.kafka.config` in a resource of Strimzi, beside its listeners.
fn first_config(lines: &[String], node: &Node, sources: &Sources) -> Option<Edit> {
    let file = sources.file(node.anchor.file);
    let start = str::from_utf8(file.bytes()).ok()?.find("\n    listeners:")?;
    let block = format!("\n    config:\n      {}", lines.join("\n      "));
    Some(Edit::new(file.name(), start..start, block))
}

/// A setting or a variable in its file.
struct Entry<'s> {
    file: &'s str,
    /// From its name to the end of its value.
    range: Range<usize>,
    /// What is before it on its line.
    before: String,
    line_end: usize,
    /// A backslash joins its line with the one above.
    is_continued: bool,
}

impl<'s> Entry<'s> {
    fn of(setting: &Setting, sources: &'s Sources) -> Entry<'s> {
        let (name, value) = (setting.name.span(), setting.value.place());
        let is_beside = value.file == name.file && value.start >= name.start;
        Entry::at(if is_beside { name.cover(value) } else { name }, sources)
    }

    fn at(span: Span, sources: &'s Sources) -> Entry<'s> {
        let file = sources.file(span.file);
        let (bytes, start) = (file.bytes(), span.range().start);
        let end = bytes[..span.range().end].trim_ascii_end().len();
        let line_start = file.lines()[file.line_of(span.start)] as usize;
        Entry {
            file: file.name(),
            range: start..end,
            before: file.text(line_start..start).into_owned(),
            line_end: end + bytes[end..].iter().take_while(|byte| !b"\r\n\\".contains(byte)).count(),
            is_continued: bytes[..line_start].ends_with(b"\\\n"),
        }
    }

    /// Where the text of its line starts.
    fn text_start(&self) -> usize {
        self.range.start - self.before.trim_start_matches([' ', '\t', '\u{feff}']).len()
    }

    fn replace(&self, line: &str) -> Edit {
        if self.before.contains("echo ") {
            return Edit::new(self.file, self.range.clone(), line.to_owned());
        }

        let space = if self.is_continued { " " } else { "" };
        Edit::new(self.file, self.text_start()..self.line_end, format!("{line}{space}"))
    }

    fn insert(&self, lines: &[String]) -> Edit {
        // All options of a command on one line.
        if self.before.trim_start().ends_with(" -e ") {
            let start = self.range.start - "-e ".len();
            return Edit::new(self.file, start..start, lines.join(" ") + " ");
        }

        // A mapping in braces.
        if self.before.contains(": {") {
            let entries = lines.iter().map(|line| line.replacen(": ", ": '", 1) + "', ");
            return Edit::new(self.file, self.range.start..self.range.start, entries.collect());
        }

        let indent: String = self.before.chars().take_while(char::is_ascii_whitespace).collect();
        let end = if self.is_continued { " \\\n" } else { "\n" };
        let text = lines.iter().flat_map(|line| [line, end, &indent]).collect();
        Edit::new(self.file, self.text_start()..self.text_start(), text)
    }

    /// A new `key` with `lines`, if this is the value of the key `own`.
    fn block_below(&self, own: &str, key: &str, lines: &[String]) -> Option<Edit> {
        let indent = " ".repeat(self.before.find(own)?);
        let block = format!("\n{indent}{key}:\n{indent}  {}", lines.join(&format!("\n{indent}  ")));
        Some(Edit::new(self.file, self.line_end..self.line_end, block))
    }

    fn insert_words(&self, words: &[String]) -> Edit {
        Edit::new(self.file, self.range.start..self.range.start, words.join(" ") + " ")
    }
}
