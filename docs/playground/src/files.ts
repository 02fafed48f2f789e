// A file keeps its bytes, because some rules are about encodings and line ends.

import { Text } from "@codemirror/state";

export interface SourceFile {
  /** Empty if the engine chooses it. */
  readonly name: string;
  readonly original: Uint8Array;
  readonly edited?: Text;
  /** Stays true when the file is edited. */
  readonly isFromExample?: boolean;
  /** The name that the engine chose in the last check. The engine keeps it as long as it fits the text. */
  guess?: string;
}

const MOST_FILES = 2000;
const MOST_MEGABYTES = 20;

export function requireWithinLimits(count: number, bytes: number): void {
  if (count <= MOST_FILES && bytes <= MOST_MEGABYTES * 1e6) return;
  const limit = count > MOST_FILES ? `${MOST_FILES.toLocaleString("en")} files` : `${MOST_MEGABYTES} MB`;
  throw new Error(
    `This page takes at most ${limit}. Choose fewer files, or install the program and run "kraftlint" in that folder.`,
  );
}

export function sizeOf(files: readonly SourceFile[]): number {
  return files.reduce((sum, file) => sum + bytesOf(file).length, 0);
}

export function fromText(name: string, text: string): SourceFile {
  return { name, original: new TextEncoder().encode(text) };
}

/** Empty if the file has no name, and the engine has not chosen one. */
export function nameOf(file: SourceFile): string {
  return file.name || (file.guess ?? "");
}

export function textOf({ original, edited }: SourceFile): Text {
  if (edited) return edited;
  const text = decode(original).replace(/^\ufeff/, "");
  return Text.of(text.split(/\r\n?|\n/));
}

/** Edited text is UTF-8, with the byte order mark and the first line end of the original. */
export function bytesOf({ original, edited }: SourceFile): Uint8Array {
  if (!edited) return original;
  const before = decode(original);
  const mark = before.startsWith("\ufeff") ? "\ufeff" : "";
  return new TextEncoder().encode(mark + edited.sliceString(0, edited.length, /\r\n?|\n/.exec(before)?.[0]));
}

/** As the engine does, so that both count the same columns. */
function decode(bytes: Uint8Array): string {
  const [a, b, c, d] = bytes;
  let encoding = "utf-8";
  if ((a === 0xff && b === 0xfe) || (b === 0 && d === 0)) encoding = "utf-16le";
  if ((a === 0xfe && b === 0xff) || (a === 0 && c === 0)) encoding = "utf-16be";
  try {
    return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return new TextDecoder("latin1").decode(bytes);
  }
}

/** Is there a file or folder of that name, or a file in place of one of its folders? */
export function isTaken(name: string, files: readonly SourceFile[]): boolean {
  return files.some((file) => `${file.name}/`.startsWith(`${name}/`) || name.startsWith(`${file.name}/`));
}

/** Returns the files in `present` that share a top-level file or folder name with one in `added`. */
export function namesakes(added: readonly SourceFile[], present: readonly SourceFile[]): SourceFile[] {
  const top = ({ name }: SourceFile) => name.split("/", 1)[0];
  const tops = new Set(added.map(top));
  return present.filter((file) => file.name && tops.has(top(file)));
}

export function validName(typed: string, others: readonly SourceFile[]): string {
  const parts = typed.split(/[/\\]/).map((part) => part.trim());
  const name = parts.filter((part) => part && part !== ".").join("/");
  if (parts.includes("..")) throw new Error('A name cannot contain "..". Put the other files into a folder instead.');
  if (name && isTaken(name, others)) throw new Error(`The name ${name} is taken. Put a folder in front of it.`);
  return name;
}
