// How fast a figure of the essay plays between a reader's action and its result, which can be a simulated minute away.

// The most that the reader waits for an action to make any difference, and then watches until the result, in seconds.
const longestWait = 1.5, longestStory = 7.5;

/**
 * Returns the lowest speed at which the result comes in time. All times are simulated seconds.
 * @param {number} now
 * @param {number} action when the reader acted
 * @param {number} onset when that first makes a difference
 * @param {number} result when the figure has something to tell
 */
export function chooseSpeed(now, action, onset, result) {
  if (now >= result) return 0;
  // The story begins a moment early, so that the reader sees the first affected message leave.
  const start = Math.max(action, Math.min(onset, result) - 0.5);
  return now < start ? (start - action) / longestWait : (result - start) / longestStory;
}
