// Reads a stream on each line of the input with an SDK's stream helper, and prints what comes of it. Nothing goes over a network.
import console from "node:console";
import process from "node:process";
import { createInterface } from "node:readline";
import Anthropic from "@anthropic-ai/sdk";
import OpenAI from "openai";

let body = "";
const options = {
  apiKey: "none",
  baseURL: "http://127.0.0.1",
  maxRetries: 0,
  logLevel: /** @type {const} */ ("off"),
  fetch: async () => new globalThis.Response(body, { headers: { "Content-Type": "text/event-stream" } }),
};
const openai = new OpenAI(options);
const anthropic = new Anthropic(options);

/** @param {unknown[]} texts */
const joined = (texts) => texts.map((text) => (typeof text === "string" ? text : `<${JSON.stringify(text)}>`)).join("");

/**
 * @param {any[]} all
 * @param {string} kind
 */
const ofType = (all, kind) => all.filter((one) => one.type === kind);

async function chat() {
  const stream = openai.chat.completions.stream({ model: "assay", messages: [{ role: "user", content: "?" }] });
  // The helper keeps only the latest value of a field that it does not know, so an application collects this one itself.
  /** @type {unknown[]} */
  const reasoning = [];
  stream.on("chunk", (/** @type {any} */ chunk) => reasoning.push(chunk.choices[0]?.delta?.reasoning_content ?? ""));
  const { choices, usage } = await stream.finalChatCompletion();
  const { message, finish_reason } = choices[0];
  return {
    role: message.role,
    choices: choices.length,
    text: message.content ?? "",
    refusal: message.refusal ?? "",
    reasoning: joined(reasoning),
    ending: finish_reason,
    calls: ofType(message.tool_calls ?? [], "function").map((c) => ({ id: c.id, name: c.function.name, arguments: c.function.arguments })),
    usage: usage && {
      input: usage.prompt_tokens,
      output: usage.completion_tokens,
      total: usage.total_tokens,
      cached: usage.prompt_tokens_details?.cached_tokens ?? 0,
      written: usage.prompt_tokens_details?.cache_write_tokens ?? 0,
      reasoning: usage.completion_tokens_details?.reasoning_tokens ?? 0,
    },
  };
}

async function messages() {
  const stream = anthropic.messages.stream({ model: "assay", max_tokens: 9, messages: [{ role: "user", content: "?" }] });
  const { role, content, stop_reason, usage } = await stream.finalMessage();
  const cached = usage.cache_read_input_tokens ?? 0;
  const written = usage.cache_creation_input_tokens ?? 0;
  const reasoning = usage.output_tokens_details?.thinking_tokens ?? 0;
  return {
    role,
    text: joined(ofType(content, "text").map((b) => b.text)),
    ending: stop_reason,
    reasoning: joined(ofType(content, "thinking").map((b) => b.thinking)),
    signature: joined(ofType(content, "thinking").map((b) => b.signature)),
    redacted: joined(ofType(content, "redacted_thinking").map((b) => b.data)),
    calls: ofType(content, "tool_use").map((b) => ({ id: b.id, name: b.name, arguments: JSON.stringify(b.input) })),
    usage: { input: usage.input_tokens + cached + written, cached, written, output: usage.output_tokens, reasoning },
  };
}

async function responses() {
  const stream = openai.responses.stream({ model: "assay", input: "?" });
  /** @type {any[]} */
  const deltas = [];
  stream.on("event", (/** @type {any} */ event) => event.type.endsWith(".delta") && deltas.push(event));
  const { output, output_text, status, incomplete_details, usage } = await stream.finalResponse();
  const thoughts = ofType(output, "reasoning");
  const said = ofType(output, "message");
  return {
    role: joined(said.map((item) => item.role)),
    text: output_text,
    streamed: joined(deltas.sort((a, b) => a.output_index - b.output_index).map((event) => event.delta)),
    refusal: joined(ofType(said.flatMap((item) => item.content), "refusal").map((part) => part.refusal)),
    reasoning: joined(ofType(thoughts.flatMap((item) => item.summary), "summary_text").map((part) => part.text)),
    signature: joined(thoughts.map((item) => item.encrypted_content ?? "")),
    calls: ofType(output, "function_call").map((c) => ({ id: c.call_id, name: c.name, arguments: c.arguments })),
    ending: status === "incomplete" ? incomplete_details?.reason : status,
    usage: usage && {
      input: usage.input_tokens,
      output: usage.output_tokens,
      total: usage.total_tokens,
      cached: usage.input_tokens_details?.cached_tokens ?? 0,
      written: usage.input_tokens_details?.cache_write_tokens ?? 0,
      reasoning: usage.output_tokens_details?.reasoning_tokens ?? 0,
    },
  };
}

for await (const line of createInterface({ input: process.stdin })) {
  const order = JSON.parse(line);
  body = order.body;
  try {
    console.log(JSON.stringify({ answer: await [chat, messages, responses][order.format]() }));
  } catch (error) {
    console.log(JSON.stringify({ error: String(error).slice(0, 200) }));
  }
}
