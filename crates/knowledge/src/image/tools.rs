//! Where an image has Kafka's command-line tools.

/// How to call a tool such as `kafka-topics` in an image.
#[derive(Debug, Clone, Copy)]
pub struct ToolPaths {
    /// Their folder, with a slash at the end. `None` if they are in the PATH.
    pub folder: Option<&'static str>,
    /// The end of their file names.
    pub suffix: &'static str,
    /// Does a call of a tool under this name or path certainly fail?
    pub is_wrong: fn(&str) -> bool,
    /// A title for all images that name the tools like this, to use instead of the image's own.
    pub shared_title: Option<&'static str>,
}

impl ToolPaths {
    /// Advice uses Kafka's own names, and no call is reported.
    pub(super) const UNKNOWN: ToolPaths =
        ToolPaths { folder: None, suffix: ".sh", is_wrong: |_| false, shared_title: None };

    /// They are in a `folder` that is not in the PATH.
    pub(super) const fn in_folder(folder: &'static str) -> ToolPaths {
        ToolPaths { folder: Some(folder), is_wrong: |program| !program.contains('/'), ..ToolPaths::UNKNOWN }
    }
}
