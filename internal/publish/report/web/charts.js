
// Puts interactive charts in the place of the figures, if ECharts is there.
(function () {
  "use strict";
  var charts = [];

  swimlab.chart = function (id, option) { charts.push({ id: id, option: option }); };

  function start(entry) {
    var box = document.getElementById(entry.id);
    var figure = box.closest("figure");
    var button = figure.querySelector("button");
    figure.classList.add("live");
    var chart, option;
    function resize() {
      chart.resize();
      swimlab.fit(chart, option);
    }
    try {
      chart = echarts.init(box, null, { renderer: "svg" });
      option = entry.option();
      chart.setOption(option);
      swimlab.fit(chart, option);
    } catch (error) { // the drawn figure says the same
      figure.classList.remove("live");
      console.error(error);
      return;
    }
    button.hidden = false;
    button.addEventListener("click", function () {
      var live = figure.classList.toggle("live");
      button.textContent = live ? "Show as drawn" : "Show as chart";
      if (live) resize();
    });
    window.addEventListener("resize", resize);
  }

  // A chart's box cuts off what leaves it, so every tooltip stays inside, and wraps its lines if the box is narrow.
  function confineTooltip(option) {
    [].concat(option.tooltip || []).forEach(function (tooltip) {
      tooltip.confine = true;
      tooltip.extraCssText = "white-space: normal; overflow-wrap: anywhere; width: max-content; max-width: 100%; box-sizing: border-box";
    });
  }

  document.addEventListener("DOMContentLoaded", function () {
    if (!window.echarts) return;
    echarts.registerPreprocessor(confineTooltip);
    charts.forEach(start);
  });
})();
