// The laboratory that makes replays: the server that sent this page. The site that needs no
// server has a lab.js of its own, which runs the simulator in the browser.

const api = new URL("../api/", import.meta.url); // the report's pages lie in folders

// catalogue lists what there is to choose from.
export async function catalogue() { return (await fetch(new URL("catalogue", api))).json(); }

// make records a replay and gives its bytes; what is wrong with the query becomes the
// error's message.
export async function make(kind, query, signal) {
  const answer = await fetch(new URL(`replay/${kind}?${query}`, api), { signal });
  if (!answer.ok) throw new Error((await answer.json()).error);
  return answer.arrayBuffer();
}
