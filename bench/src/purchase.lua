-- Purchases for wrk: each request is by the next buyer and has its own idempotency key.
-- TOKENS is a file of bearer tokens, BODY the JSON, RUN begins every key, and NODES are ports, one for each thread in turn.
local threads, nodes = 0, {}
for port in os.getenv("NODES"):gmatch("%d+") do nodes[#nodes + 1] = port end

function setup(thread)
  thread.addr = wrk.lookup("127.0.0.1", nodes[threads % #nodes + 1])[1]
  thread:set("number", threads)
  threads = threads + 1
end

-- Requests are concatenated from prepared parts, because wrk.format is slow.
local head, tail, tokens, sent = nil, nil, {}, 0

function init()
  local body = os.getenv("BODY")
  for line in io.lines(os.getenv("TOKENS")) do tokens[#tokens + 1] = line end
  head = "POST /v1/orders HTTP/1.1\r\nHost: " .. wrk.headers["Host"] .. "\r\nContent-Type: application/json\r\n"
    .. "Content-Length: " .. #body .. "\r\nIdempotency-Key: " .. os.getenv("RUN") .. "-" .. number .. "-"
  tail = "\r\n\r\n" .. body
end

function request()
  sent = sent + 1
  return head .. sent .. "\r\nAuthorization: Bearer " .. tokens[(sent + number) % #tokens + 1] .. tail
end
