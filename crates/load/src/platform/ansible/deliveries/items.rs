//! Turns one iteration of a task into the items that a plan compares: the files that it writes, and digests of its options.
//!
//! To *mark* a value is to record its digest, by which a plan notices a change without showing the value.

use super::generic_task::GenericModuleTask;
use crate::platform::ansible::handlers::TaskPayload;
use crate::platform::ansible::marks::DeliveryBuilder;
use crate::platform::ansible::nodes;
use crate::platform::ansible::run::{PlaybookRun, TaskContext};
use crate::platform::ansible::task::{self, AnsibleModule, TaskCertainty};
use crate::shared::files::ansible_delivery::DeliveredItem;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs;
use kraftlint_model::diff::subject::{FileRoute, InputSubject};
use kraftlint_reading::jinja::{JinjaValue, RenderedTemplate};
use kraftlint_reading::text::HOLE;

/// The options of a task that writes a file which are not digested: the file itself is compared, or they do not change it.
const UNDIGESTED_FILE_OPTIONS: [&str; 5] = ["src", "dest", "content", "backup", "validate"];

/// Returns the items for one iteration of `task` on `host`, in which it transfers `payload`.
pub(super) fn delivered_items(
    run: &PlaybookRun<'_, '_, '_>,
    task: &GenericModuleTask<'_>,
    payload: TaskPayload,
    host: usize,
    certainty: TaskCertainty,
    context: &TaskContext,
) -> Vec<DeliveredItem> {
    let dest = task.options.get("dest").and_then(|dest| run.render_text(host, context, dest));
    let mut path = dest.map(|dest| dest.as_str().replace(HOLE, "…")).unwrap_or_default();
    let mut builder = DeliveryBuilder::new(run, host, context);

    let writes_file = !matches!(payload, TaskPayload::Nothing) && !path.is_empty();
    mark_options(&mut builder, task, writes_file);
    if certainty < TaskCertainty::Always {
        mark_loop_and_conditions(&mut builder, task);
    }
    builder.finish_item(if writes_file { InputSubject::TaskForFile(path.clone()) } else { task.subject() });

    let mut items = Vec::new();
    let sources = &run.repository.reader.sources;
    match payload {
        TaskPayload::Nothing => {}
        TaskPayload::Files(files) => items = copied_items(task, files, &path),
        TaskPayload::Template(file, None) => {
            builder.mark_expression(Span::new(file, 0..sources.file(file).bytes().len()));
        }
        TaskPayload::Template(file, Some(rendered)) => {
            if path.ends_with('/') {
                path.push_str(path::file_name(sources.name(file)));
            }
            builder.mark_holes_in_template(&rendered.text.to_text(), file);
            items.extend(rendered_item(&path, &rendered));
        }
        TaskPayload::Content(rendered) => {
            builder.mark_holes_in_text(&rendered.text.to_text());
            items.extend(rendered_item(&path, &rendered));
        }
    }
    builder.finish_item(InputSubject::ValueIn(Box::new(InputSubject::File(FileRoute::Inside, path))));

    items.extend(builder.finish());
    items
}

/// Marks the options of `task`, and the keywords that affect what its module does.
fn mark_options(
    builder: &mut DeliveryBuilder<'_, '_, '_, '_>,
    task: &GenericModuleTask<'_>,
    writes_file: bool,
) {
    if matches!(task.supported_module, Some(AnsibleModule::SetFact | AnsibleModule::Container)) {
        // The known parts of facts and containers are compared through the model.
        builder.mark_holes_in_value(task.options);
    } else if writes_file {
        let options =
            task.options.entries().filter(|(key, _)| !UNDIGESTED_FILE_OPTIONS.contains(&key.raw_text()));
        builder.mark_value("", &JinjaValue::map(options.cloned()));
        if let Some(dest) = task.options.get("dest") {
            builder.mark_holes_in_value(dest);
        }
    } else {
        builder.mark_value("", task.options);
    }

    for keyword in ["args", "become_user", "environment"] {
        if let Some(value) = task.written.get(keyword) {
            builder.mark_value(keyword, value);
        }
    }
}

/// Marks the loop and the `when` conditions of a task that may or may not run, because a change to them may decide that.
fn mark_loop_and_conditions(builder: &mut DeliveryBuilder<'_, '_, '_, '_>, task: &GenericModuleTask<'_>) {
    if let Some((_, items)) = task::loop_of(task.written) {
        builder.mark_value("loop", items);
    }
    let conditions = task.written.get("when").into_iter().flat_map(JinjaValue::as_list);
    for place in conditions.filter_map(JinjaValue::place) {
        builder.mark_expression(place);
    }
}

/// Returns an item for each of the `files` that `task` copies to `dest`.
fn copied_items(task: &GenericModuleTask<'_>, files: Vec<String>, dest: &str) -> Vec<DeliveredItem> {
    let is_dest_folder =
        files.len() > 1 || dest.ends_with('/') || task.supported_module != Some(AnsibleModule::Copy);
    let to_item = |source: String| {
        let path = if is_dest_folder { path::join(dest, path::file_name(&source)) } else { dest.to_owned() };
        DeliveredItem::Copied { path, source, variable: None }
    };
    files.into_iter().map(to_item).collect()
}

/// Returns the item for a rendered file, or `None` for a Compose file or the settings of a node, which are compared through the model.
fn rendered_item(path: &str, rendered: &RenderedTemplate) -> Option<DeliveredItem> {
    let is_compose_file =
        kafka_signs::lines(rendered.text.as_str().as_bytes()).any(|line| line.text == "services:");
    let is_server_config = !by_name::has_sh_extension(path)
        && !path.ends_with(".service")
        && nodes::server_text(rendered).is_some();
    if is_compose_file || is_server_config {
        return None;
    }
    Some(DeliveredItem::Rendered { path: path.to_owned(), text: rendered.text.to_text() })
}
