package org.candour.config.cleanup;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.candour.config.error.ErrorCollector;
import org.candour.config.error.FrameworkError.Kind;
import org.candour.config.error.NonTextFormat;
import org.candour.config.error.SourceLocation;

/** Decodes a file as UTF-8, UTF-16 or Windows-1252, detecting which one applies. */
final class CharsetDetectingDecoder {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private final byte[] bytes;

  CharsetDetectingDecoder(byte[] saved) {
    this.bytes = saved;
  }

  Optional<String> decode(ErrorCollector errors) {
    Optional<NonTextFormat> other = NonTextFormatDetector.detect(bytes);
    if (other.isPresent()) {
      errors.add(new SourceLocation("", 1, 1), Kind.OTHER_FILE, other.get().name());
      return Optional.empty();
    }
    Charset wide = detectUtf16();
    if (wide != null) {
      return Optional.of(new String(bytes, wide).replaceFirst("^\uFEFF", ""));
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(bytes);
    CharBuffer out = CharBuffer.allocate(bytes.length);
    boolean validUtf8 = !decoder.decode(in, out, true).isError();
    if (validUtf8) {
      return Optional.of(out.flip().toString().replaceFirst("^\uFEFF", ""));
    }
    SourceLocation bad = location(in.position());
    if (isWindows1252()) {
      errors.add(bad, Kind.OLD_WINDOWS);
      return Optional.of(new String(bytes, WINDOWS));
    }
    if (hasControls()) {
      errors.add(new SourceLocation("", 1, 1), Kind.OTHER_FILE, NonTextFormat.OTHER.name());
    } else {
      errors.add(bad, Kind.NOT_TEXT);
    }
    return Optional.empty();
  }

  /** Detects UTF-16 ("Unicode" in Notepad and Word), with or without a byte order mark. */
  private @org.jspecify.annotations.Nullable Charset detectUtf16() {
    if (bytes.length < 4) {
      return null;
    }
    boolean low = bytes[0] == (byte) 0xFF && bytes[1] == (byte) 0xFE;
    boolean high = bytes[0] == (byte) 0xFE && bytes[1] == (byte) 0xFF;
    if (low || (bytes[0] != 0 && bytes[1] == 0 && bytes[2] != 0 && bytes[3] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return high || (bytes[0] == 0 && bytes[1] != 0 && bytes[2] == 0 && bytes[3] != 0)
        ? StandardCharsets.UTF_16BE
        : null;
  }

  /**
   * Returns whether there are control characters, which together with invalid UTF-8 indicate a
   * binary file.
   */
  private boolean hasControls() {
    for (byte code : bytes) {
      if (code >= 0 && code < ' ' && "\t\n\u000B\f\r".indexOf(code) < 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the bytes are all Windows-1252 text rather than damaged UTF-8. */
  private boolean isWindows1252() {
    for (int i = 0; i < bytes.length; i++) {
      int code = bytes[i] & 0xFF;
      boolean control = code < ' ' && code != '\t' && code != '\n' && code != '\r' && code != '\f';
      boolean none = code == 0x81 || code == 0x8D || code == 0x8F || code == 0x90 || code == 0x9D;
      if (control || none || code > 0xFD || startsUtf8Sequence(i)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a multi-byte UTF-8 sequence starts here. */
  private boolean startsUtf8Sequence(int at) {
    int first = bytes[at] & 0xFF;
    int more = continuationBytes(first);
    for (int i = at + 1; i <= at + more; i++) {
      if (i >= bytes.length || (bytes[i] & 0xC0) != 0x80) {
        return false;
      }
    }
    return more > 0;
  }

  private SourceLocation location(int at) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < at; i++) {
      line += bytes[i] == '\n' ? 1 : 0;
      column = bytes[i] == '\n' ? 1 : column + 1;
    }
    return new SourceLocation("", line, column);
  }

  private static int continuationBytes(int first) {
    if (first >= 0xF0) {
      return 3;
    }
    if (first >= 0xE0) {
      return 2;
    }
    return first >= 0xC2 ? 1 : 0;
  }
}
