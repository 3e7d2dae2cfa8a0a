// Package parts tests other people's parts with partstest. It is a module of its own, which keeps them out of Assay's dependencies.
//
// This package serves Assay's own lab. Users do not need it.
//
// The tests of parts that have a defect fail. TestThirdParties in package partstest runs this module and knows which those are.
package parts
