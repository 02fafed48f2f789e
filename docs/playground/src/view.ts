// The elements of the page. All HTML comes from the engine, which escapes it; everything else is set as text.

import type { Mark } from "./protocol";

function element<T extends HTMLElement>(id: string, type: new () => T): T {
  const found = document.getElementById(id);
  if (found instanceof type) return found;
  throw new Error(`the page has no #${id}`);
}

export const part = (id: string) => element(id, HTMLElement);
export const button = (id: string) => element(id, HTMLButtonElement);
export const field = (id: string) => element(id, HTMLInputElement);
export const menu = (id: string) => element(id, HTMLSelectElement);
export const dialog = (id: string) => element(id, HTMLDialogElement);

export function tell(notice: unknown): void {
  part("notice").textContent = notice instanceof Error ? notice.message : String(notice);
}

/** What the user has unfolded stays so. */
export function showAnswer(summary: string, html: string): void {
  const answer = part("answer");
  const title = (details: Element) => details.firstElementChild?.textContent.replace(/^\d+|s$/g, "");
  const unfolded = new Set(Array.from(answer.querySelectorAll("details[open]"), title));

  answer.innerHTML = html;
  for (const details of answer.querySelectorAll("details")) details.open ||= unfolded.has(title(details));
  // A screen reader reads out each change.
  if (part("summary").textContent !== summary) part("summary").textContent = summary;
}

/** Radio buttons are one stop for the Tab key, however many files there are. They are reused to keep the focus. */
export function showTabs(names: string[], open: number, marks: Mark[]): void {
  const tabs = part("tabs");
  while (tabs.children.length > names.length) tabs.lastElementChild?.remove();
  while (tabs.children.length < names.length) tabs.append(element("tab", HTMLTemplateElement).content.cloneNode(true));

  const marked = new Set(marks.map(({ place, severity }) => `${severity} ${place.file}`));
  tabs.querySelectorAll("span").forEach((title, index) => {
    const name = names[index] || "new file";
    if (title.textContent !== name) title.textContent = name;
    title.className = ["error", "warning"].find((severity) => marked.has(`${severity} ${name}`)) ?? "";
  });
  tabs.querySelectorAll("input").forEach((radio, index) => {
    if (index === open && !radio.checked) radio.parentElement?.scrollIntoView({ block: "nearest" });
    radio.value = String(index);
    radio.checked = index === open;
  });
}

export function focusOpenTab(): void {
  part("tabs").querySelector<HTMLElement>(":checked")?.focus();
}

/** Resolves to the value of the button that the user chooses, or to "" if they cancel. */
export function askToReplace(question: string): Promise<string> {
  const box = dialog("replace");
  part("replace-text").textContent = question;
  box.showModal();
  return new Promise((resolve) => {
    box.oncancel = () => resolve("");
    box.onclick = ({ target }) => {
      if (target instanceof HTMLButtonElement) resolve(target.value);
    };
  });
}

export function showDialog(id: string, html: string): void {
  const text = part(`${id}-text`);
  text.innerHTML = html;
  if (!dialog(id).open) dialog(id).showModal();
  text.focus();
  dialog(id).scrollTop = 0;
}
