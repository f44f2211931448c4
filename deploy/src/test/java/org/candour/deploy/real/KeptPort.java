package org.candour.deploy.real;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for what is killed and started again. They lie below those that the system hands out, since
 * any connection could take one of these meanwhile.
 */
final class KeptPort {
  private static final AtomicInteger NEXT =
      new AtomicInteger(10_000 + 100 * (int) (ProcessHandle.current().pid() % 100));

  private KeptPort() {}

  static int next() {
    while (true) {
      try (ServerSocket free =
          new ServerSocket(NEXT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (IOException taken) {
        // the next one, then
      }
    }
  }
}
