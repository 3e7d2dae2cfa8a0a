module example.com/releases

go 1.27.0

require (
	github.com/ThreeDotsLabs/watermill v1.1.0
	github.com/pion/transport/v3 v3.0.7
	github.com/assay/assay v0.0.0
)

require (
	github.com/anishathalye/porcupine v1.3.1 // indirect
	github.com/google/uuid v1.6.0 // indirect
	github.com/lithammer/shortuuid/v3 v3.0.4 // indirect
	github.com/oklog/ulid v1.3.1 // indirect
	github.com/pkg/errors v0.8.1 // indirect
)

replace github.com/assay/assay => ../../../..
