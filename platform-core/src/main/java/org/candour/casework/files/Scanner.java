package org.candour.casework.files;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A client for a ClamAV daemon. It streams a file with the INSTREAM command while the file is being
 * uploaded.
 */
public record Scanner(InetSocketAddress address) {
  private static final Logger LOG = Logger.getLogger(Scanner.class.getName());
  private static final int ENTRY_MILLIS = 5_000;
  private static final int ANSWER_MILLIS = 120_000;
  private static final int LONGEST = 4096;

  /**
   * The result of a scan. No response does not mean that the file is clean.
   *
   * @param answered whether the whole file was scanned
   * @param found the name of the detected malware
   */
  public record Answer(boolean answered, Optional<String> found) {
    static final Answer NONE = new Answer(false, Optional.empty());
  }

  /** Starts scanning one file. */
  Look begin() {
    return new Look(address);
  }

  /** The scan of one file. If the daemon fails, the upload continues. */
  static final class Look implements AutoCloseable {
    private @Nullable Socket socket;
    private @Nullable DataOutputStream out;

    Look(InetSocketAddress address) {
      try {
        Socket opened = new Socket();
        socket = opened;
        opened.connect(
            new InetSocketAddress(address.getHostString(), address.getPort()), ENTRY_MILLIS);
        opened.setSoTimeout(ANSWER_MILLIS);
        DataOutputStream to = new DataOutputStream(opened.getOutputStream());
        to.write("zINSTREAM\0".getBytes(StandardCharsets.US_ASCII));
        out = to;
      } catch (IOException e) {
        LOG.warning(() -> "the scanner at " + address + " cannot be reached: " + e.getMessage());
      }
    }

    /** Returns whether the daemon was reachable, regardless of the result. */
    boolean reached() {
      Socket open = socket;
      return open != null && open.isConnected();
    }

    void show(byte[] bytes, int length) {
      DataOutputStream to = out;
      if (to == null || length == 0) { // a zero-length chunk would end the stream
        return;
      }
      try {
        to.writeInt(length);
        to.write(bytes, 0, length);
      } catch (IOException hungUp) {
        out = null; // the file exceeds the daemon's limit; its error is read in end()
      }
    }

    Answer end() {
      Socket from = socket;
      if (from == null || !reached()) {
        return Answer.NONE;
      }
      try {
        DataOutputStream to = out;
        if (to != null) {
          to.writeInt(0);
          to.flush();
        }
        return read(line(from.getInputStream()));
      } catch (IOException e) {
        LOG.log(Level.WARNING, "the scanner did not answer", e);
        return Answer.NONE;
      }
    }

    /** Reads a response, which ends at a NUL byte or when the connection closes. */
    private static String line(InputStream from) throws IOException {
      ByteArrayOutputStream said = new ByteArrayOutputStream();
      for (int one = from.read(); one > 0 && said.size() < LONGEST; one = from.read()) {
        said.write(one);
      }
      return said.toString(StandardCharsets.UTF_8).strip();
    }

    private static Answer read(String line) {
      if (line.equals("stream: OK")) {
        return new Answer(true, Optional.empty());
      }
      if (line.startsWith("stream: ") && line.endsWith(" FOUND")) {
        return new Answer(
            true,
            Optional.of(line.substring("stream: ".length(), line.length() - " FOUND".length())));
      }
      LOG.warning(() -> "the scanner did not look at a file: " + line);
      return Answer.NONE;
    }

    @Override
    public void close() {
      Socket open = socket;
      if (open != null) {
        try {
          open.close();
        } catch (IOException e) {
          LOG.log(Level.FINE, "the connection to the scanner did not close", e);
        }
      }
    }
  }
}
