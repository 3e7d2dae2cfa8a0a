// Package stores tests parts that live in Redis and PostgreSQL. TestPartsInStores in package lab starts the servers, runs these tests
// and knows which of them have to fail.
//
// This package serves Assay's own lab. Users do not need it.
package stores
