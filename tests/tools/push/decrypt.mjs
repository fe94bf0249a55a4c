// node decrypt.mjs FILE   opens the requests that a push service has kept, and prints their contents as JSON, one a line.
// It does so by http_ece, which shares no code with the shop.
import { createECDH } from "node:crypto";
import { createReadStream } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { createInterface } from "node:readline";

const { decrypt } = createRequire(join(process.env.PUSH_TOOLS, "tools.js"))("http_ece");

const opened = [];
for await (const line of createInterface({ input: createReadStream(process.argv[2]) })) {
  const { device, private_key, auth, body } = JSON.parse(line);
  const privateKey = createECDH("prime256v1");
  privateKey.setPrivateKey(private_key, "base64url");
  const content = decrypt(Buffer.from(body, "base64url"), { version: "aes128gcm", privateKey, authSecret: auth });
  opened.push(JSON.stringify({ device, content: JSON.parse(content) }));
}
process.stdout.write(opened.join("\n"));
