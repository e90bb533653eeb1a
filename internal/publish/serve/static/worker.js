// Runs the simulator, one answer at a time. Go sets swimlabMake when it is ready.
const ready = new Promise((resolve) => { globalThis.swimlabReady = resolve; });

onmessage = async ({ data }) => {
  if (data.module) {
    const go = new Go();
    globalThis.swimlabGiven = new Uint8Array(data.given);
    const { instance } = await WebAssembly.instantiate(data.module, go.importObject);
    go.run(instance);
    return;
  }
  await ready;
  const { id, kind, query } = data;
  const got = await globalThis.swimlabMake(kind, query);
  if (typeof got === "string") postMessage({ id, error: got });
  else postMessage({ id, replay: got.buffer }, [got.buffer]);
};
