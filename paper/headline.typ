// The main result, in the same words for the paper and the whitepaper.
#import "template.typ": field, fixed

#let headline = {
  let runs = ("lifeguard2018/authors.removed", "lifeguard2018/library.removed", "lifeguard2018/processing-time.removed")
  let sorted = runs.map(id => field(id, "measured")).sorted(key: float)
  let real = ("lifeguard2018/processes.removed-4", "lifeguard2018/processes.removed-16").map(id => field(id, "measured"))
  [On 128 real processes, Lifeguard prevents #real.first()% of SWIM's false positives with 4 slow members, and #real.last()% with 16. In virtual time (on a simulated clock), averaged over 1 to 32 slow members, it prevents #sorted.first()% to #sorted.last()%, depending on the setup.]
}

// The lowest bound of the two confidence intervals on real processes, as a whole percentage.
#let lowest-bound = fixed(calc.min(..("lifeguard2018/processes.removed-4", "lifeguard2018/processes.removed-16").map(id => float(field(id, "low")))), 0)

// The percentage of false positives that Lifeguard prevents in its paper's Table IV.
#let published-prevented = fixed(100 - float(field("lifeguard2018/authors.headline", "published")), 1)
