// Asks the worker one question at a time, and replaces it if it crashes or hangs.

import address from "../generated/kraftlint_bg.wasm?url";
import script from "../generated/worker.txt";
import type { Questions, Request } from "./protocol";

const MOST_SECONDS = 10;
const WHAT_NOW = "Your files are still here. Undo your last change, or check them with kraftlint on the command line.";

/** Once the engine is here, the page may not even ask its own server for anything. */
const OFFLINE =
  "default-src 'none'; script-src 'wasm-unsafe-eval'; worker-src blob:; style-src 'unsafe-inline'; img-src data:";

// A worker only inherits the page's policy if it is made from a blob.
const blob = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
let module: WebAssembly.Module | undefined;
let worker: Worker | undefined;
let queue: Promise<unknown> = Promise.resolve();

export function ask<Name extends keyof Questions>(question: Name, ...args: Parameters<Questions[Name]>) {
  const answer = queue.then(async () => send({ module: (module ??= await load()), question, args }));
  queue = answer.catch(() => {
    worker?.terminate();
    worker = undefined;
  });
  return answer as Promise<ReturnType<Questions[Name]>>;
}

async function load(): Promise<WebAssembly.Module> {
  const loaded = await WebAssembly.compileStreaming(fetch(address)).catch((error: unknown) => {
    throw new Error(`kraftlint could not be loaded (${String(error)}).`);
  });
  const policy = { httpEquiv: "Content-Security-Policy", content: OFFLINE };
  document.head.append(Object.assign(document.createElement("meta"), policy));
  return loaded;
}

function send(request: Request): Promise<unknown> {
  let timer: number;
  return new Promise((resolve, reject) => {
    const fail = (what: string) => reject(new Error(`${what} ${WHAT_NOW}`));
    timer = window.setTimeout(fail, MOST_SECONDS * 1000, `kraftlint was stopped after ${MOST_SECONDS} seconds.`);
    worker ??= new Worker(blob);
    worker.onmessage = ({ data }) => resolve(data);
    worker.onerror = (event) => {
      event.preventDefault();
      fail("kraftlint crashed.");
    };
    worker.postMessage(request);
  }).finally(() => clearTimeout(timer));
}
