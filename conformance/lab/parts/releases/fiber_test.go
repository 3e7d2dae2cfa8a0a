package releases

import (
	"fmt"
	"testing"
	"time"

	"github.com/gofiber/fiber/v3"
	"github.com/gofiber/fiber/v3/middleware/idempotency"
	"github.com/valyala/fasthttp"

	"github.com/assay/assay/conformance/partstest"
)

// An idempotentApp tells a first request from a repeat by whether its handler runs.
type idempotentApp struct {
	serve   fasthttp.RequestHandler
	handled int
}

func (a *idempotentApp) Claim(_, id string) (bool, error) {
	var request fasthttp.RequestCtx
	request.Request.Header.SetMethod(fiber.MethodPost)
	request.Request.SetRequestURI("/")
	request.Request.Header.Set(idempotency.ConfigDefault.KeyHeader, id)
	before := a.handled
	a.serve(&request)
	if status := request.Response.StatusCode(); status != fiber.StatusOK {
		return false, fmt.Errorf("status %d", status)
	}
	return a.handled > before, nil
}

func newIdempotentApp(testing.TB) partstest.DedupeTable {
	a, app := &idempotentApp{}, fiber.New()
	app.Use(idempotency.New(idempotency.Config{Lifetime: 2 * time.Second}))
	app.Post("/", func(fiber.Ctx) error {
		a.handled++
		return nil
	})
	a.serve = app.Handler()
	return a
}

// https://github.com/gofiber/fiber/issues/3262
//
// Fiber's clock has whole seconds and is set once a second. Its storage sweeps once a second what has been expired for a second.
func TestFiberIdempotency(t *testing.T) {
	partstest.TestDedupeTable(t, newIdempotentApp, partstest.DedupeContract{
		Retention: 500 * time.Millisecond, ForgetsAfter: 3 * time.Second, FreesAfter: 4 * time.Second,
		Keys: partstest.UUIDs, Unscoped: true, RealTime: true,
	})
}
