#plot("dice-wait", [Throws until a six shows.])
#generated-table("dice-wait", [The same as numbers.])
