//! The values of a chart, or the variables of an inventory, that change a setting.

use super::change::{LinesToPaste, NewSetting, ValueChange, VariantAdvice};
use super::other_clusters::dependents::DependentCluster;
use super::other_clusters::users::{is_for_all_hosts, is_for_ansible};
use super::sharing::SharedVariants;
use crate::base::advice::yaml_lines::{YamlEntry, YamlFile, YamlScalar, nested, quoted, scalar};
use crate::base::english::{capitalized, join_all, these_lines};
use crate::base::prelude::*;
use kraftlint_model::{Variant, VariantKind};

/// The lines for each file that must change.
#[derive(Default)]
struct Lines {
    template: Option<FileId>,
    in_template: Vec<String>,
    /// Variables that no other variant uses.
    in_place: Vec<InPlace>,
    /// For the variant's own file.
    overrides: Vec<YamlEntry>,
    /// The same keys with today's values.
    old_values: Vec<YamlEntry>,
}

/// An entry for the file that has the variable today.
struct InPlace {
    file: FileId,
    entry: YamlEntry,
    /// `None` if the entry is new.
    edit: Option<Edit>,
}

/// `None` if the advice works as it is, or if there are no exact lines.
pub(super) fn set(
    cx: &Context<'_>,
    sharing: &SharedVariants<'_, '_>,
    changes: &[ValueChange],
) -> Option<VariantAdvice> {
    let mut lines = Lines::default();
    for change in changes {
        match variable_of(cx, sharing.own, change) {
            Some(variable) => lines.set_variable(cx, sharing, change, &variable)?,
            None => lines.change_template(cx, sharing, change)?,
        }
    }

    let warning = changes.iter().find_map(|change| sharing.warning(change.place));
    let is_advice = changes.first()?.setting.is_some();
    if warning.is_none() && (lines.in_place.is_empty() || !is_advice) {
        return None;
    }
    lines.rewrite(cx, sharing, warning)
}

pub(super) fn is_template(file: &str) -> bool {
    kraftlint_reading::jinja::has_jinja_extension(file)
        || path::parent(file).split('/').any(|folder| folder == "templates")
}

/// The variable that has the text to replace, if nothing else depends on it. For a new setting, the key
/// beside it in a mapping of settings.
fn variable_of(cx: &Context<'_>, variant: &Variant, change: &ValueChange) -> Option<YamlScalar> {
    let origin = cx.sources.origin(change.place);
    let is_copied = cx.sources.text(origin) == cx.sources.text(change.place);
    if !is_copied || is_template(cx.sources.name(origin.file)) {
        return None;
    }
    let variable = YamlFile::read(cx.sources, origin.file)?.scalar_at(origin)?;

    let fits = match change.added() {
        Some(_) => variable.is_key && variable.path.len() > 1,
        None => !has_other_uses(cx, variant, change, variable.span),
    };
    (fits && !variable.is_in_list).then_some(variable)
}

/// One variable for all replication factors can change. One that is also the number of pods cannot.
fn has_other_uses(cx: &Context<'_>, variant: &Variant, change: &ValueChange, variable: Span) -> bool {
    let mut wanted = vec![change.place];
    if let Some(new) = &change.setting
        && let Some(node) = cx.model.node(new.node)
    {
        let is_alike = |other: &&Setting| other.key().rsplit('.').take(2).eq(new.key.rsplit('.').take(2));
        wanted.extend(node.settings.iter().filter(is_alike).map(|setting| setting.value.span()));
    }
    let wanted = HashSet::from_iter(wanted.into_iter().map(|place| cx.sources.line(place)));

    let files = variant.outputs.iter().chain([&change.place.file]);
    let mut origins =
        files.filter_map(|file| cx.sources.file(*file).rendering()).flat_map(|one| &one.origins);
    origins.any(|one| variable.contains(one.source) && !wanted.contains(&cx.sources.line(one.rendered)))
}

/// `variable` with its new value, or the new setting beside it.
fn entry(
    cx: &Context<'_>,
    variant: &Variant,
    change: &ValueChange,
    variable: &YamlScalar,
) -> Option<YamlEntry> {
    let mut keys = variable.path.clone();
    let value = match change.added() {
        Some(added) => {
            keys.last_mut()?.clone_from(&added.spelling.name);
            change.value.clone()
        }
        None => variable.with(cx.sources.origin(change.place), &change.value)?,
    };

    let value = match is_for_ansible(variant) {
        _ if variable.is_quoted => quoted(&value),
        true if value.parse::<i64>().is_ok() => value,
        // Ansible prints a boolean as `True`.
        true => quoted(&value),
        false => scalar(&value),
    };
    Some(YamlEntry { keys, value })
}

impl Lines {
    fn set_variable(
        &mut self,
        cx: &Context<'_>,
        sharing: &SharedVariants<'_, '_>,
        change: &ValueChange,
        variable: &YamlScalar,
    ) -> Option<()> {
        let entry = entry(cx, sharing.own, change, variable)?;

        let mut known = self.in_place.iter().map(|one| &one.entry).chain(&self.overrides);
        if let Some(other) = known.find(|other| other.keys == entry.keys) {
            return if *other == entry { Some(()) } else { None };
        }
        if sharing.spared(change.place).is_empty() {
            let file = variable.span.file;
            let edit =
                (!variable.is_key).then(|| Edit { span: variable.span, replacement: entry.value.clone() });
            self.in_place.push(InPlace { file, entry, edit });
            return Some(());
        }

        if !can_override(cx, sharing.own, variable) {
            return None;
        }
        // Helm drops a key that is set to null.
        let old = if variable.is_key { "null".into() } else { cx.sources.text(variable.span) };
        self.old_values.push(YamlEntry { keys: entry.keys.clone(), value: old.into_owned() });
        self.overrides.push(entry);
        Some(())
    }

    /// A shared template gets a new variable, without which it prints what it does today.
    fn change_template(
        &mut self,
        cx: &Context<'_>,
        sharing: &SharedVariants<'_, '_>,
        change: &ValueChange,
    ) -> Option<()> {
        let setting = change.setting.as_ref()?;
        let template = cx.sources.origin(change.place).file;
        if !is_template(cx.sources.name(template)) || *self.template.get_or_insert(template) != template {
            return None;
        }

        // A helper may only have the value, and not the whole line.
        let origin =
            cx.sources.file(change.place.file).rendering().and_then(|own| own.origin_at(change.place));
        if sharing.own.kind == VariantKind::Chart && origin.is_some_and(|own| own.use_in_template.is_some()) {
            return None;
        }

        let line = setting.spelling.line(&change.value);
        if sharing.spared(change.place).is_empty() {
            self.in_template.push(line);
            return Some(());
        }

        let is_literal = cx.sources.text(cx.sources.origin(change.place)) == cx.sources.text(change.place);
        if !(setting.is_added || is_literal) || has_subcharts(cx, sharing.own) {
            return None;
        }
        let around_value = line.rsplit_once(&change.value)?;
        let (name, lines) = match is_for_ansible(sharing.own) {
            true => with_jinja_variable(setting, around_value)?,
            false => with_helm_value(setting, around_value)?,
        };
        self.in_template.extend(lines);
        self.overrides.push(YamlEntry::new([name.as_str()], quoted(&change.value)));
        self.old_values.push(YamlEntry::new([name.as_str()], quoted("")));
        Some(())
    }

    fn rewrite(
        self,
        cx: &Context<'_>,
        sharing: &SharedVariants<'_, '_>,
        warning: Option<String>,
    ) -> Option<VariantAdvice> {
        let mut pastes = Vec::new();
        let mut say = |verb: &str, files: &str, lines: Vec<String>| {
            pastes.push(LinesToPaste { what: format!("{verb} {} in {files}:", these_lines(&lines)), lines });
        };
        // A part that only the user can do is `None`.
        let mut edits: Vec<Option<Edit>> = Vec::new();

        if let Some(template) = self.template {
            say("change or add", cx.sources.name(template), self.in_template);
            edits.push(None);
        }

        for in_file in self.in_place.chunk_by(|a, b| a.file == b.file) {
            let entries = Vec::from_iter(in_file.iter().map(|one| one.entry.clone()));
            say("change or add", cx.sources.name(in_file.first()?.file), nested(&entries));
            edits.extend(edits_in_place(cx, in_file));
        }

        if !self.overrides.is_empty() {
            let files = sharing.with_fault.iter().map(|variant| file_for_variables(cx, sharing, variant));
            let files: Vec<String> = files.collect::<Option<_>>()?;
            say("change or add", &join_all(&files), nested(&self.overrides));
            for file in &files {
                let file = cx.sources.find(file).and_then(|file| YamlFile::read(cx.sources, file));
                edits.push(file.and_then(|file| file.add(&self.overrides)));
            }

            for other in sharing.built_on_own() {
                let DependentCluster::Variant(other, sources) = other else { return None };
                let file = YamlFile::read(sources, other.file).filter(|_| !other.has_inline_values)?;
                let inherited =
                    Vec::from_iter(self.old_values.iter().filter(|old| !file.has(&old.keys)).cloned());
                if !inherited.is_empty() {
                    say("to leave the others unchanged, add", sources.name(other.file), nested(&inherited));
                    edits.push(None);
                }
            }
        }

        let entries = self.in_place.iter().map(|one| &one.entry).chain(&self.overrides);
        let names = Vec::from_iter(entries.map(|entry| entry.keys.join(".")));
        let edits: Option<Vec<Edit>> = edits.into_iter().collect();
        Some(VariantAdvice {
            warning,
            pastes,
            fix: edits.and_then(|edits| Fix::of(format!("set {}", join_names(&names)), edits)),
        })
    }
}

/// One edit for each value that changes in a file, and one for all of its new entries.
fn edits_in_place(cx: &Context<'_>, in_file: &[InPlace]) -> Vec<Option<Edit>> {
    let (changed, added): (Vec<_>, Vec<_>) = in_file.iter().partition(|one| one.edit.is_some());
    let mut edits = Vec::from_iter(changed.iter().map(|one| one.edit.clone()));

    if let Some(first) = added.first() {
        let entries = Vec::from_iter(added.iter().map(|one| one.entry.clone()));
        edits.push(YamlFile::read(cx.sources, first.file).and_then(|file| file.add(&entries)));
    }
    edits
}

/// A name for the variable, and the lines of the template that use it.
fn with_jinja_variable(setting: &NewSetting, (before, after): (&str, &str)) -> Option<(String, Vec<String>)> {
    let name = format!("kafka_{}", setting.key.replace(['.', '-'], "_"));
    let lines = if setting.is_added {
        vec![
            format!("{{% if {name} is defined %}}"),
            format!("{before}{{{{ {name} }}}}{after}"),
            "{% endif %}".to_owned(),
        ]
    } else {
        vec![format!("{before}{{{{ {name} | default({}) }}}}{after}", quoted(setting.old.as_ref()?))]
    };
    Some((name, lines))
}

/// The same for a chart.
fn with_helm_value(setting: &NewSetting, (before, after): (&str, &str)) -> Option<(String, Vec<String>)> {
    let mut words = setting.key.split(['.', '-']);
    let name = words.next()?.to_owned() + &String::from_iter(words.map(capitalized));
    let lines = if setting.is_added {
        vec![
            format!("{{{{- with $.Values.{name} }}}}"),
            format!("{before}{{{{ . }}}}{after}"),
            "{{- end }}".to_owned(),
        ]
    } else {
        vec![format!("{before}{{{{ $.Values.{name} | default {} }}}}{after}", quoted(setting.old.as_ref()?))]
    };
    Some((name, lines))
}

/// Do the same keys in the variant's own file win?
fn can_override(cx: &Context<'_>, variant: &Variant, variable: &YamlScalar) -> bool {
    if !is_for_ansible(variant) {
        let is_manifest = variable.path.first().is_some_and(|key| key == "spec");
        return !is_manifest && !has_subcharts(cx, variant);
    }
    // Ansible replaces a whole dictionary, and the variables of a play or a role win over an inventory.
    let mut folders = path::parent(cx.sources.name(variable.span.file)).split('/');
    variable.path.len() == 1 && folders.any(|folder| folder == "defaults")
}

/// Their values are below other keys.
fn has_subcharts(cx: &Context<'_>, variant: &Variant) -> bool {
    let names = variant.inputs.iter().map(|file| path::file_name(cx.sources.name(*file)));
    names.filter(|name| *name == "Chart.yaml").count() > 1
}

/// The file whose variables reach all nodes of `variant`, and no others. It may not exist yet.
fn file_for_variables(
    cx: &Context<'_>,
    sharing: &SharedVariants<'_, '_>,
    variant: &Variant,
) -> Option<String> {
    let own = cx.sources.name(variant.file);
    if !is_for_ansible(variant) {
        return (!variant.has_inline_values).then(|| own.to_owned());
    }

    if sharing.reach.is_some_and(|reach| reach.has_inventory_beside(variant)) {
        return None;
    }

    let group_vars = path::child(path::parent(own), "group_vars/");
    for file in sharing.users.own_files(variant) {
        let name = cx.sources.name(file);
        let fits =
            name.starts_with(&group_vars) && !name.contains("vault") && is_for_all_hosts(cx, variant, file);
        // Another inventory may have a link to it.
        if fits && sharing.spared(Span::new(file, 0..0)).is_empty() {
            return Some(name.to_owned());
        }
    }
    Some(group_vars + "all.yml")
}
