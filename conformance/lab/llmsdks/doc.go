// Package llmsdks compares the models of LLM streams with the Python and JavaScript SDKs of OpenAI and Anthropic. It has only a test,
// which make llm-sdks runs.
//
// This package serves Assay's own lab. Users do not need it.
package llmsdks
