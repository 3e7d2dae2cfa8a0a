module example.com/resp

go 1.27.0
