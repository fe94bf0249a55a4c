-- Expires the holds that are due, and returns how many they were. ARGV has the time in milliseconds, and the number of
-- holds after which it begins no further batch, so that purchases do not wait long.
local now, most = ARGV[1], tonumber(ARGV[2])
local expired, released = {}, 0

while #expired < most do
  local batch = redis.call('ZRANGE', 'holds', '-inf', now, 'BYSCORE', 'LIMIT', '0', '1')[1]
  if not batch then break end
  redis.call('ZREM', 'holds', batch)

  for id in batch:gmatch('%S+') do
    -- An order that was paid meanwhile would keep its units.
    local buyer, units, hold_end = redis.call('GET', 'o:' .. id):match('^(%S+) (%d+) reserved (%d+)$')
    if buyer then
      redis.call('SET', 'o:' .. id, buyer .. ' ' .. units .. ' expired ' .. hold_end)
      redis.call('HINCRBY', 'shares', buyer, '-' .. units)
      released = released + tonumber(units)
      expired[#expired + 1] = id
    end
  end
end

if #expired > 0 then
  redis.call('INCRBY', 'available', string.format('%d', released))
  redis.call('XADD', 'events', '*', 'expired', table.concat(expired, ' '))
end
return #expired
