//go:build !race

package testtier

const slowdown = 1
