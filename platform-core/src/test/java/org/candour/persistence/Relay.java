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
final class Relay implements AutoCloseable {
  private final ServerSocket door;
  private final int server;
  private final List<Socket> open = new CopyOnWriteArrayList<>();
  private volatile boolean silent;
  private volatile boolean mute;

  private Relay(ServerSocket door, int server) {
    this.door = door;
    this.server = server;
  }

  static Relay to(int server) throws IOException {
    Relay relay = new Relay(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), server);
    run(relay::listen);
    return relay;
  }

  int port() {
    return door.getLocalPort();
  }

  void fallSilent() {
    silent = true;
  }

  /** Forwards requests, so that they are executed, but drops the responses. */
  void loseAnswers() {
    mute = true;
  }

  /** Simulates a restart: the server is reachable again and has lost its connections. */
  void comeBack() {
    open.forEach(Relay::end);
    open.clear();
    silent = false;
    mute = false;
  }

  /** Refuses new connections. */
  void goAway() throws IOException {
    door.close();
    open.forEach(Relay::end);
  }

  private void listen() {
    while (!door.isClosed()) {
      try {
        Socket client = door.accept();
        open.add(client);
        if (!silent) {
          Socket there = new Socket(InetAddress.getLoopbackAddress(), server);
          open.add(there);
          run(() -> pass(client, there, false));
          run(() -> pass(there, client, true));
        }
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void pass(Socket from, Socket to, boolean answers) {
    byte[] some = new byte[8192];
    try (InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream()) {
      for (int count = in.read(some); count >= 0; count = in.read(some)) {
        if (!silent && !(mute && answers)) {
          out.write(some, 0, count);
        }
      }
    } catch (IOException ended) {
      end(to);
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
    goAway();
  }
}
