//! The keys of the founding checks in files for Terraform, Vagrant, cloud-init and other tools without a reader.

use super::keys;
use super::reach::{Notes, Whom};
use crate::shared::prelude::*;
use model::loose_end::{Cause, LooseEnd, Touch};
use reading::source::is_cloud_config;

pub(super) fn notice(notes: &mut Notes<'_>) {
    let reader = notes.reader;
    for file in reader.sources.ids() {
        let source = reader.sources.file(file);
        let is_template_of_cloud = || {
            reader.mentions(file, &["AWS::"]) && reader.mentions(file, &["AWS::EC2::", "AWS::AutoScaling::"])
        };
        let counts =
            notes.is_for_other_tool(file) || is_cloud_config(source.bytes()) || is_template_of_cloud();
        if !counts || !keys::has_sign(source.bytes()) {
            continue;
        }

        let Some(whom) = whom(reader, file) else { continue };
        for (key, range) in keys::named_in(reader.code(file).as_str()) {
            if !notes.is_followed(file, key) {
                let place = Span::new(file, range);
                notes.give_near(whom, LooseEnd { place, cause: Cause::OtherTool, touches: Touch::Key(key) });
            }
        }
    }
}

/// Variables alone are for containers that the tool starts itself.
fn whom(reader: &Reader<'_>, file: FileId) -> Option<Whom> {
    if reader.says(file, &["kubernetes_", "kubectl", "helm_release", "apiVersion"]) {
        return Some(Whom::Pods);
    }
    reader.says(file, &[".properties", "/kafka"]).then_some(Whom::WithFile)
}
