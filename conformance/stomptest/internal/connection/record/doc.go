// Package record holds what connections have written and read as plain data. Package wire fills it in, and package judge reads it.
package record
