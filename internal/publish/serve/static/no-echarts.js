// `repro serve` sends this script in place of ECharts until `repro assets` has installed that.
for (const chart of document.querySelectorAll("figure .chart")) {
  chart.parentElement?.insertAdjacentHTML("afterend",
    '<p class="note">To see the values under the pointer, run <code>repro assets</code> and reload this page.</p>');
}
