package org.candour.application.cases.files;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A client for a ClamAV daemon. It streams a file with the INSTREAM command while the file is being
 * uploaded.
 *
 * @param timeout how long the verdict may take. Each write may take a quarter of it
 */
public record ClamAvClient(InetSocketAddress address, Duration timeout) {
  private static final Logger LOG = Logger.getLogger(ClamAvClient.class.getName());
  private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int MAX_RESPONSE_LENGTH = 4096;

  /** Creates a client with the usual timeout. */
  public ClamAvClient(InetSocketAddress address) {
    this(address, TIMEOUT);
  }

  /**
   * The result of a scan. No response does not mean that the file is clean.
   *
   * @param answered whether the whole file was scanned
   * @param found the name of the detected malware
   * @param tooLarge whether the file exceeds one of the daemon's limits
   */
  public record ScanResult(boolean answered, Optional<String> found, boolean tooLarge) {
    static final ScanResult NONE = new ScanResult(false, Optional.empty(), false);
    static final ScanResult TOO_LARGE = new ScanResult(false, Optional.empty(), true);
  }

  /** Starts scanning one file. */
  Session begin() {
    return new Session(address, timeout);
  }

  /** Scans a harmless file of this size, to learn whether the daemon's limits allow it. */
  public ScanResult probe(long size) {
    byte[] chunk = new byte[UploadReceiver.CHUNK_SIZE];
    try (Session session = begin()) {
      for (long left = size; left > 0; left -= chunk.length) {
        session.send(chunk, (int) Math.min(left, chunk.length));
      }
      return session.end();
    }
  }

  /** The scan of one file. If the daemon fails, the upload continues. */
  static final class Session implements AutoCloseable {
    private final Duration timeout;
    private volatile @Nullable Socket socket;
    private @Nullable DataOutputStream out;

    Session(InetSocketAddress address, Duration timeout) {
      this.timeout = timeout;
      try {
        Socket opened = new Socket();
        socket = opened;
        opened.connect(
            new InetSocketAddress(address.getHostString(), address.getPort()),
            CONNECT_TIMEOUT_MILLIS);
        DataOutputStream to = new DataOutputStream(opened.getOutputStream());
        to.write("zINSTREAM\0".getBytes(StandardCharsets.US_ASCII));
        out = to;
      } catch (IOException e) {
        LOG.warning(
            () -> "The virus scanner at " + address + " cannot be reached: " + e.getMessage());
      }
    }

    /** Returns whether the daemon was reachable, regardless of the result. */
    boolean isConnected() {
      Socket open = socket;
      return open != null && open.isConnected();
    }

    void send(byte[] bytes, int length) {
      DataOutputStream to = out;
      if (to == null || length == 0) { // a zero-length chunk would end the stream
        return;
      }
      CompletableFuture<Void> timer = closeAfter(timeout.dividedBy(4));
      try {
        to.writeInt(length);
        to.write(bytes, 0, length);
      } catch (IOException hungUp) {
        out = null; // the file exceeds the daemon's limit; its error is read in end()
      } finally {
        timer.complete(null);
      }
    }

    /** A socket's own timeout does not cover writing, on which a frozen daemon would block. */
    private CompletableFuture<Void> closeAfter(Duration limit) {
      CompletableFuture<Void> timer = new CompletableFuture<>();
      var unused =
          timer
              .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
              .exceptionally(
                  late -> {
                    close();
                    return null;
                  });
      return timer;
    }

    ScanResult end() {
      Socket from = socket;
      if (from == null || !isConnected()) {
        return ScanResult.NONE;
      }
      CompletableFuture<Void> timer = closeAfter(timeout);
      try {
        DataOutputStream to = out;
        if (to != null) {
          to.writeInt(0);
          to.flush();
        }
        return read(line(from.getInputStream()));
      } catch (IOException e) {
        LOG.log(Level.WARNING, "The virus scanner did not respond", e);
        return ScanResult.NONE;
      } finally {
        timer.complete(null);
      }
    }

    /** Reads a response, which ends at a NUL byte or when the connection closes. */
    private static String line(InputStream from) throws IOException {
      ByteArrayOutputStream response = new ByteArrayOutputStream();
      for (int nextByte = from.read();
          nextByte > 0 && response.size() < MAX_RESPONSE_LENGTH;
          nextByte = from.read()) {
        response.write(nextByte);
      }
      return response.toString(StandardCharsets.UTF_8).strip();
    }

    private static ScanResult read(String line) {
      if (line.equals("stream: OK")) {
        return new ScanResult(true, Optional.empty(), false);
      }
      if (line.startsWith("stream: Heuristics.Limits.Exceeded")
          || line.contains("size limit exceeded")) {
        LOG.warning(() -> "A file exceeds a limit of the virus scanner: " + line);
        return ScanResult.TOO_LARGE;
      }
      if (line.startsWith("stream: ") && line.endsWith(" FOUND")) {
        return new ScanResult(
            true,
            Optional.of(line.substring("stream: ".length(), line.length() - " FOUND".length())),
            false);
      }
      LOG.warning(() -> "The virus scanner did not scan a file: " + line);
      return ScanResult.NONE;
    }

    @Override
    public void close() {
      Socket open = socket;
      if (open != null) {
        try {
          open.close();
        } catch (IOException e) {
          LOG.log(Level.FINE, "Cannot close the connection to the virus scanner", e);
        }
      }
    }
  }
}
