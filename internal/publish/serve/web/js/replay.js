import { make } from "./lab.js";

// Replays as package replay encodes them: a header and typed arrays, read in place.
const views = { f32: Float32Array, u32: Uint32Array, u16: Uint16Array, u8: Uint8Array };

export function decode(buffer) {
  const size = new DataView(buffer).getUint32(0, true);
  const header = JSON.parse(new TextDecoder().decode(new Uint8Array(buffer, 4, size)));
  const replay = { ...header.replay };
  let at = 4 + size;
  for (const t of header.tracks) {
    const View = views[t.type];
    replay[t.name] = new View(buffer, at, t.len);
    at += Math.ceil(t.len * View.BYTES_PER_ELEMENT / 4) * 4;
  }
  return replay;
}

// mark puts what a page's replay is in into the document: loading, ready or wrong.
export function mark(state) { document.documentElement.dataset.state = state; }

let under; // the request under way

// useLabel replaces the key that an error begins with, such as "slow", by the label of that field in the page's form.
function useLabel(message) {
  return message.replace(/^\w+(?=: )/, (key) => {
    const label = document.getElementById("controls").elements.namedItem(key)?.labels?.[0];
    return label?.firstChild.textContent.trim() ?? key;
  });
}

// ask has a page's replay made, tells of it in the page's notice, and gives it to
// show. A request under way is given up for it. What goes wrong is put into the
// notice, with what fail has to add.
export async function ask(kind, query, show, fail) {
  under?.abort();
  under = new AbortController();
  const notice = document.getElementById("notice");
  notice.hidden = false;
  notice.className = "notice";
  notice.textContent = "Recording …";
  mark("loading");
  try {
    const replay = decode(await make(kind, query, under.signal));
    notice.hidden = true;
    show(replay);
  } catch (e) {
    if (e.name === "AbortError") return;
    const more = fail();
    notice.className = "notice wrong";
    notice.textContent = useLabel(e.message) + (more ? `\n${more}` : "");
    mark("wrong");
  }
}

// frameOf is the first frame in which something has happened.
export function frameOf(replay, at) {
  let k = 0;
  while (k < replay.frames - 1 && replay.at[k] <= at) k++;
  return k;
}
