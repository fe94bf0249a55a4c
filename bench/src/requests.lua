-- Sends prepared requests in turn. REQUESTS is a file of them, each ended by a form feed. KEY in a request is replaced by
-- an idempotency key of the same length, which begins with RUN.
local heads, tails, sent = {}, {}, 0
local key, run = os.getenv("KEY"), os.getenv("RUN")
local number = "%0" .. (#key - #run) .. "d"

for text in io.open(os.getenv("REQUESTS"), "rb"):read("*a"):gmatch("([^\f]+)\f") do
  local first, last = text:find(key, 1, true)
  heads[#heads + 1] = first and text:sub(1, first - 1) .. run or text
  tails[#heads] = first and text:sub(last + 1) or false
end

function request()
  sent = sent + 1
  local index = sent % #heads + 1
  if not tails[index] then return heads[index] end
  return heads[index] .. number:format(sent) .. tails[index]
end
