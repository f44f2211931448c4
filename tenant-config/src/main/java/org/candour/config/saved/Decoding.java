package org.candour.config.saved;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.defect.Defects;
import org.candour.config.defect.OtherFile;
import org.candour.config.defect.Place;

/** Decodes a file as UTF-8, UTF-16 or Windows-1252, detecting which one applies. */
final class Decoding {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private final byte[] saved;

  Decoding(byte[] saved) {
    this.saved = saved;
  }

  Optional<String> text(Defects defects) {
    Optional<OtherFile> other = FileSigns.other(saved);
    if (other.isPresent()) {
      defects.add(new Place("", 1, 1), Kind.OTHER_FILE, other.get().name());
      return Optional.empty();
    }
    Charset wide = wide();
    if (wide != null) {
      return Optional.of(new String(saved, wide).replaceFirst("^\uFEFF", ""));
    }
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    ByteBuffer in = ByteBuffer.wrap(saved);
    CharBuffer out = CharBuffer.allocate(saved.length);
    boolean sound = !decoder.decode(in, out, true).isError();
    if (sound) {
      return Optional.of(out.flip().toString().replaceFirst("^\uFEFF", ""));
    }
    Place bad = place(in.position());
    if (windows()) {
      defects.add(bad, Kind.OLD_WINDOWS);
      return Optional.of(new String(saved, WINDOWS));
    }
    if (hasControls()) {
      defects.add(new Place("", 1, 1), Kind.OTHER_FILE, OtherFile.OTHER.name());
    } else {
      defects.add(bad, Kind.NOT_TEXT);
    }
    return Optional.empty();
  }

  /** Detects UTF-16 ("Unicode" in Notepad and Word), with or without a byte order mark. */
  private @org.jspecify.annotations.Nullable Charset wide() {
    if (saved.length < 4) {
      return null;
    }
    boolean low = saved[0] == (byte) 0xFF && saved[1] == (byte) 0xFE;
    boolean high = saved[0] == (byte) 0xFE && saved[1] == (byte) 0xFF;
    if (low || (saved[0] != 0 && saved[1] == 0 && saved[2] != 0 && saved[3] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return high || (saved[0] == 0 && saved[1] != 0 && saved[2] == 0 && saved[3] != 0)
        ? StandardCharsets.UTF_16BE
        : null;
  }

  /**
   * Returns whether there are control characters, which together with invalid UTF-8 indicate a
   * binary file.
   */
  private boolean hasControls() {
    for (byte sign : saved) {
      if (sign >= 0 && sign < ' ' && "\t\n\u000B\f\r".indexOf(sign) < 0) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the bytes are all Windows-1252 text rather than damaged UTF-8. */
  private boolean windows() {
    for (int i = 0; i < saved.length; i++) {
      int sign = saved[i] & 0xFF;
      boolean control = sign < ' ' && sign != '\t' && sign != '\n' && sign != '\r' && sign != '\f';
      boolean none = sign == 0x81 || sign == 0x8D || sign == 0x8F || sign == 0x90 || sign == 0x9D;
      if (control || none || sign > 0xFD || utf8(i)) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a multi-byte UTF-8 sequence starts here. */
  private boolean utf8(int at) {
    int first = saved[at] & 0xFF;
    int more = first >= 0xF0 ? 3 : first >= 0xE0 ? 2 : first >= 0xC2 ? 1 : 0;
    for (int i = at + 1; i <= at + more; i++) {
      if (i >= saved.length || (saved[i] & 0xC0) != 0x80) {
        return false;
      }
    }
    return more > 0;
  }

  private Place place(int at) {
    int line = 1;
    int column = 1;
    for (int i = 0; i < at; i++) {
      line += saved[i] == '\n' ? 1 : 0;
      column = saved[i] == '\n' ? 1 : column + 1;
    }
    return new Place("", line, column);
  }
}
