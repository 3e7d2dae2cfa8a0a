// Package validity follows the frames of one client, and says whether all of them are valid and which the target may still refuse.
// Waits go by it to know whether a connection can take one more frame, and judges to know whom a refusal is to be blamed on.
package validity
