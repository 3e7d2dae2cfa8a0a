package parts

import "testing"

func TestOneDoublingOfTheHeapIsToldFromALeak(t *testing.T) {
	for name, tt := range map[string]struct {
		readings []int // in kB
		once     bool
	}{
		"a map begins to double at the end": {[]int{0, 970, 1023, 935, 970, 1023, 935, 970, 1023, 935, 1054, 1089, 1394}, true},
		"a map doubles in the middle":       {[]int{0, 970, 1023, 1100, 1400, 1800, 1900, 1970, 2023, 1935, 1970, 2023, 1935}, true},
		"a steady leak":                     {[]int{0, 50, 100, 150, 200, 250, 300, 350, 400, 450, 500, 550, 600}, false},
		"a leak into a map":                 {[]int{0, 100, 200, 400, 400, 400, 800, 800, 800, 800, 800, 800, 800}, false},
		"a small leak beside lazy cleanup":  {[]int{0, 1030, 1143, 1115, 1210, 1323, 1295, 1390, 1503, 1475, 1570, 1683, 1655}, false},
		"a leak that begins late":           {[]int{0, 970, 1023, 935, 970, 1023, 935, 1500, 2000, 2500, 3000, 3500, 4000}, false},
		"too few readings to tell":          {[]int{0, 1000, 2000}, false},
	} {
		g := gauge{ofProcess: true, readings: tt.readings}
		if !g.goesOn() || g.mayHaveDoubledOnce() != tt.once {
			t.Errorf("%s: goes on %v, may have doubled once %v", name, g.goesOn(), g.mayHaveDoubledOnce())
		}
	}
}
