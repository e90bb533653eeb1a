// The main result, in the same words for the paper and the whitepaper.
#import "template.typ": field, fixed

#let headline = {
  let runs = ("lifeguard2018/authors.removed", "lifeguard2018/library.removed", "lifeguard2018/processing-time.removed")
  let sorted = runs.map(id => field(id, "measured")).sorted(key: float)
  [Lifeguard prevents #sorted.first()% to #sorted.last()% of SWIM's false positives on a simulated clock.]
}

// The percentage of false positives that Lifeguard prevents in its paper's Table IV.
#let published-prevented = fixed(100 - float(field("lifeguard2018/authors.headline", "published")), 1)
