// Creates UUIDs (RFC 9562). The browser's randomUUID() and SHA-1 would require HTTPS.

/**
 * @param {Uint8Array} bytes At least 16 bytes, which this function changes.
 * @param {number} version
 */
function toUuid(bytes, version) {
  bytes[6] = bytes[6] & 0x0f | version << 4;
  bytes[8] = bytes[8] & 0x3f | 0x80;
  const digits = Array.from(bytes.subarray(0, 16), byte => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

export const randomId = () => toUuid(crypto.getRandomValues(new Uint8Array(16)), 4);

/** @type {(word: number, bits: number) => number} */
const rotateLeft = (word, bits) => word << bits | word >>> 32 - bits;

/**
 * Returns the hash of `message` according to FIPS 180-4, section 6.1.
 * @param {number[]} message Bytes.
 */
function sha1(message) {
  const padded = new Uint8Array(Math.ceil((message.length + 9) / 64) * 64);
  padded.set([...message, 0x80]);
  const input = new DataView(padded.buffer);
  input.setUint32(padded.length - 4, message.length * 8);

  let hash = [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476, 0xc3d2e1f0];
  for (let offset = 0; offset < padded.length; offset += 64) {
    const words = Array.from({length: 16}, (_, index) => input.getInt32(offset + 4 * index));
    for (let step = 16; step < 80; ++step)
      words.push(rotateLeft(words[step - 3] ^ words[step - 8] ^ words[step - 14] ^ words[step - 16], 1));
    let [a, b, c, d, e] = hash;
    for (const [step, word] of words.entries()) {
      const round = Math.floor(step / 20);
      const mixed = [b & c | ~b & d, b ^ c ^ d, b & c | b & d | c & d, b ^ c ^ d][round];
      const constant = [0x5a827999, 0x6ed9eba1, 0x8f1bbcdc, 0xca62c1d6][round];
      [a, b, c, d, e] = [rotateLeft(a, 5) + mixed + e + constant + word | 0, a, rotateLeft(b, 30), c, d];
    }
    hash = [a, b, c, d, e].map((word, index) => word + hash[index] | 0);
  }
  return Uint8Array.from(hash.flatMap(word => [word >>> 24, word >>> 16, word >>> 8, word]));
}

/**
 * Returns the UUID of version 5 for `name` in the namespace `id`.
 * @param {string} id
 * @param {string} name
 */
export function derivedId(id, name) {
  const namespace = (id.match(/[0-9a-f]{2}/gi) ?? []).map(digits => parseInt(digits, 16));
  return toUuid(sha1([...namespace, ...new TextEncoder().encode(name)]), 5);
}

/**
 * Returns the id under which the server stores the phone's entry `id`. The page needs it before the first response,
 * which can be lost.
 * @param {string} accountId
 * @param {string} id
 */
export const recordIdFor = (accountId, id) => derivedId(accountId, `phone#${id}`);
