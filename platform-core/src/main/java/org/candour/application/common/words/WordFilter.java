package org.candour.application.common.words;

import java.util.Arrays;
import java.util.List;
import org.candour.application.common.journal.JournalFormat;
import org.candour.application.common.store.StoredValue;
import org.candour.domain.criteria.Value;
import org.candour.engine.matching.PlacePhrases;
import org.candour.proof.ByteString;

/**
 * A Bloom filter of the {@link WordKeys} in some personal values. It has every key that they have,
 * and seems to have fewer than 1 in 100 of the others, unless they have over 700,000.
 */
public final class WordFilter {
  private static final int FEWEST_BYTES = 64;
  private static final int MOST_BYTES = 1 << 20;

  /** Enough for a text in which no word is repeated. */
  private static final int BYTES_PER_STORED_BYTE = 8;

  private static final int BITS_PER_KEY = 6;

  /** The greatest share of its bits that a filter may have set after it is halved. */
  private static final double FULLEST = 0.4;

  /** Its length is a power of two, so that it can be halved without its keys. */
  private final byte[] bits;

  private WordFilter(byte[] bits) {
    this.bits = bits;
  }

  public static WordFilter of(List<StoredValue> values) {
    long wanted = StoredValue.bytesIn(values) * BYTES_PER_STORED_BYTE;
    int bytes = FEWEST_BYTES;
    while (bytes < Math.min(wanted, MOST_BYTES)) {
      bytes *= 2;
    }
    WordFilter filter = new WordFilter(new byte[bytes]);
    for (StoredValue value : values) {
      value.content().ifPresent(content -> filter.add(JournalFormat.readValue(content.array())));
    }
    return filter.shrunk();
  }

  public static WordFilter parse(ByteString stored) {
    return new WordFilter(stored.array());
  }

  public ByteString stored() {
    return ByteString.of(bits);
  }

  private void add(Value value) {
    if (value.open() instanceof Value.Rows) {
      AnswerTexts.of(value).forEach(row -> WordKeys.ofRow(row, this::add));
      return;
    }
    AnswerTexts.of(value)
        .forEach(
            text -> {
              WordKeys.ofDetail(text, this::add);
              // Two addresses are compared without their postcodes, wherever those were typed.
              String rest = PlacePhrases.withoutPostcodes(text);
              if (!text.startsWith(rest)) {
                WordKeys.ofDetail(rest, this::add);
              }
            });
    value.moment().ifPresent(when -> WordKeys.ofDetail(when.day().toString(), this::add));
  }

  private void add(long key) {
    long mixed = mix(key);
    for (int probe = 0; probe < BITS_PER_KEY; probe++) {
      int bit = bit(mixed, probe);
      bits[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
    }
  }

  boolean mayHave(long key) {
    long mixed = mix(key);
    for (int probe = 0; probe < BITS_PER_KEY; probe++) {
      int bit = bit(mixed, probe);
      if ((bits[bit / Byte.SIZE] & (1 << (bit % Byte.SIZE))) == 0) {
        return false;
      }
    }
    return true;
  }

  private int bit(long mixed, int probe) {
    return ((int) mixed + probe * ((int) (mixed >>> Integer.SIZE) | 1))
        & (bits.length * Byte.SIZE - 1);
  }

  /** The finaliser of SplitMix64, which makes each bit depend on the whole key. */
  private static long mix(long key) {
    long mixed = (key ^ (key >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }

  private WordFilter shrunk() {
    if (bits.length == FEWEST_BYTES) {
      return this;
    }
    byte[] half = Arrays.copyOf(bits, bits.length / 2);
    long set = 0;
    for (int at = 0; at < half.length; at++) {
      half[at] |= bits[half.length + at];
      set += Integer.bitCount(Byte.toUnsignedInt(half[at]));
    }
    return set > FULLEST * half.length * Byte.SIZE ? this : new WordFilter(half).shrunk();
  }

  public int bytes() {
    return bits.length;
  }
}
