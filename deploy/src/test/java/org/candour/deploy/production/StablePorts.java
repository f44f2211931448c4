package org.candour.deploy.production;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Allocates ports for processes that are killed and restarted. They are below the ephemeral range,
 * where any connection could take the port in the meantime.
 */
final class StablePorts {
  private static final AtomicInteger NEXT =
      new AtomicInteger(10_000 + 100 * (int) (ProcessHandle.current().pid() % 100));

  private StablePorts() {}

  static int next() {
    while (true) {
      try (ServerSocket free =
          new ServerSocket(NEXT.getAndIncrement(), 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (IOException taken) {
        // in use; try the next
      }
    }
  }
}
