package org.candour.web.sheet;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.candour.proof.ByteString;

/**
 * Reads the parts of a workbook through the ZIP central directory, because the JDK's {@code
 * ZipInputStream} rejects some streamed archives, including those this service writes.
 *
 * <p>To guard against zip bombs and false declared sizes, a part is inflated only as it is read,
 * and only up to a limit.
 */
record ZipPartReader(ByteString zip) {
  /** Maximum uncompressed bytes per part. */
  private static final long MAX_PART_BYTES = 100L << 20;

  private static final int END = 0x06054b50;
  private static final int END_LENGTH = 22;
  private static final int CENTRAL_HEADER = 0x02014b50;
  private static final int CENTRAL_HEADER_LENGTH = 46;
  private static final int LOCAL_HEADER_LENGTH = 30;

  interface PartParser<T> {
    T read(InputStream part) throws IOException, UnreadableSpreadsheetException;
  }

  /** Reads the named part, or returns empty if there is none. */
  <T> Optional<T> part(String name, PartParser<T> reading) throws UnreadableSpreadsheetException {
    Inflater inflater = new Inflater(true);
    try {
      Optional<InputStream> part = find(name, inflater);
      return part.isPresent()
          ? Optional.of(reading.read(new SizeLimitedStream(part.get())))
          : Optional.empty();
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException broken) {
      throw new UnreadableSpreadsheetException(
          "This workbook is damaged or too large. Copy your"
              + " entries into the template, save it and upload that instead");
    } finally {
      inflater.end();
    }
  }

  private Optional<InputStream> find(String name, Inflater inflater) throws IOException {
    ByteBuffer all = ByteBuffer.wrap(zip.array()).order(ByteOrder.LITTLE_ENDIAN);
    int end = all.capacity() - END_LENGTH;
    while (end >= 0 && all.getInt(end) != END) {
      end--; // an archive comment may follow the end record
    }
    if (end < 0) {
      throw new IOException("it has no list of its parts");
    }
    int at = all.getInt(end + 16);
    while (all.getInt(at) == CENTRAL_HEADER) {
      int named = length(all, at + 28);
      String entryName =
          new String(all.array(), at + CENTRAL_HEADER_LENGTH, named, StandardCharsets.UTF_8);
      if (entryName.equalsIgnoreCase(name)) {
        return Optional.of(openEntry(all, at, inflater));
      }
      at += CENTRAL_HEADER_LENGTH + named + length(all, at + 30) + length(all, at + 32);
    }
    return Optional.empty();
  }

  private static InputStream openEntry(ByteBuffer all, int at, Inflater inflater) {
    int head = all.getInt(at + 42);
    int from = head + LOCAL_HEADER_LENGTH + length(all, head + 26) + length(all, head + 28);
    int size = all.getInt(at + 20);
    boolean uncompressed = all.getShort(at + 10) == 0;
    // the inflater reads one byte beyond the compressed data
    InputStream raw =
        new ByteArrayInputStream(
            all.array(), all.arrayOffset() + from, uncompressed ? size : size + 1);
    return uncompressed ? raw : new InflaterInputStream(raw, inflater);
  }

  private static int length(ByteBuffer all, int at) {
    return Short.toUnsignedInt(all.getShort(at));
  }

  /** Fails once the uncompressed size limit is exceeded. */
  private static final class SizeLimitedStream extends FilterInputStream {
    private long left = MAX_PART_BYTES;

    SizeLimitedStream(InputStream part) {
      super(part);
    }

    @Override
    public int read() throws IOException {
      byte[] buffer = new byte[1];
      return read(buffer, 0, 1) < 0 ? -1 : buffer[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      int read = in.read(into, from, most);
      left -= Math.max(0, read);
      if (left < 0) {
        throw new IOException("too large when unpacked");
      }
      return read;
    }
  }
}
