// Every page loads this script, including the report's, so it also holds their one rule for the keyboard (at the end).
// Light or dark: the system's choice unless the address or the button says otherwise.
const root = document.documentElement;
const asked = new URLSearchParams(location.search).get("theme") ?? stored((s) => s.getItem("theme"));
if (asked === "light" || asked === "dark") root.dataset.theme = asked;

// stored uses the storage that carries the choice to the next page, where the browser allows that.
function stored(use) {
  try { return use(sessionStorage); } catch { return null; }
}

const system = matchMedia("(prefers-color-scheme: dark)");
export const isDark = () => root.dataset.theme ? root.dataset.theme === "dark" : system.matches;

const listeners = [];
export function onTheme(f) { listeners.push(f); }
const tell = () => { inks.clear(); listeners.forEach((f) => f()); };

// ink is a colour of the style sheet by the name of its variable.
const inks = new Map();
export function ink(name) {
  let v = inks.get(name);
  if (!v) inks.set(name, v = getComputedStyle(root).getPropertyValue("--" + name).trim());
  return v;
}

system.addEventListener("change", tell);
addEventListener("DOMContentLoaded", () => {
  document.getElementById("theme")?.addEventListener("click", () => {
    root.dataset.theme = isDark() ? "light" : "dark";
    stored((s) => s.setItem("theme", root.dataset.theme));
    tell();
  });
});

// A keyboard can scroll a block only if the block takes the focus. Blocks that fit stay out of the tab order.
addEventListener("DOMContentLoaded", () => {
  const observer = new ResizeObserver((entries) => {
    for (const { target } of entries) {
      if (target.scrollWidth > target.clientWidth) target.setAttribute("tabindex", "0"); else target.removeAttribute("tabindex");
    }
  });
  for (const block of document.querySelectorAll("pre, table, .scroll, .sheet")) observer.observe(block);
});
