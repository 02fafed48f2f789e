// Adds pasted and opened files, and asks before they replace the user's work or are checked together with it.

import { type SourceFile, namesakes, requireWithinLimits, sizeOf } from "./files";
import { openFirstFinding, workspace } from "./session";
import { askToReplace, focusOpenTab, tell } from "./view";

const ABOUT_EXAMPLE = "Replace the example? If you keep both, your files are checked together with it.";
const ABOUT_NAMESAKES =
  "A file or folder of that name is already open. Replace it? If you keep both, they are checked together.";

export async function addFiles(added: SourceFile[], present: readonly SourceFile[]): Promise<void> {
  const kept = await filesToKeep(added, present);
  if (!kept) return;
  requireWithinLimits(kept.length + added.length, sizeOf(kept) + sizeOf(added));

  const folder = workspace.add(added, kept);
  // With the focus outside the editor, the next paste gets its own tab.
  focusOpenTab();
  if (folder) tell(`That name was taken, so the new files are in ${folder}. Both are checked together.`);
  else if (added.some(({ name }) => name.includes("/")))
    tell("Browsers may skip symbolic links. If the folder has any, add those files yourself.");
  await openFirstFinding();
}

/** Returns the files of `present` that stay, or `undefined` if the user cancels. */
async function filesToKeep(added: SourceFile[], present: readonly SourceFile[]) {
  const example = present.filter((file) => file.isFromExample);
  const outdated = example.length > 0 ? example : namesakes(added, present);
  if (outdated.length === 0) return present;

  const choice = await askToReplace(example.length > 0 ? ABOUT_EXAMPLE : ABOUT_NAMESAKES);
  if (choice === "replace") return present.filter((file) => !outdated.includes(file));
  // An example that the user keeps is treated as their own files from then on.
  if (choice === "keep") return present.map((file) => ({ ...file, isFromExample: false }));
  return undefined;
}
