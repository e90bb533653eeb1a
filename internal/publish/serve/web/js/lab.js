// The laboratory that makes replays: the server that sent this page. The site that needs no
// server has a lab.js of its own, which runs the simulator in the browser.

const api = new URL("../api/", import.meta.url); // the report's pages lie in folders

// get is fetch, whose own error says only "Failed to fetch".
async function get(path, signal) {
  try {
    return await fetch(new URL(path, api), { signal });
  } catch (error) {
    if (signal?.aborted) throw error;
    throw new Error(`The server at ${api.host} doesn't answer. Start “repro serve” again, and reload this page.`, { cause: error });
  }
}

// catalogue lists what there is to choose from.
export async function catalogue() { return (await get("catalogue")).json(); }

// make records a replay and gives its bytes; what is wrong with the query becomes the
// error's message.
export async function make(kind, query, signal) {
  const answer = await get(`replay/${kind}?${query}`, signal);
  if (!answer.ok) throw new Error((await answer.json()).error);
  return answer.arrayBuffer();
}
