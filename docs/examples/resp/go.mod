module example.com/resp

go 1.26.0
