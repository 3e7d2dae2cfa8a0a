// Package stores tests parts that live in Redis and PostgreSQL. TestPartsInStores in package lab starts the servers, runs these tests
// and knows which of them have to fail.
package stores
