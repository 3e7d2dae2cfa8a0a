// Package llmsdks compares the models of LLM streams with the Python and JavaScript SDKs of OpenAI and Anthropic. It has only a test,
// which make llm-sdks runs.
package llmsdks
