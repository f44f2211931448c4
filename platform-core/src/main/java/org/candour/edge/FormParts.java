package org.candour.edge;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A streaming parser for {@code multipart/form-data}. It uses a single buffer and never writes to
 * disk.
 *
 * <p>A truncated body throws {@link EOFException} rather than yielding a part that looks complete.
 * An oversized body throws {@link TooLong}.
 */
public final class FormParts {
  /** The maximum size of a form including its files, in bytes. */
  public static final long MOST = 4L * 1024 * 1024 * 1024;

  private static final int MOST_OF_A_HEAD = 8192;
  private static final int LONGEST_BOUNDARY = 70;
  private static final Pattern SAID =
      Pattern.compile(";\\s*(name|filename)=\"([^\"]*)\"", Pattern.CASE_INSENSITIVE);
  private static final Pattern DISPOSITION =
      Pattern.compile("(?im)^content-disposition:([^\\r\\n]+)");

  private final InputStream in;
  private final byte[] mark;
  private final byte[] buffer = new byte[1 << 16];
  private long left;
  private int from;
  private int to;
  private boolean inPart = true; // the preamble before the first boundary is skipped like a part

  /** Thrown when the form exceeds the maximum size. */
  public static final class TooLong extends IOException {
    private static final long serialVersionUID = 1L;

    TooLong() {
      super("the form is too long");
    }
  }

  /** Creates a reader for a body with this boundary. */
  public FormParts(InputStream in, String boundary) throws IOException {
    this(in, boundary, MOST);
  }

  FormParts(InputStream in, String boundary, long most) throws IOException {
    if (boundary.isEmpty() || boundary.length() > LONGEST_BOUNDARY) {
      throw new IOException("a form with files needs a boundary");
    }
    this.in = in;
    this.left = most;
    this.mark = ("\r\n--" + boundary).getBytes(StandardCharsets.ISO_8859_1);
    buffer[to++] = '\r';
    buffer[to++] = '\n';
  }

  /**
   * A form field or file.
   *
   * @param fileName empty for a non-file field; the empty string for a file field with no file
   *     chosen
   * @param content must be read before the next part is requested
   */
  public record Part(String name, Optional<String> fileName, InputStream content) {
    /** Reads a non-file field as text, up to {@code longest} bytes. */
    public String text(int longest) throws IOException {
      return new String(content.readNBytes(longest), StandardCharsets.UTF_8);
    }
  }

  /** Returns the next part, or empty after the last. */
  public Optional<Part> next() throws IOException {
    byte[] over = new byte[MOST_OF_A_HEAD];
    while (inPart) {
      read(over, 0, over.length);
    }
    from += mark.length;
    need(2);
    if (buffer[from] == '-' && buffer[from + 1] == '-') {
      return Optional.empty();
    }
    int end = endOfHead();
    while (end < 0) {
      if (to - from > MOST_OF_A_HEAD) {
        throw new IOException("the head of a part is too long");
      }
      more();
      end = endOfHead();
    }
    String head = new String(buffer, from, end - from, StandardCharsets.UTF_8);
    from = end + 4;
    inPart = true;
    return Optional.of(part(head));
  }

  private Part part(String head) {
    Matcher line = DISPOSITION.matcher(head);
    Matcher said = SAID.matcher(line.find() ? line.group(1) : "");
    String name = "";
    Optional<String> file = Optional.empty();
    while (said.find()) {
      String value = said.group(2).replace("%22", "\"").replace("%0D", "").replace("%0A", "");
      if (said.group(1).equalsIgnoreCase("name")) {
        name = value;
      } else {
        file = Optional.of(value);
      }
    }
    return new Part(name, file, new Content());
  }

  private int endOfHead() {
    for (int i = from; i + 3 < to; i++) {
      if (buffer[i] == '\r'
          && buffer[i + 1] == '\n'
          && buffer[i + 2] == '\r'
          && buffer[i + 3] == '\n') {
        return i;
      }
    }
    return -1;
  }

  private void need(int bytes) throws IOException {
    while (to - from < bytes) {
      more();
    }
  }

  private void more() throws IOException {
    if (from > 0) {
      System.arraycopy(buffer, from, buffer, 0, to - from);
      to -= from;
      from = 0;
    }
    int read = in.read(buffer, to, buffer.length - to);
    if (read < 0) {
      throw new EOFException("the form broke off");
    }
    to += read;
    left -= read;
    if (left < 0) {
      throw new TooLong();
    }
  }

  private int read(byte[] into, int at, int most) throws IOException {
    if (!inPart) {
      return -1;
    }
    int sure = sure();
    while (sure == 0) {
      if (to - from >= mark.length) {
        inPart = false;
        return -1;
      }
      more();
      sure = sure();
    }
    int read = Math.min(most, sure);
    System.arraycopy(buffer, from, into, at, read);
    from += read;
    return read;
  }

  /**
   * Returns the number of buffered bytes that are certainly content, not the start of a boundary.
   */
  private int sure() {
    for (int i = from; i < to; i++) {
      if (buffer[i] == '\r' && begins(i)) {
        return i - from;
      }
    }
    return to - from;
  }

  private boolean begins(int at) {
    for (int j = 0; j < mark.length && at + j < to; j++) {
      if (buffer[at + j] != mark[j]) {
        return false;
      }
    }
    return true;
  }

  private final class Content extends InputStream {
    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int at, int most) throws IOException {
      return most == 0 ? 0 : FormParts.this.read(into, at, most);
    }
  }
}
