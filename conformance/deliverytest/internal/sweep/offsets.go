package sweep

import (
	"cmp"
	"math/bits"
	"math/rand/v2"
	"slices"
)

// evenly returns the numbers below n in an order in which every beginning is spread over the whole range.
func evenly(n int) []int {
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	slices.SortFunc(order, func(a, b int) int { return cmp.Compare(bits.Reverse32(uint32(a)), bits.Reverse32(uint32(b))) })
	return order
}

// offsets returns up to most offsets from 0 to size, in the order in which a short budget should try them. Two of three lie where a
// write begins or ends, since a library is between two states there, or has read part of a length. The others cover the range evenly.
func offsets(size int, writes []int, most int) []int {
	edges := append(slices.Clone(writes), size)
	var near []int
	for _, distances := range [][]int{{0, 1}, {-1, 3}, {2}} {
		for _, i := range evenly(len(edges)) {
			for _, distance := range distances {
				near = append(near, edges[i]+distance)
			}
		}
	}
	points := min(size+1, everyByte)
	var chosen []int
	taken := map[int]bool{}
	take := func(at int) bool {
		fresh := at >= 0 && at <= size && !taken[at] && len(chosen) < most
		if fresh {
			chosen, taken[at] = append(chosen, at), true
		}
		return fresh
	}
	for _, i := range evenly(points) {
		for ; len(near) > 0 && len(chosen)%3 != 2; near = near[1:] {
			take(near[0])
		}
		take(i * size / max(1, points-1))
	}
	for _, at := range near {
		take(at)
	}
	return chosen
}

// answerOrder returns all answers of a database, in the order in which a short budget should lose them. Three lists take turns: the
// answers to a COMMIT, all from the first on, and all shuffled. Even steps could meet the same statement of every transaction.
func answerOrder(answers int, commits []int) (order []int) {
	taken := map[int]bool{}
	take := func(answer int) {
		if !taken[answer] {
			order, taken[answer] = append(order, answer), true
		}
	}
	for i, shuffled := range rand.New(rand.NewPCG(1, 1)).Perm(answers) {
		if i < len(commits) {
			take(commits[i])
		}
		take(i)
		take(shuffled)
	}
	return order
}
