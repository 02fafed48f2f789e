// Gives the user what is on the page.

import { zipSync } from "fflate";
import { type SourceFile, bytesOf, isTaken, nameOf } from "./files";
import { tell } from "./view";

export async function copy(text: string, what: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    throw new Error("The browser does not let this page copy. Select the text, and copy it yourself.");
  }
  tell(`Copied ${what}.`);
}

export function download(files: readonly SourceFile[]): void {
  const contents = contentsByName(files);
  const [first] = contents;
  if (!first) throw new Error("There is no file to download.");
  // An archive keeps folders, and also the dot of `.env`, which browsers remove from the name of a download.
  const needsArchive = contents.size > 1 || /(^|\/)\.[^/]*$/.test(first[0]);
  const [name, bytes] = needsArchive ? ["kafka-files.zip", zipSync(Object.fromEntries(contents))] : first;

  const href = URL.createObjectURL(new Blob([bytes.slice()], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name.split("/").at(-1) }).click();
  URL.revokeObjectURL(href);
}

/** A text without a name, such as one that only has comments, gets a numbered name. Empty new tabs are left out. */
function contentsByName(files: readonly SourceFile[]): Map<string, Uint8Array> {
  const contents = new Map<string, Uint8Array>();
  for (const file of files) {
    const bytes = bytesOf(file);
    if (!nameOf(file) && bytes.length === 0) continue;
    let number = 1;
    while (contents.has(`text-${number}.txt`) || isTaken(`text-${number}.txt`, files)) number++;
    contents.set(nameOf(file) || `text-${number}.txt`, bytes);
  }
  return contents;
}
