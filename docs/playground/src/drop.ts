// Files and folders from the user's disk. Nothing is read until all of it is known to be within the limits.

import { type SourceFile, requireWithinLimits } from "./files";

export type Listed = [name: string, file: File];

const LEFT_OUT = new Set([".git", "node_modules"]);

/** Segments, indexes, snapshots and checkpoints. The meta.properties beside them has the ids, so it stays. */
const KAFKA_DATA =
  /^\d{20}[.-]|^[a-z-]+-(offset|epoch)-checkpoint$|^(partition\.metadata|bootstrap\.checkpoint|\.lock)$/;

function isLeftOut(name: string): boolean {
  return LEFT_OUT.has(name) || KAFKA_DATA.test(name);
}

export function chosen(files: Iterable<File>): Listed[] {
  const all = Array.from(files, (file): Listed => [file.webkitRelativePath || file.name, file]);
  return all.filter(([name]) => !name.split("/").some(isLeftOut));
}

export async function dropped(data: DataTransfer): Promise<Listed[]> {
  const waiting = Array.from(data.items).flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (waiting.length === 0) return chosen(data.files);

  const files: FileSystemFileEntry[] = [];
  for (const entry of waiting) {
    for await (const file of filesIn(entry)) requireWithinLimits(files.push(file), 0);
  }
  return Promise.all(files.map(list));
}

async function* filesIn(entry: FileSystemEntry): AsyncGenerator<FileSystemFileEntry> {
  if (isLeftOut(entry.name)) return;
  if (entry.isFile) return yield* [entry as FileSystemFileEntry];

  const reader = (entry as FileSystemDirectoryEntry).createReader();
  const next = () => named(entry.fullPath, new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader)));
  // Each call gives only some of the entries.
  for (let batch = await next(); batch.length > 0; batch = await next()) {
    for (const child of batch) yield* filesIn(child);
  }
}

async function list(entry: FileSystemFileEntry): Promise<Listed> {
  const name = entry.fullPath.slice(1);
  return [name, await named(name, new Promise<File>(entry.file.bind(entry)))];
}

export async function read(listed: Listed[]): Promise<SourceFile[]> {
  if (listed.length === 0) throw new Error("That folder has no files to check.");
  const size = listed.reduce((sum, [, file]) => sum + file.size, 0);
  requireWithinLimits(listed.length, size);

  listed.sort(([one], [other]) => one.localeCompare(other));
  return Promise.all(
    listed.map(async ([name, file]) => ({ name, original: new Uint8Array(await named(name, file.arrayBuffer())) })),
  );
}

function named<T>(name: string, reading: Promise<T>): Promise<T> {
  return reading.catch(() => {
    throw new Error(`${name} cannot be read, so nothing was added.`);
  });
}
