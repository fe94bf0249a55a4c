-- Prints a summary of the run as one line of JSON.
function done(summary, latency)
  local errors = summary.errors
  io.write(string.format('\n{"requests": %d, "refused": %d, "failed": %d, "seconds": %f, "p99_ms": %f}\n',
    summary.requests, errors.status, errors.connect + errors.read + errors.write + errors.timeout,
    summary.duration / 1e6, latency:percentile(99) / 1e3))
end
