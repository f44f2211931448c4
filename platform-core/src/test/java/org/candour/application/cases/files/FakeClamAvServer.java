package org.candour.application.cases.files;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake ClamAV daemon that reports one marker word as a virus. */
public final class FakeClamAvServer implements AutoCloseable {
  /** The marker word that is reported as a virus. */
  public static final String HARMFUL = "harmful-word";

  /** The size of the largest file that it scans. */
  static final int LIMIT = 2_000_000;

  private final ServerSocket server;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  /** Starts the server on a free local port. */
  public FakeClamAvServer() throws IOException {
    this.server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    var unused = thread.submit(this::serve);
  }

  /** Returns a client for this server. */
  public ClamAvClient scanner() {
    return new ClamAvClient(
        InetSocketAddress.createUnresolved(
            InetAddress.getLoopbackAddress().getHostAddress(), server.getLocalPort()));
  }

  private void serve() {
    while (!server.isClosed()) {
      try (Socket connection = server.accept()) {
        answer(new DataInputStream(connection.getInputStream()), connection.getOutputStream());
      } catch (IOException gone) {
        // The client disconnected or the server was closed.
      }
    }
  }

  private static void answer(DataInputStream in, OutputStream out) throws IOException {
    StringBuilder file = new StringBuilder();
    in.readNBytes("zINSTREAM\0".length());
    for (int length = in.readInt(); length > 0; length = in.readInt()) {
      file.append(new String(in.readNBytes(length), StandardCharsets.ISO_8859_1));
    }
    String message =
        file.length() > LIMIT
            ? "Heuristics.Limits.Exceeded.MaxFileSize FOUND"
            : file.indexOf(HARMFUL) < 0 ? "OK" : "Own-Test FOUND";
    out.write(("stream: " + message + "\0").getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() throws IOException {
    server.close();
    thread.shutdownNow();
  }
}
