### Errors about metadata and open orders.

field-metadata = must have at most { $keys } keys of 1 to { $key } characters, values of at most { $value } characters, and { $bytes } bytes together with the keys that the order keeps
detail-metadata-buyer-deleted = The buyer has closed their account, so this order has no metadata any more.
detail-no-open-order = You have no open order in this drop.
