import { Folder, choices, initSync, rule } from "../generated/kraftlint.js";
import type { Answer, Choices, Fix, Input, Questions, Request } from "./protocol";

function open({ files, release }: Input): Folder {
  const folder = new Folder(release);
  for (const { name, bytes, guess } of files) folder.add(name, bytes, guess);
  return folder;
}

const questions: Questions = {
  choices: () => JSON.parse(choices()) as Choices,
  check: (input) => JSON.parse(open(input).check()) as Answer,
  fix: (input, fingerprints) => JSON.parse(open(input).fix(fingerprints)) as Fix,
  markdown: (input) => open(input).markdown(),
  rule,
};

onmessage = ({ data: { module, question, args } }: MessageEvent<Request>) => {
  // Only the first call does anything.
  initSync({ module });
  postMessage(Reflect.apply(questions[question], undefined, args));
};
