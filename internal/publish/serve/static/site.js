// The report's pages link to the live pages around them.
document.querySelector("nav.pages strong").after(...Object.entries({ Start: "index", Coordinates: "coordinates", Membership: "membership" }).map(
  ([textContent, page]) => Object.assign(document.createElement("a"), { textContent, href: new URL(`../${page}.html`, document.currentScript.src) })));
globalThis.swimlabSite = true;
document.documentElement.style.colorScheme = sessionStorage.getItem("theme") ?? ""; // as chosen on those pages
