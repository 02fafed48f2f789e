//! Where an image has Kafka's command-line tools.

/// How to call a tool such as `kafka-topics` in an image.
#[derive(Debug, Clone, Copy)]
pub struct ToolPaths {
    /// The folder of the tools, with a trailing slash. `None` if they are in the PATH.
    pub folder: Option<&'static str>,
    /// The suffix of the tools' file names, such as `.sh`.
    pub suffix: &'static str,
    /// Returns `true` if calling a tool by this name or path certainly fails.
    pub is_wrong_call: fn(&str) -> bool,
    /// A title for all images that name the tools like this, to use instead of the image's own.
    pub shared_title: Option<&'static str>,
}

impl ToolPaths {
    /// For an image whose tools are unknown: advice uses Kafka's own names, and no call is reported as wrong.
    pub(super) const UNKNOWN: ToolPaths =
        ToolPaths { folder: None, suffix: ".sh", is_wrong_call: |_| false, shared_title: None };

    /// For tools in a `folder` that is not in the PATH.
    pub(super) const fn in_folder(folder: &'static str) -> ToolPaths {
        ToolPaths {
            folder: Some(folder),
            is_wrong_call: |program| !program.contains('/'),
            ..ToolPaths::UNKNOWN
        }
    }
}
