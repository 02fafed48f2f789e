//! One cluster beside many source files that have nothing to do with it.

use std::fmt::Write as _;
use std::io;
use std::path::Path;

use crate::growth::Folder;
use crate::inputs;

/// One of the source files.
pub(crate) const EDITED: &str = "apps/app0/part0/file0.py";

const LANGUAGES: [(&str, &str); 4] = [
    ("py", "def total_#(lines):\n    return sum(line.price * # for line in lines if line.paid)\n"),
    ("go", "func total#(line Line) int {\n\treturn line.Price*# + line.Shipping\n}\n"),
    ("ts", "export const total# = (cart: Cart) => get(`/carts/${cart.id}/lines/#`);\n"),
    ("java", "    long total#(Cart cart) {\n        return cart.lines().size() * #L;\n    }\n"),
];

/// Each source file has about 4 kB.
pub(crate) fn write(path: &Path, files: usize) -> io::Result<()> {
    let mut folder = Folder::new(path)?;
    inputs::write_hosts(&path.join("deploy"), 1, 3, false)?;
    for at in 0..files {
        let app = at / 500;
        let (extension, function) = LANGUAGES[app % LANGUAGES.len()];
        let mut text = String::new();
        for number in at..at + 50 {
            _ = writeln!(text, "{}", function.replace('#', &number.to_string()));
        }
        folder.write(&format!("apps/app{app}/part{}/file{at}.{extension}", at / 20), &text)?;
    }
    Ok(())
}
