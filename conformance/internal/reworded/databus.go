package reworded

var databus = []Change{}
