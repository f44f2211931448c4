package org.candour.persistence;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A TCP proxy between the store and its database server. It can drop traffic silently, as when a
 * machine loses power.
 */
final class FaultInjectingProxy implements AutoCloseable {
  private final ServerSocket door;
  private final int server;
  private final List<Socket> open = new CopyOnWriteArrayList<>();
  private volatile boolean silent;
  private volatile boolean mute;

  private FaultInjectingProxy(ServerSocket door, int server) {
    this.door = door;
    this.server = server;
  }

  static FaultInjectingProxy to(int server) throws IOException {
    FaultInjectingProxy relay =
        new FaultInjectingProxy(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), server);
    run(relay::listen);
    return relay;
  }

  int port() {
    return door.getLocalPort();
  }

  void dropTraffic() {
    silent = true;
  }

  /**
   * Forwards requests, so that they are executed, but drops the responses until the client gives up
   * on a connection.
   */
  void dropResponses() {
    mute = true;
  }

  /** Simulates a restart: the server is reachable again and has lost its connections. */
  void restart() {
    open.forEach(FaultInjectingProxy::end);
    open.clear();
    silent = false;
    mute = false;
  }

  /** Refuses new connections. */
  void refuseConnections() throws IOException {
    door.close();
    open.forEach(FaultInjectingProxy::end);
  }

  private void listen() {
    while (!door.isClosed()) {
      try {
        Socket client = door.accept();
        open.add(client);
        if (!silent) {
          Socket upstream = new Socket(InetAddress.getLoopbackAddress(), server);
          open.add(upstream);
          run(() -> forward(client, upstream, false));
          run(() -> forward(upstream, client, true));
        }
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void forward(Socket from, Socket to, boolean answers) {
    byte[] buffer = new byte[8192];
    boolean dropped = false;
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        if (!silent && !(mute && answers)) {
          out.write(buffer, 0, count);
        } else {
          dropped = true;
        }
      }
    } catch (IOException ended) {
      end(to);
    }
    if (dropped) {
      mute = false;
    }
  }

  private static void run(Runnable work) {
    Thread thread = new Thread(work, "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    refuseConnections();
  }
}
