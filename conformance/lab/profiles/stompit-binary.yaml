# MAX_LINE_LENGTH, which is 1024 and counts the LF, and MAX_HEADERS in lib/IncomingFrameStream.js.
name: stompit-binary
limits:
  line: 1023
  headers: 64
