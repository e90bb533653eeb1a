// Below a figure, readers change a parameter and run a few trials: here, if the simulator lies
// beside the report, and else with the command that the form writes.
(function () {
  "use strict";
  var form = document.querySelector("form.change");
  if (!form) return;
  var folder = document.currentScript.src.replace(/[^/]*$/, "");
  var field = form.elements, answer = form.querySelector("output");

  function plain(value) { return /^[\w.,:=%+-]+$/.test(value) ? value : "'" + value.replace(/'/g, "'\\''") + "'"; }

  function write() {
    form.querySelector("code").textContent = "repro run " + form.dataset.experiment +
      " --set " + plain(field.key.value + "=" + field.value.value) + " --set trials=" + field.trials.value;
    form.querySelector("[data-says=time]").textContent = Math.max(1, Math.round(form.dataset.seconds * field.trials.value)) + " s";
  }

  function choose() {
    field.value.value = field.key.selectedOptions[0].dataset.value;
    write();
  }

  // simulator is loaded when it is first asked for: it has some megabytes.
  var simulator = function () {
    var loaded = new Promise(function (resolve, reject) {
      var script = document.createElement("script");
      script.src = folder + "simulator.js";
      script.onload = function () { resolve(swimlab.simulator); };
      script.onerror = function () { reject(new Error("The simulator could not be loaded. Check that the server is still running, and reload this page.")); };
      document.head.append(script);
    });
    simulator = function () { return loaded; };
    return loaded;
  };

  field.key.addEventListener("change", choose);
  form.addEventListener("input", write);
  form.addEventListener("submit", function (event) {
    event.preventDefault();
    field.run.disabled = true;
    answer.className = "";
    answer.textContent = "Loading the simulator …";
    simulator().then(function (lab) {
      answer.textContent = "Running …";
      return lab.make("figures", new URLSearchParams({
        experiment: form.dataset.experiment, set: field.key.value + "=" + field.value.value, trials: field.trials.value,
      }), new AbortController().signal);
    }).then(function (html) {
      answer.innerHTML = new TextDecoder().decode(html);
    }, function (error) {
      answer.className = "wrong";
      answer.textContent = error.message;
    }).then(function () { field.run.disabled = false; });
  });
  field.trials.value = Math.min(field.trials.max, Math.max(3, Math.floor(5 / form.dataset.seconds))); // what five seconds allow
  if (!globalThis.swimlabSite) {
    field.run.disabled = true;
    answer.textContent = "Run the command. To run it on this page, open the report with: repro serve";
  }
  choose();
})();
