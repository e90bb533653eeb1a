// Stories are the settings that a page offers ready-made.

/**
 * Disables the stories whose dataset is not at hand, and has each say how to get it.
 * @param {HTMLSelectElement} stories
 * @param {{name: string, missing?: string}[]} datasets
 */
export function offerStories(stories, datasets) {
  for (const story of stories.options) {
    const name = new URLSearchParams(story.value).get("dataset");
    const missing = datasets.find((d) => d.name === name)?.missing;
    if (!missing) continue;
    story.disabled = true;
    story.text += ` (needs ${name})`;
    story.title = missing;
  }
}
