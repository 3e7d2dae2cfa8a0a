// Package reproduce turns what a case did into a short program that shows one of its findings.
//
// A program is a part of the case's exchange with one expectation. The reference broker says what is to be expected, and the finding's
// symptom says which of the differences from it is the fault. A program counts only if the reference meets its expectation, the case has
// seen the target break it, and the target breaks it again. It has all that the headline names, and the target refuses nothing
// in it that the case has not seen refused.
package reproduce
