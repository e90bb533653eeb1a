// The start page. It opens each figure when the reader comes near it, and runs the clocks of those in sight.
import { Attack } from "./attack.js";
import { Figure } from "./figure.js";
import { Opening } from "./opening.js";
import { mark } from "./replay.js";
import { find } from "./sketch.js";
import { Tradeoff } from "./tradeoff.js";
import { WorldMap } from "./worldmap.js";

/** @type {Set<Figure | Attack | Opening | WorldMap>} */
const inSight = new Set();
const kindsBySection = new Map(Object.entries({ incident: Opening, tradeoff: Tradeoff, attack: Attack, world: WorldMap }));

// Shared links can lead to a figure that the essay doesn't otherwise show.
const linked = [...new URLSearchParams(location.search).keys()].some((key) => key.split(".")[0] === "lifeguard");
find(document, "#paper-rules").hidden = !linked;
if (linked && location.hash === "#lifeguard") location.replace("#paper-rules");

for (const element of document.querySelectorAll("figure")) {
  const Kind = kindsBySection.get(element.closest("section")?.id ?? "") ?? Figure;
  const figure = new Kind(element);
  new IntersectionObserver((entries, observer) => {
    if (!entries.some((entry) => entry.isIntersecting)) return;
    observer.disconnect();
    figure.open();
  }, { rootMargin: "900px" }).observe(element);
  if (figure instanceof Tradeoff) continue; // It has no clock.
  new IntersectionObserver((entries) => {
    if (entries[entries.length - 1].isIntersecting) inSight.add(figure); else inSight.delete(figure);
  }, { rootMargin: "-60px 0px -25%" }).observe(element);
}
// The figures have their heights only now.
document.getElementById(location.hash.slice(1))?.scrollIntoView();
mark("ready");

let lastFrame = 0;
requestAnimationFrame(function advanceClocks(now) {
  const seconds = Math.min((now - lastFrame) / 1000, 0.25); // A tab that slept does not jump ahead.
  lastFrame = now;
  for (const figure of inSight) figure.advance(seconds);
  requestAnimationFrame(advanceClocks);
});
