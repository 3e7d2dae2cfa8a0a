package reworded

var substrate = []Change{}
