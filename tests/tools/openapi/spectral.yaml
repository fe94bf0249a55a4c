extends: ["spectral:oas"]
rules:
  # Every cluster serves the same document, so it cannot name the operator.
  info-contact: off
  # Each operation has a summary, and a description only where there is more to say than that.
  operation-description: off
