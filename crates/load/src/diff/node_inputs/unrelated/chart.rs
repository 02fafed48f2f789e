//! Blanks out the images of other programs in the values of a Helm chart that was not rendered.

use super::spans::blank_spans;
use crate::platform::kubernetes::charts::files_deploy_kafka;
use crate::shared::prelude::*;
use crate::shared::search::kafka_signs::is_server_chart_or_image;
use crate::shared::yaml::value::YamlValue;
use kraftlint_model::diff::node_inputs::InputFile;

/// Returns the `files` of a chart without the images and tags in the top-level sections of its values that Kafka does not use.
///
/// If no template is known to deploy Kafka, any section may be Kafka's, and the files are returned unchanged.
pub(in crate::diff::node_inputs) fn blank_other_images(
    reader: &Reader<'_>,
    files: Vec<InputFile>,
) -> Vec<InputFile> {
    if !files.iter().any(|file| is_kafka_template(reader, file)) {
        return files;
    }
    let used_words = words_in_kafka_templates(reader, &files);
    files.into_iter().map(|file| blank_images_in_values(reader, file, &used_words)).collect()
}

/// Returns the words in the templates that deploy Kafka, in the helpers that these may call, and in `Chart.yaml`.
fn words_in_kafka_templates(reader: &Reader<'_>, files: &[InputFile]) -> HashSet<String> {
    let mut words = HashSet::default();
    for file in files {
        if is_kafka_template(reader, file) || file.name.ends_with(".tpl") || file.name.ends_with("Chart.yaml")
        {
            let text = file.content.as_str();
            words.extend(text.split(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).map(str::to_owned));
        }
    }
    words
}

/// Blanks out the images in the sections whose key is not among the `used_words`. Only a values file is changed.
fn blank_images_in_values(reader: &Reader<'_>, file: InputFile, used_words: &HashSet<String>) -> InputFile {
    let Some(id) = file.id else { return file };
    if !is_values_file(&file) {
        return file;
    }

    let mut spans = Vec::new();
    for (key, section) in YamlValue::documents(&reader.yaml(id)).iter().flat_map(YamlValue::entries) {
        let may_be_for_kafka = used_words.contains(key.as_str())
            || is_server_chart_or_image(key.as_str())
            || section.get("image").mentions_kafka();
        if !may_be_for_kafka {
            spans.extend(["image", "tag", "imageTag"].iter().filter_map(|key| section.span(key)));
        }
    }
    blank_spans(file, &spans)
}

fn is_kafka_template(reader: &Reader<'_>, file: &InputFile) -> bool {
    !is_values_file(file) && file.id.is_some_and(|id| files_deploy_kafka(reader, &[id]))
}

fn is_values_file(file: &InputFile) -> bool {
    path::file_name(&file.name).contains("values")
}
