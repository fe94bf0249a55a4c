-- Carries out a batch of purchases. ARGV has the limit per buyer, the end of the holds in milliseconds, and then four
-- values for each purchase: the buyer, the units, the idempotency key and the id for a new order.
-- It returns a string for each purchase: the order's id, or a refusal that begins with '!'.
local limit, hold_end = tonumber(ARGV[1]), ARGV[2]
local available = tonumber(redis.call('GET', 'available'))
local results, held, placed = {}, {}, {}

local function place(buyer, units, id)
  if available < tonumber(units) then return '!sold_out' end
  if redis.call('HINCRBY', 'shares', buyer, units) > limit then
    redis.call('HINCRBY', 'shares', buyer, '-' .. units)
    return '!limit_reached'
  end

  available = available - tonumber(units)
  local order = buyer .. ' ' .. units
  redis.call('SET', 'o:' .. id, order .. ' reserved ' .. hold_end)
  redis.call('RPUSH', 'b:' .. buyer, id)
  held[#held + 1] = id
  placed[#placed + 1] = id .. ' ' .. order
  return id
end

local function place_once(buyer, units, key, id)
  -- There is one product, so two requests can differ only in their units.
  local record, request = 'k:' .. buyer .. ':' .. key, units .. ' '
  -- Nearly all keys are new, and nearly all results are orders, so one command checks the key and stores the result.
  local earlier = redis.call('SET', record, request .. id, 'NX', 'GET', 'EX', '86400')
  if earlier then
    if earlier:sub(1, #request) ~= request then return '!key_reused' end
    return earlier:sub(#request + 1)
  end

  local result = place(buyer, units, id)
  if result ~= id then redis.call('SET', record, request .. result, 'KEEPTTL') end
  return result
end

for at = 3, #ARGV, 4 do
  results[#results + 1] = place_once(ARGV[at], ARGV[at + 1], ARGV[at + 2], ARGV[at + 3])
end

-- What the purchases of a batch have in common is stored once, as Live Drops does for a log entry.
if #held > 0 then
  redis.call('XADD', 'events', '*', 'placed', table.concat(placed, '\n'))
  redis.call('ZADD', 'holds', hold_end, table.concat(held, ' '))
end
-- It is written even if it is unchanged: WAIT covers only the writes up to this connection's last one, and another
-- connection may have stored a repeated key a moment ago.
redis.call('SET', 'available', string.format('%d', available))
return results
