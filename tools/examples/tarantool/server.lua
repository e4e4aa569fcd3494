-- Keeps a set of numbers. A request is a line with a number to add, or with "read".
-- Usage: tarantool server.lua WAL_DIR
local wal_dir = arg[1]
require('fio').mkdir(wal_dir)
box.cfg{wal_mode = 'fsync', wal_dir = wal_dir, checkpoint_interval = 2}

local numbers = box.schema.space.create('numbers', {if_not_exists = true})
numbers:create_index('primary', {if_not_exists = true})

local function execute(request)
  local response = {'ok'}
  if request == 'read\n' then
    for _, row in numbers:pairs() do table.insert(response, row[1]) end
  else
    numbers:insert{tonumber(request)}
  end
  return table.concat(response, ' ')
end

require('socket').tcp_server('0.0.0.0', 7000, function(client)
  while true do
    local request = client:read('\n')
    if not request or not request:endswith('\n') then return end
    local _, response_or_error = pcall(execute, request)
    client:write(tostring(response_or_error) .. '\n')
  end
end)
