//! Notes for an output file whose name promises another format than it gets.

fn ending(file: &str) -> Option<String> {
    Some(file.rsplit_once('.')?.1.to_ascii_lowercase())
}

/// For a `file` that gets the findings as plain text.
pub(super) fn note_for_text(file: &str) -> Option<String> {
    let format = match ending(file)?.as_str() {
        "html" | "htm" => "html",
        "json" => "json",
        "md" => "markdown",
        "sarif" => "sarif",
        "xml" => "junit or --format checkstyle",
        _ => return None,
    };
    Some(format!("note: {file} contains plain text; did you mean to add --format {format}?"))
}

/// For a `file` that gets a graph.
pub(super) fn note_for_graph(file: &str) -> Option<String> {
    let ending = ending(file)?;
    ["gif", "jpeg", "jpg", "pdf", "png", "webp"].contains(&ending.as_str()).then(|| {
        format!("note: {file} contains text, because kraftlint cannot draw a .{ending}; for an image, end the name with .svg")
    })
}
