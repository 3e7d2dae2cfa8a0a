// Package llmsdks compares the models of LLM streams with the Python and JavaScript SDKs of OpenAI and Anthropic. It has only a test,
// which make llm-sdks runs.
//
// The test deletes and alters each event and each field of valid streams in turn. It compares the verdict of llmmodel on each changed stream
// with what the stream helpers of four SDKs make of it: openai 3.76.1 and anthropic 2.25.0 for Python, openai 7.79.0 and @anthropic-ai/sdk
// 1.25.0 for JavaScript. In a few kinds of stream the verdict differs on purpose. The test states the reason for each kind, and any other
// disagreement fails it. It also compares the reasons for ending an answer with those that the SDKs declare, and lists the fields that the
// Python SDKs declare and the models never write.
//
// This package serves Assay's own lab. Users do not need it.
package llmsdks
