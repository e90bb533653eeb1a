// The map of papers. The address names the question or the paper that is shown, and the map; without
// scripts all of them stand on the page, and links lead from one to the other.
const entries = [...document.querySelectorAll(".answers article")];
const maps = [...document.querySelectorAll(".map svg")], choice = document.querySelector(".map select");
let papers = [...maps[0].querySelectorAll(".paper")];
const links = [...document.querySelectorAll(".questions a")];
const trail = document.querySelector(".trail"), unknown = document.querySelector(".unknown");

// The papers of each question and path, in their order. Links to them keep the way back: #operators/serf.
const steps = new Map();
for (const entry of entries.filter((e) => e.classList.contains("answer"))) {
  const own = [...entry.querySelectorAll("a[href^='#']")].filter((a) => papers.some((p) => `#${p.dataset.paper}` === a.hash));
  steps.set(entry.id, [...new Set(own.map((a) => a.hash.slice(1)))]);
  for (const a of own) a.setAttribute("href", `#${entry.id}/${a.hash.slice(1)}`);
}

// showTrail says where a paper stands among those of a question or path, and leads on.
function showTrail(way, paper) {
  const all = steps.get(way) ?? [], at = all.indexOf(paper);
  trail.hidden = at < 0;
  if (trail.hidden) return;
  const link = (to, textContent, rel = "") => Object.assign(document.createElement("a"), { href: `#${to}`, textContent, rel });
  const step = (key, words, rel) => key ? [" · ", link(`${way}/${key}`, `${words}: ${papers.find((p) => p.dataset.paper === key).querySelector("text").textContent}`, rel)] : [];
  trail.replaceChildren(link(way, document.getElementById(way).querySelector("h2").textContent), ` · ${at + 1} of ${all.length}`, ...step(all[at - 1], "Back", "prev"), ...step(all[at + 1], "Next", "next"));
}

/** @returns {string} the URL's fragment, which stays encoded if its encoding is invalid */
function readFragment() {
  const fragment = (location.hash || links[0].hash).slice(1);
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

function show() {
  const map = maps.find((m) => m.dataset.map === new URLSearchParams(location.search).get("map")) ?? maps[0];
  for (const m of maps) m.toggleAttribute("hidden", m !== map);
  choice.value = map.dataset.map;
  papers = [...map.querySelectorAll(".paper")];
  const [way, id = way] = readFragment().split(":")[0].split("/"); // A colon precedes a card's section.
  const shown = entries.find((e) => e.id === id) ?? entries[0];
  unknown.hidden = shown.id === id;
  unknown.textContent = unknown.hidden ? "" : `No question or paper is named “${id}”, so this is the first question. Choose another from the list or the map.`;
  for (const e of entries) e.hidden = e !== shown;
  for (const a of links) a.ariaCurrent = a.hash.slice(1) === way ? "true" : null;
  showTrail(way, id);
  const isPaper = shown.classList.contains("card");
  const meant = new Set(isPaper ? [shown.id] : steps.get(shown.id));
  for (const e of map.querySelectorAll(".edge")) {
    const on = isPaper ? e.dataset.from === shown.id || e.dataset.to === shown.id : meant.has(e.dataset.from) && meant.has(e.dataset.to);
    e.classList.toggle("on", on);
    if (isPaper && on) meant.add(e.dataset.from).add(e.dataset.to);
  }
  for (const p of papers) {
    p.classList.toggle("on", meant.has(p.dataset.paper));
    p.ariaCurrent = p.dataset.paper === shown.id ? "true" : null;
  }
  // A narrow screen shows a part of the map: the one with what is meant.
  const box = document.querySelector(".map"), first = papers.find((p) => isPaper ? p.dataset.paper === shown.id : meant.has(p.dataset.paper));
  const from = box.getBoundingClientRect(), to = first?.getBoundingClientRect();
  if (to && (to.left < from.left || to.right > from.right)) box.scrollLeft += to.left - from.left - 40;
  document.documentElement.dataset.state = "ready";
}

// The answer stands beside the questions, or on a narrow screen below them.
function go() {
  show();
  if (!trail.hidden) trail.lastElementChild.focus({ preventScroll: true }); // the link that led here is gone
  const section = location.hash.includes(":") && document.getElementById(readFragment());
  if (location.hash) requestAnimationFrame(() => (section || document.querySelector(".answers")).scrollIntoView());
}

// A card may push its paper off the screen.
function locate() {
  const paper = papers.find((p) => p.ariaCurrent) ?? papers.find((p) => p.classList.contains("on"));
  paper?.focus({ preventScroll: true });
  paper?.scrollIntoView({ block: "center", inline: "center" });
}

const button = document.getElementById("locate");
button.addEventListener("click", locate);
addEventListener("keydown", (event) => { if (event.key === "Escape") locate(); });
button.hidden = choice.parentElement.hidden = false;
choice.addEventListener("change", () => {
  const address = new URL(location);
  address.searchParams.set("map", choice.value);
  history.replaceState(null, "", address);
  show();
});
addEventListener("hashchange", go);
go();
