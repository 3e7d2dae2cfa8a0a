- id: RESP-PING-001
  level: MUST
  title: PING is answered with PONG
  statement: PING without an argument gets the simple string PONG.
  source: the PING command of Redis

- id: RESP-BULK-001
  level: MUST
  title: Bulk strings hold any bytes
  statement: A bulk string ends where its length says, so ECHO returns any argument unchanged.
  source: RESP specification, Bulk strings

- id: RESP-STREAM-001
  level: MUST
  title: Pipelined commands are answered in order
  statement: A client may write several commands at once, and gets their replies in that order.
  source: RESP specification, on pipelining

- id: RESP-STREAM-002
  level: MUST
  title: A command may arrive in pieces
  statement: How the bytes of a command fall into packets does not change its reply.
  source: RESP specification, on the stream-oriented connection

- id: RESP-ERROR-001
  level: SHOULD
  title: An unknown command gets an error
  statement: The reply to a command that does not exist is a simple error.
  source: RESP specification, Simple errors
