// Shapes and texts of swimlab's charts that Apache ECharts does not bring.
// Intervals arrive as rows [x, low, high], points as rows [x, y, low, high].
var swimlab = (function () {
  "use strict";

  // Shapes are clipped to the plot area, as ECharts clips its own lines.
  function clip(params) {
    var area = params.coordSys;
    return { type: "rect", shape: { x: area.x, y: area.y, width: area.width, height: area.height } };
  }

  // Intervals lie behind the lines, whose z2 is positive.
  var behind = -10;

  // band is the area between low and high, drawn once for the whole series.
  function band(color, opacity, step, outlined) {
    return function (params, api) {
      if (params.dataIndexInside !== 0) return;
      var low = [], high = [];
      function add(side, x, y) {
        var p = api.coord([x, y]);
        if (step && side.length > 0) side.push([p[0], side[side.length - 1][1]]);
        side.push(p);
      }
      for (var i = 0; i < params.dataInsideLength; i++) {
        add(low, api.value(0, i), api.value(1, i));
        add(high, api.value(0, i), api.value(2, i));
      }
      return {
        type: "polygon", silent: true, z2: behind, clipPath: clip(params),
        shape: { points: low.concat(high.reverse()) },
        style: { fill: color, fillOpacity: opacity, stroke: outlined ? color : "none", strokeOpacity: 0.7, lineWidth: 0.6 }
      };
    };
  }

  /**
   * event shades a period between dotted lines, and labels it above the plot area. Its row is [from, until, any y].
   * @param {string} label
   */
  function event(label) {
    return function (params, api) {
      var area = params.coordSys;
      var left = Math.max(api.coord([api.value(0), api.value(2)])[0], area.x);
      var right = Math.min(api.coord([api.value(1), api.value(2)])[0], area.x + area.width);
      if (left > right) return; // zoomed out of view
      var shapes = (left < right ? [left, right] : [left]).map(function (x) {
        return { type: "line", z2: behind, shape: { x1: x, y1: area.y, x2: x, y2: area.y + area.height }, style: { stroke: "#777777", lineDash: [2, 3] } };
      });
      return { type: "group", silent: true, children: shapes.concat(
        { type: "rect", z2: behind, shape: { x: left, y: area.y, width: right - left, height: area.height }, style: { fill: "#000000", opacity: 0.055 } },
        { type: "text", style: { text: label, x: (left + right) / 2, y: area.y - 2, align: "center", verticalAlign: "bottom", fill: "#444444", fontSize: 12 } }
      ) };
    };
  }

  function whisker(color, x, low, high) {
    var style = { stroke: color, lineWidth: 1.2 };
    return [[x, low, x, high], [x - 3, low, x + 3, low], [x - 3, high, x + 3, high]].map(function (l) {
      return { type: "line", silent: true, z2: 1, style: style, shape: { x1: l[0], y1: l[1], x2: l[2], y2: l[3] } };
    });
  }

  // whiskers is one error bar for each row.
  function whiskers(color) {
    return function (params, api) {
      var low = api.coord([api.value(0), api.value(1)]);
      var high = api.coord([api.value(0), api.value(2)]);
      return { type: "group", silent: true, clipPath: clip(params), children: whisker(color, low[0], low[1], high[1]) };
    };
  }

  // bar is the bar at a place among count of them that share a slot of x.
  function bar(color, hollow, slot, place, count) {
    return function (params, api) {
      var x = api.value(0), y = api.value(1);
      var width = 0.8 * slot / count;
      var middle = x + (place + 0.5) * width - 0.4 * slot;
      var left = api.coord([middle - 0.46 * width, y]), right = api.coord([middle + 0.46 * width, y]);
      var floor = params.coordSys.y + params.coordSys.height;
      var zero = api.coord([x, 0])[1];
      var base = isFinite(zero) ? Math.min(zero, floor) : floor;
      var style = hollow ? { fill: "#ffffff", stroke: color, lineWidth: 1.5 } : { fill: color, opacity: 0.85 };
      var shapes = [{
        type: "rect", style: style,
        shape: { x: left[0], y: Math.min(base, left[1]), width: right[0] - left[0], height: Math.abs(base - left[1]) }
      }];
      var low = api.value(2), high = api.value(3);
      if (isFinite(low) && isFinite(high) && low !== null && high !== null) {
        shapes = shapes.concat(whisker("#222222", (left[0] + right[0]) / 2, api.coord([x, low])[1], api.coord([x, high])[1]));
      }
      return { type: "group", clipPath: clip(params), children: shapes };
    };
  }

  // waymarks puts a marker at some points of a dense line only. A row of two, where a distribution starts, isn't data.
  function waymarks(size, every, first) {
    return function (value, params) { return value.length === 4 && params.dataIndex % every === first ? size : 0; };
  }

  function html(s) { return echarts.format.encodeHTML(s); }

  /** @type {(value: unknown, digits: number) => string} a number in significant digits, but with its whole integer part */
  function round(value, digits) {
    if (typeof value !== "number") return "";
    return String(Math.abs(value) >= Math.pow(10, digits) ? Math.round(value) : Number(value.toPrecision(digits)));
  }

  function text(value) { return round(value, 5); }

  /** @type {(low: unknown, high: unknown) => number} three digits, or up to five if the ends of an interval need them to differ */
  function countDigits(low, high) {
    var digits = 3;
    while (digits < 5 && low < high && round(low, digits) === round(high, digits)) digits++;
    return digits;
  }

  function nameOf(value, names) {
    for (var i = 0; i < names.length; i++) {
      if (names[i][0] === value) return names[i][1];
    }
    return "";
  }

  // dot shows a series' colour; hollow markers have it on their border.
  function dot(p) {
    var hollow = p.color === "#ffffff" || p.color === "transparent";
    var color = hollow ? p.borderColor : p.color, fill = hollow ? "#ffffff" : color;
    return '<span style="display:inline-block;width:9px;height:9px;margin-right:5px;border-radius:50%;box-sizing:border-box;border:1.5px solid ' +
      html(color) + ";background:" + html(fill) + '"></span>';
  }

  // fromZero writes values of a log axis that names the place of what is not positive.
  // Ticks between that place and first have no label.
  function fromZero(place, name, first) {
    return function (value) { return value <= place * 1.0001 ? name : value < first ? "" : text(value); };
  }

  // tooltip lists each series' value at one x, with its interval. unit follows each value, and quantity stands above them.
  function tooltip(label, names, place, name, hasCategories, quantity, unit) {
    return function (points) {
      var lines = [];
      [].concat(points).forEach(function (p) {
        if (!Array.isArray(p.value) || p.value.length !== 4) return;
        if (lines.length === 0) lines.push("<b>" + html(label) + " " + html(nameOf(p.value[0], names) || (hasCategories ? "" : text(p.value[0]))) + "</b>");
        if (lines.length === 1 && quantity) lines.push(html(quantity));
        var low = p.value[2], high = p.value[3]; // An unbounded end is a text.
        function show(value) { return place > 0 && value <= place * 1.0001 ? name : round(value, countDigits(low, high)); }
        var line = dot(p) + html(p.seriesName) + ": <b>" + show(p.value[1]) + "</b>" + html(unit);
        if (typeof low === "number" || low === "-∞") {
          line += (low === "-∞" ? " (-∞" : " [" + show(low)) + ", " + (high === "∞" ? "∞)" : show(high) + "]");
        }
        lines.push(line);
      });
      return lines.join("<br>");
    };
  }

  // names labels an axis whose values stand for names.
  function names(pairs) {
    return function (value) { return nameOf(value, pairs); };
  }

  // place is a dot on a map with its height as a bar and, for some, its name.
  // Rows are [x, y, height, name]; a marker without corners is a circle.
  function place(color, corners, labels) {
    return function (params, api) {
      var foot = api.coord([api.value(0), api.value(1)]);
      var head = api.coord([api.value(0), api.value(1) + api.value(2)]);
      var shapes = [{ type: "circle", shape: { cx: foot[0], cy: foot[1], r: 3.5 }, style: { fill: color } }];
      if (corners.length > 0) {
        shapes = [{
          type: "polygon", style: { fill: color },
          shape: { points: corners.map(function (c) { return [foot[0] + 3.5 * c[0], foot[1] + 3.5 * c[1]]; }) }
        }];
      }
      if (api.value(2) > 0) {
        shapes.unshift({
          type: "line", silent: true, style: { stroke: color, lineWidth: 1.6, opacity: 0.55 },
          shape: { x1: foot[0], y1: foot[1], x2: head[0], y2: head[1] }
        });
      }
      if (labels[params.dataIndex]) {
        shapes.push({
          type: "text", silent: true, z2: 5,
          style: { text: labels[params.dataIndex], x: foot[0] + 6, y: foot[1], verticalAlign: "middle", fill: "#222222", fontSize: 10, stroke: "#ffffff", lineWidth: 2 }
        });
      }
      return { type: "group", children: shapes };
    };
  }

  // placeTip says what lies under the pointer.
  function placeTip(unit) {
    return function (p) {
      if (!Array.isArray(p.value) || typeof p.value[3] !== "string") return "";
      var line = dot(p) + "<b>" + html(p.value[3]) + "</b>";
      if (p.seriesName) line += ", " + html(p.seriesName);
      if (p.value[2] > 0) line += "<br>height " + round(p.value[2], 3) + " " + html(unit);
      return line;
    };
  }

  // frame is a panel's frame and title; the first has the scale bar. Rows are
  // [left, top, right, bottom].
  function frame(titles, bar, barText) {
    return function (params, api) {
      var a = api.coord([api.value(0), api.value(1)]), b = api.coord([api.value(2), api.value(3)]);
      var shapes = [
        { type: "rect", shape: { x: a[0], y: a[1], width: b[0] - a[0], height: b[1] - a[1] }, style: { fill: "none", stroke: "#e6e6e6" } },
        { type: "text", style: { text: titles[params.dataIndex], x: (a[0] + b[0]) / 2, y: a[1] - 2, align: "center", verticalAlign: "bottom", fill: "#222222", fontSize: 12 } }
      ];
      if (params.dataIndex === 0) {
        var length = api.size([bar, 0])[0], y = b[1] - 8;
        shapes.push({ type: "line", style: { stroke: "#444444", lineWidth: 1.5 }, shape: { x1: a[0] + 8, y1: y, x2: a[0] + 8 + length, y2: y } });
        shapes.push({ type: "text", style: { text: barText, x: a[0] + 12 + length, y: y, verticalAlign: "middle", fill: "#444444", fontSize: 11 } });
      }
      return { type: "group", silent: true, children: shapes };
    };
  }

  // across is the interval of a dot plot's mark. Rows are [x, y, low, high, text].
  function across(color, width) {
    return function (params, api) {
      var low = api.coord([api.value(2), api.value(1)]), high = api.coord([api.value(3), api.value(1)]);
      return { type: "line", style: { stroke: color, lineWidth: width }, shape: { x1: low[0], y1: low[1], x2: high[0], y2: high[1] } };
    };
  }

  function dotTip(p) { return dot(p) + "<b>" + html(p.seriesName) + "</b><br>" + html(p.value[4]); }

  /**
   * annotate draws the label, leader line and error bars of a point in a trade-off plot. size is the
   * largest font at which no labels overlap, as fractions of the plot's width and height.
   * @param {{text: string, ink: string, anchor: number[], align: number[], leader: boolean, size: number[], bars: ?number[][][], color: string}} note
   */
  function annotate(note) {
    return function (params, api) {
      function line(ends, style) {
        return { type: "polyline", z2: behind, shape: { points: [api.coord(ends[0]), api.coord(ends[1])] }, style: style };
      }
      var shapes = (note.bars || []).map(function (ends) { return line(ends, { stroke: note.color, lineWidth: 1.2, opacity: 0.55 }); });
      if (note.leader) shapes.push(line([[api.value(0), api.value(1)], note.anchor], { stroke: "#444444", lineWidth: 0.6 }));
      var at = api.coord(note.anchor), area = params.coordSys;
      shapes.push({ type: "text", style: {
        text: note.text, x: at[0], y: at[1], fill: note.ink, fontFamily: "Liberation Sans, Arial, Helvetica, sans-serif",
        fontSize: Math.min(13, note.size[0] * area.width, note.size[1] * area.height),
        align: ["left", "center", "right"][2 * note.align[0]], verticalAlign: ["bottom", "middle", "top"][2 * note.align[1]]
      } });
      return { type: "group", silent: true, children: shapes };
    };
  }

  /** @param {{value: [number, number, string, string, string]}} p a trade-off plot's point, with its label and both values */
  function pointTip(p) { return dot(p) + "<b>" + html(p.value[2]) + "</b><br>" + html(p.value[3]) + "<br>" + html(p.value[4]); }

  /**
   * fitPanels fills a figure's box with a heading and a chart for each panel. Plots of series stand side by side if they fit.
   * @param {HTMLElement} box
   * @param {{title: string, option: object, chart?: object}[]} panels
   */
  function fitPanels(box, panels) {
    box.firstChild.style.display = "none"; // the figure's own chart is empty
    box.style.height = "auto";
    var fits = panels[0].option.dataZoom ? Math.max(1, Math.floor(box.clientWidth / 340)) : 1;
    var columns = Math.ceil(panels.length / Math.ceil(panels.length / fits));
    panels.forEach(function (panel) {
      if (!panel.chart) {
        var cell = box.appendChild(document.createElement("div"));
        cell.style.cssText = "display: inline-block; vertical-align: bottom; overflow: hidden; width: 100%";
        var heading = cell.appendChild(document.createElement("div")), area = cell.appendChild(document.createElement("div"));
        heading.textContent = panel.title;
        heading.style.cssText = "font: bold 14px sans-serif; color: #222222; padding: 10px 10px 0";
        area.style.height = "28rem";
        panel.chart = echarts.init(area, null, { renderer: "svg" });
        panel.chart.setOption(panel.option);
      }
      panel.chart.getDom().parentNode.style.width = 100 / columns + "%";
      panel.chart.resize();
      fit(panel.chart, panel.option);
    });
  }

  /**
   * legendGrid returns how many rows a legend takes. If it takes several, all texts get the same width, so that they form columns,
   * unless that costs more than one extra row.
   * @param {string[]} names
   * @param {number} width
   * @returns {{rows: number, textWidth: ?number}}
   */
  function legendGrid(names, width) {
    var pen = document.createElement("canvas").getContext("2d"), around = 25 + 5 + 10; // sample, gap, gap
    pen.font = "12px sans-serif";
    var widths = names.map(function (name) { return Math.ceil(pen.measureText(name).width); });
    var rows = 1, x = 0;
    widths.forEach(function (w) {
      if (x > 0 && x + w + around > width) { rows++; x = 0; }
      x += w + around;
    });
    var widest = Math.max.apply(null, widths);
    var alignedRows = Math.ceil(names.length / Math.max(1, Math.floor(width / (widest + around))));
    return rows === 1 || alignedRows > rows + 1 ? { rows: rows, textWidth: null } : { rows: alignedRows, textWidth: widest };
  }

  // fit gives the legend as many rows as it needs in the page's width, keeps a
  // map's lengths the same in all directions, and puts an axis's ticks where a
  // figure has its values.
  function fit(chart, option) {
    if (option.swimlabPanels) return fitPanels(chart.getDom(), option.swimlabPanels);
    var legend = [].concat(option.legend)[0], top = 20, above = 4, right = 10, grid = null;
    if (!option.swimlabAspect) { // beside the tools, or below them where there is little room
      top = 44;
      if (chart.getWidth() < 560) above = 30; else right = 100;
    }
    if (legend && legend.show) {
      var names = legend.data.map(function (entry) { return entry.name; });
      grid = legendGrid(names, chart.getWidth() - 10 - right);
      top = above + 16 + 24 * grid.rows;
    }
    var change = { legend: { left: 10, width: chart.getWidth() - 10 - right, top: above }, grid: [{ top: top }] };
    if (grid) { // ECharts applies a width only to text with a background.
      change.legend.textStyle = { width: grid.textWidth, backgroundColor: "transparent", rich: { sub: { fontSize: 9, padding: [5, 0, 0, 0] } } };
      change.legend.formatter = function (name) { return name.replace(/\b([A-Za-z])_([A-Za-z0-9])\b/g, "$1{sub|$2}"); };
    }
    if (option.swimlabAspect) {
      var width = chart.getWidth() - 20, height = chart.getHeight() - top - 10;
      var used = Math.min(width, height / option.swimlabAspect);
      change.grid = [{ left: 10 + (width - used) / 2, top: top, width: used, height: used * option.swimlabAspect }];
    }
    if (option.swimlabHeight) { // a dot plot or a heat map, whose scale stands above its rows
      change.grid = option.grid.map(function (own) { return { top: own.top || top + 50 }; });
      chart.getDom().style.height = top + 60 + option.swimlabHeight + "px";
      chart.resize();
    }
    if (option.swimlabTicks) {
      change.xAxis = [{ axisLabel: { customValues: option.swimlabTicks }, axisTick: { customValues: option.swimlabTicks } }];
    }
    chart.setOption(change);
  }

  return { annotate: annotate, pointTip: pointTip, across: across, dotTip: dotTip, place: place, placeTip: placeTip, frame: frame, fit: fit, band: band, event: event, waymarks: waymarks, whiskers: whiskers, bar: bar, fromZero: fromZero, tooltip: tooltip, names: names };
})();
