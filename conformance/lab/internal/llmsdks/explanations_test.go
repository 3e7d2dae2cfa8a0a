package llmsdks

import "github.com/assay/assay/model/llmmodel"

// An explanation says why the model's verdict on some mutants is not what the SDKs alone would suggest.
type explanation struct {
	format  llmmodel.Format
	verdict verdict
	changes string // a regular expression
	reason  string
}

var explanations = []explanation{
	{
		llmmodel.Chat, breaks, `capitalise chunk choices\[\]\.delta\.(Content|tool_calls\[\]\.function\.Arguments)`,
		"the value was empty; the same change to any other chunk loses text",
	},
	{
		llmmodel.Chat, deviates, `carry chunk choices\[\]\.delta\.role|repeat chunk`,
		`Python joins a repeated role to "assistantassistant", but the format allows it and the rest of the answer is right`,
	},
	{llmmodel.Chat, deviates, `swap chunk`, "Python forgets usage that is not in the last chunk, but the rest of the answer is right"},
	{
		llmmodel.Messages, breaks, `\w+ content_block_delta( (delta\.)?[tT]ype)?`,
		"the SDKs pass over a delta that was empty; the same change to any other loses text",
	},
	{llmmodel.Messages, breaks, `repeat content_block_start`, "the SDKs' message has an empty block more, which takes the deltas of any block behind it"},
	{
		llmmodel.Responses, breaks, `alter (everywhere|response\.output_item\.added) item\.(arguments|call_id)`,
		"the last event is right, but an application that runs a call when it is done uses the altered one",
	},
	{
		llmmodel.Responses, breaks, `\w+ (everywhere|response\.(created|completed|incomplete)) response\.[oO]utput`,
		"these releases do without the list, but openai 6.49 for JavaScript, which Node 20 gets, throws a TypeError",
	},
	{
		llmmodel.Responses, deviates, `(drop|empty) (response\.output_text\.delta|everywhere)( delta)?`,
		"without any delta the text is right, but arrives only at the end",
	},
	{
		llmmodel.Responses, quiet, `(drop|empty) (response\.(function_call_arguments|refusal)\.delta|everywhere)( delta)?`,
		"arguments and refusals need no deltas: the event that closes them has all",
	},
}
